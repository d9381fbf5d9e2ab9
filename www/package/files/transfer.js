// Sends one file to the relay, without filling the uplink's queue and without sending a byte twice.
//
// A single request would queue megabytes in front of the user's performs, and start over after each
// cut. So a few pieces are in flight, and their size follows the link's speed.
import { createQueue, pause } from './waiting.js'

/**
 * The relay's answer to a piece.
 * @typedef {{ received: number, added: number }} Receipt
 */
/** @typedef {(offset: number, piece: Uint8Array) => Promise<Receipt>} Put */

/** A piece's size is a multiple of this, in bytes (`UNIT` in the relay). */
const UNIT = 16 << 10
/** This is below the default limit of nginx. */
const MAX_PIECE = 512 << 10
/** With several pieces in flight, the link stays busy while one waits for its answer. */
const IN_FLIGHT = 3
/** How long the pieces in flight should take beyond the fastest one, in ms. */
const TARGET_DELAY = 300
/** How long to leave an upload to another page that is sending it, at least, in ms. */
const YIELD = 2_000

/** A page sends one file at a time, whichever rooms they are for. */
const inTurn = createQueue(1)

/**
 * Sends the pieces from an offset on. Stops early if another page sends the same ones. Returns how
 * much of the file the relay has.
 * @param {Uint8Array} bytes
 * @param {number} received
 * @param {Put} put
 */
const sendPieces = async (bytes, received, put) => {
  let [next, size, fastest, isOver] = [received, UNIT, Infinity, false]
  const send = async () => {
    while (!isOver && next < bytes.length) {
      const [offset, began] = [next, performance.now()]
      const piece = bytes.subarray(offset, offset + Math.round(size / UNIT) * UNIT)
      next += piece.length
      const receipt = await put(offset, piece)
      const took = performance.now() - began
      fastest = Math.min(fastest, took)
      const fitting = (piece.length * (fastest + TARGET_DELAY)) / Math.max(took, 1)
      size = Math.max(UNIT, Math.min(fitting, 1.5 * size, MAX_PIECE))
      received = Math.max(received, receipt.received)
      isOver ||= receipt.added === 0
    }
  }
  const senders = Array.from({ length: IN_FLIGHT }, send)
  await Promise.all(senders).finally(() => (isOver = true))
  return received
}

/**
 * Resolves when the relay has verified the whole file.
 * @param {object} upload
 * @param {number} upload.size
 * @param {() => Promise<Uint8Array>} upload.read Called when it is this file's turn.
 * @param {Put} upload.put
 * @param {AbortSignal} upload.signal
 */
export const transfer = async ({ size, read, put, signal }) => {
  // An empty piece asks what the relay has, and is refused like the file would be.
  const probe = async () => (await put(0, new Uint8Array())).received
  let received = await probe()
  while (received < size) {
    received = await inTurn(signal, async () => sendPieces(await read(), received, put))
    for (let before = -1; before < received && received < size; received = await probe()) {
      before = received
      await pause(YIELD * (1 + Math.random()), signal)
    }
  }
}
