// Finds the items without an id that still have a value which no other item has, such as a title.
import { isPlain } from './values.js'

/**
 * An item's strings or numbers, each with the name of its property. The items of an inner list may
 * move out, so they count only if there is nothing else.
 * @type {(item: unknown, type?: 'string' | 'number') => Set<string>}
 */
export const valuesOf = (item, type = 'string') => {
  const [direct, inLists] = [new Set(), new Set()]
  /** @type {(value: unknown, name: string, found: Set<string>) => void} */
  const visit = (value, name, found) => {
    if (Array.isArray(value)) for (const part of value) visit(part, name, inLists)
    else if (isPlain(value))
      for (const key of Object.keys(value)) visit(value[key], `${name}.${key}`, found)
    else if (typeof value === type && value !== '') found.add(`${name}:${value}`)
  }
  visit(item, '', direct)
  return direct.size > 0 ? direct : inLists
}

/** @param {Set<string>} values */
export const longestOf = (values) => {
  /** @param {string} value */
  const lengthOf = (value) => value.length - value.indexOf(':')
  return [...values].reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a))
}

/**
 * The index of the only item that has each value, or `undefined` if several have it.
 * @param {Set<string>[]} items
 */
const ownersOf = (items) => {
  /** @type {Map<string, number | undefined>} */
  const owners = new Map()
  items.forEach((values, index) => {
    for (const value of values) owners.set(value, owners.has(value) ? undefined : index)
  })
  return owners
}

/**
 * Pairs an old and a new item if they share a unique value with each other, and with no other item.
 * Each item is given as its `valuesOf`. Returns the indexes of the pairs.
 * @param {Set<string>[]} old
 * @param {Set<string>[]} now
 * @param {Set<string>[]} others The remaining items of the list.
 */
export const pairByUniqueValue = (old, now, others) => {
  const [newOwners, elsewhere] = [ownersOf(now), ownersOf(others)]
  /** @type {Set<number>[][]} */
  const [targets, sources] = [old, now].map((items) => items.map(() => new Set()))
  for (const [value, from] of ownersOf(old)) {
    const to = newOwners.get(value)
    if (from === undefined || to === undefined || elsewhere.has(value)) continue
    targets[from].add(to)
    sources[to].add(from)
  }
  return targets.flatMap(([to, other], from) =>
    to !== undefined && other === undefined && sources[to].size === 1 ? { from, to } : [],
  )
}

/**
 * Like `pairByUniqueValue`, without the values that stay at their index, such as the label "Step
 * 2". Returns nothing unless that pairs all items of the shorter side.
 * @type {(...items: Parameters<typeof pairByUniqueValue>) => ReturnType<typeof pairByUniqueValue> | undefined}
 */
export const pairShifted = (old, now, others) => {
  const labels = old.map((values, k) => new Set([...values].filter((value) => now[k]?.has(value))))
  const pairs = pairByUniqueValue(old, now, [...others, ...labels])
  return pairs.length === Math.min(old.length, now.length) ? pairs : undefined
}
