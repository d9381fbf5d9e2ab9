import { randomUUID } from 'node:crypto'
import type { Authorize } from 'conflux-wasm/server'
import cookieSession from 'cookie-session'
import express, { type Request } from 'express'

// Without PASSWORDS, nobody can log in. Without SESSION_SECRET, a restart logs everybody out.
const passwords = new Map(Object.entries(JSON.parse(process.env.PASSWORDS || '{}')))
const secret = process.env.SESSION_SECRET || randomUUID()
const userOf = (request: Request): string | undefined => request.session?.user

export const authorize: Authorize = (request: Request) => {
  const user = userOf(request)
  return user ? { sub: user, name: user, role: 'write' } : null
}

export const login = express()
login.use(cookieSession({ secret, sameSite: 'lax' }))
login.use('/api', express.urlencoded())

login.post('/api/login', (request, response) => {
  const { user, password } = request.body ?? {}
  if (!password || passwords.get(user) !== password)
    return response.redirect(303, '/login.html#wrong')
  request.session = { user }
  response.redirect(303, '/')
})

login.post('/api/logout', (request, response) => {
  request.session = null
  response.sendStatus(204)
})

login.get('/api/me', (request, response) => {
  const user = userOf(request)
  response.set('cache-control', 'no-store')
  if (user) response.json({ user })
  else response.sendStatus(401)
})
