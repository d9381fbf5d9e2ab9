// Writes what a tab's node commits to the history in IndexedDB. The node never waits for it.
import { backoff } from '../common/backoff.js'
import { deleteDatabase, historyName } from '../storage/database.js'
import { Replay } from './replay.js'
import { TabHistory } from './tab-history.js'

/** @import { TabHost } from '../api/host.js' */
/** @import { Performer } from '../types/index.js' */
/** @import { Stamp } from './replay.js' */
/** @import { HistoryInfo, Written } from './tab-history.js' */
/** @typedef {Stamp & { state: unknown }} Seen */
/**
 * Actions that this tab has seen in a row, and the states before and after them.
 * @typedef {{ from: Seen, rows: Written[], to: Seen }} Run
 */

/**
 * How long actions are collected, in ms. A tab that dies meanwhile leaves them to the others, or to
 * the next one's replay. It grows while writes fail.
 */
const DELAY = { first: 100, longest: 60_000 }
/**
 * How long other tabs get to write what this one has missed, in ms. That only saves the space of a
 * state: a later write fills the gap.
 */
const GRACE = 1_500
/**
 * States may take this many times the space of the actions, and are at least so many actions apart.
 */
const [STATE_SHARE, MIN_DISTANCE] = [3, 500]

export class Recorder {
  #host
  #history
  #maxBytes
  /**
   * The node's committed state. Its index is -1 until it is known.
   * @type {Seen}
   */
  #seen
  /** @type {Run[]} */
  #unwritten = []
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer
  #failures = 0
  /** @type {Promise<unknown>} */
  #writing = Promise.resolve()
  #isDestroyed = false

  /**
   * @param {TabHost} host
   * @param {number} maxBytes
   */
  constructor(host, maxBytes) {
    const { node, options } = host
    const { hasState, lastApplied } = node.status()
    this.#host = host
    this.#history = new TabHistory(host)
    this.#maxBytes = maxBytes
    this.#seen = {
      index: hasState ? lastApplied : -1,
      time: Date.now(),
      version: options.version ?? 1,
      state: host.committed(),
    }
    node.on('commit', (commit) => this.#note(commit))
    const flush = () => this.flush()
    addEventListener('pagehide', flush)
    node.on('error', ({ code, message }) => {
      if (code === 'DESTROYED') this.#destroy()
      // A node without listeners logs its errors.
      if (host.listenerCount('error') === 1) console.warn(`conflux: ${message} (${code})`)
    })
    node.on('status', ({ phase }) => {
      if (phase !== 'closed') return
      removeEventListener('pagehide', flush)
      if (host.ending.isDestroying) this.#destroy()
      else flush()
    })
  }

  /** @param {{ index: number, performer: Performer | null, action?: unknown }} commit */
  #note({ index, performer, action }) {
    const { version } = this.#seen
    if (index <= this.#seen.index) return
    const from = this.#seen.index < 0 ? { ...this.#seen, index: index - 1 } : this.#seen
    const to = (this.#seen = {
      index,
      time: Date.now(),
      version,
      state: this.#host.committed(),
    })
    // Without an action, the node has loaded a state.
    if (action === undefined) this.#unwritten.push({ from: to, rows: [], to })
    else {
      if (this.#unwritten.length === 0) this.#unwritten.push({ from, rows: [], to })
      const run = this.#unwritten[this.#unwritten.length - 1]
      run.rows.push({ index, time: to.time, version, performer, json: JSON.stringify(action) })
      run.to = to
    }
    this.#timer ??= setTimeout(() => this.flush(), backoff(DELAY, this.#failures))
  }

  /** Resolves when everything up to now is written or given up. */
  flush() {
    clearTimeout(this.#timer)
    this.#timer = undefined
    const runs = this.#unwritten.splice(0)
    return (this.#writing = this.#writing
      .then(async () => {
        for (const run of runs) await this.#write(run)
        if (runs.length > 0) this.#failures = 0
      })
      .catch((error) => {
        if (this.#failures++ === 0)
          console.warn(`conflux: ${error.message}. The history will have a gap`)
      }))
  }

  /** @param {Run} run */
  async #write({ from, rows, to }) {
    const [history, stamp] = [this.#history, stampOf(from)]
    /** @param {number | undefined} equal */
    const append = async (equal = undefined) =>
      this.#isDestroyed ? undefined : history.append(stamp, rows, equal)
    let result = await append()
    if (!result && !this.#isDestroyed) {
      const json = this.#host.machine.save(from.state)
      const last = (await history.about())?.last
      if (last?.version === from.version) {
        // Usually nothing has happened between the last action and the snapshot that this tab has
        // begun with.
        const place = await new Replay(this.#host, history).to(last.index)
        if (place?.index === last.index && this.#host.machine.save(place.state) === json)
          result = await append(last.index)
        result ??= await new Promise((resolve) => setTimeout(resolve, GRACE)).then(() => append())
      }
      // Beginning a history replaces that of any other cluster.
      if (!result && (await this.#host.tabs.isCurrent()))
        await history.save(stamp, { json, size: json.length })
      result ??= await append()
    }
    if (result?.hasWritten) await this.#saveIfDue(result.about, to)
  }

  /**
   * @param {HistoryInfo} about
   * @param {Seen} seen
   */
  async #saveIfDue({ total, saved }, seen) {
    const bytes = total - saved.total
    // The oldest part goes as a whole, so no part may be most of the history.
    const isFar = saved.count >= MIN_DISTANCE || bytes > this.#maxBytes / 8
    if (!isFar || (STATE_SHARE * bytes < saved.size && bytes < this.#maxBytes / 2)) return
    const json = this.#host.machine.save(seen.state)
    const isEarned = json.length <= STATE_SHARE * bytes || bytes >= this.#maxBytes / 2
    await this.#history.save(stampOf(seen), {
      json: isEarned ? json : undefined,
      size: json.length,
    })
    if (total + json.length > this.#maxBytes) await this.#history.trim(this.#maxBytes)
  }

  /**
   * A write that was under way may have created the database again. A tab that was frozen must not
   * delete the next cluster's.
   */
  #destroy() {
    this.#isDestroyed = true
    this.flush()
      .then(
        async () =>
          (await this.#history.isForeign()) ||
          deleteDatabase(historyName(this.#host.options.cluster)),
      )
      .catch(() => {})
  }
}

/** @type {(seen: Seen) => Stamp} */
const stampOf = ({ index, time, version }) => ({ index, time, version })
