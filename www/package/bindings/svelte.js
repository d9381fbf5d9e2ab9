// Svelte bindings for nodes: objects whose `current` is reactive. They take a node, or a function
// that returns one.
import { onMount, untrack } from 'svelte'
import { toStore } from 'svelte/store'
import { acquire, hooksFor, ownDocument, steady, viewOf } from './bindings.js'
import { createSubscriber } from './svelte-signals.js'

export { avatars, cursors, withFirstView } from './bindings.js'
export { fromWritables, useShared } from './svelte-shared.js'

/** @import * as api from '../types/svelte.js' */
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
        follow = createSubscriber((update) => {
          // Hydration keeps the server's `src` and `srcset` until the next update.
          if (source.first(now) !== source.read(now)) queueMicrotask(update)
          return source.watch(now, update)
        })
      }
      follow()
      return selector ? keep(selector(source.read(now))) : source.read(now)
    },
  }
}

/**
 * Compares arrays and plain objects by content, because `keys` may return a new one on every call.
 * @type {(a: any, b: any) => boolean}
 */
const isSameKey = (a, b) =>
  Object.is(a, b) ||
  ([a, b].every((key) => [Array, Object].includes(key?.constructor)) &&
    Object.keys({ ...a, ...b }).every((name) => isSameKey(a[name], b[name])))

/**
 * Creates a node on mount, and releases it on unmount or when the result of `keys` changes.
 * @param {() => AnyNode} make
 * @param {() => unknown} [keys]
 * @param {import('../common/release.js').ReleaseOptions} [options]
 */
export const useNode = (make, keys = () => undefined, options = {}) => {
  /** @type {{ key: unknown, node: AnyNode, release: () => unknown } | undefined} */
  let held
  let notify = () => {}
  const follow = createSubscriber((update) => {
    notify = update
  })
  const drop = () => {
    held?.release()
    held = undefined
  }
  onMount(() => {
    const unsubscribe = toStore(keys).subscribe((key) =>
      untrack(() => {
        if (held && isSameKey(held.key, key)) return
        drop()
        const [node, release] = acquire(make, options)
        held = { key, node, release }
        notify()
      }),
    )
    return () => {
      unsubscribe()
      drop()
    }
  })
  return {
    get current() {
      follow()
      return isSameKey(held?.key, keys()) ? held?.node : undefined
    },
  }
}

export const { useStatus, usePresence, usePending, useUndo, useConflux, useProvisional } =
  hooksFor(useSource)

/** @type {typeof api.useView} */
export const useView = (node, select) =>
  /** @type {any} */ (useSource(/** @type {any} */ (node), viewOf(select)))

/** @type {<Document>(create: () => Document, keys?: () => unknown) => api.Current<Document>} */
export const useDocument = (create, keys = () => undefined) => {
  let held = { key: keys(), ...ownDocument(create) }
  const owned = () => {
    const key = keys()
    if (!isSameKey(held.key, key)) held = { key, ...untrack(() => ownDocument(create)) }
    return held
  }
  onMount(() => {
    let release = () => {}
    const unsubscribe = toStore(owned).subscribe(({ retain }) => {
      release()
      release = retain()
    })
    return () => {
      unsubscribe()
      release()
    }
  })
  return {
    get current() {
      return owned().shared
    },
  }
}
