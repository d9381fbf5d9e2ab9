// A TCP proxy with a round-trip time and a bandwidth, for tests and benchmarks.
//
// It reads no faster than it may send, so a backlog waits in the kernel's buffers, where the sender
// cannot see it. It does not simulate packet loss, slow start or TCP's handshake.
import { once } from 'node:events'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

/** Bytes per ms at 1 Mbit/s. */
const MBIT = 125
/** Connections take turns of this many ms. */
const TURN = 5
/** At least so many ms of data are scheduled in advance, so that a late timer costs no bandwidth. */
const READ_AHEAD = 30

/** Timers can fire early, hence the loop. */
const sleepUntil = async (time) => {
  while (performance.now() < time) await sleep(Math.ceil(time - performance.now()))
}

/** Resolves when the socket takes more data, or closes. */
const drained = (socket) =>
  new Promise((resolve) => {
    const done = () => {
      socket.off('drain', done).off('close', done)
      resolve()
    }
    socket.on('drain', done).on('close', done)
  })

/**
 * Starts a proxy for `port` on 127.0.0.1. `rtt` is in ms. `up` (towards `port`) and `down` are in
 * Mbit/s, above 0, and shared by all connections. `queue` is how many ms of one connection's data
 * the others may have to wait behind, as in a modem's buffer. In the result:
 *
 * - `port` is where the proxy listens.
 * - `bytes` counts what has been delivered in each direction.
 * - `connections` counts the accepted connections, including closed ones.
 * - `set(limits)` changes the given limits, also for open connections. `isDown` refuses new ones.
 * - `cut()` closes its connections.
 * - `stop()` closes the proxy and its connections.
 */
export const limitedLink = async (
  port,
  { rtt = 0, up = Infinity, down = Infinity, queue = READ_AHEAD } = {},
) => {
  const limits = { rtt, up, down, queue }
  const busyUntil = { up: 0, down: 0 }
  const sockets = new Set()

  const forward = async (from, to, direction) => {
    let delivered = Promise.resolve()
    const deliver = (sentAt, action) => {
      const arrival = sentAt + limits.rtt / 2
      delivered = delivered.then(() => sleepUntil(arrival)).then(() => to.destroyed || action())
    }
    try {
      for await (let chunk of from.iterator({ destroyOnReturn: false })) {
        while (chunk.length > 0 && !to.destroyed) {
          const rate = limits[direction] * MBIT
          const piece = chunk.subarray(0, Math.ceil(rate * TURN))
          chunk = chunk.subarray(piece.length)
          const sentAt = Math.max(busyUntil[direction], performance.now()) + piece.length / rate
          busyUntil[direction] = sentAt
          deliver(sentAt, () => {
            link.bytes[direction] += piece.length
            to.write(piece)
          })
          await sleepUntil(sentAt - limits.queue)
          if (to.writableNeedDrain) await drained(to)
        }
      }
      deliver(performance.now(), () => to.end())
    } catch {
      deliver(performance.now(), () => to.destroy())
    }
  }

  const options = { noDelay: true, allowHalfOpen: true }
  const server = net.createServer(options, (client) => {
    if (limits.isDown) return client.destroy()
    link.connections++
    const upstream = net.connect({ ...options, host: '127.0.0.1', port })
    for (const [from, to, direction] of [
      [client, upstream, 'up'],
      [upstream, client, 'down'],
    ]) {
      sockets.add(from)
      const forwarded = forward(from, to, direction)
      from.on('close', () => sockets.delete(from))
      // A write can fail after `forward` has seen the end of the stream.
      from.on('error', () => forwarded.then(() => sleep(limits.rtt)).then(() => to.destroy()))
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')

  const link = {
    port: server.address().port,
    bytes: { up: 0, down: 0 },
    connections: 0,
    set: (changes) => void Object.assign(limits, changes),
    cut: () => sockets.forEach((socket) => socket.destroy()),
    stop: async () => {
      link.cut()
      await new Promise((resolve) => server.close(resolve))
    },
  }
  return link
}
