// How an undo history inverts and folds the changes of a document or store.
import { withTraits } from '../../common/builtin.js'
import { withoutCopy } from '../../common/listeners.js'
import { isTable } from '../../common/tables.js'
import { CHANGE, UNDO, hasEdits, jsonBytes } from '../data/change.js'
import { foldUndos } from '../merge/fold-undos.js'
import { undoOf } from '../merge/merge-state.js'
import { joinSets } from '../merge/set-runs.js'
import { splitUndo } from '../merge/split-undo.js'
import { textEditsIn } from '../merge/text-edits.js'
import { TextUndo } from '../merge/text-undo.js'
import { withoutNeighbors } from '../merge/undo-places.js'

/** @import { Inverter } from '../../common/builtin.js' */
/** @import { Slices } from '../data/values.js' */
/** @typedef {['dispatch', [any]]} Inverse */

/** @type {(action: any, before: Slices) => Inverse | null} */
const invert = (action, before) => {
  const inverse = hasEdits(action) && undoOf(action, before)
  return inverse ? ['dispatch', [inverse]] : null
}

/** An undo step keeps a state of fewer values than this, instead of computing its inverse at once. */
const MAX_KEPT = 5000
/** @type {WeakMap<object, number>} */
const sizes = new WeakMap()

/**
 * The number of values in some JSON, where 16 characters count as one. It stops at `MAX_KEPT`.
 * @type {(json: object) => number}
 */
const sizeOf = (json) => {
  if (isTable(json)) return Infinity
  let size = 1
  for (const part of Array.isArray(json) ? json : Object.values(json)) {
    if (typeof part === 'object' && part) size += sizes.get(part) ?? sizeOf(part)
    else size += 1 + (typeof part === 'string' ? part.length / 16 : 0)
    if (size > MAX_KEPT) break
  }
  sizes.set(json, size)
  return size
}

/** @type {(committed: () => Slices) => Inverter} */
const createInverter = (committed) => {
  const texts = new TextUndo(committed)
  let isSmall = true
  return {
    // A stored default changes the state, but has no inverse.
    canWait: (action, before) =>
      hasEdits(action) && !action.edits[0].isDefault && (isSmall &&= sizeOf(before) < MAX_KEPT),
    follow: (action, before, isOwn) => hasEdits(action) && texts.follow(action, before, isOwn),
    empty: ['dispatch', [{ type: CHANGE, label: UNDO, edits: [] }]],
    canMark: ([name, args]) => name === 'dispatch' && hasEdits(args?.[0]),
    mark([, [change]], ids, maxBytes) {
      // The names of further neighbors must not make an undo too large.
      const isLarge = change.label === UNDO && jsonBytes(change) > maxBytes / 2
      const edits = /** @type {any[]} */ (isLarge ? withoutNeighbors(change.edits) : change.edits)
      return [{ ...change, ...ids, edits: joinSets(edits) }]
    },
    split([, [undo]], state, maxBytes) {
      const edits = /** @type {any[]} */ (withoutNeighbors(undo.edits))
      if (jsonBytes(edits) <= maxBytes * 0.7) return []
      const groups = splitUndo(edits, state, maxBytes / 2)
      return groups.map((edits) => ['dispatch', [{ ...undo, edits }]])
    },
    needsFold: ([, [undo]]) => textEditsIn(undo.edits).length > 0,
    fold(inverses, state, maxBytes) {
      const undos = inverses.map(([, [undo]]) => undo)
      const folded = foldUndos(undos, state, maxBytes, texts)
      return folded && ['dispatch', [folded]]
    },
  }
}

/** `invert` for `createUndo`. */
export const invertSync = /* @__PURE__ */ withTraits(/* @__PURE__ */ withoutCopy(invert), {
  createInverter,
})
