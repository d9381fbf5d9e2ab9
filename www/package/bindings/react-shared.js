// React's hooks and components for `createShared`.
import {
  createElement,
  forwardRef,
  useCallback,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'
import {
  avatars,
  cursors,
  idsOf,
  internalsOf,
  itemWithSetter,
  keyWithSetter,
  ownDocument,
} from './bindings.js'

/** @import * as api from '../types/react.js' */
/** @import { Source } from './bindings.js' */
/** @import { Widget } from '../types/shared.js' */

/**
 * @typedef {object} Snapshot
 * @property {any} value
 * @property {Snapshot} [base] For a local edit: the external store's snapshot before it.
 * @property {ReturnType<typeof setTimeout>} [timer] For a local edit: the timer that sets it again
 *   if it has not rendered yet.
 */

/**
 * This page's own edits are React state, so they render together with the other state of their
 * handler or effect. Loads and remote changes are an external store, and render at once.
 * @type {(shared: unknown, source: Source, onEdit: (edit: Snapshot) => void) => Parameters<typeof useSyncExternalStore<Snapshot>>}
 */
const externalStore = (shared, { watch, read, first }, onEdit) => {
  const rendered = { value: first(shared) }
  let [external, latest] = [rendered, rendered.value]
  const hasChanged = () => !Object.is(latest, (latest = read(shared)))
  /** @type {Snapshot['timer']} */
  let timer
  /** @param {Snapshot} snapshot */
  const edit = (snapshot) => {
    onEdit(snapshot)
    // Inside a transition, React may delay rendering the edit, although it is already shared. The
    // user's next edit would then overwrite it, so a timer sets it again outside the transition.
    clearTimeout(timer)
    timer = snapshot.timer = setTimeout(onEdit, 0, snapshot)
  }
  /** @param {() => void} onChange */
  const subscribe = (onChange) => {
    // A component in a hidden Activity was unsubscribed, and may have missed changes.
    onChange()
    return watch(shared, () => {
      if (!internalsOf(shared)?.document.listeners.isEditing) onChange()
      else if (hasChanged()) edit({ value: latest, base: external })
    })
  }
  return [
    subscribe,
    () => (hasChanged() ? (external = { value: latest }) : external),
    () => rendered,
  ]
}

/** @type {(shared: unknown, create: () => Source, keys: unknown[]) => any} */
const useValue = (shared, create, keys) => {
  const [edit, setEdit] = useState(/** @type {Snapshot | undefined} */ (undefined))
  const store = useMemo(() => externalStore(shared, create(), setEdit), [shared, ...keys])
  const external = useSyncExternalStore(...store)
  useEffect(() => clearTimeout(edit?.timer), [edit])
  return (edit?.base === external ? edit : external).value
}

/** @type {(shared: unknown, create: () => ReturnType<typeof keyWithSetter>, keys: unknown[]) => any} */
const useSharedState = (shared, create, keys) => {
  const [source, set] = useMemo(create, keys)
  return [
    useValue(shared, () => source, [source]),
    useCallback((/** @type {unknown} */ update) => set(shared, update), [shared, set]),
  ]
}

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => useSharedState(shared, () => keyWithSetter(key), [key])

/** @type {typeof api.useSharedIds} */
export const useSharedIds = (shared, key) => useValue(shared, () => idsOf(key), [key])

/** @type {typeof api.useSharedItem} */
export const useSharedItem = (shared, key, id) =>
  useSharedState(shared, () => itemWithSetter(key, id), [key, id])

/** @type {<Document>(create: () => Document, keys?: readonly unknown[]) => Document} */
export const useDocument = (create, keys = []) => {
  const { shared, retain } = useMemo(() => ownDocument(create), keys)
  useEffect(retain, [retain])
  return shared
}

/**
 * Returns the ref for the widget's element.
 * @param {(element: any, options: any) => Widget<any>} create
 * @param {object} options
 * @param {import('react').Ref<any>} ref The ref that the app has passed to the component.
 */
const useWidget = (create, options, ref) => {
  const element = useRef(null)
  useImperativeHandle(ref, () => element.current, [])
  const widget = useRef(/** @type {Widget<object> | null} */ (null))
  useEffect(() => (widget.current = create(element.current, options)).destroy, [])
  useEffect(() => widget.current?.update(options))
  return element
}

/**
 * `forwardRef`, with the refs of all supported versions of React.
 * @typedef {<Options>(
 *   render: (props: Options & api.DivProps, ref: import('react').Ref<any>) => unknown,
 * ) => api.DivComponent<Options>} ForwardRef
 */
const divComponent = /** @type {ForwardRef} */ (forwardRef)

/** @type {typeof api.Cursors} */
export const Cursors = /* @__PURE__ */ divComponent(({ of, view, area, ...attributes }, ref) =>
  createElement('div', { ...attributes, ref: useWidget(cursors, { of, view, area }, ref) }),
)

/** @type {typeof api.Avatars} */
export const Avatars = /* @__PURE__ */ divComponent(({ of, ...attributes }, ref) =>
  createElement('div', { ...attributes, ref: useWidget(avatars, { of }, ref) }),
)
