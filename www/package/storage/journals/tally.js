// Counts the stored work that a node does not send: its user's in other rooms, and other users' in
// its own room.
import { backoff } from '../../common/backoff.js'
import { listWork } from './unsent.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { JournalSet } from './journal-set.js' */

/** No event tells that another room's work has been sent, so it is counted again after these pauses. */
const PAUSES = { first: 1_000, longest: 30_000 }

export class Tally {
  #host
  #journals
  /** @type {'idle' | 'counting' | 'stale' | 'closed'} `stale`: this count must be repeated. */
  #state = 'idle'
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer

  /**
   * @param {JournalHost} host
   * @param {JournalSet} journals
   */
  constructor(host, journals) {
    this.#host = host
    this.#journals = journals
    if (!journals.database) this.close()
  }

  /** Never rejects. The scan of the node's own room reports a storage that fails. */
  async update(round = 0) {
    if (this.#state === 'counting') this.#state = 'stale'
    if (this.#state !== 'idle') return
    clearTimeout(this.#timer)
    this.#state = 'counting'
    const counts = await this.#count().catch(() => undefined)
    this.#finish(counts, round)
  }

  async #count() {
    const { url, room, user } = this.#journals
    const work = await listWork(
      this.#host.core(),
      url,
      (it) => (it.room === room) !== user.owns(it.stamp),
    )
    /** @param {boolean} isHere */
    const total = (isHere) =>
      work.reduce((sum, it) => ((it.room === room) === isHere ? sum + it.count : sum), 0)
    return { unsentElsewhere: total(false), unsentByOthers: total(true) }
  }

  /** @type {(counts: JournalHost['unsent'] | undefined, round: number) => void} */
  #finish(counts, round) {
    const state = this.#state
    if (state === 'closed') return
    this.#state = 'idle'
    if (state === 'stale') return void this.update()
    if (counts?.unsentElsewhere)
      this.#timer = setTimeout(() => this.update(round + 1), backoff(PAUSES, round))
    if (counts) this.#host.unsent = counts
  }

  close() {
    this.#state = 'closed'
    clearTimeout(this.#timer)
  }
}
