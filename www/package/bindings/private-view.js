// Keeps a user's private view current. A view is requested with the token that admitted the node to
// its room, and is shown until that token is refused or its user logs out.
//
// The page cannot tell which data the server's `view` has read, so each watcher names that data
// with a selector. If the server listed it instead, the list could reveal the secrets that the view
// depends on.
import { backoff } from '../common/backoff.js'
import { call, fail } from '../common/errors.js'
import { jobs } from '../common/finishing.js'
import { globalMap } from '../common/global-map.js'
import { hostOf } from '../common/host-of.js'
import { listen } from '../common/listen.js'
import { LOGIN_KEY, claimsOf, loginStamp } from '../common/login.js'
import { badArgument } from '../common/options.js'
import { isShared } from '../common/source.js'
import { viewerOf } from '../common/viewer.js'
import { requestView } from './request-view.js'
import { isEqual } from '../sync/data/scope.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { Admission } from '../common/channel.js' */
/** @import { Viewer } from '../types/index.js' */
/** @import { Answer } from './request-view.js' */
/** @typedef {(state: any, user: Viewer) => unknown} Select */
/** @typedef {{ select: Select, callback: () => void, selected?: unknown }} Watcher */

const RETRIES = { first: 250, longest: 30_000 }
/** The error is reported after this many requests in a row have failed, which takes about 8 s. */
const REPORT_AFTER = 6

/** The view of one node. All its watchers share one request at a time. */
class PrivateView {
  #host
  /** @type {Set<Watcher>} */
  #watchers = new Set()
  /** @type {(() => void) | undefined} */ #unlisten
  /** @type {unknown} */ #value
  #hasShown = false
  /** The login when this view was created. It is used until the node's admission has its own. */
  #login = loginStamp()
  /**
   * The admission that `#value` belongs to, and its user.
   * @type {{ admission: Admission, user: Viewer } | undefined}
   */
  #owner
  #isStale = true
  /** @type {AbortController | undefined} */ #request
  /** @type {ReturnType<typeof setTimeout> | undefined} */ #retry
  #failures = 0
  /** The message of the last error, which is not emitted twice in a row. */
  #reported = ''

  /** @param {NodeHost} host */
  constructor(host) {
    this.#host = host
  }

  get value() {
    return this.#value
  }

  /** Whether the first answer is still to come. */
  get isLoading() {
    return !this.#hasShown && !this.#hasEnded()
  }

  /** @type {(select: Select, callback: () => void) => () => void} */
  watch(select, callback) {
    const watcher = { select, callback }
    this.#watchers.add(watcher)
    this.#unlisten ??= this.#listen()
    // The data that this watcher selects may have changed while nobody was watching it.
    this.#isStale = true
    queueMicrotask(() => this.#update())
    return () => {
      this.#watchers.delete(watcher)
      // Not at once, so that a component that replaces another one keeps the view.
      queueMicrotask(() => this.#watchers.size === 0 && this.#stop())
    }
  }

  #listen() {
    const { node } = this.#host
    const update = () => this.#update()
    const logouts = (jobs().onLogout ??= new Set()).add(update)
    /** @param {StorageEvent} event */
    const handleStorage = ({ key, newValue }) => {
      if (key !== LOGIN_KEY) return
      loginStamp(JSON.parse(newValue ?? '{}').id)
      update()
    }
    const page = globalThis.document && globalThis
    const stops = [
      this.#host.onAdmission(update),
      node.subscribe(update),
      node.on('status', update),
      // Another tab may have logged out, also while this one was in the back/forward cache.
      listen([
        [page, 'storage', handleStorage],
        [page, 'pageshow', update],
      ]),
    ]
    return () => {
      logouts.delete(update)
      for (const stop of stops) stop()
    }
  }

  #stop() {
    this.#unlisten?.()
    this.#cancel()
    this.#unlisten = this.#owner = this.#value = undefined
  }

  #cancel() {
    this.#request?.abort()
    clearTimeout(this.#retry)
    this.#request = undefined
    this.#isStale = true
  }

  #hasEnded() {
    const { admission, node } = this.#host
    if (admission === null || admission?.isRevoked) return true
    if (['closed', 'refused'].includes(node.status().phase)) return true
    return (admission?.login ?? this.#login) !== loginStamp()
  }

  #update() {
    if (this.#watchers.size === 0) return
    const { admission, node } = this.#host
    if (this.#hasEnded()) return this.#end()
    if (!admission) return
    if (admission !== this.#owner?.admission) this.#handleAdmission(admission)
    const { connected, hasState, phase } = node.status()
    if (!this.#owner || !hasState || phase !== 'member') return
    for (const watcher of this.#watchers) call(() => this.#select(watcher))
    if (connected && this.#isStale && !this.#request) this.#refresh(admission)
  }

  #end() {
    this.#cancel()
    this.#owner = undefined
    this.#show(undefined)
  }

  /**
   * A new token may have other claims, and a new connection may lead to another release.
   * @param {Admission} admission
   */
  #handleAdmission(admission) {
    const last = this.#owner
    const user = viewerOf(admission.claims ?? claimsOf(admission.token ?? ''))
    this.#cancel()
    this.#failures = 0
    this.#owner = { admission, user }
    if (last && (last.user.sub !== user.sub || last.admission.login !== admission.login))
      this.#show(undefined)
  }

  /** @param {Watcher} watcher */
  #select(watcher) {
    const [wasStale, last] = [this.#isStale, watcher.selected]
    // If the selector throws, anything may have changed.
    this.#isStale = true
    watcher.selected = watcher.select(this.#host.node.getState(), Object(this.#owner).user)
    this.#isStale = wasStale || !isEqual(last, watcher.selected)
  }

  /** @param {Admission} admission */
  async #refresh(admission) {
    const { signal } = (this.#request = new AbortController())
    clearTimeout(this.#retry)
    this.#isStale = false
    const answer = await requestView(this.#host, admission, signal)
    if (signal.aborted) return
    this.#request = undefined
    if (this.#hasEnded()) return this.#end()
    const { view, error, isTransient, isOtherVersion } = answer
    if (error) this.#retryLater()
    else this.#failures = 0
    if (!isTransient && !isOtherVersion) this.#show(view)
    if (!isTransient || this.#failures >= REPORT_AFTER) this.#report(error)
    if (this.#isStale) this.#update()
  }

  #retryLater() {
    const pause = backoff(RETRIES, this.#failures++)
    this.#retry = setTimeout(() => {
      this.#isStale = true
      this.#update()
    }, pause)
  }

  /** @param {Answer['error']} error */
  #report(error) {
    const isNew = error?.message !== this.#reported
    this.#reported = error?.message ?? ''
    if (error && isNew) this.#host.report(error.code, error.message)
  }

  /** @param {unknown} value */
  #show(value) {
    if (this.#hasShown && isEqual(value, this.#value)) return
    this.#hasShown = true
    this.#value = value
    for (const watcher of [...this.#watchers])
      if (this.#watchers.has(watcher)) call(watcher.callback)
  }
}

/**
 * Gives a document's selector the same state that the server's `view` gets. If the app passes the
 * document's node instead, the selector gets the stored form and cannot name what `view` has read,
 * so every change refreshes the view.
 * @type {(source: unknown, select: Select) => Select}
 */
export const selectorFor = (source, select) => {
  if (isShared(source)) return (_, user) => select(source.getState(), user)
  const isBare = hostOf(hostOf(source)?.node)?.machine.hooks.isDocument
  return isBare ? (state, user) => [select(state, user), state] : select
}

/** @type {WeakMap<NodeHost, PrivateView>} */
const views = /* @__PURE__ */ globalMap('privateViews')

/** @type {(caller: string, node: unknown, select: unknown) => PrivateView} */
export const privateViewOf = (caller, node, select) => {
  const host = hostOf(node)
  if (!host?.onAdmission)
    throw badArgument(caller, 'the result of createShared() or conflux()', node)
  if (typeof select !== 'function')
    throw badArgument(caller, "a function that selects what the server's `view` reads", select)
  if (host.options.kind !== 'room')
    throw fail('UNSUPPORTED', `${caller}() needs a room of createServer()`)
  if (!views.has(host)) views.set(host, new PrivateView(host))
  return /** @type {PrivateView} */ (views.get(host))
}
