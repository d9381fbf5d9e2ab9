// Solid primitives for nodes. They take a node, or a function that returns one.
import {
  batch,
  createComputed,
  createEffect,
  createMemo,
  createSignal,
  on,
  onCleanup,
  sharedConfig,
} from 'solid-js'
import {
  acquire,
  avatars as showAvatars,
  cursors as showCursors,
  hooksFor,
  idsOf,
  internalsOf,
  itemOf,
  keyOf,
  ownDocument,
  setItem,
  steady,
  viewOf,
} from './bindings.js'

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
  let read = sharedConfig.context ? source.first : source.read
  const [trackChanges, change] = createSignal(undefined, { equals: false })
  const [trackRepeats, repeat] = createSignal(undefined, { equals: false })
  const current = createMemo(() => now(node))
  const state = createMemo(on([current, trackChanges], ([one]) => one && read(one)))
  // During hydration and on a server, subscribe in an effect, which waits for hydration and never
  // runs on a server. Otherwise subscribe at once.
  const createWatcher = sharedConfig.context ? createEffect : createComputed
  createWatcher(
    on(current, (one) => {
      read = source.read
      // Update all hooks of a document in one batch. Otherwise an effect would see one hook's new
      // value beside another hook's old value.
      const document = internalsOf(one)?.document
      if (document) Object.assign(document.listeners, { batch })
      if (one) onCleanup(source.watch(one, (isRepeat) => (isRepeat === true ? repeat() : change())))
      change()
    }),
  )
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
  const key = createMemo(on(keys, (value) => value))
  const [held, setHeld] = createSignal(
    /** @type {{ key: unknown, node: AnyNode } | undefined} */ (undefined),
  )
  createEffect(
    on(key, (key) => {
      const [node, release] = acquire(make, options)
      setHeld({ key, node })
      onCleanup(() => {
        setHeld(undefined)
        release()
      })
    }),
  )
  return createMemo(() => (Object.is(held()?.key, key()) ? held()?.node : undefined))
}

export const { useStatus, usePresence, usePending, useUndo, useConflux, useProvisional } =
  hooksFor(useSource)

/** @type {typeof api.useView} */
export const useView = (node, select) =>
  /** @type {any} */ (useSource(/** @type {any} */ (node), viewOf(select)))

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const shown = /** @type {() => any} */ (useSource(/** @type {any} */ (shared), keyOf(key)))
  const current = () => now(shared).get()[key]
  // An async handler may outlive its component, and must not write an old value back.
  let read = shown
  onCleanup(() => (read = current))
  return [
    () => read(),
    (update) => {
      now(shared).set(key, update)
      return current()
    },
  ]
}

/** @type {typeof api.useSharedIds} */
export const useSharedIds = (shared, key) =>
  /** @type {any} */ (useSource(/** @type {any} */ (shared), idsOf(key)))

/** @type {typeof api.useSharedItem} */
export const useSharedItem = (shared, key, id) => {
  const item = createMemo(
    () => /** @type {() => any} */ (useSource(/** @type {any} */ (shared), itemOf(key, now(id)))),
  )
  return [() => item()(), (update) => setItem(now(shared), key, now(id), update)]
}

/** @type {<Document>(create: () => Document) => () => Document} */
export const useDocument = (create) => {
  const owned = createMemo(() => ownDocument(create))
  createEffect(() => onCleanup(owned().retain()))
  return () => owned().shared
}

/** @type {<Options>(widget: Widget<Options>, options: () => Options) => void} */
const bindWidget = ({ update, destroy }, options) => {
  createEffect(() => update(options()))
  onCleanup(destroy)
}

/** @type {typeof api.cursors} */
export const cursors = (options) => (element) =>
  bindWidget(showCursors(element, options()), options)

/** @type {typeof api.avatars} */
export const avatars = (options) => (element) =>
  bindWidget(showAvatars(element, options()), options)
