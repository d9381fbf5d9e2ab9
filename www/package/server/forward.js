// Forwards a request or a WebSocket to the relay. Both directions are piped, so a slow reader
// slows the relay's socket down, whose queue has a limit.
import http from 'node:http'
import https from 'node:https'
import { pipeline } from 'node:stream/promises'
import { claimsOf } from '../common/login.js'
import { TOKEN_HEADER } from '../common/relay-http.js'

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Socket } from 'node:net' */

/**
 * A connection on which nothing has moved for so long is closed, in ms. While its reader is stuck,
 * nothing is read from the relay, so it would not be noticed that the relay has given up.
 */
const STALLED = 120_000

export const TEXT = 'text/plain; charset=utf-8'

/** The headers that a request keeps, and those that its response keeps. */
const REQUEST_HEADERS =
  /^(authorization|idempotency-key|range|upload-offset|upload-length|content-length)$/
const RESPONSE_HEADERS = /^content-(type|length|range|disposition|security-policy)$/

/**
 * @param {IncomingMessage} message
 * @param {RegExp} passed
 */
const headersOf = (message, passed) =>
  Object.fromEntries(Object.entries(message.headers).filter(([name]) => passed.test(name)))

/**
 * What the relay gets as `Authorization`.
 * @param {IncomingMessage} request
 */
export const authorizationOf = ({ headers }) =>
  `${headers[TOKEN_HEADER] ?? headers.authorization ?? ''}`

/**
 * The claims in such a header. They count only once the relay has accepted that same header.
 * @param {string} authorization
 */
export const bearerClaims = (authorization) => {
  const [, token] = /^Bearer ([\w-]+\.[\w-]+\.[\w-]+)$/.exec(authorization) ?? []
  return token ? claimsOf(token) : undefined
}

/**
 * The relay gets no cookies and no origin: only the token admits a user.
 * @param {URL} target
 * @param {IncomingMessage} request
 * @param {RegExp} passed The names of the headers to pass on.
 */
const open = (target, request, passed) => {
  const headers = headersOf(request, passed)
  const authorization = authorizationOf(request)
  if (authorization && passed.test('authorization')) headers.authorization = authorization
  // The relay reads this list from its end, so a user cannot forge their address.
  headers['x-forwarded-for'] = [request.headers['x-forwarded-for'], request.socket.remoteAddress]
    .filter(Boolean)
    .join(', ')
  const client = target.protocol === 'https:' ? https : http
  const { method } = request
  const outgoing = client.request(target, { method, headers, agent: false, timeout: STALLED })
  return outgoing.on('timeout', () => outgoing.destroy())
}

/**
 * Responds with a text, which pages show in their error (common/address.js).
 * @param {ServerResponse} response
 * @param {number} status
 * @param {string} why
 */
export const refuse = (response, status, why) => {
  if (response.headersSent) return void response.destroy()
  response.writeHead(status, { 'content-type': TEXT })
  response.end(`conflux: ${why}\n`)
}

/**
 * @param {Socket} socket
 * @param {number} status
 */
export const refuseUpgrade = (socket, status) => {
  const head = `HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\nconnection: close\r\n\r\n`
  socket.end(head, () => socket.destroy())
}

/**
 * @param {URL} target
 * @param {IncomingMessage} request
 * @param {ServerResponse} response
 */
export const forwardRequest = (target, request, response) => {
  // Only a request that passes its body on may announce one.
  const hasBody = request.method === 'PUT' || request.method === 'POST'
  if (!hasBody) delete request.headers['content-length']
  const outgoing = open(target, request, REQUEST_HEADERS)
  // The relay refuses an upload without reading it, so sending may fail after its response.
  outgoing.on(
    'error',
    () => response.headersSent || refuse(response, 502, 'the relay is not responding'),
  )
  outgoing.on('response', (incoming) => {
    const headers = { 'content-type': 'text/plain', ...headersOf(incoming, RESPONSE_HEADERS) }
    response.writeHead(incoming.statusCode ?? 502, headers)
    pipeline(incoming, response).catch(() => outgoing.destroy())
  })
  if (hasBody) request.pipe(outgoing)
  else outgoing.end()
  response.on('close', () => outgoing.destroy())
}

/**
 * @param {URL} target
 * @param {IncomingMessage} request
 * @param {Socket} socket
 * @param {Buffer} head What the client has sent after its request.
 */
export const forwardUpgrade = (target, request, socket, head) => {
  const outgoing = open(target, request, /^(connection|upgrade|sec-websocket-.*)$/).end()
  socket.on('close', () => outgoing.destroy())
  outgoing.on('error', () => refuseUpgrade(socket, 502))
  outgoing.on('response', ({ statusCode = 502 }) => refuseUpgrade(socket, statusCode))
  outgoing.on('upgrade', ({ headers }, relay, relayHead) => {
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
    socket.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join('')}\r\n`)
    if (relayHead.length > 0) socket.write(relayHead)
    if (head.length > 0) relay.write(head)
    for (const end of [socket, relay]) end.setNoDelay().setTimeout(STALLED, () => end.destroy())
    // The relay counts a connection only until it has closed it, so the user's must end too.
    const close = () => [socket, relay].forEach((end) => end.destroy())
    socket.on('close', close)
    pipeline(relay, socket).then(close, close)
    socket.pipe(relay)
  })
}
