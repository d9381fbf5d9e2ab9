// Updates the branches to a new state that did not come from their own mutations, for example after
// a remote change. Components hold on to items, so each branch follows its object through edits and
// moves.
import { isSameKind, own } from '../../sync/data/values.js'
import { Branch, KEYS, dataOf, partOf } from './branch.js'

/** @import { IdOf, RemovedItems } from './removed-items.js' */

/**
 * Returns the keys that now have another value, or another branch.
 * @type {(root: Branch, state: object, idOf: IdOf, removed: RemovedItems) => [Branch, PropertyKey][]}
 */
export const follow = (root, state, idOf, removed) => {
  /** @type {[Branch, PropertyKey][]} */
  const changes = []
  /** @type {unknown[]} */
  const added = []

  /** @type {(branch: Branch, key: PropertyKey, data: unknown, candidate: any) => void} */
  const place = (branch, key, data, candidate) => {
    const old = dataOf(candidate)
    const isSame = candidate instanceof Branch && isSameKind(old, data) && idOf(old) === idOf(data)
    const part = isSame && !candidate.parent ? candidate : partOf(data)
    if (!Object.is(part, branch.parts[key])) changes.push([branch, key])
    branch.put(key, part)
    if (part instanceof Branch && part === candidate) update(part, data)
    else added.push(part)
  }

  /** @type {(branch: Branch, data: any) => void} */
  const update = (branch, data) => {
    if (branch.data === data && !branch.hasForeignParts) return
    const { parts, hasForeignParts } = branch
    branch.hasForeignParts = false
    const isList = Array.isArray(data)
    const [oldKeys, keys] = [parts, data].map((it) => (isList ? [] : Object.keys(it)))
    const hasSameKeys = isList
      ? parts.length === data.length
      : oldKeys.length === keys.length && keys.every((key, i) => key === oldKeys[i])
    const longer = parts.length > data.length ? parts : data
    /** @type {Map<any, any>} */
    const replaced = new Map()
    for (const key of isList ? longer.keys() : hasSameKeys ? keys : [...oldKeys, ...keys])
      if (hasForeignParts || !Object.is(dataOf(parts[key]), data[key]))
        replaced.set(key, parts[key])

    /** The items that may have moved, by id or else by data. */
    const items = new Map()
    for (const part of replaced.values()) {
      branch.release(part)
      items.set(idOf(dataOf(part)) ?? dataOf(part), part)
    }
    for (const [key, part] of replaced) {
      const id = idOf(data[key])
      const moved = isList ? items.get(id ?? data[key]) : undefined
      // Without ids, only a single edit in place is certain.
      const inPlace = (!isList || replaced.size === 1) && part
      if (!Object.hasOwn(data, key)) changes.push([branch, key])
      else place(branch, key, data[key], moved ?? inPlace)
    }
    for (const part of replaced.values()) {
      if (!(part instanceof Branch) || part.parent) continue
      part.isGone = true
      removed.add(part, idOf)
    }

    branch.data = data
    if (hasSameKeys) return
    changes.push([branch, KEYS])
    if (isList) {
      parts.length = data.length
      changes.push([branch, 'length'])
    } else {
      const old = { ...parts }
      for (const key of Object.keys(old)) delete parts[key]
      for (const key of keys) parts[key] = own(old, key)
    }
  }

  update(root, state)
  removed.restore(added, root, idOf, ({ parent = root, key, data }, old) =>
    place(parent, key, data, old.takeOut()),
  )
  return changes
}
