// Keeps the user typing while somebody moves their card. A framework then moves the field's element
// or creates a new one, and both take the focus away.

/** @import { Field } from './field-events.js' */
/**
 * @typedef {object} Location Where a field's text is now.
 * @property {unknown} owner The document or store.
 * @property {unknown} state
 * @property {string | undefined} path Missing if the text's item is deleted.
 */
/**
 * @typedef {object} Binding
 * @property {Field} field
 * @property {() => Location | undefined} locate
 * @property {(old: any) => void} takeFocus Continues where the user was in `old`, which may be
 *   itself.
 */

/**
 * The fields that are bound now.
 * @type {Set<Binding>}
 */
export const bindings = new Set()
let stopWatching = () => {}

/**
 * During an exit animation, a field is still in the page. Vue has unbound it, and Svelte made it
 * inert.
 * @param {Binding} binding
 */
const isUsable = (binding) =>
  bindings.has(binding) && binding.field.isConnected && !binding.field.closest('[inert]')

/**
 * The new field for the same text, unless it only replaces another one, such as the card's own
 * field behind a dialog.
 * @type {(binding: Binding, older: Set<Binding>) => Binding | undefined}
 */
const findSuccessor = (binding, older) => {
  const { owner, path } = binding.locate() ?? {}
  if (!path) return undefined
  /** @param {Binding} other */
  const hasSameText = (other) => {
    const location = other === binding ? undefined : other.locate()
    return location?.path === path && location.owner === owner
  }
  const added = [...bindings].filter((it) => !older.has(it) && isUsable(it) && hasSameText(it))
  if (added.length === 0) return undefined
  const removed = [...older].filter((it) => !isUsable(it) && hasSameText(it))
  return added[removed.length]
}

/** @type {(field: Field, records: MutationRecord[]) => boolean} */
const wasRemoved = (field, records) =>
  records.some(({ removedNodes }) => [...removedNodes].some((node) => node.contains(field)))

/**
 * Watches the focused field until the user leaves it.
 * @param {Binding} binding
 */
export const watchFocus = (binding) => {
  const { field } = binding
  const { ownerDocument: page } = field
  const root = /** @type {Document} */ (field.getRootNode())
  if (root.activeElement !== field || !binding.locate()) return
  const older = new Set([...bindings].filter(isUsable))
  const controller = new AbortController()
  const { signal } = controller
  let stateAtLastPress = binding.locate()?.state

  const stop = () => {
    observer.disconnect()
    controller.abort()
  }
  /** @param {MutationRecord[]} records */
  const check = (records) => {
    if (signal.aborted) return
    const focused = root.activeElement ?? page.activeElement
    const isElsewhere = ![null, page.body, field].includes(/** @type {Field} */ (focused))
    if (isUsable(binding)) {
      if (focused !== field) stop()
      // React restores the focus of an element that it moves, but not its scroll position.
      if (!isElsewhere && wasRemoved(field, records)) binding.takeFocus(binding)
      return
    }
    // Without a change of the data, the user has closed the field, for example with Escape.
    if (binding.locate()?.state === stateAtLastPress) return stop()
    const next = findSuccessor(binding, older)
    if (next || isElsewhere) stop()
    if (!isElsewhere || focused === next?.field) next?.takeFocus(binding)
  }
  const handlePress = () => {
    stateAtLastPress = binding.locate()?.state
    if (!isUsable(binding)) stop()
  }

  stopWatching()
  stopWatching = stop
  const { MutationObserver } = page.defaultView ?? globalThis
  const observer = new MutationObserver(check)
  observer.observe(root, { childList: true, subtree: true, attributeFilter: ['inert'] })
  // Chromium emits `blur` just before it removes an element.
  const checkSoon = () => queueMicrotask(() => check(observer.takeRecords()))
  field.addEventListener('blur', checkSoon, { signal })
  for (const type of ['keydown', 'pointerdown'])
    page.addEventListener(type, handlePress, { signal, capture: true })
}
