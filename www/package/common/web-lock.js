/**
 * `navigator.locks.request`, repeated if the answer arrived during `window.open()`. Chromium then
 * skips the callback, releases the lock and rejects with "The provided callback is no longer
 * runnable".
 * @type {(
 *   name: string,
 *   options: LockOptions,
 *   granted: (lock: Lock | null) => unknown,
 * ) => Promise<unknown>}
 */
export const requestLock = (name, options, granted) =>
  navigator.locks.request(name, options, granted).catch((error) => {
    if (/runnable/.test(error)) return requestLock(name, options, granted)
    throw error
  })

/**
 * Takes a lock if it is free. Resolves with a function that releases it, or else with `undefined`.
 * Await that function before requesting the same lock again.
 * @type {(name: string) => Promise<(() => Promise<unknown>) | undefined>}
 */
export const tryLock = (name) =>
  new Promise((resolve, reject) => {
    /** @type {(lock: Lock | null) => unknown} */
    const hold = (lock) =>
      lock
        ? new Promise((release) => resolve(() => (release(undefined), released)))
        : resolve(undefined)
    const released = requestLock(name, { ifAvailable: true }, hold).catch(reject)
  })
