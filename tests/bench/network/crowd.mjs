// Many clients in one process that move their cursors.
import { cursor, times } from '../page/network/board.js'

const INTERVAL = 1000 / 30

const [ACK, DATA, PRESENCE_LANE] = [0, 1, 1]

/**
 * A message without its cursors, or nothing. A segment (src/flow/segment.rs) keeps its number, so
 * that the client acknowledges it as usual.
 */
const withoutCursors = (message) => {
  const [type, hasNumber] = message
  if (type === ACK) return message
  if (type !== DATA || !hasNumber) return undefined
  const numberEnd = message.findIndex((byte, i) => i >= 2 && byte < 0x80) + 1
  return Uint8Array.of(...message.subarray(0, numberEnd), PRESENCE_LANE, 0, 0)
}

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
  /** Once the cursors move, it drops what it receives: one process cannot decode it all. */
  class Sending extends Counted {
    emit(event, ...args) {
      const [data, isBinary] = args
      if (event !== 'message' || !isBinary || !counts.moves) return super.emit(event, ...args)
      const rest = withoutCursors(new Uint8Array(data))
      return rest ? super.emit(event, rest.buffer, true) : counts.down++
    }
  }
  return {
    async openCrowd(url, room, size) {
      clients = times(size, (i) => connect(url, room, i === 0 ? Counted : Sending))
      await Promise.all(clients.map(({ ready }) => ready))
      clients[0].onCursors((count) => (counts.seen += count))
    },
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
