// Stores a node's pending performs, and keeps the node running when storage fails.
import { CONFLICT } from '../database.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { Journal } from './journal.js' */
/** @import { Journals } from './journals.js' */

export class JournalWriter {
  #host
  #journals
  #set
  /** Cleared while storage lacks performs, as after it has failed. Only this page can send those. */
  isSaved

  /**
   * @param {JournalHost} host
   * @param {Journals} journals
   */
  constructor(host, journals) {
    this.#host = host
    this.#journals = journals
    this.#set = journals.set
    this.isSaved = journals.set.isStored
  }

  /** Stores what the own journal lacks in localStorage. */
  saveTail() {
    const [set, { core, tickets, report }] = [this.#set, this.#host]
    if (!set.isStored) return
    // There is no time to find out whether its newest performs must follow another page's.
    if (set.own.isTaken || (set.own.mayBeBehind && this.isSaved)) set.replaceOwn()
    this.#journals.deletion.noteEpoch()
    try {
      // A perform in a callback may save meanwhile.
      const bytes = core().seal()
      // The core has crashed, so the last tail is the best that there is.
      if (this.#journals.isClosed) return
      set.own.saveTail(bytes, this.#journals.phase === 'suspended')
      this.isSaved = true
      if (set.own.database) tickets.storedBefore = tickets.next
    } catch (error) {
      const wasSaved = this.isSaved
      this.isSaved = false
      if (wasSaved)
        report(
          'STORAGE_FAILED',
          `pending performs cannot be saved in localStorage (${error}): those that are not sent yet are lost`,
        )
    }
  }

  /** Prepares the tail that is stored if the core is aborted while the page closes. */
  draftTail() {
    const { core, tickets } = this.#host
    if (this.#journals.phase !== 'open' || !this.#set.isStored) return
    this.#set.own.keepDraft(tickets.performs.size > 0 ? core().seal() : undefined)
    // The user may stay.
    if (!this.#set.holds.has('opening')) core().reclaim()
  }

  /**
   * Writes a record of the core.
   * @param {number} id
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async write(id, number, begins, bytes) {
    const { own, recovery } = this.#set
    if (id !== own.id) return recovery?.write(id, number, begins, bytes)
    const { core, tickets } = this.#host
    const ticket = tickets.next
    try {
      await own.write((log) => log.write(begins, bytes).then(() => (own.kept = number)))
      if (own === this.#set.own) tickets.storedBefore = Math.max(tickets.storedBefore, ticket)
      core().kept(id, number)
    } catch (error) {
      if (error !== CONFLICT) return this.handleFailure(own, error)
      if (own !== this.#set.own || this.#journals.isClosed) return
      this.#set.replaceOwn()
      this.#journals.reopen()
    }
  }

  /** The browser has closed the database, perhaps because the site's data was cleared. */
  checkLog() {
    const { own } = this.#set
    if (this.#host.tickets.performs.size > 0)
      own.write((log) => log.checkPresence()).catch((error) => this.handleFailure(own, error))
  }

  /**
   * IndexedDB has failed, so the node continues without a log.
   * @param {Journal} own
   * @param {any} error
   */
  async handleFailure(own, error) {
    const set = this.#set
    if (error === CONFLICT || !own.database || own !== set.own || this.#journals.isClosed) return
    own.dropLog()
    this.isSaved = false
    if (set.recovery) set.recovery.hasFailed = true
    this.#host.tickets.storedBefore = 0
    set.hold('deleting', true)
    this.#host.core().stopKeeping()
    // First, because the page may die once the log is deleted.
    const message = `pending performs cannot be saved in IndexedDB (${error?.message ?? error}): from now on they last only a minute after this page closes`
    this.#host.report(error?.code === 'CANNOT_LOAD' ? error.code : 'STORAGE_FAILED', message)
    await set.recovery?.queues?.remove(own.secret).catch(() => {})
    set.hold('deleting', false)
  }
}
