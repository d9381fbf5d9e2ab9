// Svelte bindings for nodes: objects whose `current` is reactive. They take a node, or a function that returns one.
import { onMount } from 'svelte'
import { createSubscriber } from 'svelte/reactivity'
import { hooksFor, steady } from './bindings.js'

/** @import { AnyNode, UseSource } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | (() => AnyNode | null | undefined)} MaybeNode */

/** @type {UseSource<MaybeNode>} */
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

export const { useStatus, usePresence, useUndo, useConflux, useProvisional } = hooksFor(useSource)
