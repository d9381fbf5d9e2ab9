// Decides which item of a list before a change is which item after it.
//
// Only the page that made the change runs this, and the log has the result. So it is not a format.
// References alone would not do, because many reducers copy deeply.
import { idOf, isEqualItem, toSharedItem } from '../data/scope.js'
import { groupBy, isContainer, isEmpty, isPlain, map } from '../data/values.js'
import { canonical } from './identity.js'
import { isFlag } from './slots.js'
import { longestOf, pairByUniqueValue, pairShifted, valuesOf } from '../data/unique-values.js'

/** @import { Scope } from '../data/scope.js' */
/**
 * @typedef {() => (number | undefined)[]} Trace For each item, what comparing the change's
 *   dispatches one by one has found: its old index, -1 if it is new, or `undefined` if that is
 *   unknown.
 */

const NONE = -1

/** @type {(value: unknown) => unknown} */
const withoutFlags = (value) =>
  isPlain(value) ? map(value, (part) => (isFlag(part) ? undefined : withoutFlags(part))) : value

class Matching {
  #before
  #after
  #scope
  /** @type {ReturnType<Trace>} */
  #traced = []
  #isTaken
  #count = 0
  /** @type {number[][]} */
  #unpaired = [[], []]

  /**
   * @param {unknown[]} before
   * @param {unknown[]} after
   * @param {Scope} scope
   */
  constructor(before, after, scope) {
    // V8 reads a frozen list slowly.
    this.#before = [...before]
    this.#after = [...after]
    this.#scope = scope
    this.#isTaken = new Uint8Array(before.length)
    /** For each item after the change, its index before. */
    this.sources = new Int32Array(after.length).fill(NONE)
  }

  get isDone() {
    return this.#count === Math.min(this.#before.length, this.#after.length)
  }

  get hasOnePairLeft() {
    return this.#before.length === this.#count + 1 && this.#after.length === this.#count + 1
  }

  /** @type {(i: number, j: number) => void} */
  #pair(i, j) {
    this.#isTaken[i] = 1
    this.sources[j] = i
    this.#count++
  }

  /** The indexes that have no partner yet, before and after. */
  #left() {
    this.#unpaired = [
      this.#unpaired[0].filter((i) => !this.#isTaken[i]),
      this.#unpaired[1].filter((j) => this.sources[j] === NONE),
    ]
    return this.#unpaired
  }

  /** Pairs what has not changed at both ends. Usually that is all but one item. It runs first. */
  identicalEnds() {
    const [before, after] = [this.#before, this.#after]
    let front = 0
    for (; !this.isDone && before[front] === after[front]; front++) this.#pair(front, front)
    let [i, j] = [before.length - 1, after.length - 1]
    while (!this.isDone && before[i] === after[j]) this.#pair(i--, j--)
    this.#unpaired = [i, j].map((last) =>
      Array.from({ length: last + 1 - front }, (_, k) => front + k),
    )
  }

  /**
   * Pairs equal items from both ends. It then pairs the items in between if all have shifted by one
   * place, or else those that are equal in place.
   */
  equalEnds() {
    /** @type {(i: number, j: number) => boolean} */
    const isPair = (i, j) => isEqualItem(this.#before[i], this.#after[j], this.#scope)
    for (const isFront of [true, false]) {
      const [old, now] = this.#left().map((indexes) => (isFront ? indexes : [...indexes].reverse()))
      for (let k = 0; !this.isDone && isPair(old[k], now[k]); k++) this.#pair(old[k], now[k])
    }
    const [old, now] = this.#left()
    if (old.length !== now.length || old.length < 2) return
    /** @param {number} by */
    const shifted = (by) => old.flatMap((i, k) => (k + by in now ? [[i, now[k + by]]] : []))
    const pairs =
      [shifted(-1), shifted(1)].find((pairs) => pairs.every(([i, j]) => isPair(i, j))) ??
      shifted(0).filter(([i, j]) => isPair(i, j))
    for (const [i, j] of pairs) this.#pair(i, j)
  }

  /** @param {ReturnType<Trace>} traced */
  byTrace(traced) {
    this.#traced = traced
    for (const j of this.#left()[1]) {
      const i = traced[j] ?? NONE
      if (i !== NONE && !this.#isTaken[i]) this.#pair(i, j)
    }
  }

  /**
   * Pairs the items that have the same key, in their order.
   * @param {(item: unknown) => unknown} keyOf
   * @param {boolean} [isUniqueOnly]
   */
  #byKey(keyOf, isUniqueOnly) {
    const [old, now] = this.#left()
    const sources = groupBy(old, (i) => keyOf(this.#before[i]))
    sources.delete(undefined)
    for (const [key, targets] of groupBy(now, (j) => keyOf(this.#after[j]))) {
      const found = sources.get(key) ?? []
      if (isUniqueOnly && found.length + targets.length > 2) continue
      found.slice(0, targets.length).forEach((i, k) => this.#pair(i, targets[k]))
    }
  }

  byReference() {
    this.#byKey((item) => (isContainer(item) ? item : undefined), true)
  }

  /** @param {boolean} isUniqueOnly */
  byId(isUniqueOnly) {
    this.#byKey((item) => idOf(item, this.#scope), isUniqueOnly)
  }

  byContent() {
    this.#byKey((item) => canonical(toSharedItem(item, this.#scope)))
  }

  /** Ignores booleans and `null`, because an item that is ticked off often moves as well. */
  byContentWithoutFlags() {
    this.#byKey((item) => {
      const content = withoutFlags(toSharedItem(item, this.#scope))
      return isEmpty(content) ? undefined : canonical(content)
    }, true)
  }

  /**
   * The unpaired items that share a value which no other item of the list has.
   * @param {'string' | 'number'} type
   */
  #withUniqueValue(type) {
    const [old, now] = this.#left()
    /** @param {unknown} item */
    const read = (item) => valuesOf(toSharedItem(item, this.#scope), type)
    const oldValues = old.map((i) => read(this.#before[i]))
    const newValues = now.map((j) => read(this.#after[j]))
    // If every item may have been edited in place, assume a reorder only if unique values pair more
    // than half of the items.
    const isInPlace = old.length === now.length && old.every((i, k) => i === now[k])
    const candidates = pairByUniqueValue(oldValues, newValues, [])
    const isReordered = candidates.some(({ from, to }) => from !== to)
    const hasIds = now.some((j) => idOf(this.#after[j], this.#scope) !== undefined)
    if (isInPlace && !hasIds && !(isReordered && candidates.length > old.length / 2)) return []
    const others = this.#before.filter((_, i) => this.#isTaken[i]).map(read)
    const shifted =
      old.length === now.length ? undefined : pairShifted(oldValues, newValues, others)
    return (shifted ?? pairByUniqueValue(oldValues, newValues, others)).map(({ from, to }) => ({
      i: old[from],
      j: now[to],
      keepsTitle: type === 'string' && newValues[to].has(longestOf(oldValues[from])),
    }))
  }

  /**
   * Uses unique values to pair the items between the same neighbors. An item is also paired across
   * a move if its longest text is unchanged. A move from one end to the other does not count,
   * because a capped feed changes that way.
   * @param {'string' | 'number'} type
   */
  byUniqueValue(type) {
    // A gap is a run of unpaired items. It is identified by the old index of the paired item before
    // it.
    let [oldGap, newGap] = [NONE, NONE]
    const oldGaps = this.#before.map((_, i) => (oldGap = this.#isTaken[i] ? i : oldGap))
    const newGaps = this.sources.map((i) => (newGap = i === NONE ? newGap : i))
    for (const { i, j, keepsTitle } of this.#withUniqueValue(type)) {
      const id = idOf(this.#before[i], this.#scope)
      if (id !== undefined && id !== idOf(this.#after[j], this.#scope)) continue
      const [from, to] = [oldGaps[i], newGaps[j]]
      const wraps = (from === NONE && to === newGap) || (from === oldGap && to === NONE)
      const isSame = from === to ? keepsTitle || this.#traced[j] !== NONE : keepsTitle && !wraps
      if (isSame) this.#pair(i, j)
    }
  }

  /** Pairs items without an id that follow the same neighbor, or else precede the same. */
  byPosition() {
    const [before, after, { sources }] = [this.#before, this.#after, this]
    /** @param {unknown} item */
    const hasId = (item) => idOf(item, this.#scope) !== undefined
    for (const step of [1, -1]) {
      let i = step > 0 ? 0 : before.length - 1
      for (let j = step > 0 ? 0 : after.length - 1; j >= 0 && j < after.length; j += step) {
        if (sources[j] === NONE && !hasId(after[j])) {
          while (this.#isTaken[i] === 0 && hasId(before[i])) i += step
          if (this.#isTaken[i] === 0 && this.#traced[j] !== NONE) this.#pair(i, j)
        }
        if (sources[j] !== NONE) i = sources[j] + step
      }
    }
  }
}

/**
 * For each item of `after`, its index in `before`, or -1 if it is new.
 * @type {(before: unknown[], after: unknown[], scope: Scope, trace?: Trace) => Int32Array}
 */
export const matchItems = (before, after, scope, trace) => {
  const matching = new Matching(before, after, scope)
  const passes = [
    () => matching.identicalEnds(),
    // If the length has changed, references tell which of two equal rows was removed or added.
    // Otherwise they come later, so that equal rows are not taken for a swap.
    () => before.length !== after.length && matching.byReference(),
    () => matching.byId(true),
    () => matching.equalEnds(),
    () => trace && matching.byTrace(trace()),
    // The usual case: one item was edited. The later passes would serialize it, however large it
    // is.
    () => matching.hasOnePairLeft && matching.byPosition(),
    () => matching.byReference(),
    () => matching.byContent(),
    () => matching.byContentWithoutFlags(),
    () => matching.byUniqueValue('string'),
    // Numbers coincide often, so they count only where position cannot decide.
    () => before.length !== after.length && matching.byUniqueValue('number'),
    () => matching.byId(false),
    () => matching.byPosition(),
  ]
  for (const pass of passes) if (!matching.isDone) pass()
  return matching.sources
}
