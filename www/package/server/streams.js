// Carries the room sockets of all judges of a server over one connection to the relay, with one
// message for each turn of the event loop. docs/internals/server.md has the format.
import { bytes } from '../common/channel.js'

/** @typedef {[kind: number, id: number, content: Uint8Array]} StreamRecord */

const [OPEN, BINARY, TEXT, CLOSE, CREDIT] = [0, 1, 2, 3, 4]
/** A record's kind, its stream and the length of its content. */
const HEADER = 9
/** A stream sends while fewer bytes than these lack their credit. */
const WINDOW = 256 << 10
/** Proxies pass messages of this size. */
const MAX_MESSAGE = 64 << 10
/** In ms. */
const HEARTBEAT = 2_000
const MAX_UNANSWERED = 5
const EMPTY = new Uint8Array()

/** One room's socket, with the part of a WebSocket's interface that channels/websocket.js uses. */
class Stream {
  readyState = 0
  /** The bytes that wait for credit. */
  bufferedAmount = 0
  /** @type {(() => void) | null} */ onopen = null
  /** @type {((event: { data: string | Uint8Array }) => void) | null} */ onmessage = null
  /** @type {((event: { code: number, reason: string }) => void) | null} */ onclose = null
  #connection
  #id
  /** @type {StreamRecord[]} */
  #waiting = []
  /** The bytes that lack their credit, in each direction. */
  #sent = 0
  #received = 0

  /**
   * @param {Connection} connection
   * @param {string} address
   */
  constructor(connection, address) {
    this.#connection = connection
    this.#id = connection.add(this)
    connection.write([OPEN, this.#id, Buffer.from(`${new URL(address).searchParams.get('room')}`)])
    connection.opened.then(() => {
      if (this.readyState !== 0) return
      this.readyState = 1
      this.onopen?.()
    })
  }

  /** @param {string | Uint8Array} data */
  send(data) {
    if (typeof data === 'string') this.#queue(TEXT, Buffer.from(data))
    else this.#queue(BINARY, data)
  }

  close() {
    this.#queue(CLOSE, EMPTY)
    this.readyState = 3
  }

  /** @type {(kind: number, content: Buffer) => void} */
  receive(kind, content) {
    if (kind === CLOSE) return this.end(content.readUInt16BE(), content.toString('utf8', 2))
    if (kind === CREDIT) {
      this.#sent -= content.readUInt32BE()
      return this.#drain()
    }
    this.#received += HEADER + content.length
    if (this.#received >= WINDOW / 2) {
      const credit = Buffer.alloc(4)
      credit.writeUInt32BE(this.#received)
      this.#received = 0
      this.#connection.write([CREDIT, this.#id, credit])
    }
    if (this.readyState === 1)
      this.onmessage?.({ data: kind === TEXT ? content.toString() : content })
  }

  /** @type {(code: number, reason: string) => void} */
  end(code, reason) {
    const wasClosed = this.readyState === 3
    this.readyState = 3
    this.#connection.remove(this.#id)
    if (!wasClosed) this.onclose?.({ code, reason })
  }

  /** @type {(kind: number, content: Uint8Array) => void} */
  #queue(kind, content) {
    if (this.readyState === 3) return
    this.#waiting.push([kind, this.#id, content])
    this.bufferedAmount += content.length
    this.#drain()
  }

  #drain() {
    let count = 0
    for (; count < this.#waiting.length && this.#sent < WINDOW; count++) {
      const record = this.#waiting[count]
      const [kind, , { length }] = record
      this.#connection.write(record)
      this.#sent += HEADER + length
      this.bufferedAmount -= length
      if (kind === CLOSE) this.#connection.remove(this.#id)
    }
    this.#waiting.splice(0, count)
  }
}

/** One WebSocket to the relay. When it ends, so do its streams, whose rooms then reconnect. */
class Connection {
  isEnded = false
  /** @type {WebSocket} */
  #socket
  /** @type {Map<number, Stream>} */
  #streams = new Map()
  #lastId = 0
  /** @type {StreamRecord[]} */
  #outgoing = []
  #heartbeat

  /** @param {ConstructorParameters<typeof Streams>[0]} settings */
  constructor({ url, WebSocket, token }) {
    const address = new URL(url)
    address.pathname += '/judges'
    address.searchParams.set('streams', '1')
    const hello = JSON.stringify({ token: token() })
    const socket = (this.#socket = new WebSocket(address.href))
    socket.binaryType = 'arraybuffer'
    let unanswered = 0
    // This counts ticks instead of time, so a process that was blocked keeps its connection.
    this.#heartbeat = setInterval(() => {
      if (++unanswered > MAX_UNANSWERED) this.end(1006, 'the relay is not responding')
      else if (unanswered > 1 && socket.readyState === 1) socket.send('{}')
    }, HEARTBEAT)
    /** @type {Promise<void>} */
    this.opened = new Promise((resolve) => {
      socket.onopen = () => {
        socket.send(hello)
        this.#flush()
        resolve()
      }
    })
    /** @param {MessageEvent} event */
    socket.onmessage = ({ data }) => {
      unanswered = 0
      if (typeof data !== 'string') this.#receive(bytes(data))
    }
    /** @param {CloseEvent} event */
    socket.onclose = ({ code, reason }) => this.end(code, reason)
    /** @param {any} event */
    socket.onerror = ({ message = '' }) => this.end(1006, message)
  }

  /** @param {Stream} stream Returns its id. */
  add(stream) {
    this.#lastId = (this.#lastId + 1) >>> 0
    this.#streams.set(this.#lastId, stream)
    return this.#lastId
  }

  /** @param {number} id */
  remove(id) {
    this.#streams.delete(id)
  }

  /** @param {StreamRecord} record */
  write(record) {
    if (this.#outgoing.push(record) === 1) setImmediate(() => this.#flush())
  }

  /** @type {(code: number, reason: string) => void} */
  end(code, reason) {
    if (this.isEnded) return
    this.#flush()
    this.isEnded = true
    clearInterval(this.#heartbeat)
    this.#socket.close()
    for (const stream of this.#streams.values()) stream.end(code, reason)
  }

  #flush() {
    if (this.#socket.readyState !== 1) return
    const records = this.#outgoing.splice(0)
    for (let first = 0, end = 0; first < records.length; first = end) {
      let size = 0
      do size += HEADER + records[end++][2].length
      while (end < records.length && size + HEADER + records[end][2].length <= MAX_MESSAGE)
      this.#socket.send(encode(records.slice(first, end), size))
    }
  }

  /** @param {Uint8Array} data */
  #receive({ buffer, byteOffset, length }) {
    const message = Buffer.from(buffer, byteOffset, length)
    for (let at = 0, end; at < length; at = end) {
      end = at + HEADER + message.readUInt32BE(at + 5)
      const stream = this.#streams.get(message.readUInt32BE(at + 1))
      stream?.receive(message[at], message.subarray(at + HEADER, end))
    }
  }
}

/** @type {(records: StreamRecord[], size: number) => Buffer<ArrayBuffer>} */
const encode = (records, size) => {
  const message = Buffer.allocUnsafe(size)
  let at = 0
  for (const [kind, id, content] of records) {
    message[at] = kind
    message.writeUInt32BE(id, at + 1)
    message.writeUInt32BE(content.length, at + 5)
    message.set(content, at + HEADER)
    at += HEADER + content.length
  }
  return message
}

export class Streams {
  /** @type {Connection | undefined} */
  #connection

  /** @param {{ url: string, WebSocket: any, token: () => string }} settings */
  constructor(settings) {
    const connect = () => {
      if (!this.#connection || this.#connection.isEnded) this.#connection = new Connection(settings)
      return this.#connection
    }
    /** For a judge's `channel`. The static members are those of loopback.js. */
    this.WebSocket = class extends Stream {
      static locate = settings.WebSocket?.locate
      static fetch = settings.WebSocket?.fetch

      /** @param {string} address */
      constructor(address) {
        super(connect(), address)
      }
    }
  }

  close() {
    this.#connection?.end(1001, 'the server is closed')
  }
}
