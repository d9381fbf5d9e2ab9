// Vue composables for nodes. They take a node, or a ref or a function that has one.
import {
  computed,
  customRef,
  getCurrentInstance,
  getCurrentScope,
  h,
  onBeforeUnmount,
  onMounted,
  shallowRef,
  toValue,
  triggerRef,
  watch,
} from 'vue'
import {
  Mutable,
  acquire,
  avatars,
  cursors,
  hooksFor,
  keyOf,
  ownDocument,
  steady,
  viewOf,
} from './bindings.js'

export { withFirstView } from './bindings.js'

/** @import { Ref, SetupContext, ShallowRef } from 'vue' */
/** @import { Widget } from '../types/shared.js' */
/** @import * as api from '../types/vue.js' */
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

/** @type {typeof api.useView} */
export const useView = (node, select) =>
  /** @type {any} */ (useSource(/** @type {any} */ (node), viewOf(select)))

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const shown = /** @type {Ref} */ (useSource(/** @type {any} */ (shared), keyOf(key)))
  const isHydrating = shallowRef(Boolean(getCurrentInstance()?.vnode.el))
  whenThere(() => (isHydrating.value = false))
  // One for each document, so that an item that the app still holds never writes to the next one.
  const mutable = computed(() => new Mutable(toValue(shared), key, () => shown.value))
  return customRef(() => ({
    get: () => (isHydrating.value ? shown.value : mutable.value.value),
    set: (value) => (mutable.value.value = value),
  }))
}

/** @type {typeof api.useDocument} */
export const useDocument = (create) => {
  const owned = computed(() => ownDocument(create))
  whenThere(() =>
    watch(owned, ({ retain }, _, onCleanup) => onCleanup(retain()), { immediate: true }),
  )
  return computed(() => owned.value.shared)
}

/** @type {(create: (element: HTMLElement, options: any) => Widget<any>, props: object, context: SetupContext) => unknown} */
const setUpWidget = (create, props, { slots }) => {
  const element = shallowRef()
  /** @type {Widget<object> | undefined} */
  let widget
  onMounted(() => (widget = create(element.value, { ...props })))
  // `view` may be a reactive object that changes in place.
  watch(
    () => ({ ...props, ...toValue(Object(props).view) }),
    () => widget?.update({ ...props }),
  )
  onBeforeUnmount(() => widget?.destroy())
  return () => h('div', { ref: element }, slots.default?.())
}

export const Cursors = {
  name: 'Cursors',
  props: ['of', 'view', 'area'],
  /** @type {(props: object, context: SetupContext) => unknown} */
  setup: (props, context) => setUpWidget(cursors, props, context),
}

export const Avatars = {
  name: 'Avatars',
  props: ['of'],
  /** @type {(props: object, context: SetupContext) => unknown} */
  setup: (props, context) => setUpWidget(avatars, props, context),
}
