// When Vue's composables start. They may run in `setup()`, or in a store that is first used during a
// render, in a lifecycle hook or outside of components.
import {
  getCurrentInstance,
  getCurrentScope,
  inject,
  onBeforeUnmount,
  onMounted,
  ssrContextKey,
} from 'vue'

/** A component has an element before its mount only if it must match the server's HTML. */
export const isHydrating = () => {
  const instance = getCurrentInstance()
  return Boolean(instance?.vnode.el && !instance.isMounted)
}

/**
 * Calls back once the component has rendered, which on a server is never; outside of components, at
 * once. It also calls back if the component is discarded before that, because a store outlives it.
 * @param {() => void} start
 */
export const afterMount = (start) => {
  const [instance, scope] = [getCurrentInstance(), getCurrentScope()]
  if (!instance || instance.isMounted) return start()
  let hasStarted = false
  const run = () => {
    if (!hasStarted && scope?.active) scope.run(start)
    hasStarted = true
  }
  // During the first render, it is too late for `onMounted`.
  if (Reflect.get(instance, 'update')) queueMicrotask(run)
  else for (const on of [onMounted, onBeforeUnmount]) on(run, instance)
}

/**
 * Calls back at once, except on a server. An async `setup()` may wait for the result.
 * @param {() => void} start
 */
export const inPage = (start) => {
  if (!getCurrentInstance() || !inject(ssrContextKey, null)) start()
}
