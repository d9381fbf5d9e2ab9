// An outage that is long enough to give a pending method another `performId`.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { it } from 'node:test'
import WebSocket from 'ws'
import { startConnection } from '../browser/connection.mjs'

// Before the package is loaded, because it keeps the clock that it finds.
const now = performance.now.bind(performance)
let skipped = 0
performance.now = () => now() + skipped
const { createShared } = await import('../node/documents.mjs')
const { imported: conflux } = await import('../node/support.mjs')
const { listening } = await import('./app-server.mjs')
const { eventually } = await import('./support.mjs')

it("a set on a pending method's item is kept if its id is an argument, and else reported", async (t) => {
  t.mock.method(console, 'warn', () => {})
  const performIds = new Set()
  const shared = {
    initial: { cards: [] },
    methods: {
      add(card) {
        if (!card) performIds.add(this.performId)
        return { cards: [...this.getProvisionalState().cards, card ?? { id: this.performId }] }
      },
      fill: (filler) => ({ filler }),
    },
  }
  const options = { methods: undefined, reduce: undefined, shared, idleTimeout: 3_600_000 }
  const server = await listening(t, options)
  const connection = await startConnection(t, server.site)
  const channel = { url: `${connection.origin}/conflux`, headers: { cookie: 'ann' }, WebSocket }
  const rejected = []
  const onRejected = ({ code }, { dropped }) => rejected.push([code, dropped.length])
  const ann = createShared({ ...shared, conflux, room: 'r', channel, onRejected })
  t.after(ann.close)
  await ann.perform('add', [{ id: 'saved' }])

  connection.set('down')
  await eventually(() => !ann.status().connected)
  for (const card of [{ id: 'a' }, { text: 'no id' }, null]) ann.perform('add', [card])
  ann.set('cards', (cards) => cards.map((card) => ({ ...card, done: true })))
  // Small steps, so that the server's own connections do not time out. The judge looks for absent
  // users after each snapshot, which the data causes.
  for (; skipped < 15 * 60_000; skipped += 4_000)
    await server.perform('r', 'fill', [randomBytes(10_000).toString('hex')])
  connection.set('up')
  ann.node.reconnect()
  await ann.settled()

  assert.equal(performIds.size, 2)
  const { cards } = (await server.read('r')).state
  assert.deepEqual(
    cards.map(({ done }) => done),
    [true, true, undefined, undefined],
  )
  assert.deepEqual(rejected, [['SYNC_CONFLICT', 2]])
})
