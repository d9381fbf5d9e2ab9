// The room server. It runs beside Next.js, because it keeps WebSockets open and needs a disk.
import env from '@next/env'
import { createServer } from 'conflux-wasm/server'
import { saveTitle, titleOf } from '../lib/db'
import { empty, methods, reduce } from './document'

// Reads the same .env files as Next.js.
env.loadEnvConfig('.', process.argv.includes('--dev'))
const port = Number(process.env.ROOMS_PORT || 4000)

const server = await createServer({
  key: process.env.CONFLUX_KEY,
  data: 'conflux-data',
  allowBackend: true, // for lib/rooms.ts
  history: '30d',
  methods,
  reduce,
  seed: async ({ room }) => ({ ...empty, title: (await titleOf(room)) ?? '' }),
  mirror: ({ room, state, index }) => saveTitle(room, state.title, index),
})
await server.listen(port, process.env.ROOMS_HOST || '127.0.0.1')
console.log(`The room server is listening on port ${port}`)

// Closing saves each room's state, so that the next release need not replay its actions.
for (const signal of ['SIGTERM', 'SIGINT'])
  process.on(signal, () => server.close().then(() => process.exit()))
