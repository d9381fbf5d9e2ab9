// The routes of `createServer` on the app's port: tokens, the room socket, files, reading a history,
// private views, a health check, and on request those of `connectServer`. The relay's other routes
// are not reachable from here.
import { fail } from '../common/errors.js'
import { TOKEN_HEADER } from '../common/relay-http.js'
import { VIEW_ROUTE } from '../common/viewer.js'
import { withholdCookies } from './early-request.js'
import { firstViewBody } from './first-view-body.js'
import {
  TEXT,
  authorizationOf,
  bearerClaims,
  forwardRequest,
  forwardUpgrade,
  refuse,
  refuseUpgrade,
} from './forward.js'
import { startOver } from './start-over-route.js'
import { NOT_SERVED, answerToken } from './token-route.js'

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Socket } from 'node:net' */
/** @import { TokenSettings } from './token-route.js' */
/**
 * @typedef {object} GatewaySettings
 * @property {string} path
 * @property {string[]} allowOrigins
 * @property {(request: IncomingMessage) => boolean} [isOwnPage] Allows more origins.
 * @property {boolean} [allowBackend]
 * @property {(route: string) => URL} locate The HTTP URL of one of the relay's routes.
 * @property {Parameters<typeof firstViewBody>[0]} fetch
 * @property {(room: string) => number} versionOf The version of the app that serves a room.
 * @property {(request: import('./view-route.js').ViewRequest) => Promise<Response>} view
 */
/** @typedef {{ route: string, query: URLSearchParams }} Found */
/**
 * A framework's own request, and its way to respond.
 * @typedef {{ request: unknown, send(status: number, body: string | Buffer): void }} Framework
 */

export const DEFAULT_PATH = '/conflux'
const HISTORY = '/api/rooms/-/history'
const VIEW = `/api/${VIEW_ROUTE}`
export const REVOCATIONS = '/api/revocations'
const START_OVER = '/start-over'
/** These ask `authorize`, so the app's middleware runs first. */
const USER_ROUTES = ['/token', START_OVER]
const FILES = '/api/rooms/-/files'
const FILE = /^\/api\/rooms\/-\/files\/[0-9a-f]{64}$/
/** The methods of each other route. */
const ROUTES = new Map([
  ['/token', ['POST']],
  [START_OVER, ['POST']],
  ['/ws', ['GET']],
  ['/readyz', ['GET', 'HEAD']],
  [VIEW, ['POST']],
  [`${FILES}/states`, ['POST']],
  [HISTORY, ['GET']],
  [`${HISTORY}/actions`, ['GET']],
  [`${HISTORY}/state`, ['GET']],
])
const BACKEND_ROUTES = new Map([
  [REVOCATIONS, ['POST']],
  ['/api/rooms/-', ['DELETE']],
  ['/api/rooms/-/state', ['GET']],
  ['/api/rooms/-/perform', ['POST']],
  [FILES, ['GET']],
  [`${FILES}/cleanup`, ['POST']],
])

/** @param {string} route */
const methodsOf = (route) =>
  FILE.test(route) ? ['GET', 'PUT', 'DELETE'] : (ROUTES.get(route) ?? BACKEND_ROUTES.get(route))

/**
 * The route and the query of a request for a gateway at this path, or nothing for any other.
 * @param {IncomingMessage} request
 * @param {string} path
 */
export const routeOf = (request, path) => {
  // Express shortens `url` by the path at which a middleware is mounted.
  const url = [request.url, Reflect.get(request, 'originalUrl')].find((it) => it?.startsWith(path))
  if (!url) return undefined
  const [route, query] = url.slice(path.length).split(/\?(.*)/s)
  return methodsOf(route) ? { route, query: new URLSearchParams(query) } : undefined
}

/**
 * Browsers say where a request comes from. Other clients have no cookies but their own.
 * @param {IncomingMessage} request
 */
const isSameOrigin = ({ headers }) => {
  const { origin, host = headers[':authority'], 'sec-fetch-site': site } = headers
  // This one also works behind a proxy that changes `Host`, but only HTTPS pages send it.
  if (site) return site === 'same-origin'
  return origin === undefined || (URL.canParse(origin) && new URL(origin).host === host)
}

/** @param {IncomingMessage} request */
const acceptsGzip = ({ headers }) => /\bgzip\b/.test(`${headers['accept-encoding']}`)

export class Gateway {
  #settings
  /** @type {Set<Socket>} */
  #sockets = new Set()
  #isOpen = true
  /** How often `revokeAccess` has been called, in this process or through this gateway. */
  revocations = 0
  /** The app passes token requests to `serve`, after its own middleware. */
  isMounted = false

  /** @param {GatewaySettings & TokenSettings} settings */
  constructor(settings) {
    this.#settings = settings
  }

  /**
   * Gets each request before the app does. Returns whether it has taken it.
   * @type {(request: IncomingMessage, response: ServerResponse) => boolean}
   */
  handleRequest(request, response) {
    const found = this.#find(request)
    if (found?.route === '/token' && found.query.has('early')) withholdCookies(request, response)
    // With the CORS headers set here, a page on another origin can also read a middleware's 401.
    if (this.isMounted && found && USER_ROUTES.includes(found.route))
      return !this.#admit(request, response, found)
    return Boolean(found) && this.serve(request, response)
  }

  /**
   * Returns whether the request is for one of these routes.
   * @type {(request: IncomingMessage, response: ServerResponse, framework?: Framework) => boolean}
   */
  serve(request, response, framework) {
    const found = this.#find(request)
    if (!found || !this.#admit(request, response, found)) return Boolean(found)
    if (USER_ROUTES.includes(found.route)) this.#answerUser(request, response, found, framework)
    else if (found.route === VIEW) this.#sendView(request, response, found)
    else forwardRequest(this.#target(found), request, response)
    return true
  }

  /** @param {IncomingMessage} request */
  isSocket(request) {
    return this.#find(request)?.route === '/ws'
  }

  /**
   * Returns whether the request is for the room socket. Any origin may open it, because cookies
   * count for nothing there.
   * @param {IncomingMessage} request
   * @param {Socket} socket
   * @param {Buffer} head
   */
  handleUpgrade(request, socket, head) {
    const found = this.#find(request)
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

  /** @param {IncomingMessage} request */
  #find(request) {
    const { path, allowBackend, allowsDevUsers } = this.#settings
    const found = routeOf(request, path)
    if (found?.route === START_OVER && !allowsDevUsers) return undefined
    return found && BACKEND_ROUTES.has(found.route) && !allowBackend ? undefined : found
  }

  /** @param {Found} found */
  #target({ route, query }) {
    const target = this.#settings.locate(route)
    // The socket's other parameters are for cluster nodes and services.
    const passed = [...query].filter(([name]) => route !== '/ws' || name === 'room')
    for (const [name, value] of passed) target.searchParams.append(name, value)
    return target
  }

  /**
   * Sets the headers of every response. Returns `false` if it has answered the request.
   * @type {(request: IncomingMessage, response: ServerResponse, found: Found) => boolean}
   */
  #admit(request, response, { route, query }) {
    const { origin = '', 'access-control-request-headers': wanted = '' } = request.headers
    const methods = methodsOf(route) ?? []
    /** @type {(status: number, why: string) => false} */
    const deny = (status, why) => {
      refuse(response, status, why)
      return false
    }
    response.setHeader('cache-control', 'no-store')
    response.setHeader('x-content-type-options', 'nosniff')
    if (this.#settings.allowOrigins.includes(origin) || this.#settings.isOwnPage?.(request)) {
      response.setHeader('access-control-allow-origin', origin)
      response.setHeader('access-control-allow-credentials', 'true')
      if (request.method === 'OPTIONS') {
        const allowed = {
          'access-control-allow-headers': wanted,
          'access-control-allow-methods': methods.join(', '),
          'access-control-max-age': '600',
        }
        response.writeHead(204, allowed).end()
        return false
      }
    } else if (!isSameOrigin(request)) {
      // A page of another origin asks at the socket's address why it cannot connect.
      if (route === '/ws') response.setHeader('access-control-allow-origin', '*')
      return deny(403, 'this origin is not allowed: add it to `allowOrigins`')
    }
    if (!methods.includes(request.method ?? ''))
      return deny(405, `this route supports only ${methods.join(', ')}`)
    if (!this.#isOpen) return deny(503, 'the server is shutting down')
    if (!BACKEND_ROUTES.has(route)) return true
    const claims = bearerClaims(authorizationOf(request))
    if (claims?.role !== 'judge') return deny(403, "this route needs a server's token")
    // A revocation names its rooms in the body, and the relay keeps them within the token's.
    const room = route === REVOCATIONS ? claims.room : query.get('name')
    if (typeof room !== 'string' || !this.#settings.serves(room)) return deny(404, NOT_SERVED)
    if (route === REVOCATIONS) this.revocations++
    return true
  }

  /** @type {(request: IncomingMessage, response: ServerResponse, found: Found) => Promise<void>} */
  async #sendView(request, response, { query }) {
    const gone = new AbortController()
    response.on('close', () => gone.abort())
    try {
      const authorization = authorizationOf(request)
      const answer = await this.#settings.view({ authorization, query, signal: gone.signal })
      const body = await answer.text()
      response.writeHead(answer.status, { 'content-type': 'application/json' }).end(body)
    } catch {
      refuse(response, 502, 'the relay is not responding')
    }
  }

  /** @type {(request: IncomingMessage, response: ServerResponse, found: Found, framework?: Framework) => Promise<void>} */
  async #answerUser(request, response, { route, query }, framework) {
    response.setHeader(TOKEN_HEADER, 'accepted')
    const forApp = framework?.request ?? request
    const room = query.get(route === START_OVER ? 'name' : 'room') ?? ''
    const asked = { forApp, room, devUser: query.get('user'), revocations: () => this.revocations }
    const answer = route === START_OVER ? startOver : answerToken
    const [status, text] = await answer(this.#settings, asked)
    const [version, startsJudge] = [Number(query.get('firstView')), query.get('start') !== 'false']
    const page = { token: text, room, version, startsJudge }
    // A room that the server has yet to migrate still has an outdated page's version.
    const isCurrent = status === 200 && version === this.#settings.versionOf(room)
    const wantsView = isCurrent && acceptsGzip(request)
    const withView = wantsView && (await firstViewBody(this.#settings.fetch, page))
    const body = withView || (status < 300 ? text : `conflux: ${text}\n`)
    try {
      if (withView) response.setHeader('content-encoding', 'gzip')
      if (framework) framework.send(status, body)
      else response.writeHead(status, { 'content-type': TEXT }).end(body)
    } catch (/** @type {any} */ cause) {
      // A middleware has responded already, or its hook for the headers has thrown.
      const error = fail('HOOK_FAILED', `the token cannot be sent: ${cause?.message}`)
      this.#settings.report(Object.assign(error, { cause }), room)
      if (!response.writableEnded) response.destroy()
    }
  }
}
