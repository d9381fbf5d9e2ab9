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
 * Returns a function that runs tasks in their order, as many at a time as their weights fit.
 * @param {number} capacity
 * @returns {<T>(signal: AbortSignal, task: () => Promise<T>, weight?: number) => Promise<T>}
 */
export const createQueue = (capacity) => {
  /** @type {{ weight: number, start: (value?: unknown) => void }[]} */
  const waiting = []
  let free = capacity
  const advance = () => {
    while (waiting[0]?.weight <= free) {
      const [{ weight, start }] = waiting.splice(0, 1)
      free -= weight
      start()
    }
  }
  return (signal, task, weight = 1) => {
    const turn = new Promise((start) => waiting.push({ weight, start }))
    advance()
    const result = turn.then(() => (signal.throwIfAborted(), task()))
    const next = () => {
      free += weight
      advance()
    }
    return orAbort(result.finally(next), signal)
  }
}

/**
 * Returns a function that passes its items to `run`, one batch at a time. Items that arrive during a
 * run form the next batch. Each call resolves with the result of its batch.
 * @template Item, Result
 * @param {(items: Item[]) => Promise<Result>} run
 * @returns {(item: Item) => Promise<Result>}
 */
export const batched = (run) => {
  /** @type {Item[]} */
  let items = []
  /** @type {Promise<any>} */
  let result = Promise.resolve()
  const start = () => {
    const batch = items
    items = []
    return run(batch)
  }
  return (item) => {
    if (items.push(item) === 1) result = result.then(start, start)
    return result
  }
}
