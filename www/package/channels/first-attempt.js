// Hands the token and the socket of a head start to a channel, each once, unless it is out of date.
import { loginStamp } from '../common/login.js'

/** @import { HeadStart } from '../common/channel.js' */

/** The relay closes a socket that has been silent for 10 s. In ms. */
const LONGEST_SILENCE = 8_000

/**
 * Returns `'refused'` if the server has refused the token already. That was earlier than the app
 * expects, for example before its login, so it is not reported.
 * @param {HeadStart} [head]
 */
export const takeToken = (head) => {
  if (!head?.token) return undefined
  const { token, isRefused, login, cookie } = head
  delete head.token
  // An app may name its user in a cookie only after `createShared`.
  if (login !== loginStamp() || cookie !== globalThis.document?.cookie) return undefined
  return isRefused ? 'refused' : token
}

/** @param {HeadStart} [head] */
export const takeSocket = (head) => {
  if (!head?.socket) return undefined
  const { socket, startedAt } = head
  delete head.socket
  if (socket.readyState <= 1 && performance.now() - startedAt < LONGEST_SILENCE) return socket
  return void socket.close()
}
