// The entry `conflux-wasm/zustand`: a middleware that shares parts of a store.
//
// A subscriber sees every write, and `cause` tells it where the write comes from.
import { isDevelopment } from '../../common/development.js'
import { fail, reportUnhandled } from '../../common/errors.js'
import { invalid } from '../../common/options.js'
import { withDerived } from '../../sync/store/derive.js'
import { bindStore } from '../../sync/store/store-binding.js'
import { partsOf, readParts, rulesOf, writeParts } from '../../sync/data/parts.js'
import { checkRulePaths } from '../../sync/data/rule-paths.js'
import { isEqual } from '../../sync/data/scope.js'
import { encode, getIn, isPlain, pick } from '../../sync/data/values.js'
import { convertChange } from '../../sync/node/old-patches.js'
import { bypassingZundo, watchZundo } from './zundo.js'
import {
  createWatchingDevtools,
  extension,
  isHydrating,
  namedAfterCaller,
  sparingStorage,
} from './zustand-middleware.js'

/** @import { SharedOptions } from '../../types/zustand.js' */
/** @import { Action, Slices } from '../../sync/data/values.js' */
/** @import { Model } from '../../sync/node/node-options.js' */
/** @import { Api } from './zustand-middleware.js' */

export { invertSync } from '../../sync/node/invert-changes.js'

/**
 * - `set`: the app has called `set`.
 * - `operation`: the app has called an operation.
 * - `load`: the app has called `set` inside `load`.
 * - `hydration`: `persist` has read its storage.
 * - `ignored`: the write comes from the cluster, or resets the store after a logout.
 * @typedef {{
 *   kind: 'set' | 'operation' | 'load' | 'hydration' | 'ignored',
 *   label?: string,
 *   change?: unknown,
 *   action?: Action,
 * }} Cause
 */

/**
 * The label of a `set` without a name. Logs and journals can also have an action of this type, whose
 * payload has new values for `keys`.
 */
const SET = '@@conflux/set'

/**
 * How a node reduces the actions of `keys`.
 * @param {string[]} keys
 * @param {(name: unknown) => Function | undefined} operation Finds an operation's reducer.
 * @returns {Pick<Model, 'reduce' | 'accepts'>}
 */
const actionsOf = (keys, operation) => ({
  reduce(state, { type, payload, expected = {} }) {
    const stale = Object.keys(expected).find((key) => !isEqual(expected[key], state[key]))
    if (stale)
      throw fail(
        'REDUCER_FAILED',
        `\`set\` computed \`${stale}\` before the shared state loaded: use \`sync\` or an operation, or await \`ready\``,
      )
    const changes = type === SET ? payload : operation(type)?.(pick(state, keys), ...payload)
    if (!changes || changes.then)
      throw fail(
        'REDUCER_FAILED',
        `the operation \`${type}\` must exist and return the changed keys`,
      )
    const local = Object.keys(changes).find((key) => !keys.includes(key))
    if (local && type !== SET)
      throw fail(
        'REDUCER_FAILED',
        `the operation \`${type}\` changes \`${local}\`, which is not in \`keys\``,
      )
    return { ...changes }
  },
  accepts: ({ type, payload }) =>
    type === SET ? Object.keys(payload).every((key) => keys.includes(key)) : operation(type),
})

/**
 * @type {(
 *   creator: Function,
 *   options: SharedOptions<any, boolean>,
 * ) => (set: Function, get: () => Slices, api: Api) => any}
 */
export const shared =
  (creator, { conflux, sync, local, merge, keys = sync && [], derive, onRejected, ...options }) =>
  (set, get, api) => {
    if (!Array.isArray(keys)) throw invalid('`sync` or `keys` is required')
    const rules = rulesOf(merge, sync)
    const parts = partsOf(keys, sync, local, rules)
    /**
     * The reducer of each operation.
     * @type {Map<unknown, Function>}
     */
    const reducers = new Map()
    const actions = actionsOf(keys, (name) =>
      typeof name === 'string' ? reducers.get(initial[name]) : undefined,
    )
    /**
     * The cause of each change that this middleware makes itself.
     * @type {WeakMap<object, Cause>}
     */
    const causes = new WeakMap()
    /**
     * The cause of the write that is under way.
     * @type {Cause | undefined}
     */
    let cause
    /**
     * The cause of every `set` inside `load` or `logout`.
     * @type {Cause | undefined}
     */
    let wrapping
    let isCreated = false
    /** @type {Slices} What `persist` has read for `keys`. */
    const persistedKeys = {}

    /** @type {(setState: Function) => (...args: any[]) => unknown} */
    const watch =
      (setState) =>
      (...args) => {
        const [change, replace, name] = args
        const label = String(name?.type ?? name ?? SET)
        cause =
          causes.get(change) ??
          wrapping ??
          (replace && isHydrating(api) ? { kind: 'hydration' } : { kind: 'set', label, change })
        try {
          return (name === undefined && extension() ? namedAfterCaller(setState) : setState)(
            ...args,
          )
        } finally {
          cause = undefined
        }
      }
    /**
     * Goes through all middleware. The DevTools show `label`.
     * @type {(change: Slices, why: Cause, label: Action) => void}
     */
    const write = (change, why, label) => {
      causes.set(change, why)
      api.setState(change, false, label)
    }

    /**
     * Takes back a `set` that has changed one of `keys`, and returns the error to throw. This cannot
     * be checked earlier, because a middleware around this one, such as `immer`, may run the updater.
     * @type {(key: string, previous: Slices) => Error}
     */
    const refuseSet = (key, previous) => {
      const restore = () => {
        cause = { kind: 'ignored' }
        set(previous, true, { type: '@@conflux/rejected' })
      }
      bypassingZundo(api, parts, () => sparingStorage(api, restore))
      return fail(
        'INVALID_ARGUMENT',
        `\`set\` cannot change \`${key}\`, which is in \`keys\`: use an operation, or move the key to \`sync\` and increase \`version\``,
      )
    }

    /** @type {(why: Cause | undefined, previous: Slices, state: Slices) => void} */
    const share = (why, previous, state) => {
      const { connection } = binding
      const [before, after] = [readParts(parts, previous), readParts(parts, state)]
      const changed = parts.filter(({ name }) => !Object.is(before[name], after[name]))
      const names = changed.map(({ name }) => name)
      const changedPaths = names.filter((name) => !keys.includes(name))
      if (why?.kind === 'operation')
        return binding.share(before, after, `${why.action?.type}`, why.action)
      if (changed.length === 0 || why?.kind === 'ignored') return
      if (why?.kind === 'hydration' && connection.replica.closed) return
      if (why?.kind === 'load' || why?.kind === 'hydration') {
        const isHydration = why.kind === 'hydration'
        // Persisted keys stay, also in the old storage, until the app has imported them.
        const loaded = isHydration && !options.allowImport ? changedPaths : names
        if (isHydration)
          Object.assign(
            persistedKeys,
            pick(
              after,
              names.filter((it) => keys.includes(it)),
            ),
          )
        connection.load(pick(after, loaded), why.kind, isHydration ? changedPaths : names)
        return
      }
      if (why) {
        const states = { before: previous, after: state, initial }
        const action = { type: why.label ?? SET }
        if (binding.handleReset(states, action, (key) => key in Object(why.change))) return
        const key = names.find((name) => keys.includes(name))
        if (key) throw refuseSet(key, previous)
        return binding.share(before, after, action.type)
      }
      const lost = changed.find(({ name, scope }) => !isEqual(before[name], after[name], scope))
      if (!lost) return
      binding.warn(
        `a middleware around \`shared\` has changed \`${lost.name}\`, which is not shared that way. Unless this is time travel, put it inside \`shared\``,
      )
      connection.resync(!extension())
    }
    // The first subscriber, so that a change is sent before any that other subscribers make.
    api.subscribe((state, previous) => {
      const why =
        cause ?? (isHydrating(api) ? { kind: /** @type {const} */ ('hydration') } : undefined)
      cause = undefined
      if (!isCreated) return
      share(why, previous ?? initial, state)
      // Unless the connection has corrected the store, which derives too.
      if (derive && (why?.kind === 'load' || why?.kind === 'hydration') && get() === state)
        show(state, previous ?? initial, { type: '@@conflux/derived' })
    })

    /** @param {Function} reducer */
    api.operation = (reducer) => {
      /** @param {any[]} args */
      const run = (...args) => {
        // Other nodes find the reducer by this name.
        const type = Object.keys(initial).find((key) => initial[key] === run)
        if (!type)
          throw fail('INVALID_ARGUMENT', 'an operation must be a top-level key of the store')
        // `onClick={increment}` passes an event.
        const action = {
          type,
          payload: args.filter((arg) => typeof arg?.preventDefault !== 'function'),
        }
        const changes = actions.reduce(get(), action)
        // zundo could revert an operation only with a plain `set`.
        bypassingZundo(api, parts, () =>
          write(changes, wrapping ?? { kind: 'operation', action }, action),
        )
      }
      reducers.set(run, reducer)
      return run
    }
    /** @type {(name: string, why: Cause, run: any, prepare?: () => void) => any} */
    const wrap = (name, why, run, prepare) => {
      if (typeof run !== 'function' || run[Symbol.toStringTag] === 'AsyncFunction') {
        throw fail(
          'INVALID_ARGUMENT',
          `${name}() takes a synchronous function that calls \`set\`: await what you need first`,
        )
      }
      prepare?.()
      const outside = wrapping
      wrapping = why
      try {
        return bypassingZundo(api, parts, run)
      } finally {
        wrapping = outside
      }
    }
    api.load = (run) => wrap('load', { kind: 'load' }, run)
    api.logout = (run) => wrap('logout', { kind: 'ignored' }, run, () => binding.logout())

    api.setState = watch(api.setState)
    const { getInitialState } = api
    const [state, hasDevtoolsInside] = createWatchingDevtools(() => creator(watch(set), get, api))
    // Otherwise time travel would be shared.
    if (hasDevtoolsInside) throw invalid('put `devtools` around `shared`')
    // `persist` returns what it has loaded, and keeps the defaults in its own `getInitialState`.
    const initial = api.getInitialState === getInitialState ? state : api.getInitialState()
    checkRulePaths({ merge, local }, initial, false)
    for (const { name, path, isSynced } of parts) {
      const [parent, key] = [
        isSynced ? getIn(initial, path.slice(0, -1)) : initial,
        path[path.length - 1],
      ]
      const isValue =
        parent === null ||
        ((!isSynced || isPlain(parent)) && key in parent && typeof parent[key] !== 'function')
      if (!isValue)
        throw invalid(
          `\`${isSynced ? 'sync' : 'keys'}\` has \`${name}\`, which is not a state value`,
        )
    }

    /** @type {(next: Slices, previous: Slices, label: Action) => void} */
    const show = (next, previous, label) => {
      const derived = withDerived(derive, binding, next, previous)
      const names = [
        ...parts.map(({ path }) => path[0]),
        ...Object.keys(derived).filter((key) => derived[key] !== next[key]),
      ]
      const apply = () => write(pick(derived, names), { kind: 'ignored' }, label)
      bypassingZundo(api, parts, () => sparingStorage(api, apply))
    }
    /** @param {Action} label */
    const update = (label) =>
      show(writeParts(parts, get(), binding.connection.replica.take()), get(), label)
    const binding = bindStore(
      conflux,
      options,
      (rest) => [
        {
          keys,
          parts,
          merge: rules,
          initial: pick(initial, keys),
          ...actions,
          encode,
          convertChange,
        },
        rest,
      ],
      {
        read: () => readParts(parts, get()),
        defaults: () => initial,
        changed: (commits) => update({ type: '@@conflux/changed', payload: { commits } }),
        rejected(action, error) {
          update({ type: '@@conflux/rejected', payload: { action } })
          if (onRejected) onRejected(error, action)
          else if (globalThis.document && error.code !== 'TEXT_CONFLICT')
            reportUnhandled(error, 'a change was rolled back', 'Handle `onRejected`')
        },
      },
    )
    api.conflux = binding.controls
    isCreated = true
    binding.connection.startsWith(readParts(parts, initial))
    if (isDevelopment()) watchZundo(api, parts, binding.warn)
    binding.start()
    const created = state === initial ? state : withDerived(derive, binding, state, initial)
    share({ kind: 'hydration' }, initial, state)
    // Later, because `persist` may be around this middleware.
    queueMicrotask(() => {
      const saved = api.persist?.getOptions().partialize(get())
      binding.connection.ignoreInitial(parts.filter(({ path }) => getIn(saved, path) !== undefined))
      const hasRead = () => binding.connection.hasRead('hydration')
      if (api.persist?.hasHydrated()) hasRead()
      else api.persist?.onFinishHydration(hasRead)
      const persisted = api.persist && keys.find((key) => key in saved)
      if (!persisted || options.allowImport !== undefined) return
      const { partialize } = api.persist.getOptions()
      api.persist.setOptions({
        partialize: (/** @type {Slices} */ state) => ({ ...partialize(state), ...persistedKeys }),
      })
      binding.warn(
        `the persisted \`${persisted}\` stays in storage, but is not shared: use importState() or set \`allowImport: false\``,
      )
    })
    return created
  }
