// The server inside Vite: starts it from the app's module, and replaces it when that changes.
import { invalid } from '../common/options.js'
import { AppServer } from './app-server.js'
import { refuse, refuseUpgrade } from './forward.js'
import { DEFAULT_PATH, routeOf } from './gateway.js'

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Socket } from 'node:net' */
/** @import { Conflux } from '../api/context.js' */
/** @import { Middleware, Server, ServerOptions } from '../types/server.js' */
/** @typedef {{ default: ServerOptions, routes?: (server: Server) => Middleware }} ServerModule */
/**
 * @typedef {object} DevTool
 * @property {() => Promise<ServerModule>} load
 * @property {import('./app-server.js').Mode} mode
 * @property {(error: Error) => void} report
 */

/** @param {ServerModule} module */
export const optionsOf = (module) => {
  const options = Object.hasOwn(module, 'default') && module.default
  if (options && typeof options === 'object' && !(options instanceof AppServer)) return options
  throw invalid("the server's module must have the options of createServer() as its default export")
}

export class DevServer {
  #conflux
  #tool
  #path = DEFAULT_PATH
  /** @type {AppServer | undefined} */ #server
  /** @type {Middleware | undefined} */ #routes
  /**
   * Starts and stops run one at a time. Requests wait for them.
   * @type {Promise<unknown>}
   */
  #turn = Promise.resolve()
  #isClosed = false

  /**
   * @param {Conflux} conflux
   * @param {DevTool} tool
   */
  constructor(conflux, tool) {
    this.#conflux = conflux
    this.#tool = tool
  }

  get isRunning() {
    return this.#server !== undefined
  }

  /**
   * Resolves with the new server's options, or with nothing after it has reported an error.
   * @param {Promise<unknown>} [saved] Resolves when the changed file can be loaded.
   */
  restart(saved) {
    const ready = Promise.all([this.#turn, saved])
    const started = ready.then(() => this.#replace()).catch(this.#tool.report)
    this.#turn = started
    return started
  }

  async close() {
    this.#isClosed = true
    await (this.#turn = this.#turn.then(() => this.#stop()))
  }

  /**
   * @param {IncomingMessage} request
   * @param {ServerResponse} response
   * @param {(error?: unknown) => void} next
   */
  async middleware(request, response, next) {
    await this.#turn
    if (this.#server?.gateway.handleRequest(request, response)) return
    if (!this.#server && routeOf(request, this.#path))
      refuse(response, 503, "the server has failed: see Vite's output")
    else if (this.#routes) await this.#routes(request, response, next)
    else next()
  }

  /**
   * Vite would answer a preflight request first, and without allowing credentials. Every preflight
   * waits for a server that is starting, because its path is not known before.
   * @type {(request: IncomingMessage, response: ServerResponse, pass: () => void) => boolean}
   */
  handleRequest(request, response, pass) {
    if (request.method !== 'OPTIONS') return false
    this.#turn
      .then(() => this.#server?.gateway.serve(request, response) || pass())
      .catch(this.#tool.report)
    return true
  }

  /** @param {IncomingMessage} request */
  isSocket(request) {
    return routeOf(request, this.#path)?.route === '/ws'
  }

  /**
   * @param {IncomingMessage} request
   * @param {Socket} socket
   * @param {Buffer} head
   */
  handleUpgrade(request, socket, head) {
    if (!this.isSocket(request)) return false
    socket.on('error', () => {})
    this.#turn.then(
      () =>
        this.#server?.gateway.handleUpgrade(request, socket, head) || refuseUpgrade(socket, 503),
    )
    return true
  }

  async #replace() {
    if (this.#isClosed) return undefined
    // If the module does not compile, the last server stays.
    const module = await this.#tool.load()
    const options = optionsOf(module)
    await this.#stop()
    this.#server = await AppServer.start(this.#conflux, options, this.#tool.mode)
    this.#path = options.path ?? DEFAULT_PATH
    this.#routes = module.routes?.(this.#server)
    return options
  }

  async #stop() {
    await this.#server?.close()
    this.#server = this.#routes = undefined
  }
}
