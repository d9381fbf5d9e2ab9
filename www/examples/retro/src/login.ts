import express from 'express'
import { maxAge, setting } from './session'

const passwords = new Map<string, string>(Object.entries(JSON.parse(setting('USERS'))))

export const login = express.Router().use((request, _response, next) => {
  if (!passwords.has(request.session.user!)) delete request.session.user
  next()
})
login.post('/login', express.json(), (request, response, next) => {
  const { user, password } = request.body ?? {}
  if (!passwords.has(user) || passwords.get(user) !== password) return response.sendStatus(401)
  request.session.regenerate((error) => {
    if (error) return next(error)
    request.session.user = user
    response.cookie('user', user, { maxAge, secure: request.secure }).sendStatus(204)
  })
})
login.post('/logout', (request, response, next) =>
  request.session.destroy((error) =>
    error ? next(error) : response.clearCookie('user').sendStatus(204),
  ),
)
