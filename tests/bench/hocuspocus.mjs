// Hocuspocus on an HTTP server, with its documents stored in memory.
import { createRequire } from 'node:module'
import { WebSocketServer } from 'ws'

const require = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)
const { Hocuspocus } = require('@hocuspocus/server')
const { Database } = require('@hocuspocus/extension-database')

/** The copy of Yjs that the server has. */
export const Y = require('yjs')

/** @param {import('node:http').Server} server */
export const attachHocuspocus = (server) => {
  const stored = new Map()
  const database = new Database({
    fetch: async ({ documentName }) => stored.get(documentName) ?? null,
    store: async ({ documentName, state }) => void stored.set(documentName, state),
  })
  const rooms = new Hocuspocus({ quiet: true, extensions: [database] })
  new WebSocketServer({ server }).on('connection', (socket, { url }) => {
    const connection = rooms.handleConnection(socket, new Request(`http://127.0.0.1${url}`))
    socket.on('message', (/** @type {Buffer} */ data) => connection.handleMessage(data))
    socket.on('close', (code, reason) => connection.handleClose({ code, reason: `${reason}` }))
  })
  return { rooms, stored }
}
