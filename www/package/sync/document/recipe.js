// Runs the function of `update` on a mutable draft. Each object or list gets its draft when the function
// reads it, and no edit is made until the function has returned.
import { isDeeplyFrozen } from '../../common/freeze.js'
import { invalidArgument } from '../../common/options.js'
import { forApp, originalOf, withParts } from '../../common/tables.js'
import { isContainer, isPlain, own, pick } from '../data/values.js'
import { DATA, withoutProxies } from '../data/without-proxies.js'

/** @import { Slices } from '../data/values.js' */

/** @param {string} advice */
const misuse = (advice) => invalidArgument(`update() needs a function that ${advice}`)

/** @typedef {{ isOver: boolean, isMutated: boolean, drafts: Map<unknown, Draft> }} Run */

class Draft {
  /** @type {any} */ #base
  /** @type {Run} */ #run
  /** @type {any} */ proxy
  /** A list's copy. For an object, the values that the function has read or written. */
  #parts
  /** @type {Set<any>} Their keys, or those of a list's copy that may differ from the base. */
  #opened = new Set()
  /** @type {Set<any>} The keys that were deleted from an object, even if they were written again. */
  #deleted = new Set()
  /** @type {any} */ #result

  /**
   * @param {any} base
   * @param {Run} run
   */
  constructor(base, run) {
    const isList = Array.isArray(base)
    ;[this.#base, this.#run] = [base, run]
    this.#parts = isList ? [...base] : Object.create(null)
    /** @type {(key: any, write: () => boolean) => boolean} */
    const mutate = (key, write) => {
      if (run.isOver) throw misuse('makes all its edits before it returns')
      run.isMutated = true
      this.#opened.add(key)
      return write()
    }
    this.proxy = new Proxy(isList ? this.#parts : {}, {
      get: (target, key) => {
        if (key === DATA) return run.isOver && (() => this.result)
        return this.#has(key) ? this.#get(key) : target[key]
      },
      has: (target, key) => this.#has(key) || key in target,
      ownKeys: () => Reflect.ownKeys(isList ? this.#parts : this.#version((part) => part)),
      getOwnPropertyDescriptor: (target, key) => {
        const usual = this.#has(key) && { writable: true, enumerable: true, configurable: true }
        const descriptor = Reflect.getOwnPropertyDescriptor(target, key) ?? usual
        return descriptor ? { ...descriptor, value: this.#get(key) } : undefined
      },
      set: (_, key, value) => mutate(key, () => Reflect.set(this.#parts, key, value)),
      deleteProperty: (_, key) =>
        mutate(key, () => this.#deleted.add(key) && delete this.#parts[key]),
      // This makes `set` copy a draft instead of freezing it.
      setPrototypeOf: () => false,
    })
    run.drafts.set(this.proxy, this)
  }

  /** @param {any} key */
  #has(key) {
    if (Object.hasOwn(this.#parts, key)) return true
    return isPlain(this.#base) && !this.#deleted.has(key) && Object.hasOwn(this.#base, key)
  }

  /** @type {(key: any) => unknown} */
  #get(key) {
    const part = Object.hasOwn(this.#parts, key) ? this.#parts[key] : this.#base[key]
    if (!isDeeplyFrozen(part) || !isContainer(part)) return forApp(part)
    this.#opened.add(key)
    return (this.#parts[key] = new Draft(originalOf(part), this.#run).proxy)
  }

  /** @param {(part: unknown) => unknown} dataOf */
  #version(dataOf) {
    const [base, parts] = [this.#base, this.#parts]
    const deleted = [...this.#deleted]
    if (Array.isArray(base)) {
      const list = parts.slice()
      for (const key of this.#opened) if (key in list) list[key] = dataOf(list[key])
      const isSame = [...this.#opened, 'length'].every((key) => Object.is(list[key], base[key]))
      return isSame ? base : list
    }
    /** @type {[string, unknown][]} */
    const all = Object.keys(parts).map((key) => [key, dataOf(parts[key])])
    const written = all.filter(
      ([key, part]) =>
        this.#deleted.has(key) || !Object.hasOwn(base, key) || !Object.is(part, own(base, key)),
    )
    return deleted.length + written.length > 0 ? withParts(base, deleted, written) : base
  }

  /**
   * The data after the function's edits. A draft that is inside itself has its base there.
   * @returns {any}
   */
  get result() {
    if (this.#result) return this.#result
    this.#result = this.#base
    const { drafts } = this.#run
    return (this.#result = this.#version((it) => drafts.get(it)?.result ?? withoutProxies(it)))
  }
}

/**
 * Returns the top-level keys that the function has changed.
 * @type {(read: () => Slices, recipe: (draft: any) => unknown) => Slices}
 */
export const changesOfRecipe = (read, recipe) => {
  const state = read()
  /** @type {Run} */
  const run = { isOver: false, isMutated: false, drafts: new Map() }
  const root = new Draft(state, run)
  let result
  try {
    result = recipe(root.proxy)
  } finally {
    run.isOver = true
  }
  if (result instanceof Promise) throw misuse('is not `async`: await first, and then call it')
  const next = root.result
  const keys = Object.keys({ ...state, ...next }).filter((key) => next[key] !== state[key])
  if (keys.some((key) => read()[key] !== state[key]))
    throw misuse('does not also change the same key with set() or update()')
  if (!run.isMutated && isPlain(result) && !run.drafts.has(result))
    throw misuse('mutates its draft: to return new values, use set()')
  return pick(next, keys)
}
