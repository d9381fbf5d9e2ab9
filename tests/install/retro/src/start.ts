// The production server. In development, the plugin in vite.config.ts runs src/server.ts instead.
import { createServer } from 'conflux-wasm/server'
import express from 'express'
import options, { routes } from './server'

const { PORT = '3000', HOST = '127.0.0.1' } = process.env

const server = await createServer({ data: 'conflux-data', ...options })
const http = express().use(routes(server), express.static('dist')).listen(Number(PORT), HOST)
server.attach(http.on('listening', () => console.log(`Open http://${HOST}:${PORT}/`)))
process.once('SIGTERM', () => server.close().then(() => process.exit()))
