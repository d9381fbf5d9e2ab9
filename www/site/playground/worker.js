// One node of the playground. This script is bundled with the `inline` build, and appended to the
// user's program.
import conflux from 'conflux-wasm/inline'
import { createShared } from 'conflux-wasm/shared'

/** What the engines say about a write to a frozen object. */
const FROZEN =
  /not extensible|read.?only|non-writable|(cannot|unable to) delete property|non-configurable/i

/** @param {any} error */
const messageOf = (error) => {
  const message = String(error?.message ?? error).replace(/^conflux: /, '')
  if (!(error instanceof TypeError && FROZEN.test(message))) return message
  return `The state is frozen, so change a copy of it. (${message})`
}

/**
 * @param {any} error
 * @param {number} lines how many lines of this script are the user's
 */
const problemOf = (error, lines) => {
  const frames = [...String(error?.stack).matchAll(/:(\d+):\d+\)?$/gm)]
  return {
    type: 'problem',
    message: messageOf(error),
    line: frames.map(([, line]) => Number(line)).find((line) => line <= lines),
  }
}

/**
 * A problem after which the node cannot run.
 * @type {typeof problemOf}
 */
const failureOf = (error, lines) => {
  // Only the reducer's own error has the user's line.
  const cause = error?.code === 'REDUCER_FAILED' ? error.cause : undefined
  return { ...problemOf(cause ?? error, lines), type: 'failed' }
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
 * @property {(name: string, args: unknown[]) => Promise<string>} perform Resolves with what
 *   the card says.
 * @property {{ get(): unknown, subscribe(callback: () => void): unknown }} store
 */

/** @typedef {{ store?: any, rejections: Error[] }} Document What `createShared` has made. */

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
    perform: async (name, args) =>
      (await node.perform(name, args)) === undefined
        ? 'Nothing to commit: the method returned no action'
        : 'Committed',
    store: { get: () => node.getState(), subscribe: (callback) => node.subscribe(callback) },
  }
}

/** @type {(program: any, document: Document, report: (error: unknown) => void) => Promise<App>} */
const openDocument = async ({ buttons }, { store, rejections }, report) => {
  if (!store) throw new Error('A program with `buttons` must call `createShared`.')
  const node = await store.loaded()
  let commits = 0
  node.on('commit', (/** @type {{ isOwn: boolean }} */ { isOwn }) => isOwn && commits++)
  /** @type {App['perform']} */
  const perform = async (name, args) => {
    const [commitsBefore, rejectionsBefore] = [commits, rejections.length]
    try {
      await buttons[name](...args)
    } catch (error) {
      // A rejected perform is an answer, and not a mistake in the button.
      if (!('applied' in Object(error))) report(error)
      throw error
    }
    await store.settled()
    // A rejection is reported after its change has settled.
    await new Promise((resolve) => setTimeout(resolve))
    if (rejections.length > rejectionsBefore) throw rejections.at(-1)
    return commits > commitsBefore ? 'Committed' : 'Nothing to commit: the document did not change'
  }
  return { node, names: Object.keys(buttons), perform, store }
}

/** @type {(options: any, report: (error: unknown) => void) => Promise<App>} */
const runProgram = async (options, report) => {
  /** @type {Document} */
  const document = { rejections: [] }
  Object.assign(self, {
    createShared: (/** @type {any} */ { room: _, ...own } = {}) => {
      if (document.store) throw new Error('The playground runs only one document.')
      /** @type {(error: Error, change: unknown) => void} */
      const onRejected = (error, change) => {
        document.rejections.push(error)
        own.onRejected?.(error, change)
      }
      document.store = createShared({ ...own, ...options, name: 'playground', conflux, onRejected })
      return document.store
    },
  })
  const program = /** @type {any} */ (self).program()
  return 'buttons' in program
    ? openDocument(program, document, report)
    : openNode(program, options, report)
}

/**
 * @param {string} id
 * @param {MessagePort} port
 * @param {{ members: string[], disk: Uint8Array<ArrayBuffer>, lines: number }} setup
 */
const start = async (id, port, { members, disk, lines }) => {
  const report = (/** @type {unknown} */ error) => port.postMessage(problemOf(error, lines))
  const warn = (/** @type {unknown[]} */ ...parts) =>
    port.postMessage({ type: 'warning', message: parts.map(messageOf).join(' ') })
  // The library's development checks write to the console.
  console.warn = console.error = warn
  self.onunhandledrejection = ({ reason }) => report(reason)
  const options = { id, members, ...throughPage(port, disk) }
  const { node, names, perform, store } = await runProgram(options, report)
  const sendState = () =>
    port.postMessage({ type: 'state', text: JSON.stringify(store.get(), null, 2) })
  const sendStatus = () => {
    const { role, phase } = node.status()
    port.postMessage({ type: 'status', role: phase === 'forming' ? 'starting' : role })
  }
  store.subscribe(sendState)
  node.on('status', sendStatus)
  node.on('error', (/** @type {Error} */ error) =>
    node.status().phase === 'refused' ? port.postMessage(failureOf(error, lines)) : warn(error),
  )
  port.addEventListener('message', ({ data: { type, name, args } }) => {
    if (type !== 'perform') return
    perform(name, args).then(
      (text) => port.postMessage({ type: 'result', text }),
      (error) => port.postMessage({ type: 'result', error: messageOf(error) || 'Rejected' }),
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
    start(id, port, data).catch((error) => port.postMessage(failureOf(error, data.lines)))
  }
}
