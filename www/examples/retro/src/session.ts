import expressSession from 'express-session'
import { store } from './session-store'

export function setting(name: string) {
  const value = process.env[name]
  if (!value) throw new Error(`Set the environment variable ${name}`)
  return value
}

// Unsent edits belong to a user's id, so the cookie must outlast the browser's session.
export const maxAge = 365 * 24 * 60 * 60 * 1000
export const session = expressSession({
  store,
  secret: setting('SESSION_SECRET'),
  cookie: { maxAge, sameSite: 'lax', secure: 'auto' },
  resave: false,
  saveUninitialized: false,
})
