// Judges the lobby and every table, shows each player their hand, and gives each browser a user.
import { randomUUID } from 'node:crypto'
import { runEffects } from 'conflux-wasm/effects'
import { serverOnly } from 'conflux-wasm/methods'
import { createServer } from 'conflux-wasm/server'
import cookieSession from 'cookie-session'
import express from 'express'
import { lobby } from './public/lobby.js'
import { table, view } from './public/table.js'

// `npm start` takes the secret from development.env. In production, set a random one.
const { SESSION_SECRET: secret, SEAL_KEYS, PORT = 8000 } = process.env
// A player's seat and unsent moves belong to their id, so it must outlast the browser's session.
const session = cookieSession({ secret, sameSite: 'strict', maxAge: 365 * 24 * 60 * 60 * 1000 })

const methods = { ...table.methods, stand: serverOnly((user) => ({ type: 'STAND', user })) }

const onOpen = ({ node }) => {
  // A user who leaves the table gives up their seat, so nobody is dealt a game against them.
  const freeSeat = () => {
    const { waiting } = node.getState()
    if (waiting && !node.presence.all().some(({ profile }) => profile?.id === waiting))
      node.perform('stand', [waiting]).catch(() => {})
  }
  node.on('presence', freeSeat)
  node.subscribe(freeSeat)
  freeSeat()
  // The turn timer. It also fires when both players have closed their tabs: the relay wakes the
  // table.
  runEffects(node, {
    outbox: ({ timer }) => (timer ? [timer] : []),
    due: (timer) => timer.due,
    run() {},
    done: 'timeUp',
  })
}

const server = await createServer({
  rooms: { 'game/lobby': lobby, 'game/table/*': { ...table, methods, view, onOpen } },
  // These encrypt the hands and the deck. In development, the server creates a key.
  sealKeys: SEAL_KEYS?.split(','),
  profile: ({ sub }) => ({ id: sub }),
  authorize: (request) => ({ sub: request.session.user, role: 'write' }),
})

const app = express()
  .set('trust proxy', 1) // behind an HTTPS proxy, the cookie is then Secure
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
