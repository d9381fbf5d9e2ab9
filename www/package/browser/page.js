// A page's events, and timers that go on while it is hidden. This file lies where its worker does,
// because bundlers find that by its place.
import { listen } from '../common/listen.js'
import { wrapWorker } from './workers.js'

/** @import { Listeners } from '../common/listen.js' */
/** @import { Core } from '../types/asks.js' */

/**
 * The clusters of which this page has had a node: they are its own, also after a hot reload with
 * another state.
 * @type {Set<string>}
 */
export const joinedClusters = new Set()

/** @type {Worker | null | undefined} */
let worker
let nextPage = 0
/** @type {Map<number, () => void>} */
const timers = new Map()

/**
 * Sets a timer in a worker, because browsers delay the timers of a hidden page. If there is no
 * worker, the core still has the page's own timer, which may be late.
 * @param {number} id
 * @param {number} ms
 */
const wake = (id, ms) => {
  if (worker === undefined) {
    try {
      /** @type {typeof globalThis.Worker} */
      const Worker = wrapWorker(globalThis.Worker, () => (worker = null))
      worker = new Worker(new URL('./timer.js', import.meta.url), { type: 'module' })
      worker.onmessage = ({ data }) => timers.get(data)?.()
    } catch {
      worker = null
    }
  }
  worker?.postMessage({ id, ms })
}

/**
 * Reports the page's events (hidden, frozen, left, resumed) to a core, and sets timers for it. With
 * `suspends`, the core releases its locks and storage before the page may be frozen.
 * @param {Core} core
 * @param {boolean} suspends
 * @param {() => boolean} wouldLoseWork The browser then asks before it leaves the page.
 */
export const watchPage = (core, suspends, wouldLoseWork) => {
  if (typeof document === 'undefined') return { wake() {}, end() {} }
  const id = ++nextPage
  timers.set(id, () => core.turn(true))
  let isLeaving = false
  /** @type {Listeners} */
  const listeners = [
    [document, 'visibilitychange', () => isLeaving || core.visible(!document.hidden)],
    [globalThis, 'beforeunload', (event) => wouldLoseWork() && event.preventDefault()],
  ]
  // A room writes its copy at once when the page is hidden.
  const writeCopy = () => {
    core.visible(false)
    core.visible(!document.hidden)
  }
  if (suspends) {
    const suspend = () => core.suspend()
    // After `pagehide` a visible page is told that it is hidden, and applications save their work
    // in both events. Only then everything is released.
    const leave = () => {
      isLeaving = !document.hidden
      if (isLeaving) addEventListener('visibilitychange', hideLast, { once: true })
      else suspend()
    }
    // A hidden node starts to save its state. There may be time for one write, and that is the app's.
    const hideLast = () => {
      isLeaving = false
      core.visible(!document.hidden)
      suspend()
    }
    /** @param {PageTransitionEvent} event */
    const comeBack = (event) => {
      isLeaving = false
      removeEventListener('visibilitychange', hideLast)
      if (event.persisted) core.resume()
    }
    listeners.push(
      [document, 'freeze', suspend],
      [document, 'resume', () => core.resume()],
      [globalThis, 'pagehide', leave],
      [globalThis, 'pageshow', comeBack],
    )
  } else {
    const flush = () => {
      // Firefox closes WebSockets inside `location.assign()`, before the microtask that would send
      // the same click's perform.
      core.turn(false)
      // WebKit drops writes that start later.
      writeCopy()
    }
    listeners.push([globalThis, 'beforeunload', flush])
  }
  const unlisten = listen(listeners)
  return {
    writeCopy,
    /** @param {number} ms */
    wake: (ms) => wake(id, ms),
    end() {
      unlisten()
      timers.delete(id)
      worker?.postMessage({ id, ms: -1 })
    },
  }
}

/**
 * Calls back when somebody returns to the page, or the network comes or goes. Returns a function
 * that ends this.
 * @param {() => void} callback
 */
export const onReturn = (callback) => {
  if (typeof document === 'undefined') return () => {}
  const show = () => document.hidden || callback()
  return listen([
    [document, 'visibilitychange', show],
    [globalThis, 'online', callback],
    [globalThis, 'offline', callback],
  ])
}

/**
 * Calls back when the page is frozen or enters the back/forward cache, and when it runs again.
 * Returns a function that ends this.
 * @param {(isAway: boolean) => void} callback
 */
export const onAway = (callback) => {
  if (typeof document === 'undefined') return () => {}
  const [leave, resume] = [() => callback(true), () => callback(false)]
  /** @param {PageTransitionEvent} event A listener that is added now runs after the app's. */
  const leaveLast = ({ persisted }) =>
    persisted && addEventListener('pagehide', leave, { once: true })
  const stopFirst = listen([[globalThis, 'pagehide', leaveLast]], { capture: true })
  const stopOthers = listen([
    [document, 'freeze', leave],
    [document, 'resume', resume],
    [globalThis, 'pageshow', resume],
  ])
  return () => {
    stopFirst()
    stopOthers()
  }
}
