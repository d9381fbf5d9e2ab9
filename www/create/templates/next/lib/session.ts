// A cookie login. Conflux needs only the user's id and name, so any other login can replace it.
// The cookie has only the session's id, so that a copy of it stops working after a logout.
import { getIronSession } from 'iron-session'
import { cookies } from 'next/headers'
import { addSession, deleteSession, userOf } from './db'

export type User = { sub: string; name: string }

// A year, in seconds. Each login is a new user, who does not get the last one's unsent edits.
const ttl = 365 * 24 * 60 * 60

async function getCookie() {
  const store = await cookies()
  const password = process.env.SESSION_SECRET
  if (!password) throw new Error('Set SESSION_SECRET: see README.md')
  const cookieOptions = { secure: process.env.NODE_ENV === 'production' }
  const options = { cookieName: '__NAME__', password, ttl, cookieOptions }
  return getIronSession<{ id?: string }>(store, options)
}

export async function getSession() {
  const { id } = await getCookie()
  return { user: id ? await userOf(id) : undefined }
}

// Ends the browser's session. With a user, it also starts a new one.
export async function replaceSession(user?: User) {
  const cookie = await getCookie()
  if (cookie.id) await deleteSession(cookie.id)
  if (!user) return cookie.destroy()
  cookie.id = await addSession(user, Date.now() + ttl * 1000)
  await cookie.save()
}
