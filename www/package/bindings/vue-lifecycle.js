// When Vue's composables start. They may run in `setup()`, or in a store that is first used during
// a render, in a lifecycle hook or outside of components.
import {
  getCurrentInstance,
  getCurrentScope,
  inject,
  onBeforeUnmount,
  onMounted,
  ssrContextKey,
} from 'vue'
// A named import that an old Vue lacks would fail before the check of its version.
import * as vue from 'vue'
import { peerTooOld } from '../common/peers.js'

export const toValue = vue.toValue
if (!toValue) throw peerTooOld('vue', '3.3')

/** A component has an element before its mount only if it must match the server's HTML. */
export const isHydrating = () => {
  const instance = getCurrentInstance()
  return Boolean(instance?.vnode.el && !instance.isMounted)
}

/**
 * Calls `start` once the component has mounted, which never happens on a server. Outside a
 * component, it calls `start` at once. It also calls `start` if the component is discarded before
 * mounting, because a store outlives its component.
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
 * Calls `start` at once, except on a server. It does not wait for the mount, because an async
 * `setup()` may await something that `start` begins.
 * @param {() => void} start
 */
export const inPage = (start) => {
  if (!vue.hasInjectionContext() || !inject(ssrContextKey, null)) start()
}
