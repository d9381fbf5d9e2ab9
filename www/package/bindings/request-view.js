// One request for a private view: to the app's server (server/view-route.js), or to a memory room.
import { fail } from '../common/errors.js'
import { apiUrl, fetchApi, parseJson } from '../common/relay-http.js'
import { VIEW_ROUTE } from '../common/viewer.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { Admission } from '../common/channel.js' */
/** @import { WebsocketChannel } from '../types/index.js' */
/**
 * @typedef {object} Answer
 * @property {unknown} [view]
 * @property {{ code: string, message: string }} [error]
 * @property {boolean} [isTransient] The error is an outage, during which the last view stays.
 * @property {boolean} [isOtherVersion] The server runs another version of the app, so this page may
 *   not understand the view.
 */

/**
 * A request counts as lost after this many ms. The server normally answers sooner, within its own
 * time limits.
 */
const TIMEOUT = 60_000

/** @type {(why: string) => Answer} */
const outage = (why) => ({
  isTransient: true,
  error: fail('RELAY', `the private view cannot be fetched, and is retried: ${why}`),
})

/** @type {(host: NodeHost, token: string | undefined, signal: AbortSignal) => Promise<Answer>} */
const overHttp = async ({ channelOptions, options }, token, signal) => {
  const channel = /** @type {WebsocketChannel} */ (channelOptions)
  const address = apiUrl(channel, VIEW_ROUTE)
  address.searchParams.set('name', channel.room)
  // No cache or service worker stores the response to a POST.
  const response = await fetchApi(channel, address, token, { method: 'POST', signal })
  const { status } = response
  const { view, version, error } = Object(parseJson(await response.text()))
  if (view !== undefined) return { view, isOtherVersion: version !== (options.version ?? 1) }
  const isOwn = typeof error?.code === 'string' && error.code !== 'NOT_FOUND'
  const why = `${address.origin}${address.pathname} responded with ${status}`
  // After a 401, the node is about to get another token, or to lose its access.
  if (status > 500 || [401, 429].includes(status) || (status === 500 && !isOwn)) return outage(why)
  return { error: isOwn ? error : fail('UNSUPPORTED', `${why}: a view needs createServer()`) }
}

/**
 * Never rejects.
 * @type {(host: NodeHost, admission: Admission, signal: AbortSignal) => Promise<Answer>}
 */
export const requestView = async (host, { token, view }, signal) => {
  if (view) return view()
  const request = new AbortController()
  const abort = () => request.abort()
  const timer = setTimeout(abort, TIMEOUT)
  signal.addEventListener('abort', abort)
  return overHttp(host, token, request.signal)
    .catch((error) => outage(error?.message))
    .finally(() => clearTimeout(timer))
}
