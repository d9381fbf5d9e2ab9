// The oracle of merge-random.test.mjs: random data whose items have numbers that no store sees, and
// edits that name their items by those numbers.
import { isDeepStrictEqual } from 'node:util'

/** What a store shows of an item. With `cache`, it keeps the objects that have not changed. */
export const render = (item, cache) => {
  if (item.text !== undefined) return item.text
  const value = structuredClone(item.fields)
  for (const [name, list] of Object.entries(item.lists))
    value[name] = list.items.map((child) => render(child, cache))
  if (!cache) return value
  if (!isDeepStrictEqual(cache.get(item.number), value)) cache.set(item.number, value)
  return cache.get(item.number)
}

/** Every item with the list that has it, and the items around that. */
export const placesOf = (item, list = undefined, above = []) => [
  { item, list, above },
  ...Object.values(item.lists ?? {}).flatMap((inner) =>
    inner.items.flatMap((child) => placesOf(child, inner, [...above, item])),
  ),
]

const movedInside = (item) =>
  placesOf(item)
    .slice(1)
    .flatMap(({ item }) => (item.isMoved ? item.number : []))

/**
 * Whether a removal `must` or `may` be dropped, because others have moved an item into its own. A
 * move is recognized for certain only by an id.
 */
export const sparing = (root, { kind, number, holds }) => {
  const { item } =
    (kind === 'remove' && placesOf(root).find((it) => it.item.number === number)) || {}
  const unseen = item ? movedInside(item).filter((it) => !holds.includes(it)) : []
  const hasId = ({ item }) => unseen.includes(item.number) && typeof item.fields?.id === 'string'
  return unseen.length > 0 && (placesOf(item).some(hasId) ? 'must' : 'may')
}

const hasTwin = (item, { items }) =>
  items.some((other) => other !== item && isDeepStrictEqual(render(other), render(item)))

const KINDS = ['ids', 'none', 'mixed', 'foreign', 'strings']
const LONG = 'All work and no play. '.repeat(12)

/** Invents items and edits. Every value that it makes is unique, unless it means to repeat one. */
export const createInventor = (random) => {
  let count = 0
  const choose = (list) => list[random(list.length)]

  const idFor = (kind, siblings, number) => {
    if (kind === 'ids') return { id: `id${number}` }
    if (kind === 'foreign') return { _id: `id${number}` }
    if (kind === 'none') return {}
    const repeated = choose([...siblings, {}]).fields?.id
    return choose([{}, { id: null }, { id: number }, { id: repeated ?? null }])
  }
  const newList = (depth) => {
    const list = { kind: choose(KINDS), items: [] }
    for (let i = random(5); i > 0; i--) list.items.push(newItem(list, depth))
    return list
  }
  const newItem = ({ kind, items }, depth) => {
    const number = ++count
    if (kind === 'strings') return { number, text: `text ${number}` }
    const fields = { ...idFor(kind, items, number), name: `the item named ${number}` }
    const names = ['rows', 'parts'].filter(() => depth < 3 && random(3) === 0)
    const lists = Object.fromEntries(names.map((name) => [name, newList(depth + 1)]))
    return { number, fields, lists }
  }

  const newData = () => {
    const root = { number: 0, fields: {}, lists: { left: newList(0), right: newList(0) } }
    // Items that are equal to another one in their list.
    for (const { item, list } of placesOf(root).slice(1)) {
      const isLeaf = Object.keys(item.lists ?? {}).length === 0
      if (isLeaf && list.kind !== 'ids' && random(6) === 0)
        list.items.push({ ...structuredClone(item), number: ++count })
    }
    return root
  }

  /**
   * One edit of this data, or nothing. `busy` has what the same handler has changed already. It
   * makes no edit that nobody could tell from another by the states before and after:
   * merge-lists-random.test.mjs does that.
   */
  const newEdit = (root, busy) => {
    const places = placesOf(root)
    const { item, list, above } = choose(places)
    const isString = item.text !== undefined
    const targets = places.flatMap(({ item: owner, above }) =>
      Object.entries(owner.lists ?? {}).map(([name, list]) => ({ owner, above, name, list })),
    )
    const target = choose(targets)
    const to = { owner: target.owner.number, name: target.name, index: random(9) }
    const claim = (...lists) => !lists.some((it) => busy.has(it)) && lists.map((it) => busy.add(it))
    const value = `value ${++count}`
    const kind = choose(['set', 'set', 'add', 'add', 'remove', 'move', 'move', 'reorder'])
    // A handler is one change, in which nothing is left of an edit inside an item that it removes.
    const around = ['add', 'move'].includes(kind)
      ? [...target.above, target.owner]
      : [...above, item]
    const hasChanged = busy.has(item)
    if (kind === 'remove' && hasChanged) return undefined
    for (const outer of around) if (outer !== root) busy.add(outer)

    if (kind === 'add')
      return claim(target.list) && { kind, to, item: newItem(target.list, target.above.length) }
    if (!list) return undefined
    const { number } = item
    if (kind === 'set') {
      if ((isString || hasTwin(item, list)) && !claim(list)) return undefined
      if (isString) return { kind, number, value }
      const [field, content] = choose([
        ['title', value],
        ['title', undefined],
        ['at', [count, random(9)]],
        ['body', `${item.fields.body ?? LONG}${value}`],
      ])
      return field in item.fields || content ? { kind, number, field, value: content } : undefined
    }
    if (hasTwin(item, list)) return undefined
    if (kind === 'remove') return claim(list) && { kind, number, holds: movedInside(item) }
    // Without a unique id, only its content shows that an item has moved.
    const id = item.fields?.id
    const hasId = id && places.filter((other) => other.item.fields?.id === id).length === 1
    if (!hasId && hasChanged) return undefined
    if (kind === 'reorder' && list.items.some((other) => hasTwin(other, list))) return undefined
    const siblings = list.items.map(({ number }) => number)
    if (kind === 'reorder')
      return claim(list) && { kind, number, siblings, index: to.index, isLast: !hasId }
    const isInside = [...target.above, target.owner].includes(item)
    if (isInside || target.list === list || isString !== (target.list.kind === 'strings'))
      return undefined
    if (!hasId && busy.has(root)) return undefined
    return claim(list, target.list) && { kind, number, to, isString, isLast: !hasId }
  }
  return { newData, newEdit }
}

/**
 * The rule: an edit applies unless its item has been removed. A move that cannot apply for another
 * reason, or that is of a string, must be reported, and this returns `true` for it.
 * `midway` runs while a moving item is in
 * no list.
 */
export const applyEdit = (root, edit, midway = () => {}) => {
  const places = placesOf(root)
  const find = (number) => places.find(({ item }) => item.number === number)
  const insert = (items, index, item) => items.splice(index % (items.length + 1), 0, item)
  const owner = edit.to && find(edit.to.owner)
  const target = owner?.item.lists[edit.to.name].items
  if (edit.kind === 'add') {
    if (target) insert(target, edit.to.index, structuredClone(edit.item))
    return false
  }
  const { item, list } = find(edit.number) ?? {}
  if (!item) return Boolean(edit.isString)
  if (edit.kind === 'set') {
    if (!edit.field) item.text = edit.value
    else if (edit.value === undefined) delete item.fields[edit.field]
    else item.fields[edit.field] = edit.value
    return false
  }
  if (edit.kind === 'move' && (!owner || [...owner.above, owner.item].includes(item))) return true
  list.items.splice(list.items.indexOf(item), 1)
  if (edit.kind === 'remove') return false
  midway()
  item.isMoved ||= edit.kind === 'move'
  insert(target ?? list.items, edit.to?.index ?? edit.index, item)
  return false
}

/** The item that an edit changes or adds to, after all the items around it. */
export const chainOf = (root, { number, to }) => {
  const { item, above } = placesOf(root).find(({ item }) => item.number === (number ?? to.owner))
  return [...above, item].map(({ number, fields }) => ({ number, id: fields?.id }))
}

/**
 * Whether an edit `must` or `may` be reported because it misses an item without an id. An id that
 * is a number may repeat, and a reorder can be expressed by moving other items.
 */
export const reportFor = (root, { kind, value, chain }) => {
  if (kind === 'remove' || (kind === 'set' && value === undefined)) return undefined
  if (kind === 'reorder') return 'may'
  const present = new Set(placesOf(root).map(({ item }) => item.number))
  const missing = chain[chain.findLastIndex(({ number }) => present.has(number)) + 1]
  if (!missing || chain.slice(1).every(({ id }) => typeof id === 'string')) return undefined
  return missing.id ? 'may' : 'must'
}

/**
 * The pairs of items that are in another order in `merged` than in `view`, although none of the
 * edits has placed them or reordered their list.
 */
export const misplaced = (view, merged, edits) => {
  const moved = edits.flatMap(({ kind, number }) => (kind === 'move' ? number : []))
  // A swap may be sent as a move of the other item, which applies even if this one is gone.
  const reordered = edits.flatMap(({ siblings = [] }) => siblings)
  const now = new Map(placesOf(merged).map((place) => [place.item.number, place]))
  const lists = new Set(placesOf(view).flatMap(({ list }) => list ?? []))
  return [...lists].flatMap((list) => {
    if (list.items.some(({ number }) => reordered.includes(number))) return []
    const kept = list.items
      .flatMap((item) =>
        hasTwin(item, list) || moved.includes(item.number) ? [] : (now.get(item.number) ?? []),
      )
      .filter(({ item, list }) => !hasTwin(item, list))
    const indexOf = ({ item, list }) => list.items.indexOf(item)
    return kept.flatMap((place, i) =>
      i > 0 && indexOf(place) < indexOf(kept[i - 1])
        ? `${kept[i - 1].item.number}, ${place.item.number}`
        : [],
    )
  })
}

/** A value whose lists of items are sorted, so that only their order does not count. */
export const unordered = (value) => {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (!Array.isArray(value))
    return `{${Object.entries(value)
      .map(([key, part]) => `${key}:${unordered(part)}`)
      .sort()}}`
  return typeof value[0] === 'number' ? `${value}` : `[${value.map(unordered).sort()}]`
}

/** Puts the items into the order of a store's value, which must have the same ones. */
export const takeOrder = (item, value) => {
  for (const [name, list] of Object.entries(item.lists ?? {})) {
    const left = list.items.map((child) => ({ child, text: unordered(render(child)) }))
    list.items = value[name].map((shown) => {
      const text = unordered(shown)
      const [{ child }] = left.splice(
        left.findIndex((other) => other.text === text),
        1,
      )
      takeOrder(child, shown)
      return child
    })
  }
}

/** Each value with its path, in which items have their names. It makes differences readable. */
export const factsOf = (value, path = '') => {
  if (typeof value !== 'object' || value === null) return [`${path} = ${`${value}`.slice(-40)}`]
  const entries = Array.isArray(value)
    ? [...value.entries()]
    : Object.keys(value)
        .sort()
        .map((key) => [key, value[key]])
  return entries.flatMap(([key, part]) =>
    factsOf(part, `${path}/${Array.isArray(value) ? (part.name?.split(' ').at(-1) ?? '') : key}`),
  )
}
