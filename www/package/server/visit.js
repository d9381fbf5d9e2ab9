// One node of a service in one room: runs `onOpen`, and finishes the room's work before it leaves.
import { setImmediate as nextTask } from 'node:timers/promises'
import { fail } from '../common/errors.js'
import { contextOf } from '../common/host-of.js'
import { RoomHeap } from './heap.js'
import { Mirror } from './mirror.js'
import { runHook } from './run-hook.js'
import { servedDocument } from './served-document.js'

/** @import { AnyNode, Context } from '../api/context.js' */
/** @import { Status } from '../types/index.js' */
/** @import { Runner, Step } from '../common/finishing.js' */
/**
 * What the relay learns when a service leaves (relay/src/services/reports.rs).
 * @typedef {{
 *   index: number,
 *   epoch: number,
 *   isMirrored: boolean,
 *   hasRunEffects: boolean,
 *   wake?: number,
 *   hasFailed: boolean,
 * }} Outcome
 */

/** How long a service waits for the relay before it leaves a room, in ms. */
const CATCH_UP = 5_000
/** Errors from which a node recovers by itself. After any other, it is replaced. */
const TRANSIENT = ['RELAY', 'UNAUTHORIZED', 'FORBIDDEN', 'EXPIRED', 'ROOM_ROLLED_BACK', 'REPLAYED']
const MISMATCH = "this build replays the room's actions to another state than they had"

/**
 * Resolves with whether the promise has settled in time.
 * @param {Promise<unknown>} promise
 * @param {number} ms
 */
const within = (promise, ms) =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, Math.max(0, ms), false).unref()
    const settled = () => {
      clearTimeout(timer)
      resolve(true)
    }
    promise.then(settled, settled)
  })

/**
 * In a new room, a judge is ready before it has committed the first state.
 * @param {AnyNode} node
 */
const whenLoaded = async (node) => {
  await node.ready
  /** @param {Status} status */
  const isLoaded = ({ hasState, leaderId }) => hasState && leaderId !== null
  if (!isLoaded(node.status()))
    await new Promise((resolve) =>
      node.on('status', (status) => isLoaded(status) && resolve(undefined)),
    )
}

/** @param {AnyNode} node */
const whenDisconnected = (node) =>
  new Promise((resolve) => {
    const check = () => node.status().connected || resolve(undefined)
    node.on('status', check)
    check()
  })

export class Visit {
  #settings
  #mirror
  /** Resolves when `onOpen` has ended. */
  #opened
  #hasOpened = false
  /** How long closing waits for the relay to store the state, in ms. A node that fails stores none. */
  #patience = 0
  #isTainted = false
  /**
   * When each step of an effect was first seen in the empty room.
   * @type {WeakMap<Step, number>}
   */
  #seen = new WeakMap()
  /**
   * Rejects when the node cannot judge any more, and resolves when it must be replaced.
   * @type {Promise<void>}
   */
  ended

  /**
   * @param {import('./settings.js').Settings} settings
   * @param {string} room
   * @param {() => unknown} found Supplies the state of an empty room.
   * @param {() => boolean} mayRecover Whether to continue after a replay that misses the stored hash.
   */
  constructor(settings, room, found, mayRecover) {
    /** @param {Error} error */
    const report = (error) => settings.report(error, room)
    /** @type {(error?: Error) => void} */
    let end = () => {}
    let isReplaying = true
    // The node must send nothing more, not even the checksum of its state. The next one rejects the
    // perform.
    /** @param {Error | undefined} error */
    const taint = (error) => {
      this.#mirror?.stop()
      this.#isTainted = true
      this.#context.disconnect()
      end(error)
    }
    const node = (this.node = settings.join(room, {
      found,
      taint,
      heap: new RoomHeap({ close: taint, report: (error) => settings.reportBug(error, room) }),
      patience: () => (this.#isTainted ? 0 : this.#patience),
      cannotCopy: (why) =>
        taint(
          fail(
            'DIVERGED',
            `${MISMATCH}, and it cannot be copied first (${why}): deploy the earlier build, or increase \`version\``,
          ),
        ),
      greeted: (greeting) => this.#mirror?.resume(greeting.room),
    }))
    this.#settings = settings
    /** @type {Mirror | undefined} */
    this.#mirror = settings.mirror && new Mirror(settings, room, node)
    this.ended = new Promise((resolve, reject) => {
      end = (error) => (error ? reject(error) : resolve())
      node.on('outdated', (version) =>
        reject(fail('OUTDATED', `the room has app version ${version}: update this service`)),
      )
      node.on('error', (error) => {
        // Another service or the relay tells the guests why they wait.
        const isForGuests = error.code === 'NO_JUDGE' || error.message.startsWith(NO_JUDGE)
        if (node.status().phase === 'member' && isForGuests) return
        if (error.code === 'DIVERGED' && isReplaying) {
          // Otherwise the node gets the judge's state, or becomes the judge and emits `REPLAYED`.
          if (!mayRecover()) taint(fail('DIVERGED', MISMATCH))
        } else if (TRANSIENT.includes(error.code)) report(error)
        else reject(error)
      })
    })
    node.on('divergence', ({ code, message }) => isReplaying || report(fail(code, message)))
    node.ready.then(
      () => (isReplaying = false),
      () => {},
    )
    const document = servedDocument(node)
    const open = () =>
      runHook(settings, 'onOpen', { room, node, ...(document && { document }) }).then(
        () => (this.#hasOpened = true),
        report,
      )
    this.#opened = whenLoaded(node).then(open, () => {})
  }

  get #context() {
    return /** @type {Context} */ (contextOf(this.node))
  }

  /**
   * Those of `runEffects`.
   * @returns {Runner[]}
   */
  get #runners() {
    return [...this.#context.effects]
  }

  /** Only the judge can save the state. Returns whether it has begun to. */
  save() {
    const isJudge = this.node.status().role === 'judge'
    if (isJudge) this.#context.core.wantSnapshot()
    return isJudge
  }

  /**
   * Finishes what can be finished now. Resolves with `false` if an effect is still running after
   * `hookTimeout`. Never rejects.
   * @param {boolean} waits Whether effects that are running get time to end.
   */
  async finish(waits) {
    if (waits) await within(this.#opened, this.#settings.hookTimeout)
    // A user may already have the acknowledgement of an action that is not applied here yet.
    const read = this.node.read()
    // A shutdown does not wait for an absent relay.
    const caughtUp = waits ? read : Promise.race([read, whenDisconnected(this.node)])
    this.#patience = (await within(caughtUp, CATCH_UP)) ? CATCH_UP : 0
    if (waits && !(await this.#finishEffects())) return false
    await this.#mirror?.flush()
    return true
  }

  /**
   * Interrupts the steps that have had their time, and waits a while for the others. That happens
   * only when the relay has just said that the room is empty, because a user may come back unnoticed.
   */
  async #finishEffects() {
    const { hookTimeout, effectTimeout } = this.#settings
    const why = `it took over ${effectTimeout} ms in an empty room: see \`effectTimeout\``
    const steps = () => this.#runners.flatMap((runner) => runner.steps())
    const now = performance.now()
    for (const step of steps()) {
      if (!this.#seen.has(step)) this.#seen.set(step, now)
      if (now - Number(this.#seen.get(step)) >= effectTimeout) step.interrupt(fail('TIMEOUT', why))
    }
    const deadline = now + Math.min(hookTimeout, effectTimeout)
    for (let running; (running = steps()).length > 0;) {
      const ended = Promise.allSettled(running.map(({ ended }) => ended))
      if (performance.now() > deadline || !(await within(ended, deadline - performance.now())))
        return false
      // By then, the steps that follow these have begun.
      await nextTask()
    }
    return true
  }

  /**
   * Only the judge knows what has been done.
   * @returns {Outcome | undefined}
   */
  outcome() {
    const { role, hasState, lastApplied: index, term: epoch } = this.node.status()
    if (role !== 'judge' || !hasState) return undefined
    const times = this.#runners.flatMap((runner) => runner.next() ?? [])
    const [isMirrored, wake] = [
      Boolean(this.#mirror?.isCurrent),
      times.length > 0 ? Math.ceil(Math.min(...times, Number.MAX_SAFE_INTEGER)) : undefined,
    ]
    const hasFailed =
      !this.#hasOpened ||
      (Boolean(this.#mirror) && !isMirrored) ||
      this.#runners.some((runner) => runner.isBehind())
    return {
      index,
      epoch,
      isMirrored,
      hasRunEffects: Boolean(this.#settings.onOpen) && this.#hasOpened,
      wake,
      hasFailed,
    }
  }
}

/** How the message begins with which a service tells guests that it has failed. */
export const NO_JUDGE = 'the server cannot open this room'
