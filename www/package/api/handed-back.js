// `status().handedBack`: what a node has handed back to its user, until the app dismisses it.
import { drawSecret } from '../common/channel.js'
import { jobs } from '../common/finishing.js'
import { local } from '../common/local.js'
import { HANDED_BACK_PREFIX, MAX_ENTRIES, storeEntry } from '../storage/journals/rejections.js'
import { TAIL_PREFIX, readAll } from '../storage/journals/tails.js'

/** @import { HandedBack } from '../types/index.js' */
/** @import { Context } from './context.js' */

/** @type {readonly HandedBack[]} */
export const NOTHING = Object.freeze([])

export class HandedBackList {
  #context
  /**
   * Oldest first. It is the same array until it changes.
   * @type {readonly HandedBack[]}
   */
  entries = NOTHING
  /**
   * The entries that storage cannot take, and those whose author is unknown.
   * @type {HandedBack[]}
   */
  inMemory = []
  /**
   * The errors whose work is not this user's.
   * @type {WeakSet<Error>}
   */
  ignored = new WeakSet()
  #lastTime = 0
  #isCleared = false
  #isAnnouncing = false

  /** @param {Context} context */
  constructor(context) {
    this.#context = context
  }

  /** What the keys of the stored entries begin with, if this node stores any. */
  get #prefix() {
    const { isStored, prefix = '' } = this.#context.journals?.set ?? {}
    return isStored ? prefix.replace(TAIL_PREFIX, HANDED_BACK_PREFIX) : undefined
  }

  /**
   * @param {Error & { code?: string, applied?: unknown }} error
   * @param {Pick<HandedBack, 'dropped' | 'unconfirmed' | 'method' | 'args'>} work
   * @returns {string | undefined} The id of the new entry.
   */
  add(error, work) {
    if (this.#isCleared || this.ignored.has(error)) return undefined
    const { code, message, applied } = error
    // Times order the entries, also within one millisecond.
    const time = (this.#lastTime = Math.max(Date.now(), this.#lastTime + 1))
    const entry = Object({ id: `${time}-${drawSecret()}`, time, code, message, applied, ...work })
    const [prefix, user] = [this.#prefix, this.#context.journals?.user]
    // While nobody is logged in, only work from before that has a known author.
    const hasAuthor = user?.isAway ? code !== 'UNAUTHORIZED' && user.owns(user.stamp) : true
    const mayStore = prefix && user && hasAuthor
    if (!mayStore || !storeEntry({ key: prefix + entry.id, stamp: user.stamp, entry }))
      this.inMemory = [...this.inMemory, this.#withDismiss(entry)].slice(-MAX_ENTRIES)
    // Thousands of performs can fail at once, and reading the list for each would be slow.
    if (this.#isAnnouncing) return entry.id
    this.#isAnnouncing = true
    this.#announce()
    queueMicrotask(() => {
      this.#isAnnouncing = false
      this.#announce()
    })
    return entry.id
  }

  /** @param {HandedBack} entry */
  #withDismiss(entry) {
    const dismiss = () => {
      this.inMemory = this.inMemory.filter(({ id }) => id !== entry.id)
      if (this.#prefix) local().removeItem(this.#prefix + entry.id)
      this.#announce()
    }
    // Not enumerable, so that an entry can be cloned.
    return Object.defineProperty(entry, 'dismiss', { value: dismiss })
  }

  /** The page's other nodes get no `storage` event. */
  #announce() {
    const { host, journals: own } = this.#context
    host.refreshStatus()
    for (const journals of jobs().journals ?? []) if (journals !== own) journals.refreshStatus()
  }

  /** Deletes the user's entries, and keeps no more. */
  clear() {
    this.#isCleared = true
    for (const { dismiss } of this.entries) dismiss()
  }

  /** Reads the list again, for the node's present user. */
  refresh() {
    const [prefix, user] = [this.#prefix, this.#context.journals?.user]
    const stored = prefix && !user?.isAway ? readAll(prefix) : []
    const known = new Map(this.entries.map((entry) => [entry.id, entry]))
    const entries = stored
      .filter(({ stamp }) => user?.owns(stamp))
      .map(({ entry }) => known.get(entry.id) ?? this.#withDismiss(entry))
      .concat(this.inMemory)
      .sort((a, b) => a.time - b.time)
    const isSame = entries.length === known.size && entries.every(({ id }) => known.has(id))
    if (!isSame) this.entries = entries.length > 0 ? entries : NOTHING
  }
}
