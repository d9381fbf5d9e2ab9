// Three nodes in sandboxed workers. The page forwards their frames, keeps their storage, and stops them if one hangs.

/** @import { Program } from './program.js' */
/** @import { Sandbox } from './sandbox.js' */

export const MEMBERS = ['A', 'B', 'C']
/** A worker hangs if it misses this many pings in a row. A count, unlike a deadline, is also right after the page was suspended. */
const MAX_MISSED = 12
const PING_INTERVAL = 250

/**
 * @param {Sandbox} sandbox
 * @param {Program} program
 * @param {string} runtime the text of the bundled `worker.js`
 * @param {(id: string, event: any) => void} emit gets a node's events, which are untrusted
 */
export const startCluster = (sandbox, { script, lines }, runtime, emit) => {
  /** @type {Map<string, ReturnType<Sandbox['start']> & { missed?: number }>} */
  const running = new Map()
  /** @type {Record<string, Uint8Array<ArrayBuffer>[]>} */
  const disks = Object.fromEntries(MEMBERS.map((id) => [id, []]))

  /** @type {(id: string, message: any) => void} */
  const receive = (id, message) => {
    if (message.type === 'alive') Object.assign(running.get(id) ?? {}, { missed: 0 })
    else if (message.type === 'append') disks[id].push(message.bytes)
    else if (message.type === 'replace') disks[id] = [message.bytes]
    else if (message.type !== 'frame') emit(id, message)
    else for (const [other, worker] of running) if (other !== id && (message.to ?? other) === other) worker.send(message)
  }

  /** Starts a node from what it has stored. @param {string} id */
  const start = (id) => {
    const worker = sandbox.start(id, script + runtime, (message) => receive(id, message))
    worker.send({ type: 'start', members: MEMBERS, lines, disk: Uint8Array.from(disks[id].flatMap((bytes) => [...bytes])) })
    running.set(id, worker)
    emit(id, { type: 'status', role: 'starting' })
  }

  /** @param {string} id */
  const crash = (id) => {
    running.get(id)?.terminate()
    running.delete(id)
    emit(id, { type: 'status', role: 'crashed' })
  }

  const watchdog = setInterval(() => {
    for (const [id, worker] of running) {
      if (worker.missed === undefined) continue
      if (++worker.missed <= MAX_MISSED) {
        worker.send({ type: 'ping' })
        continue
      }
      // The others would retry the perform, and hang in turn.
      MEMBERS.forEach(crash)
      emit(id, { type: 'problem', message: `Node ${id} did not respond for ${(MAX_MISSED * PING_INTERVAL) / 1000} seconds, so the program was stopped. Is there an infinite loop?` })
    }
  }, PING_INTERVAL)

  MEMBERS.forEach(start)
  return {
    /** Crashes a running node, or restarts a crashed one. @param {string} id */
    toggle: (id) => (running.has(id) ? crash(id) : start(id)),
    /** @type {(id: string, name: string, args: unknown[]) => void} */
    perform: (id, name, args) => running.get(id)?.send({ type: 'perform', name, args }),
    stop() {
      clearInterval(watchdog)
      MEMBERS.forEach(crash)
    },
  }
}
