// Keeps the state that a page's pending changes were made on, so that the app's next version can
// convert them (migration.js). The room's cached copy is not enough: a newer page may replace it,
// and it has neither a locally migrated state nor the predicted results of methods.
//
// A page with `offline` has at most one record, and only while its work is waiting. Like the copy,
// the records are deleted when the user logs out or loses access.
import { drawSecret, joined } from '../../common/channel.js'
import { afterOthers } from '../../common/schedule.js'
import { findFiles, readFile, writeFiles } from '../file-database.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { JournalSet } from './journal-set.js' */
/** @typedef {{ secret: string, seq: number, action: any }} Step A perform, and its action. */
/**
 * @typedef {object} Info
 * @property {number} version
 * @property {number} time
 * @property {string[]} secrets The journals that it is for.
 * @property {any[]} actions Committed actions, which follow the stored state.
 * @property {Step[]} steps The pending performs that the page showed after those.
 */
/** @typedef {{ key: string[], about: Info }} Listed */
/** @typedef {Info & { json: string }} KeptState */

/** A connected page saves its state when a perform has been pending for this long, in ms. */
const PAUSE = 1_000
/** A large state waits longer, so that a slow upload does not keep the page busy. */
const BYTES_PER_MS = 1_000

/** @type {(records: Listed[], secret: string, version: number) => Listed | undefined} */
const newestFor = (records, secret, version) =>
  records
    .filter(({ about }) => about.version === version && about.secrets.includes(secret))
    .sort((a, b) => b.about.time - a.about.time)[0]

export class KeptStates {
  #host
  #journals
  /**
   * The start of each record's key. Absent if this node keeps no states.
   * @type {string[] | undefined}
   */
  #group
  #id = drawSecret()
  /**
   * The oldest pending perform's ticket and the committed state, at the last update.
   * @type {{ ticket: number, state: unknown } | undefined}
   */
  #waiting
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer
  /**
   * What this page's record has.
   * @type {{ state: unknown, work: string } | undefined}
   */
  #saved
  #size = 0
  /**
   * Resolves when the unfinished writes have ended.
   * @type {Promise<unknown>}
   */
  written = Promise.resolve()

  /**
   * @param {JournalHost} host
   * @param {JournalSet} journals
   */
  constructor(host, journals) {
    const copyName = host.copyName()
    this.#host = host
    this.#journals = journals
    if (journals.database && copyName && host.machine.hooks.isChange)
      this.#group = ['kept', copyName, journals.database]
  }

  /** Call this after each perform, and after each turn of the core. */
  update() {
    if (!this.#group) return
    const { tickets, channel } = this.#host
    const [[ticket], before] = [tickets.performs.keys(), this.#waiting]
    if (ticket !== before?.ticket) this.cancel()
    this.#waiting = ticket === undefined ? undefined : { ticket, state: this.#host.committed() }
    if (this.#waiting) {
      const pause = channel.connected ? PAUSE + this.#size / BYTES_PER_MS : 0
      this.#timer ??= setTimeout(() => this.#save(), pause)
    } else if (before) this.#handleIdle(before.state)
  }

  /** Cancels the next save. */
  cancel() {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  /**
   * Nothing is pending any more. If that is because the node has stopped, the work is still stored.
   * @param {unknown} state
   */
  #handleIdle(state) {
    const { phase, connected } = this.#host.core().status()
    if (phase === 'outdated' && !this.#saved) this.#write(state, '', [])
    if (phase !== 'member' || !connected || !this.#saved) return
    this.#saved = undefined
    this.#enqueue((group) => writeFiles({ key: [...group, this.#id] }))
  }

  #save() {
    this.#timer = undefined
    const { core, tickets } = this.#host
    // The journal has the page's own changes, so those alone need no new record.
    const others = [...tickets.performs].filter(([, it]) => it.isStored || it.name !== 'dispatch')
    const work = `${this.#journals.own.secret} ${others.map(([ticket]) => ticket)}`
    const state = this.#host.committed()
    if (state === this.#saved?.state && work === this.#saved?.work) return
    const parts = core().predictions()
    const steps = Array.from({ length: parts.length / 3 }, (_, i) => ({
      secret: this.#journals.get(parts[3 * i]).secret,
      seq: parts[3 * i + 1],
      action: JSON.parse(parts[3 * i + 2]),
    }))
    this.#write(state, work, steps)
  }

  /** @type {(state: unknown, work: string, steps: Step[]) => void} */
  #write(state, work, steps) {
    const { own, recovery } = this.#journals
    const { version = 1 } = this.#host.options
    const secrets = [own.secret, ...(recovery?.secrets ?? [])]
    const about = { version, time: Date.now(), secrets, actions: [], steps }
    const isNewState = state !== this.#saved?.state
    this.#saved = { state, work }
    this.#enqueue(async (group) => {
      const bytes = isNewState ? await this.#serialize(state) : undefined
      await this.#put([...group, this.#id], about, bytes)
    })
  }

  /** @param {unknown} state */
  async #serialize(state) {
    const pieces = []
    for (const piece of this.#host.machine.pieces(state)) {
      if (pieces.length > 0) await new Promise((resolve) => afterOthers(() => resolve(undefined)))
      pieces.push(new TextEncoder().encode(piece))
    }
    const bytes = joined(pieces)
    this.#size = bytes.length
    return bytes
  }

  /** @type {(key: string[], about: Info, bytes?: Uint8Array) => Promise<void>} */
  async #put(key, about, bytes) {
    if (!this.#journals.user.hasLoggedOut) await writeFiles({ key, about: Object(about), bytes })
  }

  /**
   * A failure loses nothing: without a record, the changes are handed back.
   * @param {(group: string[]) => Promise<unknown>} write
   */
  #enqueue(write) {
    const group = this.#group
    if (group) this.written = this.written.then(() => write(group)).catch(() => {})
    return this.written
  }

  /** @returns {Promise<Listed[]>} */
  async #list() {
    return this.#group ? Object(await findFiles(this.#group)) : []
  }

  /**
   * The states for the changes of one version, each with the journals that it is best for. A journal
   * without a record gets the browser's stored state, if that has this version.
   * @type {(secrets: string[], version: number) => Promise<KeptState[]>}
   */
  async find(secrets, version) {
    const records = await this.#list()
    const states = []
    for (const record of records) {
      const served = secrets.filter((secret) => newestFor(records, secret, version) === record)
      const bytes = served.length > 0 && (await readFile(record.key))
      if (bytes)
        states.push({ ...record.about, secrets: served, json: new TextDecoder().decode(bytes) })
    }
    const served = states.flatMap((state) => state.secrets)
    const others = secrets.filter((secret) => !served.includes(secret))
    const saved = others.length > 0 && (await this.#host.readSaved(version))
    if (!saved || saved.version !== version) return states
    const { json, actions } = saved
    const about = { version, time: Date.now(), secrets: others, actions, steps: [] }
    // This page will replace the copy, and the conversion may have to be repeated.
    const bytes = new TextEncoder().encode(json)
    await this.#enqueue((group) => this.#put([...group, drawSecret()], about, bytes))
    return [...states, { ...about, json }]
  }

  /**
   * Deletes the records that no journal needs.
   * @param {() => Promise<string[]>} listSecrets Lists the stored journals.
   */
  prune(listSecrets) {
    this.#enqueue(async () => {
      const records = await this.#list()
      // Read after the records, because a journal is older than its record.
      const secrets = records.length > 0 ? await listSecrets() : []
      /** @param {Listed} record */
      const isNeeded = (record) =>
        record.key.at(-1) === this.#id ||
        secrets.some((secret) => newestFor(records, secret, record.about.version) === record)
      const unneeded = records.filter((record) => !isNeeded(record))
      if (unneeded.length > 0) await writeFiles(...unneeded.map(({ key }) => ({ key })))
    })
  }
}
