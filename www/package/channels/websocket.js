// Connects nodes through a relay. The core decides when to connect and when a line counts as lost;
// this file has the socket, the timer and the words for the user. What the relay says in text is
// described in relay/src/socket.rs.
import {
  GATE,
  HEAD_START,
  REFUSALS,
  bytes,
  drawSecret,
  joined,
  place,
  unreachable,
} from '../common/channel.js'
import { withQuery } from '../common/address.js'
import { CONNECTING } from '../common/connecting.js'
import { fail } from '../common/errors.js'
import { loginStamp, subjectOf } from '../common/login.js'
import { httpUrl, parseJson } from '../common/relay-http.js'
import { RelayClock } from './clock.js'
import { takeSocket, takeToken } from './first-attempt.js'
import { Framing } from './framing.js'
import { PageSocket } from './page-socket.js'
import { Tokens, isNetworkFailure } from './tokens.js'

/** @import { Status } from '../types/index.js' */
/**
 * @import { Channel, Denial, Gate, Greeting, HeadStart, Platform, Receive, Relation, Report }
 *   from '../common/channel.js'
 */

/** The relay's close code for a connection that gave way to another client with the same id. */
const REPLACED = 4409
/**
 * The close codes for a room that is deleted, and for one that has been created again since this
 * node has seen it.
 */
const [DELETED, RECREATED] = [4404, 4405]
/** The close code for a room that the relay has reopened, which it also does to delete one. */
const REOPENED = 1012
/** The close code for a token that is invalid, or has been revoked. */
const INVALID = 4401
/** The close code for a token that has expired. */
const EXPIRED = 4419
/** The close code for a message that the relay cannot read. */
const UNREADABLE = 4400
/**
 * An outage is over once a connection has worked for this long, in ms. The relay also greets nodes
 * that it then turns away.
 */
const STABLE = 5_000
/**
 * Close codes that say nothing: whoever closed went away or gave no reason, the line broke, or the
 * room was reopened.
 */
const SILENT = [1000, 1001, 1005, 1006, REOPENED]
/**
 * With more than this many unsent bytes a socket is too slow: further frames are dropped instead of
 * queued.
 */
const MAX_BUFFERED = 8 << 20
/** How long a server has to say why it lets nobody in, in ms. */
const LONGEST_ANSWER = 5_000
/**
 * A new token may still count as revoked for this long after a revocation, in ms, because many JWT
 * libraries round `iat` down to seconds.
 */
const IAT_PRECISION = 1_000
/**
 * What the status of a token request, or the relay's close code, says about the user.
 * @type {Record<number, Denial>}
 */
const DENIALS = { 401: 'login', 403: 'forbidden', 4401: 'login', 4403: 'forbidden', 4419: 'login' }

/**
 * Puts a frame into the relay's envelope: one byte for the length of the receiver's id (0 for
 * everyone), the id, and the frame.
 * @param {string} to
 * @param {Uint8Array} frame
 */
const seal = (to, frame) => {
  const id = new TextEncoder().encode(to)
  return joined([Uint8Array.of(id.length), id, frame])
}

/**
 * Asks a server why it opens no WebSocket, which pages cannot see. A relay answers a plain request
 * with the reason.
 * @param {string} address
 */
const askWhy = async (address) => {
  const url = httpUrl(address)
  /** @param {RequestMode} mode */
  const ask = (mode) =>
    fetch(url, {
      mode,
      credentials: 'omit',
      cache: 'no-store',
      signal: AbortSignal.timeout(LONGEST_ANSWER),
    })
  try {
    const answer = await ask('cors')
    const text = await answer.text()
    const [, why] = /^conflux-relay: (.*)/.exec(text) ?? []
    if (why)
      return answer.ok
        ? `the relay responds, but WebSocket connections fail: does its proxy forward WebSocket upgrades?`
        : why
    return `the server responds with status ${answer.status}: is it the relay, or a proxy or a login page in front of it?`
  } catch {
    // Other servers do not let a page read their answer.
    const isThere = await ask('no-cors').then(
      () => true,
      () => false,
    )
    return isThere
      ? 'a server responds, but this page cannot read the response: check that the URL and its path point to the relay'
      : 'no server responds at that URL, or the Content-Security-Policy blocks the request'
  }
}

/**
 * Connects nodes through a relay, across browsers and machines. Reconnects by itself.
 *
 * In a room (`isRoom`) the relay itself is the other end. It says who a guest is, so the guest
 * begins with its secret and its token. Frames must not be lost there while the connection lasts.
 *
 * @param {{
 *   url: string,
 *   token?: string | (() => string | Promise<string>),
 *   WebSocket?: any,
 *   [GATE]?: Gate,
 *   [HEAD_START]?: HeadStart,
 * }} options
 * @param {Platform} platform
 * @param {Report} report
 * @param {boolean} isRoom
 * @param {Relation} relation
 * @returns {Channel}
 */
export const websocket = (options, platform, report, isRoom, relation) => {
  const { url, token, WebSocket: own, [GATE]: gate, [HEAD_START]: head } = options
  const WebSocket = own ?? globalThis.WebSocket
  // By this number the relay tells a new connection of this client from another client with the
  // same id.
  const client = Math.floor(Math.random() * 1e15)
  const secret = isRoom && drawSecret()
  const tokens = new Tokens(token)
  const clock = new RelayClock()
  /** @type {any} */
  let line
  let [node, address] = ['', '']
  /** @type {any} */
  let socket
  /** The token for the next connection. */
  let pass = typeof token === 'string' ? token : undefined
  /** The login during which that token was requested. */
  let login = loginStamp()
  /** When that token was requested, and when the relay last revoked the token of a connection. */
  let [requestedAt, revokedAt] = [0, -Infinity]
  /** The relay has greeted the current socket. It repeats that in answer to each heartbeat. */
  let isAdmitted = false
  /**
   * The next attempt uses the last connection's token. An app gives out no new token for a room that
   * it has deleted, so the page would otherwise never hear of the deletion.
   */
  let keepsToken = false
  /** Whether the token and socket are older than this attempt, as those of a head start are. */
  let [isEarlyToken, isEarlySocket] = [false, false]
  /** The relay has refused a token, and accepted none since. */
  let wasRefused = false
  /** Tells the relay that this client was connected before. */
  let back = ''
  /** @type {Framing} */
  let framing
  let isClosed = false
  /**
   * Why there is no connection.
   * @type {string | undefined}
   */
  let reason = CONNECTING
  /**
   * What has been reported during this outage.
   * @type {Set<string>}
   */
  const reported = new Set()
  /** The last reported problem with tokens. It is reported again only after another one. */
  let tokenProblem = ''
  /** Since when the current connection has worked. */
  let worksSince = Infinity
  /** @type {Receive} */
  let receive = () => {}
  let changed = () => {}
  let [timer, due, buffered] = [
    /** @type {ReturnType<typeof setTimeout> | undefined} */ (undefined),
    Infinity,
    0,
  ]
  let stopWatching = () => {}

  const isOpen = () => socket?.readyState === 1

  /**
   * Tells the core what has happened, does what it wants, and sets the timer.
   * @param {'start' | 'got_token' | 'opened' | 'heard' | 'said' | 'woke' | 'ended' | 'tick'
   *   | 'performed' | 'reconnect' | 'advanced'} event
   * @param {boolean | string} [detail]
   */
  const tell = (event, detail) => {
    if (isClosed || (gate?.isOpen === false && event !== 'ended')) return
    // The app asks for this connection, perhaps after a login.
    if (event === 'reconnect' || event === 'start') keepsToken = false
    for (const action of line.handle(event, performance.now(), detail) ?? []) act[action](event)
    const deadline = line.deadline()
    // A timer that fires too early does no harm, and most messages only put the deadline off.
    if (deadline === undefined || deadline >= due) return
    clearTimeout(timer)
    due = deadline
    timer = setTimeout(
      () => {
        due = Infinity
        // What is still being sent shows that the line works: the relay's answer may wait behind
        // it.
        if (socket?.bufferedAmount < buffered) tell('heard')
        buffered = socket?.bufferedAmount ?? 0
        tell('tick')
      },
      Math.max(0, deadline - performance.now()),
    )
  }

  /**
   * @param {string} code
   * @param {string} message
   */
  const reportOnce = (code, message) => {
    reason = message
    if (reported.has(message)) return
    reported.add(message)
    report(code, message)
  }

  /** @type {Record<string, (event?: string) => void>} */
  const act = {
    getToken() {
      const kept = keepsToken && pass && login === loginStamp() ? Promise.resolve(pass) : undefined
      keepsToken = false
      const early = kept ?? takeToken(head, address, options)
      isEarlyToken = Boolean(early)
      if (early === 'refused') return tell('got_token', false)
      const requestedIn = loginStamp()
      requestedAt = performance.now()
      tokens
        .next(early)
        .then((next) => {
          if (!isClosed) relation.token(next)
          return next
        })
        .then(
          (next) => {
            pass = next
            login = requestedIn
            tell('got_token', true)
          },
          (error) => {
            if (isClosed) return
            relation.token(undefined)
            // The app's server also has the socket, so this is like a relay that is down.
            if (error?.isOutage) {
              lose(error.message)
              relation.lost()
              return tell('ended', 'lost')
            }
            const cause = error ?? new Error('it was rejected without a reason')
            const message = `\`channel.token\` did not provide a token: ${error?.message ?? error}`
            if (!isNetworkFailure(cause)) deny(cause.status)
            withoutToken('UNAUTHORIZED', message, cause)
            tell('got_token', false)
          },
        )
    },
    connect() {
      try {
        open()
      } catch (error) {
        // On the first attempt the address is invalid, so throw. Later the failure counts as a
        // relay that is down.
        if (!socket && !tokens.canChange) {
          isClosed = true
          throw error
        }
        tell('ended', 'lost')
      }
    },
    drop(event) {
      forget()
      socket.close()
      lose(event === 'reconnect' ? '`reconnect()` was called' : 'the connection timed out')
      relation.lost()
    },
    ask() {
      clock.asked()
      socket.send('{}')
    },
    async explain() {
      const why = 'fetch' in globalThis ? await askWhy(address) : 'is it running?'
      if (reason !== undefined && !isClosed)
        reportOnce('RELAY', unreachable(`the relay at ${place(url)}`, `${reason}; ${why}`))
    },
  }

  /** @param {number} status The status of the token request, or the relay's close code. */
  const deny = (status) => {
    relation.admitted(null, DENIALS[status])
    relation.access(null)
  }

  /**
   * Denies the user, unless the next token may be accepted. A revocation is also how a server
   * changes a role, so only the answer to a later request says whether the user has lost access.
   * @param {number} code
   */
  const handleRefusal = (code) => {
    const mayBeRevoked = code === INVALID && tokens.canChange
    if (mayBeRevoked && isAdmitted) {
      revokedAt = performance.now()
      relation.admitted({ token: pass, login, isRevoked: true })
    } else if (!mayBeRevoked || requestedAt >= revokedAt + IAT_PRECISION) deny(code)
  }

  /**
   * @param {string} code
   * @param {string} message
   * @param {any} [cause] What the token function threw. A refusal by the relay has none.
   */
  const withoutToken = (code, message, cause) => {
    reason = message
    const problem = cause === undefined ? 'refused' : `failed ${cause.status}`
    if (problem === tokenProblem) return
    tokenProblem = problem
    const until = '; `channel.token` is retried, and performs wait until it succeeds'
    report(code, message + until, false, cause)
  }

  /** What the present socket still says does not count. */
  const forget = () => {
    socket.onopen = socket.onclose = socket.onmessage = null
    // An error that nobody hears would end a Node.js process.
    socket.onerror = () => {}
  }

  /** @param {string} why */
  const lose = (why) => {
    if (performance.now() - worksSince >= STABLE) reported.clear()
    worksSince = Infinity
    reason = why
    changed()
  }

  const followGate = () => {
    if (gate?.isOpen) return tell('start')
    if (isClosed) return
    tell('ended', 'final')
    if (!(socket?.readyState <= 1)) return
    forget()
    socket.close()
    lose('`disconnect()` was called')
    relation.lost()
  }

  const open = () => {
    const early = takeSocket(head, own ? undefined : address)
    isEarlySocket = Boolean(early)
    const mine =
      own || !(early || globalThis.document)
        ? new WebSocket(address + back)
        : new PageSocket(address + back, () => tell('advanced'), early)
    socket = mine
    isAdmitted = false
    framing = new Framing(mine, line)
    mine.binaryType = 'arraybuffer'
    mine.onopen = () => {
      if (isRoom) {
        clock.asked(true)
        mine.send(
          JSON.stringify({
            secret: relation.secret() ?? secret,
            ...(pass && { token: pass }),
            // A relay of 0.5.0 tests for it.
            notices: true,
            flow: true,
            epoch: relation.epoch(),
          }),
        )
      } else back = '&back=1'
      tell('opened')
      changed()
    }
    /** @param {{ data: any }} event */
    mine.onmessage = ({ data }) => {
      if (isClosed) return
      reason = undefined
      wasRefused = false
      tokenProblem = ''
      const notice = typeof data === 'string' && parseJson(data)
      // The relay sends notices even while the room does not work.
      if (worksSince === Infinity && !(isRoom && notice)) worksSince = performance.now()
      if (notice) return heed(notice)
      tell('heard')
      if (isRoom && clock.isStale) act.ask()
      const frames = framing.receive(bytes(data))
      if (!frames) {
        forget()
        mine.close()
        return closed(UNREADABLE, 'a message was corrupted in transit: check the proxy')
      }
      for (const frame of frames) {
        // A listener may have closed the node, or replaced the socket.
        if (isClosed || !mine.onmessage) return
        receive(frame)
      }
    }
    /** What went wrong. Node.js says it, browsers do not. */
    let error = ''
    /** @param {CloseEvent} event */
    mine.onclose = ({ code, reason: why }) => closed(code, why || error)
    // A `close` event follows, except where Node.js 20 cannot connect: its own WebSocket then says
    // no more.
    /** @param {any} event */
    mine.onerror = (event) => {
      error = event?.message ?? ''
      if (mine.readyState !== 0) return
      forget()
      closed(1006, error)
    }
  }

  /**
   * Sends a new token on an open connection.
   * @param {WebSocket} asker
   */
  const renewToken = async (asker) => {
    const next = await /** @type {() => unknown} */ (token)()
    if (asker.readyState !== 1 || typeof next !== 'string') return
    asker.send(JSON.stringify({ token: next }))
    // The relay ignores what is no token, and closes the connection for another user's.
    if (subjectOf(next) !== subjectOf(pass ?? '')) return
    pass = next
    relation.admitted({ token: next, login })
  }

  /**
   * The relay says something in text.
   * @param {Greeting & {
   *   max?: number,
   *   flow?: boolean,
   *   pieces?: number,
   *   now?: number,
   *   renew?: boolean,
   *   access?: Status['access'],
   * }} notice
   */
  const heed = (notice) => {
    const { max, now, renew, access } = notice
    if (now) clock.answered(now)
    // If this fails, the relay asks again.
    if (renew && tokens.canChange) renewToken(socket).catch(() => {})
    tell('heard')
    framing.handleNotice(notice)
    if (max && isRoom) relation.limit(max)
    if (!access) return
    if (!isAdmitted) relation.admitted({ token: pass, login })
    isAdmitted = true
    relation.access(access)
    relation.greeted(notice)
  }

  /**
   * The relay, or somebody before it, has closed the connection.
   * @param {number} code
   * @param {string} why
   */
  const closed = (code, why) => {
    if (isClosed) return
    // The head start may be at fault: its token was revoked since, or its socket silent for too long.
    if (!isAdmitted && (code === INVALID ? isEarlyToken : code === UNREADABLE && isEarlySocket)) {
      lose(CONNECTING)
      return tell('ended', code === INVALID ? 'refused' : 'lost')
    }
    keepsToken = code === REOPENED && isAdmitted
    const how =
      code === 1006
        ? 'the connection failed or was lost'
        : `the connection was closed with code ${code}`
    lose(why ? `${how}: ${why}` : how)
    relation.lost()
    if (code === REPLACED) {
      tell('ended', 'final')
      // This is the end of the channel: to connect again would throw the other node off.
      const message = `another node with the id \`${node}\` has connected to the relay, so this one has stopped: give every node an id of its own; to continue here instead, reload the page or restart the process`
      return report('DUPLICATE_ID', message, true)
    }
    if (isRoom && (code === DELETED || code === RECREATED))
      return void handleDeletion(code === RECREATED)
    const refusal = REFUSALS[code]
    if (refusal) {
      const message = `the relay denied access to the room: ${why}`
      // A single expired token is routine: the function is simply asked for the next one.
      const isRoutine = code === EXPIRED && tokens.canChange && !wasRefused
      wasRefused = true
      if (!isRoutine) handleRefusal(code)
      // A token function that returns nothing may only be waiting for its server.
      if (code !== EXPIRED && (pass || !tokens.canChange)) relation.refused()
      if (!tokens.canChange) {
        tell('ended', 'final')
        return report(refusal, message, true)
      }
      if (!isRoutine) withoutToken(code === EXPIRED ? 'UNAUTHORIZED' : refusal, message)
      return tell('ended', code === EXPIRED ? 'expired' : 'refused')
    }
    const message = `the relay closed the connection: ${why || 'it gave no reason'} (${code})`
    // The node still reconnects: the relay may be rolled back, and then the pending performs go
    // through.
    if (code === UNREADABLE && why.includes('version of Conflux') && !reported.has(message))
      relation.outdated()
    if (!SILENT.includes(code)) reportOnce('RELAY', message)
    tell('ended', 'lost')
  }

  /** @param {boolean} isReplaced */
  const handleDeletion = async (isReplaced) => {
    const message = isReplaced
      ? 'the room was deleted, and a new one has its name: reload the page to open it'
      : 'the room was deleted'
    const goesOn = await relation.deleted(fail('ROOM_DELETED', message), isReplaced)
    tell('ended', goesOn ? 'lost' : 'final')
    if (!goesOn && !isClosed) report('ROOM_DELETED', message, true)
  }

  /** @param {Uint8Array} message */
  const post = (message) => {
    framing.send(message)
    tell('said')
  }

  /**
   * @param {string} to
   * @param {Uint8Array} frame
   */
  const send = (to, frame) => {
    if (!isOpen()) return
    if (isRoom) post(frame)
    // A user's own class may lack `bufferedAmount`.
    else if (!(socket.bufferedAmount >= MAX_BUFFERED)) post(seal(to, frame))
  }

  const check = () => {
    // Node.js 20 has no global WebSocket, so the user may pass a class.
    if (typeof WebSocket === 'function') return
    const message =
      'the channel `websocket` needs WebSocket, which is not available: pass one, such as that of the npm package ws, as `channel.WebSocket`'
    throw fail('UNSUPPORTED', message)
  }

  return {
    check,
    now: () => clock.now(isOpen()),
    get connected() {
      return isOpen()
    },
    get reason() {
      return reason
    },
    connect(id, onFrame, onChange, room) {
      check()
      ;[node, receive, changed] = [id, onFrame, onChange]
      const who = isRoom ? '' : `&id=${encodeURIComponent(id)}&client=${client}&notices=1`
      address = withQuery(url, `room=${encodeURIComponent(room)}${who}`)
      line = relation.connection(isRoom && tokens.canChange)
      if (gate) gate.onChange = followGate
      tell('start')
      stopWatching = platform.onReturn?.(() => tell('woke')) ?? stopWatching
    },
    performed() {
      if (reason !== undefined) tell('performed')
    },
    reconnect: () => tell('reconnect'),
    askForCopy() {
      if (isOpen()) socket.send('{"copy":true}')
    },
    changeSecret() {
      if (!(socket?.readyState <= 1)) return
      forget()
      socket.close()
      lose('the node is reconnecting to send saved performs')
      tell('start')
    },
    disconnect() {
      isClosed = true
      clearTimeout(timer)
      stopWatching()
      tokens.end()
      socket?.close()
      takeSocket(head)
    },
    send,
    broadcast: (frame) => send('', frame),
  }
}
