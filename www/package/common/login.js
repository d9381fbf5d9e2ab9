// The browser's current login, shared by all tabs through localStorage. It lasts from one
// `logout()` to the next.
import { jobs } from './finishing.js'
import { local } from './local.js'

/** Only `logout()` writes this key, so a page with a stale view of localStorage cannot undo it. */
export const LOGIN_KEY = 'conflux:login'
export const USERS_KEY = 'conflux:users'
const NAMES_KEY = 'conflux:names'
/**
 * So many earlier logins are remembered: what a page has stored before a login's first token is
 * that token's.
 */
const REMEMBERED = 20
/** Stands for any login that is over. */
export const ENDED = 'ended'

/**
 * @typedef {object} Login
 * @property {string} id Empty until the first logout.
 * @property {Record<string, string>} users The last token's `sub`, by the relay's URL.
 * @property {Record<string, string[]>} [firsts] Each `sub` that came while that relay had no user.
 *   Work that was stored meanwhile is theirs.
 */

/** @param {string} key */
const read = (key) => {
  try {
    return JSON.parse(local()?.getItem(key) ?? '{}') ?? {}
  } catch {
    return {}
  }
}

/**
 * The current login, and the `earlier` ones, newest first.
 * @returns {Login & { earlier: Login[] }}
 */
export const readLogin = () => {
  const [{ id = '', earlier = [] }, seen] = [read(LOGIN_KEY), read(USERS_KEY)]
  const { users = {}, firsts } = seen.id === id ? seen : {}
  return { id, users, firsts, earlier }
}

/**
 * Sets whom pages without a token for this relay presume: a subject, or nobody. Throws if
 * localStorage is full. The earlier users are forgotten even then.
 * @type {(url: string, subject?: string) => void}
 */
export const presumeUser = (url, subject) => {
  const { id, users, firsts = {} } = readLogin()
  if (users[url] === subject) return
  if (subject !== undefined && users[url] === undefined)
    firsts[url] = [...(firsts[url] ?? []), subject]
  try {
    local().setItem(USERS_KEY, JSON.stringify({ id, users: { ...users, [url]: subject }, firsts }))
  } catch (error) {
    local().removeItem(USERS_KEY)
    throw error
  }
}

/**
 * The `sub` that each `offline` name of a relay is bound to. It outlasts logouts.
 * @type {(url: string) => Map<string, string>}
 */
export const readNames = (url) => new Map(read(NAMES_KEY)[url])

/**
 * Throws if localStorage is full.
 * @type {(url: string, name: string, subject: string) => void}
 */
export const bindName = (url, name, subject) => {
  const names = [...readNames(url).set(name, subject)]
  local().setItem(NAMES_KEY, JSON.stringify({ ...read(NAMES_KEY), [url]: names }))
}

/**
 * Ends the current login and begins the login `id`. Throws if localStorage is full.
 * @param {string} id
 */
export const beginLogin = (id) => {
  const { earlier, ...ended } = readLogin()
  local().removeItem(USERS_KEY)
  local().setItem(
    LOGIN_KEY,
    JSON.stringify({ id, earlier: [ended, ...earlier].slice(0, REMEMBERED) }),
  )
}

/**
 * Changes with each `logout()` in any tab, also where localStorage cannot store it. It never changes
 * back, even if the app clears localStorage.
 * @param {string} [seen] The id of a login that localStorage may have lost already.
 */
export const loginStamp = (seen = '') => {
  const page = jobs()
  page.newestLogin = [page.newestLogin ?? '', readLogin().id, seen].sort()[2]
  return `${page.newestLogin} ${page.logouts ?? 0}`
}

/**
 * A token's claims, which only the relay verifies. Empty if it is no JWT.
 * @type {(token: string) => Record<string, unknown>}
 */
export const claimsOf = (token) => {
  try {
    const bytes = Uint8Array.from(
      atob(token.split('.')[1].replace(/-/g, '+').replace(/_/g, '/')),
      (byte) => byte.charCodeAt(0),
    )
    return Object(JSON.parse(new TextDecoder().decode(bytes)))
  } catch {
    return {}
  }
}

/**
 * A token's `sub`. Empty if it has none.
 * @param {string} token
 */
export const subjectOf = (token) => String(claimsOf(token).sub ?? '')
