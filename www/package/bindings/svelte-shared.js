// Svelte's `useShared`, and the adapter for writable stores.
import { untrack } from 'svelte'
import { createSubscriber } from 'svelte/reactivity'
import { get as valueOf } from 'svelte/store'
import { badArgument } from '../common/options.js'
import { keyOf } from './key-source.js'
import { KEYS } from './mutable/branch.js'
import { mutableStateOf } from './mutable/mutable-state.js'
import { StoreCopies } from './mutable/store-copies.js'

/** @import * as api from '../types/svelte.js' */
/** @import { Branch } from './mutable/branch.js' */
/** @import { MutableState, Reactivity } from './mutable/mutable-state.js' */
/** @typedef {{ track: () => void, update?: () => void }} Signal */

/** @type {WeakMap<Branch, Map<PropertyKey, Signal>>} */
const signals = /* @__PURE__ */ new WeakMap()

/**
 * Hydration keeps the server's `src` and `srcset` until the next update, and Svelte does not say
 * whether it hydrates. So where a page has such markup, what a new component reads is updated once.
 * @type {{ isNeeded?: boolean, signals: Set<Signal> } | undefined}
 */
let repair
const RENDERED_SOURCES = '(//comment()[.="["])[1]/following::*[@src or @srcset][not(self::script)]'

const repairAfterHydration = () => {
  if (repair || !globalThis.document?.evaluate) return
  const found = document.evaluate(RENDERED_SOURCES, document, null, XPathResult.BOOLEAN_TYPE)
  const { signals } = (repair = { isNeeded: found.booleanValue, signals: new Set() })
  queueMicrotask(() => {
    repair = undefined
    for (const signal of signals) signal.update?.()
  })
}

/** @type {(branch: Branch, key: PropertyKey) => void} */
const track = (branch, key) => {
  const byKey = signals.get(branch) ?? new Map()
  /** @type {Signal} */
  const signal = byKey.get(key) ?? {
    track: createSubscriber((update) => void (signal.update = update)),
  }
  signals.set(branch, byKey.set(key, signal))
  if (repair?.isNeeded) repair.signals.add(signal)
  signal.track()
}

/**
 * Svelte recognizes its own proxies by this symbol. It then does not wrap them again, follows them
 * deeply in actions, and matches the options of a `<select>` with the object that was assigned.
 * @param {any} key
 */
const isStateSymbol = (key) => key.description === '$state'

/** @type {Reactivity} */
const svelte = {
  traps: (branch, { get, getOwnPropertyDescriptor, has, ownKeys }) => ({
    get(parts, key, receiver) {
      if (isStateSymbol(key)) return branch.origin?.[key] ?? branch.origin ?? parts
      const value = get(parts, key, receiver)
      if (typeof value !== 'function') track(branch, key)
      return value
    },
    getOwnPropertyDescriptor(parts, key) {
      track(branch, key)
      return getOwnPropertyDescriptor(parts, key)
    },
    has(parts, key) {
      if (isStateSymbol(key)) return true
      track(branch, key)
      return has(parts, key)
    },
    ownKeys(parts) {
      track(branch, KEYS)
      return ownKeys(parts)
    },
  }),
  wrap: (value) => value,
  trigger: (branch, key) =>
    signals
      .get(branch)
      ?.get(key === KEYS ? key : String(key))
      ?.update?.(),
  batch: untrack,
  states: /* @__PURE__ */ new WeakMap(),
}

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const { first, read } = keyOf(key)
  /** @type {{ source: unknown, state: MutableState } | undefined} */
  let held
  const state = () => {
    const source = typeof shared === 'function' ? shared() : shared
    if (!held || held.source !== source) {
      if (first(source) !== read(source)) repairAfterHydration()
      held = { source, state: mutableStateOf(source, svelte) }
    }
    return held.state
  }
  return {
    get current() {
      return state().get(key)
    },
    set current(value) {
      state().set(key, value)
    },
  }
}

/** @type {typeof api.fromWritables} */
export const fromWritables = (stores) => {
  const entries = Object.entries(Object(stores))
  if (entries.length === 0 || entries.some(([, store]) => !store?.set || !store.subscribe))
    throw badArgument('fromWritables', 'an object of writable stores, as in { cards }', stores)
  const copies = new StoreCopies()
  return {
    source: entries[0][1],
    // A copy, because `$cards[0].text = …` mutates the store's value.
    getState: () =>
      copies.toData(Object.fromEntries(entries.map(([key, store]) => [key, valueOf(store)]))),
    setState(changes) {
      for (const [key, store] of entries)
        if (key in changes) store.set(copies.toValue(changes[key]))
    },
    subscribe(listener) {
      const stops = entries.map(([, store]) => store.subscribe(listener))
      return () => stops.forEach((stop) => stop())
    },
  }
}
