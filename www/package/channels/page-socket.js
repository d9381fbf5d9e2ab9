// A page's WebSocket, which waits for its turn to connect. Browsers make one handshake at a time
// with each server, and Chromium delays all of a page's sockets while many are waiting.
import { MAX_HANDSHAKES } from '../common/channel.js'

/** The sockets that have not opened yet, oldest first, by server. */
const queues = /** @type {Map<string, Set<PageSocket>>} */ (new Map())

/** Has the part of WebSocket's interface that websocket.js uses. */
export class PageSocket {
  /** @type {(() => void) | null} */ onopen = null
  /** @type {((event: MessageEvent) => void) | null} */ onmessage = null
  /** @type {((event: Event) => void) | null} */ onerror = null
  /** @type {((event: { code: number, reason: string }) => void) | null} */ onclose = null
  /** @type {WebSocket | undefined} */ #socket
  #isClosed = false
  #address
  #queue
  #onAdvance

  /**
   * @param {string} address
   * @param {() => void} onAdvance Called when another socket to that server has opened.
   * @param {WebSocket} [early] A socket to this address that is open or opening already.
   */
  constructor(address, onAdvance, early) {
    const server = address.split('/')[2]
    this.#queue = queues.get(server) ?? new Set()
    queues.set(server, this.#queue)
    this.#address = address
    this.#onAdvance = onAdvance
    if (early || this.#queue.size < MAX_HANDSHAKES) this.#use(early ?? new WebSocket(address))
    this.#queue.add(this)
  }

  /** A socket that was open already counts as connecting until `onopen` is called. */
  get readyState() {
    const state = this.#isClosed ? 3 : (this.#socket?.readyState ?? 0)
    return state === 1 && this.#queue.has(this) ? 0 : state
  }

  get bufferedAmount() {
    return this.#socket?.bufferedAmount
  }

  /** @param {string | Uint8Array<ArrayBuffer>} message */
  send(message) {
    this.#socket?.send(message)
  }

  close() {
    this.#isClosed = true
    this.#socket?.close()
    this.#leaveQueue()
  }

  /** @param {WebSocket} socket */
  #use(socket) {
    this.#socket = socket
    socket.binaryType = 'arraybuffer'
    socket.onopen = () => this.#handleOpen()
    socket.onmessage = (event) => this.onmessage?.(event)
    socket.onclose = (event) => this.#handleClose(event)
    socket.onerror = (event) => {
      // No `close` event follows a violation of a CSP in Chromium.
      this.#leaveQueue()
      this.onerror?.(event)
    }
    if (socket.readyState === 1) queueMicrotask(() => this.#handleOpen())
  }

  #handleOpen() {
    if (this.readyState !== 0) return
    this.#leaveQueue()
    for (const other of this.#queue) other.#onAdvance()
    this.onopen?.()
  }

  /** @param {{ code: number, reason: string }} event */
  #handleClose(event) {
    this.#isClosed = true
    this.#leaveQueue()
    this.onclose?.(event)
  }

  #leaveQueue() {
    this.#queue.delete(this)
    for (const next of [...this.#queue].slice(0, MAX_HANDSHAKES)) next.#connect()
  }

  #connect() {
    if (this.#socket || this.readyState !== 0) return
    try {
      this.#use(new WebSocket(this.#address))
    } catch (/** @type {any} */ error) {
      this.#handleClose({ code: 1006, reason: error.message })
    }
  }
}
