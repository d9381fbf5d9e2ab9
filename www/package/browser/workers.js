// Starts the package's optional workers, also under Trusted Types, and warns once if the page refuses them.

/** @type {{ createScriptURL(url: URL): any } | false | undefined} */
let policy
let hasWarned = false

/** The policy is private to this file and sees only the package's own URLs, so it checks nothing. */
const trust = (/** @type {URL} */ url) => {
  try {
    policy ??= /** @type {any} */ (globalThis).trustedTypes.createPolicy('conflux', { createScriptURL: String })
  } catch {
    // There are no Trusted Types, or the page forbids this policy. Its default policy may still accept the URL.
    policy = false
  }
  return policy ? policy.createScriptURL(url) : url
}

/**
 * Wraps a worker class. Callers must give the result the native name: Vite finds workers by the text
 * `new Worker(new URL(…))`, and turns other small files into `data:` URLs, which a strict policy refuses.
 * @param {any} Native
 * @param {() => void} [onError]
 * @returns {any}
 */
export const wrapWorker = (Native, onError) =>
  class extends Native {
    /** @param {URL} url @param {WorkerOptions} options */
    constructor(url, options) {
      const failed = () => {
        if (!hasWarned) console.warn(`conflux: the worker ${url} cannot start, so tabs are slower: check the file, Content-Security-Policy and COEP`)
        hasWarned = true
        onError?.()
      }
      try {
        super(trust(url), options)
        this.onerror = failed
      } catch (error) {
        failed()
        throw error
      }
    }
  }
