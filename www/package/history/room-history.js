// Reads a room's history from its relay's HTTP API.
import { fail } from '../common/errors.js'
import { apiUrl, fetchApi } from '../common/relay-http.js'

/** @import { SavedState } from './replay.js' */

/** How long the relay may take for a request, in ms. */
const TIMEOUT = 60_000

export class RoomHistory {
  #channel
  #isConnected
  /** @type {Promise<unknown> | undefined} */
  #token

  /**
   * @param {{ url: string, room: string, token?: unknown }} channel The node's option.
   * @param {() => boolean} isConnected Whether the node is.
   */
  constructor(channel, isConnected) {
    this.#isConnected = isConnected
    this.#channel = channel
  }

  /**
   * Resolves with the body, or with `undefined` for a state that is gone or that the relay does not
   * take.
   * @type {(
   *   path: string,
   *   query: Record<string, unknown>,
   *   method?: string,
   *   body?: string,
   * ) => Promise<string | undefined>}
   */
  async #request(path, query, method = 'get', body = undefined) {
    const { room, token } = this.#channel
    const address = apiUrl(this.#channel, `rooms/-/history${path}`)
    const numbers = Object.entries(query)
      .filter(([, value]) => Number.isFinite(value))
      .map(([name, value]) => [name, String(Math.max(0, Number(value)))])
    address.search = String(new URLSearchParams([['name', room], ...numbers]))
    const send = async () => {
      const bearer = await (this.#token ??= Promise.resolve(
        typeof token === 'function' ? token() : token,
      ))
      const response = await fetchApi(this.#channel, address, bearer, {
        method,
        body,
        signal: AbortSignal.timeout(TIMEOUT),
      })
      if (response.status === 401) this.#token = undefined
      return { status: response.status, text: await response.text() }
    }
    const { status, text } = await send()
      .then((answer) => (answer.status === 401 ? send() : answer))
      .catch((cause) => {
        this.#token = undefined
        // Only a request that fails beside a working socket points to the app's set-up.
        const why = this.#isConnected()
          ? `the history cannot be fetched from ${address.origin}: ${cause?.message}. Does its proxy forward /api, and does the page's Content-Security-Policy allow that origin in connect-src?`
          : 'The history needs a connection.'
        throw Object.assign(fail('RELAY', why), { cause })
      })
    if (status === 200) return text
    const { code, message } = text.startsWith('{"error"')
      ? JSON.parse(text).error
      : { code: 'RELAY', message: `${address.origin} responded with ${status}` }
    if (path === '/state' && [404, 405, 413].includes(status)) return undefined
    // `createServer` does not forward this request for a page.
    if (status === 405 && method === 'delete')
      throw fail('FORBIDDEN', 'a page cannot delete history: call forget() on your server')
    throw status === 404
      ? fail(
          'UNSUPPORTED',
          'this relay keeps no history: upgrade it, and start it with --history DAYS',
        )
      : fail(code, message)
  }

  /** @param {number} [time] */
  async outline(time) {
    return JSON.parse(String(await this.#request('', { time })))
  }

  /** @param {{ after?: number, before?: number, limit: number }} window */
  async actions(window) {
    return JSON.parse(String(await this.#request('/actions', window)))
  }

  /** @param {number} index */
  state(index) {
    return this.#request('/state', { index })
  }

  /**
   * Saves the state of the oldest moment that stays, which the relay cannot compute.
   * @param {number} before
   * @param {SavedState | undefined} kept
   */
  async forget(before, kept) {
    if (kept) await this.#request('/state', { index: kept.index }, 'put', kept.json)
    await this.#request('', { before }, 'delete')
    const [{ states }, [next]] = [await this.outline(), await this.actions({ after: 0, limit: 1 })]
    if (next && next.index < (states[0]?.index ?? Infinity))
      console.warn(
        'conflux: forget() could not save the state at the cut, so the oldest remaining moments cannot be shown: see range()',
      )
  }
}
