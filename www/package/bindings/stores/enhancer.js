// A Redux store enhancer that shares some slices of the app's own store.
import { fail } from '../../common/errors.js'
import { createLink } from './connection.js'
import { META, nodeOptions } from './slices.js'
import { encode, isPlain, map, reuse } from './values.js'

/** @import { Action, Model, Slices } from './slices.js' */

/** An action creator like those of Redux Toolkit. @param {string} type */
const creator = (type) =>
  Object.assign((/** @type {unknown} */ payload) => ({ type, payload }), { type, match: (/** @type {any} */ action) => action?.type === type })

export const sharedChanged = /* @__PURE__ */ creator('@@conflux/changed')
export const actionRejected = /* @__PURE__ */ creator('@@conflux/rejected')

/** @param {unknown} value */
const dropUnlessJson = (value) => (value === null || typeof value === 'boolean' || Number.isFinite(value) ? value : undefined)

/** Libraries put requests and the like into `meta`, so there what JSON cannot carry is left out. @type {Model['encode']} */
const encodeAction = ({ meta, ...rest }) => {
  const json = meta !== undefined && JSON.stringify(encode(meta, dropUnlessJson))
  return { ...encode(rest), ...(json && { meta: JSON.parse(json) }) }
}

/** @type {(options: Record<string, any>) => [Model, Record<string, any>]} */
const split = ({ shared, predicate, ...options }) => {
  if (!isPlain(shared) || Object.values(shared).some((reducer) => typeof reducer !== 'function')) {
    throw fail('INVALID_OPTIONS', 'Invalid options: `shared` must be an object of reducers')
  }
  const keys = Object.keys(shared)
  const prefixes = keys.map((key) => `${key}/`)
  /** @type {Model['reduce']} */
  const reduce = (slices, action) => map(shared, (reducer, key) => reducer(slices[key], action))
  /** @type {Model['accepts']} */
  const accepts = (action) => prefixes.some((prefix) => action.type.startsWith(prefix)) || predicate?.(action)
  /** @type {Model['missed']} */
  const missed = (state, action, encoded) => {
    const [slice] = action.type.split('/')
    const earlier = state[META]?.missed ?? []
    const isMissed = Object.hasOwn(state, slice) && !keys.includes(slice) && slice !== META && !accepts(action)
    return isMissed ? [...earlier, encoded] : earlier
  }
  return [{ keys, initial: reduce({}, { type: '@@conflux/INIT' }), reduce, accepts, missed, encode: encodeAction }, options]
}

/** @param {Record<string, any>} options */
export const sharedOptions = (options) => nodeOptions(...split(options))

/** @type {(conflux: Function, options: Record<string, any>) => (createStore: Function) => (reducer: Function, preloaded?: Slices) => object} */
export const confluxEnhancer = (conflux, options) => (createStore) => (rootReducer, preloaded) => {
  /** The slices that each of the enhancer's own actions brings. The DevTools replay actions. @type {WeakMap<object, Slices>} */
  const updates = new WeakMap()
  /** States without the shared slices that the root reducer does not have yet. @type {WeakMap<object, Slices>} */
  const partial = new WeakMap()
  const warned = new Set()
  /** The action that is being dispatched, until it is reduced. @type {Action | undefined} */
  let dispatching
  /** The same once it is reduced, until it is sent. @type {Action | undefined} */
  let unsent
  /** The store with its middleware: see `getState`. @type {any} */
  let outer

  /** @param {Action} action */
  const announce = (action) => (outer ?? { dispatch }).dispatch(action)
  const link = createLink(conflux, options, split, {
    read: () => store.getState(),
    changed: (commits) => announce(sharedChanged({ commits })),
    rejected: (action, { code, message }) => announce(actionRejected({ action, error: { code, message } })),
  })

  /** @type {(reducer: Function) => (state: Slices | undefined, action: Action) => Slices} */
  const guard = (reducer) => (state, action) => {
    const { model } = link.connection
    const { type } = action
    const update = updates.get(action)
    const isShared = !type.startsWith('@@') && model.accepts(action)
    const known = (state && partial.get(state)) ?? state
    // A slice's own action suggests that it was just injected, and its reducer may throw without its real state.
    const input = isShared && known && !(type.split('/')[0] in known) ? state : known
    let next = reducer(input, action)
    /** @type {Slices | undefined} */
    let absent
    for (const key of model.keys) {
      const isGiven = input && key in input
      if (isShared && isGiven && key in next) continue
      const source = update ?? (state && key in state ? state : model.initial)
      const slice = (isShared ? model.reduce(source, action) : source)[key]
      if (!(key in next)) {
        absent = { ...absent, [key]: slice }
      } else if (next[key] !== slice) {
        if (!update && isGiven && !warned.has(type) && reuse(slice, next[key]) !== slice) {
          warned.add(type)
          console.warn(`conflux: ${type} is not shared, so it cannot change \`${key}\`: see \`predicate\``)
        }
        next = { ...next, [key]: slice }
      }
    }
    if (isShared && action === dispatching) unsent = action
    if (!absent) return next
    if (state && next === input && !update && !isShared) return state
    const whole = { ...next, ...absent }
    partial.set(whole, next)
    return whole
  }

  const flush = () => {
    const action = unsent
    dispatching = unsent = undefined
    if (action) link.connection.send(action)
  }
  /** @param {Action} action */
  const dispatch = (action) => {
    if (sharedChanged.match(action) || actionRejected.match(action)) updates.set(action, link.connection.current())
    dispatching = action
    try {
      return store.dispatch(action)
    } finally {
      flush()
    }
  }
  const store = createStore(guard(rootReducer), preloaded)
  // The first subscriber, so that an action is sent before any that other subscribers dispatch.
  store.subscribe(flush)
  return {
    ...store,
    ...link.controls,
    dispatch,
    replaceReducer: (/** @type {Function} */ reducer) => store.replaceReducer(guard(reducer)),
    // Listeners must see remote changes, but Redux gives an enhancer no access to the middleware around it. The finished
    // store and the middleware API both call this as their own method. The latter has no `subscribe`, and is preferred.
    /** @this {any} */
    getState() {
      if (this?.dispatch && (!outer || outer.subscribe)) outer = this
      return store.getState()
    },
  }
}
