// Vue composables for nodes. They take a node, or a ref or a function that has one.
import {
  computed,
  getCurrentInstance,
  getCurrentScope,
  onMounted,
  shallowRef,
  toValue,
  triggerRef,
  watch,
} from 'vue'
import { acquire, hooksFor, steady } from './bindings.js'

/** @import { Ref, ShallowRef } from 'vue' */
/** @import { AnyNode, UseSource } from './bindings.js' */
/**
 * @typedef {AnyNode | null | undefined | Ref<AnyNode | null | undefined>
 *   | (() => AnyNode | null | undefined)} MaybeNode
 */

/**
 * Watches something once the component is in a page, which on a server is never; outside of
 * components, at once. What is used in a store goes on when the component that has used it first is
 * gone.
 * @param {() => void} start
 */
const whenThere = (start) => {
  const scope = getCurrentScope()
  if (getCurrentInstance()) onMounted(() => scope?.run(start))
  else start()
}

/** @type {UseSource<MaybeNode>} */
const useSource = (node, source, selector, isEqual, without) => {
  // A component has an element during setup only if it is hydrating, and must then match the
  // server's HTML.
  let read = getCurrentInstance()?.vnode.el ? source.first : source.read
  const changes = shallowRef()
  const current = computed(() => toValue(node))
  const state = computed(() => {
    void changes.value
    return current.value && read(current.value)
  })
  const keep = steady(isEqual)
  const selected = computed(() => {
    if (!current.value) return without
    return selector ? keep(selector(state.value)) : state.value
  })
  whenThere(() => {
    read = source.read
    watch(
      current,
      (now, _, onCleanup) => {
        if (now)
          onCleanup(
            source.watch(now, (isRepeat) => triggerRef(isRepeat === true ? selected : changes)),
          )
        triggerRef(changes)
      },
      { immediate: true, flush: 'sync' },
    )
  })
  return selected
}

/**
 * Creates a node on mount, and releases it on unmount or when the result of `keys` changes.
 * @param {() => AnyNode} make
 * @param {() => unknown} [keys]
 * @param {import('../common/release.js').ReleaseOptions} [options]
 */
export const useNode = (make, keys = () => undefined, options = {}) => {
  const key = computed(() => (Array.isArray(keys) ? keys.map(toValue) : toValue(keys)))
  /** @type {ShallowRef<{ key: unknown, node: AnyNode } | undefined>} */
  const held = shallowRef()
  whenThere(() => {
    watch(
      key,
      (key, _, onCleanup) => {
        const [node, release] = acquire(make, options)
        held.value = { key, node }
        onCleanup(() => {
          held.value = undefined
          release()
        })
      },
      { immediate: true },
    )
  })
  return computed(() => (Object.is(held.value?.key, key.value) ? held.value?.node : undefined))
}

export const { useStatus, usePresence, usePending, useUndo, useConflux, useProvisional } =
  hooksFor(useSource)
