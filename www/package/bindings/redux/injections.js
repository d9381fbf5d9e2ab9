// Notices when a lazy route has injected a synced slice. Redux Toolkit's `inject` dispatches
// nothing, so the slice would show its initial state instead of the shared data until some later
// action. The only sign of an injection is that the new route reads the store.

/**
 * Returns a function to call whenever the app reads the store.
 * @param {object} store
 * @param {() => string[]} store.missing The synced slices that the store's state lacks.
 * @param {() => object} store.probe The state that another action would give.
 * @param {() => void} store.announce Dispatches an action.
 */
export const watchInjections = ({ missing, probe, announce }) => {
  /**
   * Each slice is announced once, because a middleware or the DevTools may hold the action back.
   * @type {Set<string>}
   */
  const announced = new Set()
  let isQueued = false
  const awaited = () => missing().filter((key) => !announced.has(key))

  const check = () => {
    isQueued = false
    const next = probe()
    const injected = awaited().filter((key) => key in next)
    for (const key of injected) announced.add(key)
    if (injected.length > 0) announce()
  }

  return () => {
    if (isQueued || awaited().length === 0) return
    isQueued = true
    // React reads the store while it renders, which is no time to dispatch.
    queueMicrotask(check)
  }
}
