// Merges Yjs updates and drops their deleted content without a `Y.Doc`, so time and memory are in
// proportion to those updates. A `Y.Doc` needs the whole document, and quadratic time for some.
// `Y.mergeUpdates` drops nothing, and joins no keystrokes.
import * as Y from 'yjs'
import { call } from '../../common/errors.js'
import { fromBase64 } from './base64.js'

/** @typedef {{ clock: number, len: number }} Range */
/** @typedef {Map<number, Range[]>} Ranges Sorted ranges of clocks, by Yjs client. */
/** @typedef {Y.Item | Y.GC | Y.Skip} Struct */

/** Joining copies the values of an array's items, so a longer item is left alone. */
const MAX_JOINED = 100

/** @type {<T>(lists: Map<number, T[]>, client: number) => T[]} */
const listOf = (lists, client) => {
  const list = lists.get(client) ?? []
  lists.set(client, list)
  return list
}

/** @type {(ranges: Range[], next: Range) => void} */
const addRange = (ranges, { clock, len }) => {
  const last = ranges.at(-1)
  if (!last || clock > last.clock + last.len) ranges.push({ clock, len })
  else last.len = Math.max(last.len, clock + len - last.clock)
}

/** @type {(sets: Ranges[]) => Ranges} */
export const unite = (sets) => {
  /** @type {Map<number, Range[][]>} */
  const lists = new Map()
  for (const set of sets) for (const [client, ranges] of set) listOf(lists, client).push(ranges)
  /** @type {Ranges} */
  const united = new Map()
  for (const [client, all] of lists) {
    const ranges = listOf(united, client)
    for (const range of all.flat().sort((a, b) => a.clock - b.clock)) addRange(ranges, range)
  }
  return united
}

/** @type {(clients: Ranges, id: unknown) => boolean} */
const includes = (clients, id) => id instanceof Y.ID && Y.isDeleted({ clients }, id)

/**
 * A corrupt update must not block the rest.
 * @param {string[]} updates
 */
const decode = (updates) => {
  /** @type {ReturnType<typeof Y.decodeUpdate>[]} */
  const decoded = []
  for (const update of updates) call(() => decoded.push(Y.decodeUpdate(fromBase64(update))))
  return decoded
}

/** @type {(updates: string[]) => Ranges} */
export const deletedIn = (updates) => unite(decode(updates).map(({ ds }) => ds.clients))

/**
 * Whether a struct is more than the tombstone of deleted content.
 * @param {unknown} struct
 * @returns {struct is Y.Item}
 */
export const hasContent = (struct) =>
  struct instanceof Y.Item && !(struct.content instanceof Y.ContentDeleted)

/**
 * The part of an item between two of its clocks.
 * @type {(item: Y.Item, from: number, to: number, isDeleted?: boolean) => Y.Item}
 */
const slice = (item, from, to, isDeleted = !hasContent(item)) => {
  const { id, origin, rightOrigin, parent, parentSub, length } = item
  // Only a text, an array's values and a tombstone can have more than one clock.
  const whole = /** @type {any} */ (item.content)
  let content = whole
  if (isDeleted) content = new Y.ContentDeleted(to - from)
  else if (to - from < length)
    content = new whole.constructor((whole.str ?? whole.arr).slice(from - id.clock, to - id.clock))
  const left = from > id.clock ? Y.createID(id.client, from - 1) : origin
  const start = Y.createID(id.client, from)
  return new Y.Item(start, null, left, null, rightOrigin, parent, parentSub, content)
}

/**
 * Joins two adjacent structs if the result splits into the same two again.
 * @type {(left: Struct, right: Struct) => boolean}
 */
const join = (left, right) => {
  const continues =
    left instanceof Y.Item && right instanceof Y.Item
      ? Y.compareIDs(right.origin, left.lastId) &&
        Y.compareIDs(right.rightOrigin, left.rightOrigin) &&
        left.content.constructor === right.content.constructor &&
        (left.length < MAX_JOINED || !('arr' in left.content)) &&
        left.content.mergeWith(right.content)
      : left instanceof Y.GC && right instanceof Y.GC
  if (continues) left.length += right.length
  return continues
}

/**
 * One client's structs in order, without overlaps, and with a `Skip` for each gap.
 * @param {Struct[]} structs
 * @returns {Generator<Struct>}
 */
function* contiguous(structs) {
  let end = structs.sort((a, b) => a.id.clock - b.id.clock)[0].id.clock
  for (const struct of structs) {
    const { client, clock } = struct.id
    const [start, next] = [end, clock + struct.length]
    if (next <= start) continue
    end = next
    if (clock > start) yield new Y.Skip(Y.createID(client, start), clock - start)
    if (clock >= start) yield struct
    else if (struct instanceof Y.Item) yield slice(struct, start, next)
    else yield new Y.GC(Y.createID(client, start), next - start)
  }
}

/**
 * Replaces the deleted content of one client's structs by tombstones.
 * @param {Iterable<Struct>} structs
 * @param {Range[]} deleted
 * @returns {Generator<Struct>}
 */
function* purged(structs, deleted) {
  let at = 0
  for (const struct of structs) {
    const end = struct.id.clock + struct.length
    let done = struct.id.clock
    if (!hasContent(struct)) {
      yield struct
      continue
    }
    for (; at < deleted.length && deleted[at].clock < end; at++) {
      const { clock, len } = deleted[at]
      const [from, to] = [Math.max(clock, done), Math.min(clock + len, end)]
      if (to <= from) continue
      if (from > done) yield slice(struct, done, from)
      yield slice(struct, from, to, true)
      done = to
      // The range may go on in the next struct.
      if (done === end) break
    }
    if (done < end) yield done === struct.id.clock ? struct : slice(struct, done, end)
  }
}

/**
 * An update in Yjs's first format, in which every count and clock is written like a length.
 * @type {(structs: Map<number, Struct[]>, deleted: Ranges) => Uint8Array}
 */
export const encode = (structs, deleted) => {
  const encoder = new Y.UpdateEncoderV1()
  /** @param {number[]} numbers */
  const write = (...numbers) => numbers.forEach((number) => encoder.writeLen(number))
  /** @type {<T>(lists: Map<number, T[]>) => [number, T[]][]} */
  const begin = (lists) => {
    const filled = [...lists].filter(([, list]) => list.length > 0)
    write(filled.length)
    return filled.sort(([a], [b]) => b - a)
  }
  for (const [client, list] of begin(structs)) {
    write(list.length, client, list[0].id.clock)
    for (const struct of list) struct.write(encoder, 0)
  }
  for (const [client, ranges] of begin(deleted)) {
    write(client, ranges.length)
    for (const { clock, len } of ranges) write(clock, len)
  }
  return encoder.toUint8Array()
}

/** @type {(structs: Struct[]) => Range[]} */
const collectedIn = (structs) =>
  structs.flatMap((it) => (it instanceof Y.GC ? { clock: it.id.clock, len: it.length } : []))

/**
 * One update with the same clocks and deletions as the given ones.
 * @param {string[]} updates
 * @param {Ranges} [deleted] The content to drop. The document must keep those deletions.
 */
export const rewrite = (updates, deleted = new Map()) => {
  const decoded = decode(updates)
  /** @type {Map<number, Struct[]>} */
  const structs = new Map()
  for (const struct of decoded.flatMap((it) => it.structs))
    if (!(struct instanceof Y.Skip)) listOf(structs, struct.id.client).push(struct)
  // An item can precede the one that it refers to. It is then found by the next compaction.
  const known = unite([new Map([...structs].map(([client, list]) => [client, collectedIn(list)]))])
  /** @type {Ranges} */
  const collected = new Map()
  /** @param {unknown} id */
  const isCollected = (id) => includes(known, id) || includes(collected, id)
  /**
   * What is inside a deleted type needs no position any more.
   * @param {Y.Item} item
   */
  const isOrphan = ({ parent, origin, rightOrigin }) =>
    includes(deleted, parent) || [parent, origin, rightOrigin].some(isCollected)
  for (const [client, given] of structs) {
    /** @type {Struct[]} */
    const list = []
    for (let struct of purged(contiguous(given), deleted.get(client) ?? [])) {
      const { id, length } = struct
      if (struct instanceof Y.Item && isOrphan(struct)) struct = new Y.GC(id, length)
      if (struct instanceof Y.GC)
        addRange(listOf(collected, client), { clock: id.clock, len: length })
      if (list.length === 0 || !join(list[list.length - 1], struct)) list.push(struct)
    }
    structs.set(client, list)
  }
  return encode(structs, unite(decoded.map(({ ds }) => ds.clients)))
}
