// Sends a value that is too large for one change as a series of growing parts. Each part contains
// the previous one, so the last committed part is all that is needed to resume.
import { fail } from '../../common/errors.js'
import { jsonBytes } from '../data/change.js'
import { enter, enterItem, idName, idOf, isEqual, isWhole, kindOf } from '../data/scope.js'
import { own } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/**
 * @typedef {object} Piece A value, or a value inside it.
 * @property {any} value
 * @property {Scope} scope
 * @property {string} key Its key or index in its parent.
 * @property {Scope} [list] The scope of its parent, if that is a list.
 */

/**
 * An object with at most this many properties is a record. Every part has all the properties of a
 * record, because `validate` and the app's components expect them.
 */
const MAX_FIELDS = 32
/** A part that does not fit is tried again with half the size, down to this share of the limit. */
const SMALLEST_SHARE = 1 / 256

/** @type {(piece: Piece) => Piece[]} */
const childrenOf = ({ value, scope }) =>
  Object.entries(value).map(([key, child]) =>
    Array.isArray(value)
      ? { key, value: child, scope: enterItem(scope, child, key), list: scope }
      : { key, value: child, scope: enter(scope, key) },
  )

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

/** @type {(piece: Piece, limit: number) => boolean} */
const canBeSent = (piece, limit) =>
  jsonBytes(piece.value) <= limit ||
  (isDivisible(piece) && childrenOf(piece).every((child) => canBeSent(child, limit)))

/**
 * Returns `sent` with about `budget` more bytes of the value, and always with at least one piece.
 * @type {(root: Piece, sent: unknown, budget: number, limit: number) => unknown}
 */
const nextPart = (root, sent, budget, limit) => {
  let left = budget
  /** @param {Piece} piece */
  const isSplit = (piece) => jsonBytes(piece.value) > budget && isDivisible(piece)
  /** @param {Piece[]} children */
  const areFields = (children) =>
    children.length <= MAX_FIELDS &&
    jsonBytes(children.map((child) => isSplit(child) || child.value)) <= limit

  /** @type {(piece: Piece, sent: any) => unknown} */
  const grow = (piece, sent) => {
    const { value, scope, list = scope } = piece
    if (isEqual(value, sent)) return value
    if (!isSplit(piece)) {
      left -= jsonBytes(value)
      return value
    }
    const [children, isList] = [childrenOf(piece), Array.isArray(value)]
    const isRecord = !isList && areFields(children)
    const entries = []
    for (const child of children) {
      const { key } = child
      const earlier = isList ? sent?.[key] : own(sent, key)
      const isId = key === idName(scope) || key === idName(list)
      const isRequired = isRecord || isId || earlier !== undefined
      if (left < 0 && !isRequired) continue
      const isFirst = left === budget
      const part = grow(child, earlier)
      if (left >= 0 || isRequired || isFirst) entries.push([key, part])
    }
    return isList ? entries.map(([, part]) => part) : Object.fromEntries(entries)
  }
  return grow(root, sent)
}

/**
 * Sends as much as fits into one change of what a top-level key's value has beyond `sent`. Resolves
 * with an error, and sends nothing, if the value contains something that fits into no change.
 * @param {Piece} root
 * @param {unknown} sent The last committed part, if any.
 * @param {number} limit In bytes.
 * @param {(part: unknown) => Promise<boolean>} send Resolves with `false` if the part does not fit.
 */
export const sendNextPart = async (root, sent, limit, send) => {
  if (await send(root.value)) return undefined
  if (canBeSent(root, limit))
    for (let budget = limit / 2; budget >= limit * SMALLEST_SHARE; budget /= 2)
      if (await send(nextPart(root, sent, budget, limit))) return undefined
  return fail(
    'TOO_LARGE',
    `\`${root.key}\` cannot be shared, because one of its values exceeds ${limit} bytes and cannot be split: store that value as a file, or raise \`maxActionBytes\``,
  )
}
