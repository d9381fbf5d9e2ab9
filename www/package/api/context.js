// A node's internal state, shared by the files in this folder and hidden from applications.
import { Delay } from '../channels/delay.js'
import { Presence } from './presence.js'
import { Tickets } from './tickets.js'

/** @typedef {(...args: any[]) => any} Callback */

export const EVENTS = [
  'leader',
  'members',
  'status',
  'error',
  'divergence',
  'outdated',
  'commit',
  'presence',
  'provisional',
  'pending',
  'rejected',
  'refused',
]

export class Context {
  /**
   * The public node.
   * @type {any}
   */
  node
  /**
   * The guarded core, or a stub once the node has stopped.
   * @type {any}
   */
  core
  /**
   * Held until freed, because garbage collection would call into a core that may have crashed.
   * @type {any}
   */
  rawCore
  /**
   * Shared by the nodes of a WebAssembly instance: how to stop each, and the cause of a crash.
   * @type {any}
   */
  instance
  /** @type {any} */ machine
  /**
   * The validated options.
   * @type {any}
   */
  options
  /**
   * The option `channel` as the app has passed it, with its functions.
   * @type {any}
   */
  channelOptions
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
  /** @type {any} */ status
  /**
   * An elastic node's state and status during server-side rendering.
   * @type {unknown}
   */
  rendered
  /** @type {unknown} */ emittedProvisional
  /** @type {any} */ channel
  /** @type {{ free(): void } | undefined} */ connection
  /** @type {unknown} */ connectError
  /** @type {any} */ tabs
  /** @type {any} */ files
  /** @type {any} */ page
  /** @type {import('../storage/journals.js').Journals | undefined} */ journals
  /**
   * Called after the core's next notice.
   * @type {Callback | undefined}
   */
  onNotice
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
  /**
   * While set, `judge` records a method's state and result here.
   * @type {{ before?: unknown, action?: any } | undefined}
   */
  localRun
  /**
   * The relay's limit for a message, in bytes.
   * @type {number | undefined}
   */
  maxMessage
  /**
   * The role that the room has granted.
   * @type {string | null}
   */
  access = null
  /**
   * What `runEffects` has started on this node, for `serveRooms`.
   * @type {Set<any>}
   */
  effects = new Set()
  isNearLimit = false
  /**
   * `this.now` of the method that is running.
   * @type {number | undefined}
   */
  methodTime
  now = () => this.channel?.now?.() ?? Date.now()
  destroying = false
  isEmitting = false
  emitted = { leaderId: null, members: [], status: '' }
  subscribers = new Set()
  listeners = Object.fromEntries(EVENTS.map((event) => [event, new Set()]))
  tickets = new Tickets()
  delay = new Delay()
  people = new Presence()

  /**
   * @param {() => any} load
   * @param {any} platform
   * @param {Map<string, Context>} handles This page's nodes of elastic clusters, by cluster name.
   */
  constructor(load, platform, handles) {
    this.load = load
    this.platform = platform
    this.handles = handles
  }
}
