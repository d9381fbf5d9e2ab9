// Svelte's `useShared`, and the adapter for writable stores.
import { untrack } from 'svelte'
import { get as valueOf } from 'svelte/store'
import { badArgument } from '../common/options.js'
import { HAS_NAMED_KEYS } from '../common/source.js'
import { originalKeyOf } from './key-source.js'
import { KEYS } from '../sync/data/branch.js'
import { mutableStateOf } from './mutable/mutable-state.js'
import { StoreCopies } from './mutable/store-copies.js'
import {
  createSubscriber,
  isTracking,
  repairAfterHydration,
  track,
  trigger,
} from './svelte-signals.js'

/** @import * as api from '../types/svelte.js' */
/** @import { Branch } from '../sync/data/branch.js' */
/** @import { MutableState, Reactivity } from './mutable/mutable-state.js' */

/**
 * In Svelte's legacy mode, `{#each cards.current as card}` tracks only the list's length. So an
 * untracked read of `current` sets this function, and a tracked read of `length` that follows calls
 * it to subscribe to the whole key.
 * @type {(() => void) | undefined}
 */
let followKey
/** @type {WeakMap<Branch, () => void>} */
const legacyLists = /* @__PURE__ */ new WeakMap()

/** @type {(branch: Branch, key: PropertyKey, value: unknown) => void} */
const trackLegacyList = (branch, key, value) => {
  if (key === 'length') {
    if (followKey && isTracking()) legacyLists.set(branch, followKey)
    legacyLists.get(branch)?.()
  }
  if (typeof value !== 'object') followKey = undefined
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
      trackLegacyList(branch, key, value)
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
  trigger,
  batch: untrack,
  states: /* @__PURE__ */ new WeakMap(),
}

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const { first, read, watch } = originalKeyOf(key)
  /** @type {{ source: unknown, state: MutableState, follow: () => void } | undefined} */
  let held
  let isTracked = false
  const state = () => {
    const source = typeof shared === 'function' ? shared() : shared
    if (!held || held.source !== source) {
      if (first(source) !== read(source)) repairAfterHydration()
      const follow = createSubscriber((update) => watch(source, update))
      held = { source, state: mutableStateOf(source, svelte), follow }
    }
    return held.state
  }
  return {
    get current() {
      const value = state().get(key)
      isTracked ||= isTracking()
      followKey = isTracked || typeof value !== 'object' ? undefined : held?.follow
      return value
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
    ...{ [HAS_NAMED_KEYS]: true },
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
