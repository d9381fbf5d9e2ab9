// The entry `conflux-wasm/history`: a read-only node that shows the past of another.
import { call, fail, withApplied } from '../common/errors.js'
import { hostOf } from '../common/host-of.js'
import { badArgument } from '../common/options.js'
import { DOCUMENT, TIMING, followNode, isShared } from '../common/source.js'
import { Exactness } from './exactness.js'
import { Recorder } from './recorder.js'
import { Replay } from './replay.js'
import { RoomHistory } from './room-history.js'
import { TabHistory } from './tab-history.js'
import { createTimeline } from './timeline.js'

/** @import { AnyNode, Callback } from '../api/context.js' */
/** @import { NodeHost, TabHost } from '../api/host.js' */
/** @import { PerformOptions, Status, WebsocketChannel } from '../types/index.js' */
/** @import { SharedStatus } from '../types/shared.js' */
/** @import * as api from '../types/history.js' */
/** @import { Place, Source } from './replay.js' */

const MAX_BYTES = 50_000_000
/** How far the clock that has produced a time may be ahead, in ms. */
const CLOCK_SKEW = 60_000
/** From here on, a number beyond the history's end is taken for a time since 1970. */
const MIN_TIME = 1e9
/** @type {readonly never[]} */
const NOBODY = Object.freeze([])
/** With these, a history's status is both a node's and a document's. */
const READ_ONLY = /** @type {const} */ ({
  pending: 0,
  access: 'read',
  canUndo: false,
  canRedo: false,
  outdated: false,
  error: null,
})

/**
 * Each node's recorder.
 * @type {WeakMap<object, Recorder>}
 */
const recorders = new WeakMap()

/**
 * @param {string} method
 * @param {unknown} node
 */
const hostFor = (method, node) => {
  const host = hostOf(node)
  if (!host) throw badArgument(method, 'the result of createShared() or conflux()', node)
  return host
}

/** @type {typeof api.recordHistory} */
export const recordHistory = (source, { maxBytes = MAX_BYTES } = {}) => {
  if (!isShared(source)) hostFor('recordHistory', source)
  if (!(maxBytes > 0)) throw badArgument('recordHistory', '`maxBytes` to be above 0', maxBytes)
  followNode(source, (node) => {
    const host = hostOf(node)
    if (host?.tabs && !recorders.has(node))
      recorders.set(node, new Recorder(/** @type {TabHost} */ (host), maxBytes))
  })
}

/** @type {(source: any, options?: api.TimelineOptions) => ReturnType<typeof createTimeline>} */
export const timeline = (source, options) =>
  createTimeline(isShared(source) ? openHistory(source) : source, options)

/** @param {unknown} given A node or a document. */
export const openHistory = async (given) => {
  const node = isShared(given) ? await given.loaded() : /** @type {AnyNode} */ (given)
  const host = hostFor('openHistory', node)
  const hasRelay = host.options.kind === 'room' && host.channelOptions.name === 'websocket'
  if (!hasRelay && !host.tabs)
    throw fail('UNSUPPORTED', 'only a room on a server and tabs have a history')
  await node.ready
  const source = hasRelay
    ? new RoomHistory(
        /** @type {WebsocketChannel} */ (host.channelOptions),
        () => node.status().connected,
      )
    : new TabHistory(/** @type {TabHost} */ (host), () => recorders.get(node)?.flush())
  // A server's document has no status.
  const user = isShared(given) ? given.status?.().user : null
  const history = new History(host, source, user ?? null)
  await history.goTo(Infinity)
  return Object.defineProperty(history, DOCUMENT, { value: given })
}

/** @type {(name: string) => (...args: unknown[]) => never} */
const unsupported = (name) => () => {
  throw fail('UNSUPPORTED', `${name}() was called on a history, which is read-only`)
}

/** @implements {api.History<any, any>} */
class History {
  #host
  #source
  #replay
  #exactness
  /**
   * What is shown. Without a moment it is the node's state when the history was opened.
   * @type {unknown}
   */
  #state
  /**
   * A store's form of the state that was read last.
   * @type {{ of: unknown, state: unknown } | undefined}
   */
  #plain
  /** @type {api.History<any, any>['moment']} */
  moment = null
  /** @type {Set<{ callback: (state?: unknown) => void }>} */
  #listeners = new Set()
  /**
   * Identifies the newest `goTo`.
   * @type {object | undefined}
   */
  #jump
  /** @type {Status & SharedStatus} */
  #status
  ready = Promise.resolve()
  presence = { all: () => NOBODY, set() {}, update() {} }
  /** This and the next two have other values only inside a method, and a history runs none. */
  performer = null
  performId = null
  optimistic = false
  /** Vue must not wrap it. */
  __v_skip = true

  /**
   * @param {NodeHost} host
   * @param {Source} source
   * @param {SharedStatus['user']} user
   */
  constructor(host, source, user) {
    this.#host = host
    this.#source = source
    this.room = host.node.room
    this.#replay = new Replay(host, source)
    this.#exactness = new Exactness(host, source, this.#replay)
    this.#state = host.committed()
    this.#status = { ...host.node.status(), ...READ_ONLY, user }
  }

  /**
   * The last index up to a moment.
   * @param {string} method
   * @param {unknown} moment
   */
  async #indexOf(method, moment) {
    if (typeof moment === 'number' && !Number.isNaN(moment)) return Math.floor(moment)
    if (!(moment instanceof Date) || Number.isNaN(+moment))
      throw badArgument(method, 'an index or a valid Date', moment)
    return (await this.#source.outline(Math.max(0, +moment))).last?.index ?? 0
  }

  /** @param {number | Date} moment */
  async goTo(moment) {
    const jump = (this.#jump = {})
    const index = await this.#indexOf('goTo', moment)
    const place = await this.#replay.to(index, () => jump === this.#jump)
    if (jump !== this.#jump) return
    const first = place?.index ?? Infinity
    // An earlier time means the first listed moment, which may have lost its state.
    if (index < first)
      await this.#checkIsBeforeHistory(place && typeof moment === 'number' ? index : first - 1)
    await this.#show(place, () => jump === this.#jump)
  }

  /**
   * Another state must not pass for that of a listed action.
   * @param {number} index
   */
  async #checkIsBeforeHistory(index) {
    if ((await this.#source.actions({ before: index + 1, limit: 1 })).length === 0) return
    const why = 'the state at that moment cannot be computed, because no earlier state is saved'
    throw fail('NOT_FOUND', `${why}: range() says where the states begin`)
  }

  /** @param {Place | undefined} place */
  async #show(place, isWanted = () => true) {
    if (!place) return
    const { index, time, isSubstitute = false } = place
    await this.#exactness.checkMigration(place)
    const isInexact = await this.#exactness.isInexact(place)
    const isShown = index === this.moment?.index
    if (!isWanted() || (isShown && isSubstitute === this.moment?.isSubstitute)) return
    if (!isShown) this.#state = this.#replay.migrated(place)
    this.moment = { index, time, isMigrated: this.#replay.isOld(place), isInexact, isSubstitute }
    for (const listener of [...this.#listeners])
      if (this.#listeners.has(listener)) call(listener.callback)
  }

  async entries({ before = Infinity, limit = 100 } = {}) {
    if (typeof before !== 'number' || !(limit >= 0))
      throw badArgument('entries', '`before` and `limit` to be numbers', { before, limit })
    /** @type {api.Entry[]} */
    const entries = []
    while (entries.length < limit) {
      const page = await this.#source.actions({
        before: entries[0]?.index ?? before,
        limit: Math.min(limit - entries.length, 1000),
      })
      if (page.length === 0) break
      entries.unshift(
        ...page.map(({ index, time, performer, action }) => ({ index, time, performer, action })),
      )
    }
    return entries
  }

  async range() {
    const { states, last } = await this.#replay.refresh()
    if (states.length === 0 || !last) return null
    const gaps = states
      .slice(1)
      .filter(({ gapAfter }) => gapAfter > 0)
      .map(({ gapAfter, index }) => ({ after: gapAfter, before: index }))
    return { first: { index: states[0].index, time: states[0].time }, last, gaps }
  }

  /** @param {number | Date} before */
  async forget(before) {
    await this.#checkCut(before)
    const asked =
      before instanceof Date
        ? await this.#indexOf('forget', new Date(+before - 1))
        : (await this.#indexOf('forget', before)) - 1
    // Actions that arrive from here on stay, and need the state at this end.
    const end = (await this.#source.outline()).last?.index ?? 0
    const last = Math.min(asked, end)
    const [next] = await this.#source.actions({ after: Math.max(0, last), limit: 1 })
    const first = next?.index ?? end
    const place = await this.#replay.to(first)
    const kept = place && place.index >= first && { ...place, json: this.#replay.jsonOf(place) }
    await this.#source.forget(last + 1, kept || undefined)
    this.#replay = new Replay(this.#host, this.#source)
    this.#exactness = new Exactness(this.#host, this.#source, this.#replay)
    const remaining = await this.#replay.to(this.moment?.index ?? Infinity)
    // A deleted moment must not stay on show because the first remaining one cannot be migrated.
    await this.#show(remaining).catch(() => this.goTo(Infinity))
  }

  /**
   * Both mistakes would delete the whole history.
   * @param {unknown} before
   */
  async #checkCut(before) {
    if (before instanceof Date && +before > Math.max(Date.now(), this.#host.now()) + CLOCK_SKEW)
      throw badArgument('forget', 'a Date that is not in the future', before.toISOString())
    if (typeof before !== 'number' || before < MIN_TIME || before >= Number.MAX_SAFE_INTEGER) return
    if (before > ((await this.#source.outline()).last?.index ?? 0) + 1)
      throw badArgument('forget', 'an index, or a time as `new Date(ms)`', before)
  }

  getState() {
    const { machine } = this.#host
    const state = this.#state
    if (!machine.hooks.plain) return machine.copy(state)
    if (this.#plain?.of !== state) this.#plain = { of: state, state: machine.hooks.plain(state) }
    return machine.copy(this.#plain?.state)
  }

  getProvisionalState() {
    return this.getState()
  }

  /** This and `set` let `useShared` show a history. */
  get() {
    return this.getState()
  }

  /** @param {unknown[]} _edit */
  set(..._edit) {
    console.warn('conflux: an edit was ignored, because a history is read-only (FORBIDDEN)')
  }

  /** @param {() => void} callback */
  subscribe = (callback) => {
    if (typeof callback !== 'function') throw badArgument('subscribe', 'a function', callback)
    const listener = { callback }
    if (Reflect.get(callback, TIMING) !== 'first') this.#listeners.add(listener)
    else this.#listeners = new Set([listener, ...this.#listeners])
    return () => void this.#listeners.delete(listener)
  }

  /**
   * Only the state ever changes.
   * @param {string} event
   * @param {Callback} callback
   */
  on(event, callback) {
    return event === 'provisional' ? this.subscribe(() => callback(this.getState())) : () => {}
  }

  status() {
    return this.#status
  }

  /**
   * @overload
   * @param {string} name
   * @param {unknown[]} [args]
   * @param {number | PerformOptions} [options]
   * @returns {Promise<any>}
   */
  /**
   * @overload
   * @param {string} name
   * @param {...unknown[]} rest The last one is a callback.
   * @returns {void}
   */
  /**
   * @param {string} name
   * @param {unknown[]} rest
   * @returns {Promise<unknown> | void}
   */
  perform(name, ...rest) {
    const error = withApplied(
      fail(
        'FORBIDDEN',
        `\`${name}\` was performed on a history, which is read-only: perform it on the live data`,
      ),
    )
    const callback = rest.at(-1)
    return typeof callback === 'function'
      ? queueMicrotask(() => callback(error))
      : Promise.reject(error)
  }

  /**
   * @overload
   * @returns {Promise<void>}
   */
  /**
   * @overload
   * @param {Callback} callback
   * @returns {void}
   */
  /** @param {Callback} [callback] */
  read(callback) {
    return this.#succeed(callback)
  }

  /** @param {Callback} [callback] */
  #succeed(callback) {
    return typeof callback === 'function' ? queueMicrotask(() => call(callback, null)) : this.ready
  }

  settled() {
    return this.ready
  }

  /** A component that shows "5 minutes ago" counts from the moment. */
  now = () => this.moment?.time ?? Date.now()

  /**
   * A history has no connection to disturb.
   * @param {object} _faults
   */
  simulate(_faults) {}

  reconnect() {}

  /**
   * Nobody else is in a history.
   * @param {unknown} _value
   */
  broadcast(_value) {
    return false
  }

  destroy = unsupported('destroy')
  seal = unsupported('seal')
  unseal = unsupported('unseal')

  /**
   * @overload
   * @returns {Promise<void>}
   */
  /**
   * @overload
   * @param {Callback} callback
   * @returns {void}
   */
  /**
   * The node stays open.
   * @param {Callback} [callback]
   */
  close(callback) {
    this.#jump = undefined
    this.#listeners.clear()
    return this.#succeed(callback)
  }
}
