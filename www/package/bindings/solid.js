// Solid primitives for nodes. They take a node, or a function that returns one.
import { createMemo, createSignal, onCleanup, untrack } from 'solid-js'
import {
  acquire,
  avatars as showAvatars,
  cursors as showCursors,
  hooksFor,
  idsOf,
  internalsOf,
  itemWithSetter,
  keyWithSetter,
  ownDocument,
  steady,
  viewOf,
} from './bindings.js'
import { batch, createTrigger, effect, isServerOrHydrating } from './solid-versions.js'

export { withFirstView } from './bindings.js'

/** @import { Widget } from '../types/shared.js' */
/** @import * as api from '../types/solid.js' */
/** @import { AnyNode, UseSource } from './bindings.js' */
/** @typedef {AnyNode | null | undefined | (() => AnyNode | null | undefined)} MaybeNode */

/** @type {<T>(value: T | (() => T)) => T} */
const now = (value) => (typeof value === 'function' ? /** @type {any} */ (value)() : value)

/** @type {UseSource<MaybeNode>} */
const useSource = (node, source, selector, isEqual, without) => {
  // While hydrating, the component must match the server's HTML.
  const waits = isServerOrHydrating()
  let read = waits ? source.first : source.read
  const [[trackChanges, change], [trackRepeats, repeat]] = [createTrigger(), createTrigger()]
  const current = createMemo(() => now(node))
  const state = createMemo(() => {
    const one = current()
    trackChanges()
    return one && untrack(() => read(one))
  })
  /** @param {AnyNode | null | undefined} one */
  const watch = (one) => {
    read = source.read
    // Update all hooks of a document in one batch. Otherwise an effect would see one hook's new
    // value beside another hook's old value.
    const document = internalsOf(one)?.document
    if (document) Object.assign(document.listeners, { batch })
    const stop = one && source.watch(one, (isRepeat) => (isRepeat === true ? repeat() : change()))
    if (waits) change()
    return stop || (() => {})
  }
  // An effect waits for hydration, and never runs on a server. Otherwise subscribe at once.
  if (waits) effect(current, watch)
  else
    createMemo(() => {
      const one = current()
      onCleanup(untrack(() => watch(one)))
    })
  const keep = steady(isEqual)
  const selected = createMemo(() => {
    if (!current()) return without
    return selector ? keep(selector(state())) : state()
  })
  return () => {
    trackRepeats()
    return selected()
  }
}

/**
 * Creates a node on mount, and releases it on unmount or when the result of `keys` changes.
 * @param {() => AnyNode} make
 * @param {() => unknown} [keys]
 * @param {import('../common/release.js').ReleaseOptions} [options]
 */
export const useNode = (make, keys = () => undefined, options = {}) => {
  const key = createMemo(() => keys())
  const [held, setHeld] = createSignal(
    /** @type {{ key: unknown, node: AnyNode } | undefined} */ (undefined),
    Object({ ownedWrite: true }),
  )
  effect(key, (key) => {
    const [node, release] = acquire(make, options)
    setHeld({ key, node })
    return () => {
      setHeld(undefined)
      release()
    }
  })
  return createMemo(() => (Object.is(held()?.key, key()) ? held()?.node : undefined))
}

export const { useStatus, usePresence, usePending, useUndo, useConflux, useProvisional } =
  hooksFor(useSource)

/** @type {typeof api.useView} */
export const useView = (node, select) =>
  /** @type {any} */ (useSource(/** @type {any} */ (node), viewOf(select)))

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const [source, set] = keyWithSetter(key)
  const shown = /** @type {() => any} */ (useSource(/** @type {any} */ (shared), source))
  const current = () => now(shared).get()[key]
  // An async handler may outlive its component, and must not write an old value back.
  let read = shown
  onCleanup(() => (read = current))
  return [
    () => read(),
    (update) => {
      set(now(shared), update)
      return current()
    },
  ]
}

/** @type {typeof api.useSharedIds} */
export const useSharedIds = (shared, key) =>
  /** @type {any} */ (useSource(/** @type {any} */ (shared), idsOf(key)))

/** @type {typeof api.useSharedItem} */
export const useSharedItem = (shared, key, id) => {
  const item = createMemo(() => {
    const [source, set] = itemWithSetter(key, now(id))
    return { set, get: /** @type {() => any} */ (useSource(/** @type {any} */ (shared), source)) }
  })
  return [() => item().get(), (update) => untrack(item).set(now(shared), update)]
}

/** @type {<Document>(create: () => Document) => () => Document} */
export const useDocument = (create) => {
  const owned = createMemo(() => ownDocument(create))
  effect(owned, ({ retain }) => retain())
  return () => owned().shared
}

/**
 * Solid 2 allows no effect or cleanup inside a `ref`.
 * @type {<Options>(
 *   show: (element: any, options: Options) => Widget<Options>,
 *   options: () => Options,
 * ) => (element: Element) => void}
 */
const widgetRef = (show, options) => {
  /** @type {ReturnType<typeof show> | undefined} */
  let widget
  effect(options, (it) => void widget?.update(it))
  onCleanup(() => widget?.destroy())
  return (element) => {
    widget?.destroy()
    widget = show(element, untrack(options))
  }
}

/** @type {typeof api.cursors} */
export const cursors = (options) => widgetRef(showCursors, options)

/** @type {typeof api.avatars} */
export const avatars = (options) => widgetRef(showAvatars, options)
