// `conflux({...})`, the public API, around the core in WebAssembly. The core makes all decisions. This file connects it with the
// user's code, with the channel and with storage, and calls subscribers.

import { appOf } from '../storage/owner.js'
import { deferred } from '../common/channel.js'
import { CHANNELS } from '../channels/channels.js'
import { call, fail, report } from '../common/errors.js'
import { Delay } from '../channels/delay.js'
import { Machine } from './machine.js'
import { checkFunction, describe, invalid, plain } from '../common/options.js'
import { Presence } from './presence.js'
import { Records } from '../storage/records.js'
import { Tickets } from './tickets.js'

/** The errors with which a node ends while what it has stored waits for the next page. */
const WAITS_ON = ['CLOSED', 'CRASHED', 'OUTDATED']
const EVENTS = ['leader', 'members', 'status', 'error', 'divergence', 'outdated', 'commit', 'presence', 'provisional', 'refused']

/** The status of a node that takes part in nothing, because it is on a server that only renders pages. */
const NOWHERE = {
  id: '', phase: 'forming', role: 'follower', term: 0, leaderId: null, commitIndex: 0, lastApplied: 0, lastIndex: 0, snapshotIndex: 0,
  members: [], learners: [], adopted: [], hidden: [], running: [], clusterSize: 0, present: 0, pending: 0, connected: false, reason: null, paused: false,
  isolated: false, matchIndex: {}, counters: { framesSent: 0, framesReceived: 0, badFrames: 0, foreignFrames: 0, invalidMessages: 0 },
}

/** What changes all the time in a status: no `status` event tells of it alone. */
const BUSY = ['commitIndex', 'lastApplied', 'lastIndex', 'snapshotIndex', 'pending', 'matchIndex', 'framesSent', 'framesReceived']

/** The error of a node whose core has crashed; `cause` is what was thrown. */
const crashed = (cause) => {
  const message = `the core has crashed (${cause?.message ?? cause}), and all nodes here with it: reload the page, or start the process anew; what is stored is kept, and other nodes go on`
  return Object.assign(fail('CRASHED', message), { cause })
}

/** Disconnects a channel, if this is one, and makes the object's functions do nothing from now on. */
const mute = (object) => {
  try {
    object.disconnect?.()
  } catch {
    // It was never connected.
  }
  for (const name in object) if (typeof object[name] === 'function') object[name] = () => {}
}

let channel
const waiting = []

/** Calls a function once whatever else waits in the event loop had its turn. A timer would be slow in a hidden page. */
const afterOthers = (callback) => {
  if (typeof setImmediate === 'function') return setImmediate(callback)
  if (!channel) {
    channel = new MessageChannel()
    channel.port1.onmessage = () => waiting.shift()()
  }
  waiting.push(callback)
  return channel.port2.postMessage(0)
}

/**
 * Makes the function `conflux`.
 * @param load returns the core's class; called when a node is made
 * @param platform what nodes need of the browser or of Node.js: storage, locks, page events, timers
 */
export const createConflux = (load, platform) => {
  /** The nodes of elastic clusters in this page, by cluster. */
  const handles = new Map()

  class Conflux {
    #core
    #machine
    #tickets = new Tickets()
    #subscribers = new Set()
    #listeners = new Map(EVENTS.map((event) => [event, new Set()]))
    /** What `leader`, `members` and `status` events have told last. */
    #told = { leaderId: null, members: [], status: '' }
    /** The provisional state that `provisional` events have told last, and whether they are telling one now. */
    #foreseen
    #isTelling = false
    #ready
    #readyTicket
    /** Resolves when the node whose place this one takes has closed. */
    #predecessor
    #closing
    #closed
    #destroying = false
    /** The last values that the core has given, which stay readable if it crashes. */
    #state
    #provisional
    #status
    /** What the nodes of one WebAssembly instance share: how to end each of them, and why the instance crashed. */
    #instance
    /** The core itself until it is freed. Kept, because to collect it would be to call one that may have crashed. */
    #kept
    /** What decides about the channel's connection, if there is something to decide. */
    #line
    #channel
    /** What the channel threw when it was connected. */
    #unopened
    #delay = new Delay()
    /** The error with which the node has crashed. */
    #error
    #tabs
    #files
    #page
    /** The state and the status that a node of an elastic cluster has on a server. */
    #rendered
    /** What makes performs outlive the page, if they do. @type {Promise<any> | undefined} */
    #offline
    /** Resolves when what an earlier page has left is done, or waits for the next page: whether it is done. */
    #finished
    /** The guest that finishes what another page has left. @type {Conflux | undefined} */
    #finisher
    #people = new Presence()
    #presence

    /** `taken`: what an earlier page has left, and this node is to finish. */
    constructor(options, taken) {
      if (options === null || typeof options !== 'object') {
        throw invalid(`conflux() wants an object of options, which is required, and got ${describe(options)}`)
      }
      // First, because it warns of names that do not exist: what is required may have one of those.
      const checked = plain(options)
      this.#machine = new Machine(options)
      const { state: initial, json } = this.#machine.first
      const { channel } = options
      if (checked.kind === 'room' && (checked.offline ?? false) !== false) {
        const lacks = platform.offline ? platform.missing() : 'a browser'
        if (lacks) throw fail('UNSUPPORTED', `\`offline\` needs ${lacks}: leave it out`)
        this.#offline = platform.offline(checked, taken)
      }
      const transport = this.#transport(channel, checked.kind === 'room', ['file', 'custom'].includes(checked.storage?.name))
      const elastic = checked.kind === 'elastic'
      const isRoom = checked.kind === 'room'
      // Without a copy in storage a guest begins with what the relay sends.
      if (isRoom && (checked.storage ?? null) === null && !platform.missing()) checked.storage = 'indexeddb'
      const isCopied = isRoom && checked.storage === 'indexeddb'
      const missing = (elastic || isCopied) && platform.missing()
      // A server that renders pages imports the module that makes the node. There it shows the first state, which is also
      // what a page must show when it takes over what the server has rendered.
      if (elastic) this.#rendered = { state: initial, status: NOWHERE }
      if (elastic && missing && platform.isServer?.()) {
        ;[this.#state, this.#provisional, this.#status] = [initial, initial, NOWHERE]
        const only = fail('UNSUPPORTED', 'this node is on a server, where it only shows the first state: the cluster is in the browser')
        this.#replace(only, () => NOWHERE, () => this.#closed())
        this.#core.read = () => {}
        return
      }
      if (missing) {
        if (isCopied) throw fail('UNSUPPORTED', `the storage \`indexeddb\` needs ${missing}: leave \`storage\` out`)
        const message = 'without `clusterSize` the nodes of a cluster outlive their tabs, which needs'
        throw fail('UNSUPPORTED', `${message} ${missing}: give a \`clusterSize\``)
      }
      const openStorage = this.#storage(checked, options.storage)
      const hidden = platform.hidden?.() ?? false
      const CoreNode = load()
      // At the class, because this file may have been loaded twice, and the class is there once for each instance.
      this.#instance = CoreNode.instance ??= { ends: new Map() }
      const hooks = this.#hooks()
      const predecessor = elastic ? handles.get(checked.cluster) : undefined
      let begin
      if (predecessor) this.#predecessor = new Promise((resolve) => (begin = resolve))
      let refusal
      const core = this.#guard(
        () => {
          try {
            return new CoreNode(checked, transport, hooks, initial, hidden)
          } catch (error) {
            // Wrong options have a code, and what a channel throws was thrown on purpose, too.
            if (error instanceof Error && error.code === undefined && error !== this.#unopened) throw error
            refusal = [error]
          }
        },
        () => {
          refusal = [crashed(this.#instance.cause)]
          mute(transport)
        },
      )()
      if (refusal) throw refusal[0]
      if (predecessor) {
        if (!predecessor.#closing) {
          console.info(`conflux: this page has a node of \`${checked.cluster}\` already, and the new one takes its place`)
        }
        predecessor.close().then(() => {
          this.#predecessor = undefined
          begin()
        })
      }
      if (elastic) handles.set(checked.cluster, this)
      this.#kept = core
      const guarded = Object.create(null)
      this.#core = new Proxy(core, {
        // Storage may still have an answer for a node that has closed.
        get: (_, name) => (guarded[name] ??= this.#guard((...args) => this.#kept?.[name](...args), (...args) => this.#core[name]?.(...args))),
      })
      ;[this.#state, this.#provisional, this.#status] = [initial, initial, core.status()]
      this.#instance.ends.set(this, () => this.#crash(hooks, transport))
      if (elastic) {
        const app = appOf(this.#machine.names, checked.version ?? 1, JSON.parse(json))
        this.#tabs = platform.tabs({ ...checked, app }, this.#core, (code, message) => this.#notice('error', code, message))
      }
      if (openStorage) this.#files = new Records(openStorage(), this.#core, () => this.#connect())
      if (isCopied) this.#files = platform.copy(checked, this.#core, () => this.#channel.connected)
      if (this.#offline) this.#goOn(options)
      this.#page = platform.watchPage?.(this.#core, elastic)
      this.#machine.hooks.start?.(this)
    }

    /** Goes on with what an earlier page has left. Its promises are gone, so refusals are events. */
    #goOn(options) {
      let waits = 0
      let isDone = true
      let finish
      this.#finished = new Promise((resolve) => (finish = resolve))
      const add = ({ name, args, version }) => {
        waits += 1
        const [ticket] = this.#tickets.add((error) => {
          if (WAITS_ON.includes(error?.code)) isDone = false
          else if (error) this.#refuse({ name, args, version, error })
          waits -= 1
          if (waits === 0) finish(isDone)
        })
        return ticket
      }
      const host = {
        core: this.#core,
        add,
        fail: (code, message) => this.#notice('error', code, message),
        // Another guest, who is the one that has left it.
        finish: async (queue) => {
          const other = new Conflux({ ...options, storage: 'memory' }, queue)
          this.#finisher = other
          other.on('refused', (refusal) => this.#refuse(refusal))
          const isDone = await other.#finished
          await other.close()
          return isDone
        },
      }
      this.#offline.then((offline) => offline.begin(host)).catch((error) => this.#notice('error', 'CANNOT_LOAD', `a part of the package cannot be loaded: ${error.message}`))
    }

    #refuse(refusal) {
      if (this.#listeners.get('refused').size > 0) this.#emit('refused', refusal)
      else console.warn(`conflux: what an earlier page has performed was refused: ${refusal.name}(${JSON.stringify(refusal.args)}): ${refusal.error.message}`)
    }

    /** Returns what opens the storage of this node's records, if it has one; `own` is the option as the user gave it. */
    #storage(checked, own) {
      // The core reports any other name.
      if (checked.storage?.name === 'custom') {
        for (const name of ['read', 'append', 'replace']) checkFunction(`storage.${name}`, own[name])
        return () => own
      }
      if (checked.storage?.name !== 'file') return undefined
      if (!platform.files) {
        throw fail('UNSUPPORTED', 'the storage `file` is for Node.js, and this is a browser: leave `storage` out')
      }
      return () => platform.files(checked, (code, message) => this.#notice('error', code, message))
    }

    /** Connects a node that has opened its storage. Any earlier, it could displace the process that still owns the storage. */
    #connect() {
      try {
        this.#channel.open()
      } catch (error) {
        this.#core.broken?.('CHANNEL_FAILED', `the channel cannot connect: ${error?.message ?? error}`)
      }
    }

    /** Makes what decides about the channel's connection. If the core has crashed, it decides nothing more. */
    #connection(hasTokens) {
      const connection = load().connection(hasTokens)
      this.#line = connection
      return new Proxy(connection, { get: (_, name) => this.#guard((...args) => connection[name](...args)) })
    }

    /** Makes the channel that carries this node's frames. */
    #transport(options, isRoom, waitsForStorage) {
      // The core reports a missing or unknown name.
      const channels = { ...CHANNELS, ...platform.channels }
      if (options?.name === 'redis' && !channels.redis) {
        throw fail('UNSUPPORTED', 'the channel `redis` is for Node.js, and this is a browser: take `websocket`')
      }
      if (typeof options?.name !== 'string' || !Object.hasOwn(channels, options.name)) return undefined
      const make = channels[options.name]
      if (options.name === 'custom') {
        for (const name of ['connect', 'disconnect', 'send', 'broadcast']) {
          const value = options[name]
          if (value === undefined || value === null) throw invalid(`\`channel.${name}\` is required`)
          checkFunction(`channel.${name}`, value)
        }
      }
      const made = make(options, platform, (code, message, ends) => {
        if (!ends) this.#notice('error', code, message)
        // A page often makes its next node without waiting until this one has closed.
        else if (!this.#closing) this.#core.broken?.(code, message)
      }, isRoom, {
        connection: (hasTokens) => this.#connection(hasTokens),
        ask: () => this.read(),
        limit: (max) => this.#core.limit?.(max),
        outdated: () => this.#notice('outdated', 'Infinity'),
        secret: () => this.#offline?.then((offline) => offline.secret),
      })
      const channel = this.#channel = waitsForStorage ? deferred(made) : made
      for (const name of ['listen', 'unlisten', 'pause', 'resume']) channel[name] ??= () => {}
      for (const name of ['send', 'broadcast']) {
        const pass = channel[name].bind(channel)
        channel[name] = (...frame) => this.#delay.pass(() => pass(...frame))
      }
      const { connect, disconnect } = channel
      // Twice is possible: when the node is refused, and when it closes or crashes.
      channel.disconnect = () => {
        channel.disconnect = disconnect
        mute(channel)
      }
      channel.connect = (id, room) => {
        try {
          // While it connects there is no core yet, and once the node has ended what arrives is ignored.
          connect(id, (frame) => this.#delay.pass(() => this.#core?.receive?.(frame)), () => {
            this.#delay.drop()
            this.#core?.changed?.()
          }, room)
        } catch (error) {
          this.#unopened = error
          throw error
        }
      }
      return channel
    }

    /**
     * Makes a function that enters the core through `enter`. What the core throws is a trap, a full stack or the like,
     * which may have left the memory anyhow: nothing enters this instance again, all its nodes end, and `instead` is
     * called. A stack that is full may not suffice for that; then the next one that would enter does it.
     */
    #guard(enter, instead) {
      return (...args) => {
        const instance = this.#instance
        if (!instance.cause) {
          try {
            return enter(...args)
          } catch (error) {
            instance.cause = error ?? 'unknown'
          }
        }
        for (const end of instance.ends.values()) end()
        return instead?.(...args)
      }
    }

    /** Ends the node because the core has crashed: releases everything, so that others take over, and tells the user. */
    #crash(hooks, channel) {
      if (this.#error) return
      // The stack may be too full for all that follows; later it is not.
      queueMicrotask(() => this.#crash(hooks, channel))
      const error = crashed(this.#instance.cause)
      // If user code entered the core, then what called that code is still running, and must not do any more harm.
      mute(hooks)
      mute(channel)
      this.#page?.end()
      this.#tabs?.close()
      const released = Promise.resolve(this.#files?.close()).catch(report)
      const status = () => {
        const phase = this.#closing ? 'closed' : 'refused'
        return { ...this.#status, phase, role: 'follower', leaderId: null, connected: false }
      }
      this.#replace(error, status, () => released.then(() => this.#closed?.()))
      queueMicrotask(() => {
        this.#notice('error', error.code, error.message)
        this.#tickets.failAll(error)
        this.#core.close()
      })
      this.#error = error
    }

    /** Replaces the core of a node that has ended. The last state stays readable. */
    #replace(error, status, close) {
      const refuse = (ticket) => queueMicrotask(() => this.#tickets.settle(ticket, error))
      this.#core = {
        state: () => this.#state,
        provisional: () => this.#provisional,
        status,
        perform: refuse,
        read: refuse,
        destroy: refuse,
        close,
      }
    }

    /** Called when the node has closed. Keeps the last state readable and frees the core's memory. */
    #retire() {
      const core = this.#core
      this.#page?.end()
      this.#tabs?.close()
      this.getState()
      this.getProvisionalState()
      const status = this.status()
      this.#instance.ends.delete(this)
      for (const [cluster, node] of handles) if (node === this) handles.delete(cluster)
      this.#replace(fail('CLOSED', 'the node is closed'), () => status, () => {})
      // Not at once: the core is calling this function and is still in use.
      queueMicrotask(() => {
        core.free()
        this.#line?.free()
        this.#kept = undefined
      })
    }

    /** The functions that the core calls. The core holds no borrow during a call, so they may call the node again. */
    #hooks() {
      const machine = this.#machine
      return {
        judge: (name, args) => machine.judge(this, name, args),
        reduce: (state, action) => machine.reduce(state, JSON.parse(action)),
        check: (state) => machine.check(state, () => this.#core.meetsUndefined?.()),
        save: (state) => machine.save(state),
        load: (json, old) => machine.load(json, old),
        migrate: (state, from) => machine.migrate(state, from),
        diverged: (index, action, code, message) => {
          const divergence = { index, code, message }
          if (action !== undefined) divergence.action = JSON.parse(action)
          this.#emit('divergence', divergence)
        },
        committed: () => this.#notifySubscribers(),
        presence: (...what) => {
          const news = this.#people.hear(...what)
          if (news) this.#emit('presence', news)
        },
        entry: (index, term, node, name, action, ticket) => {
          const performer = node === undefined ? null : { id: node, ...(name && { name }) }
          const entry = { index, term, nodeId: node ?? null, performer, isOwn: ticket !== undefined }
          if (ticket !== undefined) entry.perform = this.#tickets.promise(ticket)
          if (action !== undefined) entry.action = JSON.parse(action)
          this.#emit('commit', entry)
        },
        action: (ticket, action) => {
          let value
          try {
            value = JSON.parse(action)
          } catch (error) {
            return this.#tickets.settle(ticket, fail('NOT_JSON', `the action is not JSON: ${error.message}`))
          }
          this.#tickets.settle(ticket, null, value)
        },
        nothing: (ticket) => this.#tickets.settle(ticket, null),
        failed: (ticket, code, message) => {
          const error = fail(code, message)
          // The core and other nodes know only its text. Here it also says where in the user's code it was thrown.
          if (machine.thrown?.message === message) error.cause = machine.thrown
          this.#tickets.settle(ticket, error)
        },
        notice: (kind, code, message) => this.#notice(kind, code, message),
        ask: (...what) => this.#tabs.ask(...what),
        write: (...batch) => this.#tabs.write(...batch),
        record: (...record) => this.#files.write(...record),
        keep: (...record) => this.#offline.then((offline) => offline.write(...record)),
        wake: (ms) => this.#page?.wake(ms),
        turn: (due, late) => {
          const turn = () => {
            this.#core?.turn?.(due)
            this.#tellProvisional()
          }
          if (this.#predecessor) this.#predecessor.then(turn)
          else if (late) afterOthers(turn)
          else queueMicrotask(turn)
        },
      }
    }

    /** Calls all subscribers. One that is removed by another one is not called any more. */
    #notifySubscribers() {
      // So that both are the newest ones if the core crashes.
      this.#provisional = this.getState()
      for (const subscriber of [...this.#subscribers]) {
        if (this.#subscribers.has(subscriber)) call(subscriber.callback)
      }
    }

    perform(name, ...rest) {
      const callback = typeof rest.at(-1) === 'function' ? rest.pop() : undefined
      // What a method performs counts where the method is judged, and not where it runs in advance.
      if (this.optimistic) return callback ? undefined : new Promise(() => {})
      let [args, how] = rest
      if (typeof args === 'number') [args, how] = [undefined, args]
      const { timeout, optimistic } = how !== null && typeof how === 'object' ? how : { timeout: how }
      const [ticket, promise] = this.#tickets.add(callback)
      try {
        if (typeof name !== 'string') {
          throw fail('INVALID_ARGUMENT', `perform() wants a method's name, and got ${describe(name)}`)
        }
        if (args !== undefined && args !== null && !Array.isArray(args)) {
          throw fail('INVALID_ARGUMENT', `perform() wants a list of arguments, and got ${describe(args)}`)
        }
        if (timeout !== undefined && timeout !== null && typeof timeout !== 'number') {
          throw fail('INVALID_ARGUMENT', `perform() wants a timeout in ms, and got ${describe(timeout)}`)
        }
        const odd = Object.keys(Object(how)).find((name) => !['timeout', 'optimistic'].includes(name))
        if (odd) throw fail('INVALID_ARGUMENT', `perform() has the options timeout and optimistic, and got \`${odd}\``)
        if (optimistic !== undefined && typeof optimistic !== 'boolean') {
          throw fail('INVALID_ARGUMENT', `perform() wants \`optimistic\` to be true or false, and got ${describe(optimistic)}`)
        }
        // The original package uses -1 for "no timeout".
        const limit = timeout >= 0 && timeout < Infinity ? timeout : undefined
        // JSON cannot carry `undefined` in a list.
        const list = (args ?? []).map((arg) => (arg === undefined ? null : arg))
        this.#machine.hooks.call?.(this, name, list)
        this.#core.perform(ticket, name, this.#machine.toJson(list, `\`${name}\`: arguments`), limit, optimistic)
        this.#tellProvisional()
      } catch (error) {
        // If the core has crashed, the stack may have been too full to say so.
        const why = error.code || !this.#instance.cause ? error : crashed(this.#instance.cause)
        queueMicrotask(() => this.#tickets.settle(ticket, why))
      }
      return promise
    }

    read(callback) {
      const [ticket, promise] = this.#tickets.add(callback)
      this.#core.read(ticket)
      return promise
    }

    subscribe(callback) {
      if (typeof callback !== 'function') {
        throw fail('INVALID_ARGUMENT', `subscribe() wants a function, and got ${describe(callback)}`)
      }
      const subscriber = { callback }
      if (!this.#closed) this.#subscribers.add(subscriber)
      return () => {
        this.#subscribers.delete(subscriber)
      }
    }

    getState() {
      return (this.#state = this.#core.state())
    }

    getProvisionalState() {
      return (this.#provisional = this.#core.provisional())
    }

    /** Vue must not wrap a node when it is put into a `ref`. */
    get __v_skip() {
      return true
    }

    get [Symbol.for('conflux.rendered')]() {
      return this.#rendered
    }

    get performer() {
      const performer = this.#core.performer?.()
      if (!performer) return null
      const [id, name, claims] = performer
      return { id, ...(name && { name }), ...(claims && { claims: JSON.parse(claims) }) }
    }

    get performId() {
      return this.#core.performer?.()?.[3] ?? null
    }

    get optimistic() {
      return this.#core.performer?.()?.[4] ?? false
    }

    get presence() {
      if (!this.#presence) {
        this.#presence = this.#people.handle((json) => this.#core.present?.(json))
        // Only who uses presence hears of it, and this asks the others.
        this.#core.present?.('')
      }
      return this.#presence
    }

    get ready() {
      if (!this.#ready) {
        const [ticket, promise] = this.#tickets.add()
        ;[this.#readyTicket, this.#ready] = [ticket, promise]
        this.#core.read(ticket)
      }
      return this.#ready
    }

    /** Returns the same object until something changes, because React and others compare references. */
    status() {
      const core = this.#core.status()
      const status = { ...core, reason: core.connected ? null : (this.#channel?.reason ?? null) }
      // `ready` waits for the cluster, and not for anything that the user has done.
      if (status.pending > 0 && this.#tickets.waits(this.#readyTicket)) status.pending -= 1
      if (JSON.stringify(status) !== JSON.stringify(this.#status)) this.#status = status
      return this.#status
    }

    on(event, callback) {
      if (!EVENTS.includes(event)) {
        const message = `on() knows the events ${EVENTS.slice(0, -1).join(', ')} and ${EVENTS.at(-1)}`
        throw fail('INVALID_ARGUMENT', `${message}, and got ${describe(event)}`)
      }
      if (typeof callback !== 'function') {
        throw fail('INVALID_ARGUMENT', `on() wants a function, and got ${describe(callback)}`)
      }
      const listener = { callback }
      const listeners = this.#listeners.get(event)
      // The core passes committed actions to the shell only while there are listeners for them.
      const watch = () => event === 'commit' && this.#core.watch?.(listeners.size > 0)
      if (event === 'provisional' && listeners.size === 0) this.#foreseen = this.getProvisionalState()
      listeners.add(listener)
      watch()
      if (event === 'presence') void this.presence
      return () => {
        listeners.delete(listener)
        watch()
      }
    }

    simulate({ paused, isolated, latency } = {}) {
      const now = this.status()
      if (latency !== undefined) this.#delay.ms = latency
      this.#core.simulate?.(paused ?? now.paused, isolated ?? now.isolated)
      this.#tellStatus()
    }

    close(callback) {
      this.#closing ??= new Promise((resolve) => {
        this.#closed = resolve
        this.#subscribers.clear()
        this.#core.close()
      })
      if (typeof callback !== 'function') return this.#closing
      this.#closing.then(() => call(callback, null))
      return undefined
    }

    destroy() {
      if (this.#files?.remove) {
        const removed = this.#offline?.then((offline) => offline.remove())
        return this.close().then(() => Promise.all([removed, this.#files.remove()])).then(() => {})
      }
      if (!this.#tabs) throw fail('UNSUPPORTED', 'destroy() deletes what a browser has stored, and this node stores nothing there')
      this.#destroying = true
      const [ticket, destroyed] = this.#tickets.add()
      const settle = (error) => this.#tickets.settle(ticket, error)
      this.#tabs.destroyed.then(() => settle(null), settle)
      this.#core.destroy(ticket)
      // A node that has crashed has ended already.
      return destroyed.finally(() => (this.#error ? undefined : this.close()))
    }

    #emit(event, value) {
      for (const { callback } of [...this.#listeners.get(event)]) call(callback, value)
    }

    /** Tells the provisional state if it is another one than the last time. */
    #tellProvisional() {
      // A listener that performs is told after this turn. A method sees another state than the user.
      if (this.#listeners.get('provisional').size === 0 || this.#isTelling || this.performId) return
      const state = this.getProvisionalState()
      if (state === this.#foreseen) return
      this.#foreseen = state
      this.#isTelling = true
      this.#emit('provisional', state)
      this.#isTelling = false
    }

    /** Tells what is different in the status since the last time. */
    #tellStatus() {
      const { leaderId, members } = this.status()
      const told = this.#told
      this.#told = { leaderId, members, status: JSON.stringify(this.status(), (key, value) => (BUSY.includes(key) ? undefined : value)) }
      if (leaderId !== told.leaderId) this.#emit('leader', leaderId)
      if (String(members) !== String(told.members)) this.#emit('members', members)
      if (this.#told.status !== told.status) this.#emit('status', this.status())
    }

    #notice(kind, code, message) {
      if (kind === 'error') {
        if (code === 'DESTROYED' && this.#destroying) return
        if (this.#error && code !== this.#error.code) return
        const error = this.#error ?? fail(code, message)
        if (this.#listeners.get('error').size > 0) this.#emit('error', error)
        else console.warn(`conflux: ${message} (${code})`)
      } else if (kind === 'outdated') {
        this.#emit('outdated', Number(code))
      } else if (kind === 'state') {
        this.#notifySubscribers()
      } else if (kind === 'closed') {
        this.#retire()
        // Resolve only when the folder is released: the caller may then open the same folder again.
        const closed = this.#files?.close().catch(report)
        this.#finisher?.close()
        this.#offline?.then((offline) => offline.close())
        if (closed) closed.then(() => this.#closed?.())
        else this.#closed?.()
      }
      this.#tellStatus()
    }
  }

  return function conflux(options) {
    return new Conflux(options)
  }
}
