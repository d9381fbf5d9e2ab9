// Which item of one version of a document is which item of another. Components hold on to items,
// so every binding asks here. As in the engine, the `merge` rule of a list names its items' id.
import { DOCUMENT, internalsOf } from '../../common/source.js'
import { enter, idName, kindOf, patternsOf, scopeAt } from './scope.js'
import { changedIndexes, groupBy, isContainer, isSameKind } from './values.js'
import { pairByUniqueValue } from './unique-values.js'

/** @import { Scope } from './scope.js' */
/** @typedef {{ scope: Scope, id?: unknown }} Place A value's rules, and its id under them. */
/** @typedef {Place & { source?: any }} Match `source` is its old key, if it is an old object. */

/**
 * The scope at a path of a document, or of its history.
 * @type {(source: any, path?: string[]) => Scope}
 */
export const scopeOf = (source, path = []) =>
  scopeAt(path, [], patternsOf(Object(internalsOf(source[DOCUMENT] ?? source)?.options?.merge)))

/** @type {(item: any, scope: Scope) => unknown} */
export const itemId = (item, scope) => item?.[idName(scope)] ?? item?.id ?? undefined

/**
 * The place of `value` at `key` of a list or object.
 * @type {(outer: Scope, holder: object, key: any, value: unknown) => Place}
 */
export const placeOf = (outer, holder, key, value) => {
  const isItem = Array.isArray(holder)
  const id = itemId(value, isItem ? outer : enter(outer, key))
  // A rule's path names an item by its id, if it has one.
  const step = isItem && kindOf(outer) !== 'positional' ? (id ?? key) : key
  return { scope: enter(outer, step), id }
}

/** @type {(type: string) => (item: unknown) => Set<string>} */
const fieldsOf = (type) => (item) =>
  new Set(Object.entries(Object(item)).flatMap((it) => (typeof it[1] === type ? `${it}` : [])))

/**
 * Pairs the items without an id that have changed between the same neighbors: by a value that no
 * other has, and by position if nothing shows that they have shifted.
 * @type {(before: unknown[], after: unknown[], list: Scope) => { from: number, to: number }[]}
 */
const pairEdited = (before, after, list) => {
  const inPlace = before.slice(0, after.length).map((_, i) => ({ from: i, to: i }))
  if (kindOf(list) === 'positional' || before.length * after.length <= 1) return inPlace
  const [byText, byNumber] = [fieldsOf('string'), fieldsOf('number')].map((read) =>
    pairByUniqueValue(before.map(read), after.map(read), []),
  )
  // Numbers coincide often.
  const pairs = byText.length > 0 ? byText : byNumber
  const hasShifted = before.length !== after.length || pairs.some(({ from, to }) => from !== to)
  return hasShifted ? pairs : inPlace
}

/**
 * Matches the items that are not identical at their index. Returns the old index for each new one.
 * @type {(before: unknown[], after: unknown[], list: Scope) => Map<number, number>}
 */
const matchItems = (before, after, list) => {
  const sources = new Map()
  const changed = changedIndexes(before, after)
  let [old, now] = [before, after].map(({ length }) => changed.filter((i) => i < length))
  if (old.length === 0) return sources
  /** @type {((item: unknown) => unknown)[]} */
  const keys = [(item) => (isContainer(item) ? item : undefined), (item) => itemId(item, list)]
  for (const keyOf of keys) {
    const byKey = groupBy(old, (i) => keyOf(before[i]))
    byKey.delete(undefined)
    for (const j of now) sources.set(j, byKey.get(keyOf(after[j]))?.shift())
    const taken = new Set(sources.values())
    old = old.filter((i) => !taken.has(i))
    now = now.filter((j) => sources.get(j) === undefined)
  }
  // A gap is a run of unmatched items. It is identified by the number of matched items before it.
  const [oldGaps, gaps] = [old, now].map((left) => groupBy([...left.keys()], (k) => left[k] - k))
  for (const [gap, ranks] of gaps) {
    const [i, j] = [(oldGaps.get(gap) ?? []).map((k) => old[k]), ranks.map((k) => now[k])]
    const [oldItems, items] = [i.map((it) => before[it]), j.map((it) => after[it])]
    for (const { from, to } of pairEdited(oldItems, items, list)) sources.set(j[to], i[from])
  }
  return sources
}

/**
 * Matches the parts of two versions of a list or object. Returns a function from a key of the new
 * version to its `Match`.
 * @type {(before: any, after: any, scope: Scope) => (key: any) => Match}
 */
export const matchParts = (before, after, scope) => {
  const sources = Array.isArray(after) ? matchItems(before ?? [], after, scope) : undefined
  return (key) => {
    const source = sources?.has(key) ? sources.get(key) : key
    const [old, place] = [before?.[source], placeOf(scope, after, key, after[key])]
    const isSame = isSameKind(old, after[key]) && placeOf(scope, after, key, old).id === place.id
    return isSame ? { ...place, source } : place
  }
}

/**
 * All lists and objects of a state. One without an id is its own key.
 * @type {(state: object, scope: Scope) => Map<unknown, object[]>}
 */
export const recordsById = (state, scope) => {
  /** @type {Map<any, Place>} */
  const places = new Map([[state, { scope }]])
  for (const [value, { scope }] of places)
    for (const [key, part] of Object.entries(value))
      if (isContainer(part)) places.set(part, placeOf(scope, value, key, part))
  return groupBy([...places.keys()], (value) => places.get(value)?.id ?? value)
}

/** @type {(a: any, b: any) => boolean} */
const hasKeysOf = (a, b) => Object.keys(b).every((key) => b[key] === undefined || key in a)

/**
 * Finds the record that has moved to another place, where it is `record`. The id is not enough: a
 * card may have the id of a column, and some apps number the items of each list from 1.
 * @param {any[]} before The earlier records with its id.
 * @param {any} record
 * @param {() => object[] | undefined} namesakes The current records with its id.
 */
export const findMoved = (before, record, namesakes) => {
  /** @param {object} other */
  const isAlike = (other) => hasKeysOf(other, record) || hasKeysOf(record, other)
  const alike = before.filter(isAlike)
  const equal = alike.filter((old) =>
    Object.keys(old).every((key) => isContainer(old[key]) || old[key] === record[key]),
  )
  if (equal.length === 1) return equal[0]
  return alike.length === 1 && namesakes()?.filter(isAlike).length === 1 ? alike[0] : undefined
}
