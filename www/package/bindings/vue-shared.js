// Vue's `useShared`.
import { computed, customRef, effectScope, reactive, shallowRef, watch } from 'vue'
import { keyOf } from './key-source.js'
import { MutableState, mutableStateOf } from './mutable/mutable-state.js'
import { TOUCH } from './mutable/traps.js'
import { afterMount, isHydrating, toValue } from './vue-lifecycle.js'

/** @import * as api from '../types/vue.js' */
/** @import { Reactivity } from './mutable/mutable-state.js' */

/** @type {{ push(run: () => void): void } | undefined} */
let batchList

/**
 * Vue has no `batch`, but it neither tracks reads nor runs watchers during a list's `push`.
 * @param {() => void} run
 */
export const batch = (run) => {
  /** @type {unknown[]} */
  const errors = []
  batchList ??= reactive(Object.assign([], { push: (/** @type {any} */ step) => step() }))
  batchList.push(() => {
    try {
      run()
    } catch (error) {
      // Throw later. If the error passed through `push`, Vue would never end its batch.
      errors.push(error)
    }
  })
  if (errors.length > 0) throw errors[0]
}

/**
 * The app gets Vue's own `reactive` around each proxy, so Vue does all the tracking.
 * @type {Reactivity}
 */
const vue = {
  wrap: reactive,
  trigger: ({ exposed }, key) => (exposed[key] = TOUCH),
  afterTrigger({ exposed }, key, run) {
    const scope = effectScope(true)
    const once = () => (scope.stop(), run())
    scope.run(() => watch(() => [key in exposed], once, { flush: 'sync' }))
  },
  batch,
  states: /* @__PURE__ */ new WeakMap(),
}

/**
 * A second tree for each document's mutable state. It shows the server's values to the components
 * that hydrate after the first tree has moved on. It outlives them, so it skips staged writes.
 * @type {WeakMap<MutableState, MutableState>}
 */
const lateStates = /* @__PURE__ */ new WeakMap()

/**
 * Like Pinia's `skipHydrate`, which marks a ref with a private symbol. Without that, Pinia assigns
 * the server's value to the ref, which would overwrite the document.
 * @type {<T extends object>(ref: T) => T}
 */
const skipHydrate = (ref) =>
  new Proxy(ref, {
    getOwnPropertyDescriptor: (_, key) =>
      typeof key === 'symbol' ? { configurable: true } : Reflect.getOwnPropertyDescriptor(ref, key),
  })

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const { first } = keyOf(key)
  const current = computed(() => {
    const source = toValue(shared)
    return { source, rendered: first(source), state: mutableStateOf(source, vue) }
  })
  /** While the component hydrates, the states that show it what the server has rendered. */
  let pinned = isHydrating() ? new Set() : undefined
  const hasHydrated = shallowRef(false)
  if (pinned)
    afterMount(() => {
      const states = pinned ?? []
      pinned = undefined
      hasHydrated.value = true
      for (const state of states) state.unpin()
    })

  const shownState = () => {
    const { source, rendered, state } = current.value
    if (!pinned?.add(state) || state.pin(key, rendered)) return state
    let late = lateStates.get(state)
    while (!late?.pin(key, rendered)) late = new MutableState(source, vue, 'version')
    lateStates.set(state, late)
    pinned.add(late)
    void hasHydrated.value
    return late
  }
  return skipHydrate(
    customRef((track) => ({
      get() {
        // For `triggerRef`.
        track()
        return shownState().get(key)
      },
      set: (value) => batch(() => current.value.state.set(key, value)),
    })),
  )
}
