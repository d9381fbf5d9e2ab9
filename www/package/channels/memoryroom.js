// Rooms inside one Node.js process, for tests. They run the same service as the relay
// (src/js/memory_room.rs).
import { randomUUID } from 'node:crypto'
import { fail } from '../common/errors.js'
import { toJson } from '../common/json.js'
import { loginStamp } from '../common/login.js'
import { describe, invalid } from '../common/options.js'
import { createSealer, deriveKey } from '../common/sealer.js'
import { viewerOf } from '../common/viewer.js'

/** @import { Admission, Channel, Receive, Relation } from '../common/channel.js' */
/**
 * @typedef {{
 *   id: number,
 *   role: string,
 *   name: string,
 *   claims: string,
 *   receive: Receive,
 *   changed: () => void,
 *   admitted: () => void,
 *   app: Relation['app'],
 *   socket?: number,
 * }} Guest
 */

/** @type {Map<string, Room>} */
const rooms = new Map()
/** Ids start at 2, because a host treats 1 as its own node (`GUEST` in src/host/room.rs). */
let lastId = 1
/**
 * The key for private values, which lasts as long as the process.
 * @type {import('../common/sealer.js').SealKey[] | undefined}
 */
let keys
const getKeys = () => (keys ??= [deriveKey(randomUUID())])

class Room {
  /** @type {Set<Guest>} */
  guests = new Set()
  /** For `openFiles`. */
  files = new Map()
  /**
   * Once a guest with the `judge` role has joined, writers no longer judge, as with
   * `--auth-key`.
   */
  #hasJudge = false
  /** @type {NodeJS.Timeout | undefined} */
  #timer
  #isScheduled = false

  /** @param {any} core */
  constructor(core) {
    this.core = core
  }

  /** @param {Guest} guest */
  mayJudge({ role }) {
    return role === 'judge' || (role === 'write' && !this.#hasJudge)
  }

  /**
   * Stands in for a server's route (server/view-route.js).
   * @type {(room: string, claims: Record<string, unknown>) => ReturnType<NonNullable<Admission['view']>>}
   */
  async view(room, claims) {
    const judges = [...this.guests].filter((it) => this.mayJudge(it)).map((it) => it.app())
    const { node, view } = judges.find((it) => it.view) ?? {}
    if (!view)
      return { error: fail('UNSUPPORTED', 'the page that runs this room has no option `view`') }
    try {
      await node.read()
    } catch (/** @type {any} */ error) {
      return { error, isTransient: true }
    }
    try {
      const { unseal } = createSealer(room, getKeys)
      const context = { room, signal: new AbortController().signal, unseal }
      const value = await view(node.getState(), viewerOf(claims), context)
      return { view: JSON.parse(toJson(value ?? null, 'its result')) }
    } catch (/** @type {any} */ error) {
      return { error: fail('HOOK_FAILED', `\`view\` failed: ${error?.message ?? error}`) }
    }
  }

  /**
   * Runs the service in a later task, because nodes call their channel while their core is
   * borrowed.
   */
  schedule() {
    if (!this.#isScheduled) setImmediate(() => this.#run())
    this.#isScheduled = true
  }

  #run() {
    this.#isScheduled = false
    clearTimeout(this.#timer)
    const hadJudge = this.#hasJudge
    this.#hasJudge ||= [...this.guests].some(({ role }) => role === 'judge')
    for (const guest of this.guests) {
      if (!guest.socket || (guest.role === 'write' && this.#hasJudge !== hadJudge))
        this.#connect(guest)
    }
    const sockets = new Map([...this.guests].map((guest) => [guest.socket, guest]))
    for (const [socket, frame] of this.core.run(performance.now())) {
      const guest = sockets.get(socket)
      if (!guest || guest.socket !== socket) continue
      if (frame) guest.receive(frame)
      else this.#connect(guest)
    }
    const deadline = this.core.deadline()
    if (deadline !== undefined)
      this.#timer = setTimeout(() => this.schedule(), Math.max(0, deadline - performance.now()))
  }

  /**
   * Gives a guest a new socket.
   * @param {Guest} guest
   */
  #connect(guest) {
    if (guest.socket) this.core.disconnect(guest.socket)
    guest.socket = undefined
    guest.changed()
    // A status listener may have closed the node.
    if (!this.guests.has(guest)) return
    guest.socket = ++lastId
    const role = this.mayJudge(guest) ? 'judge' : guest.role
    this.core.connect(guest.socket, guest.id, role, guest.name, guest.claims)
    guest.changed()
    guest.admitted()
  }
}

/**
 * The name and the claims, as the relay reads them from a token.
 * @param {any} claims
 */
const identify = (claims) => {
  if (claims === undefined) return { name: '', claims: '' }
  if (describe(claims) !== 'an object')
    throw invalid(`\`channel.claims\` must be an object, and is ${describe(claims)}`)
  if ('role' in claims) throw invalid('`channel.claims` has a `role`: pass it as `channel.role`')
  const sub = Number.isInteger(claims.sub) ? String(claims.sub) : claims.sub
  try {
    return {
      name: typeof claims.name === 'string' ? claims.name : '',
      claims: JSON.stringify({ ...claims, sub, name: undefined, room: undefined, exp: undefined }),
    }
  } catch (error) {
    throw invalid(`\`channel.claims\` must be JSON: ${error}`)
  }
}

/**
 * Connects a node to an in-memory room, which is deleted when its last node closes.
 * @type {(
 *   options: { room: unknown, role?: 'read' | 'write' | 'judge', claims?: unknown },
 *   CoreRoom: any,
 *   core: Relation,
 * ) => Channel}
 */
export const memoryRoom = ({ room: name, role = 'write', claims }, CoreRoom, core) => {
  if (typeof name !== 'string' || name === '')
    throw invalid(`\`channel.room\` must be a non-empty string, and is ${describe(name)}`)
  if (!['read', 'write', 'judge'].includes(role))
    throw invalid(`\`channel.role\` must be "read", "write" or "judge", and is ${describe(role)}`)
  const login = loginStamp()
  /** @type {Guest} */
  const guest = {
    id: ++lastId,
    role,
    ...identify(claims),
    receive() {},
    changed() {},
    admitted() {
      const all = { ...JSON.parse(guest.claims || '{}'), name: guest.name || undefined }
      core.admitted({ login, claims: all, view: () => room.view(name, all) })
      core.access(role)
    },
    app: core.app,
  }
  let group = ''
  const keyOf = (/** @type {string} */ room) => JSON.stringify([group, room])
  /** @type {Room} */
  let room
  /** @param {Uint8Array} frame */
  const broadcast = (frame) => {
    room.core.receive(guest.socket ?? 0, guest.id, frame)
    room.schedule()
  }
  return {
    get connected() {
      return guest.socket !== undefined
    },
    files: (other) => (other === name ? room : rooms.get(keyOf(other)))?.files,
    mayJudge: () => room?.mayJudge(guest),
    sealer: () => (room?.mayJudge(guest) ? createSealer(name, getKeys) : undefined),
    connect(_id, receive, changed, channel) {
      group = channel
      room = rooms.get(keyOf(name)) ?? new Room(new CoreRoom(channel))
      rooms.set(keyOf(name), room)
      room.guests.add(Object.assign(guest, { receive, changed }))
      room.schedule()
    },
    disconnect() {
      room.core.disconnect(guest.socket ?? 0)
      guest.socket = undefined
      room.guests.delete(guest)
      if (room.guests.size === 0) rooms.delete(keyOf(name))
      room.schedule()
    },
    send: (_to, frame) => broadcast(frame),
    broadcast,
  }
}
