// Takes Conflux's requests from an HTTP server before the app's listeners see them.
//
// A listener cannot stop an event, and WebSocket servers such as `ws` answer every upgrade. So this
// wraps the server's `emit`, which also covers listeners that are added later.
import { Server as TlsServer } from 'node:tls'

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @import { Server, Socket } from 'node:net' */
/**
 * Each returns whether the request was its own.
 * @typedef {object} Handlers
 * @property {(request: IncomingMessage, response: ServerResponse, pass: () => void) => boolean} [handleRequest]
 *   `pass` gives a request that it has taken back to the app.
 * @property {(request: IncomingMessage, socket: Socket, head: Buffer) => boolean} handleUpgrade
 * @property {(request: IncomingMessage) => boolean} isSocket
 */

/**
 * Without an `upgrade` listener, Node.js handles an upgrade as a plain request. Some HTTP clients
 * depend on that: they offer HTTP/2 in this way. So where `shouldUpgradeCallback` is missing (before
 * Node.js 22.21 and 24.9), the server reads the request again, without the header.
 * @this {Server}
 * @param {IncomingMessage} request
 * @param {Socket} socket
 * @param {Buffer} head
 */
function ignoreUpgrade(request, socket, head) {
  if (this.listenerCount('upgrade') > 1) return
  const { method, url, httpVersion, rawHeaders } = request
  const lines = rawHeaders.flatMap((name, i) =>
    i % 2 === 0 && !/^upgrade$/i.test(name) ? `${name}: ${rawHeaders[i + 1]}\r\n` : [],
  )
  const text = `${method} ${url} HTTP/${httpVersion}\r\n${lines.join('')}\r\n`
  socket.unshift(Buffer.concat([Buffer.from(text, 'latin1'), head]))
  this.emit(this instanceof TlsServer ? 'secureConnection' : 'connection', socket)
}

/**
 * Decides about upgrades as the server would without Conflux, apart from Conflux's own.
 * @type {(server: Server, handlers: Handlers) => void}
 */
const claimUpgrades = (server, handlers) => {
  const shouldUpgrade = Reflect.get(server, 'shouldUpgradeCallback')
  if (!shouldUpgrade) return
  Reflect.set(server, 'shouldUpgradeCallback', (/** @type {IncomingMessage} */ request) => {
    // The default callback counts the listeners.
    server.off('upgrade', ignoreUpgrade)
    try {
      return handlers.isSocket(request) || shouldUpgrade.call(server, request)
    } finally {
      server.off('upgrade', ignoreUpgrade).on('upgrade', ignoreUpgrade)
    }
  })
}

/**
 * @param {Server} server
 * @param {Handlers} handlers
 */
export const attach = (server, handlers) => {
  const emit = server.emit.bind(server)
  /** @type {(event: string, ...args: any[]) => boolean} */
  const intercept = (event, ...args) =>
    (event === 'request' &&
      handlers.handleRequest?.(args[0], args[1], () => emit(event, ...args))) ||
    (event === 'upgrade' && handlers.handleUpgrade(args[0], args[1], args[2])) ||
    emit(event, ...args)
  server.emit = intercept
  claimUpgrades(server, handlers)
  server.off('upgrade', ignoreUpgrade).on('upgrade', ignoreUpgrade)
}
