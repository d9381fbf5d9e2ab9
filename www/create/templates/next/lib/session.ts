// A cookie login. Conflux needs only the user's id and name, so any other login can replace it.
import { getIronSession } from 'iron-session'
import { cookies } from 'next/headers'

export type User = { sub: string; name: string }

export async function getSession() {
  const store = await cookies()
  const password = process.env.SESSION_SECRET
  if (!password) throw new Error('Set SESSION_SECRET: see README.md')
  const cookieOptions = { secure: process.env.NODE_ENV === 'production' }
  // A year, in seconds. Each login is a new user, who does not get the last one's unsent edits.
  const ttl = 365 * 24 * 60 * 60
  const options = { cookieName: '__NAME__', password, ttl, cookieOptions }
  return getIronSession<{ user?: User }>(store, options)
}
