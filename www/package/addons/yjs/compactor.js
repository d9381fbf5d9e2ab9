// Asks the judge to compact a document, one step at a time, so that typing never waits behind all of
// them. A page does that after it has edited, and it also counts the deleted content, whose size the
// judge cannot see without reading the whole log.
import * as Y from 'yjs'
import { toBase64 } from './base64.js'
import { MIN_GAIN, uploadsOfCompaction } from './compaction-steps.js'
import { MIN_REQUESTED, hasGrown, isUnfinished } from './compaction.js'
import { encode, hasContent, unite } from './rewrite.js'
import { NO_CHANGE, keepsDeleted, sizeOf } from './stored.js'

/** @import { YjsEdit } from '../../types/yjs.js' */
/** @import { Log } from './stored.js' */

/** Deleted content is dropped when it takes this share of the log. */
const DELETED_SHARE = 0.05

/**
 * The items that a transaction has deleted. Call it before Yjs collects their content.
 * @param {Y.Transaction} transaction
 */
export const deletedBy = (transaction) => {
  /** @type {Y.Item[]} */
  const items = []
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (struct) => {
    if (hasContent(struct)) items.push(struct)
  })
  return items
}

/**
 * About how many characters of a log these items take.
 * @param {Y.Item[]} items
 */
export const sizeOfItems = (items) => {
  if (items.length === 0) return 0
  const encoder = new Y.UpdateEncoderV1()
  for (const item of items) item.write(encoder, 0)
  return (4 / 3) * encoder.toUint8Array().length
}

/**
 * Changes with every step.
 * @param {Log} log
 */
const progressOf = (log) =>
  [log.count, ...uploadsOfCompaction(log).map((id) => log.uploads[id].parts.length)].join()

export class Compactor {
  /** The room has rejected a change for its size, so every possible gain counts from now on. */
  isRoomFull = false
  /**
   * `refused`: only a new reason starts another request.
   * @type {'idle' | 'running' | 'refused' | 'stopped'}
   */
  #phase = 'idle'
  /** The size of the content that was deleted since the last compaction started. */
  #deleted = 0
  /**
   * Entries of maps that a concurrent write has replaced. No stored update deletes them, so the judge
   * would keep their content.
   * @type {{ id: Y.ID, len: number, winner: Y.ID }[]}
   */
  #replaced = []
  #current
  #perform

  /**
   * @param {() => Log} current Returns the committed log.
   * @param {(edit: YjsEdit) => Promise<unknown>} perform
   */
  constructor(current, perform) {
    this.#current = current
    this.#perform = perform
  }

  get isRunning() {
    return this.#phase === 'running'
  }

  /**
   * Counts what a transaction has deleted, and returns its size.
   * @param {Y.Transaction} transaction
   */
  count(transaction) {
    const items = deletedBy(transaction)
    for (const { id, lastId, length, parentSub, right } of items)
      if (parentSub !== null && right && !Y.compareIDs(right.origin, lastId))
        this.#replaced.push({ id, len: length, winner: right.id })
    const size = sizeOfItems(items)
    this.#deleted += size
    return size
  }

  /**
   * Call it right behind a deletion, so that the request is also stored if the page leaves.
   * @param {number} size A deletion that is sent again may have been counted for an earlier request.
   */
  handleDeletion(size) {
    this.#deleted = Math.max(this.#deleted, size)
    this.runIfDue()
  }

  /** The log may have keystrokes to merge, or content that others have deleted. */
  handleFullRoom() {
    this.isRoomFull = true
    this.#deleted = Infinity
    this.runIfDue()
  }

  /** @param {Log} log */
  #isWanted(log) {
    if (this.#deleted === Infinity) return true
    const [share, minimum] = this.isRoomFull ? [MIN_GAIN, 0] : [DELETED_SHARE, MIN_REQUESTED]
    const isWorth = this.#deleted > minimum && this.#deleted > share * sizeOf(log.updates)
    return isWorth && !keepsDeleted(log)
  }

  /**
   * Stores the deletion of the replaced entries. If a winner is only pending, it may yet be rejected.
   * @param {Log} log
   */
  #deleteReplaced({ clocks = {} }) {
    const sets = []
    for (const entry of this.#replaced.splice(0)) {
      const { id, len, winner } = entry
      if (clocks[winner.client] > winner.clock) sets.push(new Map([[id.client, [{ ...id, len }]]]))
      else this.#replaced.push(entry)
    }
    if (sets.length > 0) this.#perform(toBase64(encode(new Map(), unite(sets)))).catch(() => {})
  }

  async runIfDue() {
    if (this.#phase === 'running' || this.#phase === 'stopped') return
    if (this.#phase === 'refused' && !this.#isWanted(this.#current())) return
    // After a refusal, the compaction that is under way may never end.
    let mayRestart = this.#phase === 'refused'
    for (let log = this.#current(); ; log = this.#current(), mayRestart = false) {
      // One that is under way has begun before these deletions.
      const isContinued = isUnfinished(log) && !mayRestart
      const isNew = !isContinued && this.#isWanted(log)
      if (!isContinued && !isNew && !hasGrown(log)) break
      this.#phase = 'running'
      if (!isContinued) {
        this.#deleted = 0
        this.#deleteReplaced(log)
      }
      const hasProgressed = await this.#perform(isNew ? { compact: true } : NO_CHANGE).then(
        () => progressOf(this.#current()) !== progressOf(log),
        () => false,
      )
      if (!this.isRunning) return
      if (!hasProgressed) return void (this.#phase = 'refused')
    }
    this.#phase = 'idle'
  }

  /** Asks for no more compactions. */
  stop() {
    this.#phase = 'stopped'
  }
}
