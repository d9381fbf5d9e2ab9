// Computes past states from what a room's relay or the browser has kept.
//
// The rule: a result is exactly the state that the nodes had at its index, unless the reducer has
// changed (exactness.js). So it has the shape of its own app version, and only a state that is shown is
// migrated. A replay stops before an action whose predecessor is missing, or that needs the reducer of
// an older version. The changes of documents and of `sync` need no reducer.
import { fail } from '../common/errors.js'
import { afterOthers } from '../common/schedule.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { Performer } from '../types/index.js' */

/** @typedef {{ index: number, time: number, version: number }} Stamp */
/**
 * @typedef {Stamp & {
 *   previous: number,
 *   performer: Performer | null,
 *   action: unknown,
 *   isExact?: boolean,
 * }} Row
 *   An action. It applies to the state at `previous`.
 */
/**
 * @typedef {{
 *   states: (Stamp & { gapAfter: number })[],
 *   last: { index: number, time: number } | null,
 * }} Outline
 */
/**
 * @typedef {Stamp & { state: unknown, json?: string, isSubstitute?: boolean }} Place
 *   A state in the shape of its version. `json` is that of an older version's saved state, which this
 *   version's `serialize` may not accept. `isSubstitute` says that the replay has stopped early.
 */
/** @typedef {Stamp & { json: string }} SavedState */
/**
 * @typedef {object} Source
 * @property {(time?: number) => Promise<Outline>} outline The saved states, and the last moment up
 *   to a time.
 * @property {(
 *   window: { after?: number, before?: number, limit: number },
 * ) => Promise<Row[]>} actions
 *   Oldest first: the first ones `after`, or the last ones.
 * @property {(index: number) => Promise<string | undefined>} state The JSON of a saved state,
 *   unless it has been deleted.
 * @property {(before: number, kept: SavedState | undefined) => Promise<unknown>} forget
 *   `kept` is the oldest moment that stays. If no action stays, it is the last moment.
 */

/** How many actions are fetched at once. */
const PAGE = 1000
/** How long the reducer runs before the page may paint, in ms. */
const SLICE = 10
/** A replay keeps the state that it has after so many actions. */
const STRIDE = 250
/** How many such states, and how many pages of actions, stay in memory. */
const [MAX_PLACES, MAX_PAGES] = [100, 20]

/**
 * Makes an item the newest of a list with a limit.
 * @type {<T>(list: Set<T>, item: T, max: number) => T}
 */
const touch = (list, item, max) => {
  list.delete(item)
  if (list.add(item).size > max) list.delete([...list][0])
  return item
}

export class Replay {
  #machine
  #version
  #source
  /** @type {Outline} */
  #outline = { states: [], last: null }
  /** @type {Set<Place>} */
  #places = new Set()
  /**
   * The last result, from which playing continues.
   * @type {Place | undefined}
   */
  #latest
  /** @type {Set<{ after: number, rows: Row[] }>} */
  #pages = new Set()

  /**
   * @param {NodeHost} host
   * @param {Source} source
   */
  constructor({ machine, options }, source) {
    this.#machine = machine
    this.#version = options.version ?? 1
    this.#source = source
  }

  get outline() {
    return this.#outline
  }

  async refresh() {
    return (this.#outline = await this.#source.outline())
  }

  /**
   * The last moment up to an index, or else the first one. `undefined` if there is none, or once it
   * is not wanted any more.
   * @param {number} index
   * @returns {Promise<Place | undefined>}
   */
  async to(index, isWanted = () => true) {
    const { states, last } =
      index <= (this.#outline.last?.index ?? -1) ? this.#outline : await this.refresh()
    const saved = states.findLast((state) => state.index <= index) ?? states[0]
    if (!saved || !last) return undefined
    const target = Math.max(saved.index, Math.min(index, last.index))
    let place = this.#nearest(saved.index, target) ?? (await this.#load(saved))
    if (!place)
      return (await this.refresh()).states.some((state) => state.index === saved.index)
        ? undefined
        : this.to(index, isWanted)
    let [count, pauseAt] = [0, performance.now() + SLICE]
    for await (const rows of this.#rowsAfter(place.index, target)) {
      for (const row of rows) {
        if (row.index > target) return (this.#latest = place)
        const next = this.#step(place, row)
        if (!next) return { ...(this.#latest = place), isSubstitute: true }
        place = next
        if (++count % STRIDE === 0) touch(this.#places, place, MAX_PLACES)
        if (performance.now() < pauseAt) continue
        await new Promise((resolve) => afterOthers(() => resolve(undefined)))
        if (!isWanted()) return undefined
        pauseAt = performance.now() + SLICE
      }
    }
    return (this.#latest = place)
  }

  /**
   * The moment of a saved state, computed from the saved state before it.
   * @param {number} index
   * @returns {Promise<Place | undefined>}
   */
  async into(index) {
    const place = await this.to(index - 1)
    if (!place) return undefined
    const [row] = await this.#page(place.index, index)
    return row?.index === index ? { ...place, state: this.#reduce(place.state, row) } : place
  }

  /** @param {{ version: number }} stamp */
  isOld({ version }) {
    return version < this.#version
  }

  /**
   * A place's state in this version's shape.
   * @param {Place} place
   */
  migrated(place) {
    if (!this.isOld(place)) return place.state
    const machine = this.#machine
    try {
      // `migrate` may mutate its argument, and later replays continue from the place.
      const copy = machine.load(this.jsonOf(place), true)
      // Carrying the keys of items over takes most of a migration's time, and only edits need them.
      const data = machine.hooks.withoutMerge?.(copy) ?? copy
      return machine.load(machine.migrate(data, place.version), false)
    } catch (/** @type {any} */ cause) {
      const why = `this moment cannot be migrated from version ${place.version}`
      throw Object.assign(fail('MIGRATION_FAILED', `${why}: ${cause?.message ?? cause}`), { cause })
    }
  }

  /** @param {Place} place */
  jsonOf({ json, state }) {
    return json ?? this.#machine.save(state)
  }

  /**
   * The newest known state between two indexes. A reducer that mutates has changed them all.
   * @param {number} from
   * @param {number} to
   */
  #nearest(from, to) {
    if (this.#machine.mutates) this.#pages.clear()
    const known = this.#machine.mutates ? [] : [...this.#places, this.#latest]
    const best = known.reduce(
      (best, place) =>
        place && place.index <= to && place.index >= (best?.index ?? from) ? place : best,
      undefined,
    )
    return best && this.#places.has(best) ? touch(this.#places, best, MAX_PLACES) : best
  }

  /**
   * @param {Stamp} saved
   * @returns {Promise<Place | undefined>}
   */
  async #load({ index, time, version }) {
    if (version > this.#version)
      throw fail(
        'OUTDATED',
        `this moment needs version ${version} of the app, and this is version ${this.#version}: reload`,
      )
    const json = await this.#source.state(index)
    if (json === undefined) return undefined
    const isOld = version < this.#version
    const state = this.#machine.load(json, isOld)
    return touch(this.#places, { index, time, version, state, ...(isOld && { json }) }, MAX_PLACES)
  }

  /**
   * The place after an action, unless this build cannot compute it.
   * @type {(place: Place, row: Row) => Place | undefined}
   */
  #step(place, row) {
    const { index, time, version, previous, action } = row
    if (previous > place.index || version !== place.version) return undefined
    if (!this.isOld(row)) return { index, time, version, state: this.#reduce(place.state, row) }
    if (!this.#machine.hooks.isChange?.(action)) return undefined
    try {
      const state = this.#machine.replay(place.state, action, version, false)
      return { index, time, version, state }
    } catch {
      // The judge has applied the change, so it is this version's `serialize` that fails.
      return undefined
    }
  }

  /**
   * @param {unknown} state
   * @param {Row} row
   */
  #reduce(state, { action, isExact }) {
    try {
      return this.#machine.reduce(state, action, isExact)
    } catch {
      // The nodes have kept their state too.
      return state
    }
  }

  /**
   * Yields the actions after an index in pages, until one reaches `target`. The next is fetched
   * meanwhile.
   * @param {number} after
   * @param {number} target
   */
  async *#rowsAfter(after, target) {
    for (let next = after < target && this.#page(after, target); next;) {
      const rows = await next
      const last = rows.at(-1)?.index ?? target
      next = last < target && this.#page(last, target)
      // A replay that stops does not wait for it.
      if (next) next.catch(() => {})
      yield rows
    }
  }

  /**
   * Some of the actions after an index.
   * @param {number} after
   * @param {number} target
   */
  async #page(after, target) {
    const known = [...this.#pages].find(
      (page) => page.after <= after && after < page.rows[page.rows.length - 1].index,
    )
    const page = known ?? {
      after,
      rows: await this.#source.actions({
        after,
        before: (this.#outline.last?.index ?? target) + 1,
        limit: PAGE,
      }),
    }
    return page.rows.length === 0
      ? []
      : touch(this.#pages, page, MAX_PAGES).rows.filter((row) => row.index > after)
  }
}
