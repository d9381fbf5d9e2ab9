// Connects nodes through a socket.io server, whose side is socket.io.cjs.
import { bytes, place } from '../common/channel.js'
import { peerTooOld } from '../common/peers.js'
import { outage, requirePeer } from './client-library.js'

/** @import { Socket } from 'socket.io-client' */
/** @import { Channel, Platform, Report } from '../common/channel.js' */

/**
 * @param {{ host: string, io?: (...args: any[]) => any }} options
 * @param {Platform} platform
 * @param {Report} report
 * @returns {Channel}
 */
export const socketIo = ({ host, io }, platform, report) => {
  const connect =
    io ??
    /** @type {any} */ (globalThis).io ??
    requirePeer(
      platform,
      'socket.io',
      'socket.io-client',
      platform.require ? '' : ', and pass its `io` as `channel.io`',
    ).io
  if (!connect) throw peerTooOld('socket.io-client', '4')
  const down = outage(report, 'SOCKET_IO', `the socket.io server at ${place(host)}`)
  /** @type {Socket} */
  let socket
  /**
   * @param {string | null} to
   * @param {Uint8Array} frame
   */
  const emit = (to, frame) => {
    // socket.io would queue the frame until it is connected, and frames that cannot be sent now
    // would be useless later.
    if (socket?.connected) socket.emit('conflux:frame', to, frame)
  }
  return {
    get connected() {
      return socket?.connected ?? false
    },
    connect(id, receive, changed, room) {
      // The mark separates nodes from the clients of the application's own socket.io server: see
      // sharedserver.cjs.
      const address = `${host}${host.includes('?') ? '&' : '?'}conflux=1`
      socket = connect(address, {
        forceNew: true,
        reconnectionDelay: 50,
        reconnectionDelayMax: 1000,
        transports: ['websocket'],
      })
      socket.on('connect', () => {
        socket.emit('conflux:join', room, id)
        down.ends()
        changed()
      })
      socket.on('disconnect', () => {
        // socket.io also queues frames while its heartbeat is overdue. It would send them before the
        // next `conflux:join`, and the server would then disconnect this node for good.
        socket.sendBuffer = []
        changed()
      })
      socket.on('connect_error', (error) => {
        down.begins(
          /** @type {Error & { description?: Error }} */ (error).description?.message ?? error,
        )
        changed()
      })
      socket.on('conflux:frame', (frame) => receive(bytes(frame)))
    },
    disconnect: () => socket?.disconnect(),
    send: (to, frame) => emit(to, frame),
    broadcast: (frame) => emit(null, frame),
  }
}
