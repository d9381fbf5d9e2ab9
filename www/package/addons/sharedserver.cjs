// Attaches Conflux's socket.io server to an HTTP server on which the application may run its own,
// on the same path and attached earlier or later. If both answered a WebSocket request, the process
// would crash.
//
// Nodes mark their requests with `conflux=1`.
'use strict'

/** @import { IncomingMessage, Server, ServerResponse } from 'node:http' */

/** @param {IncomingMessage} request */
const isMarked = ({ url = '' }) => /[?&]conflux=1(&|$)/.test(url)

/**
 * @param {any} io a socket.io server that is not attached yet
 * @param {Server} server
 */
const attachShared = (io, server) => {
  const [requestListeners, upgradeListeners] = [
    server.listeners('request'),
    server.listeners('upgrade'),
  ]
  // Every socket.io server listens for `close`, whichever transports it has.
  const mayHaveSocketIo = server.listenerCount('close') > 0
  io.attach(server)
  const { engine } = io

  // Long polling goes to the server that was attached last, so pass the application's requests on.
  if (mayHaveSocketIo) {
    const handleRequest = engine.handleRequest.bind(engine)
    /**
     * @param {IncomingMessage} request
     * @param {ServerResponse} response
     */
    engine.handleRequest = (request, response) => {
      if (isMarked(request) || requestListeners.length === 0) handleRequest(request, response)
      else for (const listener of requestListeners) listener.call(server, request, response)
    }
  }

  /** @type {any} */
  const upgrade = server
    .listeners('upgrade')
    .find((listener) => !upgradeListeners.includes(listener))
  if (!upgrade) return
  server.off('upgrade', upgrade)
  server.prependListener('upgrade', (request, socket, head) => {
    if (server.listenerCount('upgrade') === 1) return upgrade(request, socket, head)
    if (!isMarked(request) || !request.url?.startsWith(io.path())) return
    upgrade(request, socket, head)
    // An event cannot be stopped, but the other listeners ignore a path that is not theirs.
    request.url = `/conflux${request.url}`
  })
}

module.exports = { attachShared }
