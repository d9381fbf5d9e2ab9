// A network failure for the WebSockets of a site's pages, in any browser.
import { once } from 'node:events'
import net from 'node:net'

/**
 * Starts a TCP proxy for the site at `origin`, until the end of the test. Pages that are loaded
 * from the returned `origin` connect through it. Their HTTP requests always pass. `set(state)`
 * decides what happens to their WebSockets:
 *
 * - `'up'`: they work.
 * - `'stalled'`: their data waits until the state changes.
 * - `'deaf'`: the same, but only the data for the page.
 * - `'silent'`: they stay open, and all their data is lost, including the close.
 * - `'down'`: they are closed, and new ones fail.
 *
 * A WebSocket that has lost data never recovers, and is closed at the next change of state.
 */
export const startConnection = async (t, origin) => {
  const [sockets, webSockets] = [new Set(), new Set()]
  const toPages = new WeakSet()
  let state = 'up'

  const throttle = (socket) =>
    state === 'stalled' || (state === 'deaf' && toPages.has(socket))
      ? socket.pause()
      : socket.resume()

  const connect = (client, request) => {
    const isWebSocket = /^upgrade: websocket/im.test(request)
    if (isWebSocket && state === 'down') return client.destroy()
    const relay = net.connect({ host: '127.0.0.1', port: new URL(origin).port, noDelay: true })
    const passes = () => !isWebSocket || (state !== 'silent' && state !== 'down')
    toPages.add(relay)
    for (const [from, to] of [
      [client, relay],
      [relay, client],
    ]) {
      sockets.add(from)
      if (isWebSocket) webSockets.add(from)
      from.on('data', (data) => passes() && to.write(data))
      from.on('error', () => {})
      from.on('close', () => passes() && to.end())
      if (isWebSocket) throttle(from)
    }
    if (passes()) relay.write(request)
  }
  const server = net.createServer({ noDelay: true }, (client) => {
    sockets.add(client)
    client.on('error', () => {})
    client.once('data', (request) => connect(client, request))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })

  return {
    origin: `http://127.0.0.1:${server.address().port}`,
    set(next) {
      if (next === state) return
      if (next === 'down' || state === 'silent') for (const socket of webSockets) socket.destroy()
      state = next
      for (const socket of webSockets) throttle(socket)
    },
  }
}
