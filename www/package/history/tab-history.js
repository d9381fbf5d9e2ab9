// The history of a cluster of tabs, in IndexedDB.
//
// The rule: it only grows at its end, in transactions that first read where that is. So any tab may
// write, and none writes a row twice.
import { fail } from '../common/errors.js'
import { Database, describeError, historyName } from '../storage/database.js'

/** @import { TabHost } from '../api/host.js' */
/** @import { Row, SavedState, Stamp } from './replay.js' */
/**
 * @typedef {Stamp & { gapAfter: number, total: number }} Saved `total` is the history's at that
 *   point.
 */
/**
 * @typedef {object} HistoryInfo
 * @property {string} incarnation The cluster's. After `destroy()`, another may have its name.
 * @property {Stamp} last The last action or saved state.
 * @property {number} end Nothing is missing up to this index.
 * @property {number} total The size of all rows that were ever written.
 * @property {{ total: number, count: number, size: number }} saved `total` at the last saved state,
 *   the actions since, and the state's last known size.
 */

const STORES = ['about', 'actions', 'states', 'contents']
/** What a row takes besides its JSON, in bytes. */
const OVERHEAD = 100

/**
 * An action as it is stored.
 * @typedef {Omit<Row, 'action' | 'previous'> & { json: string }} Written
 */

export class TabHistory {
  #host
  #flush

  /**
   * @param {TabHost} host
   * @param {() => unknown} [flush] Writes what this tab has not written yet.
   */
  constructor(host, flush) {
    this.#host = host
    this.#flush = flush
  }

  /**
   * Runs a transaction on a connection of its own, because an open one would keep a frozen page's
   * history from being deleted. `use` gets what the history is about, if it is this cluster's, and
   * the results of `read`.
   * @template T
   * @param {IDBTransactionMode} mode
   * @param {(stores: IDBObjectStore[]) => IDBRequest[]} read
   * @param {(about: HistoryInfo | undefined, results: any[], stores: IDBObjectStore[]) => T} use
   * @returns {Promise<T>}
   */
  async #run(mode, read, use) {
    const { options, tabs } = this.#host
    const database = new Database(historyName(options.cluster), 'relaxed', STORES)
    try {
      return await database.run(mode, (stores) => [stores[0].get(0), ...read(stores)], {
        update: ([about, ...results], stores) =>
          use(about?.incarnation === tabs.incarnation ? about : undefined, results, stores),
      })
    } catch (error) {
      throw fail(
        'STORAGE_FAILED',
        `the history cannot be read or written (${describeError(error)})`,
      )
    } finally {
      database.end()
    }
  }

  about() {
    return this.#run(
      'readonly',
      () => [],
      (about) => about,
    )
  }

  /** Whether the stored history is that of another cluster of this name. */
  isForeign() {
    return this.#run(
      'readonly',
      ([abouts]) => [abouts.count()],
      (about, [count]) => !about && count > 0,
    )
  }

  async outline(time = Infinity) {
    await this.#flush?.()
    const outline = await this.#run(
      'readonly',
      ([, , states]) => [states.getAll()],
      (about, [states]) => ({
        states: /** @type {Saved[]} */ (about ? states : []),
        last: about ? { index: about.last.index, time: about.last.time } : null,
      }),
    )
    if (!outline.last || outline.last.time <= time) return outline
    // Times never decrease, so the last action up to this one can be found by bisection.
    const saved = outline.states.findLast((state) => state.time <= time)
    /** @type {{ index: number, time: number } | null} */
    let last = saved ? { index: saved.index, time: saved.time } : null
    for (let [low, high] = [last?.index ?? 0, outline.last.index]; low < high;) {
      const middle = Math.floor((low + high) / 2)
      const [row] = await this.actions({ after: middle, before: high + 1, limit: 1 })
      if (row && row.time <= time) [low, last] = [row.index, { index: row.index, time: row.time }]
      else high = middle
    }
    return { ...outline, last }
  }

  /**
   * @param {{ after?: number, before?: number, limit: number }} window
   * @returns {Promise<Row[]>}
   */
  async actions({ after, before = Infinity, limit }) {
    if (before === Infinity) await this.#flush?.()
    if (before <= (after ?? 0)) return []
    /**
     * @param {IDBKeyRange} range
     * @param {number} count
     */
    const read = (range, count) =>
      this.#run(
        'readonly',
        ([, actions]) => [actions.getAll(range, count)],
        (about, [rows]) => /** @type {(Written & { previous: number })[]} */ (about ? rows : []),
      )
    const range = IDBKeyRange.bound(after ?? 0, before, true, true)
    const rows = await read(
      after === undefined
        ? IDBKeyRange.bound(await this.#startOfLast(range, limit), before, false, true)
        : range,
      limit,
    )
    return rows.map(({ json, ...row }) => ({ ...row, action: JSON.parse(json) }))
  }

  /**
   * The first index of the last `count` actions in a range, or 0 if there are fewer.
   * @param {IDBKeyRange} range
   * @param {number} count
   */
  #startOfLast(range, count) {
    return this.#run(
      'readonly',
      ([, actions]) => [actions.getAllKeys(range)],
      (_, [keys]) => keys.at(-count) ?? 0,
    )
  }

  /**
   * @param {number} index
   * @returns {Promise<string | undefined>}
   */
  state(index) {
    return this.#run(
      'readonly',
      ([, , , contents]) => [contents.get(index)],
      (about, [json]) => about && json,
    )
  }

  /**
   * Appends the rows that are new, and puts late ones into their gaps. Resolves with `undefined` if
   * they do not continue the history.
   * @param {Stamp} from What the first row applies to.
   * @param {Written[]} rows
   * @param {number} [equal] The index of a last moment whose state is known to equal that at
   *   `from`.
   */
  append(from, rows, equal) {
    /** @param {IDBObjectStore[]} stores */
    const read = ([, , states]) => [
      states.getAllKeys(null, 1),
      states.getAll(IDBKeyRange.lowerBound(from.index, true)),
    ]
    return this.#run('readwrite', read, (about, [[first], later], [abouts, actions, states]) => {
      if (
        about?.last.version !== from.version ||
        (from.index > about.end && about.last.index !== equal)
      )
        return undefined
      /**
       * @param {Written} row
       * @param {number} time
       * @param {number} previous
       */
      const put = (row, time, previous) => {
        actions.put({ ...row, time, previous }, row.index)
        about.total += row.json.length + OVERHEAD
        return { index: row.index, time, version: row.version }
      }
      // What was before the first state has been forgotten.
      for (const state of /** @type {Saved[]} */ (later).filter(
        ({ index, gapAfter }) => index > first && gapAfter >= from.index,
      )) {
        for (const row of rows)
          if (row.index > state.gapAfter && row.index <= state.index)
            state.gapAfter = put(row, state.time, state.gapAfter).index
        states.put(
          rows.some(({ index }) => index >= state.index) ? { ...state, gapAfter: 0 } : state,
          state.index,
        )
      }
      const news = rows.filter(({ index }) => index > about.end)
      for (const row of news)
        about.last = put(row, Math.max(row.time, about.last.time), about.last.index)
      about.saved.count += news.length
      abouts.put({ ...about, end: Math.max(about.end, from.index, about.last.index) }, 0)
      return { about, hasWritten: news.length > 0 }
    })
  }

  /**
   * Saves a state: as the new end, after a gap or a new app version, or else beside the last
   * action. Without `json`, only notes its size.
   * @param {Stamp} at
   * @param {{ json?: string, size: number }} state
   */
  save(at, { json, size }) {
    return this.#run(
      'readwrite',
      () => [],
      (about, _, stores) => {
        const [abouts, , states, contents] = stores
        if (!about) for (const store of stores) store.clear()
        const isNew = at.index > (about?.end ?? -1)
        if (about && (at.version < about.last.version || (!isNew && at.index !== about.last.index)))
          return
        if (json === undefined)
          return void (about && abouts.put({ ...about, saved: { ...about.saved, size } }, 0))
        const last = {
          ...at,
          time: isNew ? Math.max(at.time, about?.last.time ?? 0) : about?.last.time,
        }
        const [before, total] = [about?.total ?? 0, (about?.total ?? 0) + size + OVERHEAD]
        states.put(
          {
            ...last,
            total: before,
            gapAfter: isNew && about?.last.version === at.version ? about.last.index : 0,
          },
          at.index,
        )
        contents.put(json, at.index)
        abouts.put(
          {
            incarnation: this.#host.tabs.incarnation,
            last,
            end: Math.max(about?.end ?? 0, at.index),
            total,
            saved: { total, count: 0, size },
          },
          0,
        )
      },
    )
  }

  /**
   * Deletes the oldest part while the history is too large. What stays begins with a saved state.
   * @param {number} maxBytes
   */
  trim(maxBytes) {
    return this.#run(
      'readwrite',
      ([, , states]) => [states.getAll()],
      (about, [states], [, ...stores]) => {
        /** @type {Saved[]} */
        const saved = states
        const first =
          about && (saved.find((state) => about.total - state.total <= maxBytes) ?? saved.at(-1))
        if (first)
          for (const store of stores) store.delete(IDBKeyRange.upperBound(first.index, true))
      },
    )
  }

  /**
   * Saves the state of the oldest moment that stays, so that it can still be shown.
   * @param {number} before
   * @param {SavedState | undefined} kept
   */
  async forget(before, kept) {
    await this.#run(
      'readwrite',
      ([, , states]) => [states.getAll()],
      (about, [saved], [, ...stores]) => {
        const [, states, contents] = stores
        const earlier = /** @type {Saved[]} */ (saved).findLast((state) => state.index < before)
        if (!about || !earlier) return
        for (const store of stores) store.delete(IDBKeyRange.upperBound(before, true))
        if (!kept) return
        const { index, time, version, json } = kept
        states.put({ index, time, version, gapAfter: 0, total: earlier.total }, index)
        contents.put(json, index)
      },
    )
  }
}
