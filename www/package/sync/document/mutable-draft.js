// The mutable stand-in for one frozen object or list, while the function of `update` runs. A part gets its
// own draft when the function reads it. A search makes one for each item, so a draft starts with nothing
// but its proxy, and is that proxy's handler.
import { isDeeplyFrozen } from '../../common/freeze.js'
import { forApp, originalOf, withParts } from '../../common/tables.js'
import { changedIndexes, isContainer } from '../data/values.js'
import { DATA, withoutProxies } from '../data/without-proxies.js'

/**
 * @typedef {object} Run One call of `update`.
 * @property {boolean} isOver
 * @property {() => void} beforeWrite
 * @property {Map<unknown, MutableDraft>} drafts By their proxies.
 */

/** Through the proxy, these would make a draft of each item that they move. */
const SHIFTS = ['reverse', 'shift', 'splice', 'unshift']
/** A console prints the target of a proxy, which for an object has only what was opened. */
const BEFORE = /* @__PURE__ */ Symbol('before')

export class MutableDraft {
  /** @type {any} */ #given
  /** @type {any} That value with its tables. */ #base
  /** @type {Run} */ #run
  /** @type {any} A list's copy. For an object, the drafts of its parts and what was written. */
  #parts
  /** @type {Set<any> | undefined} The keys of `#parts` that may differ from the base. */
  #opened
  /** @type {Set<any> | undefined} The keys that were deleted, even if they were written again. */
  #deleted
  /** Any item may differ from the base. */
  #hasShifted = false
  /** @type {any} */ #result
  /** @type {any} */ proxy

  /**
   * @param {any} given
   * @param {Run} run
   */
  constructor(given, run) {
    const base = (this.#base = originalOf(given))
    this.#given = given
    this.#run = run
    this.#parts = Array.isArray(base) ? [...base] : { [BEFORE]: given }
    this.proxy = new Proxy(this.#parts, this)
    run.drafts.set(this.proxy, this)
  }

  /** @type {(parts: any, key: any) => unknown} */
  get(parts, key) {
    if (key === DATA) return this.#run.isOver && (() => this.result)
    const part = (this.#isInBase(key) ? this.#base : parts)[key]
    if (typeof part === 'function' && Array.isArray(parts) && SHIFTS.includes(key))
      return (/** @type {unknown[]} */ ...args) => this.#shift(part, args)
    const draft = this.#draftOf(part)
    if (draft !== part && isContainer(part)) this.#put(key, draft)
    return draft
  }

  /** @type {(parts: any, key: any) => boolean} */
  has(parts, key) {
    return key in parts || this.#isInBase(key)
  }

  /** @param {any} parts */
  ownKeys(parts) {
    return Reflect.ownKeys(Array.isArray(parts) ? parts : this.#objectWith((part) => part))
  }

  /** @type {(parts: any, key: any) => PropertyDescriptor | undefined} */
  getOwnPropertyDescriptor(parts, key) {
    const usual = this.#isInBase(key) && { writable: true, enumerable: true, configurable: true }
    const descriptor = usual || Reflect.getOwnPropertyDescriptor(parts, key)
    return descriptor && { ...descriptor, value: this.get(parts, key) }
  }

  /** @type {(parts: any, key: any, value: unknown) => boolean} */
  set(_, key, value) {
    this.#run.beforeWrite()
    return this.#put(key, value)
  }

  /** @type {(parts: any, key: any) => boolean} */
  deleteProperty(parts, key) {
    this.#run.beforeWrite()
    ;(this.#deleted ??= new Set()).add(key)
    return delete parts[key]
  }

  /** This makes the document's `set` copy a draft instead of freezing it. */
  setPrototypeOf() {
    return false
  }

  /** @param {any} key */
  #isInBase(key) {
    const isHidden =
      Array.isArray(this.#parts) || Object.hasOwn(this.#parts, key) || this.#deleted?.has(key)
    return !isHidden && Object.hasOwn(this.#base, key)
  }

  /** @type {(key: any, part: unknown) => boolean} */
  #put(key, part) {
    ;(this.#opened ??= new Set()).add(key)
    return Reflect.set(this.#parts, key, part)
  }

  /** @type {(part: unknown) => unknown} */
  #draftOf(part) {
    if (!isDeeplyFrozen(part)) return part
    return isContainer(part) ? new MutableDraft(part, this.#run).proxy : forApp(part)
  }

  /** @type {(method: Function, args: unknown[]) => unknown} */
  #shift(method, args) {
    this.#run.beforeWrite()
    this.#hasShifted = true
    const result = method.apply(this.#parts, args)
    if (result === this.#parts) return this.proxy
    return method.name === 'splice' ? result.map(this.#draftOf, this) : this.#draftOf(result)
  }

  /** @type {(dataOf: (part: unknown) => unknown) => any} */
  #objectWith(dataOf) {
    const [base, parts, deleted] = [this.#base, this.#parts, this.#deleted]
    /** @type {[string, unknown][]} */
    const all = Object.keys(parts).map((key) => [key, dataOf(parts[key])])
    const written = all.filter(
      ([key, part]) =>
        deleted?.has(key) || !Object.hasOwn(base, key) || !Object.is(part, base[key]),
    )
    return deleted || written.length > 0 ? withParts(base, [...(deleted ?? [])], written) : base
  }

  /** @type {(dataOf: (part: unknown) => unknown) => any} */
  #listWith(dataOf) {
    const list = this.#parts.slice()
    for (const key of this.#hasShifted ? list.keys() : (this.#opened ?? []))
      if (key in list) list[key] = dataOf(list[key])
    const isSame =
      list.length === this.#base.length && changedIndexes(list, this.#base).length === 0
    return isSame ? this.#base : list
  }

  /**
   * The data after the function's edits. A draft that is inside itself has its base there.
   * @returns {any}
   */
  get result() {
    if (this.#result) return this.#result
    this.#result = this.#given
    if (!this.#opened && !this.#deleted && !this.#hasShifted) return this.#given
    /** @param {unknown} part */
    const dataOf = (part) => this.#run.drafts.get(part)?.result ?? withoutProxies(part)
    const result = Array.isArray(this.#base) ? this.#listWith(dataOf) : this.#objectWith(dataOf)
    return (this.#result = result === this.#base ? this.#given : result)
  }
}
