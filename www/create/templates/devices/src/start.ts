// The production server. In development, the plugin in vite.config.ts runs src/server.ts instead.
import { createServer } from 'conflux-wasm/server'
import express from 'express'
import options from './server'

const { PORT = '3000', HOST = '127.0.0.1' } = process.env

const server = await createServer(options)
const http = express().use(express.static('dist')).listen(Number(PORT), HOST)
server.attach(http.on('listening', () => console.log(`Open http://${HOST}:${PORT}/`)))
// Closing saves each room's state, so that the next release need not replay its actions.
for (const signal of ['SIGTERM', 'SIGINT'])
  process.once(signal, () => server.close().then(() => process.exit()))
