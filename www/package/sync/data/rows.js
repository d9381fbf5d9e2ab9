// The contents of a table: a persistent map from keys to values, which lists its keys like an object.
//
// Each key has a slot, and the values lie in chunks of slots. A new version copies one chunk and the list
// of chunks, and a comparison skips the chunks that two versions share:
//
//     slots     a: 0, b: 1, ... x: 256, y: 257       shared by all versions, and only grows
//     before    [ [A, B, ...], [X, Y ] ]
//     after     [  the same  , [X, Y'] ]
import { spend } from '../../common/work.js'
import { isSameList } from './values.js'

/** @import { Difference } from '../../common/difference.js' */
/** @typedef {{ byKey: Map<string, number>, keys: string[] }} Slots */

const CHUNK = 256

/**
 * JavaScript lists such keys first, in ascending order.
 * @param {string} key
 */
export const isIndex = (key) =>
  key[0] <= '9' && `${Number(key) >>> 0}` === key && key !== '4294967295'

/** @param {string} key */
const rankOf = (key) => (isIndex(key) ? Number(key) : 2 ** 32)

/** @type {(keys: string[], gone: Set<string>, come: Set<string>) => string[]} */
const nextKeys = (keys, gone, come) => {
  spend(keys.length * (gone.size > 1 ? 4 : Math.min(1, gone.size + come.size)))
  const [only] = gone
  if (gone.size === 1) keys = keys.toSpliced(keys.indexOf(only), 1)
  if (gone.size > 1) keys = keys.filter((key) => !gone.has(key))
  if (come.size === 0) return keys
  const all = keys.concat([...come])
  const end = all.slice(-come.size - 1).map(rankOf)
  const isSorted = end.every((rank, i) => i === 0 || end[i - 1] <= rank)
  if (!isSorted) spend(20 * all.length)
  return isSorted ? all : all.sort((a, b) => rankOf(a) - rankOf(b))
}

export class Rows {
  /**
   * @param {Slots} slots
   * @param {unknown[][]} chunks A slot without a value has `undefined`.
   * @param {string[]} keys Versions with the same keys share this list, so do not change it.
   */
  constructor(slots, chunks, keys) {
    this.slots = slots
    this.chunks = chunks
    this.keys = keys
  }

  /** @type {(keys: string[], values: unknown[]) => Rows} */
  static from(keys, values) {
    spend(20 * keys.length)
    const byKey = new Map()
    const chunks = []
    for (let slot = 0; slot < keys.length; slot++) byKey.set(keys[slot], slot)
    for (let slot = 0; slot < keys.length; slot += CHUNK)
      chunks.push(values.slice(slot, slot + CHUNK))
    return new Rows({ byKey, keys: [...keys] }, chunks, keys)
  }

  /** @type {(key: string) => any} */
  get(key) {
    const slot = this.slots.byKey.get(key)
    return slot === undefined ? undefined : this.chunks[Math.floor(slot / CHUNK)]?.[slot % CHUNK]
  }

  /** In the order of `keys`, which is mostly that of their slots. */
  values() {
    const { slots, chunks, keys } = this
    const values = new Array(keys.length)
    for (let i = 0, slot = 0; i < keys.length; i++, slot++) {
      if (slots.keys[slot] !== keys[i]) slot = Number(slots.byKey.get(keys[i]))
      values[i] = chunks[Math.floor(slot / CHUNK)][slot % CHUNK]
    }
    return values
  }

  /**
   * @param {Iterable<[string, unknown]>} changes `undefined` deletes a key.
   * @param {string[]} [order] All keys of the result. By default, new ones go last.
   * @returns {Rows}
   */
  with(changes, order) {
    const { slots } = this
    spend(CHUNK + this.chunks.length)
    const chunks = [...this.chunks]
    const [gone, come] = [new Set(), new Set()]
    for (const [key, value] of changes) {
      if (value !== undefined && !slots.byKey.has(key))
        slots.byKey.set(key, slots.keys.push(key) - 1)
      const slot = slots.byKey.get(key)
      if (slot === undefined) continue
      const at = Math.floor(slot / CHUNK)
      const old = chunks[at]?.[slot % CHUNK]
      if (Object.is(old, value)) continue
      if (chunks[at] === this.chunks[at]) chunks[at] = [...(chunks[at] ?? [])]
      chunks[at][slot % CHUNK] = value
      if (old === undefined) come.add(key)
      else if (value === undefined && !come.delete(key)) gone.add(key)
    }
    const rows = new Rows(slots, chunks, order ?? nextKeys(this.keys, gone, come))
    // Deleted keys keep their slots, and so do those of rejected changes.
    const isSparse = slots.keys.length > 2 * rows.keys.length + CHUNK
    return isSparse ? Rows.from(rows.keys, rows.values()) : rows
  }

  /**
   * Returns nothing unless both are versions of the same table.
   * @type {(after: Rows | undefined) => Difference<string> | undefined}
   */
  differenceTo(after) {
    if (after?.slots !== this.slots) return undefined
    const [removed, added] = [new Map(), new Map()]
    for (let at = 0; at < Math.max(this.chunks.length, after.chunks.length); at++) {
      if (this.chunks[at] === after.chunks[at]) continue
      const [old, next] = [this.chunks[at] ?? [], after.chunks[at] ?? []]
      for (let i = 0; i < Math.max(old.length, next.length); i++) {
        if (Object.is(old[i], next[i])) continue
        const key = this.slots.keys[at * CHUNK + i]
        if (old[i] !== undefined) removed.set(key, old[i])
        if (next[i] !== undefined) added.set(key, next[i])
      }
    }
    const keepsOrder = this.keys === after.keys || this.#keepsOrder(after, { removed, added })
    return { removed, added, keepsOrder }
  }

  /** @type {(after: Rows, difference: Difference<string>) => boolean} */
  #keepsOrder({ keys }, { removed, added }) {
    let kept = 0
    for (const key of this.keys)
      if (key === keys[kept]) kept++
      else if (added.has(key) || !removed.has(key)) return false
    return isSameList(
      keys.slice(kept),
      [...added.keys()].filter((key) => !removed.has(key)),
    )
  }
}
