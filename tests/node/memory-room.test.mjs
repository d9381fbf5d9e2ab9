// In-memory rooms. The first suite also runs on a real relay, so both must behave alike.
import assert from 'node:assert/strict'
import { afterEach, describe, it } from 'node:test'
import WebSocket from 'ws'
import { closeAll, imported as conflux, until } from './support.mjs'
import { relayWithTokens, sign } from './tokens.mjs'

const url = await relayWithTokens()
const channels = {
  memory: (room, role, claims) => ({ name: 'memory', room, role, claims }),
  relay: (room, role, claims) => ({
    name: 'websocket',
    url,
    WebSocket,
    room,
    token: sign({ room, role, ...claims }),
  }),
}
const nodes = []
const open = (channel, judge) => {
  const methods = {
    add: (text) => ({ text }),
    who() {
      return { judge, name: this.performer.name, claims: this.performer.claims }
    },
  }
  nodes.push(
    conflux({ channel, methods, reduce: (count = 0, action) => (action ? count + 1 : count) }),
  )
  return nodes.at(-1)
}
const presence = (node, check) =>
  new Promise((resolve) => node.on('presence', (event) => check(event) && resolve(event)))

for (const [name, channel] of Object.entries(channels)) {
  describe(`a room (${name})`, () => {
    afterEach(() => closeAll(nodes.splice(0)))

    it('runs methods on the judge, with the claims of the performer', async () => {
      const ann = open(channel('claims', 'write', { sub: 'a', name: 'Ann', team: ['red'] }), 'ann')
      open(channel('claims', 'judge'), 'server')
      assert.deepEqual(await ann.perform('who'), {
        judge: 'server',
        name: 'Ann',
        claims: { sub: 'a', team: ['red'] },
      })
    })

    it('shows the role in status().access, and converts a numeric sub', async () => {
      const roles = ['judge', 'write', 'read']
      const guests = roles.map((role, sub) => open(channel('access', role, { sub })))
      await Promise.all(guests.map((node) => node.ready))
      assert.deepEqual(
        guests.map((node) => node.status().access),
        roles,
      )
      assert.deepEqual((await guests[1].perform('who')).claims, { sub: '1' })
    })

    it('lets a reader read, but not perform', async () => {
      const [judge, reader] = ['judge', 'read'].map((role) => open(channel('reader', role)))
      await judge.perform('add', ['a'])
      await reader.read()
      assert.equal(reader.getState(), 1)
      await assert.rejects(reader.perform('add', ['b']), { code: 'FORBIDDEN' })
    })

    it('keeps performs pending until the next judge joins', async () => {
      const [first, writer] = ['judge', 'write'].map((role) =>
        open(channel('failover', role), role),
      )
      await writer.perform('add', ['a'])
      await first.close()
      await until([writer], () => writer.status().leaderId === null)
      const pending = writer.perform('who')
      open(channel('failover', 'judge'), 'second')
      assert.equal((await pending).judge, 'second')
      assert.equal(writer.getState(), 2)
    })

    it('shares presence', async () => {
      const [judge, writer] = ['judge', 'write'].map((role) => open(channel('presence', role)))
      writer.presence.set({ x: 1 })
      assert.deepEqual((await presence(judge, ({ joined }) => joined.length)).joined[0].value, {
        x: 1,
      })
      await Promise.all([presence(judge, ({ left }) => left.length), writer.close()])
      assert.deepEqual(judge.presence.all(), [])
    })

    it('brings a late guest up to date from a snapshot', async () => {
      const judge = open(channel('snapshot', 'judge'))
      for (let count = 0; count < 100; count++) await judge.perform('add', ['x'.repeat(50_000)])
      const late = open(channel('snapshot', 'read'))
      await late.read()
      assert.equal(late.getState(), 100)
      assert.ok(late.status().snapshotIndex > 0)
    })

    it('delivers a perform once after a simulated outage', async () => {
      const [judge, writer] = ['judge', 'write'].map((role) => open(channel('outage', role)))
      await writer.perform('add', ['a'])
      writer.simulate({ isolated: true })
      const pending = writer.perform('add', ['b'])
      await judge.perform('add', ['c'])
      writer.simulate({ isolated: false })
      await pending
      assert.equal(writer.getState(), 3)
    })
  })
}

describe('an in-memory room', () => {
  afterEach(() => closeAll(nodes.splice(0)))

  it('lets writers judge until a judge joins', async () => {
    const writer = open(channels.memory('handover'), 'writer')
    assert.equal((await writer.perform('who')).judge, 'writer')
    await open(channels.memory('handover', 'judge'), 'server').ready
    assert.equal((await writer.perform('who')).judge, 'server')
    assert.equal(writer.getState(), 2)
  })

  it('is separate from other rooms, and is deleted with its last node', async () => {
    const [first, other] = ['one', 'two'].map((room) => open(channels.memory(room)))
    await first.perform('add', ['a'])
    await first.close()
    const second = open(channels.memory('one'))
    await Promise.all([second.read(), other.read()])
    assert.deepEqual([second.getState(), other.getState()], [0, 0])
  })

  it('names a wrong option', () => {
    for (const wrong of [
      { room: '' },
      { room: undefined },
      { role: 'admin' },
      { claims: 'ann' },
      { claims: { id: 1n } },
      { claims: { role: 'read' } },
    ]) {
      assert.throws(() => open({ name: 'memory', room: 'r', ...wrong }), {
        code: 'INVALID_OPTIONS',
        message: new RegExp(`channel.${Object.keys(wrong)}`),
      })
    }
  })
})
