// The dates, maps and sets that a document's methods get are frozen, and are converted only once.
// CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { produce } from 'immer'
import { folderWith } from '../relay/support.mjs'
import { entry, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 3)
const range = (length, make) => Array.from({ length }, (_, i) => make(i))
const card = (id) => ({
  id,
  x: 0,
  due: new Date(1000 * id),
  more: { tags: new Set(['a']), seen: new Map([[5, new Date(0)]]) },
})
const rulesAt = (path) => ({
  [`${path}.*.due`]: { kind: 'date' },
  [`${path}.*.more.tags`]: { kind: 'set' },
  [`${path}.*.more.seen`]: { kind: 'map' },
  [`${path}.*.more.seen.*`]: { kind: 'date' },
})

const shared = {
  initial: { cards: [], count: 0 },
  merge: rulesAt('cards'),
  methods: {
    move(id, x) {
      const { cards } = this.getProvisionalState()
      return { cards: cards.map((it) => (it.id === id ? { ...it, x, due: new Date(x) } : it)) }
    },
  },
}

/** Counts how often a date is created, parsed or formatted, or a card's set or map is made. */
const countConversions = (t) => {
  const counter = { count: 0 }
  const counting = (name, isCounted) => {
    const original = globalThis[name]
    const construct = (target, args) => {
      if (isCounted(...args)) counter.count++
      return new target(...args)
    }
    globalThis[name] = new Proxy(original, { construct })
    t.after(() => (globalThis[name] = original))
  }
  counting('Date', (value) => value !== undefined)
  counting('Set', (items) => items?.[0] === 'a')
  counting('Map', (entries) => entries?.[0]?.[0] === 5)
  const { toJSON } = Date.prototype
  t.mock.method(Date.prototype, 'toJSON', function () {
    counter.count++
    return toJSON.call(this)
  })
  return counter
}

describe('a method that changes one of 1,000 records converts no other', () => {
  it('in pages', async (t) => {
    const { ann, bob } = await openDocuments(t, shared)
    ann.set('cards', range(1000, card))
    await ann.perform('move', [0, 1])
    const counter = countConversions(t)
    for (const id of [0, 500, 999]) {
      counter.count = 0
      await ann.perform('move', [id, 2])
      await settle(bob)
      assert.deepEqual(bob.get().cards[id].x, 2)
      assert.ok(counter.count > 0 && counter.count < 50, `${counter.count} conversions`)
    }
  })

  it('on a server, whose rooms take turns', async (t) => {
    const { createServer } = await entry('server')
    const seed = () => ({ cards: range(1000, card) })
    const server = await createServer({ shared, seed, data: folderWith(), authorize: () => null })
    t.after(() => server.close())
    for (const room of 'ab') await server.perform(room, 'move', [0, 1])
    const counter = countConversions(t)
    for (const [id, room] of [...'abab'].entries()) {
      counter.count = 0
      const { edits } = await server.perform(room, 'move', [id, 2])
      assert.equal(edits.length, 2)
      assert.ok(counter.count > 0 && counter.count < 50, `${counter.count} conversions`)
    }
  })
})

for (const length of [3, 100])
  it(`a method that mutates one of ${length} records fails, and changes nothing`, async (t) => {
    const mutations = [
      ({ due }) => due.setTime(5),
      ({ more }) => more.tags.add('b'),
      ({ more }) => more.seen.get(5).setTime(7),
      ({ more }) => more.seen.delete(5),
    ]
    const methods = {
      mutate(index) {
        const { cards } = this.getState()
        mutations[index](cards[1])
        return { cards }
      },
    }
    const { judge, ann } = await openDocuments(t, { ...shared, methods })
    ann.set('cards', range(length, card))
    for (const index of mutations.keys())
      await assert.rejects(ann.perform('mutate', [index]), /is read-only/)
    await settle(judge, ann)
    for (const page of [judge, ann]) assert.deepEqual(page.get().cards, range(length, card))
  })

it('a large state can be cloned, serialized and updated with Immer', async (t) => {
  const seen = []
  const methods = {
    postpone() {
      const state = this.getProvisionalState()
      seen.push([structuredClone(state.cards), JSON.stringify(state.cards[9].due)])
      return produce(state, ({ cards }) => void (cards[1].due = new Date(+cards[1].due + 1)))
    },
  }
  const { ann } = await openDocuments(t, { ...shared, methods })
  ann.set('cards', range(100, card))
  for (let i = 0; i < 2; i++) await ann.perform('postpone')
  assert.deepEqual(seen[0], [range(100, card), '"1970-01-01T00:00:09.000Z"'])
  assert.deepEqual(ann.getState().cards[1], { ...card(1), due: new Date(1002) })
})

describe('calls in rooms that take turns give the results of plain functions', () => {
  const merge = {
    ...Object.assign(...['cards', 'done', 'byId', 'map', 'columns.*.cards'].map(rulesAt)),
    map: { kind: 'map' },
  }
  const byId = (length) => range(length, (i) => [`c${i}`, card(i)])
  const first = (length) => ({
    cards: range(length, card),
    done: range(length, (i) => card(100 + i)),
    byId: Object.fromEntries(byId(length)),
    map: new Map(byId(length)),
    columns: range(2, (id) => ({ id, cards: range(length, (i) => card(200 + 100 * id + i)) })),
  })
  const later = (it) => ({ ...it, due: new Date(+it.due + 1) })
  const UPDATES = [
    (state) => state,
    ({ cards }) => ({ cards: cards.toReversed() }),
    ({ cards }, n) => ({ cards: [card(n), ...cards.slice(1)] }),
    ({ cards, done }) => ({
      cards: [...cards.slice(1), done[0]],
      done: [cards[0], ...done.slice(1)],
    }),
    ({ cards }, n) => ({ cards: cards.map((it, i) => ((i + n) % 3 ? it : later(it))) }),
    ({ columns: [a, b] }) => ({ columns: [{ ...b, cards: b.cards.map(later) }, a] }),
    ({ map }, n) => ({ map: new Map(map).set(n % 2 ? 1 : 'c1', card(n)) }),
    ({ byId }) => ({ byId: { ...byId, c2: later(byId.c2) } }),
  ]

  for (let seed = 1; seed <= SEEDS; seed++)
    it(`seed ${seed}`, async (t) => {
      const random = generator(seed)
      const seen = []
      const methods = {
        update(index, n) {
          seen.push(this.getState())
          return UPDATES[index](this.getState(), n)
        },
      }
      const { createServer } = await entry('server')
      const server = await createServer({
        shared: { merge, methods },
        seed: ({ room }) => first(Number(room)),
        data: folderWith(),
        authorize: () => null,
      })
      t.after(() => server.close())
      const rooms = [3, 63, 70].map((length) => ({ name: `${length}`, state: first(length) }))
      for (let n = 500; n < 560; n++) {
        const [room, index] = [rooms[random(3)], random(UPDATES.length)]
        await server.perform(room.name, 'update', [index, n])
        assert.deepEqual(seen.at(-1), room.state)
        room.state = { ...room.state, ...UPDATES[index](room.state, n) }
      }
    })
})
