import type { Authorize, Server } from 'conflux-wasm/server'
import express from 'express'
import { methods } from './methods'
import { reduce } from './reducer'

// Add your login here: return the id of the request's user as `sub`. `devUser` is "guest" or the
// name in ?conflux-user=ann, and only `npm run dev` passes it. Unsent edits belong to that id, so
// keep a guest's in a cookie with a long `maxAge`.
const authorize: Authorize = (req, room, devUser) => {
  if (devUser) return { sub: devUser, role: 'write' }
  console.warn('A visitor was refused, because this app has no login yet: see src/server.ts')
  return null
}

export default { rooms: '__NAME__', methods, reduce, authorize }

// Your own HTTP routes, in development and in production.
export function routes(server: Server) {
  const app = express().set('trust proxy', 1) // behind an HTTPS proxy, cookies can then be Secure
  // Add your login's middleware here, so that `authorize` sees its result.
  app.use(server.express())
  return app
}
