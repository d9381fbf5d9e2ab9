// Updates the branches to a state that did not come from their own mutations, for example after a
// remote change. Each branch stays with its object, also if that leaves the document and returns.
import { rowsOf } from '../../common/tables.js'
import { changedIndexes, isSameList, map, own, pick } from '../../sync/data/values.js'
import { findMoved, matchParts, recordsById } from '../../sync/data/item-identity.js'
import { Branch, KEYS, dataOf, partOf } from '../../sync/data/branch.js'

/**
 * Finds the keys or indexes whose parts differ, or with `isAll` returns all of them.
 * @type {(before: any, after: any, isAll: boolean) => { changed: any[], hasSameKeys: boolean, keepsOrder?: boolean }}
 */
const compare = (before, after, isAll) => {
  const { removed, added, keepsOrder } = rowsOf(before)?.differenceTo(rowsOf(after)) ?? {}
  if (removed && added && keepsOrder) {
    const changed = [...new Set([...added.keys(), ...removed.keys()])]
    return { changed, hasSameKeys: 2 * changed.length === added.size + removed.size, keepsOrder }
  }
  if (Array.isArray(after)) {
    const longer = before.length > after.length ? before : after
    const changed = isAll ? [...longer.keys()] : changedIndexes(before, after)
    return { changed, hasSameKeys: before.length === after.length }
  }
  const [old, keys] = [Object.keys(before), Object.keys(after)]
  const all = [...new Set([...old, ...keys])]
  const changed = all.filter((key) => isAll || !Object.is(before[key], after[key]))
  return { changed, hasSameKeys: isSameList(old, keys) }
}

export class BranchUpdates {
  /**
   * The branches that have left the document and that the app may still hold, by id and by data.
   * @type {Map<unknown, WeakRef<Branch>>}
   */
  #removed = new Map()
  #cleanup = new FinalizationRegistry(
    (key) => this.#removed.get(key)?.deref() ?? this.#removed.delete(key),
  )
  /** @type {[Branch, PropertyKey][]} */ #changes = []
  /** @type {unknown[]} */ #added = []

  /**
   * Returns the keys that now have another value, or another branch.
   * @type {(root: Branch, state: object) => [Branch, PropertyKey][]}
   */
  apply(root, state) {
    this.#update(root, state)
    if (this.#removed.size > 0) this.#restore(root)
    this.#added = []
    return this.#changes.splice(0)
  }

  /**
   * Remembers a branch that was removed from `parent`, and the records inside it.
   * @type {(branch: Branch, parent: Branch) => void}
   */
  remove(branch, parent) {
    if (!branch.hasParts) return
    const { id } = (branch.ownPlace = branch.placeIn(parent))
    for (const part of Object.values(branch.parts))
      if (part instanceof Branch && part.parent === branch) this.remove(part, branch)
    for (const key of branch.proxy ? [id, parent.isList ? branch.data : undefined] : []) {
      if (key === undefined || this.#removed.get(key)?.deref() === branch) continue
      this.#removed.set(key, new WeakRef(branch))
      this.#cleanup.register(branch, key)
    }
  }

  /** @type {(branch: Branch, key: PropertyKey, data: unknown, old: unknown) => void} */
  #put(branch, key, data, old) {
    const part = old instanceof Branch && !old.parent ? old : partOf(data)
    if (!Object.is(part, branch.parts[key])) this.#changes.push([branch, key])
    branch.put(key, part)
    if (part instanceof Branch && part === old) this.#update(part, data)
    else this.#added.push(part)
  }

  /** @type {(branch: Branch, data: any) => void} */
  #update(branch, data) {
    if (branch.data === data && !branch.hasForeignParts) return
    const { parts, hasForeignParts, isList } = branch
    branch.hasForeignParts = false
    const before = hasForeignParts ? map(parts, dataOf) : branch.data
    const { changed, hasSameKeys, keepsOrder } = compare(before, data, hasForeignParts)
    /** @type {any} */
    const old = isList ? [...parts] : pick(parts, changed)

    const matchOf = matchParts(before, data, branch.place.scope)
    for (const key of changed) branch.release(old[key])
    for (const key of changed) {
      const { source } = matchOf(key)
      if (!Object.hasOwn(data, key)) this.#changes.push([branch, key])
      else this.#put(branch, key, data[key], source !== undefined && old[source])
    }
    for (const key of changed) {
      if (!(old[key] instanceof Branch) || old[key].parent) continue
      old[key].isGone = true
      this.remove(old[key], branch)
    }

    branch.data = data
    if (hasSameKeys) return
    this.#changes.push([branch, KEYS])
    if (isList) {
      parts.length = data.length
      this.#changes.push([branch, 'length'])
    } else if (keepsOrder) {
      for (const key of changed) if (!Object.hasOwn(data, key)) delete parts[key]
    } else {
      const unordered = { ...parts }
      for (const key of Object.keys(unordered)) delete parts[key]
      for (const key of Object.keys(data)) parts[key] = own(unordered, key)
    }
  }

  /**
   * Gives each added record the branch that it had before it was removed, if it had one.
   * @param {Branch} root
   */
  #restore(root) {
    /** @type {Map<unknown, object[]> | undefined} */
    let records
    const seen = new Set()
    for (const fresh of this.#added) {
      if (!(fresh instanceof Branch) || !fresh.parent || seen.has(fresh.data)) continue
      const { data, place, parent, key } = fresh
      seen.add(data)
      const old = (this.#removed.get(data) ?? this.#removed.get(place.id))?.deref()
      const namesakes = () => (records ??= recordsById(root.data, root.place.scope)).get(place.id)
      if (old && old.root !== root && findMoved([old.data], data, namesakes))
        this.#put(parent, key, data, old.takeOut())
      else for (const part of Object.values(fresh.parts)) this.#added.push(part)
    }
  }
}
