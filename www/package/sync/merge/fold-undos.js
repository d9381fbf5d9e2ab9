// Combines the changes that undo a gesture into a single change.
//
// The page applies them one by one to its state, as the judge would. The result is the state
// without the gesture, but with the edits of others. The difference from that result to the current
// state is the whole gesture as one change, and the inverse of that change has the same guards as
// any undo. This needs no rules for combining edits.
import { CHANGE, UNDO, jsonBytes } from '../data/change.js'
import { readParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'
import { META } from '../data/values.js'
import { compareParts } from './compare.js'
import { Draft } from './draft.js'
import { keySource, nameOf } from './identity.js'
import { judgeEdits } from './merge-judge.js'
import { invertEdits } from './merge-state.js'
import { countEdit } from './operations.js'
import { joinRuns, splitRuns } from './runs.js'
import { fitPlaces, withNeighbors } from './undo-places.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Change } from './merge-state.js' */
/** @import { Edit, PackedEdit } from './operations.js' */
/** @import { TextUndo } from './text-undo.js' */

/** @type {(edits: PackedEdit[]) => Change} */
const asUndo = (edits) => ({ type: CHANGE, label: UNDO, edits })

/** @type {(edits: PackedEdit[], before: Slices) => PackedEdit[]} */
const inverseOf = (edits, before) => invertEdits(asUndo(edits), before)?.edits ?? []

/** @param {PackedEdit[]} edits */
const bytesOf = (edits) => jsonBytes(asUndo(edits))

/** @type {(state: Slices) => Part[]} */
const partsIn = (state) => {
  const draft = new Draft(state)
  /** @type {string[]} */
  const names = state[META].merge.paths
  return names.map((name) => ({
    name,
    path: name.split('.'),
    scope: draft.root(name).scope,
    isSynced: true,
  }))
}

/**
 * The state after an undo, or nothing if the judge would reject it.
 * @type {(edits: PackedEdit[], state: Slices, parts: Part[]) => Slices | undefined}
 */
const resultOf = (edits, state, parts) => {
  try {
    return judgeEdits(asUndo(edits), state, parts)[1].state
  } catch {
    return undefined
  }
}

/**
 * The edits that turn the state `from` into `to`. New items get the keys that they have in `to`.
 * @type {(from: Slices, to: Slices, parts: Part[]) => Edit[]}
 */
const editsBetween = (from, to, parts) => {
  const [draft, result] = [new Draft(from), new Draft(to)]
  return compareParts(parts, readParts(parts, from), readParts(parts, to), {
    draft,
    newKey: keySource(UNDO),
    stepwise: () => result,
    keyAfter(path, previous) {
      const list = result.find(path)
      if (!list?.isList) return undefined
      const item = previous === undefined ? list.items[0] : list.item(previous)?.next
      // As a removal and an insertion, a move would duplicate an item that somebody edits
      // meanwhile.
      return item && !draft.findMoved(item.path) ? item.key : undefined
    },
  })
}

/**
 * Turns each `set` back into a `count` if `steps` changed that path with a `count`.
 * @type {(edits: Edit[], before: Slices, steps: PackedEdit[]) => Edit[]}
 */
const withCounts = (edits, before, steps) => {
  const draft = new Draft(before)
  const counters = new Set(steps.flatMap(({ op, path }) => (op === 'count' ? nameOf(path) : [])))
  return edits.map((edit) =>
    edit.op === 'set' && counters.has(nameOf(edit.path))
      ? countEdit(edit.path, draft.find(edit.path)?.value, edit.value)
      : edit,
  )
}

/**
 * @type {(
 *   undos: Change[],
 *   state: Slices,
 *   maxBytes: number,
 *   texts: TextUndo,
 * ) => [edits: PackedEdit[], result: Slices]}
 */
const foldEdits = (undos, state, maxBytes, texts) => {
  const parts = partsIn(state)
  /** @type {PackedEdit[][]} */
  const accepted = []
  let target = state
  const recorded = undos.map(({ edits }) => edits)
  for (const rebased of texts.rebase(recorded, () => target)) {
    const edits = joinRuns(fitPlaces(splitRuns(rebased), target))
    const next = resultOf(edits, target, parts)
    if (next) accepted.push(edits)
    target = next ?? target
  }
  if (accepted.length < 2) return [accepted.flat(), target]

  const steps = joinRuns(splitRuns(accepted.flat()))
  // Comparing the states would yield a `set`, which overwrites a text instead of merging.
  if (steps.some(({ op }) => op === 'text')) return [steps, target]
  const gesture = withCounts(editsBetween(target, state, parts), target, steps)
  // The judge rejects an undo without edits as a conflict. So if a drag has ended where it began,
  // its undo goes one step back and then forward again.
  const direct =
    gesture.length > 0
      ? inverseOf(gesture, target)
      : [...accepted[0], ...inverseOf(accepted[0], state)]
  // The steps say more exactly what has moved, which matters if others edit the same list
  // meanwhile.
  const isWasteful = bytesOf(steps) > Math.min(2 * bytesOf(direct), maxBytes)
  const candidates = isWasteful ? [direct, steps] : [steps, direct]
  // A comparison may mistake one item for another, so a candidate is used only if it leads to
  // `target`, including the item keys.
  const best = candidates.find((edits) => isEqual(resultOf(edits, state, parts), target))
  return [best ?? steps, target]
}

/**
 * Returns one change with the same effect on `state` as all of `undos` in turn. Returns nothing if
 * that change exceeds `maxBytes`, or if its inverse does, because a redo could not be split.
 * @type {(undos: Change[], state: Slices, maxBytes: number, texts: TextUndo) => Change | undefined}
 */
export const foldUndos = (undos, state, maxBytes, texts) => {
  if (!state?.[META]?.merge) return undefined
  const [edits, result] = foldEdits(undos, state, maxBytes, texts)
  const fits = bytesOf(edits) <= maxBytes && bytesOf(inverseOf(edits, state)) <= maxBytes
  return fits ? asUndo(withNeighbors(edits, result)) : undefined
}
