// Judges the lobby and every table, shows each player their hand, and gives each browser a user.
import { randomBytes, randomUUID } from 'node:crypto'
import { runEffects } from 'conflux-wasm/effects'
import { createServer } from 'conflux-wasm/server'
import cookieSession from 'cookie-session'
import express from 'express'
import { lobby } from './public/lobby.js'
import { table, view } from './public/table.js'

// Without a secret of your own, a restart logs everybody out.
const { SESSION_SECRET: secret = randomBytes(32).toString('hex') } = process.env
const { SEAL_KEYS, PORT = 8000 } = process.env
// A player's seat and unsent moves belong to their id, so it must outlast the browser's session.
const session = cookieSession({ secret, sameSite: 'strict', maxAge: 365 * 24 * 60 * 60 * 1000 })

// The turn timer. It also fires when both players have closed their tabs: the relay wakes the
// table.
const onOpen = ({ node }) =>
  runEffects(node, {
    outbox: ({ timer }) => (timer ? [timer] : []),
    due: (timer) => timer.due,
    run() {},
    done: 'timeUp',
  })

const server = await createServer({
  rooms: { 'game/lobby': lobby, 'game/table/*': { ...table, view, onOpen } },
  // These encrypt the hands and the deck. In development, the server creates a key.
  sealKeys: SEAL_KEYS?.split(','),
  authorize: (request) => ({ sub: request.session.user, role: 'write' }),
})

const app = express()
  .use(session, server.express())
  // Replace the random user with your own login.
  .post('/login', (request, response) =>
    response.json({ user: (request.session.user ??= randomUUID()) }),
  )
  .use(express.static('public'))
  .use('/conflux-wasm', express.static('node_modules/conflux-wasm'))
const http = app.listen(PORT, '127.0.0.1').on('listening', () => {
  console.log(
    `Open http://localhost:${PORT}/ in two browsers, or in a normal and a private window.`,
  )
})
server.attach(http)
