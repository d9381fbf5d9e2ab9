// `node.broadcast` and its event, on each kind of cluster that Node.js has.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { limitedLink } from '../network.mjs'
import { eventually, numbers } from '../relay/support.mjs'
import { closeAll, cluster, imported as conflux, methods, reduce } from './support.mjs'
import { relayWithTokens, sign } from './tokens.mjs'

const url = await relayWithTokens()

/** Makes `node.heard` and `node.errors` collect those events. */
const listening = (node) => {
  Object.assign(node, { heard: [], errors: [] })
  node.on('broadcast', (event) => node.heard.push(event))
  node.on('error', ({ code }) => node.errors.push(code))
  return node
}
const valuesOf = ({ heard }) => heard.map(({ value }) => value)
const hears = (node, count) =>
  eventually(
    () => node.heard.length >= count,
    () => String(valuesOf(node)),
  )

const guest = (t, claims, { address = url } = {}) => {
  const token = sign({ room: t.name, ...claims })
  const channel = { name: 'websocket', url: address, room: t.name, token, WebSocket }
  const node = conflux({ channel, methods, reduce })
  t.after(() => node.close())
  return node
}

const PLACES = {
  'a fixed cluster': () => cluster(conflux, 3),
  'a room in memory': () =>
    ['judge', 'read', 'write'].map((role) =>
      conflux({ channel: { name: 'memory', room: 'events', role }, methods, reduce }),
    ),
  'a room': (t) => ['judge', 'read', 'write'].map((role) => guest(t, { role })),
}

for (const [place, open] of Object.entries(PLACES))
  it(`in ${place} everybody gets each value once and in order, and nothing is stored`, async (t) => {
    const nodes = open(t).map(listening)
    t.after(() => closeAll(nodes))
    await Promise.all(nodes.map((node) => node.ready))
    const [judge, sender] = nodes
    for (const value of numbers(1, 20)) {
      assert.equal(sender.broadcast(value), true)
      assert.equal(sender.heard.length, value, 'the sender has it at once')
      if (value % 3 === 0) await new Promise(setImmediate)
    }
    await Promise.all(nodes.map((node) => hears(node, 20)))
    await judge.perform('append', ['last'])
    for (const node of nodes) {
      await node.read()
      const [id, isOwn] = [sender.status().id, node === sender]
      assert.deepEqual(
        node.heard,
        numbers(1, 20).map((value) => ({ id, value, isOwn })),
      )
      assert.deepEqual([node.getState(), node.presence.all(), node.errors], [['last'], [], []])
    }
  })

it('has the verified name, and does not reach who comes later', async (t) => {
  const [ann, bob] = ['Ann', 'Bob'].map((name) => listening(guest(t, { role: 'judge', name })))
  await Promise.all([ann.ready, bob.ready])
  ann.broadcast({ name: 'Bob', id: bob.status().id })
  await hears(bob, 1)
  for (const { heard } of [ann, bob])
    assert.deepEqual([heard[0].name, heard[0].id], ['Ann', ann.status().id])
  const late = listening(guest(t, { role: 'read' }))
  await late.ready
  ann.broadcast('now')
  await hears(late, 1)
  assert.deepEqual(late.heard, [{ id: ann.status().id, name: 'Ann', value: 'now', isOwn: false }])
})

it('is not coalesced on a link that is too slow for presence', async (t) => {
  const link = await limitedLink(Number(new URL(url).port), { rtt: 100, down: 0.2 })
  const sender = guest(t, { role: 'judge' })
  const slow = listening(guest(t, { role: 'read' }, { address: `ws://127.0.0.1:${link.port}/ws` }))
  t.after(link.stop)
  await Promise.all([sender.ready, slow.ready])
  for (const value of numbers(1, 40)) {
    sender.presence.set(`${value}`.repeat(1000))
    sender.broadcast(value)
    await sender.read()
  }
  await hears(slow, 40)
  assert.deepEqual(valuesOf(slow), numbers(1, 40))
})

it('is limited in size and rate, and is not sent later', async (t) => {
  const [sender, other] = cluster(conflux, 2).map(listening)
  t.after(() => closeAll([sender, other]))
  await Promise.all([sender.ready, other.ready])
  assert.throws(() => sender.broadcast('x'.repeat(1023)), { code: 'TOO_LARGE', message: /1025/ })
  assert.throws(() => sender.broadcast({ at: new Map() }), { code: 'NOT_JSON' })
  other.simulate({ isolated: true })
  await eventually(() => !other.status().connected)
  other.broadcast('unheard')
  other.simulate({ isolated: false })
  await other.read()
  const began = performance.now()
  const sent = numbers(1, 500).filter(() => sender.broadcast('€'.repeat(1022))).length
  assert.ok(sent >= 50 && sent <= 51 + (performance.now() - began) / 50, `${sent} were sent`)
  await hears(other, 1 + sent)
  assert.deepEqual([sender.heard.length, other.heard[0].value], [sent, 'unheard'])
  await sender.close()
  assert.equal(sender.broadcast('closed'), false)
})
