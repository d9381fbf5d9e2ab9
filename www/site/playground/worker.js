// One node of the playground. This script is bundled with the `inline` build, and appended to the
// user's program.
import conflux from 'conflux-wasm/inline'
import { createShared } from 'conflux-wasm/shared'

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
 * The options that make the page a node's channel and its disk.
 * @type {(port: MessagePort, disk: Uint8Array<ArrayBuffer>) => object}
 */
const throughPage = (port, disk) => ({
  channel: {
    name: 'custom',
    connect: (/** @type {string} */ _, /** @type {(frame: Uint8Array) => void} */ receive) =>
      port.addEventListener('message', ({ data }) => data.type === 'frame' && receive(data.frame)),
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

/**
 * @typedef {object} App
 * @property {any} node
 * @property {string[]} names Those of its forms.
 * @property {(name: string, args: unknown[]) => Promise<unknown>} perform
 * @property {{ get(): unknown, subscribe(callback: () => void): unknown }} store
 */

/** @type {(program: any, options: any, report: (error: unknown) => void) => App} */
const openNode = ({ methods, reduce }, options, report) => {
  // Conflux turns a thrown error into a rejection, which has no line.
  const traced = (/** @type {any} */ run) =>
    typeof run !== 'function'
      ? run
      : /** @this {unknown} */ function (/** @type {unknown[]} */ ...args) {
          try {
            return run.apply(this, args)
          } catch (error) {
            report(error)
            throw error
          }
        }
  const node = conflux({
    ...options,
    methods: Object.fromEntries(
      Object.entries(methods).map(([name, method]) => [name, traced(method)]),
    ),
    reduce: traced(reduce),
  })
  return {
    node,
    names: Object.keys(methods),
    perform: (name, args) => node.perform(name, args),
    store: { get: () => node.getState(), subscribe: (callback) => node.subscribe(callback) },
  }
}

/** @type {(options: any, report: (error: unknown) => void) => Promise<App>} */
const runProgram = async (options, report) => {
  /** @type {any} */
  let store
  /** @type {Error[]} */
  const rejections = []
  const onRejected = (/** @type {Error} */ error) => rejections.push(error)
  Object.assign(self, {
    createShared: (/** @type {any} */ { room: _, ...own }) =>
      (store = createShared({ ...own, ...options, name: 'playground', conflux, onRejected })),
  })
  const program = /** @type {any} */ (self).program()
  if (!program.buttons) return openNode(program, options, report)
  if (!store) throw new Error('A program with `buttons` must call `createShared`.')
  const node = await store.loaded()
  /** @type {App['perform']} */
  const perform = async (name, args) => {
    await program.buttons[name](...args)
    await node.settled()
    // A rejection is reported after its change has settled.
    await new Promise((resolve) => setTimeout(resolve))
    if (rejections.length > 0) throw rejections.splice(0)[0]
  }
  return { node, names: Object.keys(program.buttons), perform, store }
}

/**
 * @param {string} id
 * @param {MessagePort} port
 * @param {{ members: string[], disk: Uint8Array<ArrayBuffer>, lines: number }} setup
 */
const start = async (id, port, { members, disk, lines }) => {
  const report = (/** @type {unknown} */ error) => port.postMessage(problemOf(error, lines))
  const options = { id, members, ...throughPage(port, disk) }
  const { node, names, perform, store } = await runProgram(options, report)
  const sendState = () =>
    port.postMessage({ type: 'state', text: JSON.stringify(store.get(), null, 2) })
  const sendStatus = () => {
    const { role, phase, pending } = node.status()
    port.postMessage({ type: 'status', role: phase === 'member' ? role : 'starting', pending })
  }
  store.subscribe(sendState)
  node.on('status', sendStatus)
  node.on('pending', sendStatus)
  node.on('divergence', report)
  node.on('error', report)
  port.addEventListener('message', ({ data: { type, name, args } }) => {
    if (type !== 'perform') return
    perform(name, args).then(
      () => port.postMessage({ type: 'result' }),
      (/** @type {Error} */ { message }) => port.postMessage({ type: 'result', error: message }),
    )
  })
  port.postMessage({ type: 'methods', names })
  sendState()
  sendStatus()
}

// The page could not watch a nested worker.
Reflect.deleteProperty(self, 'Worker')

self.onmessage = ({ data: id, ports: [port] }) => {
  port.onmessage = ({ data }) => {
    if (data.type === 'ping') port.postMessage({ type: 'pong', nonce: data.nonce })
    if (data.type !== 'start') return
    start(id, port, data).catch((error) => port.postMessage(problemOf(error, data.lines)))
  }
}
