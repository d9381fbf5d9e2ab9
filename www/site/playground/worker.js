// One node of the playground. This script is bundled with the `inline` build, and appended to the
// user's program.
import conflux from 'conflux-wasm/inline'

/**
 * @param {any} error
 * @param {number} lines how many lines of this script are the user's
 */
const problemOf = (error, lines) => {
  const frames = [...String(error?.stack).matchAll(/:(\d+):\d+\)?$/gm)]
  return {
    type: 'problem',
    message: String(error?.message ?? error),
    line: frames.map(([, line]) => Number(line)).find((line) => line <= lines),
  }
}

/**
 * Creates the node. Its channel and its disk are the page.
 * @param {string} id
 * @param {MessagePort} port
 * @param {{ members: string[], disk: Uint8Array<ArrayBuffer>, lines: number }} setup
 */
const start = (id, port, { members, disk, lines }) => {
  // Conflux turns a thrown error into a rejection, which has no line.
  const traced = (/** @type {any} */ run) =>
    typeof run !== 'function'
      ? run
      : /** @this {unknown} */ function (/** @type {unknown[]} */ ...args) {
          try {
            return run.apply(this, args)
          } catch (error) {
            port.postMessage(problemOf(error, lines))
            throw error
          }
        }
  const { methods, reduce } = /** @type {any} */ (self).program()
  const node = conflux({
    id,
    members,
    methods: Object.fromEntries(
      Object.entries(methods).map(([name, method]) => [name, traced(method)]),
    ),
    reduce: traced(reduce),
    channel: {
      name: 'custom',
      connect: (/** @type {string} */ _, /** @type {(frame: Uint8Array) => void} */ receive) =>
        port.addEventListener(
          'message',
          ({ data }) => data.type === 'frame' && receive(data.frame),
        ),
      disconnect() {},
      send: (/** @type {string} */ to, /** @type {Uint8Array} */ frame) =>
        port.postMessage({ type: 'frame', to, frame: frame.slice() }),
      broadcast: (/** @type {Uint8Array} */ frame) =>
        port.postMessage({ type: 'frame', frame: frame.slice() }),
    },
    // Frames use the same port, so the page has every write before it forwards a frame that depends
    // on it.
    storage: {
      name: 'custom',
      read: () => (disk.length > 0 ? disk : undefined),
      append: (/** @type {Uint8Array} */ bytes) =>
        port.postMessage({ type: 'append', bytes: bytes.slice() }),
      replace: (/** @type {Uint8Array} */ bytes) =>
        port.postMessage({ type: 'replace', bytes: bytes.slice() }),
    },
  })
  const sendState = () =>
    port.postMessage({ type: 'state', text: JSON.stringify(node.getState(), null, 2) })
  const sendStatus = () => {
    const { role, phase, pending } = node.status()
    port.postMessage({ type: 'status', role: phase === 'member' ? role : 'starting', pending })
  }
  node.subscribe(sendState)
  node.on('status', sendStatus)
  node.on('pending', sendStatus)
  node.on('divergence', (/** @type {unknown} */ error) => port.postMessage(problemOf(error, lines)))
  node.on('error', (/** @type {unknown} */ error) => port.postMessage(problemOf(error, lines)))
  port.addEventListener('message', ({ data: { type, name, args } }) => {
    if (type !== 'perform') return
    node.perform(name, args).then(
      () => port.postMessage({ type: 'result' }),
      (/** @type {Error} */ { message }) => port.postMessage({ type: 'result', error: message }),
    )
  })
  port.postMessage({ type: 'methods', names: Object.keys(methods) })
  sendState()
  sendStatus()
}

// The page could not watch a nested worker.
Reflect.deleteProperty(self, 'Worker')

self.onmessage = ({ data: id, ports: [port] }) => {
  port.onmessage = ({ data }) => {
    if (data.type === 'ping') port.postMessage({ type: 'pong', nonce: data.nonce })
    if (data.type !== 'start') return
    try {
      start(id, port, data)
    } catch (error) {
      port.postMessage(problemOf(error, data.lines))
    }
  }
}
