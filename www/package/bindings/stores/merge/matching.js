// Decides which item of a list before a change is which item after it.
//
// Only the page that made the change runs this, and the log has the result. So it is not a format.
// References alone would not do, because many reducers copy deeply.
import { enterItem, idOf, isEqual, toShared } from '../data/scope.js'
import { isContainer } from '../data/values.js'
import { canonical } from './identity.js'
import { SAMPLE, similarPairs } from './similarity.js'

/** @import { Scope } from '../data/scope.js' */
/** @typedef {(i: number, j: number) => boolean} MayGuess Whether position may pair two items. */

const NONE = -1

class Matching {
  #before
  #after
  #scope
  #mayGuess
  #isTaken
  #count = 0
  /** @type {number[][]} */
  #unpaired = [[], []]

  /**
   * @param {unknown[]} before
   * @param {unknown[]} after
   * @param {Scope} scope
   * @param {MayGuess} mayGuess
   */
  constructor(before, after, scope, mayGuess) {
    this.#mayGuess = mayGuess
    this.#before = before
    this.#after = after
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

  /** @param {unknown} item */
  #shared(item) {
    return toShared(item, enterItem(this.#scope, item, '*'))
  }

  /** @type {(a: unknown, b: unknown) => boolean} */
  #isEqual = (a, b) => isEqual(a, b, enterItem(this.#scope, a, '*'))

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

  /** Pairs equal items from both ends, and in the same place if the length has not changed. */
  equalEnds() {
    const [old, now] = this.#left()
    const count = Math.min(old.length, now.length)
    /** @type {(i: number, j: number) => boolean} */
    const tryPair = (i, j) => {
      const isPair = this.#isEqual(this.#before[i], this.#after[j])
      if (isPair) this.#pair(i, j)
      return isPair
    }
    if (old.length === now.length) return old.forEach((i, k) => tryPair(i, now[k]))
    let front = 0
    while (front < count && tryPair(old[front], now[front])) front++
    let back = 1
    while (front + back <= count && tryPair(old[old.length - back], now[now.length - back])) back++
  }

  /**
   * Pairs the items that have the same key, in their order.
   * @param {(item: unknown) => unknown} keyOf
   * @param {boolean} [isUniqueOnly]
   */
  #byKey(keyOf, isUniqueOnly) {
    const [old, now] = this.#left()
    /** @type {(indexes: number[], list: unknown[]) => Map<unknown, number[]>} */
    const group = (indexes, list) => {
      const groups = new Map()
      for (const index of indexes) {
        const key = keyOf(list[index])
        if (groups.has(key)) groups.get(key).push(index)
        else if (key !== undefined) groups.set(key, [index])
      }
      return groups
    }
    const sources = group(old, this.#before)
    for (const [key, targets] of group(now, this.#after)) {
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
    this.#byKey((item) => canonical(this.#shared(item)))
  }

  /**
   * Pairs an item with one that has most of its content, or some of it between the same neighbors.
   * It has been edited while the list has changed, or has been given an id.
   */
  bySimilarity() {
    let [oldAnchor, newAnchor] = [NONE, NONE]
    const oldGaps = this.#before.map((_, i) => (oldAnchor = this.#isTaken[i] ? i : oldAnchor))
    const newGaps = this.sources.map((i) => (newAnchor = i === NONE ? newAnchor : i))
    const [old, now] = this.#left()
    const pairs = similarPairs(
      old.map((i) => this.#shared(this.#before[i])),
      now.map((j) => this.#shared(this.#after[j])),
      this.#before
        .filter((_, i) => this.#isTaken[i])
        .slice(0, SAMPLE)
        .map((item) => this.#shared(item)),
    )
    for (const { from, to, isMost } of pairs) {
      const [i, j] = [old[from], now[to]]
      const id = idOf(this.#before[i], this.#scope)
      const mayBeSame = id === undefined || id === idOf(this.#after[j], this.#scope)
      const isFree = !this.#isTaken[i] && this.sources[j] === NONE
      if (!mayBeSame || !isFree) continue
      if (isMost || (oldGaps[i] === newGaps[j] && this.#mayGuess(i, j))) this.#pair(i, j)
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
          if (this.#isTaken[i] === 0 && this.#mayGuess(i, j)) this.#pair(i, j)
        }
        if (sources[j] !== NONE) i = sources[j] + step
      }
    }
  }
}

/**
 * For each item of `after`, its index in `before`, or -1 if it is new.
 * @type {(before: unknown[], after: unknown[], scope: Scope, mayGuess: MayGuess) => Int32Array}
 */
export const matchItems = (before, after, scope, mayGuess) => {
  const matching = new Matching(before, after, scope, mayGuess)
  const passes = [
    () => matching.identicalEnds(),
    // References tell which of two equal rows is gone. If none is, equal rows have not swapped.
    () => before.length !== after.length && matching.byReference(),
    () => matching.byId(true),
    () => matching.equalEnds(),
    // The usual edit of one item. The next passes would serialize it, however large it is.
    () => matching.hasOnePairLeft && matching.byPosition(),
    () => matching.byReference(),
    () => matching.byContent(),
    () => matching.bySimilarity(),
    () => matching.byId(false),
    () => matching.byPosition(),
  ]
  for (const pass of passes) if (!matching.isDone) pass()
  return matching.sources
}
