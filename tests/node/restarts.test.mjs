// Nodes during deployments, with a real relay: overlapping processes, a relay that turns them away,
// and a rollback.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, afterEach, describe, it } from 'node:test'
import { promisify } from 'node:util'
import WebSocket from 'ws'
import {
  closeAll,
  imported as conflux,
  methods,
  packageDir,
  reduce,
  startRelay,
} from './support.mjs'

const root = await mkdtemp(path.join(os.tmpdir(), 'conflux-deploy-'))
const MAX_MESSAGE = 1 << 20
const relay = await startRelay({ args: ['--memory', '--max-message', String(MAX_MESSAGE)] })
after(() => Promise.all([relay.stop(), rm(root, { recursive: true })]))

const nodes = []
afterEach(() => closeAll(nodes.splice(0)))
const start = (options) => nodes[nodes.push(conflux({ methods, reduce, ...options })) - 1]
const channel = (room, Socket = WebSocket, { address } = relay) => ({
  name: 'websocket',
  url: `ws://${address}/ws`,
  room,
  WebSocket: Socket,
})
const next = (node, event) => new Promise((resolve) => node.on(event, resolve))
const collect = (node, event) => {
  const values = []
  node.on(event, (value) => values.push(value))
  return values
}

/**
 * A WebSocket class that passes what it sends through `change`, and a function that waits until so
 * many have closed.
 */
const watched = (change = (data) => data) => {
  const events = new EventEmitter()
  class Socket extends WebSocket {
    constructor(url) {
      super(url)
      this.on('close', (code) => setImmediate(() => events.emit('close', code)))
    }

    send(data) {
      super.send(change(data))
    }
  }
  const closes = async (count) => {
    const codes = []
    while (codes.length < count) codes.push(...(await once(events, 'close')))
    return codes
  }
  return { Socket, closes }
}

describe('a second node with the same id and folder', () => {
  const member = (name) => ({
    id: 'a',
    members: ['a'],
    storage: { name: 'file', path: path.join(root, name) },
    channel: channel(name),
  })
  /** A program that makes such a member, as `node`. */
  const program = (name) => `
    const options = ${JSON.stringify(member(name))}
    options.channel.WebSocket = require('ws')
    const node = require(${JSON.stringify(packageDir)})({ ...options, methods: { append: (value) => value }, reduce: ${reduce} })`

  it('waits without displacing the first one, and takes over when that closes', async () => {
    const first = start(member('overlap'))
    await first.perform('append', [1])
    const second = start(member('overlap'))
    const errors = [first, second].map((node) => collect(node, 'error'))
    const pending = second.perform('append', [3])
    await next(second, 'error')
    await first.perform('append', [2])
    const { phase, connected, reason } = second.status()
    assert.deepEqual(
      [phase, connected, reason],
      ['forming', false, 'waiting for storage, the page or an earlier instance'],
    )
    await first.close()
    await pending
    assert.deepEqual(second.getState(), [1, 2, 3])
    assert.deepEqual(
      errors.map((list) => list.map(({ code }) => code)),
      [[], ['STORAGE_LOCKED']],
    )
  })

  it('keeps its process running while it waits, and takes over when the first process is killed', async (t) => {
    const launch = (value) => {
      const code = `${program('killed')}
        node.on('error', ({ code }) => process.send(code))
        node.perform('append', [${value}]).then(() => process.send(node.getState()))`
      const child = spawn(process.execPath, ['-e', code], {
        stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      })
      t.after(() => child.kill())
      return child
    }
    const first = launch(1)
    await once(first, 'message')
    const second = launch(2)
    assert.equal((await once(second, 'message'))[0], 'STORAGE_LOCKED')
    first.kill('SIGKILL')
    assert.deepEqual((await once(second, 'message'))[0], [1, 2])
  })

  it('also waits if both are workers of node:cluster', async () => {
    const file = path.join(root, 'workers.cjs')
    await writeFile(
      file,
      `
      const cluster = require('node:cluster')
      if (cluster.isPrimary) {
        cluster.fork().once('message', () => cluster.fork().once('message', (what) => process.stdout.write(what, () => process.exit())))
      } else {
        ${program('workers')}
        node.on('error', ({ code }) => process.send(code))
        node.ready.then(() => process.send('ready'))
      }`,
    )
    assert.equal((await promisify(execFile)(process.execPath, [file])).stdout, 'STORAGE_LOCKED')
  })

  it('lets performs time out while it waits, and can be closed', { timeout: 60_000 }, async () => {
    await start(member('closed')).ready
    const second = start(member('closed'))
    await next(second, 'error')
    await assert.rejects(second.perform('append', [1], 10), { code: 'TIMEOUT' })
    await Promise.all([
      assert.rejects(second.perform('append', [2]), { code: 'CLOSED' }),
      second.close(),
    ])
  })

  it('stops if its channel cannot connect once it has the folder', async () => {
    const node = start({
      ...member('invalid'),
      channel: channel('invalid', WebSocket, { address: '127.0.0.1:no-port' }),
    })
    node.on('error', () => {})
    await assert.rejects(node.ready, { code: 'CHANNEL_FAILED' })
  })
})

describe('a guest that the relay turns away', () => {
  it('emits `outdated` and one error if the relay does not speak its version, and continues once it does', async () => {
    let isTooOld = true
    // The fourth byte of a frame is its version.
    const { Socket, closes } = watched((data) =>
      isTooOld && typeof data !== 'string' ? data.with(3, 1) : data,
    )
    const node = start({ channel: channel('old-tab', Socket) })
    const [errors, outdated] = [collect(node, 'error'), collect(node, 'outdated')]
    const pending = node.perform('append', ['kept'])
    assert.deepEqual(await closes(2), [4400, 4400])
    assert.deepEqual([errors.map(({ code }) => code), outdated], [['RELAY'], [Infinity]])
    isTooOld = false
    assert.equal(await pending, 'kept')
  })

  it('reports a full room once', async (t) => {
    const small = await startRelay({ args: ['--memory', '--max-guests', '1'] })
    t.after(() => small.stop())
    await start({ channel: channel('full', WebSocket, small) }).ready
    const { Socket, closes } = watched()
    const node = start({ channel: channel('full', Socket, small) })
    const [errors, outdated] = [collect(node, 'error'), collect(node, 'outdated')]
    assert.deepEqual(await closes(3), [4503, 4503, 4503])
    assert.deepEqual([errors.length, outdated], [1, []])
  })

  it('ignores a refusal that arrives after `close`', async () => {
    const { Socket, closes } = watched()
    class Oversending extends Socket {
      close() {
        this.send(new Uint8Array(MAX_MESSAGE + 1))
      }
    }
    const node = start({ channel: channel('late', Oversending) })
    const errors = collect(node, 'error')
    await node.ready
    const [codes] = await Promise.all([closes(1), node.close()])
    assert.deepEqual([codes, errors], [[1009], []])
  })
})

describe('rolling back a release under the next version', () => {
  const second = {
    version: 2,
    reduce: (state = { items: [] }, item) =>
      item === null ? state : { items: [...state.items, item] },
  }
  const third = {
    version: 3,
    migrate: (state) => ({ ...state, done: [] }),
    reduce: (state = { items: [], done: [] }, item) =>
      item === null ? state : { ...state, items: [...state.items, item] },
  }

  for (const staysOpen of [true, false]) {
    it(`keeps all actions, ${staysOpen ? 'with' : 'without'} a guest of the bad release`, async () => {
      const guest = (release) => start({ channel: channel(`rollback-${staysOpen}`), ...release })
      await guest(second).perform('append', ['before'])
      const bad = guest(third)
      await bad.perform('append', ['during'])
      assert.equal(
        await next(guest(second), 'outdated'),
        3,
        'deploying the old build again does not help',
      )
      const outdated = next(bad, 'outdated')
      if (!staysOpen) await bad.close()
      const restored = guest({ ...second, version: 4, migrate: ({ items }) => ({ items }) })
      await restored.perform('append', ['after'])
      assert.deepEqual(restored.getState(), { items: ['before', 'during', 'after'] })
      if (staysOpen) assert.equal(await outdated, 4)
    })
  }
})
