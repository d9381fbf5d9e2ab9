import { randomUUID } from 'node:crypto'
import type { Authorize } from 'conflux-wasm/server'
import express, { type Request } from 'express'
import session from 'express-session'
import { store } from './session-store'

// Without PASSWORDS, nobody can log in. Without SESSION_SECRET, a restart logs everybody out.
const passwords = new Map(Object.entries(JSON.parse(process.env.PASSWORDS || '{}')))
const secret = process.env.SESSION_SECRET || randomUUID()
const userOf = (request: Request) => request.session.user

export const authorize: Authorize = (request: Request) => {
  const user = userOf(request)
  return user ? { sub: user, name: user, role: 'write' } : null
}

export const login = express().set('trust proxy', 1)
const cookie: session.CookieOptions = { sameSite: 'lax', secure: 'auto' }
login.use(session({ store, cookie, secret, resave: false, saveUninitialized: false }))
login.use('/api', express.urlencoded())

login.post('/api/login', (request, response, next) => {
  const { user, password } = request.body ?? {}
  if (!password || passwords.get(user) !== password)
    return response.redirect(303, '/login.html#wrong')
  request.session.regenerate((error) => {
    if (error) return next(error)
    request.session.user = user
    response.redirect(303, '/')
  })
})

login.post('/api/logout', (request, response, next) => {
  request.session.destroy((error) => (error ? next(error) : response.sendStatus(204)))
})

login.get('/api/me', (request, response) => {
  const user = userOf(request)
  response.set('cache-control', 'no-store')
  if (user) response.json({ user })
  else response.sendStatus(401)
})
