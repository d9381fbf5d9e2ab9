// The public API: `conflux({...})` and the methods of a node. It checks each call, and passes it to
// the WebAssembly core.
import { expandChannel } from '../common/address.js'
import { call, fail } from '../common/errors.js'
import { toJson } from '../common/json.js'
import { badArgument, checkNames, describe, invalidArgument, isMissing } from '../common/options.js'
import { Context, EVENTS } from './context.js'
import { emitBroadcast, emitRejected, emitStatus } from './events.js'
import { crashed } from './guard.js'
import { submit } from './performs.js'
import { start } from './startup.js'

/** @import { AppOptions } from '../common/options.js' */
/** @import { CoreClass } from '../types/asks.js' */
/** @import * as api from '../types/index.js' */
/** @import { AnyNode, Callback, EventName, Judge, Runtime } from './context.js' */

// For node.cjs, which gets the shell as one file.
export { CLUSTER_CHANNELS } from '../channels/cluster-channels.js'
export { nodeWebsocket } from '../channels/node-websocket.js'

/** The largest value of a broadcast, in characters of JSON (src/broadcast.rs). */
const MAX_BROADCAST = 1024
const EFFECT = Symbol.for('conflux.effect')
const PERFORM_OPTIONS = ['timeout', 'optimistic', 'latest', 'combine', 'sendAs', 'onPredict']

/** @param {api.Status} status */
const keyOf = (status) => JSON.stringify({ ...status, handedBack: undefined })

/** @type {(name: string, args: unknown) => Error} */
const notAList = (name, args) => {
  const got = describe(args)
  const example = `perform('${name}', [${typeof args === 'object' ? '…' : got}])`
  return invalidArgument(
    `perform() expects a list of arguments, and got ${got}: write ${example}, with any timeout after the list`,
  )
}

/**
 * Creates the `conflux` function.
 * @param {() => CoreClass} load Returns the core's class; called when a node is created.
 * @param {Runtime} platform Storage, locks, page events and timers of the browser or Node.js.
 * @returns {typeof api.conflux}
 */
export const createConflux = (load, platform) => {
  const handles = new Map()
  /** @param {api.Options<any, any>} given */
  function conflux(given) {
    const options = /** @type {AppOptions} */ (expandChannel(given))
    const context = new Context(load, platform, handles, options, Conflux)
    start(context, options)
    if (context.journals?.database) {
      const same = { ...options, channel: { ...options.channel }, hot: undefined }
      context.reopen = () => conflux(/** @type {typeof given} */ (same))
    }
    // Writable, because apps may have put their own `room` on a node.
    Object.defineProperty(context.node, 'room', {
      value: context.options.kind === 'room' ? context.options.channel.room : null,
      enumerable: false,
      writable: true,
      configurable: true,
    })
    return context.node
  }
  // For a store that logs out before it has a node.
  return Object.defineProperty(conflux, Symbol.for('conflux.platform'), { value: platform })
}

/** @implements {AnyNode} */
class Conflux {
  #context
  /** @type {Promise<void> | undefined} */ #ready
  /** @type {api.Presence | undefined} */ #presence
  /** @type {string | null} */ room = null

  /** @param {Context} context */
  constructor(context) {
    this.#context = context
  }

  /**
   * @overload
   * @param {string} name
   * @param {unknown[]} [args]
   * @param {number | api.PerformOptions} [options]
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
   * @param {any[]} rest
   */
  perform(name, ...rest) {
    const callback = typeof rest.at(-1) === 'function' ? rest.pop() : undefined
    // What a method performs counts where the method is judged, and not where it runs in advance.
    if (this.optimistic) return callback ? undefined : new Promise(() => {})
    this.#context.machine.hooks.flush?.()
    const [args, how] = rest
    const options = how !== null && typeof how === 'object' ? how : { timeout: how }
    const { timeout, optimistic, latest, combine, sendAs, onPredict } = options
    const [ticket, promise] = this.#context.tickets.add(callback)
    /** @type {import('./tickets.js').Pending | undefined} */
    let pending
    if (this.#context.listeners.rejected.size > 0) {
      promise?.catch((error) => {
        if (pending?.isReplaced) return
        const version = this.#context.options.version ?? 1
        const refusal = { name, args: (combine && pending?.args) ?? args ?? [], version, error }
        // Without `combine`, only the newest value of a series counts.
        emitRejected(this.#context, refusal, combine ? undefined : pending?.series)
      })
    }
    try {
      if (typeof name !== 'string') throw badArgument('perform', "a method's name", name)
      if (!isMissing(args) && !Array.isArray(args)) throw notAList(name, args)
      if (!isMissing(timeout) && typeof timeout !== 'number')
        throw badArgument('perform', 'a timeout in ms', timeout)
      checkNames('perform', Object.keys(options), PERFORM_OPTIONS, invalidArgument)
      if (optimistic !== undefined && typeof optimistic !== 'boolean')
        throw badArgument('perform', '`optimistic` to be true or false', optimistic)
      if (!['undefined', 'string', 'number'].includes(typeof latest))
        throw badArgument('perform', '`latest` to be a string or number', latest)
      if (combine !== undefined && (typeof combine !== 'function' || latest === undefined)) {
        throw badArgument('perform', '`combine` to be a function, used with `latest`', combine)
      }
      if (sendAs && latest !== undefined)
        throw badArgument('perform', 'no `latest` with `sendAs`', latest)
      // The original package uses -1 for "no timeout".
      const limit = timeout >= 0 && timeout < Infinity ? timeout : undefined
      pending = submit(this.#context, ticket, name, args ?? [], {
        timeout: limit,
        optimistic,
        latest,
        combine,
        sendAs,
        onPredict,
        isEffect: options[EFFECT],
      })
    } catch (/** @type {any} */ error) {
      // If the core has crashed, the stack may have been too full to say so.
      const why =
        error.code || !this.#context.instance.cause ? error : crashed(this.#context.instance.cause)
      queueMicrotask(() => this.#context.tickets.settle(ticket, why))
    }
    return promise
  }

  /**
   * @param {never[]} args
   * @returns {Promise<void>}
   */
  read(...args) {
    // A caller that waits for a callback would wait for ever.
    if (typeof args[0] === 'function')
      throw invalidArgument('read() takes no callback: use `await node.read()`')
    // The core first: if a full stack makes it throw, no promise is left to reject unhandled.
    this.#context.core.read(this.#context.tickets.next)
    return /** @type {Promise<void>} */ (this.#context.tickets.add()[1])
  }

  async settled() {
    this.#context.machine.hooks.flush?.()
    const { journals, tickets } = this.#context
    // Performs of the same turn count too.
    await undefined
    await (journals ? journals.afterOpening(() => tickets.idle()) : tickets.idle())
  }

  /** @param {Callback} callback */
  subscribe(callback) {
    if (typeof callback !== 'function') throw badArgument('subscribe', 'a function', callback)
    const subscriber = { callback }
    if (!this.#context.closed) this.#context.subscribers.add(subscriber)
    return () => {
      this.#context.subscribers.delete(subscriber)
    }
  }

  getState() {
    const context = this.#context
    context.checkCommittedRead()
    const state = context.readCommitted()
    // Both stay readable if the core crashes, and the provisional one must not be the older one.
    if (state !== context.state) context.provisional = context.state = state
    return context.machine.forApp(state)
  }

  getProvisionalState() {
    return this.#context.machine.forApp(this.#context.readProvisional())
  }

  /** Vue must not wrap a node when it is put into a `ref`. */
  get __v_skip() {
    return true
  }

  /** For the package's own bindings. */
  get [Symbol.for('conflux.context')]() {
    return this.#context
  }

  /** For `withArgs`. */
  get [Symbol.for('conflux.args')]() {
    return this.#context.machine.args
  }

  /** For sync/node/marks.js. */
  get [Symbol.for('conflux.marks')]() {
    return this.#context.machine.marks
  }

  get performer() {
    const performer = this.#context.performer()
    if (!performer) return null
    const [id, name, json] = performer
    // See src/profile.rs.
    const { name: [, profile] = [], ...claims } = JSON.parse(json || '{}')
    // For `serverOnly`. Not enumerable, because apps copy and compare the claims.
    if (claims.role) Object.defineProperty(claims, 'role', { enumerable: false })
    return { id, ...(name && { name }), ...(profile && { profile }), ...(json && { claims }) }
  }

  get performId() {
    return this.#context.performer()?.[3] ?? null
  }

  /** A method's `this` is the node, so one getter serves `this.now` and `node.now()`. */
  get now() {
    return /** @type {Judge['now']} */ (
      this.#context.isInMethod
        ? (this.#context.methodTime ??= this.#context.now())
        : this.#context.now
    )
  }

  get optimistic() {
    return this.#context.running?.isPrediction === true
  }

  /** @type {api.Sealer['seal']} */
  seal(value, place) {
    return this.#context.sealer('seal').seal(value, place)
  }

  /** @type {api.Sealer['unseal']} */
  unseal(sealed, place) {
    return this.#context.sealer('unseal').unseal(sealed, place)
  }

  get presence() {
    if (!this.#presence) {
      this.#presence = this.#context.people.handle((json) => this.#context.core.present(json))
      // Only who uses presence hears of it, and this asks the others.
      this.#context.core.present('')
    }
    return this.#presence
  }

  /** @param {unknown} value */
  broadcast(value) {
    const json = toJson(value ?? null, 'the broadcast')
    if (json.length > MAX_BROADCAST)
      throw fail(
        'TOO_LARGE',
        `a broadcast must be at most ${MAX_BROADCAST} characters of JSON, got ${json.length}`,
      )
    // As with `perform`, a method's broadcast counts only where it is judged.
    if (this.optimistic || !this.#context.core.broadcast(json)) return false
    const { running } = this.#context
    // The listeners' reads are not the method's.
    this.#context.running &&= { ...running, method: undefined }
    emitBroadcast(this.#context, this.#context.status.id, true, json)
    this.#context.running = running
    return true
  }

  get ready() {
    if (this.#ready) return this.#ready
    const caughtUp = this.#context.catchUp().then(async () => {
      if (!this.status().hasState) await this.#awaitFirstState()
      // The first state may have failed to load after the read was answered. The next read rejects.
      if (this.#context.hasFailedToLoad) await this.#context.catchUp()
    })
    const { ready } = this.#context.machine.hooks
    return (this.#ready = ready ? caughtUp.then(ready) : caughtUp)
  }

  /**
   * A new cluster or room answers reads before its first state is committed. A room without a judge
   * may never get one.
   */
  async #awaitFirstState() {
    while (!this.status().hasState) {
      // The relay appoints a judge before it answers the next read, if a guest can be one.
      const hadNoJudge = this.status().waitingForJudge
      if (!hadNoJudge && !this.#context.closing)
        await new Promise((resolve) => (this.#context.onNotice = resolve))
      if (!this.status().hasState) await this.#context.catchUp()
      if (hadNoJudge && this.status().waitingForJudge) return
    }
  }

  /**
   * Returns the same object until something changes, because React and others compare references.
   */
  status() {
    const status = this.#context.completeStatus(this.#context.core.status())
    this.#context.shownPending = Math.max(this.#context.shownPending, status.pending)
    const last = this.#context.status
    if (status.handedBack !== last?.handedBack || keyOf(status) !== keyOf(last))
      this.#context.status = status
    return this.#context.status
  }

  /**
   * @param {EventName} event
   * @param {Callback} callback
   */
  on(event, callback) {
    if (!EVENTS.includes(event)) {
      const message = `on() accepts the events ${EVENTS.slice(0, -1).join(', ')} and ${EVENTS.at(-1)}`
      throw invalidArgument(`${message}, and got ${describe(event)}`)
    }
    if (typeof callback !== 'function') throw badArgument('on', 'a function', callback)
    const listener = { callback }
    const listeners = this.#context.listeners[event]
    // The core passes committed actions to the shell only while there are listeners for them.
    const watch = () => event === 'commit' && this.#context.core.watch(listeners.size > 0)
    if (event === 'provisional' && listeners.size === 0)
      this.#context.emittedProvisional = this.#context.readProvisional()
    if (event === 'pending' && listeners.size === 0)
      this.#context.emittedPending = this.status().pending
    listeners.add(listener)
    watch()
    if (event === 'presence') void this.presence
    return () => {
      listeners.delete(listener)
      watch()
    }
  }

  reconnect() {
    this.#context.journals?.user.handle({ type: 'expect' })
    // The caller may be a listener, which runs while the channel handles a failure.
    queueMicrotask(() => this.#context.closing || this.#context.channel?.reconnect?.())
  }

  /** @param {{ paused?: boolean, isolated?: boolean, latency?: number }} faults */
  simulate({ paused, isolated, latency } = {}) {
    const now = this.status()
    if (latency !== undefined) this.#context.delay.ms = latency
    this.#context.core.simulate(paused ?? now.paused, isolated ?? now.isolated)
    emitStatus(this.#context)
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
  close(callback) {
    this.#context.machine.hooks.flush?.()
    const isOpen = !this.#context.closing
    const closing = (this.#context.closing ??= new Promise(
      (resolve) => (this.#context.closed = resolve),
    ))
    if (isOpen) {
      this.#context.subscribers.clear()
      // It may call the app's code, which may call `close()` again.
      this.#context.journals?.closing()
      this.#context.core.close(this.#context.machine.hooks.patience?.())
    }
    if (typeof callback !== 'function') return closing
    closing.then(() => call(callback, null))
    return undefined
  }

  destroy() {
    const { storage, tabs, journals } = this.#context
    if (!storage?.remove && !tabs)
      throw fail(
        'UNSUPPORTED',
        'destroy() deletes data from browser storage, which is not in use here',
      )
    const removed = journals?.destroy()
    if (!tabs)
      return Promise.all([removed, this.close()?.then(() => storage?.remove?.())]).then(() => {})
    this.#context.destroying = true
    const [ticket, destroyed] = this.#context.tickets.add()
    /** @param {Error | null} error */
    const settle = (error) => this.#context.tickets.settle(ticket, error)
    tabs.destroyed.then(() => settle(null), settle)
    this.#context.core.destroy(ticket)
    // A node that has crashed has ended already.
    return Promise.all([destroyed, removed])
      .then(() => {})
      .finally(() => (this.#context.error ? undefined : this.close()))
  }
}
