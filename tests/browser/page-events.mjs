// Playwright's `pageerror` and `console` events for WebDriver, which has no events. The page
// records them, and each `evaluate` returns what has been recorded since the previous one. Nothing
// is recorded between the start of a document and its first `evaluate`.

/**
 * Runs in the page: starts recording, once per document. Returns a function that removes and
 * returns the records. They are kept in `window.name`, which survives a reload, so that errors
 * during unload are reported too. Web storage would not do, because tests fill and replace it.
 */
export const recordEvents = () => {
  const [key, prefix] = [Symbol.for('test.events'), 'events:']
  if (globalThis[key]) return globalThis[key]
  const read = () =>
    window.name.startsWith(prefix) ? JSON.parse(window.name.slice(prefix.length)) : []
  const record = (event) => (window.name = prefix + JSON.stringify([...read(), event]))
  const recordError = (event, error) => {
    if (event.defaultPrevented) return
    record({ type: 'pageerror', text: String(error), stack: error?.stack ?? '' })
  }
  addEventListener('error', (event) => recordError(event, event.error ?? event.message))
  addEventListener('unhandledrejection', (event) => recordError(event, event.reason))
  for (const [method, type] of Object.entries({ log: 'log', warn: 'warning', error: 'error' })) {
    const original = console[method]
    console[method] = (...args) => {
      const text = args.map((arg) => (arg?.toString ? String(arg) : JSON.stringify(arg))).join(' ')
      record({ type, text })
      original.apply(console, args)
    }
  }
  return (globalThis[key] = () => {
    const events = read()
    if (events.length > 0) window.name = ''
    return events
  })
}

/** Turns a record into the name and the argument of Playwright's event. */
export const toEvent = ({ type, text, stack }) =>
  type === 'pageerror'
    ? [type, Object.assign(new Error(text), { stack: `${text}\n${stack}` })]
    : ['console', { type: () => type, text: () => text }]
