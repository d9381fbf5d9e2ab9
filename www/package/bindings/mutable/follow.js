// Updates branches to a state that something other than their own mutations has made. Components
// hold on to items, so each branch follows its object through edits and moves.
import { isSameKind, own } from '../stores/data/values.js'
import { Branch, KEYS, dataOf, partOf } from './branch.js'

/**
 * Returns the keys that now have another value, or another branch.
 * @type {(root: Branch, state: object, idOf: (data: any) => unknown) => [Branch, PropertyKey][]}
 */
export const follow = (root, state, idOf) => {
  /** @type {[Branch, PropertyKey][]} */
  const changes = []
  /** @type {Branch[][]} */
  const [removed, added] = [[], []]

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
      else place(branch, key, data[key], moved ?? returning(branch, id) ?? inPlace)
    }
    for (const part of replaced.values()) {
      if (!(part instanceof Branch) || part.parent) continue
      part.isGone = true
      removed.push(part)
      remember(branch, part, idOf)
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

  /** The records in these branches, by id. An id that repeats has none. */
  const recordsIn = (/** @type {Branch[]} */ branches) => {
    const [records, seen] = [new Map(), new Set()]
    for (const branch of branches) {
      if (!(branch instanceof Branch) || seen.has(branch.data)) continue
      seen.add(branch.data)
      const id = idOf(branch.data)
      if (id !== undefined) records.set(id, records.has(id) ? undefined : branch)
      for (const part of Object.values(branch.parts)) branches.push(part)
    }
    return records
  }

  update(root, state)
  // What has left one list and entered another has moved, unless it is another kind of record.
  const gone = recordsIn(removed.filter(({ proxy }) => proxy))
  for (const [id, fresh] of gone.size > 0 ? recordsIn(added) : []) {
    const old = gone.get(id)
    if (!old || old.root === root || fresh?.root !== root) continue
    if (Object.keys(old.data).some((key) => old.data[key] !== undefined && !(key in fresh.data)))
      continue
    const { parent } = fresh
    parent.release(fresh)
    old.takeOut()
    place(parent, fresh.key, fresh.data, old)
  }
  return changes
}

/** @type {(list: Branch, id: unknown) => Branch | undefined} */
const returning = (list, id) => {
  const item = list.former?.get(id)?.deref()
  list.former?.delete(id)
  return item
}

/**
 * Notes an item that has left a list.
 * @type {(list: Branch, item: Branch, idOf: (data: any) => unknown) => void}
 */
export const remember = (list, item, idOf) => {
  const id = idOf(item.data)
  if (item.proxy && id !== undefined) (list.former ??= new Map()).set(id, new WeakRef(item))
}
