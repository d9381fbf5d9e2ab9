// The production server. In development, the plugin in vite.config.ts runs src/server.ts instead.
import { createServer } from 'conflux-wasm/server'
import express from 'express'
import options, { routes } from './server'

const port = Number(process.env.PORT || 3000)
const host = process.env.HOST || '127.0.0.1'

const server = await createServer({ data: 'conflux-data', ...options })
const http = express().use(routes(server), express.static('dist')).listen(port, host)
server.attach(http.on('listening', () => console.log(`Open http://${host}:${port}/`)))
// Closing saves each room's state, so that the next release need not replay its actions.
for (const signal of ['SIGTERM', 'SIGINT'])
  process.once(signal, () => server.close().then(() => process.exit()))
