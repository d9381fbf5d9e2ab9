// A stored journal that the core has: the tickets of its performs, and the writing of its records.
import { withNulls } from '../../common/args.js'
import { toBytes, toText } from '../../common/byte-text.js'
import { INTERRUPTIONS, fail } from '../../common/errors.js'
import { removeBackup } from './legacy.js'
import { migrateCall } from './migration.js'
import { callsOf } from './stored-journals.js'
import { removeTail, writeTail } from './tails.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { JournalSet } from './journal-set.js' */
/** @import { Call, Stored, StoredJournals } from './stored-journals.js' */
/** @import { Conversion } from './migration.js' */
/** @import { State } from './journal-state.js' */

/**
 * A rejection is not in the log, so it does not bind another page that sends the same perform.
 * @param {Error & { code?: string }} error
 */
const withoutProof = (error) =>
  error.code === 'NOT_SENT'
    ? fail('OUTCOME_UNKNOWN', 'it has expired, but its suspended page may have sent it')
    : Object.defineProperty(error, 'applied', { value: 'unknown' })

/**
 * A call as events report it.
 * @param {Call} call
 */
const reported = ({ name, args, version }) => ({ name, args: withNulls(args), version })

/**
 * Whether a call is a change with a `set` that the judge must compare with today's value, and does
 * not say so yet (sync/merge/late-edits.js).
 * @type {(name: string, args: any[]) => boolean}
 */
const mayOverwrite = (name, [change]) =>
  name === 'dispatch' &&
  Array.isArray(change?.edits) &&
  !change.isLate &&
  change.edits.some((/** @type {any} */ edit) => edit?.was)

/** @type {(a: any[], b: any[]) => boolean} */
const isSameEdits = ([a], [b]) => JSON.stringify(a?.edits) === JSON.stringify(b?.edits)

export class LoadedJournal {
  #host
  #journals
  #storage
  #log
  /**
   * The newest version of its tail.
   * @type {Stored['tail']}
   */
  #tail
  /**
   * Resolves when the unfinished writes have ended.
   * @type {Promise<unknown>}
   */
  written = Promise.resolve()

  /**
   * Hands a journal to the core.
   * @param {{ host: JournalHost, journals: JournalSet, storage: StoredJournals }} page
   * @param {Stored} stored
   * @param {Call[]} calls
   * @param {{ state(): State, onSettled(isInterrupted: boolean): void }} holder
   */
  constructor({ host, journals, storage }, stored, calls, holder) {
    const { secret, header, tail, last, database, bytes } = stored
    this.#host = host
    this.#journals = journals
    this.#storage = storage
    this.#tail = tail
    this.id = ++journals.lastId
    this.stored = stored
    const stamped = () => {
      const { user, name, login } = journals.user.stamp
      const owner = (header.user ?? null) === null && { user, name: header.name ?? name }
      return { ...header, ...owner, login: header.login ?? login }
    }
    this.#log = database ? storage.queuesOf(database).open(secret, stamped, last) : undefined
    this.tickets = calls.map((call) => this.#addTicket(reported(call), holder))
    const age = Math.abs(Date.now() - (tail?.time ?? 0))
    // Whoever has deleted the log may have sent more of it than the tail says.
    const isInDoubt = Boolean(tail?.hasLog) && bytes[0].length === 0
    host.core().recover(this.id, ...bytes, age, isInDoubt, this.tickets[0])
  }

  /**
   * The promise of a stored perform is gone, so a rejection becomes a `rejected` event.
   * @param {Omit<Call, 'secret' | 'seq'>} call
   * @param {{ state(): State, onSettled(isInterrupted: boolean): void }} holder
   */
  #addTicket(call, holder) {
    const { tickets, accept, refuse } = this.#host
    const [ticket] = tickets.add((error, action) => {
      const [state, isInterrupted] = [holder.state(), INTERRUPTIONS.includes(error?.code ?? '')]
      holder.onSettled(isInterrupted)
      if (isInterrupted || (state !== 'taken' && state !== 'assisted')) return
      if (!error) return accept(action)
      const hasRival = state === 'assisted' || this.stored.tail?.mayReturn
      refuse({ ...call, error: hasRival ? withoutProof(error) : error })
    })
    tickets.performs.set(ticket, { ...call, isStored: true })
    return ticket
  }

  /**
   * Converts the performs of older versions, and marks the changes as late. Must run before the
   * core's next write, which stores every perform as one of this version.
   * @param {Call[]} calls
   * @param {Map<Call, Conversion>} [conversions]
   */
  amend(calls, conversions) {
    const { version = 1 } = this.#host.options
    for (const [i, call] of calls.entries())
      if (call.version < version || mayOverwrite(call.name, call.args))
        this.#amend(this.tickets[i], call, conversions?.get(call))
  }

  /**
   * @param {number} ticket
   * @param {Call} call
   * @param {Conversion} [conversion]
   */
  #amend(ticket, call, conversion) {
    const { core, machine, tickets } = this.#host
    if (!tickets.waits(ticket)) return
    let error = null
    try {
      const migrated = migrateCall(this.#host, call, conversion)
      if (migrated) {
        const [name, args] = migrated
        // What `migratePerform` has rewritten no longer replaces the values that its page saw.
        const isComparable = args[0] === conversion?.change || isSameEdits(args, call.args)
        const isLate = isComparable && mayOverwrite(name, args)
        const late = isLate ? [{ ...Object(args[0]), isLate }] : args
        return core().amend(ticket, name, machine.encodeCall(name, late))
      }
    } catch (/** @type {any} */ thrown) {
      error = thrown
    }
    core().amend(ticket, '', '')
    tickets.settle(ticket, error)
  }

  /**
   * Rejects its performs.
   * @param {Error} error
   * @param {Stored['tail']} tail It may have become visible only now, with more performs, or with
   *   one that has replaced another (`latest`).
   */
  reject(error, tail) {
    const { core, tickets, refuse } = this.#host
    const [log] = this.stored.bytes
    const calls = tail ? callsOf(core(), { ...this.stored, bytes: [log, toBytes(tail.text)] }) : []
    for (const ticket of this.tickets) if (tickets.waits(ticket)) tickets.settle(ticket, error)
    const known = new Set(callsOf(core(), this.stored).map((call) => JSON.stringify(call)))
    for (const call of calls)
      if (!known.has(JSON.stringify(call))) refuse({ ...reported(call), error })
    core().release(this.id)
  }

  /** Takes it from the core, without an outcome for its performs. */
  unload() {
    const { core, tickets } = this.#host
    core().release(this.id)
    // After the core's own outcomes of this turn.
    queueMicrotask(() =>
      this.tickets.forEach((ticket) => tickets.waits(ticket) && tickets.settle(ticket, null)),
    )
    for (const ticket of this.tickets) tickets.performs.delete(ticket)
  }

  /**
   * Stores a record of the core. The last one has the number 0.
   * @param {boolean} hasLock
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  write(hasLock, number, begins, bytes) {
    const remove = () => this.#storage.remove({ ...this.stored, tail: this.#tail })
    const writing =
      this.#log && !hasLock
        ? this.#log.append(bytes)
        : number === 0
          ? this.written.then(remove)
          : this.#replace(begins, bytes)
    this.written = writing.catch(() => {})
    return writing
  }

  /**
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async #replace(begins, bytes) {
    const [tail, { secret, database }] = [this.#tail, this.stored]
    if (this.#log) {
      await this.#log.write(begins, bytes)
      this.#tail = void removeTail(tail)
      if (begins && database) removeBackup(database, secret)
    } else if (tail) {
      try {
        this.#tail = writeTail(this.#journals.prefix, { ...tail, text: toText(bytes) }, tail)
      } catch {
        // localStorage is full. The previous version is as safe to resend until it expires.
      }
    }
  }
}
