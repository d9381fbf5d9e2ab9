/** @type {MessageChannel} */
let channel
/** @type {(() => void)[]} */
const waiting = []

/** Calls a function once whatever else waits in the event loop had its turn. A timer would be slow in a hidden page. */
export const afterOthers = (/** @type {() => void} */ callback) => {
  if (typeof setImmediate === 'function') return setImmediate(callback)
  if (!channel) {
    channel = new MessageChannel()
    channel.port1.onmessage = () => waiting.shift()?.()
  }
  waiting.push(callback)
  return channel.port2.postMessage(0)
}
