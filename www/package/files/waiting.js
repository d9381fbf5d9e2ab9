// Waits that a signal can end.

/**
 * Each signal gets one real listener, because Node.js warns of more than ten.
 * @type {WeakMap<AbortSignal, Set<() => void>>}
 */
const watched = new WeakMap()

/** @param {AbortSignal} signal */
const listenersOf = (signal) => {
  const listeners = watched.get(signal) ?? new Set()
  if (!watched.has(signal))
    signal.addEventListener('abort', () => listeners.forEach((listener) => listener()))
  watched.set(signal, listeners)
  return listeners
}

/**
 * Calls `listener` when one of the signals aborts, or at once if one has. Returns a function that
 * stops listening. Unlike `AbortSignal.any`, this works in Safari before 17.4.
 * @param {(AbortSignal | undefined)[]} signals
 * @param {(reason: unknown) => void} listener
 */
export const onAbort = (signals, listener) => {
  const check = () => {
    const aborted = signals.find((signal) => signal?.aborted)
    if (aborted) listener(aborted.reason)
  }
  const sets = signals.flatMap((signal) => (signal ? [listenersOf(signal).add(check)] : []))
  check()
  return () => sets.forEach((listeners) => listeners.delete(check))
}

/**
 * Settles like the promise, unless the signal aborts first.
 * @template T
 * @param {Promise<T>} promise
 * @param {AbortSignal} signal
 * @returns {Promise<T>}
 */
export const orAbort = (promise, signal) =>
  new Promise((resolve, reject) => {
    promise.then(resolve, reject).finally(onAbort([signal], reject))
  })

/**
 * @param {number} ms
 * @param {AbortSignal} signal
 * @param {Set<() => void>} [wakers] Meanwhile it has a function that ends the pause early.
 */
export const pause = (ms, signal, wakers) => {
  let wake = () => {}
  const woken = new Promise((resolve) => (wake = () => resolve(undefined)))
  const timer = ms < Infinity ? setTimeout(wake, ms) : undefined
  wakers?.add(wake)
  return orAbort(woken, signal).finally(() => {
    clearTimeout(timer)
    wakers?.delete(wake)
  })
}

/**
 * Returns a function that runs tasks in their order, at most `count` at a time.
 * @param {number} count
 * @returns {<T>(signal: AbortSignal, task: () => Promise<T>) => Promise<T>}
 */
export const createQueue = (count) => {
  /** @type {((value?: unknown) => void)[]} */
  const waiting = []
  let running = 0
  return (signal, task) => {
    const turn = running++ < count ? Promise.resolve() : new Promise((go) => waiting.push(go))
    const result = turn.then(() => (signal.throwIfAborted(), task()))
    const next = () => {
      running--
      waiting.shift()?.()
    }
    return orAbort(result.finally(next), signal)
  }
}
