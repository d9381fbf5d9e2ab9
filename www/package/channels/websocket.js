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
import { parseJson } from '../common/relay-http.js'
import { askWhy } from './ask-why.js'
import { RelayClock } from './clock.js'
import { takeSocket, takeToken } from './first-attempt.js'
import { Framing } from './framing.js'
import { PageSocket } from './page-socket.js'
import { Tokens, isNetworkFailure, isRefusal } from './tokens.js'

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
  /** Counts the requests for a token. Only the latest one's answer counts. */
  let requests = 0
  /** @type {string | undefined} Whom the latest request has been refused for: `''` is nobody. */
  let refusedUser
  /** @type {string | undefined} The token with which this node has last replaced another user. */
  let reasserted
  /** The relay has revoked the last token that it had accepted. */
  let isRevoked = false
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
  /** The page is frozen or cached. A browser would keep its socket open, and answer the pings. */
  let isAway = false
  /** The user has logged out, and no other token can come. */
  let hasLeft = false
  const mayConnect = () => gate?.isOpen !== false && !isAway && !hasLeft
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
  /** @type {((() => void) | false | undefined)[]} */
  let stops = []

  const isOpen = () => socket?.readyState === 1

  /**
   * Tells the core what has happened, does what it wants, and sets the timer.
   * @param {'start' | 'got_token' | 'opened' | 'woke' | 'ended' | 'tick' | 'performed'
   *   | 'reconnect' | 'advanced'} event
   * @param {boolean | string} [detail]
   */
  const tell = (event, detail) => {
    if (isClosed || (!mayConnect() && event !== 'ended')) return
    // The app asks for this connection, perhaps after a login.
    if (event === 'reconnect' || event === 'start') keepsToken = false
    for (const action of line.handle(event, performance.now(), detail) ?? []) act[action](event)
    wakeAt(line.deadline())
  }

  /** @param {'heard' | 'said'} event */
  const noteTraffic = (event) => {
    if (!isClosed && mayConnect()) wakeAt(line[event](performance.now()))
  }

  /** @param {number} [deadline] A core that has crashed returns none. */
  const wakeAt = (deadline = Infinity) => {
    // A timer that fires too early does no harm, and most messages only put the deadline off.
    if (deadline >= due) return
    clearTimeout(timer)
    due = deadline
    timer = setTimeout(
      () => {
        due = Infinity
        // What is still being sent shows that the line works: the relay's answer may wait behind
        // it.
        if (socket?.bufferedAmount < buffered) noteTraffic('heard')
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
      ;[keepsToken, refusedUser] = [false, undefined]
      const [early, isRefused] = kept ? [kept] : (takeToken(head, address, options) ?? [])
      isEarlyToken = Boolean(early)
      const [requestedIn, mine] = [loginStamp(), ++requests]
      const isCurrent = () => !isClosed && mine === requests
      requestedAt = performance.now()
      tokens.next(early).then(
        (next) => {
          if (!isCurrent()) return
          const mayUse = relation.token(next)
          // That call may have noticed a logout.
          if (!isCurrent()) return
          pass = mayUse ? next : undefined
          login = requestedIn
          tell('got_token', mayUse)
        },
        (error) => isCurrent() && handleTokenFailure(error, isRefused),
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
      const why = await askWhy(address)
      if (reason === undefined || isClosed) return
      const both = reason.includes(why) ? reason : `${reason}; ${why}`
      reportOnce('RELAY', unreachable(`the relay at ${place(url)}`, both))
    },
  }

  /**
   * @param {any} error
   * @param {boolean} [isQuiet] The app does not expect a token yet.
   */
  const handleTokenFailure = (error, isQuiet) => {
    const cause = error ?? new Error('it was rejected without a reason')
    if (isRefusal(cause)) {
      ;[pass, refusedUser] = [undefined, `${cause.sub ?? ''}`]
      // After a revocation, it is the same user who has lost access.
      if (cause.sub !== undefined || cause.status === 401 || !isRevoked)
        relation.turnedAway(cause.sub === undefined ? undefined : `${cause.sub}`)
    }
    relation.token(undefined)
    // The app's server also has the socket, so this is like a relay that is down.
    if (cause.isOutage) {
      lose(cause.message)
      relation.lost()
      return tell('ended', 'lost')
    }
    const message = `\`channel.token\` did not provide a token: ${error?.message ?? error}`
    if (!isQuiet && !isNetworkFailure(cause)) deny(cause.status)
    if (!isQuiet) withoutToken('UNAUTHORIZED', message, cause)
    tell('got_token', false)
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
      isRevoked = true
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

  /** @param {string} why Ends the connection or the attempt, and begins another if that is allowed. */
  const restart = (why) => {
    if (isClosed) return
    // The next token may come hours later, and no longer says who has opened this page.
    if (!mayConnect()) relation.token(undefined)
    requests++
    tell('ended', 'final')
    if (socket?.readyState <= 1) {
      forget()
      socket.close()
      lose(why)
      relation.lost()
    }
    tell('start')
  }

  /** @param {boolean} away */
  const handleAway = (away) => {
    if (away === isAway) return
    isAway = away
    restart('the page was suspended')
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
      noteTraffic('heard')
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
    // A `close` event follows, except after a violation of a CSP in Chromium.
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
    noteTraffic('heard')
    framing.handleNotice(notice)
    if (max && isRoom) relation.limit(max)
    if (!access) return
    if (!isAdmitted) relation.admitted({ token: pass, login })
    isAdmitted = true
    isRevoked = false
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
      // A token function that returns nothing may only be waiting for its server, so the copy stays.
      if (code !== EXPIRED && (pass || !tokens.canChange)) relation.refused()
      else if (code !== EXPIRED) relation.turnedAway()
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
    noteTraffic('said')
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
    if (typeof WebSocket !== 'function')
      throw fail('UNSUPPORTED', '`channel.WebSocket` must be a class')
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
      if (gate) gate.onChange = () => restart('`disconnect()` was called')
      // The node knows its user only after it has been created.
      queueMicrotask(() => isClosed || mayConnect() || relation.token(undefined))
      tell('start')
      stops = [platform.onReturn?.(() => tell('woke')), isRoom && platform.onAway?.(handleAway)]
    },
    performed() {
      if (reason !== undefined) tell('performed')
    },
    reconnect: () => tell('reconnect'),
    logOut() {
      if (!isRoom) return
      hasLeft = !tokens.canChange
      pass = undefined
      deny(401)
      if (line) restart('the user has logged out')
    },
    async checkUser(isForgotten) {
      if (!isRoom || !tokens.canChange || !mayConnect()) return
      const known = pass && subjectOf(pass)
      try {
        const next = await new Tokens(token).next()
        if ((next && subjectOf(next)) !== known) return restart('the user has changed')
        if (!next || !isOpen() || !pass || subjectOf(pass) !== known) return
        // Another page's late answer, or another room's refusal, has made the browser forget this
        // user. But two pages may have different users, and must not keep replacing each other's.
        if (!isForgotten && reasserted === pass) return
        if (!isForgotten) reasserted = pass
        relation.token(next)
      } catch (/** @type {any} */ error) {
        if (isRefusal(error) && `${error.sub ?? ''}` !== refusedUser)
          restart('the user has changed')
      }
    },
    askForCopy() {
      if (isOpen()) socket.send('{"copy":true}')
    },
    changeSecret() {
      if (!(socket?.readyState <= 1)) return
      forget()
      socket.close()
      lose('reconnecting to send saved performs')
      tell('start')
    },
    disconnect() {
      isClosed = true
      clearTimeout(timer)
      for (const stop of stops) if (stop) stop()
      tokens.end()
      socket?.close()
      takeSocket(head)
    },
    send,
    broadcast: (frame) => send('', frame),
  }
}
