// Connections to the server's own relay. The global `fetch` and `WebSocket` may go through an
// outbound proxy, which cannot reach this machine's loopback interface and must not see the tokens.
import http from 'node:http'
import { Readable, pipeline } from 'node:stream'
import sockets from './relaysocket.cjs'

/** Idle connections close after 5 s, long before the relay would close them. */
const agent = new http.Agent({ keepAlive: true, timeout: 5_000 })

const ignore = () => {}

/** @type {(incoming: http.IncomingMessage, request: Request) => Response} */
const toResponse = (incoming, { method, url }) => {
  const { statusCode: status = 502, statusMessage: statusText } = incoming
  const isEmpty = method === 'HEAD' || [204, 304].includes(status)
  if (isEmpty) incoming.resume()
  const body = isEmpty ? null : /** @type {ReadableStream} */ (Readable.toWeb(incoming))
  const headers = /** @type {Record<string, string>} */ (incoming.headers)
  const response = new Response(body, { status, statusText, headers })
  return Object.defineProperty(response, 'url', { value: url })
}

/** @type {(url: URL, init?: RequestInit) => Promise<Response>} */
export const fetchDirectly = async (url, init = {}) => {
  const { signal, ...rest } = init
  const request = new Request(url, rest)
  const isStream = Symbol.asyncIterator in Object(init.body)
  const bytes = request.body && !isStream ? Buffer.from(await request.arrayBuffer()) : undefined
  const headers = Object.fromEntries(request.headers)
  if (bytes) headers['content-length'] = `${bytes.length}`
  signal?.throwIfAborted()
  return new Promise((resolve, reject) => {
    const outgoing = http.request(url, { method: request.method, headers, agent })
    /** @type {{ destroy(reason: Error): unknown }} */
    let current = outgoing
    const abort = () => current.destroy(signal?.reason)
    signal?.addEventListener('abort', abort)
    // If an upload fails after its response, Node.js removes its own listener before the error
    // is emitted, which would end the process.
    outgoing.on('socket', (socket) => socket.off('error', ignore).on('error', ignore))
    outgoing.on('close', () => signal?.removeEventListener('abort', abort))
    outgoing.on('response', (incoming) => resolve(toResponse((current = incoming), request)))
    outgoing.on('error', (cause) =>
      reject(signal?.aborted ? signal.reason : new TypeError('fetch failed', { cause })),
    )
    if (isStream) pipeline(/** @type {any} */ (request.body), outgoing, () => {})
    else outgoing.end(bytes)
  })
}

/**
 * The WebSocket class for a server's services. For its own relay, it connects to the current port,
 * and tells common/relay-http.js how to do the same.
 * @param {{ url: string } | undefined} relay The server's own one.
 * @param {any} [Socket] The app's class.
 */
export const socketClassFor = (relay, Socket) => {
  if (!relay) return Socket ?? sockets.DefaultSocket
  /** @param {string} url */
  const locate = (url) => url.replace(/:\d+/, `:${new URL(relay.url).port}`)
  return class WebSocket extends (Socket ?? sockets.DirectSocket) {
    static locate = locate
    static fetch = fetchDirectly

    /** @param {string} url */
    constructor(url) {
      super(locate(url))
    }
  }
}
