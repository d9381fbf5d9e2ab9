// One object or list of a document, with an identity that outlasts its immutable versions.
import { withParts } from '../../common/tables.js'
import { isContainer, map } from './values.js'
import { placeOf } from './item-identity.js'

/** @import { Place } from './item-identity.js' */

/** Stands for the set of an object's keys, where a key is tracked or has changed. */
export const KEYS = /* @__PURE__ */ Symbol()

/** @type {(part: unknown) => any} */
export const dataOf = (part) => (part instanceof Branch ? part.data : part)

/** @type {(data: unknown) => any} */
export const partOf = (data) => (isContainer(data) ? new Branch(data) : data)

export class Branch {
  /** @type {any} */ #parts
  /** @type {any} */ #data
  /**
   * The keys whose parts may differ from `#data`.
   * @type {Set<any> | undefined}
   */
  #changed
  /**
   * The keys of an object that were deleted since, even if they are back.
   * @type {string[] | undefined}
   */
  #deleted
  /** The place of a root: the document, or a branch where it was removed. */
  ownPlace = /** @type {Place | undefined} */ (undefined)
  /** @type {Branch | undefined} */ parent
  /** @type {any} */ key
  /** @type {any} */ proxy
  /** @type {any} What the app sees: the proxy, or the framework's own around it. */
  exposed
  /** @type {Record<string, (...args: any[]) => unknown> | undefined} */ traps
  /**
   * The object that the app has assigned, if this branch is a copy of one.
   * @type {any}
   */
  origin
  /**
   * True if the branch does not own all its parts, and must adopt them when it enters the document.
   * For example, a new copy still contains the app's own objects, and a replaced list shares items
   * with the list that replaced it.
   */
  hasForeignParts = false
  /**
   * True if the branch was removed by something other than a mutation of its proxies, such as a
   * remote change.
   */
  isGone = false

  /**
   * @param {any} data The current version.
   * @param {any} [parts]
   */
  constructor(data, parts) {
    this.#data = data
    this.#parts = parts
    this.isList = Array.isArray(data)
  }

  /** The current version. It is built when it is read, so that a write does not copy its list. */
  get data() {
    const changed = this.#changed
    this.#changed = undefined
    if (changed) this.#data = this.#build([...changed])
    return this.#data
  }

  set data(data) {
    this.#data = data
  }

  /**
   * Reads the last version without building a new one.
   * @param {PropertyKey} key
   */
  peek(key) {
    return this.#data[key]
  }

  /** A mutable, shallow copy of `data`, with a branch for each object or list. */
  get parts() {
    return (this.#parts ??= map(this.data, (data, key) => this.#own(key, partOf(data))))
  }

  /** False while the app can hold nothing inside this branch. */
  get hasParts() {
    return this.#parts !== undefined
  }

  /** @returns {Place} */
  get place() {
    return this.parent ? this.placeIn(this.parent) : /** @type {Place} */ (this.ownPlace)
  }

  /** @param {Branch} parent */
  placeIn({ place, parts }) {
    return placeOf(place.scope, parts, this.key, this.#parts ?? this.#data)
  }

  /**
   * This branch, its parent, and so on.
   * @returns {Branch[]}
   */
  get path() {
    return this.parent ? [this, ...this.parent.path] : [this]
  }

  /** @returns {Branch} */
  get root() {
    return this.parent?.root ?? this
  }

  /** @type {(key: PropertyKey, part: unknown) => unknown} */
  #own(key, part) {
    return part instanceof Branch ? Object.assign(part, { parent: this, key, isGone: false }) : part
  }

  /** @type {(key: PropertyKey, part: unknown) => void} */
  put(key, part) {
    this.parts[key] = this.#own(key, part)
  }

  /** @param {any} part */
  release(part) {
    if (part instanceof Branch && part.parent === this) part.parent = undefined
  }

  markForeignParts() {
    for (const branch of this.path) branch.hasForeignParts = true
  }

  /**
   * Detaches this branch so that it can be placed elsewhere. Its old parent, which has left the
   * document, still refers to it.
   */
  takeOut() {
    this.parent?.markForeignParts()
    this.parent = undefined
    return this
  }

  /** @param {any[]} keys */
  markChanged(keys) {
    const changed = (this.#changed ??= new Set())
    for (const key of keys) {
      changed.add(key)
      if (this.isList || Object.hasOwn(this.parts, key)) continue
      // If the key comes back, it goes last.
      changed.delete(key)
      ;(this.#deleted ??= []).push(key)
    }
    this.parent?.markChanged([this.key])
  }

  /** @param {any[]} keys */
  #build(keys) {
    const [data, parts, deleted = []] = [this.#data, this.parts, this.#deleted]
    this.#deleted = undefined
    const isSame = keys.every(
      (key) => Object.is(dataOf(parts[key]), data[key]) && key in parts === key in data,
    )
    if (isSame && deleted.length === 0) return data
    if (!this.isList)
      return withParts(
        data,
        deleted,
        keys.map((key) => [key, dataOf(parts[key])]),
      )
    const copy = [...data]
    for (const key of keys)
      if (Object.hasOwn(parts, key)) copy[key] = dataOf(parts[key])
      else delete copy[key]
    return copy
  }
}
