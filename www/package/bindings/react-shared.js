// React's hooks and components for `createShared`.
import { createElement, useCallback, useEffect, useMemo, useRef, useSyncExternalStore } from 'react'
import { avatars, cursors, idsOf, itemOf, keyOf, ownDocument, setItem } from './bindings.js'

/** @import * as api from '../types/react.js' */
/** @import { Source } from './bindings.js' */
/** @import { Widget } from '../types/shared.js' */

/** @type {typeof api.useShared} */
export const useShared = (shared, key) => {
  const { read, first } = keyOf(key)
  const value = useSyncExternalStore(
    shared?.subscribe,
    () => read(shared),
    () => first(shared),
  )
  return [value, useCallback((update) => shared.set(key, update), [shared, key])]
}

/** @type {(shared: unknown, create: () => Source, keys: unknown[]) => any} */
const useRecords = (shared, create, keys) => {
  const { watch, read, first } = useMemo(create, keys)
  return useSyncExternalStore(
    useCallback((callback) => watch(shared, callback), [shared, watch]),
    () => read(shared),
    () => first(shared),
  )
}

/** @type {typeof api.useSharedIds} */
export const useSharedIds = (shared, key) => useRecords(shared, () => idsOf(key), [key])

/** @type {typeof api.useSharedItem} */
export const useSharedItem = (shared, key, id) => [
  useRecords(shared, () => itemOf(key, id), [key, id]),
  useCallback((update) => setItem(shared, key, id, update), [shared, key, id]),
]

/** @type {typeof api.useDocument} */
export const useDocument = (create, keys = []) => {
  const { shared, retain } = useMemo(() => ownDocument(create), keys)
  useEffect(retain, [retain])
  return shared
}

/**
 * Returns the ref for the widget's element.
 * @template Options
 * @param {(element: any, options: Options) => Widget<Options>} create
 * @param {Options} options
 */
const useWidget = (create, options) => {
  const element = useRef(null)
  const widget = useRef(/** @type {Widget<Options> | null} */ (null))
  useEffect(() => (widget.current = create(element.current, options)).destroy, [])
  useEffect(() => widget.current?.update(options))
  return element
}

/** @type {typeof api.Cursors} */
export const Cursors = ({ of, view, area, ...attributes }) =>
  createElement('div', { ...attributes, ref: useWidget(cursors, { of, view, area }) })

/** @type {typeof api.Avatars} */
export const Avatars = ({ of, ...attributes }) =>
  createElement('div', { ...attributes, ref: useWidget(avatars, { of }) })
