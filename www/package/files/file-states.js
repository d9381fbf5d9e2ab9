// Asks the relay what it has of a room's files. However many files are involved, one request is
// under way at a time, and all files that are awaited share one poll.
import { backoff } from '../common/backoff.js'
import { RETRIES } from './relay-files.js'
import { batched, orAbort } from './waiting.js'

/** @import { RelayFiles } from './relay-files.js' */
/** @typedef {'unknown' | 'missing' | 'uploading' | 'ready' | 'removed'} FileState */
/** @typedef {{ id: string, known: FileState, resolve(state?: FileState): void }} Waiter */

/** The relay's limit for one request. */
const MAX_IDS = 1000
/** How long the relay may be silent, in ms. */
const PATIENCE = 10_000

export class FileStates {
  #relay
  /** @type {Set<Waiter>} */
  #waiters = new Set()
  /** Since the newest waiter has come. */
  #polls = 0
  /** @type {{ at: number, timer: ReturnType<typeof setTimeout> } | undefined} */
  #nextPoll

  /** @param {RelayFiles} relay */
  constructor(relay) {
    this.#relay = relay
  }

  /** @type {(id: string) => Promise<Record<string, FileState>>} */
  #request = batched(async (wanted) => {
    const ids = [...new Set(wanted)]
    const call = { method: 'POST', signal: new AbortController().signal, patience: PATIENCE }
    const states = {}
    while (ids.length > 0) {
      const body = new TextEncoder().encode(JSON.stringify({ ids: ids.splice(0, MAX_IDS) }))
      const answer = await this.#relay.request('states', { ...call, body })
      Object.assign(states, JSON.parse(new TextDecoder().decode(answer)).states)
    }
    return states
  })

  /**
   * Rejects if the relay cannot say.
   * @type {(id: string) => Promise<FileState | undefined>}
   */
  async get(id) {
    return (await this.#request(id))[id]
  }

  /**
   * Resolves with a file's state once it is not the `known` one, and with nothing if the relay cannot
   * say. If the connection changes or this page adds a file, it resolves with the known state.
   * @type {(id: string, known: FileState, signal: AbortSignal) => Promise<FileState | undefined>}
   */
  async change(id, known, signal) {
    /** @type {Waiter} */
    const waiter = { id, known, resolve() {} }
    const changed = new Promise((resolve) => (waiter.resolve = resolve))
    const unlisten = this.#relay.onWake(() => waiter.resolve(known))
    this.#waiters.add(waiter)
    this.#polls = 0
    this.#schedule()
    try {
      return await orAbort(changed, signal)
    } finally {
      unlisten()
      this.#waiters.delete(waiter)
      if (this.#waiters.size === 0) this.#cancel()
    }
  }

  /** Never postpones a poll. */
  #schedule() {
    const pause = backoff(RETRIES, this.#polls)
    const at = performance.now() + pause
    if (this.#nextPoll && this.#nextPoll.at <= at) return
    this.#cancel()
    this.#nextPoll = { at, timer: setTimeout(() => this.#poll(), pause) }
  }

  #cancel() {
    clearTimeout(this.#nextPoll?.timer)
    this.#nextPoll = undefined
  }

  async #poll() {
    this.#cancel()
    this.#polls++
    const answers = [...this.#waiters].map(async ({ id, known, resolve }) => {
      const state = await this.get(id).catch(() => undefined)
      if (state !== known) resolve(state)
    })
    await Promise.all(answers)
    if (this.#waiters.size > 0) this.#schedule()
  }
}
