// A document asks for its token as the page starts, which may be during the app's own login request.
// A session middleware would answer both with a cookie, and the later one would replace the login's.
import { WITHOUT_COOKIE } from '../common/address.js'

/** @import { IncomingMessage, ServerResponse } from 'node:http' */

/**
 * Keeps a response from setting cookies. If one of them was new, the status tells the page to ask
 * again, because the token may depend on it. Call this before any middleware runs.
 * @type {(request: IncomingMessage, response: ServerResponse) => void}
 */
export const withholdCookies = (request, response) => {
  const sent = request.headers.cookie?.split(/;\s*/) ?? []
  const { writeHead } = response
  /** @type {(status: number, ...rest: any[]) => ServerResponse} */
  response.writeHead = (status, ...rest) => {
    // Fastify passes its headers here, and Express has set them.
    const given = typeof rest.at(-1) === 'object' ? rest.pop() : {}
    for (const [name, value] of Object.entries(given ?? {})) response.setHeader(name, value)
    const cookies = [response.getHeader('set-cookie') ?? []].flat()
    const isNew = cookies.some((cookie) => !sent.includes(`${cookie}`.split(';')[0]))
    response.removeHeader('set-cookie')
    return writeHead.call(response, status === 200 && isNew ? WITHOUT_COOKIE : status)
  }
}
