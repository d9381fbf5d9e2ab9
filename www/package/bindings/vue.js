// Vue composables for nodes. They take a node, or a ref or a function that has one.
import { computed, getCurrentInstance, getCurrentScope, onMounted, shallowRef, toValue, watch } from 'vue'
import { hooksFor, steady } from './bindings.js'

/** @import { Ref, ShallowRef } from 'vue' */
/** @import { AnyNode, UseSource } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | Ref<AnyNode | null | undefined> | (() => AnyNode | null | undefined)} MaybeNode */

/**
 * Watches something once the component is in a page, which on a server is never; outside of components, at once. What is used
 * in a store goes on when the component that has used it first is gone.
 * @param {() => void} start
 */
const whenThere = (start) => {
  const scope = getCurrentScope()
  if (getCurrentInstance()) onMounted(() => scope?.run(start))
  else start()
}

/** @type {UseSource<MaybeNode>} */
const useSource = (node, source, selector, isEqual, without) => {
  const begin = toValue(node)
  /** What the source has; a list of one, because a state may be anything. @type {ShallowRef<[unknown] | undefined>} */
  const has = shallowRef(begin ? [source.read(begin)] : undefined)
  whenThere(() => {
    watch(() => toValue(node), (now, _, onCleanup) => {
      const show = () => {
        const next = now && source.read(now)
        if (!now) has.value = undefined
        else if (!has.value || has.value[0] !== next) has.value = [next]
      }
      if (now) onCleanup(source.watch(now, show))
      show()
    }, { immediate: true, flush: 'sync' })
  })
  const keep = steady(isEqual)
  return computed(() => {
    if (!has.value) return without
    return selector ? keep(selector(has.value[0])) : has.value[0]
  })
}

/**
 * A node that `make` makes when the component is there, and that closes when the component goes or what `keys` returns
 * changes.
 * @param {() => AnyNode} make
 * @param {() => unknown} [keys]
 */
export const useNode = (make, keys = () => undefined) => {
  /** @type {Ref<AnyNode | undefined>} */
  const node = shallowRef()
  whenThere(() => {
    watch(keys, (_, __, onCleanup) => {
      const made = make()
      node.value = made
      onCleanup(() => {
        node.value = undefined
        made.close()
      })
    }, { immediate: true })
  })
  return node
}

export const { useStatus, usePresence, useUndo, useConflux, useProvisional } = hooksFor(useSource)
