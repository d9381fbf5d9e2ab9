// Keeps IndexedDB writes atomic in WebKit. If a page leaves after `commit()`, WebKit commits the
// transaction's deletions and drops its new records. Without that call, a page in the back/forward
// cache blocks the database. So writes commit by themselves, and a page that leaves aborts them.

export const isWebKit = /AppleWebKit(?!.*Chrome\/)/.test(globalThis.navigator?.userAgent)

/** @type {Set<{ abort(): void }>} */
export const unfinishedWrites = new Set()

/**
 * Set from `pagehide` until `pageshow`, when it resolves. No write may begin meanwhile.
 * @type {Promise<unknown> | undefined}
 */
export let untilShown

const abortWrites = () => {
  untilShown ??= new Promise((resolve) =>
    addEventListener('pageshow', () => resolve((untilShown = undefined)), { once: true }),
  )
  for (const transaction of unfinishedWrites) {
    try {
      transaction.abort()
    } catch {
      // It has all of its results, and is committing.
    }
  }
}

if (isWebKit) globalThis.addEventListener?.('pagehide', abortWrites)
