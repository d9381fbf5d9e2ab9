// The state of a node with the option `merge`: its reducer, its migrations and its undo.
import { fail } from '../../common/errors.js'
import { CHANGE, UNDO } from '../data/change.js'
import { readParts, writeParts } from '../data/parts.js'
import { isEqual, toShared } from '../data/scope.js'
import { META, getIn, isEmpty, map, own, setIn } from '../data/values.js'
import { compareParts } from './compare.js'
import { Draft } from './draft.js'
import { fingerprint, keySource } from './identity.js'
import { OrderInverses } from './key-order.js'
import { shorten } from './long-values.js'
import { Editor } from './operations.js'
import { joinRuns, splitRuns } from './runs.js'
import { forgetTexts, hasTexts } from './text-history.js'
import { withNeighbors } from './undo-places.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Id, Rules } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { MergeMeta } from './draft.js' */
/** @import { Edit, PackedEdit } from './operations.js' */
/**
 * @typedef {object} Change
 * @property {string} type Always `CHANGE`.
 * @property {string} label The name of the page's first action in it.
 * @property {PackedEdit[]} edits
 * @property {Record<string, string>} [bases] The `bases` (draft.js) of the state that the page has
 *   edited.
 * @property {import('../data/defaults.js').Defaults} [defaults] The judge turns them into edits.
 * @property {Rules} [rules] The rules that it adds to the state: see added-rules.js.
 * @property {Id[]} [holds] See unseen-moves.js.
 * @property {string} [id] For the judge, like `reverts`: see node/real-inverses.js.
 * @property {string[]} [reverts]
 * @property {import('../data/change.js').Dropped[]} [dropped] Added by the judge.
 * @property {import('../data/change.js').Dropped[]} [missed] Added by the judge: see conflicts.js.
 * @property {import('../data/change.js').Dropped[]} [estimated] Added by the judge: the text edits
 *   whose place it had to estimate.
 * @property {boolean} [isLate] See late-edits.js.
 */

/**
 * Throws if an edit is for a path that has no value yet.
 * @type {(state: Slices, edits: PackedEdit[]) => void}
 */
export const requireWritten = (state, edits) => {
  const name = edits.map(({ path }) => path[0]).find((name) => state[META].unused.includes(name))
  if (name)
    throw fail(
      'REDUCER_FAILED',
      `\`${name}\` cannot be changed, because its first value was not accepted`,
    )
}

/**
 * The reducer.
 * @type {(state: Slices, edits: PackedEdit[]) => Slices}
 */
export const applyEdits = (state, edits) => {
  requireWritten(state, edits)
  const draft = new Draft(state)
  const editor = new Editor(draft)
  for (const edit of splitRuns(edits)) editor.apply(edit)
  return draft.state
}

/** @type {(meta: Pick<MergeMeta, 'rules'>, value: unknown) => string} */
export const baseOf = ({ rules }, value) => fingerprint([rules, value])

/**
 * Whether a path began with this value, or the server has it as its default.
 * @type {(meta: MergeMeta, name: string, value: unknown) => boolean}
 */
export const isOrigin = (meta, name, value) =>
  [meta, ...(meta.origins ?? [])].some(
    (origin) => own(origin.bases, name) === baseOf(origin, value),
  )

/**
 * Adds the `origins` of a first or migrated state.
 * @type {(meta: MergeMeta, earlier: MergeMeta | undefined, defaults: Slices) => MergeMeta}
 */
export const withOrigins = (meta, earlier, defaults) => {
  const origins = [...(earlier?.origins ?? [])]
  const ofDefaults = { rules: {}, bases: map(defaults, (value) => baseOf({ rules: {} }, value)) }
  for (const { rules, bases } of earlier ? [earlier, ofDefaults] : [ofDefaults]) {
    const isKnown = [meta, ...origins].some((origin) => isEqual(origin.bases, bases))
    if (!isKnown && !isEmpty(bases)) origins.push({ rules, bases })
  }
  return origins.length > 0 ? { ...meta, origins } : meta
}

/**
 * Records the bases of the paths that have just received their first value.
 * @type {(state: Slices, names: string[]) => Slices}
 */
export const withBases = (state, names) =>
  names.reduce((state, name) => {
    const base = baseOf(state[META].merge, getIn(state, name.split('.')))
    return setIn(state, [META, 'merge', 'bases', name], base)
  }, state)

/**
 * The edits with which a judge or a migration turns a state into one with these values. Every node
 * that computes them gets the same keys.
 * @type {(state: Slices, parts: Part[], values: Slices, seed: unknown) => PackedEdit[]}
 */
export const editsTo = (state, parts, values, seed) =>
  compareParts(parts, readParts(parts, state), values, {
    draft: new Draft(state),
    newKey: keySource(seed),
  })

/**
 * Returns the data in its shared form, and its bookkeeping for this version. Items keep the keys
 * that they had in `old`, so that pending edits of the older version still find them.
 * @type {(
 *   slices: Slices,
 *   parts: Part[],
 *   rules: MergeMeta['rules'],
 *   old?: Slices,
 * ) => [Slices, MergeMeta]}
 */
export const adopt = (slices, parts, rules, old) => {
  /** @type {MergeMeta} */
  const meta = { paths: parts.map(({ name }) => name).sort(), rules, ids: {}, bases: {} }
  /** @type {MergeMeta | undefined} */
  const earlier = old?.[META]?.merge
  if (earlier?.texts && hasTexts(rules)) meta.texts = earlier.texts
  /** @type {Slices} */
  const values = {}
  for (const part of parts) {
    const { name, path, scope } = part
    if (getIn(slices, path) === undefined) continue
    const value = (values[name] = toShared(getIn(slices, path), scope))
    meta.bases[name] = baseOf(meta, value)
    if (!old || !earlier || !own(earlier.bases, name)) continue
    const edits = editsTo(old, [part], values, meta.bases[name])
    const root = new Draft(applyEdits(old, edits)).root(name)
    if (hasTexts(earlier.rules) && !hasTexts(rules)) forgetTexts(root)
    if (root.ids) meta.ids[name] = root.ids
    if (edits.length === 0 && fingerprint(earlier.rules) === fingerprint(rules))
      meta.bases[name] = earlier.bases[name]
  }
  return [writeParts(parts, slices, values), meta]
}

/**
 * The change that reverts what a change has done to `before`.
 * @type {(change: Change, before: Slices) => Change | undefined}
 */
export const invertEdits = ({ edits }, before) => {
  /** @type {Edit[]} */
  const inverses = []
  const draft = new Draft(before)
  const editor = new Editor(draft, (inverse, cell) =>
    inverses.push(cell ? shorten(inverse, cell) : inverse),
  )
  const orders = new OrderInverses()
  for (const edit of splitRuns(edits)) {
    inverses.push(...orders.note(edit, draft))
    // An undo keeps a stored default, because the pending edits of others may point into it.
    if ('isDefault' in edit) new Editor(draft).apply(edit)
    else editor.apply(edit)
  }
  orders.finish()
  const needed = inverses.filter((edit) => edit.op !== 'keys' || edit.places.length > 0)
  return needed.length > 0
    ? { type: CHANGE, label: UNDO, edits: joinRuns(needed.reverse()) }
    : undefined
}

/**
 * Like `invertEdits`, for an undo that may be sent much later.
 * @type {(change: Change, before: Slices) => Change | undefined}
 */
export const undoOf = (change, before) => {
  const inverse = invertEdits(change, before)
  const defaults = change.edits.filter((edit) => 'isDefault' in edit)
  const restored = defaults.length > 0 ? applyEdits(before, defaults) : before
  return inverse && { ...inverse, edits: withNeighbors(inverse.edits, restored) }
}
