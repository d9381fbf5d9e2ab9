// Starts a room's token request and socket while a document's engine is still loading. The node's
// channel takes both over for its first attempt to connect.
import { keyOfHeaders, requestToken, urlsOf, withQuery } from '../common/address.js'
import { MAX_HANDSHAKES } from '../common/channel.js'
import { loginStamp, readLogin } from '../common/login.js'
import { isFirstVisit } from '../storage/first-visit.js'

/** @import { HeadStart } from '../common/channel.js' */
/** @import { SharedDocument } from '../sync/document/shared-document.js' */

/** @type {WebSocket[]} */
let opening = []

/**
 * Throws if the channel's URL is invalid.
 * @type {(document: SharedDocument, engine: Promise<unknown>) => HeadStart | undefined}
 */
export const startEarly = (document, engine) => {
  const { room, channel: given, conflux, firstView, version = 1 } = document.options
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

  // The app's own `conflux` may join another server, and its own route knows no first view.
  const wantsView = (firstView ?? !(conflux || channel.tokenUrl)) && document.isWaitingForState
  const forView = `&firstView=${version}${firstView ? '' : '&start=false'}`
  /** @param {unknown} withView */
  const request = (withView) =>
    requestToken(withQuery(route, `early=1${withView ? forView : ''}`), channel)
  // After any failure, the node shows the state or reports what is wrong.
  const no = () => false
  const isFirst = wantsView && isFirstVisit(url, room)
  // A browser that is new to the server need not wait for that answer. Others wait at most until
  // the engine has loaded, because IndexedDB can hang, and a view would then gain nothing.
  const token =
    isFirst && url in readLogin().users
      ? Promise.race([isFirst, engine.then(no, no)]).then(request)
      : request(wantsView)
  head.token = token
  token.then(
    ({ response }) => (head.response = response),
    () => delete head.token,
  )
  const show = async () => {
    // By default the script waits for a view, because a new or a large room has none.
    if (!(await isFirst) || !(firstView || (await token).view)) return
    const { showFirstView } = await import('./sharedfirstview.js')
    const { view } = await token
    if (view) showFirstView(document, view, head)
  }
  show().catch(no)
  return head
}
