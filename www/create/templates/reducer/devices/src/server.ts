import type { Authorize, Server } from 'conflux-wasm/server'
import express from 'express'
import { methods } from './methods'
import { reduce } from './reducer'

// Lets everybody in, as one user. Replace 'guest' with the id of the request's logged-in user.
// `devUser` is the name in ?conflux-user=ann, and only `npm run dev` passes it.
const authorize: Authorize = (req, room, devUser) => ({ sub: devUser ?? 'guest', role: 'write' })

export default { rooms: '__NAME__', methods, reduce, authorize }

// Your own HTTP routes, in development and in production.
export function routes(server: Server) {
  const app = express()
  // Add your login's middleware here, so that `authorize` sees its result.
  app.use(server.express())
  return app
}
