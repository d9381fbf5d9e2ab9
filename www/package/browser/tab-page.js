// What a cluster's tab asks of its page: lasting storage, and ports to other pages. This file lies where
// its worker does, because bundlers find that by its place.
import { wrapWorker } from './workers.js'

/** What shows that somebody uses the page. */
const USE = ['pointerdown', 'keydown']

/** The key in localStorage that records that Firefox has prompted the user. */
const PROMPTED = 'conflux:prompted'

const askToKeep = async () => {
  for (const event of USE) removeEventListener(event, askToKeep)
  try {
    // Firefox prompts at every request until the user agrees. Other browsers decide silently, and
    // may agree on a later visit.
    if (/Firefox/.test(navigator.userAgent)) {
      if (localStorage[PROMPTED]) return
      localStorage[PROMPTED] = 1
    }
    await navigator.storage.persist()
  } catch {
    // The data is still stored, only without protection from eviction.
  }
}

/**
 * Asks the browser to keep what is stored when it is short of space. It is asked when somebody uses
 * the page: Chrome keeps the data of sites that are used, and Firefox asks the user, who should
 * know by then what the page is for. However many nodes the page makes until then, it has one
 * listener.
 */
export const keepData = () => {
  for (const event of USE) addEventListener(event, askToKeep)
}

/**
 * Asks for a MessagePort to each other page that does the same for this room, those that come later
 * included. `meet` is called with each port. Returns a function that ends this, as the end of the
 * page does. Without a SharedWorker nothing happens.
 * @param {string} room
 * @param {(port: MessagePort) => void} meet
 */
export const introduce = (room, meet) => {
  try {
    /** @type {typeof globalThis.SharedWorker} */
    const SharedWorker = wrapWorker(globalThis.SharedWorker)
    const { port } = new SharedWorker(new URL('./ports.js', import.meta.url), {
      type: 'module',
      name: 'conflux',
    })
    port.onmessage = ({ ports }) => meet(ports[0])
    port.postMessage(room)
    const leave = () => {
      removeEventListener('pagehide', leave)
      port.onmessage = null
      port.postMessage(0)
      port.close()
    }
    // The worker is not told when a page has gone. In the back/forward cache, a message from it
    // would end the page.
    addEventListener('pagehide', leave)
    return leave
  } catch {
    return () => {}
  }
}
