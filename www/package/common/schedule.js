/** @type {MessageChannel} */
let channel
/** @type {(() => void)[]} */
const waiting = []
/** How many postponed turns, of about 10 ms each, a closing page still runs. */
const LAST_TURNS = 50

const resolved = /* @__PURE__ */ Promise.resolve()

/**
 * Like `queueMicrotask`, which takes several times as long in a browser, and in Node.js.
 * @param {() => void} callback
 */
export const afterThis = (callback) => void resolved.then(callback)

/**
 * Calls a function once whatever else waits in the event loop had its turn. A timer would be slow
 * in a hidden page.
 * @param {() => void} callback
 */
export const afterOthers = (callback) => {
  if (typeof setImmediate === 'function') return setImmediate(callback)
  if (!channel) {
    channel = new MessageChannel()
    channel.port1.onmessage = () => waiting.shift()?.()
    // A closing page gets no more tasks, and a postponed turn may hold its last click.
    globalThis.addEventListener?.('pagehide', () => {
      for (let i = 0; i < LAST_TURNS; i++) waiting.shift()?.()
    })
  }
  waiting.push(callback)
  return channel.port2.postMessage(0)
}
