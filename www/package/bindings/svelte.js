// Svelte bindings for nodes: objects whose `current` is reactive. They take a node, or a function that returns one.
import { onMount } from 'svelte'
import { createSubscriber } from 'svelte/reactivity'
import { committed, nobody, presence, provisional, status, steady, undoing } from './bindings.js'

/** @import { AnyNode, Source } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | (() => AnyNode | null | undefined)} MaybeNode */
/** @typedef {(state: any) => unknown} Selector */
/** @typedef {(a: any, b: any) => boolean} Equality */

/**
 * @param {MaybeNode} node
 * @param {Source} source
 * @param {Selector} [selector]
 * @param {Equality} [isEqual]
 * @param {unknown} [without] what to show as long as there is no node
 */
const useSource = (node, source, selector, isEqual, without) => {
  const keep = steady(isEqual)
  /** @type {AnyNode | undefined} */
  let watched
  let follow = () => {}
  return {
    get current() {
      const now = typeof node === 'function' ? node() : node
      if (!now) return without
      if (now !== watched) {
        watched = now
        follow = createSubscriber((update) => source.watch(now, update))
      }
      follow()
      return selector ? keep(selector(source.read(now))) : source.read(now)
    },
  }
}

/**
 * A node that `make` makes when the component is there, and that closes when the component goes.
 * @param {() => AnyNode} make
 */
export const useNode = (make) => {
  /** @type {AnyNode | undefined} */
  let node
  let tell = () => {}
  const follow = createSubscriber((update) => {
    tell = update
  })
  onMount(() => {
    const made = make()
    node = made
    tell()
    return () => {
      node = undefined
      made.close()
    }
  })
  return {
    get current() {
      follow()
      return node
    },
  }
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
