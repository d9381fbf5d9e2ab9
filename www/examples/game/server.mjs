// Judges the lobby and every table, and gives each browser a user and a token.
import { randomUUID } from 'node:crypto'
import { runEffects } from 'conflux-wasm/effects'
import { serveRooms, signToken } from 'conflux-wasm/server'
import cookieSession from 'cookie-session'
import express from 'express'
import WebSocket from 'ws'
import { lobby } from './public/lobby.js'
import { table } from './public/table.js'

const { RELAY_URL: url, RELAY_KEY: key, SESSION_SECRET: secret, PORT } = process.env
await serveRooms({ url, key, WebSocket, rooms: 'game/lobby', ...lobby }).ready

// The turn timer. It also fires when both players have closed their tabs: the relay wakes the
// table.
const onOpen = ({ node }) =>
  runEffects(node, {
    outbox: ({ timer }) => (timer ? [timer] : []),
    due: (timer) => timer.due,
    run() {},
    done: 'timeUp',
  })
await serveRooms({ url, key, WebSocket, rooms: 'game/table/*', ...table, onOpen }).ready

// Replace the random user with your own login.
const login = ({ session }, response) => {
  const user = (session.user ??= randomUUID())
  response.json({
    url,
    user,
    token: signToken({ key, roomPrefix: 'game/', sub: user, role: 'write' }),
  })
}

export const server = express()
  .post('/login', cookieSession({ secret, sameSite: 'strict' }), login)
  .use(express.static('public'))
  .use('/conflux-wasm', express.static('node_modules/conflux-wasm'))
  .listen(PORT, '127.0.0.1')
