// Converts an unsent change that a store has saved as patches, before `sync` merged by edits.
import { enter, idOf, scopeAt } from '../data/scope.js'
import { META, getIn, isPlain, own, setIn } from '../data/values.js'
import { editsTo } from '../merge/merge-state.js'
import { applyChange, checkChange } from '../patches/patch-change.js'
import { fitChange } from '../patches/patch-fit.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Patch } from '../patches/patch.js' */

/**
 * Maps each list that a patch edits by id through `change`.
 * @type {(
 *   value: any,
 *   patch: Patch | undefined,
 *   scope: Scope,
 *   change: (list: any[], scope: Scope) => any[],
 * ) => any}
 */
const mapLists = (value, patch, scope, change) => {
  if (patch?.items && Array.isArray(value)) {
    /** @type {Map<unknown, Patch>} */
    const patches = new Map(patch.items)
    const inner = value.map((item, i) =>
      mapLists(item, patches.get(idOf(item, scope)), enter(scope, i), change),
    )
    return change(inner, scope)
  }
  if (!patch?.fields || !isPlain(value)) return value
  return Object.entries(patch.fields).reduce(
    (object, [key, inner]) =>
      setIn(object, [key], mapLists(own(value, key), inner, enter(scope, key), change)),
    value,
  )
}

/**
 * A patch applies only to a list whose items all have unique ids. Edits may have added items without
 * one, so each such item is wrapped in an object with a temporary id.
 * @type {(list: any[], scope: Scope) => any[]}
 */
const wrapItems = (list, scope) => {
  const ids = new Set([/** @type {unknown} */ (undefined)])
  return list.map((item, i) => {
    const id = idOf(item, scope)
    return ids.has(id) ? { id: `${META}/${i}`, [META]: item } : ids.add(id) && item
  })
}

/** @param {any[]} list */
const unwrapItems = (list) =>
  list.map((item) => (isPlain(item) && META in item ? item[META] : item))

/**
 * Converts a change with patches into edits. `dropped` lists the parts that no longer fit the
 * state.
 * @param {any} action
 * @param {Slices} state
 * @param {Part[]} parts
 * @param {string} seed Determines the keys of new items. It must be the same in the page's
 *   prediction and in the judge.
 */
export const convertChange = (action, state, parts, seed) => {
  const { label, changes } = checkChange(action, parts)
  const changed = parts.filter(({ name }) => Object.hasOwn(changes, name))
  /** @type {(state: Slices, part: Part, change: typeof wrapItems) => unknown} */
  const read = (state, { name, path }, change) =>
    mapLists(getIn(state, path), changes[name], scopeAt(path), change)
  const wrapped = changed.reduce(
    (next, part) => setIn(next, part.path, read(state, part, wrapItems)),
    state,
  )
  const fitted = fitChange(action, wrapped, parts)
  const after = applyChange(wrapped, fitted, state[META].unused)
  const values = changed.map((part) => [part.name, read(after, part, unwrapItems)])
  const edits = editsTo(state, changed, Object.fromEntries(values), seed)
  return { label, edits, dropped: fitted.dropped }
}
