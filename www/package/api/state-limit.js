// The limit on a room's state, which the judge enforces before it appends an action. An action that
// does not grow the state is always accepted.
import { fail } from '../common/errors.js'
import { RESERVE } from '../common/reserve.js'
import { compareJson } from './state-growth.js'

/** @import { Greeting } from '../common/channel.js' */
/** @import { Context } from './context.js' */
/**
 * @typedef {object} Size
 * @property {unknown} state
 * @property {any} json What is saved of it.
 * @property {number} bytes
 * @property {number} weight The bytes that it takes in a server's heap; 0 elsewhere.
 */

/** The default of the option `maxStateBytes`. */
const MAX_STATE_BYTES = 32 * 2 ** 20
/** A relay stores two snapshots, and after each of them up to as many bytes of actions. */
const STORED_COPIES = 4
/** A state that was above the limit when it was first saved may grow to this multiple of that size. */
const SPACE = 1.25
/** The key of a document's bookkeeping, which a removal can enlarge. */
const META = '@@conflux'

/** @param {string} text */
const bytesOf = (text) =>
  /[^ -~]/.test(text) ? new TextEncoder().encode(text).length : text.length

export class StateLimit {
  #context
  #serialize
  /**
   * The state that was measured last. The next one is measured by its difference.
   * @type {Size}
   */
  #last = { state: undefined, json: undefined, bytes: 0, weight: 0 }
  /** The size of the first state that this node has judged against since it has loaded one. */
  #loadedBytes = 0
  /**
   * The perform that is being judged. `factor` is the multiple of the limit that it may use.
   * @type {{ factor: number, by: string | undefined } | undefined}
   */
  #perform
  /** The relay's `--max-room`. */
  #maxRoom = Infinity

  /**
   * @param {Context} context
   * @param {(state: unknown) => unknown} [serialize]
   */
  constructor(context, serialize) {
    this.#context = context
    this.#serialize = serialize
  }

  get #heap() {
    return this.#context.machine.hooks.heap
  }

  /** @param {Greeting} greeting */
  greeted({ maxRoom = Infinity, room }) {
    this.#maxRoom = maxRoom
    if (room && this.#last.state === undefined) this.#heap?.checkDownload(room.bytes)
  }

  /**
   * Measures a state as it is loaded. On a server, this throws if the heap cannot hold it.
   * @type {(json: string, bytes: number, load: () => unknown) => unknown}
   */
  load(json, bytes, load) {
    const weight = this.#heap?.weigh(json) ?? 0
    this.#heap?.checkLoad(weight)
    const state = load()
    // `serialize` may not know the state of an older version, which is never judged against.
    this.#last = { state, json: undefined, bytes, weight }
    this.#loadedBytes = 0
    return state
  }

  /**
   * The same for the result of a committed action, which cannot be refused.
   * @param {unknown} state
   */
  follow(state) {
    if (!this.#heap || this.#perform || this.#context.node.optimistic) return
    const [old, next] = [this.#last, this.#measure(state)]
    this.#heap.checkReplay(next.weight, next.weight - old.weight)
  }

  /**
   * A method is about to run on this state. Returns the state's size in bytes.
   * @param {unknown} state
   * @param {string | undefined} by On a server, the id of the node that performs it.
   */
  begin(state, by) {
    this.#perform = { factor: 1, by }
    const { bytes } = this.#measure(state)
    this.#loadedBytes ||= bytes
    return bytes
  }

  /** @param {number} factor See common/reserve.js. */
  allow(factor) {
    if (this.#perform && !this.#context.node.optimistic) this.#perform.factor = factor
  }

  /**
   * Throws `TOO_LARGE` if the running perform must not lead from one state to the other.
   * @type {(before: unknown, after: unknown) => void}
   */
  admit(before, after) {
    const { factor = 1, by } = this.#perform ?? {}
    this.#perform = undefined
    const [old, next] = [this.#measure(before), this.#measure(after)]
    const growth = next.bytes - old.bytes
    if (growth <= 0) return
    // If this throws, the next action starts from `before` again.
    this.#last = old
    const limit = this.#limit
    const isBookkeeping = () => growth <= this.#growthOf(old.json?.[META], next.json?.[META]).bytes
    // A server's own performs report its effects, which would run again otherwise.
    const isOwn = () => by !== undefined && by === this.#context.core.status().id
    const mayUseReserve = () => factor > 1 || isOwn() || isBookkeeping()
    const fits =
      next.bytes <= limit.bytes ||
      // The limit may have been lowered since the room was filled.
      (factor > 1 && next.bytes <= factor * Math.max(limit.bytes, this.#loadedBytes)) ||
      (next.bytes <= RESERVE * limit.bytes && mayUseReserve())
    if (!fits)
      throw fail(
        'TOO_LARGE',
        `the room is full: its state would have ${next.bytes} bytes, and ${limit.name} allows ${limit.bytes}. Delete something first`,
      )
    this.#heap?.checkGrowth(next.weight, next.weight - old.weight, mayUseReserve)
    this.#last = next
  }

  get #limit() {
    const { options, core } = this.#context
    const [own, ofRelay] = [options.maxStateBytes ?? MAX_STATE_BYTES, this.#maxRoom / STORED_COPIES]
    const [usual, first] = [Math.min(own, ofRelay), core.firstBytes() ?? this.#loadedBytes]
    // Two snapshots must fit in any case.
    const bytes = first > usual ? Math.min(SPACE * first, this.#maxRoom / 2) : usual
    const name = own <= ofRelay ? '`maxStateBytes`' : "the relay's --max-room"
    return { bytes: Math.floor(bytes), name }
  }

  /** @type {(state: unknown) => Size} */
  #measure(state) {
    const last = this.#last
    if (last.json === undefined && last.state !== undefined) last.json = this.#toJson(last.state)
    if (state === last.state) return last
    const json = this.#toJson(state)
    const { bytes, weight } = this.#growthOf(last.json, json)
    return (this.#last = { state, json, bytes: last.bytes + bytes, weight: last.weight + weight })
  }

  /** @param {unknown} state */
  #toJson(state) {
    return this.#serialize ? this.#serialize(state) : state
  }

  /** @type {(before: unknown, after: unknown) => { bytes: number, weight: number }} */
  #growthOf(before, after) {
    const heap = this.#heap
    let [bytes, weight] = [0, 0]
    compareJson(before, after, (json, sign) => {
      bytes += sign * bytesOf(json)
      if (heap) weight += sign * heap.weigh(json)
    })
    return { bytes, weight }
  }
}
