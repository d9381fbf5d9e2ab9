// Starts a room's token request and socket while a document's engine is still loading. The node's
// channel takes both over for its first attempt to connect.
import { keyOfHeaders, requestToken, urlsOf, withQuery } from '../common/address.js'
import { MAX_HANDSHAKES } from '../common/channel.js'
import { loginStamp, readLogin } from '../common/login.js'

/** @import { HeadStart } from '../common/channel.js' */
/** @import { SharedDocument } from '../sync/document/shared-document.js' */

/** @type {WebSocket[]} */
let opening = []

/**
 * Throws if the channel's URL is invalid.
 * @type {(document: SharedDocument, engine: Promise<unknown>) => HeadStart | undefined}
 */
export const startEarly = (document, engine) => {
  const { room, channel: given, firstView, version = 1 } = document.options
  /** @type {any} */
  const channel = { ...given, room }
  const { url, route } = urlsOf(channel) ?? {}
  if (!room || !url) return undefined
  /** @type {HeadStart} */
  const head = {
    address: withQuery(url, `room=${encodeURIComponent(room)}`),
    headers: keyOfHeaders(channel.headers),
    login: loginStamp(),
    cookie: globalThis.document?.cookie,
    startedAt: performance.now(),
  }
  opening = opening.filter(({ readyState }) => readyState === 0)
  if (!channel.WebSocket && opening.length < MAX_HANDSHAKES)
    opening.push((head.socket = new WebSocket(head.address)))
  // The app's own functions may depend on what it sets up after `createShared`.
  if (!route || (typeof channel.headers === 'function' && !firstView)) return head

  /** @param {unknown} wantsView */
  const request = (wantsView) =>
    requestToken(withQuery(route, wantsView ? `early=1&firstView=${version}` : 'early=1'), channel)
  // After any failure, the node shows the state or reports what is wrong.
  const no = () => false
  const script = firstView && import('./sharedfirstview.js')
  const isFirst = script && script.then(({ isFirstVisit }) => isFirstVisit(url, room), no)
  // A browser that is new to the server need not wait for that answer. Others wait at most until
  // the engine has loaded, because IndexedDB can hang.
  const token =
    isFirst && url in readLogin().users
      ? Promise.race([isFirst, engine.then(no, no)]).then(request)
      : request(firstView)
  head.token = token
  token.then(
    ({ response }) => (head.response = response),
    () => delete head.token,
  )
  if (script)
    Promise.all([script, isFirst, token])
      .then(
        ([{ showFirstView }, is, { view }]) => is && view && showFirstView(document, view, head),
      )
      .catch(no)
  return head
}
