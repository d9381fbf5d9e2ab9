// Hands the token and the socket of a head start to a channel, each once, unless it is out of date.
// A later `createShared`, or the app's own `conflux` function, may have changed the channel since.
import { isOutage, keyOfHeaders } from '../common/address.js'
import { loginStamp } from '../common/login.js'

/** @import { HeadStart } from '../common/channel.js' */

/** The relay closes a socket that has been silent for 10 s. In ms. */
const LONGEST_SILENCE = 8_000

/**
 * Returns the token, and whether the server has refused it already. That was earlier than the app
 * expects, for example before its login, so it is not reported.
 * @param {HeadStart | undefined} head
 * @param {string} address
 * @param {{ token?: any, headers?: unknown }} channel
 * @returns {[Promise<string>, boolean] | undefined}
 */
export const takeToken = (head, address, { token, headers }) => {
  if (!head?.token) return undefined
  const { token: request, response, login, cookie } = head
  delete head.token
  if (address !== head.address || !token.from || keyOfHeaders(headers) !== head.headers)
    return undefined
  // An app may name its user in a cookie only after `createShared`.
  if (login !== loginStamp() || cookie !== globalThis.document?.cookie) return undefined
  if (response && isOutage(response.status)) return undefined
  return [token.from(request), Boolean(response && (!response.ok || response.redirected))]
}

/**
 * Closes the socket if it is of no use for `address`.
 * @type {(head: HeadStart | undefined, address?: string) => WebSocket | undefined}
 */
export const takeSocket = (head, address) => {
  if (!head?.socket) return undefined
  const { socket, startedAt } = head
  delete head.socket
  const isFresh = socket.readyState <= 1 && performance.now() - startedAt < LONGEST_SILENCE
  return isFresh && address === head.address ? socket : void socket.close()
}
