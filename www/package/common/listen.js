/** @typedef {[EventTarget | undefined, string, (event: any) => void][]} Listeners */

/**
 * Adds event listeners, and returns a function that removes them.
 * @param {Listeners} listeners
 * @param {EventListenerOptions} [options]
 */
export const listen = (listeners, options) => {
  for (const [target, name, listener] of listeners)
    target?.addEventListener(name, listener, options)
  return () =>
    listeners.forEach(([target, name, listener]) =>
      target?.removeEventListener(name, listener, options),
    )
}
