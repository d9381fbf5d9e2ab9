// What the proxy of a branch does when the app reads or writes it.
import { isContainer } from '../../sync/data/values.js'
import { Branch } from '../../sync/data/branch.js'
import { DATA } from '../../sync/data/without-proxies.js'

/** @import { MutableState } from './mutable-state.js' */

/** Assigning this changes nothing, but makes Vue notify the readers of a key. */
export const TOUCH = {}

const MUTATORS = /^(copyWithin|fill|pop|push|reverse|shift|sort|splice|unshift)$/
const SEARCHES = /^(includes|indexOf|lastIndexOf)$/

/**
 * Finds the list item that is this object, or a copy of it, for `indexOf` and similar methods. If
 * `indexOf` missed the copy, `splice(-1, 1)` would remove the last item instead.
 * @type {(state: MutableState, parts: unknown[], item: any) => unknown}
 */
const findItem = (state, parts, item) => {
  if (!isContainer(item)) return item
  const branch = state.branches.get(item)
  if (branch && parts.includes(branch)) return branch.proxy
  const [origin, data] = [state.reactivity.wrap(item), item[DATA]?.() ?? item]
  const copy = parts.find(
    (it) => it instanceof Branch && (it.origin === origin || it.data === data),
  )
  return state.proxyOf(copy) ?? item
}

/** @type {(state: MutableState, branch: Branch) => Record<string, (...args: any[]) => any>} */
export const trapsOf = (state, branch) => ({
  get(parts, key) {
    if (key === DATA) return () => state.current(branch).data
    // Frameworks probe each object, which must not count as a use by the app.
    if (typeof key === 'symbol' || key.startsWith('__v_')) return branch.peek(key)
    const part = state.current(branch).parts[key]
    if (typeof part !== 'function') return state.proxyOf(part)
    /** @param {unknown[]} args */
    const mutate = (...args) => {
      // Build the earlier writes now, because a watcher may read the document while items shift.
      if (key !== 'push' && key !== 'pop') void branch.data
      return state.mutate(branch, (exposed) => part.apply(exposed, args))
    }
    /** @type {(item: unknown, ...rest: unknown[]) => unknown} */
    const search = (item, ...rest) => part.call(branch.proxy, findItem(state, parts, item), ...rest)
    return MUTATORS.test(key) ? mutate : SEARCHES.test(key) ? search : part
  },
  has: (_, key) => key in state.current(branch).parts,
  ownKeys: () => Reflect.ownKeys(state.current(branch).parts),
  getOwnPropertyDescriptor(parts, key) {
    const descriptor = Reflect.getOwnPropertyDescriptor(parts, key)
    if (descriptor) descriptor.value = state.proxyOf(parts[key])
    return descriptor
  },
  set(parts, key, value, receiver) {
    if (value === TOUCH) return true
    // Vue must also see a write to the result of `toRaw`.
    if (receiver !== branch.exposed) return Reflect.set(branch.exposed, key, value)
    const write = () => Reflect.set(parts, key, state.branches.get(value) ?? value)
    return state.mutate(branch, write, key, value)
  },
  deleteProperty: (parts, key) => state.mutate(branch, () => delete parts[key], key),
})

/**
 * Makes the proxy of a branch, which the app may still hold, stand for another branch.
 * @type {(state: MutableState, branch: Branch, successor: Branch) => void}
 */
export const forward = (state, branch, successor) => {
  const target = state.expose(successor)
  state.branches.set(state.expose(branch), successor).set(branch.proxy, successor)
  Object.assign(branch, { isGone: true, proxy: undefined })
  const { traps = {} } = branch
  for (const name of Object.keys(traps))
    traps[name] = (_, key, value) =>
      Object(Reflect)[name](target, key, name === 'set' ? value : target)
}
