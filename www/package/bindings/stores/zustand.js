// The entry `conflux-wasm/zustand`: a middleware that shares some keys of a store.
import { fail } from '../../common/errors.js'
import { createLink } from './connection.js'
import { encode, pick, reuse } from './values.js'

/** @import { Action, Model, Slices } from './slices.js' */

/** The action of a plain `set`. Its payload has the new values. */
const SET = '@@conflux/set'

/** @type {(creator: Function, options: Record<string, any>) => (set: Function, get: () => Slices, api: any) => Slices} */
export const shared = (creator, { conflux, keys, onRejected, ...options }) => (set, get, api) => {
  /** The reducer of each operation. @type {Map<unknown, Function>} */
  const reducers = new Map()
  /** The action behind each change that this middleware makes itself; `null` if it comes from the cluster. @type {WeakMap<object, Action | null>} */
  const causes = new WeakMap()
  /** What to send for the change that is being made. @type {Action | null | undefined} */
  let cause
  /** @type {ReturnType<typeof createLink> | undefined} */
  let link
  const hasDevtoolsOutside = 'devtools' in api

  /** @type {(setState: Function) => (...args: any[]) => unknown} */
  const watch = (setState) => (...args) => {
    const [change, replace] = args
    // What `persist` loads stays in this page.
    const isLocal = replace && api.persist?.hasHydrated() === false
    cause = causes.has(change) ? causes.get(change) : isLocal ? null : { type: SET, isDerived: typeof change === 'function' }
    try {
      return setState(...args)
    } finally {
      cause = null
    }
  }
  // The first subscriber, so that a change is sent before any that other subscribers make.
  api.subscribe((/** @type {Slices} */ state, /** @type {Slices} */ before) => {
    const action = cause
    cause = null
    if (!link || !action) return
    if (action.type !== SET) return link.connection.send(action)
    const changed = keys.filter((/** @type {string} */ key) => !Object.is(state[key], before[key]))
    // A value that was computed from the defaults must not overwrite data that this page has never seen.
    const guard = action.isDerived && !link.connection.hasState() && { expected: pick(before, changed) }
    if (changed.length) link.connection.send({ type: SET, payload: pick(state, changed), ...guard })
  })
  /** Goes through all middleware. The DevTools show `label`. @type {(change: Slices, action: Action | null, label: Action) => void} */
  const apply = (change, action, label) => {
    causes.set(change, action)
    api.setState(change, false, label)
  }

  /** @type {Model['reduce']} */
  const reduce = (state, { type, payload, expected = {} }) => {
    const stale = Object.keys(expected).find((key) => reuse(expected[key], state[key]) !== expected[key])
    if (stale) throw fail('REDUCER_FAILED', `\`set\` computed \`${stale}\` before the shared state loaded: use an operation or await \`ready\``)
    const changes = type === SET ? payload : reducers.get(initial[type])?.(pick(state, keys), ...payload)
    if (!changes || changes.then) throw fail('REDUCER_FAILED', `the operation \`${type}\` must exist and return the changed keys`)
    const local = Object.keys(changes).find((key) => !keys.includes(key))
    if (local && type !== SET) throw fail('REDUCER_FAILED', `the operation \`${type}\` changes \`${local}\`, which is not in \`keys\``)
    return { ...changes }
  }
  /** @type {Model['accepts']} */
  const accepts = ({ type, payload }) => (type === SET ? Object.keys(payload).every((key) => keys.includes(key)) : typeof type === 'string' && reducers.has(initial[type]))
  api.operation = (/** @type {Function} */ reducer) => {
    const run = (/** @type {unknown[]} */ ...args) => {
      // Other nodes find the reducer by this name.
      const type = Object.keys(initial).find((key) => initial[key] === run)
      if (!type) throw fail('INVALID_ARGUMENT', 'an operation must be a top-level key of the store')
      // `onClick={increment}` passes an event.
      const action = { type, payload: args.filter((/** @type {any} */ arg) => typeof arg?.preventDefault !== 'function') }
      apply(reduce(get(), action), action, action)
    }
    reducers.set(run, reducer)
    return run
  }

  api.setState = watch(api.setState)
  const { getInitialState } = api
  const state = creator(watch(set), get, api)
  // `persist` returns what it has loaded, and keeps the defaults in its own `getInitialState`.
  const initial = api.getInitialState === getInitialState ? state : api.getInitialState()
  // Otherwise time travel would be shared.
  if (api.devtools && !hasDevtoolsOutside) throw fail('INVALID_OPTIONS', 'Invalid options: put `devtools` around `shared`')
  if (!Array.isArray(keys)) throw fail('INVALID_OPTIONS', 'Invalid options: `keys` is required')
  const wrong = keys.find((key) => !(key in initial) || typeof initial[key] === 'function')
  if (wrong) throw fail('INVALID_OPTIONS', `Invalid options: \`keys\` has \`${wrong}\`, which is not a state value`)

  const update = (/** @type {Action} */ label) => apply({ ...link?.connection.current() }, null, label)
  link = createLink(conflux, options, (rest) => [{ keys, initial: pick(initial, keys), reduce, accepts, encode }, rest], {
    read: get,
    changed: (commits) => update({ type: '@@conflux/changed', payload: { commits } }),
    rejected(action, error) {
      update({ type: '@@conflux/rejected', payload: { action } })
      onRejected?.(error, action)
    },
  })
  api.conflux = link.controls
  // Later, because `persist` may be around this middleware.
  queueMicrotask(() => {
    if (!api.persist) return
    api.persist.onFinishHydration(() => link?.connection.update())
    const persisted = keys.find((key) => key in api.persist.getOptions().partialize(get()))
    if (persisted && options.allowImport === undefined) {
      console.warn(`conflux: the shared state replaces the persisted \`${persisted}\`: use importState() or set \`allowImport: false\``)
    }
  })
  return state
}
