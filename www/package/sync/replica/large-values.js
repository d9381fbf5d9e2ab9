// Sends a value that is too large for one change as a series of growing parts. Each part contains
// the previous one, so the last committed part is all that is needed to resume.
import { jsonBytes } from '../data/change.js'
import { enter, enterItem, idName, idOf, isEqual, isId, isWhole, kindOf } from '../data/scope.js'
import { own } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/**
 * @typedef {object} Piece A value, or a value inside it.
 * @property {any} value
 * @property {Scope} scope
 * @property {string} key Its key or index in its parent.
 * @property {Scope} [list] The scope of its parent, if that is a list.
 * @property {boolean} [isRecord] Every part must have all its properties.
 * @property {number} [size] Kept by `sizeOf`.
 * @property {Piece[] | false} [children] Kept by `cut`.
 */

/**
 * An object with at most this many properties is a record. Every part has all the properties of a
 * record, because `validate` and the app's components expect them.
 */
const MAX_FIELDS = 32
/** A part has half the size limit at first. If it does not fit, the next share is tried. */
const SHARES = [2, 4, 8, 16, 32, 64, 128, 256].map((divisor) => 1 / divisor)

/** @param {Piece} piece */
const sizeOf = (piece) => (piece.size ??= jsonBytes(piece.value))

/** @param {Piece} piece */
const isIdList = ({ value, scope }) =>
  Array.isArray(value) && isId(value[0]) && idOf(value[0], scope) !== undefined

/**
 * Lists of ids are sent last, so that no page shows an id without its record.
 * @type {(a: Piece, b: Piece) => number}
 */
export const bySendingOrder = (a, b) => Number(isIdList(a)) - Number(isIdList(b))

/**
 * The items or properties of a value, in the order of sending.
 * @type {(piece: { value: any, scope: Scope }) => Piece[]}
 */
export const childrenOf = ({ value, scope }) =>
  Array.isArray(value)
    ? value.map((item, i) => ({
        key: `${i}`,
        value: item,
        scope: enterItem(scope, item, i),
        list: scope,
      }))
    : Object.keys(value)
        .map((key) => ({ key, value: value[key], scope: enter(scope, key) }))
        .sort(bySendingOrder)

/**
 * Whether `union` can put the piece together again. It finds an item by its id, and cannot tell a
 * repeated string from one that it has added already.
 * @param {Piece} piece
 */
const isDivisible = ({ value, scope, list }) => {
  if (isWhole(value, scope) || (list && idOf(value, list) === undefined)) return false
  if (!Array.isArray(value) || kindOf(scope) === 'positional') return true
  return new Set(value).size === value.length
}

/**
 * A piece's children, if it is divisible. They are made and measured once for all parts.
 * @param {Piece} piece
 */
const cut = (piece) => (piece.children ??= isDivisible(piece) && childrenOf(piece))

/** @type {(piece: Piece, limit: number) => boolean} */
export const canBeSent = (piece, limit) => {
  if (sizeOf(piece) <= limit) return true
  const children = cut(piece)
  return children && children.every((child) => canBeSent(child, limit))
}

/**
 * Returns `sent` with about `budget` more bytes of the value. The first part may be empty, and each
 * later one adds at least one piece.
 * @type {(root: Piece, sent: unknown, budget: number, limit: number) => unknown}
 */
const nextPart = (root, sent, budget, limit) => {
  let left = budget
  const mustGrow = sent !== undefined
  /** @param {Piece} piece */
  const split = (piece) => (sizeOf(piece) > budget || isIdList(piece)) && cut(piece)
  /** @param {Piece[]} children */
  const areFields = (children) =>
    children.length <= MAX_FIELDS &&
    jsonBytes(children.map((child) => Boolean(split(child)) || child.value)) <= limit

  /** @type {(piece: Piece, sent: any) => unknown} */
  const grow = (piece, sent) => {
    const { value, scope, list = scope } = piece
    if (isEqual(value, sent)) return value
    const [children, isList] = [split(piece), Array.isArray(value)]
    if (!children) {
      left -= sizeOf(piece)
      return value
    }
    const isRecord = piece.isRecord ?? (!isList && areFields(children))
    const parts = new Map()
    for (const child of children) {
      const { key } = child
      const earlier = isList ? sent?.[key] : own(sent, key)
      const isId = key === idName(scope) || key === idName(list)
      const isRequired = isRecord || isId || earlier !== undefined
      if (left < 0 && !isRequired) continue
      const isFirst = mustGrow && left === budget
      const part = grow(child, earlier)
      if (left >= 0 || isRequired || isFirst) parts.set(key, part)
    }
    if (isList) return [...parts.values()]
    const keys = Object.keys(value).filter((key) => parts.has(key))
    return Object.fromEntries(keys.map((key) => [key, parts.get(key)]))
  }
  return grow(root, sent)
}

/**
 * The first parts of several top-level keys, grouped into changes. Keys may refer to each other, so
 * there is only one group, unless values that cannot be split need more.
 * @type {(values: Slices, scope: Scope, limit: number) => Slices[]}
 */
export const firstParts = (values, scope, limit) => {
  const root = { key: '', value: values, scope, isRecord: true }
  const room = limit * SHARES[0]
  let parts = values
  for (const share of SHARES)
    if (jsonBytes(parts) > room) parts = Object(nextPart(root, undefined, limit * share, limit))
  const sizes = Object.keys(parts).map((key) => ({ key, size: jsonBytes([key, parts[key]]) }))
  /** @type {Slices[]} */
  const groups = []
  let left = 0
  for (const { key, size } of sizes.sort((a, b) => a.size - b.size)) {
    if (size > left) {
      groups.push({})
      left = room
    }
    groups[groups.length - 1][key] = parts[key]
    left -= size
  }
  return groups
}

/**
 * Sends what a top-level key's value has beyond `sent`. Resolves with `false` if that contains
 * something that fits into no change.
 * @param {Piece} root
 * @param {unknown} sent The last committed part, if any.
 * @param {number} limit In bytes.
 * @param {(part: unknown) => Promise<boolean>} send Resolves with `false` if the part does not fit.
 */
export const sendInParts = async (root, sent, limit, send) => {
  // The shared data may have the piece that is too large.
  if (!canBeSent(root, limit)) return send(root.value)
  for (let attempt = 0; !isEqual(sent, root.value);) {
    if (attempt === SHARES.length) return false
    const part = nextPart(root, sent, limit * SHARES[attempt++], limit)
    if (await send(part)) [sent, attempt] = [part, 0]
  }
  return true
}
