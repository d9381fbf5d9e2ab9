// Counts sequential round trips. A proxy holds all that a page sends: requests, WebSocket handshakes
// and messages. One round passes on what is held, and the responses flow freely. So whatever a
// response causes has to wait for the next round, and the count can be too high but never too low.
import assert from 'node:assert/strict'
import http from 'node:http'
import WebSocket, { WebSocketServer } from 'ws'
import { listen } from './site.mjs'

/**
 * @typedef {object} Held
 * @property {string} name A request's path, a built file's name without its hash, `socket`, or what
 *   `namer` calls a message.
 * @property {Buffer} [data] A message's content.
 * @property {() => void} send
 */

/** What a first view must not need: the engine's scripts, its `.wasm` file and the socket. */
export const ENGINE = ['sharedengine.js', 'conflux.js', 'offline.js', 'conflux_room.wasm', 'socket']

/**
 * Returns a function that names the messages of one socket by the receiver in their header, which
 * starts with the room's hash, and has `to` as its fourth number (src/wire/mod.rs). The first frame
 * is whole. A compact one has a header only if that is new (src/flow/compact).
 */
const namer = () => {
  let room
  return (message) => {
    const text = message.toString('latin1')
    room ??= /Cfx[^]{5}([\x80-\xff]*[^])/.exec(text)?.[1]
    if (!room || !text.includes(room)) return 'message'
    const [, to] = /^(?:[\x80-\xff]*[^]){3}([^])/.exec(text.slice(text.indexOf(room)))
    return to === '\0' ? 'frame for the relay' : 'frame for the judge'
  }
}

/** Starts the proxy for a port on 127.0.0.1. `bytes` counts the bodies and messages for the page. */
export const lockStep = async (port) => {
  /** @type {Held[]} */
  const held = []
  const hold = (name, send, data) => held.push({ name, send, data })
  const sockets = new WebSocketServer({ noServer: true })

  const server = http.createServer((request, response) => {
    const { url, method, headers } = request
    hold(url.split('?')[0].replace(/^\/assets\/(.*)-[\w-]{8}\./, '$1.'), () => {
      const target = { host: '127.0.0.1', port, path: url, method, headers }
      const forwarded = http.request(target, (answer) => {
        answer.on('data', (data) => (proxy.bytes += data.length))
        answer.pipe(response.writeHead(answer.statusCode, answer.headers))
      })
      request.pipe(forwarded.on('error', () => response.destroy()))
    })
  })
  server.on('upgrade', (request, socket, head) => {
    const { host, origin } = request.headers
    const join = (page, upstream) => {
      const nameOf = namer()
      page.on('message', (data, binary) =>
        hold(nameOf(data), () => upstream.send(data, { binary }), data),
      )
      upstream.on('message', (data, binary) => {
        proxy.bytes += data.length
        page.send(data, { binary })
      })
      upstream.on('close', () => page.terminate())
    }
    socket.on('error', () => {})
    hold('socket', () => {
      const upstream = new WebSocket(`ws://127.0.0.1:${port}${request.url}`, {
        headers: { host, origin },
      })
      upstream.on('open', () =>
        sockets.handleUpgrade(request, socket, head, (page) => join(page, upstream)),
      )
      upstream.on('error', () => socket.destroy())
      socket.on('close', () => upstream.terminate())
    })
  })

  const proxy = {
    port: await listen(server),
    held,
    bytes: 0,
    stop() {
      server.close().closeAllConnections()
      for (const page of sockets.clients) page.terminate()
    },
  }
  return proxy
}

/**
 * Opens the board in a new page, which then adds a card. `query` has the page's options. In the
 * result, `progress()` has the page's times so far, and `close()` checks that the card is saved.
 * @param {import('./site.mjs').Site} site
 */
export const openBoard = async (page, site, port, query) => {
  const card = crypto.randomUUID()
  const errors = []
  page.on('pageerror', (error) => errors.push(error))
  let hasLoaded = false
  const address = `http://127.0.0.1:${port}/?${new URLSearchParams({ ...query, card })}`
  page.goto(address, { waitUntil: 'commit', timeout: 0 }).then(
    () => (hasLoaded = true),
    (error) => errors.push(error),
  )
  return {
    card,
    /** @returns {Promise<{ painted?: number, saved?: number }>} */
    async progress() {
      assert.ifError(errors[0])
      return hasLoaded ? page.evaluate('window.visit ?? {}') : {}
    },
    async close() {
      const ids = (await site.read(query.room)).map(({ id }) => id)
      assert.ok(ids.includes(card), 'the server has the new card')
      await page.close()
    },
  }
}
