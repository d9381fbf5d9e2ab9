// The server's side of the channel `socket.io`: passes frames between the nodes that connect to it.
'use strict'
const { attachShared } = require('./sharedserver.cjs')

/** The largest length of a channel's or a node's name, in bytes. */
const MAX_NAME = 256
/** The largest size of a frame, in bytes. */
const MAX_FRAME = 1 << 20

/**
 * How often clients hear from the server, and how long both wait for the other, in ms: a dead line is noticed after 14 s at
 * most. socket.io's own settings take 45 s.
 */
const HEARTBEAT = { pingInterval: 5_000, pingTimeout: 9_000 }

/** With more than this many bytes that wait for it a receiver is too slow. */
const MAX_WAITING = 8 << 20

/**
 * Whether pages of this origin may connect: those that this server itself has served, and those that socket.io's own option
 * `cors` names. Programs that are not browsers send no origin. Anybody can make a name lead to this machine, so only an
 * address or `localhost` counts as this server's own.
 */
const isAllowed = ({ origin, host }, allowed) => {
  if (origin === undefined) return true
  const isLocal = /^(localhost|[\d.]+|\[[\da-f:]+\])(:\d+)?$/i.test(host)
  if (isLocal && origin.split('://')[1] === host) return true
  return [allowed].flat().some((one) => one === true || one === '*' || (one instanceof RegExp ? one.test(origin) : one === origin))
}

const isName = (name) => typeof name === 'string' && name !== '' && Buffer.byteLength(name) <= MAX_NAME

/**
 * Attaches a socket.io server to this HTTP server, through which nodes reach each other. Each channel is a room of its
 * own: a node receives frames of its own channel only. Returns a function that closes all sockets and the HTTP server.
 */
const enhanceServerForSocketIOChannel = (server, options = {}) => {
  let Server
  try {
    ;({ Server } = require('socket.io'))
  } catch {}
  if (!Server) {
    const message = 'a server for the channel `socket.io` needs the npm package socket.io, in version 4: npm install socket.io'
    throw Object.assign(new Error(message), { code: 'MISSING_PEER' })
  }
  const refused = new Set()
  // The app's own check comes second: a browser also sends its user's cookies from another site's page.
  const allowRequest = (request, answer) => {
    const { headers } = request
    const isGood = isAllowed(headers, options.cors?.origin)
    if (!isGood && !refused.has(headers.origin) && refused.size < 100) {
      refused.add(headers.origin)
      console.warn(`conflux: a page from ${headers.origin} was refused: to allow it, call enhanceServerForSocketIOChannel with the options { cors: { origin: '${headers.origin}' } }`)
    }
    if (isGood && options.allowRequest) options.allowRequest(request, answer)
    else answer(isGood ? null : 'this origin is not allowed', isGood)
  }
  const io = new Server({ ...HEARTBEAT, maxHttpBufferSize: MAX_FRAME + 1024, serveClient: false, ...options, allowRequest })
  attachShared(io, server)
  io.on('connection', (socket) => {
    let waiting = 0
    socket.conn.on('drain', () => {
      waiting = 0
    })
    socket.conn.on('packetCreate', ({ data }) => {
      waiting += data?.length ?? 0
      if (waiting > MAX_WAITING) socket.conn.close(true)
    })
    let room
    socket.on('conflux:join', (channel, id) => {
      if (room !== undefined || !isName(channel) || !isName(id)) return socket.disconnect(true)
      room = JSON.stringify([channel])
      socket.join([room, JSON.stringify([channel, id])])
      return undefined
    })
    socket.on('conflux:frame', (to, frame) => {
      const fits = room !== undefined && (to === null || isName(to)) && Buffer.isBuffer(frame) && frame.length <= MAX_FRAME
      if (!fits) return socket.disconnect(true)
      socket.to(to === null ? room : JSON.stringify([JSON.parse(room)[0], to])).emit('conflux:frame', frame)
      return undefined
    })
  })
  return () => io.close()
}

module.exports = { enhanceServerForSocketIOChannel }
