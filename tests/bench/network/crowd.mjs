// Many clients in one process that move their cursors.
import { cursor, times } from '../page/network/board.js'

const INTERVAL = 1000 / 30

export const createCrowd = (connect, WebSocket) => {
  const counts = { up: 0, down: 0, moves: 0, seen: 0 }
  let clients
  class Counted extends WebSocket {
    constructor(...args) {
      super(...args)
      this.on('message', () => counts.down++)
    }
    send(...args) {
      counts.up++
      super.send(...args)
    }
  }
  return {
    async openCrowd(url, room, size) {
      clients = times(size, () => connect(url, room, Counted))
      await Promise.all(clients.map(({ ready }) => ready))
      const observers = clients.filter((_, i) => i % 10 === 0)
      for (const client of observers)
        client.onCursors((count) => (counts.seen += count / observers.length))
    },
    ignoreMessages: () => clients.forEach((client) => client.ignoreMessages?.()),
    startCursors() {
      clients.forEach((client, i) => {
        const move = () => {
          client.setCursor(cursor(i))
          counts.moves += 1 / clients.length
        }
        // Moves in lockstep would be easier to batch than those of real users.
        setTimeout(() => setInterval(move, INTERVAL), (i * INTERVAL) / clients.length)
      })
    },
    /** WebSocket messages of all clients, and the moves made and updates seen per client. */
    counts: () => ({ ...counts, seconds: performance.now() / 1000 }),
  }
}
