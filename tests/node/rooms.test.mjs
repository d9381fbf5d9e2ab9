// Rooms: any number of nodes, a relay that keeps the state, and nobody who is needed.
import assert from 'node:assert/strict'
import { createHmac, randomBytes } from 'node:crypto'
import { cp, mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import WebSocket from 'ws'
import { closeAll, freePort, imported as conflux, methods, reduce, startRelay, until } from './support.mjs'

describe('rooms', () => {
  let relay
  let folder
  let port
  let rooms = 0
  const start = async (...args) => {
    relay = await startRelay({ port, args: ['--data', folder, ...args] })
  }
  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-rooms-'))
    port = await freePort()
    await start()
  })
  after(async () => {
    await relay.stop()
    await rm(folder, { recursive: true })
  })
  /** Returns a function that joins a new room. */
  const room = () => {
    const channel = { name: 'websocket', url: `ws://127.0.0.1:${port}/ws`, room: `room-${++rooms}`, WebSocket }
    return (options) => conflux({ channel, methods, reduce, ...options })
  }

  it('anybody joins and leaves at any time, and finds the state that is there', async () => {
    const join = room()
    const first = join()
    assert.equal(await first.perform('append', ['alone']), 'alone')
    assert.deepEqual([first.status().role, first.status().phase], ['judge', 'member'])
    const second = join()
    assert.equal(await second.perform('append', ['both']), 'both')
    assert.deepEqual(second.getState(), ['alone', 'both'])
    assert.equal(second.status().role, 'guest')
    assert.equal(second.status().leaderId, first.status().id)
    await first.read()
    assert.deepEqual(first.getState(), ['alone', 'both'])
    await first.close()
    assert.equal(await second.perform('append', ['left']), 'left')
    assert.equal(second.status().role, 'judge')
    await second.close()
    const later = join()
    await later.ready
    assert.deepEqual(later.getState(), ['alone', 'both', 'left'])
    await later.close()
  })

  it('keeps every promise of perform', async () => {
    const join = room()
    const nodes = [join(), join()]
    await Promise.all(nodes.map((node) => node.ready))
    for (const node of nodes) {
      assert.equal(await node.perform('noop'), undefined)
      await assert.rejects(node.perform('bonk'), { message: 'Whoops' })
      await assert.rejects(node.perform('zooby'), { code: 'UNKNOWN_METHOD' })
      await assert.rejects(node.perform('append', ['x'.repeat(6 << 20)]), { code: 'TOO_LARGE' })
    }
    const sent = Array.from({ length: 200 }, (_, i) => i)
    await Promise.all(nodes.flatMap((node, n) => sent.map((i) => node.perform('append', [[n, i]]))))
    await Promise.all(nodes.map((node) => node.read()))
    assert.deepEqual(nodes[0].getState(), nodes[1].getState())
    for (const n of [0, 1]) {
      assert.deepEqual(nodes[0].getState().filter(([by]) => by === n).map(([, i]) => i), sent)
    }
    await closeAll(nodes)
  })

  it('what waits when the relay dies settles once it is back, and nothing is lost or done twice', async () => {
    const join = room()
    const nodes = [join(), join(), join()]
    await Promise.all(nodes.map((node, n) => node.perform('append', [[n, 'before']])))
    await relay.stop('SIGKILL')
    await until(nodes, () => nodes.every((node) => !node.status().connected))
    const waiting = nodes.map((node, n) => node.perform('append', [[n, 'meanwhile']]))
    await start()
    await Promise.all(waiting)
    await Promise.all(nodes.map((node) => node.read()))
    const [first, ...others] = nodes.map((node) => node.getState())
    for (const other of others) assert.deepEqual(other, first)
    const expected = ['before', 'meanwhile'].flatMap((word) => nodes.map((_, n) => [n, word]))
    assert.deepEqual(first.toSorted(), expected.toSorted())
    await closeAll(nodes)
  })

  it('takes states and actions of several MB, and many actions', async () => {
    const join = room()
    const count = {
      maxActionBytes: 4 << 20,
      methods: { add: (n) => ({ n }), fill: (text) => ({ text }) },
      reduce: (state = { sum: 0, text: 'x'.repeat(3 << 20) }, action) =>
        action === null ? state : { sum: state.sum + (action.n ?? 0), text: action.text ?? state.text },
    }
    const nodes = [join(count), join(count)]
    await Promise.all(nodes.map((node) => node.ready))
    await nodes[1].perform('fill', ['y'.repeat(2 << 20)])
    // More than a check and a snapshot need.
    for (let i = 0; i < 20; i++) {
      await Promise.all(nodes.flatMap((node) => Array.from({ length: 100 }, () => node.perform('add', [1]))))
    }
    // When a snapshot is due also depends on the reducer's speed, and its upload takes a while.
    for (let index = 0; index <= 1000; ) {
      await nodes[0].perform('fill', ['z'.repeat(3 << 20)])
      const guest = join(count)
      await guest.ready
      index = guest.status().snapshotIndex
      await guest.close()
    }
    await closeAll(nodes)
    const later = join(count)
    await later.ready
    assert.equal(later.getState().sum, 4000)
    assert.ok(later.status().snapshotIndex > 1000, 'the relay had the snapshot')
    await later.close()
  })

  it('shows the last state before it is connected, if it has a folder', async () => {
    const join = room()
    const storage = { name: 'file', path: path.join(folder, 'copy') }
    const first = join({ storage })
    await first.perform('append', ['kept'])
    await first.close()
    await relay.stop()
    const second = join({ storage })
    await until([second], () => second.getState().length > 0)
    assert.deepEqual(second.getState(), ['kept'])
    assert.deepEqual([second.status().phase, second.status().connected], ['forming', false])
    const waits = second.perform('append', ['later'])
    await start()
    await waits
    assert.deepEqual([second.getState(), second.status().phase], [['kept', 'later'], 'member'])
    await second.close()
  })

  it('says so when the relay has lost a part of the room, and goes on with what it has', async () => {
    const join = room()
    const nodes = [join(), join()]
    await nodes[0].perform('append', ['old'])
    await relay.stop()
    await cp(folder, `${folder}-copy`, { recursive: true })
    await start()
    await nodes[1].perform('append', ['new'])
    await nodes[0].read()
    await relay.stop()
    const errors = nodes.map((node) => new Promise((resolve) => node.on('error', resolve)))
    await until([nodes[0]], () => !nodes[0].status().connected)
    const waits = nodes[0].perform('append', ['meanwhile'])
    await rm(folder, { recursive: true })
    await rename(`${folder}-copy`, folder)
    await start()
    for (const error of await Promise.all(errors)) assert.equal(error.code, 'ROOM_ROLLED_BACK')
    await waits
    await nodes[1].perform('append', ['after'])
    await nodes[0].read()
    for (const node of nodes) assert.deepEqual(node.getState(), ['old', 'meanwhile', 'after'])
    await closeAll(nodes)
  })

  it('the newest version of the application takes the room over, and the others are told', async () => {
    const join = room()
    const release = (version) => ({
      version,
      methods: { add: (word) => word },
      reduce: (state = { version, words: [] }, action) =>
        action === null ? state : { ...state, words: [...state.words, action] },
      migrate: (state, from) => ({ ...state, version, from }),
    })
    const old = join(release(1))
    await old.perform('add', ['old'])
    const outdated = new Promise((resolve) => old.on('outdated', resolve))
    const next = join(release(2))
    await next.perform('add', ['new'])
    assert.deepEqual(next.getState(), { version: 2, from: 1, words: ['old', 'new'] })
    assert.equal(await outdated, 2)
    await assert.rejects(old.perform('add', ['late']), { code: 'OUTDATED' })
    await next.close()
    const later = join(release(2))
    await later.ready
    assert.deepEqual(later.getState().words, ['old', 'new'])
    await closeAll([old, later])
  })

  it('a method knows who performs it', async () => {
    const join = room()
    const who = { sign() { return this.performer } }
    const nodes = [join({ methods: who }), join({ methods: who })]
    for (const node of nodes) assert.deepEqual(await node.perform('sign'), { id: node.status().id })
    assert.equal(nodes[0].performer, null)
    await closeAll(nodes)
  })
})

describe('a room that asks for tokens', () => {
  // Text, because the relay ignores white space around the key.
  const secret = randomBytes(32).toString('hex')
  let relay, folder
  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-key-'))
    await writeFile(path.join(folder, 'key'), secret)
    relay = await startRelay({ args: ['--memory', '--judges', 'all', '--auth-key', path.join(folder, 'key')] })
  })
  after(async () => {
    await relay.stop()
    await rm(folder, { recursive: true })
  })
  const token = (claims, seconds = 60) => {
    const exp = Date.now() / 1000 + seconds
    const parts = [{ alg: 'HS256', typ: 'JWT' }, { room: 'club', sub: 'ann', role: 'write', exp, ...claims }]
    const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')
    return `${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`
  }
  const sign = { ...methods, sign() { return this.performer } }
  const join = (token) => {
    const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'club', token, WebSocket }
    return conflux({ channel, methods: sign, reduce })
  }

  it('methods learn the name and the claims, and the log only the name', async () => {
    const node = join(token({ name: 'Ann', team: 7 }))
    const commits = []
    await node.ready
    node.on('commit', ({ performer }) => commits.push(performer))
    const { id } = node.status()
    assert.deepEqual(await node.perform('sign'), { id, name: 'Ann', claims: { sub: 'ann', team: 7 } })
    assert.deepEqual(commits, [{ id, name: 'Ann' }])
    await node.close()
  })

  it('who may only read sees everything and performs nothing', async () => {
    const [writer, reader] = [join(token()), join(token({ sub: 'bob', role: 'read' }))]
    const early = reader.perform('append', ['early'])
    await assert.rejects(early, { code: 'FORBIDDEN' })
    await writer.perform('append', ['seen'])
    await reader.read()
    assert.ok(reader.getState().includes('seen'))
    await assert.rejects(reader.perform('append', ['late']), { code: 'FORBIDDEN' })
    await closeAll([writer, reader])
  })

  it('a function is asked for a new token when the last one has expired', async () => {
    let asked = 0
    const node = join(async () => token({}, ++asked === 1 ? -120 : 60))
    await node.perform('append', ['in'])
    assert.equal(asked, 2)
    await node.close()
  })

  it('whoever has no good token is told so, and what it performs ends', async () => {
    for (const [bad, code] of [[undefined, 'UNAUTHORIZED'], ['x.y.z', 'UNAUTHORIZED'], [token({ room: 'other' }), 'FORBIDDEN'], [token({}, -120), 'EXPIRED']]) {
      const node = join(bad)
      const error = new Promise((resolve) => node.on('error', resolve))
      await assert.rejects(node.perform('append', ['never']), { code })
      assert.equal((await error).code, code)
      assert.equal(node.status().phase, 'refused')
      await node.close()
    }
  })
})
