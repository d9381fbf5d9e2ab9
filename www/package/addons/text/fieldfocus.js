// Keeps the user typing while somebody moves their card. A framework then moves the field's element or
// creates a new one, and both take the focus away.

/** @import { Field } from './fieldevents.js' */

/**
 * Watches a focused field until the user leaves it.
 * @param {Field} field
 * @param {(focused: Element | null) => void} refocus Called once the field has been moved or removed, and
 *   again after each change of the page until something has the focus.
 * @returns {() => void} Stops watching.
 */
export const watchFocus = (field, refocus) => {
  const { ownerDocument: page } = field
  const root = /** @type {Document} */ (field.getRootNode())
  const controller = new AbortController()
  const { signal } = controller
  const stop = () => {
    observer.disconnect()
    controller.abort()
  }
  /** @param {MutationRecord[]} records */
  const check = (records) => {
    if (signal.aborted || root.activeElement === field) return
    const wasRemoved =
      !field.isConnected ||
      records.some(({ removedNodes }) => [...removedNodes].some((node) => node.contains(field)))
    const focused = page.activeElement === page.body ? null : page.activeElement
    if (!wasRemoved || focused) stop()
    if (wasRemoved) refocus(focused)
  }
  const { MutationObserver } = page.defaultView ?? globalThis
  const observer = new MutationObserver(check)
  observer.observe(root, { childList: true, subtree: true })
  // Chromium emits `blur` just before it removes an element.
  const checkSoon = () => queueMicrotask(() => check(observer.takeRecords()))
  field.addEventListener('blur', checkSoon, { signal })
  page.addEventListener('pointerdown', () => field.isConnected || stop(), { signal, capture: true })
  return stop
}
