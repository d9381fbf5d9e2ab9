// The HTTP server of the command `conflux`: the gateway, and behind it the module's own routes.
import { once } from 'node:events'
import http from 'node:http'
import net from 'node:net'
import { inspect } from 'node:util'
import finalhandler from 'finalhandler'
import { invalid } from '../common/options.js'
import { AppServer } from './app-server.js'
import { attach } from './attach.js'
import { checkOutside } from './data-folder.js'
import { optionsOf } from './dev-server.js'
import { refuse } from './forward.js'
import { DEFAULT_PATH } from './gateway.js'
import { reporter, throttle } from './reporting.js'

/** @import { IncomingMessage } from 'node:http' */
/** @import { Conflux } from '../api/context.js' */

/** The folders that frameworks publish. */
const PUBLIC = ['public', 'static', 'dist']

const report = throttle(reporter())
/**
 * A visitor may cause the error, so its text is escaped and its repetitions are left out.
 * @param {unknown} cause
 */
export const logFailure = (cause) => {
  const what = cause instanceof Error ? cause.message : typeof cause
  report(new Error(`the app's code has thrown: ${what}`, { cause }))
}

/** @param {string} [url] */
const hostOf = (url = '') => URL.parse(url)?.hostname.replace(/^\[|\]$/g, '') ?? ''
/** @param {string} host */
const isLoopback = (host) => /^((.+\.)?localhost|127\.0\.0\.1|::1)$/.test(host)

/**
 * In development, the app has another port of the same machine.
 * @param {IncomingMessage} request
 */
const isOwnPage = ({ headers }) =>
  isLoopback(hostOf(headers.origin)) || hostOf(headers.origin) === hostOf(`http://${headers.host}`)

/**
 * Any site can point its own name at this machine, and would then get in as a made-up user.
 * @type {(request: IncomingMessage, allowOrigins?: readonly string[]) => boolean}
 */
const isKnownHost = ({ headers }, allowOrigins = []) => {
  const host = hostOf(`http://${headers.host}`)
  return isLoopback(host) || net.isIP(host) > 0 || allowOrigins.map(hostOf).includes(host)
}

/**
 * @param {Conflux} conflux
 * @param {import('./dev-server.js').ServerModule} module
 * @param {{ port: number, host: string, isDev: boolean }} mode
 */
export const serveModule = async (conflux, module, { port, host, isDev }) => {
  const options = optionsOf(module)
  const { path = DEFAULT_PATH } = options
  if (typeof options.data === 'string')
    for (const folder of PUBLIC) checkOutside(options.data, folder)
  const mode = isDev ? { allowsDevUsers: true, isOwnPage } : {}
  const server = await AppServer.start(conflux, options, mode)
  const listener = http.createServer()
  const close = async () => {
    await server.close()
    listener.close().closeAllConnections()
  }
  try {
    const routes = module.routes?.(server)
    listener.on('request', async (request, response) => {
      if (isDev && !isKnownHost(request, options.allowOrigins))
        return refuse(response, 403, "this host is not allowed: add the page's to `allowOrigins`")
      if (server.gateway.handleRequest(request, response)) return
      const finish = finalhandler(request, response)
      /** @param {any} error */
      const fail = (error) => {
        logFailure(error)
        // Its `headers` may be those of another service's response.
        finish({ status: error?.status, statusCode: error?.statusCode, stack: inspect(error) })
      }
      /** @param {unknown} [error] */
      const next = (error) => {
        if (error) return fail(error)
        if (response.headersSent) return
        // A page with a wrong `channel.url` reads this, and shows it in its error.
        response.setHeader('access-control-allow-origin', '*')
        refuse(response, 404, `this is the room server. Its address for pages ends with ${path}`)
      }
      try {
        await (routes ? routes(request, response, next) : next())
      } catch (error) {
        fail(error)
      }
    })
    const { gateway } = server
    attach(listener, {
      isSocket: (request) => gateway.isSocket(request),
      handleUpgrade: (...args) => gateway.handleUpgrade(...args),
    })
    await once(listener.listen(port, host), 'listening').catch(({ code }) => {
      throw invalid(`cannot listen on port ${port} of ${host} (${code}): set --port or --host`)
    })
  } catch (error) {
    await close()
    throw error
  }
  const address = /** @type {net.AddressInfo} */ (listener.address())
  const name = net.isIPv6(host) ? `[${host}]` : host
  return { url: `http://${name}:${address.port}${path}`, close }
}
