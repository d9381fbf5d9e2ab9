// Solid primitives for nodes. They take a node, or a function that returns one.
import { createEffect, createMemo, createSignal, on, onCleanup, sharedConfig } from 'solid-js'
import { hooksFor, steady } from './bindings.js'

/** @import { AnyNode, UseSource } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | (() => AnyNode | null | undefined)} MaybeNode */

const now = (/** @type {MaybeNode} */ node) => (typeof node === 'function' ? node() : node)

/** @type {UseSource<MaybeNode>} */
const useSource = (node, source, selector, isEqual, without) => {
  const begin = now(node)
  // While a page takes over what a server has rendered, it must begin with the same.
  const read = sharedConfig.context ? source.first : source.read
  /** What the source has; a list of one, because a state may be anything. */
  const [has, setHas] = createSignal(begin ? [read(begin)] : undefined, { equals: (a, b) => a?.length === b?.length && a?.[0] === b?.[0] })
  // Effects do not run on a server.
  createEffect(() => {
    const one = now(node)
    const show = () => setHas(one ? [source.read(one)] : undefined)
    if (one) onCleanup(source.watch(one, show))
    show()
  })
  const keep = steady(isEqual)
  return createMemo(() => {
    const some = has()
    if (!some) return without
    return selector ? keep(selector(some[0])) : some[0]
  })
}

/**
 * A node that `make` makes when the component is there, and that closes when the component goes or what `keys` returns
 * changes.
 * @param {() => AnyNode} make
 * @param {() => unknown} [keys]
 */
export const useNode = (make, keys = () => undefined) => {
  const [node, setNode] = createSignal(/** @type {AnyNode | undefined} */ (undefined))
  createEffect(on(keys, () => {
    const made = make()
    setNode(() => made)
    onCleanup(() => {
      setNode(undefined)
      made.close()
    })
  }))
  return node
}

export const { useStatus, usePresence, useUndo, useConflux, useProvisional } = hooksFor(useSource)
