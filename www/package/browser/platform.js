// The platform `browser`, for `createConflux`: what nodes need of a browser. sharedtabs.js adds the rest.
import { onAway, onReturn, watchPage } from './page.js'
import { RoomCopy } from '../storage/copy.js'
import { Database } from '../storage/database.js'
import { Journals } from '../storage/journals/journals.js'
import { leaveRoom } from '../storage/journals/leave.js'

/** @import { JournalHost } from '../api/host.js' */
/** @import { Medium } from '../storage/journals/journal-set.js' */

/**
 * Returns what an elastic cluster needs and this environment lacks; `undefined` if nothing is
 * missing.
 */
const missing = () => {
  try {
    if (typeof indexedDB === 'undefined') return 'IndexedDB, which is not available'
  } catch {
    // Some browsers throw already when a page looks for what they do not let it use.
    return 'IndexedDB, which the browser does not let this page use'
  }
  if (typeof document === 'undefined') return 'a page in a browser, not a worker or a server'
  if (!navigator.locks) return 'Web Locks, which require a secure context (https: or localhost)'
  // Such a frame has an origin of its own, and refuses storage and locks only when they are used.
  if (globalThis.origin === 'null' && location.protocol !== 'file:') {
    return 'storage, which a sandboxed frame only has with `allow-same-origin`'
  }
  return undefined
}

/**
 * Whether the browser's settings deny storage to this page. Only localStorage tells synchronously
 * and unambiguously.
 */
const isDenied = () => {
  try {
    localStorage.key(0)
    return false
  } catch (/** @type {any} */ error) {
    return error.name === 'SecurityError'
  }
}

let hasWarned = false

/** Older apps may treat `error` as fatal, so an insecure page only logs that it cannot save. */
const hasJournals = () => {
  if (globalThis.isSecureContext === false && !hasWarned) {
    hasWarned = true
    console.warn(
      'conflux: pending performs are lost when this page closes, because saving them needs Web Locks: use https: or localhost (STORAGE_FAILED)',
    )
  }
  try {
    return Boolean(localStorage && navigator.locks)
  } catch {
    return false
  }
}

/** In a prerendered page, returns a promise that resolves when the user opens it. */
const activation = () =>
  /** @type {any} */ (globalThis.document)?.prerendering &&
  new Promise((resolve) => document.addEventListener('prerenderingchange', resolve))

export const browser = {
  missing,
  isDenied,
  activation,
  // A server may get the files for browsers, if its bundler takes them for a page's.
  isServer: () => typeof document === 'undefined' && typeof indexedDB === 'undefined',
  watchPage,
  onAway,
  onReturn,
  hidden: () => typeof document !== 'undefined' && document.hidden,
  /**
   * Where a node's pending performs are stored. Workers, insecure pages and those with blocked
   * cookies have only their memory.
   * @type {(host: JournalHost) => Medium}
   */
  mediumOf({ isRoom, options: { storage, offline } }) {
    if ((storage === 'memory' && !offline) || !hasJournals()) return 'memory'
    return isRoom && !missing() ? 'log' : 'tail'
  },
  /**
   * A room's page has journals even if it stores nothing, because they follow its user.
   * @type {(host: JournalHost, predecessors?: Promise<unknown>) => Journals | undefined}
   */
  journals(host, predecessors) {
    const medium = this.mediumOf(host)
    const isNeeded = medium !== 'memory' || (host.isRoom && typeof document !== 'undefined')
    return isNeeded ? new Journals(host, medium, predecessors) : undefined
  },
  /** @param {ConstructorParameters<typeof RoomCopy>} how */
  copy: (...how) => new RoomCopy(...how),
  /**
   * For the store bindings, like `leaveRoom`.
   * @param {string} name
   */
  database: (name) => new Database(name),
  leaveRoom,
}
