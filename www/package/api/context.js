// A node's internal state, shared by the files in this folder. Extensions should use host.js.
import { Delay } from '../channels/delay.js'
import { isDevelopment } from '../common/development.js'
import { fail } from '../common/errors.js'
import { describe, invalid, plain } from '../common/options.js'
import { Actions } from './actions.js'
import { notice } from './events.js'
import { HandedBackList } from './handed-back.js'
import { NodeHost } from './host.js'
import { Machine } from './machine.js'
import { Presence } from './presence.js'
import { ReplayPacer } from './pacer.js'
import { ABSENT_CORE } from './stopped-core.js'
import { StateLimit } from './state-limit.js'
import { Tickets } from './tickets.js'

/** @import { withTabs } from '../entries/sharedtabs.js' */
/** @import { Tabs } from '../browser/tabs.js' */
/** @import { Admission, Channel, CreateChannel, Denial, Platform, Report } from '../common/channel.js' */
/** @import { Runner } from '../common/finishing.js' */
/** @import { AppOptions, PlainOptions } from '../common/options.js' */
/** @import { RoomCopy } from '../storage/copy.js' */
/** @import { Records, Storage } from '../storage/records.js' */
/** @import { CoreClass, CoreNode, Instance } from '../types/asks.js' */
/** @import { Node, Performer, Status, conflux } from '../types/index.js' */
/** @import { Builds } from './builds.js' */
/** @import { Replays } from './replays.js' */

/** @typedef {(...args: any[]) => any} Callback */
/** @typedef {Node<any, any>} AnyNode A node with any state and methods. */
/**
 * A node as its methods see it.
 * @typedef {AnyNode & { performer: Performer, performId: string, now: number }} Judge
 */
/** @typedef {typeof conflux} Conflux */
/** @typedef {(typeof EVENTS)[number]} EventName */
/** @typedef {Set<{ callback: Callback }>} Listeners */
/**
 * What an entry provides: all of a browser, or the parts that Node.js or an edge runtime has.
 * @typedef {Platform & Partial<Omit<typeof withTabs, 'missing'>> & {
 *   missing(): string | undefined,
 *   memoryRoom?: CreateChannel,
 *   files?(options: PlainOptions, report: Report): Storage,
 * }} Runtime
 */

export const EVENTS = /** @type {const} */ ([
  'leader',
  'members',
  'status',
  'error',
  'divergence',
  'outdated',
  'commit',
  'presence',
  'broadcast',
  'provisional',
  'pending',
  'rejected',
])

/** For all nodes, because a server has one for each room. */
let hasWarnedOfRead = false

export class Context {
  /** Absent, running or stopped: see stopped-core.js. */
  core = ABSENT_CORE
  /**
   * Held until freed, because garbage collection would call into a core that may have crashed.
   * @type {CoreNode | undefined}
   */
  rawCore
  isFreed = false
  /**
   * Shared by the nodes of a WebAssembly instance: how to stop each, and the cause of a crash.
   * @type {Instance}
   */
  // @ts-expect-error: set while the node starts.
  instance
  /**
   * Resolves when this page's background nodes of the same room or cluster have closed, and
   * prerendering has ended.
   * @type {Promise<unknown> | undefined}
   */
  background
  /**
   * The last input event that caused an optimistic perform.
   * @type {Event | undefined}
   */
  input
  /**
   * This and the next two cache the core's values, to stay readable after a crash.
   * @type {unknown}
   */
  state
  /** @type {unknown} */ provisional
  /** @type {Status} */
  // @ts-expect-error: set while the node starts.
  status
  /**
   * An elastic node's state and status during server-side rendering.
   * @type {{ state: unknown, status: Status } | undefined}
   */
  rendered
  /**
   * What the core has passed to the hook that is running: the committed state for subscribers, or
   * the provisional one for a method and for the reducer of its prediction.
   * @type {{
   *   committed?: unknown,
   *   provisional?: unknown,
   *   isPrediction?: boolean,
   *   method?: string,
   * } | undefined}
   */
  running
  /** @type {unknown} */ emittedProvisional
  pacer = new ReplayPacer()
  /** @type {Channel & { open?(): void } | undefined} */ channel
  /** @type {{ free(): void } | undefined} */ connection
  /** @type {unknown} */ connectError
  /** @type {Tabs | undefined} */ tabs
  /**
   * Where the core's records go: a folder, the app's own storage, or a room's cached copy.
   * @type {Pick<Records, 'write' | 'close'> & Partial<RoomCopy> | undefined}
   */
  storage
  /** @type {ReturnType<typeof withTabs.watchPage> | undefined} */ page
  /** @type {import('../storage/journals/journals.js').Journals | undefined} */ journals
  /**
   * Creates another node with the same options.
   * @type {() => AnyNode}
   */
  reopen = () => this.node
  /**
   * Called after the core's next notice.
   * @type {Callback | undefined}
   */
  onNotice
  hasFailedToLoad = false
  /**
   * Resolves when the node that this one replaces has closed.
   * @type {Promise<void> | undefined}
   */
  predecessor
  /** @type {Promise<void> | undefined} */ closing
  /**
   * Resolves `closing`.
   * @type {Callback | undefined}
   */
  closed
  /**
   * Set after a crash.
   * @type {Error & { code: string } | undefined}
   */
  error
  /** The highest `pending` that `status()` has returned since a drop was last emitted. */
  shownPending = 0
  emittedPending = 0
  /**
   * When a perform was last rejected, by the error's message.
   * @type {Map<string, number>}
   */
  rejections = new Map()
  /** A background node has emitted `rejected` for each pending perform, and is closing. */
  hasHandedBack = false
  /**
   * While set, `judge` records a method's state and result here.
   * @type {{ read(): unknown, before?: unknown, action?: string } | undefined}
   */
  localRun
  /**
   * The relay's limit for a message, in bytes.
   * @type {number | undefined}
   */
  maxMessage
  /**
   * The role that the room has granted.
   * @type {Status['access']}
   */
  access = null
  /**
   * `undefined` until the room has let the node in, and `null` after a refusal.
   * @type {Admission | null | undefined}
   */
  admission
  /**
   * The reason for that refusal, if it is known.
   * @type {Denial | undefined}
   */
  denial
  /** @type {Set<() => void>} */
  onAdmission = new Set()
  /** @type {Set<(keepsWork?: boolean, isRefused?: boolean) => void>} */
  onEmpty = new Set()
  /** Stored work that this node does not send (storage/journals/tally.js). */
  unsent = { unsentElsewhere: 0, unsentByOthers: 0 }
  /** @type {HandedBackList} */
  handedBack = new HandedBackList(this)
  /** @type {Set<(action: any) => void>} */
  onStoredAction = new Set()
  /** @type {Set<(refusal: import('./events.js').Refusal) => void>} */
  onStoredRejection = new Set()
  /** The relay lets this node judge, and copies the room for it. */
  mayJudge = false
  /** @type {Replays | undefined} */ replays
  /** @type {Builds | undefined} */ builds
  /**
   * What `runEffects` has started on this node, for `serveRooms`.
   * @type {Set<Runner>}
   */
  effects = new Set()
  isNearLimit = false
  /** The relay has said that the room which this node knew is deleted. */
  wasDeleted = false
  /**
   * `this.now` of the method that is running.
   * @type {number | undefined}
   */
  methodTime
  /**
   * On a server, the core's `performer()` for that method, whose getters must not enter the core.
   * @type {ReturnType<CoreNode['performer']>}
   */
  performing
  now = () => this.channel?.now?.() ?? Date.now()
  destroying = false
  isEmitting = false
  /** @type {Pick<Status, 'leaderId' | 'members' | 'handedBack'> & { status: string }} */
  emitted = { leaderId: null, members: [], status: '', handedBack: this.handedBack.entries }
  /** @type {Listeners} */
  subscribers = new Set()
  listeners = /** @type {Record<EventName, Listeners>} */ (
    Object.fromEntries(EVENTS.map((event) => [event, new Set()]))
  )
  tickets = new Tickets()
  /**
   * The tickets of `catchUp`.
   * @type {Set<number>}
   */
  ownReads = new Set()
  delay = new Delay()
  people = new Presence()

  /**
   * @param {() => CoreClass} load
   * @param {Runtime} platform
   * @param {Map<string | undefined, Context>} handles This page's nodes of elastic clusters, by
   *   cluster name.
   * @param {AppOptions} options
   * @param {new (context: Context) => AnyNode} PublicNode
   */
  constructor(load, platform, handles, options, PublicNode) {
    if (options === null || typeof options !== 'object') {
      throw invalid(
        `conflux() expects an object of options, which is required, and got ${describe(options)}`,
      )
    }
    this.load = load
    this.platform = platform
    this.handles = handles
    // First, because it throws for names that do not exist: what is required may have one of those.
    this.options = plain(options)
    this.channelOptions = options.channel
    this.machine = new Machine(options)
    this.actions = new Actions(this.machine.hooks.isChange)
    /** @type {StateLimit | undefined} */
    this.stateLimit =
      this.options.kind === 'room' ? new StateLimit(this, options.serialize) : undefined
    /** @type {AnyNode} */
    this.node = new PublicNode(this)
    /** @type {NodeHost} */
    this.host = new NodeHost(this)
  }

  /** @type {(code: string, message: string) => void} */
  report = (code, message) => notice(this, 'error', code, message)

  /**
   * What seals and unseals for this node. Throws if it has no keys, or is running a prediction.
   * @param {string} caller
   */
  sealer(caller) {
    const { optimistic } = this.node
    const sealer = this.machine.hooks.sealer ?? this.channel?.sealer?.()
    if (sealer && !optimistic) return sealer
    this.machine.dropsAction = optimistic
    const why = 'tabs and pages have no keys, so run the methods with createServer()'
    throw fail('UNSUPPORTED', `${caller}() works only on a server: ${why}`)
  }

  /** Ends the connection for good, without sending anything more. */
  disconnect() {
    this.channel?.disconnect()
    this.delay.drop()
    this.core.changed()
  }

  /** Whether a method is running, or the reducer for a prediction. */
  get isInMethod() {
    return this.running?.provisional !== undefined
  }

  performer() {
    return this.isInMethod ? (this.performing ?? this.core.performer()) : undefined
  }

  /** Warns if a method calls `getState()`. In a document's method, that is the provisional state. */
  checkCommittedRead() {
    const method = this.running?.method
    if (!method || hasWarnedOfRead || this.machine.hooks.isDocument) return
    if (isDevelopment() && process.env.NODE_ENV !== 'production') {
      hasWarnedOfRead = true
      console.warn(
        `conflux: the method \`${method}\` reads getState(), which lacks the actions just before it: use this.getProvisionalState()`,
      )
    }
  }

  readCommitted() {
    const state = this.running?.committed
    return state === undefined ? this.core.state() : state
  }

  /** A node that stops keeps showing the last result. */
  readProvisional() {
    const state = this.running?.provisional
    return (this.provisional = state === undefined ? this.core.provisional() : state)
  }

  /**
   * Adds what only JavaScript knows. It does not enter the core.
   * @param {ReturnType<CoreNode['status']>} core
   * @returns {Status}
   */
  completeStatus(core) {
    const reason = core.connected ? null : (this.channel?.reason ?? null)
    const handedBack = this.handedBack.entries
    const status = { ...core, ...this.unsent, handedBack, access: this.access, reason }
    status.waitingForJudge = status.role === 'guest' && status.connected && !status.leaderId
    status.pending = this.#userPending(core.pending)
    return status
  }

  /** Whether the page has work that only its memory keeps for longer than a minute. */
  get wouldLoseWork() {
    const { journals, tickets, options, handedBack, host } = this
    const isKept =
      journals?.writer.isSaved && (journals.set.own.database || options.kind !== 'room')
    const isShared = options.channel?.name !== 'memory'
    if (isShared && !isKept && tickets.performs.size > 0) return true
    const hasUnstored =
      journals?.set.isStored && !journals.user.isAway && handedBack.inMemory.length > 0
    return Boolean(hasUnstored || host.uploads?.hasUnstored)
  }

  /** `status().pending`, without the cost of the other fields. */
  pending() {
    const pending = this.#userPending(this.core.pending())
    this.shownPending = Math.max(this.shownPending, pending)
    return pending
  }

  /** @param {number} pending What the core has. */
  #userPending(pending) {
    for (const ticket of this.ownReads) if (pending > 0 && this.tickets.waits(ticket)) pending -= 1
    return this.closing ? pending : pending + (this.host.uploads?.size ?? 0)
  }

  /** A read that does not count as pending, because the user has not asked for it. */
  catchUp() {
    const { tickets } = this
    const [ticket, promise] = tickets.add()
    for (const read of this.ownReads) if (!tickets.waits(read)) this.ownReads.delete(read)
    this.ownReads.add(ticket)
    this.core.read(ticket)
    return /** @type {Promise<unknown>} */ (promise)
  }
}
