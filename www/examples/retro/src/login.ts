import type { Authorize } from 'conflux-wasm/server'
import express, { type Request } from 'express'
import { setting } from './session'

const passwords = new Map<string, string>(Object.entries(JSON.parse(setting('USERS'))))

export const login = express.Router()
login.post('/login', express.urlencoded(), (request, response) => {
  const { user, password } = request.body ?? {}
  const isValid = passwords.has(user) && passwords.get(user) === password
  request.session = isValid ? { user } : null
  response.redirect(303, isValid ? '/' : '/?failed')
})
login.post('/logout', (request, response) => {
  request.session = null
  response.sendStatus(204)
})

export const authorize: Authorize = ({ session }: Request) =>
  passwords.has(session?.user)
    ? { sub: session?.user, name: session?.user, role: 'write', claims: { history: true } }
    : null
