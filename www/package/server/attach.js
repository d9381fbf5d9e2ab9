// Takes Conflux's requests from an HTTP server before the app's listeners see them.
//
// A listener cannot stop an event, and WebSocket servers such as `ws` answer every upgrade. So this
// wraps the server's `emit`, which also covers listeners that are added later.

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

/** Without a listener, a server does not emit `upgrade`. */
const listener = () => {}

/**
 * Decides about upgrades as the server would without Conflux, apart from Conflux's own. Some HTTP
 * clients offer HTTP/2 in an upgrade, and expect the answer to a plain request.
 * @type {(server: Server, handlers: Handlers) => void}
 */
const claimUpgrades = (server, handlers) => {
  const shouldUpgrade = Reflect.get(server, 'shouldUpgradeCallback')
  Reflect.set(server, 'shouldUpgradeCallback', (/** @type {IncomingMessage} */ request) => {
    // The default callback counts the listeners.
    server.off('upgrade', listener)
    try {
      return handlers.isSocket(request) || shouldUpgrade.call(server, request)
    } finally {
      server.off('upgrade', listener).on('upgrade', listener)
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
  server.off('upgrade', listener).on('upgrade', listener)
}
