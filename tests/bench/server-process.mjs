// The app's process in server.mjs: `createServer` with a data folder, or `serveRooms` with a URL.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { packageDir } from '../node/support.mjs'

const entry = pathToFileURL(path.join(packageDir, 'server.js')).href
const { createServer, serveRooms } = await import(entry)
const { data, url, key } = JSON.parse(process.argv[2])
const app = { methods: { add: (n) => n }, reduce: (sum = 0, n) => sum + (n ?? 0), rooms: '*' }

if (url) {
  await serveRooms({ ...app, url, key, WebSocket }).ready
  console.log(`ready at ${url}`)
} else {
  const server = await createServer({ ...app, data, key, authorize: () => null })
  console.log(`ready at ws://127.0.0.1:${(await server.listen(0)).address().port}/conflux/ws`)
}
