// Keeps IndexedDB writes atomic where `commit()` does not. If a page leaves after that call, WebKit
// commits the transaction's deletions and drops its new records. Firefox commits despite a failed
// request, unless that is the last one. Without the call, a page in the back/forward cache blocks
// the database. So writes commit by themselves, and a page that leaves aborts them.

const agent = globalThis.navigator?.userAgent
const isWebKit = /AppleWebKit(?!.*Chrome\/)/.test(agent)
const isFirefox = /Firefox/.test(agent)

/** Whether a write must do without `commit()`. `failsLast`: if any request fails, the last does. */
export const commitsLate = (failsLast = false) => isWebKit || (isFirefox && !failsLast)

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

if (commitsLate()) globalThis.addEventListener?.('pagehide', abortWrites)
