// One object or list of a document, with an identity that outlasts its immutable versions.
import { isContainer, map } from '../../sync/data/values.js'

/** Stands for the set of an object's keys, where a key is tracked or has changed. */
export const KEYS = /* @__PURE__ */ Symbol()

/** @type {(part: unknown) => any} */
export const dataOf = (part) => (part instanceof Branch ? part.data : part)

/** @type {(data: unknown) => any} */
export const partOf = (data) => (isContainer(data) ? new Branch(data) : data)

export class Branch {
  /** @type {any} */ #parts
  /** @type {Branch | undefined} */ parent
  /** @type {any} */ key
  /** @type {any} */ proxy
  /** @type {Record<string, (...args: any[]) => unknown> | undefined} */ traps
  /**
   * What the app has assigned, of which this is a copy.
   * @type {any}
   */
  origin
  /**
   * It does not own all its parts, and must adopt them when it gets a place in the document. A new
   * copy still has the app's objects, and a replaced list has items that are in the new list too.
   */
  hasForeignParts = false
  /** Something other than the app's own mutation has removed it. */
  isGone = false

  /**
   * @param {any} data The current version.
   * @param {any} [parts]
   */
  constructor(data, parts) {
    this.data = data
    this.#parts = parts
  }

  /** A mutable, shallow copy of `data`, with a branch for each object or list. */
  get parts() {
    return (this.#parts ??= map(this.data, (data, key) => this.#own(key, partOf(data))))
  }

  /**
   * This branch, its parent, and so on.
   * @returns {Branch[]}
   */
  get path() {
    return [this, ...(this.parent?.path ?? [])]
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

  /** Frees it for another place. Its parent has left the document, and still refers to it. */
  takeOut() {
    this.parent?.markForeignParts()
    this.parent = undefined
    return this
  }

  /**
   * Makes a new version of `data`, if these parts have changed. Returns whether they have.
   * @param {any[]} keys
   */
  rebuild(keys) {
    const { data, parts } = this
    const isSame = keys.every(
      (key) => Object.is(dataOf(parts[key]), data[key]) && key in parts === key in data,
    )
    if (isSame) return false
    // A list is not copied from `data`, because the app may have sorted that in place.
    if (Array.isArray(parts)) this.data = parts.map(dataOf)
    else {
      this.data = { ...data }
      for (const key of keys)
        if (Object.hasOwn(parts, key)) this.data[key] = dataOf(parts[key])
        else delete this.data[key]
    }
    return true
  }
}
