// Requests to the HTTP API of a channel's relay.

/** @typedef {{ url: string, token?: unknown, WebSocket?: unknown }} Relay */

/**
 * A server that accepts the token in this header says so in its token responses. `Authorization` then
 * stays free for the site's own password.
 */
export const TOKEN_HEADER = 'conflux-token'

/**
 * A socket's address for HTTP requests.
 * @param {unknown} socket
 */
export const httpUrl = (socket) => String(socket).replace(/^ws/, 'http')

/** @type {(relay: Relay, route: string) => URL} */
export const apiUrl = ({ url, WebSocket }, route) => {
  // The relay of `createServer` changes its port when it restarts: see server/loopback.js.
  const socket = new URL(Object(WebSocket).locate?.(url) ?? url, globalThis.location?.href)
  return new URL(`api/${route}`, httpUrl(socket))
}

/** @type {(relay: Relay, address: URL, bearer: unknown, init: RequestInit) => Promise<Response>} */
export const fetchApi = ({ token, WebSocket }, address, bearer, init) => {
  const name = Object(token).hasOwnHeader ? TOKEN_HEADER : 'authorization'
  const headers = { ...init.headers, ...(bearer ? { [name]: `Bearer ${bearer}` } : {}) }
  return (Object(WebSocket).fetch ?? fetch)(address, { ...init, headers })
}

/**
 * Why `fetch` has failed. Node.js says that only in the error's cause.
 * @type {(error: any) => string}
 */
export const faultOf = ({ cause, message }) => cause?.message || cause?.code || message

/**
 * Returns `undefined` if the text is not JSON.
 * @param {string} text
 */
export const parseJson = (text) => {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
