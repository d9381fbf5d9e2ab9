// An immutable keyed collection in plain JSON, whose updates cost O(log n). Reducers run this code
// and states store its layout, so its results must stay the same in every release.
//
// It is a B+ tree ordered by key. Unlike a hash trie it needs no hash function, so no choice of
// keys can unbalance it.
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'

/** @import { Change, Collection, Key } from '../types/collection.js' */
/** @typedef {Collection<any, any>} AnyCollection A tree as the app sees it. */
/**
 * A leaf has a value for each key. A branch has a child for each key, which is that child's first.
 * @typedef {{ keys: Key[], values: any[] } | { keys: Key[], children: Tree[], size: number }} Tree
 */

/** How many keys a node has at most, and at least unless it is the root. */
const [MAX, MIN] = [32, 8]
const IMMER_DRAFT = Symbol.for('immer-state')

/**
 * Numbers come before strings.
 * @type {(a: Key, b: Key) => boolean}
 */
const isBefore = (a, b) => (typeof a === typeof b ? a < b : typeof a === 'number')

/**
 * The index of the last key that is not after `key`, or -1.
 * @type {(keys: Key[], key: Key) => number}
 */
const search = (keys, key) => {
  let [low, high] = [0, keys.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (isBefore(key, keys[middle])) high = middle
    else low = middle + 1
  }
  return low - 1
}

/** @type {(method: string, value: any) => Tree} */
const checked = (method, value) => {
  if (!Array.isArray(value?.keys) || !Array.isArray(value.values ?? value.children))
    throw badArgument(method, 'a collection', value)
  return value
}

/**
 * Freezes what is new, so that a node can give the state to the app without copying it. Returns
 * whether that has worked: Immer's drafts cannot be frozen, and Immer freezes its result itself.
 * @type {(value: any) => boolean}
 */
const freeze = (value) => {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return true
  if (value[IMMER_DRAFT] || ArrayBuffer.isView(value)) return false
  let isFrozen = true
  for (const part of Array.isArray(value) ? value : Object.values(value))
    isFrozen = freeze(part) && isFrozen
  if (isFrozen) Object.freeze(value)
  return isFrozen
}

/** @type {(tree: Tree) => AnyCollection} */
const frozen = (tree) => {
  freeze(tree)
  return tree
}

/** @type {(tree: Tree) => number} */
const sizeOf = (tree) => ('size' in tree ? tree.size : tree.keys.length)
/** @type {(tree: Tree) => any[]} */
const partsOf = (tree) => ('values' in tree ? tree.values : tree.children)
/** @type {(children: Tree[]) => Tree} */
const branch = (children) => ({
  keys: children.map(({ keys }) => keys[0]),
  children,
  size: children.reduce((sum, child) => sum + sizeOf(child), 0),
})

/** @type {<T>(list: T[], at: number, count: number, ...items: T[]) => T[]} */
const spliced = (list, at, count, ...items) => {
  const copy = [...list]
  copy.splice(at, count, ...items)
  return copy
}

/**
 * The node, or its halves if it is too large.
 * @type {(tree: Tree) => Tree[]}
 */
const split = (tree) => {
  const { length } = tree.keys
  if (length <= MAX) return [tree]
  return [
    [0, length >> 1],
    [length >> 1, length],
  ].map((range) =>
    'values' in tree
      ? { keys: tree.keys.slice(...range), values: tree.values.slice(...range) }
      : branch(tree.children.slice(...range)),
  )
}

/** @type {(a: Tree, b: Tree) => Tree} */
const merge = (a, b) =>
  'values' in a
    ? { keys: [...a.keys, ...b.keys], values: [...a.values, ...partsOf(b)] }
    : branch([...a.children, ...partsOf(b)])

/**
 * Replaces a key's value, where `undefined` stands for none. The result may be too large or too
 * small, which its parent repairs.
 * @type {(tree: Tree, key: Key, change: (value: any) => any) => Tree}
 */
const changeIn = (tree, key, change) => {
  const { keys } = tree
  const at = search(keys, key)
  if ('values' in tree) {
    const { values } = tree
    const before = keys[at] === key ? values[at] : undefined
    const value = change(before)
    if (value === before) return tree
    if (before === undefined)
      return { keys: spliced(keys, at + 1, 0, key), values: spliced(values, at + 1, 0, value) }
    if (value === undefined) return { keys: spliced(keys, at, 1), values: spliced(values, at, 1) }
    return { keys, values: spliced(values, at, 1, value) }
  }
  const [{ children }, index] = [tree, Math.max(at, 0)]
  const child = changeIn(children[index], key, change)
  if (child === children[index]) return tree
  if (sizeOf(child) === sizeOf(children[index]))
    return { keys, children: spliced(children, index, 1, child), size: tree.size }
  if (child.keys.length >= MIN) return branch(spliced(children, index, 1, ...split(child)))
  const merged = index > 0 ? merge(children[index - 1], child) : merge(child, children[1])
  return branch(spliced(children, Math.max(index - 1, 0), 2, ...split(merged)))
}

/** @type {(root: Tree, key: Key, change: (value: any) => any) => Tree} */
const changeRoot = (root, key, change) => {
  const tree = changeIn(root, key, change)
  if (tree.keys.length > MAX) return branch(split(tree))
  return 'children' in tree && tree.children.length === 1 ? tree.children[0] : tree
}

/** @type {(method: string, tree: Tree, key: Key, value: unknown) => Tree} */
const put = (method, tree, key, value) => {
  if (typeof key !== 'string' && !Number.isFinite(key))
    throw badArgument(method, 'a string or a finite number as the key', key)
  if (value === undefined)
    throw fail(
      'INVALID_ARGUMENT',
      `${method}() got undefined as the value of ${JSON.stringify(key)}: store null, or call remove()`,
    )
  return changeRoot(tree, key === 0 ? 0 : key, () => value)
}

/**
 * Keys of other types are in no collection.
 * @type {(tree: Tree, key: Key) => Tree}
 */
const drop = (tree, key) => changeRoot(tree, key, () => undefined)

export const empty = frozen({ keys: [], values: [] })

/** @param {AnyCollection} collection */
export const size = (collection) => sizeOf(checked('size', collection))

/**
 * @param {AnyCollection} collection
 * @param {Key} key
 */
export const get = (collection, key) => {
  let tree = checked('get', collection)
  while ('children' in tree) tree = tree.children[Math.max(search(tree.keys, key), 0)]
  const at = search(tree.keys, key)
  return tree.keys[at] === key ? tree.values[at] : undefined
}

/**
 * @param {AnyCollection} collection
 * @param {Key} key
 * @param {unknown} value
 */
export const set = (collection, key, value) =>
  frozen(put('set', checked('set', collection), key, value))

/**
 * @param {AnyCollection} collection
 * @param {Key} key
 * @param {(value: any) => unknown} change
 */
export const update = (collection, key, change) => {
  const value = get(checked('update', collection), key)
  return value === undefined
    ? collection
    : frozen(put('update', /** @type {Tree} */ (collection), key, change(value)))
}

/**
 * @param {AnyCollection} collection
 * @param {Key} key
 */
export const remove = (collection, key) => frozen(drop(checked('remove', collection), key))

/**
 * @param {AnyCollection} collection
 * @param {Iterable<readonly [Key, unknown]>} entries
 */
export const setMany = (collection, entries) =>
  frozen(
    [...entries].reduce(
      (tree, [key, value]) => put('setMany', tree, key, value),
      checked('setMany', collection),
    ),
  )

/**
 * @param {AnyCollection} collection
 * @param {Iterable<Key>} keys
 */
export const removeMany = (collection, keys) =>
  frozen([...keys].reduce(drop, checked('removeMany', collection)))

/**
 * @param {AnyCollection} collection
 * @returns {Generator<[any, any]>}
 */
export function* entries(collection) {
  for (const stack = [checked('entries', collection)]; stack.length > 0;) {
    const tree = /** @type {Tree} */ (stack.pop())
    if ('children' in tree) stack.push(...[...tree.children].reverse())
    else for (let i = 0; i < tree.keys.length; i++) yield [tree.keys[i], tree.values[i]]
  }
}

/** @param {AnyCollection} collection */
export const values = (collection) => Array.from(entries(collection), ([, value]) => value)

/**
 * Walks both trees in the order of their keys, and skips the nodes that they share.
 * @param {AnyCollection} before
 * @param {AnyCollection} after
 * @returns {Change<any, any>[]}
 */
export const changes = (before, after) => {
  /** What is left of each, with its first node on top. */
  const stacks = /** @type {Tree[]} */ ([before, after]).map((tree) =>
    sizeOf(checked('changes', tree)) > 0 ? [tree] : [],
  )
  const found = []
  while (stacks.some((stack) => stack.length > 0)) {
    const [a, b] = stacks.map((stack) => stack.at(-1))
    const first =
      !b || (a && isBefore(a.keys[0], b.keys[0]))
        ? [0]
        : !a || isBefore(b.keys[0], a.keys[0])
          ? [1]
          : [0, 1]
    const sizes = first.map((side) => sizeOf(stacks[side][stacks[side].length - 1]))
    if (a === b) stacks.forEach((stack) => stack.pop())
    else if (Math.max(...sizes) > 1) open(stacks[first[sizes.indexOf(Math.max(...sizes))]])
    else {
      const [old, now] = stacks.map((stack, side) =>
        first.includes(side) ? stack.pop() : undefined,
      )
      const change = {
        key: (old ?? now)?.keys[0],
        before: old && partsOf(old)[0],
        after: now && partsOf(now)[0],
      }
      if (change.before !== change.after) found.push(change)
    }
  }
  return found
}

/**
 * Replaces the top of a stack by its children, or by a leaf for each of its items.
 * @param {Tree[]} stack
 */
const open = (stack) => {
  const tree = /** @type {Tree} */ (stack.pop())
  for (let i = tree.keys.length - 1; i >= 0; i--)
    stack.push(
      'children' in tree ? tree.children[i] : { keys: [tree.keys[i]], values: [tree.values[i]] },
    )
}
