// Vue composables for nodes. They take a node, a ref to a node, or a function that returns one.
import { computed, h, onBeforeUnmount, onMounted, shallowRef, triggerRef, watch } from 'vue'
import { acquire, avatars, cursors, hooksFor, ownDocument, steady, viewOf } from './bindings.js'
import { afterMount, inPage, isHydrating, toValue } from './vue-lifecycle.js'

export { withFirstView } from './bindings.js'
export { fromPinia } from './vue-pinia.js'
export { useShared } from './vue-shared.js'

/** @import { Ref, SetupContext, ShallowRef } from 'vue' */
/** @import { Widget } from '../types/shared.js' */
/** @import * as api from '../types/vue.js' */
/** @import { AnyNode, UseSource } from './bindings.js' */
/**
 * @typedef {AnyNode | null | undefined | Ref<AnyNode | null | undefined>
 *   | (() => AnyNode | null | undefined)} MaybeNode
 */

/** @type {UseSource<MaybeNode>} */
const useSource = (node, source, selector, isEqual, without) => {
  let read = isHydrating() ? source.first : source.read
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
  const whenReady = isHydrating() ? afterMount : inPage
  whenReady(() => {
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
  afterMount(() => {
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

/** @type {<Document>(create: () => Document) => Readonly<Ref<Document>>} */
export const useDocument = (create) => {
  const owned = computed(() => ownDocument(create))
  inPage(() => watch(owned, ({ retain }, _, onCleanup) => onCleanup(retain()), { immediate: true }))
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
