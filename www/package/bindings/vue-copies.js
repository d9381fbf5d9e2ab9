// The immutable data of a Pinia store. Each reactive object has a memo, so an edit copies only the
// objects on its path. A large one has a memo for each chunk of its parts.
import * as vue from 'vue'
import { keysOf, rememberKeys } from '../common/difference.js'
import { MAX_DEPTH, isContainer, isPlain, isSameList } from '../sync/data/values.js'
import { StoreCopies, contentsOf, isMutable } from './mutable/store-copies.js'
import { Memo } from './vue-memo.js'

/** @typedef {{ members: any[], memo: Memo }} Chunk A run of a list's items, or of an object's keys. */

/** A chunk has between half and twice this many members. */
const CHUNK = 64

/**
 * The value behind a readonly proxy. `toRaw` would also remove a reactive proxy below it.
 * @type {(value: any) => any}
 */
export const writable = (value) => {
  if (!vue.isReadonly(value)) return value
  const raw = vue.toRaw(value)
  const isBehind = (/** @type {any} */ it) =>
    [vue.readonly(it), vue.shallowReadonly(it)].includes(value)
  return [vue.reactive(raw), vue.shallowReactive(raw)].find(isBehind) ?? raw
}

/**
 * Cuts `members` where the old chunks began, so that an insertion or a removal leaves the other
 * chunks as they are.
 * @type {(members: unknown[], old: Chunk[]) => Chunk[]}
 */
const cut = (members, old) => {
  const byFirst = new Map(old.map((chunk) => [chunk.members[0], chunk]))
  const chunks = []
  for (let start = 0, end; start < members.length; start = end) {
    end = start + CHUNK / 2
    while (end < members.length && end <= start + 2 * CHUNK && !byFirst.has(members[end])) end++
    if (end > start + 2 * CHUNK) end = start + CHUNK
    const [run, known] = [members.slice(start, end), byFirst.get(members[start])]
    chunks.push(
      known && isSameList(known.members, run) ? known : { members: run, memo: new Memo() },
    )
  }
  return chunks
}

/**
 * A reactive object's keys, or a list's raw items. The running memo then depends on them.
 * @type {(value: any) => any[]}
 */
const membersOf = (value) => {
  // Both calls only track. Reading the members through the proxy would take many times as long.
  if (Array.isArray(value)) value.includes(undefined)
  else Reflect.ownKeys(value)
  const raw = vue.toRaw(value)
  return Array.isArray(raw) ? raw : Object.keys(raw)
}

/**
 * Whether `data` has the contents of a store's value. It reads past Vue's proxies, which is many times as fast.
 * @type {(shown: any, data: any, depth?: number) => boolean}
 */
const isCopy = (shown, data, depth = 0) => {
  if (Object.is(shown, data) || depth > MAX_DEPTH) return true
  const value = vue.toRaw(vue.isRef(data) ? shown : vue.unref(shown))
  if (!isMutable(value) || !isMutable(data)) return Object.is(value, vue.toRaw(data))
  if (!isPlain(value)) {
    const [parts, copies] = [contentsOf(value), contentsOf(data)]
    return (
      parts.length === copies.length && parts.every((it, i) => isCopy(it, copies[i], depth + 1))
    )
  }
  const keys = Object.keys(value)
  for (const key of keys) if (!isCopy(value[key], data[key], depth + 1)) return false
  return isSameList(keys, keysOf(data))
}

/** The chunks of a large list or object. */
class Chunks {
  #memo = new Memo()
  /** @type {Chunk[]} */ #chunks = []
  /** @type {any[]} */ #members = []

  /**
   * Returns the data of `value`, which is `last` if that is equal.
   * @type {(value: any, last: any, toData: (part: unknown) => unknown) => object}
   */
  copy(value, last, toData) {
    const isList = Array.isArray(value)
    const isDeep = !vue.isShallow(value)
    /** @param {any} member */
    const read = (member) => {
      if (!isList) return toData(value[member])
      return toData(isDeep && typeof member === 'object' && member ? vue.reactive(member) : member)
    }
    const chunks = this.#memo.get(
      () => (this.#chunks = cut((this.#members = membersOf(value)), this.#chunks)),
    )
    const parts = /** @type {unknown[]} */ ([]).concat(
      ...chunks.map(({ members, memo }) => memo.get(() => Array.from(members, read))),
    )
    if (isList) return last && isSameList(last, parts) ? last : parts
    const keys = this.#members
    const hasParts = last && keys.every((key, i) => Object.is(last[key], parts[i]))
    if (hasParts && isSameList(keysOf(last), keys)) return last
    const data = Object.fromEntries(keys.map((key, i) => [key, parts[i]]))
    rememberKeys(data, keys)
    return data
  }
}

export class VueCopies extends StoreCopies {
  /** @type {WeakMap<object, Memo>} */ #memos = new WeakMap()
  /** @type {WeakMap<object, Chunks>} */ #chunks = new WeakMap()
  /**
   * A shallow or raw value is copied as a whole, so no other key of the store may cause that.
   * @type {Map<string, Memo>}
   */
  #keys = new Map()
  #changes = vue.shallowRef()
  #root = new Memo(() => vue.triggerRef(this.#changes))
  #store

  /** @param {{ $state: any }} store */
  constructor(store) {
    super(vue.toRaw)
    this.#store = store
  }

  /**
   * The data of the whole store. Vue tracks this like a `computed`.
   * @returns {any}
   */
  get state() {
    void this.#changes.value
    const hasChanged = this.#root.isStale
    const state = this.#copyState()
    if (!hasChanged || isCopy(this.#store.$state, state)) return state
    // Vue has missed a write, such as one to a `Date`, or to an object that the app had pushed.
    this.#root.expire()
    return this.#copyState()
  }

  #copyState() {
    return this.#root.get(() => {
      const old = this.#keys
      const keys = Object.keys(this.#store.$state)
      this.#keys = new Map(keys.map((key) => [key, old.get(key) ?? new Memo()]))
      return Object.fromEntries(
        Array.from(this.#keys, ([key, memo]) => [
          key,
          memo.get(() => this.toData(this.#store.$state[key])),
        ]),
      )
    })
  }

  /**
   * Makes `data` the copy of an object that has just been given its contents.
   * @type {(value: object, data: object) => void}
   */
  adopt(value, data) {
    this.pair(value, data)
    this.#memos.get(value)?.invalidate()
  }

  /**
   * @override
   * @type {StoreCopies['copy']}
   */
  copy(shown, path) {
    if (!vue.isReactive(shown)) return super.copy(shown, path)
    const value = writable(shown)
    const memo = this.#memos.get(value) ?? new Memo()
    this.#memos.set(value, memo)
    return memo.get(() => {
      const chunks = this.#chunksOf(value)
      if (!chunks) return super.copy(value, path)
      const data = chunks.copy(value, this.lastData(value), (part) => this.toData(part, path))
      this.pair(value, data)
      return data
    })
  }

  /** @param {any} value */
  #chunksOf(value) {
    const raw = vue.toRaw(value)
    if (!this.#chunks.has(value) && isContainer(raw))
      if ((Array.isArray(raw) ? raw : Object.keys(raw)).length > 2 * CHUNK)
        this.#chunks.set(value, new Chunks())
    return this.#chunks.get(value)
  }
}
