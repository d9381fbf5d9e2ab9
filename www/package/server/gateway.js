// The routes of `createServer` on the app's port: tokens, the room socket, files and reading a history.
// The relay's other routes are not reachable from here.
import { fail } from '../common/errors.js'
import { describe } from '../common/options.js'
import { forwardRequest, forwardUpgrade, refuse, refuseUpgrade } from './forward.js'

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Socket } from 'node:net' */
/** @import { Authorize, Middleware } from '../types/server.js' */
/** @import { Report } from './reporting.js' */
/**
 * @typedef {object} GatewaySettings
 * @property {string} path
 * @property {Authorize} authorize
 * @property {Middleware[]} middleware
 * @property {string[]} allowOrigins
 * @property {boolean} allowsDevUsers
 * @property {(room: string) => boolean} serves
 * @property {(user: any, room: string) => Promise<string>} sign
 * @property {(route: string) => URL} locate The HTTP URL of one of the relay's routes.
 * @property {Report} report
 */

export const DEFAULT_PATH = '/conflux'
const HISTORY = '/api/rooms/-/history'
const FILE = /^\/api\/rooms\/-\/files\/[0-9a-f]{64}$/
/** The methods of each other route. */
const ROUTES = new Map([
  ['/token', ['POST']],
  ['/ws', ['GET']],
  [HISTORY, ['GET']],
  [`${HISTORY}/actions`, ['GET']],
  [`${HISTORY}/state`, ['GET']],
])

/** @param {string} route */
const methodsOf = (route) => (FILE.test(route) ? ['GET', 'PUT', 'DELETE'] : ROUTES.get(route))

/**
 * The route and the query of a request for a gateway at this path, or nothing for any other.
 * @param {IncomingMessage} request
 * @param {string} path
 */
export const routeOf = ({ url = '' }, path) => {
  if (!url.startsWith(path)) return undefined
  const [route, query] = url.slice(path.length).split(/\?(.*)/s)
  return methodsOf(route) ? { route, query: new URLSearchParams(query) } : undefined
}

/**
 * Browsers say where a request comes from. Other clients have no cookies but their own.
 * @param {IncomingMessage} request
 */
export const isSameOrigin = ({ headers }) => {
  const { origin, host = headers[':authority'], 'sec-fetch-site': site } = headers
  // This one also works behind a proxy that changes `Host`, but only HTTPS pages send it.
  if (site) return site === 'same-origin'
  return origin === undefined || (URL.canParse(origin) && new URL(origin).host === host)
}

export class Gateway {
  #settings
  /** @type {Set<Socket>} */
  #sockets = new Set()
  #isOpen = true

  /** @param {GatewaySettings} settings */
  constructor(settings) {
    this.#settings = settings
  }

  /**
   * Returns whether the request is for one of these routes.
   * @param {IncomingMessage} request
   * @param {ServerResponse} response
   */
  handleRequest(request, response) {
    const found = routeOf(request, this.#settings.path)
    if (found) this.#respond(request, response, found)
    return Boolean(found)
  }

  /**
   * Returns whether the request is for the room socket. Any origin may open it, because cookies
   * count for nothing there.
   * @param {IncomingMessage} request
   * @param {Socket} socket
   * @param {Buffer} head
   */
  handleUpgrade(request, socket, head) {
    const found = routeOf(request, this.#settings.path)
    if (found?.route !== '/ws') return false
    if (socket.destroyed) return true
    this.#sockets.add(socket)
    socket.on('error', () => {}).on('close', () => this.#sockets.delete(socket))
    if (this.#isOpen) forwardUpgrade(this.#target(found), request, socket, head)
    else refuseUpgrade(socket, 503)
    return true
  }

  /** Pages reconnect, and treat the answers from now on as an outage. */
  close() {
    this.#isOpen = false
    for (const socket of this.#sockets) socket.destroy()
  }

  /** @param {{ route: string, query: URLSearchParams }} found */
  #target({ route, query }) {
    const target = this.#settings.locate(route)
    // The socket's other parameters are for cluster nodes and services.
    const passed = [...query].filter(([name]) => route !== '/ws' || name === 'room')
    for (const [name, value] of passed) target.searchParams.append(name, value)
    return target
  }

  /**
   * @param {IncomingMessage} request
   * @param {ServerResponse} response
   * @param {{ route: string, query: URLSearchParams }} found
   */
  #respond(request, response, found) {
    const { origin = '', 'access-control-request-headers': wanted = '' } = request.headers
    const methods = methodsOf(found.route) ?? []
    response.setHeader('cache-control', 'no-store')
    response.setHeader('x-content-type-options', 'nosniff')
    if (this.#settings.allowOrigins.includes(origin)) {
      response.setHeader('access-control-allow-origin', origin)
      response.setHeader('access-control-allow-credentials', 'true')
      const allowed = {
        'access-control-allow-headers': wanted,
        'access-control-allow-methods': methods.join(', '),
        'access-control-max-age': '600',
      }
      if (request.method === 'OPTIONS') return void response.writeHead(204, allowed).end()
    } else if (!isSameOrigin(request)) {
      // A page of another origin asks at the socket's address why it cannot connect.
      if (found.route === '/ws') response.setHeader('access-control-allow-origin', '*')
      return refuse(response, 403, 'this origin is not allowed: add it to `allowOrigins`')
    }
    if (!methods.includes(request.method ?? ''))
      return refuse(response, 405, `this route supports only ${methods.join(', ')}`)
    if (!this.#isOpen) return refuse(response, 503, 'the server is shutting down')
    if (found.route !== '/token') return forwardRequest(this.#target(found), request, response)
    const room = found.query.get('room') ?? ''
    return void this.#sendToken(request, response, room, found.query.get('user')).catch((cause) => {
      const why = cause instanceof Error ? cause.message : describe(cause)
      const error = fail('HOOK_FAILED', `\`authorize\` failed: ${why}`)
      this.#settings.report(Object.assign(error, { cause }), room)
      refuse(response, 500, "`authorize` failed: see the server's log")
    })
  }

  /**
   * @param {IncomingMessage} request
   * @param {ServerResponse} response
   * @param {string} room
   * @param {string | null} devUser
   */
  async #sendToken(request, response, room, devUser) {
    const { authorize, middleware, allowsDevUsers, serves, sign } = this.#settings
    if (devUser !== null && !allowsDevUsers)
      return refuse(response, 403, 'development users work only under `vite dev`')
    if (!serves(room)) return refuse(response, 404, 'this room is not in the option `rooms`')
    for (const step of middleware) {
      await new Promise((resolve, reject) => {
        /** @param {unknown} [error] */
        const next = (error) => (error ? reject(error) : resolve(undefined))
        Promise.resolve(step(request, response, next)).catch(reject)
      })
    }
    const user = await authorize(request, room, devUser || undefined)
    if (!user || (!user.sub && user.sub !== 0)) return refuse(response, 401, 'log in first')
    if (!user.role) return refuse(response, 403, 'this user has no access to this room')
    // A page with the role `judge` could replace the state.
    if (!['read', 'write'].includes(user.role))
      throw new Error(`\`role\` must be "read" or "write", and is ${describe(user.role)}`)
    const token = await sign(user, room)
    return void response.writeHead(200, { 'content-type': 'text/plain' }).end(token)
  }
}
