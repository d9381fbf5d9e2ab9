// Removes the parts of a change with patches that no longer fit the judge's state, and lists them
// as dropped.
//
// `applyPatch` would skip such parts silently or apply them to another record, and it cannot
// change, because it replays stored logs.
import { fail } from '../../common/errors.js'
import { UNDO } from '../data/change.js'
import { enter, isEqual, pathOf, scopeAt } from '../data/scope.js'
import { getIn, isPlain, own } from '../data/values.js'
import { checkChange } from './patch-change.js'
import { byId, checkPatch, diff } from './patch.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Change } from './patch-change.js' */
/** @import { Patch } from './patch.js' */
/**
 * @typedef {{ path: string[], id: Id, replacement?: Patch }} RecordChange An object outside arrays
 *   that had this id when the page changed it. `replacement` sets another record in its place.
 */

/**
 * The values that a patch sets, deletes or moves.
 * @type {(patch: Patch, path: string[]) => Dropped[]}
 */
const leavesOf = ({ fields, items, places = [], value }, path) => {
  const parts = items ?? (fields && Object.entries(fields))
  if (!parts) return [value === undefined ? { path } : { path, value }]
  const changed = new Set(parts.map(([key]) => key))
  const moved = places.flatMap(({ ids }) => ids).filter((id) => !changed.has(id))
  return [
    ...parts.flatMap(([key, patch]) => leavesOf(patch, [...path, `${key}`])),
    ...moved.map((id) => ({ path: [...path, `${id}`] })),
  ]
}

class Fitting {
  #records
  #isExact
  /** @type {Dropped[]} */
  dropped = []

  /**
   * @param {RecordChange[]} records
   * @param {boolean} isExact The reducer rejects the whole change if a part does not fit.
   */
  constructor(records, isExact) {
    this.#records = new Map(records.map((record) => [JSON.stringify(record.path), record]))
    this.#isExact = isExact
  }

  /** @type {(patch: Patch, scope: Scope) => undefined} */
  #drop(patch, scope) {
    for (const leaf of leavesOf(patch, pathOf(scope))) this.dropped.push(leaf)
  }

  /** @type {(current: any, patch: Patch, scope: Scope) => Patch | undefined} */
  fit(current, patch, scope) {
    if (!patch.fields && !patch.items) {
      const { expects, value } = patch
      const isOverwrite = expects && !isEqual(current, expects[0]) && !isEqual(current, value)
      return isOverwrite && !this.#isExact ? this.#drop(patch, scope) : patch
    }
    // An edit of a value that somebody has removed does nothing, and is not reported.
    if (current === undefined) return patch
    if (patch.fields && isPlain(current)) return this.#fitObject(current, patch, scope)
    const items = patch.items && byId(current, scope)
    if (!items) return this.#isExact ? patch : this.#drop(patch, scope)
    return { ...patch, items: this.#fitAll(patch.items ?? [], (id) => items.get(id), scope) }
  }

  /** @type {(current: Record<string, any>, patch: Patch, scope: Scope) => Patch | undefined} */
  #fitObject(current, patch, scope) {
    const record = this.#records.size > 0 && this.#records.get(JSON.stringify(pathOf(scope)))
    if (record && record.replacement) {
      const { replacement } = record
      checkPatch(replacement, scope)
      if (replacement.expects && !isEqual(current, replacement.expects[0]))
        return this.#drop(replacement, scope)
      return diff(current, replacement.value, scopeAt(pathOf(scope)))
    }
    if (record && record.id !== current.id) return this.#drop(patch, scope)
    const fields = this.#fitAll(
      Object.entries(patch.fields ?? {}),
      (key) => own(current, key),
      scope,
    )
    return { fields: Object.fromEntries(fields) }
  }

  /**
   * @template {Id} Key
   * @param {[Key, Patch][]} patches
   * @param {(key: Key) => unknown} read
   * @param {Scope} scope
   */
  #fitAll(patches, read, scope) {
    return patches.flatMap(([key, patch]) => {
      const fitted = this.fit(read(key), patch, enter(scope, key))
      return fitted ? [/** @type {[Key, Patch]} */ ([key, fitted])] : []
    })
  }
}

/**
 * Validates a page's change, and moves the parts that no longer fit to `dropped`. Throws if the
 * change reaches outside `sync`.
 * @type {(action: any, state: unknown, parts: Part[]) => Change}
 */
export const fitChange = (action, state, parts) => {
  const change = checkChange(action, parts)
  const { records = [] } = action
  if (!Array.isArray(records) || records.some((record) => !isPlain(record)))
    throw fail('REJECTED', 'a change has malformed `records`')
  const fitting = new Fitting(records, Boolean(change.isEarly) || change.label === UNDO)
  const changes = parts.flatMap(({ name, path, scope }) => {
    const patch = own(change.changes, name)
    // Patches find items by `id`, whatever the option `merge` says.
    const fitted =
      patch && fitting.fit(getIn(state, path), patch, { ...scope, rules: [], rule: undefined })
    return fitted ? [[name, fitted]] : []
  })
  const { dropped } = fitting
  return { ...change, changes: Object.fromEntries(changes), ...(dropped.length > 0 && { dropped }) }
}
