// Connects the core to the stored queues of pending performs (queue.js). The core decides which queues this page takes over.
import { drawSecret } from '../common/channel.js'
import { report } from '../common/errors.js'
import { migratePerform } from './migration.js'
import { Queues } from './queue.js'

// Shares this on-demand chunk, because servers may list the package's files by name.
export { recover } from './recovery.js'

/** @import { Core } from '../types/asks.js' */
/** @import { Queue } from './queue.js' */
/** @typedef {{ name: string, args: unknown[], version: number }} Left A perform of an earlier page. */
/**
 * What a node does for its queue.
 * @typedef {{
 *   core: Core,
 *   options: Parameters<typeof migratePerform>[0],
 *   add: (left: Left) => number,
 *   drop: (ticket: number, error: Error | null) => void,
 *   fail: (code: string, message: string) => void,
 *   claiming?: () => Promise<void> | undefined,
 *   finish: (queue: Queue) => Promise<boolean>,
 * }} Host `add` returns the next ticket for a perform; `finish` runs a guest that does what another page has left, and returns
 *   whether it is done; `claiming` is what delays the core's first write (outbox.js).
 */

/** How often a page looks whether another one has left something, in ms. */
const INTERVAL = 30_000
/** How long a connected background node may keep a queue that a new node is waiting for, in ms. */
const HANDOVER = 1000

export class Offline {
  #options
  #queues
  /** @type {Queue | undefined} */
  #queue
  /** @type {Host | undefined} */
  #host
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #timer
  /** Set when storage fails: ends when what was stored is deleted. @type {Promise<void> | undefined} */
  #gone
  /** @type {Promise<void> | undefined} */
  #firstScan
  /** The newest write. @type {Promise<unknown> | undefined} */
  #writing
  #isClosed = false
  #isFinishing = false
  /** The secret with which this node enters its room. @type {Promise<string>} */
  secret
  /** @type {(host: Host) => void} */
  #begin = () => {}

  /**
   * @param {ConstructorParameters<typeof Queues>[0]} options
   * @param {Queue} [taken] What this node is to finish; otherwise it takes a queue, or begins one.
   */
  constructor(options, taken) {
    this.#options = options
    this.#queues = new Queues(options)
    const host = new Promise((/** @type {(host: Host) => void} */ resolve) => {
      this.#begin = resolve
    })
    this.secret = this.#open(host, taken)
  }

  /** The core is there. */
  begin(/** @type {Host} */ host) {
    this.#host = host
    this.#begin(host)
  }

  /** @param {Promise<Host>} ready @param {Queue} [taken] */
  async #open(ready, taken) {
    const host = await ready
    let queue = taken
    try {
      queue ??= await this.#scan(host)
    } catch (error) {
      if (!this.#isClosed) report(error)
    }
    const { core, add } = host
    const bytes = queue?.bytes ?? new Uint8Array()
    if (this.#isClosed) queue?.release()
    else {
      this.#queue = queue
      const left = this.#left(core, bytes)
      const [firstTicket = 0] = left.map(add)
      core.goOn(bytes, firstTicket)
      if (host.options.migratePerform) left.forEach((perform, i) => this.#migrate(host, firstTicket + i, perform))
      if (!taken) this.#timer = setInterval(() => this.#finishOthers(host), INTERVAL)
      if (!taken) this.#firstScan = this.#finishOthers(host)
    }
    return queue?.secret ?? drawSecret()
  }

  /** Must run before the core's next write, which stores every perform as one of this version. @param {Host} host @param {number} ticket @param {Left} perform */
  #migrate({ core, options, drop }, ticket, perform) {
    let error = null
    try {
      const call = migratePerform(options, perform)
      if (call) return core.amend(ticket, call[0], JSON.stringify(call[1]))
    } catch (/** @type {any} */ thrown) {
      error = thrown
    }
    core.amend(ticket, '', '')
    drop(ticket, error)
  }

  /** @param {Core} core @param {Uint8Array} bytes @returns {Left[]} */
  #left(core, bytes) {
    const parts = core.left(bytes)
    return Array.from({ length: parts.length / 3 }, (_, i) => {
      const [name, args, version] = parts.slice(3 * i, 3 * i + 3)
      return { name, args: JSON.parse(args), version }
    })
  }

  /**
   * Lists the stored queues and carries out the core's steps. Returns this page's own queue when the core chooses one.
   * @param {Host} host
   * @returns {Promise<Queue | undefined>}
   */
  async #scan(host) {
    const { core, finish } = host
    const { secrets, previous } = await this.#queues.list()
    let step = core.takeOver('listed', secrets.length, previous)
    let queue
    while (typeof step === 'number') {
      queue = await this.#queues.take(secrets[step])
      if (this.#isClosed) break
      const left = queue ? this.#left(core, queue.bytes) : []
      // This page would store a newer version's performs as its own, and they would be migrated again.
      if (left.some(({ version }) => version > (host.options.version ?? 1))) queue = void queue?.release()
      step = queue ? core.takeOver('locked', left.length) : core.takeOver('busy')
    }
    if (step === 'adopt' || step === 'create') return this.#queues.open(queue)
    if (!queue) return undefined
    if (step === 'drain') step = core.takeOver((await finish(queue)) ? 'drained' : 'failed')
    if (step === 'remove') return queue.remove().then(() => this.#scan(host))
    // The core said `stop`, or has closed.
    clearInterval(this.#timer)
    queue.release()
    return undefined
  }

  /** Scans for orphaned queues, unless a scan is running. */
  async #finishOthers(/** @type {Host} */ host) {
    if (this.#isFinishing) return
    this.#isFinishing = true
    await this.#scan(host).catch((error) => this.#isClosed || report(error))
    this.#isFinishing = false
  }

  /**
   * Writes a record of the core's.
   * @param {number} number
   * @param {boolean} begins
   * @param {Uint8Array} bytes
   */
  async write(number, begins, bytes) {
    try {
      await (this.#writing = this.#queue?.write(number, begins, bytes))
    } catch (error) {
      if (this.#isClosed) return
      const queue = this.#queue
      this.#queue = undefined
      if (queue) {
        // Or the next page would take what is sent now for something that was never sent.
        this.#gone = queue.remove().catch(() => {})
        const why = /** @type {any} */ (error)?.message ?? error
        this.#host?.fail('STORAGE_FAILED', `what waits here cannot be stored (${why}), and is lost if this page is closed before it has arrived`)
      }
    }
    await this.#gone
    this.#host?.core.kept(number)
  }

  /** Resolves when this node has adopted or drained the queues that it found at startup. */
  async resumed() {
    await this.secret
    await this.#firstScan
  }

  /** Waits until the queue is open and the core's writes have ended. Returns whether the pending performs are stored. */
  async stored() {
    await this.secret
    await new Promise((resolve) => setTimeout(resolve))
    await this.#host?.claiming?.()
    await this.#writing?.catch(() => {})
    return this.#queue !== undefined
  }

  /**
   * Ends a background node early if a new node belongs to another user, or can take over its queue.
   * @param {any} next The new node's options.
   * @param {{ status(): { connected: boolean } }} node
   * @param {() => void} end
   */
  yieldTo(next, node, end) {
    const { offline, channel: { url, room } } = this.#options
    const handOver = async () => (await this.stored()) && end()
    if (next.offline && next.offline !== offline) end()
    else if (next.channel?.url === url && next.channel.room === room) setTimeout(handOver, node.status().connected ? HANDOVER : 0)
  }

  /** The node has closed. What still waits is for another page. */
  close() {
    this.#isClosed = true
    clearInterval(this.#timer)
    this.#queue?.release()
    this.#queues.close()
  }

  /** Deletes what waits, of all pages. */
  async remove() {
    const queue = this.#queue
    // Otherwise a perform of the same click would be written afterwards.
    this.#queue = undefined
    await this.#queues.remove().finally(() => queue?.release())
  }
}
