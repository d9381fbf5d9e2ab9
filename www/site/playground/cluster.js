// Three nodes in sandboxed workers. The page forwards their frames, keeps their storage, and stops
// them if one hangs.

/** @import { Problem, Program } from './program.js' */
/** @import { Sandbox } from './sandbox.js' */

export const MEMBERS = ['A', 'B', 'C']
const PING_INTERVAL = 250
/**
 * How many intervals a worker may take to answer a ping, and to start. A count, unlike a deadline,
 * is right after the page was suspended.
 */
const MAX_MISSED = 12
const MAX_STARTING = 60
/**
 * How many messages a worker may send between two pings. Per interval, a slow page would never
 * receive so many. One that is rendered counts as `EVENT_COST`.
 */
const MAX_MESSAGES = 10_000
const EVENT_COST = 20
/** The longest text that is passed on, in characters, and the most methods. */
const MAX_TEXT = 20_000
const MAX_METHODS = 50

/** @param {any} event */
const truncate = ({ type, line, names, ...texts }) => {
  const [text, message, error, role] = ['text', 'message', 'error', 'role'].map(
    (name) => texts[name] && String(texts[name]).slice(0, MAX_TEXT),
  )
  return {
    type,
    line,
    names: names?.slice(0, MAX_METHODS),
    text,
    message,
    error,
    role,
  }
}

/**
 * @param {Sandbox} sandbox
 * @param {Program} program
 * @param {string} runtime the text of the bundled `worker.js`
 * @param {(id: string, event: any) => void} emit gets a node's events, which are untrusted
 */
export const startCluster = (sandbox, { script, lines }, runtime, emit) => {
  /**
   * @type {Map<string, ReturnType<Sandbox['start']> & { nonce?: number, patience: number, messages: number }>}
   */
  const running = new Map()
  /** @type {Record<string, Uint8Array<ArrayBuffer>[]>} */
  const disks = Object.fromEntries(MEMBERS.map((id) => [id, []]))

  /**
   * A frame without `to` is a broadcast.
   * @type {(from: string, frame: { to?: string }) => void}
   */
  const forward = (from, frame) => {
    for (const [id, worker] of running)
      if (id !== from && (frame.to ?? id) === id) worker.send(frame)
  }

  /** @type {(id: string, message: any) => void} */
  const receive = (id, message) => {
    const sender = running.get(id)
    if (!sender) return
    const isEvent = !['frame', 'append', 'replace', 'pong'].includes(message.type)
    sender.messages += isEvent ? EVENT_COST : 1
    if (sender.messages > MAX_MESSAGES) abort(id, 'sent too many messages')
    else if (message.type === 'failed') fail(id, truncate(message))
    else if (isEvent) emit(id, truncate(message))
    else if (message.type === 'append') disks[id].push(message.bytes)
    else if (message.type === 'replace') disks[id] = [message.bytes]
    else if (message.type === 'frame') forward(id, message)
    else if (sender.nonce && message.nonce === sender.nonce)
      Object.assign(sender, { nonce: undefined, patience: MAX_MISSED })
  }

  /** A node cannot tell a crashed majority from a slow one, but the page can. */
  const emitMajority = () => {
    for (const id of running.keys())
      emit(id, { type: 'majority', hasMajority: running.size > MEMBERS.length / 2 })
  }

  /**
   * Starts a node from what it has stored.
   * @param {string} id
   */
  const start = (id) => {
    const worker = sandbox.start(id, script + runtime, (message) => receive(id, message))
    // The first answer precedes the user's code.
    const nonce = 1 + Math.random()
    worker.send({ type: 'ping', nonce })
    worker.send({
      type: 'start',
      members: MEMBERS,
      lines,
      disk: Uint8Array.from(disks[id].flatMap((bytes) => [...bytes])),
    })
    running.set(id, { ...worker, nonce, patience: MAX_STARTING, messages: 0 })
    emit(id, { type: 'status', role: 'starting' })
    emitMajority()
  }

  /** @type {(id: string, role: 'crashed' | 'failed' | 'stopped') => void} */
  const terminate = (id, role) => {
    running.get(id)?.terminate()
    running.delete(id)
    emit(id, { type: 'status', role })
    emitMajority()
  }

  /**
   * Stops all nodes, because the others would retry a perform and fail in turn.
   * @type {(id: string, problem: Problem) => void}
   */
  const fail = (id, problem) => {
    for (const id of MEMBERS) terminate(id, 'failed')
    emit(id, { ...problem, type: 'problem' })
  }

  /** @type {(id: string, why: string) => void} */
  const abort = (id, why) =>
    fail(id, {
      message: `Node ${id} ${why}, so the program was stopped. Is there an infinite loop?`,
    })

  const watchdog = setInterval(() => {
    for (const [id, worker] of running) {
      if (!worker.nonce) {
        Object.assign(worker, { nonce: 1 + Math.random(), messages: 0 })
        worker.send({ type: 'ping', nonce: worker.nonce })
      } else if (--worker.patience === 0) abort(id, 'did not respond')
    }
  }, PING_INTERVAL)

  MEMBERS.forEach(start)
  return {
    /**
     * Crashes a running node, or restarts a crashed one.
     * @param {string} id
     */
    toggle: (id) => (running.has(id) ? terminate(id, 'crashed') : start(id)),
    /** @type {(id: string, name: string, args: unknown[]) => void} */
    perform: (id, name, args) => running.get(id)?.send({ type: 'perform', name, args }),
    stop() {
      clearInterval(watchdog)
      for (const id of MEMBERS) terminate(id, 'stopped')
    },
  }
}
