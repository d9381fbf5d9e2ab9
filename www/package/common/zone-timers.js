// Timers that zone.js does not wait for. An Angular app is stable only while its zone has no pending
// timer, and a node always has one. xtask/bundle.mjs replaces the global functions with these.

/**
 * The callback still runs in the caller's zone, so Angular detects the changes that listeners make.
 * @param {string} name
 * @returns {(callback: (...args: any[]) => void, ...rest: unknown[]) => unknown}
 */
const untracked =
  (name) =>
  (callback, ...rest) => {
    const global = Object(globalThis)
    const zone = global.Zone?.current
    if (!zone?.wrap) return global[name](callback, ...rest)
    return global.Zone.root.run(() => global[name](zone.wrap(callback, name), ...rest))
  }

export const setTimeout = /* @__PURE__ */ untracked('setTimeout')
export const setInterval = /* @__PURE__ */ untracked('setInterval')
export const requestAnimationFrame = /* @__PURE__ */ untracked('requestAnimationFrame')
