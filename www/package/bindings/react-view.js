// React's hook for a user's private view.
import { useCallback, useEffect, useRef, useSyncExternalStore } from 'react'
import { viewOf } from './bindings.js'

/** @type {typeof import('../types/react.js').useView} */
export const useView = (node, select = (state) => state) => {
  // An inline selector is new on every render, and must not cause a request.
  const latest = useRef(select)
  useEffect(() => void (latest.current = select))
  const subscribe = useCallback(
    (/** @type {() => void} */ callback) => {
      const { watch } = viewOf((state, user) => latest.current(state, user))
      return watch(node, callback)
    },
    [node],
  )
  const { read, first } = viewOf(select)
  return useSyncExternalStore(
    subscribe,
    () => read(node),
    () => first(node),
  )
}
