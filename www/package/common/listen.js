/** @typedef {[target: EventTarget | undefined, name: string, listener: (event: any) => void, capture?: boolean][]} Listeners */

/**
 * Adds event listeners, and returns a function that removes them.
 * @param {Listeners} listeners
 */
export const listen = (listeners) => {
  for (const [target, ...args] of listeners) target?.addEventListener(...args)
  return () => listeners.forEach(([target, ...args]) => target?.removeEventListener(...args))
}
