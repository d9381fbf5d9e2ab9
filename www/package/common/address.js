// Expands the short forms of a `websocket` channel: a relative URL, and `{ room }` for an app's own
// server (server/gateway.js).
import { isDevelopment } from './development.js'
import { describe, invalid } from './options.js'
import { TOKEN_HEADER } from './relay-http.js'

/** @import { ServerChannel } from '../types/index.js' */
/**
 * @typedef {object} TokenResponse
 * @property {Response} response
 * @property {string} text The token, or why there is none.
 * @property {string} [view] The JSON of a first view: see server/first-view-body.js.
 */

/** The query parameter that names a made-up user in development. */
const DEV_USER = 'conflux-user'
/** The gateway's answer to an early request whose cookie it has withheld (server/early-request.js). */
export const WITHOUT_COOKIE = 203
/**
 * For responses of the app's own code.
 * @type {Record<number, string>}
 */
const HINTS = {
  401: 'log in first',
  403: 'access was denied',
  404: 'is `createServer` attached there?',
}

/**
 * Whether a response says nothing about the user, as when a proxy cannot reach the server. The
 * gateway's own 500 means that `authorize` has failed.
 * @type {(status: number, text?: string) => boolean}
 */
export const isOutage = (status, text = '') =>
  status === 500 ? !text.startsWith('conflux: ') : status > 500 || [408, 429].includes(status)

/** @param {string} url */
const isRelative = (url) => /^\s*\.{0,2}\//.test(url)

/**
 * A relay's URL in a channel. It names the browser's stored data, so only spellings that cannot
 * connect are changed. At a proxy, the final slash of another path than `/ws` may matter.
 * @param {string} url
 */
export const relayUrl = (url) =>
  (isRelative(url) ? absolute(url).replace(/^http/, 'ws') : url.trim())
    .replace(/^\w+:/, (scheme) => scheme.toLowerCase())
    .replace(/\/ws\/+(\?|$)/, '/ws$1')

/**
 * A URL in its canonical spelling, and without a final slash, so that routes can be appended.
 * @param {string} url
 */
export const baseUrl = (url) => absolute(url).replace(/\/*(\?.*)?$/, '$1')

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

/** @type {(url: string, query: string) => string} */
export const withQuery = (url, query) => `${url}${url.includes('?') ? '&' : '?'}${query}`

/**
 * A value that changes when `channel.headers` may name another user.
 * @param {unknown} headers
 */
export const keyOfHeaders = (headers) =>
  typeof headers === 'function' ? headers : JSON.stringify(headers)

/**
 * Rejects with `isOutage` if the server cannot be reached.
 * @param {string} route
 * @param {ServerChannel} channel
 * @param {AbortSignal} [signal]
 * @returns {Promise<TokenResponse>}
 */
export const requestToken = async (route, { room, headers }, signal) => {
  const user = isDevelopment() && devUser()
  const url = withQuery(route, `${new URLSearchParams({ room, ...(user && { user }) })}`)
  const sent = await (typeof headers === 'function' ? headers() : headers)
  const request = new Request(url, { method: 'POST', credentials: 'include', headers: sent })
  /** @type {(cause: unknown) => never} */
  const outage = (cause) => {
    throw Object.assign(new Error(`${route} cannot be reached`, { cause }), { isOutage: true })
  }
  const response = await fetch(request, { signal }).catch(outage)
  const [text, view] = (await response.text().catch(outage)).split(/\n(?={"index")/)
  return { response, text, view }
}

/** @type {(route: string, answer: TokenResponse) => { text: string, hasOwnHeader: boolean }} */
const readToken = (route, { response: { ok, status, headers }, text }) => {
  if (ok) return { text, hasOwnHeader: headers.has(TOKEN_HEADER) }
  const why = /^conflux: (.*)/.exec(text)?.[1] ?? HINTS[status] ?? "see the server's log"
  const error = new Error(`${route} responded with ${status}: ${why}`)
  const [, sub] = /^conflux: .*\nsub: (.*)/.exec(text) ?? []
  const refused = sub && { sub: decodeURIComponent(sub) }
  throw Object.assign(error, { status, isOutage: isOutage(status, text), ...refused })
}

/**
 * A channel's token function. It notes what the server has announced, for relay-http.js. With
 * `forRoom`, files are copied from other rooms. `from` finishes a request that was sent earlier.
 * @type {(route: string, channel: ServerChannel) => () => Promise<string>}
 */
const tokenFrom = (route, channel) => {
  /** @type {(request: Promise<TokenResponse>, isEarly?: boolean) => Promise<string>} */
  const from = async (request, isEarly = true) => {
    const answer = await request
    // That token may be for a guest whom the withheld cookie would have named.
    if (answer.response.status === WITHOUT_COOKIE && isEarly) return token()
    const { text, hasOwnHeader } = readToken(route, answer)
    Object.assign(token, { hasOwnHeader })
    return text
  }
  /** @param {AbortSignal} [signal] */
  const token = (signal) => from(requestToken(route, channel, signal), false)
  const forRoom = (/** @type {string} */ room) => tokenFrom(route, { ...channel, room })
  return Object.assign(token, { forRoom, from })
}

/**
 * The URLs of a `websocket` channel, or nothing for any other. Only the short form `{ room }` has
 * a route for tokens.
 * @type {(channel: any) => { url: string, route?: string } | undefined}
 */
export const urlsOf = (channel) => {
  if (channel?.name === 'websocket')
    return { url: typeof channel.url === 'string' ? relayUrl(channel.url) : channel.url }
  if (!channel?.room || channel.name !== undefined) return undefined
  const { url = '/conflux' } = channel
  // With a relay's URL, the name has been forgotten, which the core reports.
  if (!isRelative(url) && !/^\s*https?:/i.test(url)) return undefined
  const base = baseUrl(url)
  const { tokenUrl = `${base}/token`, token } = channel
  const route = token === undefined ? absolute(tokenUrl, 'tokenUrl') : undefined
  return { url: `${base.replace(/^http/, 'ws')}/ws`, route }
}

/**
 * Returns the options with a `channel` that has a name and a WebSocket URL.
 * @template {{ channel: any }} Options
 * @param {Options} options
 * @returns {Options}
 */
export const expandChannel = (options) => {
  const channel = options?.channel
  const { url, route } = urlsOf(channel) ?? {}
  if (!url || (channel.name && url === channel.url)) return options
  if (channel.name) return { ...options, channel: { ...channel, url } }
  const { tokenUrl: _, ...rest } = channel
  const token = route ? tokenFrom(route, channel) : channel.token
  return { ...options, channel: { ...rest, name: 'websocket', url, token } }
}
