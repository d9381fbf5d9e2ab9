// Finds the values that `migrate` generates, with a clock, a random number or an item's position.
// They say nothing about an edit, so they are masked.
import { isId } from '../data/scope.js'
import { isContainer, isPlain, isSameKind } from '../data/values.js'

/** @import { Slices } from '../data/values.js' */
/**
 * @typedef {object} Migration What the runs on all states have in common.
 * @property {(json: string) => Slices} run Returns new values for the synced paths, by name.
 * @property {string[]} idNames
 * @property {number} sameRuns How many runs have given the same result as the first run on their
 *   state. It is -Infinity once a run has differed.
 */

export const MASK = '\0'
/**
 * A state is migrated until this many runs in a row have found no new property that varies. A
 * random boolean is then mistaken for an edit's effect less than once in a million times.
 */
const QUIET_RUNS = 10
const MAX_RUNS = 100
/** After this many runs without any difference, `migrate` counts as deterministic. */
const TRUSTED_RUNS = 50

const unpredictable = () => new Error('`migrate` arranges the data differently each time')

/**
 * The strings, keys and ids in a state.
 * @type {(value: any, idNames: string[], found?: Set<unknown>) => Set<unknown>}
 */
const namesIn = (value, idNames, found = new Set()) => {
  for (const [key, part] of Object.entries(value)) {
    if (!Array.isArray(value)) found.add(key)
    if (isContainer(part)) namesIn(part, idNames, found)
    else if (typeof part === 'string' || idNames.includes(key)) found.add(part)
  }
  return found
}

/** The runs of `migrate` on one state. */
export class MigrationRuns {
  #json
  #migration
  #oldNames
  #quietRuns = 0
  /** Whether a string or id from the old state has been in different places in two runs. */
  #movesText = false
  /** Whether all runs have had the same strings and ids from the old state, wherever they were. */
  #keepsText = true
  /**
   * The values that have varied, by the name of their property.
   * @type {Map<string, Set<unknown>>}
   */
  varied = new Map()
  /**
   * The ids in `first` that vary between runs. The room's own migration has generated different
   * ones.
   */
  randomIds = new Set()
  /**
   * The ids of the items in lists to which `migrate` has added ids. They may depend on an item's
   * position.
   */
  derivedIds = new Set()

  /**
   * @param {Slices} state Without its bookkeeping.
   * @param {Migration} migration
   */
  constructor(state, migration) {
    this.#json = JSON.stringify(state)
    this.#migration = migration
    this.#oldNames = namesIn(state, migration.idNames)
    this.first = migration.run(this.#json)
    /** A copy of `first`, with `MASK` in place of each generated value. */
    this.masked = JSON.parse(JSON.stringify(this.first))
    this.#maskNewIds(this.masked)
  }

  /** Migrates again, at least once, until the masks are complete. Throws if they cannot be. */
  repeat() {
    for (let runs = 0; runs === 0 || !this.#isQuiet; runs++) {
      if (runs === MAX_RUNS) throw unpredictable()
      /** @type {[unknown[], unknown[]]} */
      const texts = [[], []]
      this.#quietRuns++
      this.#migration.sameRuns++
      this.#compare(this.masked, this.first, this.#migration.run(this.#json), texts)
      this.#movesText ||= texts[0].length > 0
      this.#keepsText &&= `${texts[0].sort()}` === `${texts[1].sort()}`
    }
    // In a shuffled list, equal positions do not mean the same item.
    if (this.#movesText && this.#keepsText) throw unpredictable()
  }

  /**
   * Whether each list in `value` has the items that it has in this state, in the same order.
   * @type {(value: any, masked?: any) => boolean}
   */
  hasSameItems(value, masked = this.masked) {
    if (Array.isArray(masked) && masked.length !== value.length) return false
    return Object.entries(masked).every(([key, part]) => {
      if (isContainer(part))
        return isSameKind(part, value[key]) && this.hasSameItems(value[key], part)
      const isKnownId = this.#migration.idNames.includes(key) && this.#oldNames.has(part)
      return !isKnownId || part === value[key]
    })
  }

  get isRepeated() {
    return this.#quietRuns > 0
  }

  get #isQuiet() {
    return this.#quietRuns >= QUIET_RUNS || this.#migration.sameRuns >= TRUSTED_RUNS
  }

  /** @param {any} value */
  #maskNewIds(value) {
    for (const name of Array.isArray(value) ? this.#migration.idNames : []) {
      /** @type {Slices[]} */
      const items = value.filter((/** @type {any} */ item) => isPlain(item) && isId(item[name]))
      if (items.every((item) => this.#oldNames.has(item[name]))) continue
      for (const item of items) {
        this.derivedIds.add(item[name])
        item[name] = MASK
      }
    }
    for (const part of Object.values(value)) if (isContainer(part)) this.#maskNewIds(part)
  }

  /** @type {(masked: any, first: any, other: any, texts: [unknown[], unknown[]]) => void} */
  #compare(masked, first, other, texts) {
    const keys = Object.keys(first ?? {})
    if (!isSameKind(first, other) || keys.length !== Object.keys(other).length)
      throw unpredictable()
    for (const key of keys) {
      const values = [first[key], other[key]]
      if (values[0] === values[1]) continue
      if (values.some(isContainer)) {
        this.#compare(masked[key], first[key], other[key], texts)
        continue
      }
      if (Array.isArray(first) || other[key] === undefined) throw unpredictable()
      if (masked[key] !== MASK) this.#quietRuns = 0
      masked[key] = MASK
      this.#migration.sameRuns = -Infinity
      this.varied.set(key, (this.varied.get(key) ?? new Set()).add(values[0]).add(values[1]))
      if (this.#migration.idNames.includes(key)) this.randomIds.add(first[key])
      values.forEach((value, i) => this.#oldNames.has(value) && texts[i].push(value))
    }
  }
}
