// The tokens with which a guest enters its room. The user gives one, or a function that asks a
// server for it. Such a function is never given up: a login server that is down for a while must
// not cost anybody their work.
import { isOutage } from '../common/address.js'
import { describe } from '../common/options.js'

/** After so long without an answer the function is asked again, in ms. */
const LONGEST_ANSWER = 60_000

/**
 * Whether a token function has failed because of the network, which says nothing about the user.
 * `fetch` throws a TypeError, or one of these names when its signal gives up.
 * @param {any} error
 */
export const isNetworkFailure = (error) =>
  error instanceof TypeError ||
  ['TimeoutError', 'AbortError'].includes(error.name) ||
  (error.isOutage ?? isOutage(error.status))

/**
 * Whether a token function has failed because the server does not let this visitor in.
 * @param {any} error
 */
export const isRefusal = (error) => error?.status === 401 || error?.status === 403

export class Tokens {
  #own
  /**
   * Ends the wait for an answer.
   * @type {ReturnType<typeof setTimeout> | undefined}
   */
  #late

  /** @param {string | (() => unknown) | undefined} own */
  constructor(own) {
    this.#own = own
  }

  /** Whether there may be another token than the last one. */
  get canChange() {
    return typeof this.#own === 'function'
  }

  /**
   * Asks for a token. Rejects if what comes is none, and with `isOutage` if nothing comes.
   * @param {Promise<string>} [requested] The answer to a request that was sent already.
   * @returns {Promise<string | undefined>}
   */
  async next(requested) {
    this.end()
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer
    const late = new Promise((_, reject) => {
      const error = new Error('the request for a token timed out after a minute')
      this.#late = timer = setTimeout(
        () => reject(Object.assign(error, { isOutage: true })),
        LONGEST_ANSWER,
      )
    })
    try {
      const answer = await Promise.race([
        requested ?? /** @type {() => unknown} */ (this.#own)(),
        late,
      ])
      // A relay that checks no tokens needs none.
      const token = answer === '' || answer === null ? undefined : answer
      // A page of the login server, say, or a line break at the end.
      if (token !== undefined && (typeof token !== 'string' || !/^[!-~]+$/.test(token)))
        throw new Error(`it returned ${describe(token)}`)
      return token
    } finally {
      clearTimeout(timer)
    }
  }

  /** Nobody waits for an answer any more: a process may end. */
  end() {
    clearTimeout(this.#late)
  }
}
