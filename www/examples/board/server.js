// The board's server and its login, which the plugin in vite.config.js runs. For a public site, see
// docs/production.md.
import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import cookieSession from 'cookie-session'
import express from 'express'
import { rules } from './src/rules'

// Replace these demo users with your own login. Each password is the user's id.
const users = new Map([
  ['ann', { name: 'Ann', color: '#d9480f', role: 'write' }],
  ['ben', { name: 'Ben', color: '#1971c2', role: 'write' }],
  ['carl', { name: 'Carl', color: '#2b8a3e', role: 'read' }],
])

// Vite does not serve this folder.
const secretFile = 'conflux-data/session.key'
mkdirSync('conflux-data', { recursive: true })
if (!existsSync(secretFile))
  writeFileSync(secretFile, randomBytes(32).toString('hex'), { mode: 0o600 })
const session = cookieSession({ secret: readFileSync(secretFile, 'utf8'), sameSite: 'strict' })

export default {
  ...rules,
  rooms: 'board',
  authorize: ({ session: { user } }) => users.has(user) && { sub: user, ...users.get(user) },
}

export const routes = (server) =>
  express()
    .use(session, server.express())
    .use('/api', express.json())
    .post('/api/login', ({ body: { user, password } = {}, session }, response) => {
      if (!users.has(user) || password !== user)
        return response.status(403).send('Wrong name or password')
      session.user = user
      response.json({ user, ...users.get(user) })
    })
    .post('/api/logout', (request, response) => {
      request.session = null
      response.end()
    })
