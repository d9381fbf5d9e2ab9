// Servers and pages of the app in ../app-life.mjs, which can be killed at a chosen moment.
import { createRequire } from 'node:module'
import path from 'node:path'
import WebSocket from 'ws'
import { appOf } from '../app-life.mjs'
import { readFlow } from '../browser/wiretap.mjs'
import { packageDir } from '../node/support.mjs'
import { sign } from './backend.mjs'
import { serve } from './service.mjs'
import { KINDS, carriesStreams, recordsOf } from './streams.mjs'
import { join } from './support.mjs'

/** The sockets of a process. To the relay, `stop` is the end of that process. */
export const processSockets = () => {
  const sockets = new Set()
  let [isDead, diesAtState] = [false, false]
  const die = () => {
    isDead = true
    for (const socket of sockets) socket.terminate()
  }
  class Socket extends WebSocket {
    constructor(url) {
      super(url)
      sockets.add(this)
    }

    #inspect = (bytes) => diesAtState && bytes.includes('"migrations"') && die()
    // A state may be compressed, and cut into segments.
    #readers = new Map()

    #read(content) {
      this.#inspect(content)
      const all = carriesStreams(this.url) ? recordsOf(content) : [{ kind: KINDS.binary, content }]
      for (const { kind, id, content } of all) {
        if (!this.#readers.has(id)) this.#readers.set(id, readFlow(this.#inspect))
        if (kind === KINDS.binary) this.#readers.get(id)(content)
      }
    }

    send(data) {
      if (typeof data !== 'string') this.#read(Buffer.from(data))
      if (isDead) die()
      else super.send(data)
    }
  }
  const stop = async (how, close) => {
    diesAtState = how === 'kill while saving'
    if (how === 'kill') die()
    await close()
  }
  return { Socket, stop, dieAtNextState: () => (diesAtState = true) }
}

/** `reports` has the errors of `onError`, with their `room`. */
export const deploy = async (t, relay, build, options) => {
  const [sockets, reports] = [processSockets(), []]
  const service = await serve(t, relay, {
    ...appOf(build),
    WebSocket: sockets.Socket,
    idleTimeout: 60_000,
    onError: (error, room) => reports.push(Object.assign(error, { room })),
    ...options,
  })
  const stop = (how) => sockets.stop(how, () => service.close())
  return Object.assign(service, { ...sockets, reports, stop })
}

/** `events` has the code of each error, and each version of `outdated`. */
export const openPage = (t, relay, build, { room = 'doc-1', role = 'write', ...options } = {}) => {
  const [sockets, events] = [processSockets(), []]
  const token = relay.hasKey ? sign({ room, role, history: true }) : undefined
  const channel = { room, token, WebSocket: sockets.Socket }
  const node = join(t, relay, channel, { ...appOf(build), ...options })
  node.on('error', ({ code }) => events.push(code))
  node.on('outdated', (version) => events.push(version))
  return Object.assign(node, {
    events,
    dieAtNextState: sockets.dieAtNextState,
    add: (id) => node.perform('send', [{ id }]),
    prices: () => node.getState().items.map(({ price }) => price),
    stop: (how) => sockets.stop(how, () => node.close()),
  })
}

/**
 * A slow reducer causes an early snapshot, and on a busy machine any reducer seems slow. This makes
 * the nodes' clock, which is not the global one, stand still while synchronous code runs.
 */
export const ignoreSlowCode = () => {
  const { performance } = createRequire(import.meta.url)(path.resolve(packageDir, 'idle.cjs'))
  const realNow = performance.now
  let now
  performance.now = () => {
    if (now === undefined) queueMicrotask(() => (now = undefined))
    return (now ??= realNow())
  }
}
