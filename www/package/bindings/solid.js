// Solid primitives for nodes. They take a node, or a function that returns one.
import { createEffect, createMemo, createSignal, on, onCleanup, sharedConfig } from 'solid-js'
import { committed, nobody, presence, provisional, status, steady, undoing } from './bindings.js'

/** @import { AnyNode, Source } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | (() => AnyNode | null | undefined)} MaybeNode */
/** @typedef {(state: any) => unknown} Selector */
/** @typedef {(a: any, b: any) => boolean} Equality */

const now = (/** @type {MaybeNode} */ node) => (typeof node === 'function' ? node() : node)

/**
 * @param {MaybeNode} node
 * @param {Source} source
 * @param {Selector} [selector]
 * @param {Equality} [isEqual]
 * @param {unknown} [without] what to show as long as there is no node
 */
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
