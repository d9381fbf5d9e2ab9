// Shares the order of an object's keys. A new key goes last, so only another order needs an edit.
import { countSame, keysOf } from '../../common/difference.js'
import { placesOf } from '../data/order.js'
import { isIndex } from '../data/rows.js'
import { isLocal } from '../data/scope.js'
import { META, isSameList, own } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/** @import { Cell } from './cell.js' */
/** @import { Draft } from './draft.js' */
/** @import { Edit, Keys } from './operations.js' */

/**
 * The moves that give an object the order `wanted`, after the keys `added` have been appended to
 * those that it has `kept`.
 * @type {(kept: string[], added: string[], wanted: string[]) => Keys['places']}
 */
const movesTo = (...lists) => {
  const [kept, added, wanted] = lists.map((keys) => keys.filter((key) => !isIndex(key)))
  return isSameList([...kept, ...added], wanted) ? [] : placesOf(kept, wanted)
}

/**
 * The moves that must follow the edits of an object's properties. A document lists its top-level keys
 * in the order of `initial`.
 * @type {(before: any, after: any, changed: Set<string>, scope: Scope) => Keys['places']}
 */
export const keyMoves = (before, after, changed, scope) => {
  if (scope.rule === META) return []
  const [old, keys] = [keysOf(before), keysOf(after)]
  const added = new Set()
  for (const key of changed) if (own(before, key) === undefined) added.add(key)
  if (added.size === 0 && isSameList(old, keys)) return []
  const kept = []
  for (const key of old)
    if (!changed.has(key) || (!added.has(key) && after[key] !== undefined)) kept.push(key)
  if (isSameList([...kept, ...added], keys)) return []
  /** @param {string[]} list */
  const shared = (list) =>
    list.filter((key) => own(after, key) !== undefined && !isLocal(scope, key))
  return movesTo(shared(kept), shared([...added]), shared(keys))
}

/**
 * Two lists of keys, of whose common start and end only one key each is left. They need the same moves.
 * @type {(a: string[], b: string[]) => string[][]}
 */
const aroundChanges = (a, b) => {
  const shorter = Math.min(a.length, b.length)
  const front = countSame(a, 0, b, 0, shorter, 1)
  const back = countSame(a, a.length - 1, b, b.length - 1, shorter - front, -1)
  return [a, b].map((keys) => keys.slice(Math.max(0, front - 1), keys.length - back + 1))
}

/** Makes an undo restore the order of each object whose keys a change has deleted or moved. */
export class OrderInverses {
  /** @type {Map<Cell, { inverse: Keys, wanted: string[], deleted: string[] }>} */
  #objects = new Map()

  /**
   * Call this before each edit. For an object's first one, it returns an inverse without places.
   * @type {(edit: Edit, draft: Draft) => Keys[]}
   */
  note(edit, draft) {
    const key = edit.op === 'set' && edit.value === undefined && edit.path.at(-1)
    const isDeletion = typeof key === 'string'
    if (!isDeletion && edit.op !== 'keys') return []
    const cell = draft.find(edit.path)
    const object = isDeletion ? cell?.parent : cell
    if (!object?.isObject || object.scope.rule === META) return []
    const known = this.#objects.get(object)
    const entry = known ?? {
      inverse: /** @type {Keys} */ ({ op: 'keys', path: object.path, places: [] }),
      wanted: keysOf(object.value),
      deleted: /** @type {string[]} */ ([]),
    }
    this.#objects.set(object, entry)
    if (isDeletion) entry.deleted.push(key)
    return known ? [] : [entry.inverse]
  }

  /** Fills in the places, once all edits are applied. */
  finish() {
    for (const [{ value, isObject }, { inverse, wanted: all, deleted }] of this.#objects) {
      const [wanted, keys] = aroundChanges(all, isObject ? keysOf(value) : [])
      const old = new Set(wanted)
      const kept = keys.filter((key) => old.has(key))
      const restored = deleted.filter((key) => old.has(key) && own(value, key) === undefined)
      inverse.places = movesTo(kept, restored.reverse(), wanted)
    }
  }
}
