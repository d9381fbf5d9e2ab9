// Runs the function of `update` on a mutable draft. The draft has the branches of Vue's and Svelte's
// state, but no edit is made until the function has returned.
//
// A branch keeps its first parent when the app moves it. Its new place is marked as changed anyway,
// and nothing is built before the end.
import { isDeeplyFrozen } from '../../common/freeze.js'
import { invalidArgument } from '../../common/options.js'
import { Branch, partOf } from '../data/branch.js'
import { isPlain, pick } from '../data/values.js'
import { DATA, withoutProxies } from '../data/without-proxies.js'

/** @import { Slices } from '../data/values.js' */

/** @param {string} advice */
const misuse = (advice) => invalidArgument(`update() needs a function that ${advice}`)

/**
 * Returns the top-level keys that the function has changed.
 * @type {(read: () => Slices, recipe: (draft: any) => unknown) => Slices}
 */
export const changesOfRecipe = (read, recipe) => {
  const state = read()
  let [isOver, isMutated] = [false, false]
  /** @type {Map<unknown, Branch>} */
  const branches = new Map()

  /** @type {(branch: Branch, key: PropertyKey, write: (parts: any) => boolean) => boolean} */
  const mutate = (branch, key, write) => {
    if (isOver) throw misuse('makes all its edits before it returns')
    isMutated = true
    const isWritten = write(branch.parts)
    branch.markChanged(branch.isList ? [key, 'length'] : [key])
    return isWritten
  }

  /** @type {(branch: Branch) => ProxyHandler<any>} */
  const trapsOf = (branch) => ({
    get(parts, key) {
      if (key === DATA) return isOver && (() => withoutProxies(branch.data))
      return draftOf(parts[key])
    },
    getOwnPropertyDescriptor(parts, key) {
      const descriptor = Reflect.getOwnPropertyDescriptor(parts, key)
      return descriptor && { ...descriptor, value: draftOf(descriptor.value) }
    },
    set(_, key, value) {
      const part = branches.get(value) ?? (isDeeplyFrozen(value) ? partOf(value) : value)
      return mutate(branch, key, (parts) => Reflect.set(parts, key, part))
    },
    deleteProperty: (_, key) => mutate(branch, key, (parts) => delete parts[key]),
    // This makes `set` copy a draft instead of freezing it.
    setPrototypeOf: () => false,
  })

  /** @param {unknown} part */
  const draftOf = (part) => {
    if (!(part instanceof Branch)) return part
    if (!part.proxy) branches.set((part.proxy = new Proxy(part.parts, trapsOf(part))), part)
    return part.proxy
  }

  const root = new Branch(state)
  let result
  try {
    result = recipe(draftOf(root))
  } finally {
    isOver = true
  }
  if (result instanceof Promise) throw misuse('is not `async`: await first, and then call it')
  const next = root.data
  const keys = Object.keys({ ...state, ...next }).filter((key) => next[key] !== state[key])
  if (keys.some((key) => read()[key] !== state[key]))
    throw misuse('does not also change the same key with set() or update()')
  if (!isMutated && isPlain(result) && !branches.has(result))
    throw misuse('mutates its draft: to return new values, use set()')
  return pick(next, keys)
}
