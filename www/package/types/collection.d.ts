/** Items are ordered by key: numbers first, then strings by their UTF-16 code units. */
export type Key = string | number

/**
 * An immutable keyed collection. It is plain JSON; read and change it only with the functions of
 * this entry.
 */
export interface Collection<Value, K extends Key = string> {
  readonly keys: readonly K[]
  readonly values?: readonly Value[]
}

/**
 * An item that differs between two collections. `before` is `undefined` if it was added, and
 * `after` if it was removed.
 */
export interface Change<Value, K extends Key = string> {
  key: K
  before: Value | undefined
  after: Value | undefined
}

/** The collection without items. Give it a type with `const shapes: Collection<Shape> = empty`. */
export declare const empty: Collection<any, any>
/** The number of items. */
export declare function size(collection: Collection<unknown, Key>): number
/** A key's value, or `undefined`. */
export declare function get<Value, K extends Key>(
  collection: Collection<Value, K>,
  key: K,
): Value | undefined
/**
 * Adds or replaces an item, and freezes its value. Throws `INVALID_ARGUMENT` if the value is
 * `undefined`.
 */
export declare function set<Value, K extends Key>(
  collection: Collection<Value, K>,
  key: K,
  value: Value,
): Collection<Value, K>
/**
 * Replaces an item with the result of `change`. Does nothing if the key is missing, such as after
 * another user has removed it.
 */
export declare function update<Value, K extends Key>(
  collection: Collection<Value, K>,
  key: K,
  change: (value: Value) => Value,
): Collection<Value, K>
/** Removes an item, if it exists. */
export declare function remove<Value, K extends Key>(
  collection: Collection<Value, K>,
  key: K,
): Collection<Value, K>
/** Adds or replaces several items. */
export declare function setMany<Value, K extends Key>(
  collection: Collection<Value, K>,
  entries: Iterable<readonly [K, Value]>,
): Collection<Value, K>
/** Removes several items. */
export declare function removeMany<Value, K extends Key>(
  collection: Collection<Value, K>,
  keys: Iterable<K>,
): Collection<Value, K>
/** Iterates over the items in the order of their keys. */
export declare function entries<Value, K extends Key>(
  collection: Collection<Value, K>,
): IterableIterator<[K, Value]>
/** All values, in the order of their keys. */
export declare function values<Value>(collection: Collection<Value, Key>): Value[]
/**
 * Lists the items that were added, removed or replaced, in the order of their keys. If one
 * collection was derived from the other, the cost depends on the number of changes.
 */
export declare function changes<Value, K extends Key>(
  before: Collection<Value, K>,
  after: Collection<Value, K>,
): Change<Value, K>[]
