// `serveRooms`: joins the rooms that the relay announces or wakes, and leaves those that are idle.
import { setImmediate as nextTask } from 'node:timers/promises'
import { backoff } from '../common/backoff.js'
import { fail } from '../common/errors.js'
import { Announcements } from './announcements.js'
import { runHook } from './run-hook.js'
import { saveRooms } from './save-rooms.js'
import { ServedRoom } from './served-room.js'
import { readSettings } from './settings.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { RoomOwner } from './served-room.js' */
/** @import { Caller, ServeOptions } from './settings.js' */

/**
 * So many rooms without users are worked on at once, so that failing or slow hooks leave
 * connections and memory to users.
 */
const MAX_JOBS = 100
/**
 * So many more may be kept open by a long effect without counting as jobs, so that they do not delay
 * the timers of other rooms. Both together are half of a relay's default `--max-rooms`.
 */
const MAX_LONG_JOBS = 400
/** The pauses before a room whose work has failed is opened again. */
const RETRIES = { first: 1_000, longest: 300_000 }

export class Service {
  #settings
  #announcements
  /** @type {Map<string, ServedRoom>} */
  #rooms = new Map()
  /**
   * The rooms that are due, and wait for one of the jobs.
   * @type {Set<string>}
   */
  #due = new Set()
  /** @type {Set<Promise<void>>} */
  #jobs = new Set()
  #longJobs = 0
  /**
   * The deletions for which `onDelete` has not succeeded yet.
   * @type {Map<string, { index: number, call?: Promise<void> }>}
   */
  #deletions = new Map()
  /**
   * How often in a row each room's work has failed.
   * @type {Map<string, number>}
   */
  #failures = new Map()
  /**
   * Settles `ready`; unset afterwards.
   * @type {{ resolve(): void, reject(error: Error): void } | undefined}
   */
  #starting
  /** @type {Promise<void> | undefined} */ #closing
  /** The last connection error, which is not reported again during an outage. */
  #outage = ''

  /**
   * @param {Conflux} conflux
   * @param {ServeOptions} options
   * @param {Caller} [caller]
   */
  constructor(conflux, options, caller) {
    this.#settings = readSettings(conflux, options, caller)
    /** @type {Promise<void>} */
    this.ready = new Promise((resolve, reject) => (this.#starting = { resolve, reject }))
    this.#announcements = new Announcements(this.#settings, {
      message: (it) => this.#receive(it),
      lost: (error) => this.#lose(error),
    })
  }

  get rooms() {
    return [...this.#rooms.keys()]
  }

  async saveRooms() {
    await this.ready
    return saveRooms(this.#settings, async (name) => {
      if (this.#closing) throw fail('CLOSED', 'the service is closed')
      const open = this.#rooms.get(name)
      if (open) return open.save()
      /** @type {Error | undefined} */
      let failure
      await this.#visitBriefly(name, (error) => (failure = error))
      if (failure) throw failure
      return false
    })
  }

  close() {
    return (this.#closing ??= this.#drain())
  }

  async #drain() {
    if (this.#starting) this.ready.catch(() => {})
    this.#starting?.reject(fail('CLOSED', 'the service is closed'))
    this.#announcements.send({ draining: true })
    this.#due.clear()
    // Each room has a time limit for saving. If all began at once, a busy server would miss them all.
    const closing = []
    for (const room of [...this.#rooms.values()]) {
      closing.push(room.close().catch(() => {}))
      await nextTask()
    }
    await Promise.allSettled([...closing, ...this.#jobs])
    this.#announcements.close()
    this.#settings.ownStreams?.close()
  }

  /** @param {import('./announcements.js').Announcement} announcement */
  #receive({ join, leave, wake, deleted }) {
    this.#starting = void this.#starting?.resolve()
    this.#outage = ''
    if (this.#closing) return
    if (leave) this.#rooms.get(leave.room)?.release()
    // Rejects only after a crash of the core. That is left unhandled, because the process must
    // restart.
    if (join && !this.#rooms.has(join.room)) this.#serve(join.room, join.isNew)
    if (join) this.#rooms.get(join.room)?.announce()
    if (deleted && this.#deletions.get(deleted.room)?.index !== deleted.index)
      this.#deletions.set(deleted.room, { index: deleted.index })
    const due = wake ?? deleted
    if (due) this.#due.add(due.room)
    this.#startJobs()
  }

  #startJobs() {
    for (const name of this.#due) {
      if (this.#jobs.size >= MAX_JOBS) return
      this.#due.delete(name)
      const job = this.#work(name).finally(() => {
        this.#jobs.delete(job)
        this.#startJobs()
      })
      this.#jobs.add(job)
    }
  }

  /** @param {string} name */
  async #work(name) {
    if (this.#deletions.has(name)) {
      return this.#handleDeletion(name).catch((error) => {
        this.#settings.report(error, name)
        this.#report(name, { retry: this.#retryTime(name) })
      })
    }
    return this.#rooms.has(name) ? undefined : this.#visitBriefly(name)
  }

  /**
   * Opens a room that has no users, and leaves it when its work is done.
   * @param {string} name
   * @param {RoomOwner['skip']} [skip]
   */
  async #visitBriefly(name, skip) {
    const served = this.#serve(name, false, skip)
    const room = /** @type {ServedRoom} */ (this.#rooms.get(name))
    const isLeaving = await room.release()
    // A room that users have joined meanwhile is no job any more.
    if (room.announcedAt !== -Infinity) return undefined
    if (isLeaving || this.#longJobs >= MAX_LONG_JOBS) return served
    this.#longJobs++
    return void served.finally(() => this.#longJobs--)
  }

  /**
   * Runs `onDelete` if that is pending, one call at a time.
   * @param {string} room
   */
  async #handleDeletion(room) {
    const deletion = this.#deletions.get(room)
    if (!deletion) return
    await (deletion.call ??= runHook(this.#settings, 'onDelete', {
      room,
      index: deletion.index,
    }).finally(() => (deletion.call = undefined)))
    if (this.#deletions.get(room) === deletion) this.#deletions.delete(room)
    this.#failures.delete(room)
    this.#report(room, { deleted: deletion.index })
  }

  /**
   * @param {string} name
   * @param {boolean} isNew
   * @param {RoomOwner['skip']} [skip]
   */
  async #serve(name, isNew, skip) {
    const room = new ServedRoom(this.#settings, name, isNew, {
      skip,
      beforeSeed: () => this.#handleDeletion(name),
      tellGuests: (code, message) => this.#announcements.send({ failed: [name, code, message] }),
    })
    this.#rooms.set(name, room)
    const outcome = await room.closed.finally(() => this.#rooms.delete(name))
    if (!outcome?.hasFailed) this.#failures.delete(name)
    const retry = outcome?.hasFailed ? this.#retryTime(name) : undefined
    // A report costs the relay a transaction. Without hooks, it only ends a wake-up or asks for one.
    const { mirror, onOpen } = this.#settings
    const needsReport = mirror || onOpen || retry || room.announcedAt === -Infinity
    if (outcome && 'index' in outcome && needsReport) {
      const wake = retry === undefined ? outcome.wake : Math.min(retry, outcome.wake ?? Infinity)
      this.#report(name, { left: { ...outcome, wake } })
    } else if (retry) this.#report(name, { retry })
    if (room.isWanted) this.#receive({ join: { room: name, isNew: false } })
  }

  /**
   * @param {string} name
   * @param {object} news
   */
  #report(name, news) {
    this.#announcements.send({ report: [name, news] })
  }

  /** @param {string} name */
  #retryTime(name) {
    const failures = this.#failures.get(name) ?? 0
    this.#failures.set(name, failures + 1)
    return Date.now() + backoff(RETRIES, failures)
  }

  /** @param {Error & { code: string }} error */
  #lose(error) {
    if (this.#starting && error.code !== 'RELAY') {
      this.#starting = void this.#starting.reject(error)
      this.close()
    } else if (error.message !== this.#outage) this.#settings.report(error)
    this.#outage = error.message
    // The relay now lets users judge, so their states must not reach the app's database.
    if (error.code === 'FORBIDDEN') this.#rooms.forEach((room) => room.close())
  }
}
