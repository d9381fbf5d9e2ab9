import express from 'express'
import { maxAge, setting } from './session'

const passwords = new Map<string, string>(Object.entries(JSON.parse(setting('USERS'))))

export const login = express.Router().use((request, _response, next) => {
  if (!passwords.has(request.session!.user)) delete request.session!.user
  next()
})
login.post('/login', express.json(), (request, response) => {
  const { user, password } = request.body ?? {}
  if (!passwords.has(user) || passwords.get(user) !== password) return response.sendStatus(401)
  request.session = { user }
  response.cookie('user', user, { maxAge }).sendStatus(204)
})
login.post('/logout', (request, response) => {
  request.session = null
  response.clearCookie('user').sendStatus(204)
})
