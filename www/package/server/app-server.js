// `createServer`: a relay, a service for each kind of room, and a gateway on the app's port.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import path from 'node:path'
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'
import { httpUrl } from '../common/relay-http.js'
import { VIEW_ROUTE } from '../common/viewer.js'
import { OWN_OPTIONS, covers, readOptions } from './app-options.js'
import { toAppState, versionOf } from './app-state.js'
import { attach } from './attach.js'
import { ChildRelay, relayError, storeKey } from './child-relay.js'
import { CALLS, createClient } from './client.js'
import { checkOtherMode } from './data-folder.js'
import { Gateway, REVOCATIONS } from './gateway.js'
import { fetchDirectly, socketClassFor } from './loopback.js'
import { forExpress, forFastify } from './mount.js'
import { reporter, throttle } from './reporting.js'
import { lendRoots } from './roots.js'
import { developmentKey, usesDatabase } from './seal-keys.js'
import { Service } from './service.js'
import { readSettings } from './settings.js'
import { signerFor } from './sign.js'
import { Streams } from './streams.js'
import { answerView } from './view-route.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { Server, ServerOptions, SigningKey } from '../types/server.js' */
/** @import { ServeOptions } from './settings.js' */
/** @import { ViewRequest } from './view-route.js' */
/**
 * What only a development tool sets.
 * @typedef {object} Mode
 * @property {boolean} [allowsDevUsers]
 * @property {(request: http.IncomingMessage) => boolean} [isOwnPage]
 * @property {string} [project] The app's folder, if it is not the current one.
 */

const CALLER = { name: 'createServer', options: [...OWN_OPTIONS, 'view'] }
const SERVICE_CLAIMS = {
  sub: 'conflux-service',
  role: 'judge',
  roomPrefix: '',
  claims: { history: true },
}

/** @param {Conflux} conflux */
const packagedRelay = (conflux) => {
  try {
    return Reflect.get(conflux, Symbol.for('conflux.platform')).require('conflux-relay')
  } catch (cause) {
    const message = 'createServer() needs the npm package conflux-relay: npm install conflux-relay'
    throw Object.assign(fail('MISSING_PEER', message), { cause })
  }
}

/** @implements {Server} */
export class AppServer {
  #options
  #caller
  /**
   * The app's folder, if the data folder is its default one.
   * @type {string | undefined}
   */
  #project
  /** @type {SigningKey | (() => SigningKey) | undefined} */ #key
  /** @type {ReturnType<typeof signerFor> | undefined} */ #signer
  /** @type {ChildRelay | undefined} */ #relay
  /** @type {Streams | undefined} */ #streams
  /** @type {Service[]} */ #services = []
  /**
   * The HTTP servers that `listen` has created.
   * @type {http.Server[]}
   */
  #listeners = []
  /** @type {Promise<void> | undefined} */ #closing
  /** @type {Promise<void> | undefined} */ #started
  /** Unlike `#closing`, this is set only after the last hooks have run. */
  #isClosed = false

  /**
   * @param {Conflux} conflux
   * @param {ServerOptions} options
   * @param {Mode} [mode]
   */
  static async start(conflux, options, mode = {}) {
    const server = new AppServer(options, mode)
    /** @type {() => void} */
    let onWait = () => {}
    const waiting = new Promise((resolve) => {
      if (options.waitForData) onWait = () => resolve(undefined)
    })
    server.#started = server.#start(conflux, onWait)
    try {
      await Promise.race([server.#started, waiting.then(() => server.#checkServices(conflux))])
    } catch (error) {
      await server.close()
      throw error
    }
    // The wait for the data folder can still fail.
    server.#started.catch((error) => {
      if (!server.#closing) reporter(options.onError)(error)
      return server.close()
    })
    return server
  }

  /**
   * @param {ServerOptions} given
   * @param {Mode} mode
   */
  constructor(given, { allowsDevUsers = false, isOwnPage, project = process.cwd() }) {
    const options = (this.#options = readOptions(given, project))
    if (given.data === undefined) this.#project = project
    this.#key = options.key
    this.#caller = { ...CALLER, developmentKey: developmentKey(options) }
    const report = throttle(reporter(options.onError))
    /** @param {string} room */
    const serviceOf = (room) => options.services.find(({ rooms }) => covers(rooms, room))
    /** @param {string} room */
    const serves = (room) => room !== '' && serviceOf(room) !== undefined
    const views = { ...this.#caller, serviceOf, report, fetch: this.fetch.bind(this) }
    /** @param {ViewRequest} request */
    const view = (request) => answerView(views, request)
    const client = createClient({
      serves,
      fetch: (route, init) => {
        if (this.#isClosed) throw fail('CLOSED', 'the server is closed')
        const [path, query] = route.split('?')
        if (path === REVOCATIONS) this.gateway.revocations++
        if (path !== `/api/${VIEW_ROUTE}`) return this.fetch(route, init)
        const { authorization } = Object(init.headers)
        return view({ authorization, query: new URLSearchParams(query), signal: init.signal })
      },
      sign: (claims, issuedAt) => this.#sign(claims, issuedAt),
      profile: (user, room) => options.profile?.(user, room),
      toState: (json, room) => toAppState(json, serviceOf(room) ?? {}),
    })
    this.token = client.token
    this.read = client.read
    this.perform = client.perform
    this.listFiles = client.listFiles
    this.removeUnusedFiles = client.removeUnusedFiles
    Reflect.set(this, CALLS, client[CALLS])
    this.gateway = new Gateway({
      ...options,
      allowsDevUsers,
      isOwnPage,
      serves,
      sign: client[CALLS].token,
      locate: (route) => this.#locate(route),
      fetch: views.fetch,
      versionOf: (room) => versionOf(serviceOf(room) ?? {}),
      view,
      report,
    })
  }

  /** @param {unknown} server */
  attach(server) {
    if (!(server instanceof net.Server)) {
      const expected =
        "an HTTP server, such as the result of Express's `app.listen()` or Fastify's `app.server`"
      throw badArgument('attach', expected, server)
    }
    attach(server, this.gateway)
  }

  express() {
    return forExpress(this.gateway)
  }

  fastify() {
    return forFastify(this.gateway, this.#options.path)
  }

  /** @param {number} port */
  async listen(port, host = '127.0.0.1') {
    const server = http.createServer(
      (request, response) => this.gateway.serve(request, response) || response.writeHead(404).end(),
    )
    this.attach(server)
    await once(server.listen(port, host), 'listening')
    this.#listeners.push(server)
    return server
  }

  /**
   * @param {string} route
   * @param {RequestInit} [init]
   */
  async fetch(route, init) {
    if (typeof route !== 'string' || !route.startsWith('/'))
      throw badArgument('fetch', 'a path of the HTTP API, such as "/api/rooms"', route)
    const headers = new Headers(init?.headers)
    if (!headers.has('authorization'))
      headers.set('authorization', `Bearer ${this.#sign(SERVICE_CLAIMS)}`)
    return (this.#relay ? fetchDirectly : fetch)(this.#locate(route), { ...init, headers })
  }

  async saveRooms() {
    await this.#started
    const all = await Promise.all(this.#services.map((service) => service.saveRooms()))
    return { saved: all.flatMap((it) => it.saved), skipped: all.flatMap((it) => it.skipped) }
  }

  close() {
    return (this.#closing ??= this.#shutDown())
  }

  async #shutDown() {
    this.gateway.close()
    for (const server of this.#listeners) server.close().closeAllConnections()
    await Promise.all(this.#services.map((service) => service.close()))
    this.#streams?.close()
    this.#isClosed = true
    await this.#relay?.stop()
  }

  /** @type {(conflux: Conflux, onWait: () => void) => Promise<void>} */
  async #start(conflux, onWait) {
    if (this.#options.url === undefined) await this.#startRelay(conflux, onWait)
    if (this.#closing) return
    const token = () => this.#sign(SERVICE_CLAIMS)
    const streams = (this.#streams = new Streams({ ...this.#connection(), token }))
    for (const options of this.#serviceOptions())
      this.#services.push(new Service(conflux, options, { ...this.#caller, streams }))
    await Promise.all(this.#services.map((service) => service.ready))
  }

  /**
   * A bad option must fail the deployment while the old server is still running.
   * @param {Conflux} conflux
   */
  #checkServices(conflux) {
    for (const options of this.#serviceOptions()) readSettings(conflux, options, this.#caller)
  }

  /** @type {(conflux: Conflux, onWait: () => void) => Promise<void>} */
  async #startRelay(conflux, onWait) {
    const { relayArgs, database, bus, onError, key } = this.#options
    const data = path.resolve(this.#options.data)
    const program = process.env.CONFLUX_RELAY || packagedRelay(conflux).program()
    if (this.#project && !usesDatabase(this.#options)) checkOtherMode(this.#project, program)
    const keyFile = storeKey(data, /** @type {string | Uint8Array | undefined} */ (key))
    this.#key = readFileSync(keyFile)
    // Other users of the machine can read a process's arguments, and these have passwords.
    const env = {
      ...process.env,
      ...lendRoots(data),
      ...(database && { CONFLUX_DATABASE: database }),
      ...(bus && { CONFLUX_BUS: bus }),
    }
    const relay = new ChildRelay({
      program,
      data,
      keyFile,
      args: relayArgs,
      onWait,
      env,
      report: reporter(onError),
    })
    this.#relay = relay
    await relay.start()
    // This opens the storage, which may be locked or unreachable.
    const answer = await this.fetch('/api/rooms?limit=1').catch(async ({ cause }) => {
      // Usually the relay is exiting, and prints why.
      await relay.stop()
      const exit = await relay.exited
      throw Object.assign(fail('RELAY', `${exit.message} (it did not answer: ${cause})`), { cause })
    })
    const { error } = await answer.json()
    if (error) throw relayError(`the relay cannot open its rooms: ${error.message}`)
    relay.keepRunning()
  }

  #connection() {
    const relay = this.#relay
    const WebSocket = socketClassFor(relay, this.#options.WebSocket)
    return { url: /** @type {string} */ (relay?.url ?? this.#options.url), WebSocket }
  }

  #serviceOptions() {
    const common = { ...this.#connection(), key: this.#key }
    return this.#options.services.map((own) => /** @type {ServeOptions} */ ({ ...own, ...common }))
  }

  /**
   * @param {object} claims
   * @param {number} [issuedAt]
   */
  #sign(claims, issuedAt) {
    this.#signer ??= signerFor({ ...this.#options, key: this.#key })
    return this.#signer(claims, issuedAt)
  }

  /**
   * The HTTP URL of one of the relay's routes. A proxy may have put it below a path.
   * @param {string} route
   */
  #locate(route) {
    const socket = httpUrl(this.#relay?.url ?? this.#options.url)
    return new URL(route === '/ws' ? socket : `.${route}`, socket)
  }
}
