// Converts between frames and the messages of one WebSocket. The relay's first notice says how: with
// flow control (src/flow) in a room, and with large frames in pieces in a cluster. Until then frames
// are sent whole.
import { joined } from '../common/channel.js'

/** Without flow control, a larger frame is sent in pieces of this size: proxies limit messages. */
const PIECE = 64 << 10

/**
 * The flow control of the core's connection. After a crash, its methods return nothing.
 * @typedef {object} Flow
 * @property {() => void} restart
 * @property {(frame: Uint8Array) => void} push
 * @property {(now: number) => Uint8Array | undefined} poll
 * @property {(now: number, message: Uint8Array) => Uint8Array[] | undefined} receive
 */

export class Framing {
  /** @type {'frames' | 'pieces' | 'flow'} */
  #protocol = 'frames'
  #socket
  #flow
  /** @type {Uint8Array[]} */
  #pieces = []
  #missingPieces = 0

  /**
   * @param {{ send: (message: string | Uint8Array) => void }} socket
   * @param {Flow} flow
   */
  constructor(socket, flow) {
    this.#socket = socket
    this.#flow = flow
    flow.restart()
  }

  /** @param {{ flow?: boolean, pieces?: number }} notice */
  handleNotice({ flow, pieces }) {
    if (this.#protocol === 'frames') this.#protocol = flow ? 'flow' : 'pieces'
    if (pieces) [this.#pieces, this.#missingPieces] = [[], pieces]
  }

  /**
   * Returns the frames that a binary message completes, or `undefined` if it is malformed.
   * @param {Uint8Array} message
   */
  receive(message) {
    if (this.#protocol === 'flow') {
      const frames = this.#flow.receive(performance.now(), message)
      this.#flush()
      return frames
    }
    if (this.#missingPieces === 0) return [message]
    this.#pieces.push(message)
    this.#missingPieces -= 1
    return this.#missingPieces === 0 ? [joined(this.#pieces.splice(0))] : []
  }

  /** @param {Uint8Array} frame */
  send(frame) {
    if (this.#protocol === 'flow') {
      this.#flow.push(frame)
      this.#flush()
    } else if (this.#protocol === 'pieces' && frame.length > PIECE) {
      this.#socket.send(JSON.stringify({ pieces: Math.ceil(frame.length / PIECE) }))
      for (let at = 0; at < frame.length; at += PIECE)
        this.#socket.send(frame.subarray(at, at + PIECE))
    } else this.#socket.send(frame)
  }

  #flush() {
    let message
    while ((message = this.#flow.poll(performance.now()))) this.#socket.send(message)
  }
}
