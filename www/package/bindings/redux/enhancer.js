// A Redux store enhancer that shares parts of the app's own store.
//
// Middleware on either side of the enhancer can dispatch, so actions are noted where all of them
// pass: in the reducer. They are sent before any subscriber runs.
import { INIT } from '../../common/initial-state.js'
import { invalid } from '../../common/options.js'
import { withDerived } from '../../sync/store/derive.js'
import { bindStore } from '../../sync/store/store-binding.js'
import { readParts, writeParts } from '../../sync/data/parts.js'
import { checkRulePaths } from '../../sync/data/rule-paths.js'
import { isEqual } from '../../sync/data/scope.js'
import { getIn, isPlain, pick } from '../../sync/data/values.js'
import { watchInjections } from './injections.js'
import { isInternal, matcher, split } from './redux-model.js'

/** @import { Store } from 'redux' */
/** @import { Conflux } from '../../api/context.js' */
/** @import { EnhancerAction, SharedOptions } from '../../types/redux.js' */
/** @import { Controls } from '../../types/stores.js' */
/** @import { Action, Slices } from '../../sync/data/values.js' */
/** @typedef {(state: any, action: Action) => Slices} Reducer */
/** @typedef {(reducer: Reducer, preloaded?: Slices) => Store} CreateStore */
/**
 * @typedef {(createStore: CreateStore) => (...args: Parameters<CreateStore>) =>
 *   Store & Controls<any, SharedOptions<any>, false>} Enhancer
 */

/**
 * An action creator like those of Redux Toolkit.
 * @template {string} Type
 * @param {Type} type
 * @returns {EnhancerAction<Type, any>}
 */
const creator = (type) =>
  Object.assign(
    /** @param {unknown} payload */
    (payload) => ({ type, payload }),
    {
      type,
      /**
       * @param {any} action
       * @returns {action is { type: Type, payload: any }}
       */
      match: (action) => action?.type === type,
    },
  )

export const sharedChanged = /* @__PURE__ */ creator('@@conflux/changed')
export const actionRejected = /* @__PURE__ */ creator('@@conflux/rejected')

/** redux-persist's action, which is always a load for synced paths. */
const REHYDRATE = 'persist/REHYDRATE'
/** Its first action. */
const PERSIST = 'persist/PERSIST'

/**
 * @type {(conflux: Conflux, settings: SharedOptions<any>) => Enhancer}
 */
export const confluxEnhancer = (conflux, settings) => (createStore) => (rootReducer, preloaded) => {
  const { derive, ...options } = settings
  const [isLoad, isLogout] = [matcher('load', options.load), matcher('logout', options.logout)]
  /**
   * The parts that each of the enhancer's own actions brings. The DevTools replay actions.
   * @type {WeakMap<object, Slices>}
   */
  const updates = new WeakMap()
  /**
   * States without the shared slices that the root reducer does not have yet.
   * @type {WeakMap<object, Slices>}
   */
  const partial = new WeakMap()
  /**
   * What was reduced and is not sent yet.
   * @type {{ action: Action, before: Slices, after: Slices }[]}
   */
  const unsent = []
  /**
   * The action that is passing through this enhancer's `dispatch`.
   * @type {Action | undefined}
   */
  let dispatching
  /**
   * The reducer's last result.
   * @type {Slices | undefined}
   */
  let latest
  /**
   * The DevTools are reducing earlier actions again, which they show by starting from another state
   * than the last.
   */
  let isReplay = true
  /**
   * The store with its middleware: see `getState`.
   * @type {any}
   */
  let outer

  /** @type {{ reducer: Reducer, slices: number, state: Slices } | undefined} */
  let cached
  /** It changes with a new root reducer, and with an injected slice. */
  const initialState = () => {
    const slices = Object.keys(store.getState()).length
    if (cached?.reducer !== rootReducer || cached.slices !== slices)
      cached = { reducer: rootReducer, slices, state: rootReducer(undefined, INIT) ?? {} }
    return cached.state
  }

  /** @param {Action} action */
  const announce = (action) => (outer ?? { dispatch }).dispatch(action)
  const binding = bindStore(conflux, options, split, {
    read: () => read(store.getState()),
    defaults: () => rootReducer(undefined, INIT) ?? {},
    changed: (commits) => announce(sharedChanged({ commits })),
    rejected: (action, { code, message }) =>
      announce(actionRejected({ action, error: { code, message } })),
  })
  const synced = () => binding.connection.model.parts.filter(({ isSynced }) => isSynced)
  /** @param {Slices} state */
  const read = (state) =>
    readParts(
      binding.connection.model.parts.filter(({ path }) => path[0] in state),
      state,
    )
  /** @param {Action} action */
  const isShared = (action) => !isInternal(action) && binding.connection.model.accepts(action)

  /** @param {Action} action */
  const loads = (action) => isLoad(action) || (action.type === REHYDRATE && !isShared(action))

  /** @type {(before: Slices, after: Slices) => void} */
  const refuseReduxUndo = (before, after) => {
    const part = synced().find(({ path }) => getIn(before, path) !== getIn(after, path))
    if (part)
      throw invalid(
        `redux-undo would restore an old copy of \`${part.name}\`, and erase other users' changes: route its actions to the option \`undo\`, as the Redux guide shows`,
      )
  }

  /** @param {unknown} state */
  const checkRoot = (state) => {
    if (!isPlain(state) && binding.connection.model.parts.length > 0)
      throw invalid('the root state must be a plain object, because parts of it are shared')
  }

  /**
   * Keeps the slices of `shared` in the state, and lets only shared actions change them.
   * @type {(reducer: Reducer) => Reducer}
   */
  const guardSlices = (reducer) => (state, action) => {
    const { model } = binding.connection
    const type = String(action.type)
    const update = updates.get(action)
    const mayChange =
      model.keys.length > 0 &&
      !isInternal(action) &&
      (isShared(action) || isLoad(action) || isLogout(action))
    const known = (state && partial.get(state)) ?? state
    // A slice's own action suggests that it was just injected, and its reducer may throw without
    // its real state.
    const input = mayChange && known && !(type.split('/')[0] in known) ? state : known
    if (mayChange) model.reducer?.inspect(action)
    let next = reducer(input, action)
    checkRoot(next)
    /** @type {Slices | undefined} */
    let absent
    for (const key of model.keys) {
      const isGiven = input && key in input
      if (mayChange && isGiven && key in next) continue
      const source = update ?? (state && key in state ? state : model.initial)
      const slice = (mayChange ? model.reduce(source, action) : source)[key]
      if (!(key in next)) {
        absent = { ...absent, [key]: slice }
      } else if (next[key] !== slice) {
        if (!update && isGiven && !isEqual(slice, next[key])) {
          binding.warn(
            `${type} is not shared, so it cannot change \`${key}\`: name it in \`predicate\`, \`load\` or \`logout\``,
            type,
          )
        }
        next = { ...next, [key]: slice }
      }
    }
    if (!absent) return next
    if (state && next === input && !update && !mayChange) return state
    const whole = { ...next, ...absent }
    partial.set(whole, next)
    return whole
  }

  /**
   * Reduces one of the enhancer's own actions. Reducers may react to it, but only with local
   * changes.
   * @type {(reducer: Reducer, state: Slices, action: Action, update: Slices) => Slices}
   */
  const reduceUpdate = (reducer, state, action, update) => {
    const next = reducer(writeParts(synced(), state, update), action)
    const changed = synced().filter(
      ({ name, path, scope }) => name in update && !isEqual(getIn(next, path), update[name], scope),
    )
    for (const { name } of changed)
      binding.warn(`${action.type} cannot change \`${name}\`: dispatch another action for that`)
    return writeParts(changed, next, update)
  }

  /** @type {(reducer: Reducer) => Reducer} */
  const observe = (reducer) => (state, action) => {
    const update = updates.get(action)
    /** @param {Slices} from */
    const reduce = (from) =>
      update ? reduceUpdate(reducer, from, action, update) : reducer(from, action)
    let before = state
    let after = reduce(state)
    if (String(action.type).startsWith('@@redux-undo/')) refuseReduxUndo(state, after)
    const injected = state
      ? synced().filter(({ path }) => !(path[0] in state) && path[0] in after)
      : []
    if (injected.length > 0) {
      // A slice that is new in the root reducer gets its shared data before its first action.
      before = reducer(state, INIT)
      if (!state._persist) binding.connection.startsWith(readParts(injected, before))
      before = writeParts(injected, before, binding.connection.current(readParts(injected, before)))
      before = withDerived(derive, binding, before, before)
      after = reduce(before)
    }
    if (derive && state && (update || (!isInternal(action) && loads(action))))
      after = withDerived(derive, binding, after, state)
    isReplay ||= state !== latest
    latest = after
    if (
      (action === dispatching || !isReplay) &&
      !isInternal(action) &&
      binding.connection.model.parts.length > 0
    ) {
      // Redux Toolkit can delay the subscribers by a frame.
      if (unsent.push({ action, before, after }) === 1 && action !== dispatching)
        queueMicrotask(flush)
    }
    return after
  }

  /** @type {(action: Action, states: { before: Slices, after: Slices }) => boolean} */
  const handleReset = (action, { before, after }) => {
    /**
     * A slice's reducer keeps a copy of its state, unless the action resets it.
     * @param {string} key
     */
    const isWritten = (key) => {
      const copy = isPlain(before[key]) && { ...before[key] }
      return copy && rootReducer({ ...before, [key]: copy }, action)[key] !== copy
    }
    return binding.handleReset({ before, after, initial: initialState() }, action, isWritten)
  }

  /** @param {typeof unsent[number]} reduced */
  const share = ({ action, ...states }) => {
    const [before, after] = [read(states.before), read(states.after)]
    const { keys } = binding.connection.model
    const changed = Object.keys(after).filter((name) => !Object.is(before[name], after[name]))
    if (action.type === PERSIST) binding.connection.ignoreInitial()
    if (isLogout(action)) binding.logout()
    else if (loads(action)) {
      const source = action.type === REHYDRATE ? 'hydration' : 'load'
      if (source === 'hydration') binding.connection.hasRead(source)
      binding.connection.load(pick(after, changed), source)
    } else if (isShared(action) && changed.some((name) => keys.includes(name))) {
      binding.share(before, after, String(action.type), action)
    } else if (!handleReset(action, states)) {
      // Libraries dispatch many actions with this prefix, some of them with private data.
      const isSent = isShared(action) && !String(action.type).startsWith('@@')
      if (isSent || changed.length > 0)
        binding.share(before, after, String(action.type), isSent ? action : undefined)
    }
  }
  const flush = () => {
    dispatching = undefined
    isReplay = false
    for (let next; (next = unsent.shift());) share(next)
  }
  /** @type {Store['dispatch']} */
  const dispatch = (action) => {
    if (unsent.length > 0) flush()
    if (sharedChanged.match(action) || actionRejected.match(action))
      updates.set(action, binding.connection.replica.take())
    dispatching = action
    try {
      return store.dispatch(action)
    } finally {
      flush()
    }
  }

  /**
   * Redux itself reports what is not a reducer.
   * @param {Reducer} reducer
   */
  const wrap = (reducer) =>
    typeof reducer === 'function' ? observe(guardSlices(reducer)) : reducer
  if (preloaded && typeof preloaded !== 'object') checkRoot(preloaded)
  const store = createStore(wrap(rootReducer), preloaded)
  flush()
  for (const { name, path } of synced()) {
    const parent = getIn(store.getState(), path.slice(0, -1))
    const isMissing =
      path[0] in store.getState() &&
      parent !== null &&
      !(isPlain(parent) && path[path.length - 1] in parent)
    if (isMissing) throw invalid(`\`sync\` has \`${name}\`, which is not in the initial state`)
  }
  const initial =
    preloaded && synced().length > 0 ? (rootReducer(undefined, INIT) ?? {}) : store.getState()
  checkRulePaths(options, initial, false)
  // The first subscriber, so that an action is sent before any that other subscribers dispatch.
  store.subscribe(flush)
  if (synced().length > 0) binding.connection.startsWith(read(initial))
  binding.connection.hasRead('preload', preloaded && read(store.getState()))
  binding.start()
  const checkInjections = watchInjections({
    missing: () =>
      synced()
        .map(({ path }) => path[0])
        .filter((key) => !(key in store.getState())),
    probe: () => rootReducer(partial.get(store.getState()) ?? store.getState(), INIT),
    announce: () => announce({ type: '@@conflux/injected' }),
  })
  return {
    ...store,
    ...binding.controls,
    dispatch,
    /** @param {Reducer} reducer */
    replaceReducer(reducer) {
      if (typeof reducer === 'function') rootReducer = reducer
      return store.replaceReducer(wrap(reducer))
    },
    // Listeners must see remote changes, but Redux gives an enhancer no access to the middleware
    // around it. The finished store and the middleware API both call this as their own method. The
    // latter has no `subscribe`, and is preferred.
    /** @this {any} */
    getState() {
      if (this?.dispatch && (!outer || outer.subscribe)) outer = this
      checkInjections()
      return store.getState()
    },
  }
}
