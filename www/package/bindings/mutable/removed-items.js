// The items that have left a document, and that the app may still hold. An item that returns, by a
// move or an undo, gets its old branch again.
import { groupBy, isContainer } from '../../sync/data/values.js'
import { Branch } from './branch.js'

/** @typedef {(data: any) => unknown} IdOf */

/**
 * Whether two objects with the same id may be one record, and not, for example, a card and a
 * column.
 * @type {(a: any, b: any) => boolean}
 */
const isAlike = (a, b) => hasKeysOf(a, b) || hasKeysOf(b, a)

/** @type {(a: any, b: any) => boolean} */
const hasKeysOf = (a, b) => Object.keys(b).every((key) => b[key] === undefined || key in a)

/** @type {(a: any, b: any) => boolean} */
const hasSameFields = (a, b) =>
  Object.keys(a).every((key) => isContainer(a[key]) || a[key] === b[key])

/** @type {(state: object, idOf: IdOf) => Map<unknown, object[]>} */
export const recordsById = (state, idOf) => {
  const values = new Set([state])
  for (const value of values)
    for (const part of Object.values(value)) if (isContainer(part)) values.add(part)
  return groupBy([...values], idOf)
}

export class RemovedItems {
  /** @type {Map<unknown, WeakRef<Branch>>} */
  #byId = new Map()
  #cleanup = new FinalizationRegistry((id) => this.#byId.get(id)?.deref() ?? this.#byId.delete(id))

  /**
   * Remembers a branch that was removed from the document, and the records inside it.
   * @type {(branch: Branch, idOf: IdOf) => void}
   */
  add(branch, idOf) {
    if (!branch.proxy) return
    for (const part of Object.values(branch.parts))
      if (part instanceof Branch && part.parent === branch) this.add(part, idOf)
    const id = idOf(branch.data)
    if (id === undefined || this.#byId.get(id)?.deref() === branch) return
    this.#byId.set(id, new WeakRef(branch))
    this.#cleanup.register(branch, id)
  }

  /**
   * Calls `replace` for each record in the added parts that was removed from the document earlier.
   * @type {(added: unknown[], root: Branch, idOf: IdOf, replace: (fresh: Branch, old: Branch) => void) => void}
   */
  restore(added, root, idOf, replace) {
    /** @type {Map<unknown, object[]> | undefined} */
    let records
    /**
     * Whether no similar record has the same id. Some apps number the items of each list from 1.
     * @param {object} data
     */
    const isUnique = (data) =>
      (records ??= recordsById(root.data, idOf))
        .get(idOf(data))
        ?.every((other) => other === data || !isAlike(other, data))

    const seen = new Set()
    for (const fresh of this.#byId.size > 0 ? added : []) {
      if (!(fresh instanceof Branch) || seen.has(fresh.data)) continue
      const { data } = fresh
      seen.add(data)
      const old = this.#byId.get(idOf(data))?.deref()
      const mayBeSame = old && old.root !== root && isAlike(old.data, data)
      if (mayBeSame && (hasSameFields(old.data, data) || isUnique(data))) replace(fresh, old)
      else for (const part of Object.values(fresh.parts)) added.push(part)
    }
  }
}
