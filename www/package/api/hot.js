// The `hot` option: closes the nodes that a module created before hot module replacement ran it
// again.

/**
 * Vite and webpack create a new `hot` object for each run. Vite keeps its `data`, and webpack
 * passes on what dispose handlers store. Vite's `dispose` is not used, because it would replace the
 * app's own callback.
 * @param {{
 *   data?: any,
 *   addDisposeHandler?(callback: (data: object) => void): void,
 *   on?(event: string, callback: (payload: { path?: string }) => unknown): void,
 * }} hot
 * @param {{ close(): Promise<void> }} node
 * @returns {Promise<void>[]} One promise for each node that is closing.
 */
export const replaceEarlierRun = (hot, node) => {
  const data = (hot.data ??= {})
  /** @type {Map<typeof node, object>} */
  const nodes = (data.conflux ??= new Map())
  hot.addDisposeHandler?.((next) => Object.assign(next, { conflux: nodes }))
  nodes.set(node, hot)
  // Vite waits for this, so the old reducer's state is stored. An HTML file may be another page's.
  hot.on?.('vite:beforeFullReload', ({ path }) => path?.endsWith('.html') || node.close())
  return [...nodes].flatMap(([old, run]) =>
    run === hot ? [] : old.close().then(() => void nodes.delete(old)),
  )
}
