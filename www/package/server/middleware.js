// Runs the option `middleware`. It gets Node's own request, without what Express adds to it.

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Middleware } from '../types/server.js' */

/**
 * Without Express's `trust proxy`, a session library takes a request from an HTTPS proxy for plain
 * HTTP, and renews its cookie without `Secure`.
 * @type {(request: IncomingMessage, response: ServerResponse) => void}
 */
const keepCookiesSecure = ({ headers }, response) => {
  if (!/^https\b/i.test(String(headers['x-forwarded-proto']))) return
  const { writeHead } = response
  // Those libraries set their cookies in wrappers of `writeHead`, which run before this one.
  response.writeHead = (/** @type {any[]} */ ...args) => {
    const cookies = [response.getHeader('set-cookie') ?? []].flat().map(String)
    const secured = cookies.map((it) => (/;\s*secure\s*(;|$)/i.test(it) ? it : `${it}; Secure`))
    if (secured.length > 0) response.setHeader('set-cookie', secured)
    return Reflect.apply(writeHead, response, args)
  }
}

/**
 * Resolves with 401 or 403 if a step has failed with that status. Never settles if a step responds.
 * @type {(steps: Middleware[], request: IncomingMessage, response: ServerResponse) => Promise<401 | 403 | undefined>}
 */
export const runMiddleware = async (steps, request, response) => {
  if (steps.length > 0) keepCookiesSecure(request, response)
  try {
    for (const step of steps) {
      await new Promise((resolve, reject) => {
        /** @param {unknown} [error] */
        const next = (error) => (error ? reject(error) : resolve(undefined))
        Promise.resolve(step(request, response, next)).catch(reject)
      })
    }
    return undefined
  } catch (/** @type {any} */ error) {
    const status = error?.status ?? error?.statusCode
    if (status === 401 || status === 403) return status
    throw error
  }
}
