// Starts the package's optional workers, also under Trusted Types, and warns once if the page
// refuses them.

/** @type {{ createScriptURL(url: URL | string): any } | false | undefined} */
let policy
let hasWarned = false

/** The development server of Vite before 8 moves the package's scripts here, but not its workers. */
const VITE_CACHE = /\/node_modules\/\..*\/deps\//

/**
 * The policy is private to this file and sees only the package's own URLs, so it checks nothing.
 * @param {URL | string} url
 */
const trust = (url) => {
  try {
    policy ??= /** @type {any} */ (globalThis).trustedTypes.createPolicy('conflux', {
      createScriptURL: String,
    })
  } catch {
    // There are no Trusted Types, or the page forbids this policy. Its default policy may still
    // accept the URL.
    policy = false
  }
  return policy ? policy.createScriptURL(url) : url
}

/**
 * Wraps a worker class. Callers must give the result the native name: Vite finds workers by the
 * text `new Worker(new URL(…))`, and turns other small files into `data:` URLs, which a strict
 * policy refuses.
 * @param {any} Native
 * @param {() => void} [onError]
 * @returns {any}
 */
export const wrapWorker = (Native, onError) =>
  class extends Native {
    /**
     * @param {URL} url
     * @param {WorkerOptions} options
     */
    constructor(url, options) {
      url = new URL(url.href.replace(VITE_CACHE, '/node_modules/conflux-wasm/'))
      const failed = () => {
        if (!hasWarned)
          console.warn(
            `conflux: the worker ${url} cannot start, so tabs are slower: check the file, Content-Security-Policy and COEP`,
          )
        hasWarned = true
        onError?.()
      }
      try {
        // A worker's script must have the page's origin, but may import one from a CDN. Unlike a
        // `blob:` URL, a `data:` URL is the same in every tab, as a SharedWorker needs.
        const isForeign = url.protocol.startsWith('http') && url.origin !== globalThis.origin
        super(
          trust(
            isForeign
              ? `data:text/javascript,import${encodeURIComponent(JSON.stringify(url))}`
              : url,
          ),
          options,
        )
        this.onerror = failed
      } catch (error) {
        failed()
        throw error
      }
    }
  }
