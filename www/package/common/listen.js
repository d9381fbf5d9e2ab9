/** @typedef {[EventTarget | undefined, string, (event: any) => void][]} Listeners */

/**
 * Adds event listeners, and returns a function that removes them.
 * @param {Listeners} listeners
 */
export const listen = (listeners) => {
  for (const [target, name, listener] of listeners) target?.addEventListener(name, listener)
  return () =>
    listeners.forEach(([target, name, listener]) => target?.removeEventListener(name, listener))
}
