import type { Authorize } from 'conflux-wasm/server'
import express, { type Request } from 'express'
import { setting } from './session'

const passwords = new Map<string, string>(Object.entries(JSON.parse(setting('USERS'))))

export const login = express.Router()
login.post('/login', express.json(), (request, response) => {
  const { user, password } = request.body ?? {}
  if (!passwords.has(user) || passwords.get(user) !== password) return response.sendStatus(401)
  request.session = { user }
  response.cookie('user', user).sendStatus(204) // for the page, which cannot read the session
})
login.post('/logout', (request, response) => {
  request.session = null
  response.clearCookie('user').sendStatus(204)
})

export const authorize: Authorize = ({ session }: Request) =>
  passwords.has(session?.user)
    ? { sub: session?.user, name: session?.user, role: 'write', claims: { history: true } }
    : null
