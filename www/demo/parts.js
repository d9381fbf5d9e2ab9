// The first time the demo is served, the relay and the lab are still being built. What needs them
// waits, and says so: an element with `data-part` names the part, and gets `data-state`, for the
// style sheet.

/** How often to look whether a part is ready, in ms. */
const INTERVAL = 2_000

/**
 * @param {HTMLElement} element A button or a link.
 * @param {'building' | 'ready' | 'failed' | 'absent'} state A static site has no relay. Its button
 *   stays enabled, to explain that.
 */
const show = (element, state) => {
  const isReady = state === 'ready' || state === 'absent'
  element.dataset.state = state
  element.setAttribute('aria-disabled', String(!isReady))
  if (element instanceof HTMLButtonElement) element.disabled = !isReady
  // A link without an address leads nowhere.
  if (!(element instanceof HTMLAnchorElement)) return
  if (isReady) element.href = element.dataset.href ?? `${element.dataset.part}/`
  else element.removeAttribute('href')
}

export const watchParts = async () => {
  // The request fails while the relay takes the place of the file server.
  const parts = await fetch('parts.json', { cache: 'no-store' })
    .then((response) => response.json())
    .catch(() => undefined)
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (
    document.querySelectorAll('[data-part]')
  )) {
    if (parts) show(element, parts[element.dataset.part ?? ''])
  }
  if (!parts || Object.values(parts).includes('building')) setTimeout(watchParts, INTERVAL)
}
