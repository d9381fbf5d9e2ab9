// The WebSocket classes for Node.js, whose own one hides why a connection fails, and keeps the
// process running while a close is unanswered. The pack step bundles `ws` into this file, so an app
// need not install it.
'use strict'
const http = require('node:http')
const https = require('node:https')
const { WebSocket } = require('ws')

/** How long the other end has to answer a close, in ms. */
const CLOSE_TIMEOUT = 2_000

class DirectSocket extends WebSocket {
  /**
   * @param {string} url
   * @param {import('node:http').Agent} [agent]
   */
  constructor(url, agent) {
    const options = { agent, closeTimeout: CLOSE_TIMEOUT }
    super(url, options)
    // If a host has several addresses and all fail, the error has no message.
    this.on('error', (error) => (error.message ||= Reflect.get(error, 'code')))
  }
}

/** The global agents use a proxy under `NODE_USE_ENV_PROXY`. */
class ProxiedSocket extends DirectSocket {
  /** @param {string} url */
  constructor(url) {
    super(url, (url.startsWith('wss:') ? https : http).globalAgent)
  }
}

// Bun only imitates `node:http`, and itself replaces `ws` by its own class.
const DefaultSocket = process.versions.bun ? globalThis.WebSocket : ProxiedSocket

module.exports = { DefaultSocket, DirectSocket }
