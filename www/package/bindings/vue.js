// Vue composables for nodes. They take a node, or a ref or a function that has one.
import { computed, getCurrentInstance, getCurrentScope, onMounted, shallowRef, toValue, watch } from 'vue'
import { committed, nobody, presence, provisional, status, steady, undoing } from './bindings.js'

/** @import { Ref, ShallowRef } from 'vue' */
/** @import { AnyNode, Source } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | Ref<AnyNode | null | undefined> | (() => AnyNode | null | undefined)} MaybeNode */
/** @typedef {(state: any) => unknown} Selector */
/** @typedef {(a: any, b: any) => boolean} Equality */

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

/**
 * @param {MaybeNode} node
 * @param {Source} source
 * @param {Selector} [selector]
 * @param {Equality} [isEqual]
 * @param {unknown} [without] what to show as long as there is no node
 */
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

/** @param {MaybeNode} node */
export const useStatus = (node) => useSource(node, status)

/** @param {MaybeNode} node */
export const usePresence = (node) => useSource(node, presence, undefined, undefined, nobody)

/** @param {any} undo */
export const useUndo = (undo) => useSource(undo, undoing)

/** @param {MaybeNode} node @param {Selector} [selector] @param {Equality} [isEqual] */
export const useConflux = (node, selector, isEqual) => useSource(node, committed, selector, isEqual)

/** @param {MaybeNode} node @param {Selector} [selector] @param {Equality} [isEqual] */
export const useProvisional = (node, selector, isEqual) => useSource(node, provisional, selector, isEqual)
