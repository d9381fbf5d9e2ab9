/**
 * `navigator.locks.request`, repeated if the answer arrived during `window.open()`. Chromium then skips the callback, releases
 * the lock and rejects with "The provided callback is no longer runnable".
 * @type {(name: string, options: LockOptions, granted: (lock: Lock | null) => unknown) => Promise<unknown>}
 */
export const requestLock = (name, options, granted) =>
  navigator.locks.request(name, options, granted).catch((error) => {
    if (/runnable/.test(error)) return requestLock(name, options, granted)
    throw error
  })
