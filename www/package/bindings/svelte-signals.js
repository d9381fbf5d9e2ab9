// Tracks which properties of shared objects Svelte has read.
import { SvelteMap } from 'svelte/reactivity'
// A named import that an old Svelte lacks would fail before the check of its version.
import * as reactivity from 'svelte/reactivity'
import { peerTooOld } from '../common/peers.js'

/** @import { Branch } from '../sync/data/branch.js' */

export const createSubscriber = reactivity.createSubscriber
if (!createSubscriber) throw peerTooOld('svelte', '5.7')

/**
 * Each entry is a signal. `createSubscriber` would create an effect for each read, which makes a
 * loop over a list quadratic. There is only one map, because an effect cannot depend on a map that
 * it creates.
 * @type {Map<symbol, unknown>}
 */
const signals = /* @__PURE__ */ new SvelteMap()
/** @type {WeakMap<Branch, Map<PropertyKey, symbol>>} */
const byBranch = /* @__PURE__ */ new WeakMap()
/** @type {FinalizationRegistry<Map<PropertyKey, symbol>> | undefined} */
let cleanup

/** @param {symbol} signal */
const notify = (signal) => signals.set(signal, {})

/**
 * The signals that are read in this turn, if Svelte may be hydrating.
 * @type {Set<symbol> | false | undefined}
 */
let hydrated
const RENDERED_SOURCES = '(//comment()[.="["])[1]/following::*[@src or @srcset][not(self::script)]'

/**
 * Hydration keeps the server's `src` and `srcset` until the next update, and Svelte does not say
 * whether it hydrates. So if the page has such markup, whatever this turn reads is updated once.
 */
export const repairAfterHydration = () => {
  if (hydrated !== undefined || !globalThis.document?.evaluate) return
  const found = document.evaluate(RENDERED_SOURCES, document, null, XPathResult.BOOLEAN_TYPE)
  hydrated = found.booleanValue && new Set()
  queueMicrotask(() => {
    if (hydrated) hydrated.forEach(notify)
    hydrated = undefined
  })
}

/** @type {(branch: Branch, key: PropertyKey) => void} */
export const track = (branch, key) => {
  let byKey = byBranch.get(branch)
  if (!byKey) {
    byBranch.set(branch, (byKey = new Map()))
    cleanup ??= new FinalizationRegistry(forget)
    cleanup.register(branch, byKey)
  }
  let signal = byKey.get(key)
  if (!signal) {
    byKey.set(key, (signal = Symbol()))
    // `SvelteMap`'s own `set` would count as a state change during a render.
    Map.prototype.set.call(signals, signal, 0)
  }
  signals.get(signal)
  if (hydrated) hydrated.add(signal)
}

/** @param {Map<PropertyKey, symbol>} byKey */
const forget = (byKey) => byKey.forEach((signal) => signals.delete(signal))

/** @type {(branch: Branch, key: PropertyKey) => void} */
export const trigger = (branch, key) => {
  const signal = byBranch.get(branch)?.get(typeof key === 'number' ? `${key}` : key)
  if (signal) notify(signal)
}

/** Like `$effect.tracking()`, which needs the compiler. */
export const isTracking = () => {
  let hasSubscribed = false
  createSubscriber(() => void (hasSubscribed = true))()
  return hasSubscribed
}
