// Keeps the state that a page's pending changes were made on, so that the app's next version can
// convert them (migration.js). The room's cached copy is not enough: a newer page may replace it,
// and it has neither a locally migrated state nor the predicted results of methods.
//
// A page writes a record only while its work is waiting. Like the copy, the records
// are deleted when the user logs out or loses access.
import { drawSecret, joined } from '../../common/channel.js'
import { afterOthers } from '../../common/schedule.js'
import { findFiles, readFile, writeFiles } from '../file-database.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { JournalSet } from './journal-set.js' */
/** @typedef {{ secret: string, seq: number, action: any }} Step A perform, and its action. */
/**
 * @typedef {object} Info
 * @property {number} version
 * @property {number} time 0 if the page had no state yet, so that any other record is preferred.
 * @property {string[]} secrets The journals that it is for, beginning with its page's own.
 * @property {any[]} actions Committed actions, which follow the stored state.
 * @property {Step[]} steps The pending performs that the page showed after those, except for its
 *   own changes.
 */
/** @typedef {{ key: string[], about: Info }} Listed */
/** @typedef {{ version: number, json: string, actions: any[], steps: Step[] }} KeptState */

/** A connected page saves its state when a perform has been pending for this long, in ms. */
const PAUSE = 1_000
/** Saving a large state again waits longer, so that a slow upload does not keep the page busy. */
const BYTES_PER_MS = 1_000

/** @type {(a: Listed, b: Listed) => number} */
const newestFirst = (a, b) => b.about.time - a.about.time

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
  /** When the next save is due. */
  #due = Infinity
  /**
   * It may be set for an earlier time, because most performs cancel their save within a round trip.
   * @type {{ id: ReturnType<typeof setTimeout>, time: number } | undefined}
   */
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
    const [[ticket], before] = [this.#host.tickets.performs.keys(), this.#waiting]
    // Work that makes progress needs no record, but one that exists must stay current.
    if (ticket === undefined || (ticket !== before?.ticket && !this.#saved)) this.#due = Infinity
    this.#waiting = ticket === undefined ? undefined : { ticket, state: this.#host.committed() }
    if (this.#waiting) this.#schedule(this.#waiting.state)
    else if (before || this.#saved) this.#handleIdle(before?.state)
  }

  /** @param {unknown} state */
  #schedule(state) {
    const { channel, tickets } = this.#host
    const now = performance.now()
    if (this.#due <= now) return
    const names = [...tickets.performs.values()].map(({ name }) => name)
    // Only a record has the prediction that such an edit may need, and the page may close at once.
    const followsMethod = names.at(-1) === 'dispatch' && names.some((name) => name !== 'dispatch')
    const pause =
      (channel.connected && !followsMethod ? PAUSE : 0) +
      (state === this.#saved?.state ? 0 : this.#size / BYTES_PER_MS)
    this.#saveBy(Math.min(this.#due, now + pause), now)
  }

  /** @type {(time: number, now: number) => void} */
  #saveBy(time, now) {
    this.#due = time
    if (time >= (this.#timer?.time ?? Infinity)) return
    clearTimeout(this.#timer?.id)
    const handleTimer = () => {
      this.#timer = undefined
      if (this.#due === time) this.#save()
      else this.#saveBy(this.#due, performance.now())
    }
    this.#timer = { id: setTimeout(handleTimer, Math.max(0, time - now)), time }
  }

  /** Cancels the next save. */
  cancel() {
    clearTimeout(this.#timer?.id)
    this.#timer = undefined
    this.#due = Infinity
  }

  /**
   * Nothing is pending any more. If that is because the node has stopped, the work is still stored.
   * @param {unknown} state
   */
  #handleIdle(state) {
    const { phase, connected } = this.#host.status
    if (phase === 'outdated' && !this.#saved) this.#write(state, '', [])
    if (phase !== 'member' || !connected || !this.#saved) return
    this.#saved = undefined
    this.#enqueue((group) => writeFiles({ key: [...group, this.#id] }))
  }

  #save() {
    this.#due = Infinity
    const { core, tickets } = this.#host
    const { own } = this.#journals
    const others = [...tickets.performs].filter(([, it]) => it.isStored || it.name !== 'dispatch')
    const work = `${own.secret} ${others.map(([ticket]) => ticket)}`
    const state = this.#host.committed()
    if (state === this.#saved?.state && work === this.#saved?.work) return
    const parts = core().predictions()
    const steps = Array.from({ length: parts.length / 3 }, (_, i) => ({
      secret: this.#journals.get(parts[3 * i]).secret,
      seq: parts[3 * i + 1],
      action: JSON.parse(parts[3 * i + 2]),
    }))
    // The journal has the page's own changes. A method's change has the name of the method.
    this.#write(
      state,
      work,
      steps.filter(({ secret, action }) => secret !== own.secret || action?.method),
    )
  }

  /** @type {(state: unknown, work: string, steps: Step[]) => void} */
  #write(state, work, steps) {
    const { own, recovery } = this.#journals
    const { options, core } = this.#host
    const time = core().status().hasState ? Date.now() : 0
    const secrets = [own.secret, ...(recovery?.secrets ?? [])]
    const about = { version: options.version ?? 1, time, secrets, actions: [], steps }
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

  /** @returns {Promise<Listed[]>} The newest first. */
  async #list() {
    // Earlier releases had several databases for a room, each with its own group.
    return this.#group ? Object(await findFiles(this.#group.slice(0, 2))).sort(newestFirst) : []
  }

  /**
   * The states of one version that these journals' changes may fit, the most likely first. The
   * browser's stored state is among them, because it can be newer than any record.
   * @type {(secrets: string[], version: number) => Promise<KeptState[]>}
   */
  async find(secrets, version) {
    const records = (await this.#list()).filter(
      ({ about }) => about.version === version && about.secrets.some((it) => secrets.includes(it)),
    )
    /** @type {(KeptState & { time: number })[]} */
    const states = []
    for (const { key, about } of records) {
      const bytes = await readFile(key)
      if (bytes) states.push({ ...about, json: new TextDecoder().decode(bytes) })
    }
    const saved = await this.#host.readSaved(version)
    if (saved?.version !== version) return states
    const about = { version, time: 1, secrets, actions: saved.actions, steps: [] }
    // This page will replace the copy, and the conversion may have to be repeated.
    const bytes = new TextEncoder().encode(saved.json)
    await this.#enqueue((group) => this.#put([...group, `${secrets[0]} ${version}`], about, bytes))
    return [...states, { ...about, json: saved.json }].sort((a, b) => b.time - a.time)
  }

  /**
   * Deletes the records that no journal needs. A journal needs those that begin with it, and the
   * newest one of each version.
   * @param {() => Promise<string[]>} listSecrets Lists the stored journals.
   */
  prune(listSecrets) {
    this.#enqueue(async () => {
      const records = await this.#list()
      // Read after the records, because a journal is older than its record.
      const secrets = records.length > 0 ? await listSecrets() : []
      /** @type {(secret: string, version: number) => Listed | undefined} */
      const newestFor = (secret, version) =>
        records.find(({ about }) => about.version === version && about.secrets.includes(secret))
      /** @param {Listed} record */
      const isNeeded = (record) =>
        record.key.at(-1) === this.#id ||
        secrets.includes(record.about.secrets[0]) ||
        secrets.some((secret) => newestFor(secret, record.about.version) === record)
      const unneeded = records.filter((record) => !isNeeded(record))
      if (unneeded.length > 0) await writeFiles(...unneeded.map(({ key }) => ({ key })))
    })
  }
}
