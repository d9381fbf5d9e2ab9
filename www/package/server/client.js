// What the app's backend does with rooms: in the server's process, or in another one.
import { setTimeout as sleep } from 'node:timers/promises'
import { backoff } from '../common/backoff.js'
import { fail, withApplied } from '../common/errors.js'
import { toJson } from '../common/json.js'
import { badArgument, checkNames, invalidArgument } from '../common/options.js'
import { faultOf } from '../common/relay-http.js'
import { VIEW_ROUTE } from '../common/viewer.js'
import { isUserId } from './sign.js'

/** @import * as api from '../types/backend.js' */
/**
 * @typedef {object} Backend
 * @property {(route: string, init: RequestInit) => Promise<Response>} fetch
 * @property {(claims: object, issuedAt?: number) => string} sign
 * @property {(room: string) => boolean} [serves]
 * @property {(user: any, room: string) => unknown} profile
 * @property {(json: any, room: string) => unknown} toState
 */
/**
 * @typedef {object} Calls
 * @property {(room: string, user: any, issuedAt?: () => number) => Promise<string>} token
 * @property {(room: string, options: api.RetryOptions) => Promise<void>} deleteRoom
 * @property {(room: string, sub: unknown, options: api.RetryOptions) => Promise<void>} revokeAccess
 */
/** @typedef {api.Rooms<any, any> & { [CALLS]: Calls }} Client */

/** The default and the relay's limit, in ms. */
const [TIMEOUT, MAX_TIMEOUT] = [10_000, 60_000]
/** The relay answers when the time is up, and its answer says more than an abort. In ms. */
const GRACE = 2_000
/** After these errors, the same request may succeed. The first one may have had an effect. */
const TRANSIENT = ['RELAY', 'RUNNING', 'STORAGE_FAILED']
const BAD_TOKEN =
  "the token is invalid: `key` must be exactly the server's, without the quotes of an env file. If it is, compare `kid`, `audience`, `issuer` and the clocks"
const SERVICE = { sub: 'conflux-service' }
/** How the relay's answers begin. Anything else is from the app, such as its `index.html`. */
const ANSWER = /^\{("(state|view|action|files|removed|index|revokedAt)"|\})/
/**
 * The key of a client's calls that are not in the interface `Rooms`. It is global, because an app
 * can load several copies of this module: each entry has one, for `import` and for `require`.
 */
export const CALLS = Symbol.for('conflux.calls')

/** @param {Response} response */
const readAnswer = async (response) => {
  const { ok, status, url } = response
  const text = await response.text()
  if (ok && ANSWER.test(text)) return JSON.parse(text)
  if (text.startsWith('{"error":{"code"')) {
    const { code, message } = JSON.parse(text).error
    const isVerdict = status === 422
    // The relay does not tell a caller what is wrong with a token, and this client has signed it.
    const isBadToken = status === 401 && message.startsWith('the token is invalid')
    return {
      error: fail(code, isBadToken ? BAD_TOKEN : message),
      isVerdict,
      isTransient: !isVerdict && TRANSIENT.includes(code),
    }
  }
  const why = /^conflux: (.*)/.exec(text)?.[1] ?? "check `url`, and the server's `allowBackend`"
  const error = fail('RELAY', `${url.split('?')[0]} responded with ${status}: ${why}`)
  return { error, isTransient: status >= 500 }
}

/** @param {any} cause */
const unreachable = (cause) => {
  const error = fail('RELAY', `the room server cannot be reached: ${faultOf(cause)}`)
  return { error: Object.assign(error, { cause }), isTransient: true }
}

/**
 * HTTP cannot tell `undefined` from `null`, which a schema may turn into a wrong value.
 * @param {unknown} args
 */
const encodeArgs = (args) => {
  if (!Array.isArray(args)) throw badArgument('perform', 'a list of arguments', args)
  const given = args.slice(0, args.findLastIndex((arg) => arg !== undefined) + 1)
  if (given.includes(undefined))
    throw fail('INVALID_ARGUMENT', 'only the last arguments may be undefined: pass null instead')
  return toJson(given, 'args')
}

/** @param {any} used */
const toIds = (used) => {
  const expected = 'a list of the ids of files'
  if (typeof used !== 'object' || !used?.[Symbol.iterator])
    throw badArgument('removeUnusedFiles', expected, used)
  const ids = [...new Set(used)]
  for (const id of ids)
    if (typeof id !== 'string') throw badArgument('removeUnusedFiles', `${expected} only`, id)
  return ids
}

/** @type {(caller: string, options: { timeout?: unknown }, ...others: string[]) => void} */
const checkOptions = (caller, options, ...others) => {
  checkNames(caller, Object.keys(options), [...others, 'timeout'], invalidArgument)
  const { timeout = TIMEOUT } = options
  if (typeof timeout !== 'number' || !(timeout > 0 && timeout <= MAX_TIMEOUT))
    throw badArgument(caller, `a \`timeout\` of 1 to ${MAX_TIMEOUT} ms`, timeout)
}

/**
 * Sends a request until it is answered or its time is up, so that a restart of the server goes
 * unnoticed.
 * @param {(left: number, signal: AbortSignal) => Promise<Response>} send
 * @param {number} timeout
 * @param {boolean} mayRepeat
 */
const request = async (send, timeout, mayRepeat) => {
  const deadline = performance.now() + timeout
  let mayHaveApplied = false
  for (let failures = 0; ; failures++) {
    const left = Math.max(1, Math.ceil(deadline - performance.now()))
    const sent = send(left, AbortSignal.timeout(left + GRACE))
    const { error, isTransient, isVerdict, ...answer } = await sent
      .then(readAnswer)
      .catch(unreachable)
    if (!error) return answer
    mayHaveApplied ||= isTransient
    const pause = backoff({ first: 50, longest: 1_000 }, failures)
    if (!isTransient || !mayRepeat || performance.now() + pause > deadline)
      throw withApplied(error, mayHaveApplied && !isVerdict)
    await sleep(pause)
  }
}

/** @type {(backend: Backend) => Client} */
export const createClient = (backend) => {
  /** @type {(caller: string, room: unknown) => void} */
  const checkRoom = (caller, room) => {
    if (typeof room !== 'string' || room === '') throw badArgument(caller, "a room's name", room)
    if (backend.serves?.(room) === false) throw badArgument(caller, 'one of its `rooms`', room)
  }
  /** @type {(room: string, user: api.Identity, role: string, issuedAt?: () => number) => Promise<string>} */
  const sign = async (room, user, role, issuedAt) => {
    const { sub, name, claims } = user
    const profile = user === SERVICE ? undefined : await backend.profile(user, room)
    const identity = { sub, name: name ?? undefined, claims, profile: profile ?? undefined }
    return backend.sign({ ...identity, role, room }, issuedAt?.())
  }
  /** @type {(room: string, route: string) => string} */
  const address = (room, route) => `/api/${route}?${new URLSearchParams({ name: room })}`
  /** @type {(route: string, method: string, token: string, timeout: number, body?: string) => Promise<any>} */
  const get = (route, method, token, timeout, body) => {
    const init = { method, body, headers: { authorization: `Bearer ${token}` } }
    /** @type {Parameters<typeof request>[0]} */
    const send = (left, signal) => backend.fetch(`${route}&timeout=${left}`, { ...init, signal })
    return request(send, timeout, true)
  }

  /** @type {Calls} */
  const calls = {
    async token(room, user, issuedAt) {
      checkRoom('token', room)
      // A page with the role `judge` could replace the state.
      if (!['read', 'write'].includes(user?.role))
        throw badArgument('token', '`role` to be "read" or "write"', user?.role)
      return sign(room, user, user.role, issuedAt)
    },

    async deleteRoom(room, options) {
      checkRoom('deleteRoom', room)
      checkOptions('deleteRoom', options)
      const token = await sign(room, SERVICE, 'judge')
      await get(address(room, 'rooms/-'), 'DELETE', token, options.timeout ?? TIMEOUT)
    },

    async revokeAccess(room, sub, options) {
      checkRoom('revokeAccess', room)
      if (!isUserId(sub))
        throw badArgument('revokeAccess', "a user's id: a non-empty string or an integer", sub)
      checkOptions('revokeAccess', options)
      const token = await sign(room, SERVICE, 'judge')
      const body = JSON.stringify({ sub, room })
      await get(address(room, 'revocations'), 'POST', token, options.timeout ?? TIMEOUT, body)
    },
  }

  return {
    [CALLS]: calls,
    token: (room, user) => calls.token(room, user),

    /** @type {(room: string, options?: api.ReadOptions) => Promise<any>} */
    async read(room, options = {}) {
      const { as, timeout = TIMEOUT } = options
      checkRoom('read', room)
      checkOptions('read', options, 'as')
      const deadline = performance.now() + timeout
      const route = `${address(room, 'rooms/-/state')}&create=true`
      const token = await sign(room, SERVICE, 'judge')
      const { state, index, version } = await get(route, 'GET', token, timeout)
      const first = { state: backend.toState(state, room), index, version }
      if (!as) return first
      const usersToken = await sign(room, as, 'read')
      const left = deadline - performance.now()
      const { view } = await get(address(room, VIEW_ROUTE), 'POST', usersToken, left)
      return { ...first, view }
    },

    /** @type {(room: string, method: string, args?: any, options?: api.BackendPerformOptions) => Promise<any>} */
    async perform(room, method, args = [], options = {}) {
      const { as, idempotencyKey: key, timeout = TIMEOUT } = options
      checkRoom('perform', room)
      checkOptions('perform', options, 'as', 'idempotencyKey')
      if (typeof method !== 'string') throw badArgument('perform', "a method's name", method)
      // A route whose user is missing must not act as the server.
      if ('as' in options && !as) throw badArgument('perform', '`as` to be a user', as)
      if (key !== undefined && (typeof key !== 'string' || key === ''))
        throw badArgument('perform', '`idempotencyKey` to be a non-empty string', key)
      const fields = `"method":${JSON.stringify(method)},"args":${encodeArgs(args)}`
      const headers = {
        authorization: `Bearer ${await sign(room, as ?? SERVICE, 'judge')}`,
        ...(key && { 'idempotency-key': new URLSearchParams({ key }).toString() }),
      }
      /** @type {Parameters<typeof request>[0]} */
      const send = (left, signal) => {
        const body = `{${fields},"timeout":${left}}`
        return backend.fetch(address(room, 'rooms/-/perform'), {
          method: 'POST',
          headers,
          body,
          signal,
        })
      }
      return (await request(send, timeout, key !== undefined)).action
    },

    async listFiles(room, options = {}) {
      const { timeout = TIMEOUT } = options
      checkRoom('listFiles', room)
      checkOptions('listFiles', options)
      const token = await sign(room, SERVICE, 'judge')
      return get(address(room, 'rooms/-/files'), 'GET', token, timeout)
    },

    async removeUnusedFiles(room, used, options = {}) {
      const { dryRun = false, timeout = MAX_TIMEOUT } = options
      checkRoom('removeUnusedFiles', room)
      checkOptions('removeUnusedFiles', options, 'dryRun')
      const body = JSON.stringify({ used: toIds(used), dryRun })
      const token = await sign(room, SERVICE, 'judge')
      return get(address(room, 'rooms/-/files/cleanup'), 'POST', token, timeout, body)
    },
  }
}

/** @type {(caller: string, server: any) => Calls} */
const callsOf = (caller, server) => {
  if (server?.[CALLS]) return server[CALLS]
  const expected = 'the result of `await createServer()` or `connectServer()` as its first argument'
  throw badArgument(caller, expected, server)
}

/** @type {typeof api.deleteRoom} */
export const deleteRoom = async (server, room, options) =>
  callsOf('deleteRoom', server).deleteRoom(room, options ?? {})

/** @type {typeof api.revokeAccess} */
export const revokeAccess = async (server, room, sub, options) =>
  callsOf('revokeAccess', server).revokeAccess(room, sub, options ?? {})
