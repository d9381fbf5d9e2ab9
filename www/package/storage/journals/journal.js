// The journal of a node's own session. In a room it is written to IndexedDB as it goes
// (queue.js). Whatever is pending and not stored when the page leaves goes to localStorage
// (tails.js).
//
// Once a journal is stored, its page needs its Web Lock to add to it. It gives the lock up before
// it may be frozen, and `acquire` finds out whether the journal is still its own afterwards.
import { toText } from '../../common/byte-text.js'
import { drawSecret } from '../../common/channel.js'
import { local } from '../../common/local.js'
import { tryLock } from '../../common/web-lock.js'
import { transition } from './journal-state.js'
import { TAIL_PREFIX, removeTail, writeTail } from './tails.js'

/** @import { JournalEvent, State } from './journal-state.js' */
/** @import { Log, Queues } from './queue.js' */
/** @import { Tail } from './tails.js' */
/** @import { User } from './user.js' */

/** An old version of a journal is safe to send only while its session is open, in ms. */
const DRAFT_LIFE = 60_000

/**
 * The name of a journal's lock. Earlier releases use the same.
 * @param {string | undefined} database
 * @param {string} secret
 */
export const lockName = (database, secret) =>
  database ? `${database}:${secret}` : TAIL_PREFIX + secret

export class Journal {
  secret = drawSecret()
  /**
   * An epoch of the room that its page has seen, or 0. From that the relay can tell if the room has
   * been deleted since.
   */
  epoch = 0
  created = Date.now()
  /** The core's number for the last durable record. */
  kept = 0
  /** Its page was away, and has not looked at what other pages have stored meanwhile. */
  mayBeBehind = false
  /**
   * What its tail would have been at `beforeunload`. Any real tail replaces it.
   * @type {{ bytes: Uint8Array, time: number } | undefined}
   */
  #draft
  /** @type {State} */
  #state = 'suspended'
  #revision = 0
  #prefix
  #room
  #user
  /** @type {Tail | undefined} */
  #tail
  /**
   * Set while this page holds the lock.
   * @type {(() => Promise<unknown>) | undefined}
   */
  #unlock
  /**
   * A second request would find the lock busy.
   * @type {Promise<boolean> | undefined}
   */
  #acquiring
  /** @type {Log | undefined} */
  #log
  /** See `dropTail`. */
  #isBack = false
  /**
   * The writes that wait while it is suspended.
   * @type {(() => void)[]}
   */
  #waiting = []
  /**
   * The writes that IndexedDB has not finished.
   * @type {Set<Promise<unknown>>}
   */
  #writing = new Set()

  /**
   * @param {number} id The core's number for it.
   * @param {string | undefined} database The database for its log, if it has one.
   * @param {{ prefix: string, room?: string, user: User }} place `prefix` begins its tail's key.
   */
  constructor(id, database, { prefix, room, user }) {
    this.#room = room
    this.id = id
    this.database = database
    this.#prefix = prefix
    this.#user = user
  }

  /** @param {Exclude<JournalEvent['type'], 'scan'>} type */
  handle(type) {
    ;[this.#state] = transition(this.#state, { type })
    if (this.#state === 'own') for (const write of this.#waiting.splice(0)) write()
  }

  /** Whether `acquire` must succeed before the node sends any more. */
  get needsLock() {
    return !this.#unlock && (this.database !== undefined || this.#tail !== undefined)
  }

  /** Whether another page has taken the tail, as far as this page can see. */
  get isTaken() {
    return this.#tail !== undefined && local().getItem(this.#tail.key) === null
  }

  /**
   * Takes the lock, and resolves with whether the journal is still this page's.
   * @param {Queues | undefined} queues
   * @param {() => boolean} isWanted Whether the page still wants the lock once it is granted.
   */
  acquire(queues, isWanted) {
    return (this.#acquiring ??= this.#acquire(queues, isWanted).finally(
      () => (this.#acquiring = undefined),
    ))
  }

  /**
   * @param {Queues | undefined} queues
   * @param {() => boolean} isWanted
   */
  async #acquire(queues, isWanted) {
    const unlock = await tryLock(lockName(this.database, this.secret))
    let isMine = false
    try {
      isMine =
        unlock !== undefined && !this.isTaken && (!this.#log || (await this.#log.isUntouched()))
    } finally {
      if (isMine && isWanted()) this.#unlock = unlock
      else unlock?.()
    }
    if (this.database)
      this.#log ??= queues?.open(this.secret, () => ({
        ...this.#user.stamp,
        room: this.#room,
        created: this.created,
        epoch: this.epoch,
      }))
    return isMine
  }

  /** Lets other pages take the journal, unless a write is unfinished that could overwrite theirs. */
  suspend() {
    if (this.isWriting) return
    this.handle('suspend')
    this.#unlock?.()
    this.#unlock = undefined
  }

  /** Leaves the journal to other pages for good. Resolves when its lock is free. */
  release() {
    const unlock = this.#unlock
    this.handle('release')
    this.#log?.close()
    this.#unlock = undefined
    return unlock?.()
  }

  /**
   * Writes to the log once the journal is known to be this page's.
   * @param {(log: Log) => Promise<unknown>} write
   * @returns {Promise<unknown>}
   */
  async write(write) {
    const log = this.#state === 'own' && this.#log
    if (!log) return new Promise((resolve) => this.#waiting.push(() => resolve(this.write(write))))
    const writing = write(log)
    this.#writing.add(writing)
    await writing.finally(() => this.#writing.delete(writing))
    if (this.#isBack) this.dropTail()
  }

  /** The page is back, so the tail is needed only until the log has everything. */
  dropTail() {
    // A page may close while its journal opens, and then only the draft has its performs.
    const draft = this.kept === 0 ? this.#draft : undefined
    if (!this.database || this.#writing.size + this.#waiting.length === 0) this.saveTail()
    this.#draft ??= draft
    this.#isBack = true
  }

  get isWriting() {
    return this.#writing.size > 0
  }

  /** Resolves when the unfinished writes have ended. */
  written() {
    return Promise.allSettled(this.#writing)
  }

  /**
   * Replaces the tail, or without `bytes` deletes it. Throws if localStorage is full.
   * @param {Uint8Array} [bytes]
   * @param {boolean} [mayReturn] See `Fields` in tails.js.
   */
  saveTail(bytes, mayReturn) {
    const text = bytes && toText(bytes)
    const isStored = () =>
      text === this.#tail?.text &&
      mayReturn === this.#tail?.mayReturn &&
      this.#user.stamp.user === this.#tail?.user
    this.#isBack = false
    if (text === undefined) this.#tail = void removeTail(this.#tail)
    else if (!isStored()) {
      const fields = {
        ...this.#user.stamp,
        secret: this.secret,
        created: this.created,
        revision: ++this.#revision,
        epoch: this.epoch,
        database: this.database,
        hasLog: this.database !== undefined && this.kept > 0,
        mayReturn,
        text,
      }
      this.#tail = writeTail(this.#prefix, fields, this.#tail)
    }
    this.#draft = undefined
  }

  /** @param {Uint8Array | undefined} bytes */
  keepDraft(bytes) {
    this.#draft = bytes && { bytes, time: Date.now() }
  }

  /**
   * Only a crash leaves a draft to store, because `saveTail` clears it. The page may have sent more
   * than the draft says, as if it had returned.
   */
  storeDraft() {
    const draft = this.#draft
    try {
      if (draft && Date.now() - draft.time < DRAFT_LIFE) this.saveTail(draft.bytes, true)
    } catch {
      // localStorage is full, and the crash is reported.
    }
  }

  /** IndexedDB has failed. From now on the journal has only a tail. */
  dropLog() {
    this.database = this.#log = undefined
  }
}
