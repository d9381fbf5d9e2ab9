// Expands the short forms of a `websocket` channel: a relative URL, and `{ room }` for an app's own
// server (server/gateway.js).
import { isDevelopment } from './development.js'
import { describe, invalid } from './options.js'
import { TOKEN_HEADER } from './relay-http.js'

/** @import { ServerChannel } from '../types/index.js' */

/** The query parameter that names a made-up user in development. */
const DEV_USER = 'conflux-user'
/** What a proxy answers while the server behind it restarts. */
export const OUTAGES = [502, 503, 504]
/**
 * For responses of the app's own code.
 * @type {Record<number, string>}
 */
const HINTS = {
  401: 'log in first',
  403: 'access was denied',
  404: 'is `createServer` attached there?',
}

/** @param {unknown} url */
const isRelative = (url) => typeof url === 'string' && /^\.{0,2}\//.test(url)

/**
 * The WebSocket URL for a relative or an HTTP one. Any other is returned as it is.
 * @param {string} url
 */
export const socketUrl = (url) => (isRelative(url) ? absolute(url) : url).replace(/^http/, 'ws')

/** @param {string} url */
const absolute = (url, option = 'url') => {
  try {
    return new URL(url, globalThis.location?.href).href
  } catch {
    throw invalid(
      `\`channel.${option}\` must be a full URL outside a page, and is ${describe(url)}`,
    )
  }
}

/** The window keeps its made-up user when the app navigates. */
const devUser = () => {
  try {
    const named = new URLSearchParams(location.search).get(DEV_USER)
    if (named !== null) sessionStorage.setItem(DEV_USER, named)
    return sessionStorage.getItem(DEV_USER)
  } catch {
    return null
  }
}

/**
 * Rejects with `isOutage` if the server cannot be reached.
 * @param {string} route
 * @param {ServerChannel} channel
 */
const fetchToken = async (route, { room, headers }) => {
  const user = isDevelopment() && devUser()
  const query = new URLSearchParams({ room, ...(user && { user }) })
  const url = `${route}${route.includes('?') ? '&' : '?'}${query}`
  const sent = await (typeof headers === 'function' ? headers() : headers)
  const request = new Request(url, { method: 'POST', credentials: 'include', headers: sent })
  /** @type {(cause: unknown) => never} */
  const outage = (cause) => {
    throw Object.assign(new Error(`${route} cannot be reached`, { cause }), { isOutage: true })
  }
  const response = await fetch(request).catch(outage)
  const { ok, status } = response
  const text = await response.text().catch(outage)
  if (ok) return { text, hasOwnHeader: response.headers.has(TOKEN_HEADER) }
  const why = /^conflux: (.*)/.exec(text)?.[1] ?? HINTS[status] ?? "see the server's log"
  const error = new Error(`${route} responded with ${status}: ${why}`)
  throw Object.assign(error, { status, isOutage: OUTAGES.includes(status) })
}

/**
 * A channel's token function. It notes what the server has announced, for relay-http.js. With
 * `forRoom`, files are copied from other rooms.
 * @type {(route: string, channel: ServerChannel) => () => Promise<string>}
 */
const tokenFrom = (route, channel) => {
  const token = async () => {
    const { text, hasOwnHeader } = await fetchToken(route, channel)
    Object.assign(token, { hasOwnHeader })
    return text
  }
  const forRoom = (/** @type {string} */ room) => tokenFrom(route, { ...channel, room })
  return Object.assign(token, { forRoom })
}

/**
 * Returns the options with a `channel` that has a name and a WebSocket URL.
 * @template {{ channel: any }} Options
 * @param {Options} options
 * @returns {Options}
 */
export const expandChannel = (options) => {
  const channel = options?.channel
  if (channel?.name === 'websocket' && isRelative(channel.url))
    return { ...options, channel: { ...channel, url: socketUrl(channel.url) } }
  if (!channel?.room || channel.name !== undefined) return options
  const { url = '/conflux' } = channel
  // With a relay's URL, the name has been forgotten, which the core reports.
  if (!isRelative(url) && !/^https?:/.test(url)) return options
  const base = absolute(url).replace(/\/$/, '')
  const { tokenUrl = `${base}/token`, ...rest } = channel
  const { token = tokenFrom(absolute(tokenUrl, 'tokenUrl'), channel) } = channel
  const socket = `${base.replace(/^http/, 'ws')}/ws`
  return { ...options, channel: { ...rest, name: 'websocket', url: socket, token } }
}
