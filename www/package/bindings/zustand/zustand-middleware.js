// What `shared` has to know about Zustand's own middleware: `devtools` and `persist`.

/** @import { StoreApi } from 'zustand/vanilla' */
/** @import { SharedApi } from '../../types/zustand.js' */
/**
 * A store while its middleware is applied. `devtools` adds a parameter to `setState`.
 * @typedef {Omit<StoreApi<any>, 'setState'> & Partial<SharedApi<any, false>> & {
 *   setState(...args: unknown[]): unknown,
 *   persist?: any,
 *   temporal?: any,
 * }} Api
 */

/** The Redux DevTools extension, if it is installed. */
export const extension = () => /** @type {any} */ (globalThis).window?.__REDUX_DEVTOOLS_EXTENSION__

/**
 * Runs a state creator, and returns its state and whether it has connected to the DevTools. Before
 * Zustand 5.0.5, nothing else shows that it has the `devtools` middleware.
 * @template State
 * @param {() => State} create
 * @returns {[State, boolean]}
 */
export const createWatchingDevtools = (create) => {
  const devtools = extension()
  if (!devtools) return [create(), false]
  const { connect } = devtools
  let hasConnected = false
  /** @param {unknown[]} args */
  devtools.connect = (...args) => {
    hasConnected = true
    return connect.apply(devtools, args)
  }
  try {
    return [create(), hasConnected]
  } finally {
    devtools.connect = connect
  }
}

/**
 * `devtools` names an action after the function that has called `set`. This returns `set` inside a
 * function that is named after the caller's caller.
 * @param {Function} set
 * @returns {Function}
 */
export const namedAfterCaller = (set) => {
  const frames = new Error().stack?.split('\n').filter((line) => /^\s+at |@/.test(line)) ?? []
  const [, v8, other] = /^\s+at (?:new |async )?(.+?) \(|^([^@]+)@/.exec(frames[2] ?? '') ?? []
  return Object.defineProperty(
    /** @param {unknown[]} args */
    (...args) => set(...args),
    'name',
    {
      value: v8 ?? other ?? '',
    },
  )
}

/**
 * Whether `persist` has not read its storage yet.
 * @param {Api} api
 */
export const isHydrating = (api) => api.persist?.hasHydrated() === false

/**
 * Runs `update` without letting `persist` overwrite a stored state that it has not read yet.
 * @param {Api} api
 * @param {() => void} update
 */
export const sparingStorage = (api, update) => {
  const { storage, name } = isHydrating(api) ? api.persist.getOptions() : {}
  if (!storage) return update()
  // Passing another storage to `setOptions` would cancel the read. Other stores may use this one.
  const { setItem } = storage
  /** @type {(key: string, value: unknown) => unknown} */
  storage.setItem = (key, value) => key !== name && setItem.call(storage, key, value)
  try {
    update()
  } finally {
    storage.setItem = setItem
  }
}
