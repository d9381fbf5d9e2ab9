// A service's connection to `/ws/judges`, on which the relay announces rooms.
// docs/internals/server.md has the protocol.
import { backoff } from '../common/backoff.js'
import { REFUSALS, place } from '../common/channel.js'
import { fail } from '../common/errors.js'

/** @import { Settings } from './settings.js' */
/**
 * @typedef {{
 *   join?: { room: string, isNew: boolean },
 *   leave?: { room: string },
 *   wake?: { room: string },
 *   deleted?: { room: string, index: number },
 * }} Announcement
 */

/** Times are in ms. */
const HEARTBEAT = 2_000
const MAX_UNANSWERED = 5
const RETRIES = { first: 100, longest: 5_000 }
/** The relay's close code for a connection without heartbeats, and what that means here. */
const IDLE = 4410
const WAS_SILENT = 'this process was blocked or unreachable for over 6 s, and reconnects'

export class Announcements {
  #settings
  #listener
  /** @type {any} */ #socket
  /**
   * The heartbeat while there is a socket, and otherwise the next attempt.
   * @type {ReturnType<typeof setTimeout> | undefined}
   */
  #timer
  #failures = 0

  /**
   * @param {Settings} settings
   * @param {{
   *   message(announcement: Announcement): void,
   *   lost(error: Error & { code: string }): void,
   * }} listener
   */
  constructor(settings, listener) {
    this.#settings = settings
    this.#listener = listener
    this.#connect()
  }

  /**
   * Does nothing without a connection.
   * @param {object} message
   */
  send(message) {
    if (this.#socket?.readyState === 1) this.#socket.send(JSON.stringify(message))
  }

  close() {
    clearTimeout(this.#timer)
    if (!this.#socket) return
    // An unhandled `error` event would end the process.
    Object.assign(this.#socket, {
      onopen: null,
      onmessage: null,
      onclose: null,
      onerror: () => {},
    }).close()
    this.#socket = undefined
  }

  #connect() {
    const { url, WebSocket, hello } = this.#settings
    const address = new URL(url)
    address.pathname += '/judges'
    const socket = (this.#socket = /** @type {WebSocket} */ (new WebSocket(address.href)))
    let unanswered = 0
    this.#timer = setInterval(
      () =>
        ++unanswered > MAX_UNANSWERED ? this.#lose('it is not responding') : this.#authenticate({}),
      HEARTBEAT,
    )
    socket.onopen = () => this.#authenticate(hello)
    /** @param {any} event */
    socket.onerror = ({ message }) =>
      this.#lose(
        `${message || 'cannot connect'}. Is it running and up to date, and does its proxy forward ${address.pathname}?`,
      )
    /** @param {CloseEvent} event */
    socket.onclose = ({ code, reason }) => {
      const why = code === IDLE ? WAS_SILENT : reason
      this.#lose(why || `the connection closed with code ${code}`, REFUSALS[code])
    }
    /** @param {MessageEvent} event */
    socket.onmessage = ({ data }) => {
      // The connection has lasted for a heartbeat.
      if (unanswered > 0) this.#failures = 0
      unanswered = 0
      try {
        this.#listener.message(JSON.parse(data))
      } catch (error) {
        this.#lose(`cannot read its message: ${error}`)
      }
    }
  }

  /** @param {object} message */
  #authenticate(message) {
    try {
      this.send({ ...message, token: this.#settings.token() })
    } catch (error) {
      this.#lose(`cannot sign a token: ${error}`, 'UNAUTHORIZED')
    }
  }

  /** @param {string} why */
  #lose(why, code = 'RELAY') {
    this.close()
    this.#timer = setTimeout(() => this.#connect(), backoff(RETRIES, this.#failures++))
    this.#listener.lost(
      fail(
        code,
        `serveRooms() gets no rooms from the relay at ${place(this.#settings.url)}: ${why}`,
      ),
    )
  }
}
