// Explains an outage of a WebSocket connection.
import { faultOf, httpUrl } from '../common/relay-http.js'

/** How long a server has to say why it lets nobody in, in ms. */
const LONGEST_ANSWER = 5_000

/**
 * Asks a server why it opens no WebSocket, which pages cannot see. A relay or a room server
 * answers a plain request with the reason.
 * @param {string} address
 */
export const askWhy = async (address) => {
  const signal = AbortSignal.timeout(LONGEST_ANSWER)
  /** @param {RequestMode} mode */
  const ask = async (mode) =>
    fetch(httpUrl(address), { mode, credentials: 'omit', cache: 'no-store', signal })
  try {
    const answer = await ask('cors')
    const text = await answer.text()
    const [, why] = /^conflux(?:-relay)?: (.*)/.exec(text) ?? []
    if (why)
      return answer.ok
        ? `the relay responds, but WebSocket connections fail: does its proxy forward WebSocket upgrades?`
        : why
    return `the server responds with status ${answer.status}: is it the relay, or a proxy or a login page in front of it?`
  } catch (/** @type {any} */ error) {
    if (error.cause) return faultOf(error)
    // Other servers do not let a page read their answer.
    const isThere = await ask('no-cors').then(
      () => true,
      () => false,
    )
    return isThere
      ? 'a server responds, but this page cannot read the response: check that the URL and its path point to the relay'
      : 'no server responds at that URL, or the Content-Security-Policy blocks the request'
  }
}
