import type { Server } from 'node:http'

/**
 * Attaches a socket.io server for the `socket.io` channel to an HTTP server. Throws `MISSING_PEER`
 * without the npm package `socket.io`. It accepts the origins in `options.cors.origin`, and
 * same-origin pages on an IP address or `localhost`.
 * @param options passed to socket.io's `Server`. Its `allowRequest` runs after the origin check.
 * @returns a function that disconnects all sockets and closes the HTTP server
 */
export declare function enhanceServerForSocketIOChannel(
  server: Server,
  options?: object,
): () => Promise<void>
