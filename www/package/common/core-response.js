// Lets a document request the WebAssembly module before the script that compiles it has arrived.

/**
 * The requests by URL, or `false` once the module is being loaded. Global, because each entry
 * bundles its own copy of this file.
 * @returns {Record<string, Promise<Response> | false>}
 */
const requests = () => (Object(globalThis)[Symbol.for('conflux.coreRequests')] ??= {})

/** @param {URL} source */
export const isRequested = ({ href }) => href in requests()

/** @param {URL} source */
export const requestCore = ({ href }) => {
  // The caller of `takeCore` handles a failure.
  if (!(href in requests())) (requests()[href] = fetch(href)).catch(() => {})
}

/** @param {URL} source */
export const takeCore = (source) => {
  const request = requests()[source.href]
  requests()[source.href] = false
  return request || fetch(source)
}
