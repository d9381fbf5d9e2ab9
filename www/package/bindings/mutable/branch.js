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

  /**
   * Detaches this branch so that it can be placed elsewhere. Its old parent, which has left the
   * document, still refers to it.
   */
  takeOut() {
    this.parent?.markForeignParts()
    this.parent = undefined
    return this
  }

  /**
   * Makes a new version of `data` if the parts at these keys have changed. Returns whether it has
   * made one.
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
