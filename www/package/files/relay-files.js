// A room's file routes on the relay (relay/src/api/files.rs), as the node's user.
import { Tokens } from '../channels/tokens.js'
import { backoff } from '../common/backoff.js'
import { joined } from '../common/channel.js'
import { fail } from '../common/errors.js'
import { claimsOf } from '../common/login.js'
import { apiUrl, fetchApi } from '../common/relay-http.js'
import { onlyJudgeRemoves } from './content.js'
import { onAbort, orAbort, pause } from './waiting.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { WebsocketChannel } from '../types/index.js' */
/**
 * @typedef {object} Call
 * @property {AbortSignal} signal
 * @property {string} [method]
 * @property {Record<string, string>} [headers]
 * @property {{ epoch?: number, resume?: boolean }} [seen] See `Seen` in the relay.
 * @property {Uint8Array} [body]
 * @property {Uint8Array[]} [parts] Collects the response's body, also if it is cut off.
 * @property {number} [patience] How long the relay may be silent, in ms.
 */

const PATIENCE = 60_000
/** They grow slowly, because they also delay an image whose upload has just finished. */
export const RETRIES = { first: 250, longest: 15_000, factor: 1.25 }
/** The app is told of a transfer that has been failing for so long, in ms. */
const REPORT_AFTER = 10_000
/**
 * The node's code for each of the HTTP API's refusals. Any other answer counts as an outage, such as
 * that a file or its room is not there yet.
 * @type {Record<string, string>}
 */
const REFUSALS = {
  INVALID_ARGUMENT: 'INVALID_ARGUMENT',
  TOO_LARGE: 'TOO_LARGE',
  QUOTA_EXCEEDED: 'QUOTA_EXCEEDED',
  READ_ONLY: 'FORBIDDEN',
  FILE_REMOVED: 'NOT_FOUND',
  ROOM_DELETED: 'ROOM_DELETED',
  UNSUPPORTED: 'UNSUPPORTED',
}
/**
 * The same for those that another token or another relay may not repeat. `NOT_FOUND` means
 * that the server lacks the route.
 * @type {Record<string, string>}
 */
const RETRYABLE = {
  UNAUTHORIZED: 'UNAUTHORIZED',
  FORBIDDEN: 'FORBIDDEN',
  NOT_FOUND: 'UNSUPPORTED',
}

/** @type {(message: string, cause?: unknown) => Error} */
export const outage = (message, cause) =>
  Object.assign(fail('RELAY', message), { isTemporary: true, ...(cause ? { cause } : {}) })

/**
 * @param {number} status
 * @param {string} text
 * @param {string} origin
 */
const toError = (status, text, origin) => {
  if (!text.startsWith('{"error"'))
    return outage(`${origin} responded with ${status}: does its proxy forward /api?`)
  const { code, message } = JSON.parse(text).error
  const refusal = REFUSALS[code] ?? RETRYABLE[code]
  if (!refusal) return Object.assign(outage(message), { reason: code })
  const why = code === 'NOT_FOUND' ? 'this relay stores no files: upgrade it' : message
  return Object.assign(fail(refusal, why), { status, isRetryable: code in RETRYABLE })
}

/**
 * Whether the user may not read the room. As for the room's cached copy, an expired token does not
 * count.
 * @type {(error: any, token: string | undefined) => boolean}
 */
const isDenial = ({ status }, token) =>
  status === 403 || (status === 401 && 1000 * Number(claimsOf(token ?? '').exp) > Date.now())

/**
 * A node waits until its own room exists and lets it in. For another room, those are answers.
 * @type {(error: any, room: string) => unknown}
 */
const inOtherRoom = (error, room) => {
  const name = JSON.stringify(room)
  if (error?.reason === 'ROOM_NOT_FOUND') return fail('NOT_FOUND', `there is no room ${name}`)
  if (![403, 404].includes(error?.cause?.status)) return error
  return fail('FORBIDDEN', `this user cannot read the room ${name}: ${error.cause.message}`)
}

export class RelayFiles {
  #host
  #channel
  /** @type {Promise<string | undefined> | undefined} */
  #token
  /**
   * Ends the pauses of transfers when the connection changes.
   * @type {Set<() => void>}
   */
  #wakers = new Set()
  /**
   * The failures that were reported since the connection last changed.
   * @type {Set<string>}
   */
  #reported = new Set()
  /** How often `wake` was called. */
  wakes = 0

  /** @param {NodeHost} host */
  constructor(host) {
    this.#host = host
    this.#channel = /** @type {WebsocketChannel} */ (host.channelOptions)
  }

  /**
   * The routes of another room on the same relay.
   * @type {(room: string, token?: WebsocketChannel['token']) => RelayFiles}
   */
  forRoom(room, token = Object(this.#channel.token).forRoom?.(room) ?? this.#channel.token) {
    const other = new RelayFiles(this.#host)
    other.#channel = { ...this.#channel, room, token }
    other.#wakers = this.#wakers
    return other
  }

  /**
   * Returns a function that removes the listener.
   * @param {() => void} listener
   */
  onWake(listener) {
    this.#wakers.add(listener)
    return () => void this.#wakers.delete(listener)
  }

  wake() {
    this.wakes++
    this.#reported.clear()
    for (const wake of [...this.#wakers]) wake()
  }

  /**
   * Returns a function that pauses after a failed attempt, each time longer, and emits `error` if
   * the failures go on.
   * @param {string} what
   * @param {AbortSignal} signal
   * @returns {(error?: any) => Promise<unknown>}
   */
  retrier(what, signal) {
    let [failures, failingSince] = [0, Infinity]
    return (error) => {
      // The node reports its own outages.
      const isFailing = error && error.reason !== 'FILE_NOT_FOUND' && this.isReachable
      failingSince = isFailing ? Math.min(failingSince, performance.now()) : Infinity
      const message = `a file cannot be ${what}, and is retried: ${error?.message}`
      if (performance.now() > failingSince + REPORT_AFTER && !this.#reported.has(message)) {
        this.#reported.add(message)
        this.#host.report(error.code ?? 'RELAY', message)
      }
      return pause(backoff(RETRIES, failures++), signal, this.#wakers)
    }
  }

  /** Whether to try a request. The node knows best, as long as it runs. */
  get isReachable() {
    const { ending, status } = this.#host
    return ending.isClosing || status.phase === 'refused' || status.connected
  }

  /** @param {AbortSignal} signal */
  async reachable(signal) {
    while (!this.isReachable) await pause(Infinity, signal, this.#wakers)
  }

  /**
   * The same, but it is enough that the server has turned the node away.
   * @param {AbortSignal} signal
   */
  async answered(signal) {
    while (!this.isReachable && this.#host.admission !== null)
      await pause(Infinity, signal, this.#wakers)
  }

  /** The app may have logged in as somebody else, which the node learns only when it reconnects. */
  async #currentToken() {
    const { token } = this.#channel
    if (typeof token !== 'function') return token
    try {
      const next = await (this.#token ??= new Tokens(token).next())
      const user = this.#host.journals?.user
      if (next && user && user.compare(user.subjectOf(next)) !== 'same')
        throw new Error('it is for another user')
      return next
    } catch (/** @type {any} */ error) {
      this.#token = undefined
      const failure = outage(`\`channel.token\` did not provide a token: ${error?.message}`, error)
      throw Object.assign(failure, { isDenied: error?.status === 403 })
    }
  }

  /** @type {(id: string, seen?: Call['seen']) => URL} */
  #address(id, { epoch, resume } = {}) {
    const { room = '' } = this.#channel
    const address = apiUrl(this.#channel, `rooms/-/files/${id}`)
    for (const [name, value] of Object.entries({ name: room, epoch, resume }))
      if (value !== undefined) address.searchParams.set(name, String(value))
    return address
  }

  /**
   * Resolves with the response's body. An error has `isTemporary` if a retry may succeed, and
   * `isDenied` if the user has no access.
   * @type {(id: string, call: Call) => Promise<Uint8Array>}
   */
  async request(id, call) {
    try {
      return await this.#send(id, call)
    } catch (/** @type {any} */ error) {
      if (error?.status !== 401 && error?.status !== 403) throw error
      this.#token = undefined
      return this.#send(id, call)
    }
  }

  /** Rejects if the relay would refuse to remove a file. */
  async checkMayRemove() {
    const token = this.#host.admission?.token ?? (await this.#currentToken())
    if (token && claimsOf(token).role !== 'judge') throw onlyJudgeRemoves()
  }

  /** @type {(id: string, signal: AbortSignal) => Promise<void>} */
  async remove(id, signal) {
    for (const retry = this.retrier('removed', signal); ;) {
      try {
        await this.reachable(signal)
        const seen = { epoch: this.#host.status.term }
        return void (await this.request(id, { method: 'DELETE', seen, signal }))
      } catch (/** @type {any} */ error) {
        if (!error.isTemporary) throw error
        await retry(error)
      }
    }
  }

  /** @type {(id: string, call: Call) => Promise<Uint8Array>} */
  async #send(id, { signal, method, headers, seen, body, parts = [], patience = PATIENCE }) {
    const address = this.#address(id, seen)
    const request = new AbortController()
    const unlisten = onAbort([signal], (reason) => request.abort(reason))
    const silent = () => request.abort(outage(`${address.origin} is not responding`))
    let timer = setTimeout(silent, patience)
    try {
      const token = await orAbort(this.#currentToken(), request.signal)
      const response = await fetchApi(this.#channel, address, token, {
        method,
        headers,
        body: /** @type {BodyInit | undefined} */ (body),
        signal: request.signal,
        // The browser's cache would keep a download after a logout. For a piece, this would also
        // make Chromium repeat the CORS preflight.
        cache: method ? 'default' : 'no-store',
      })
      if (!response.ok) {
        const error = toError(response.status, await response.text(), address.origin)
        throw Object.assign(error, { isDenied: isDenial(error, token) })
      }
      if (response.status !== 206) parts.length = 0
      for (const reader = response.body?.getReader(); ;) {
        const { value } = (await reader?.read()) ?? {}
        if (!value) return joined(parts)
        parts.push(value)
        clearTimeout(timer)
        timer = setTimeout(silent, patience)
      }
    } catch (/** @type {any} */ error) {
      request.signal.throwIfAborted()
      const isOwnRoom = this.#channel === this.#host.channelOptions
      if (typeof error?.code === 'string' && !(error instanceof TypeError))
        throw isOwnRoom ? error : inOtherRoom(error, this.#channel.room)
      const hint = "does the page's Content-Security-Policy allow it in connect-src?"
      throw outage(`${address.origin} cannot be reached (${error?.message}): ${hint}`, error)
    } finally {
      clearTimeout(timer)
      unlisten()
    }
  }
}
