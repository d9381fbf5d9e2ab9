// The dates, maps and sets that a document's methods get: each call has its own, and pays only for
// those that it reads. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { produce } from 'immer'
import { Converter } from '../../www/package/sync/data/converter.js'
import { partsOf } from '../../www/package/sync/data/parts.js'
import { isContainer, isSameList, map } from '../../www/package/sync/data/values.js'
import { MethodConverter } from '../../www/package/sync/node/method-converter.js'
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
const mutate = ({ due, more }) => {
  due.setTime(+due + 1)
  more.tags.add(`tag ${more.tags.size}`)
  more.seen.get(5).setTime(7)
  more.seen.set(more.seen.size + 10, new Date(1))
}

const shared = {
  initial: { cards: [], count: 0 },
  merge: rulesAt('cards'),
  methods: {
    move(id, x) {
      const { cards } = this.getProvisionalState()
      return { cards: cards.map((it) => (it.id === id ? { ...it, x } : it)) }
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
      assert.equal(edits.length, 1)
      assert.ok(counter.count > 0 && counter.count < 50, `${counter.count} conversions`)
    }
  })
})

for (const length of [3, 100]) {
  it(`a mutation among ${length} records is saved only if its call returns the key`, async (t) => {
    const held = []
    const mutating = (end) =>
      function () {
        const { cards } = this.getProvisionalState()
        mutate(cards[1])
        held.push({ due: cards[2].due, more: { ...cards[2].more } })
        return end.call(this)
      }
    const methods = {
      ...shared.methods,
      other: mutating(() => ({ count: 1 })),
      refuse: mutating(() => new Error('no')),
      fail: mutating(() => assert.fail('no')),
      later: mutating(async () => void held.forEach(mutate, await null)),
      save: mutating(function () {
        held.slice(0, -1).forEach(mutate)
        return { cards: this.getProvisionalState().cards }
      }),
    }
    const { judge, ann, bob } = await openDocuments(t, { ...shared, methods })
    const expected = range(length, card)
    ann.set('cards', range(length, card))
    await ann.perform('other')
    for (const name of ['refuse', 'fail', 'later']) await assert.rejects(ann.perform(name))
    held.forEach(mutate)
    // Ann's call is pending while Bob's are committed, so her page runs it again.
    ann.node.simulate({ isolated: true })
    const saving = ann.perform('save')
    mutate(expected[1])
    assert.deepEqual(ann.get().cards, expected)
    for (const x of [1, 2]) await bob.perform('move', [0, x])
    expected[0].x = 2
    ann.node.simulate({ isolated: false })
    await saving
    await settle(judge, ann, bob)
    for (const page of [judge, ann, bob])
      assert.deepEqual([page.get().cards, page.getState().cards], [expected, expected])
  })
}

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

it('a record that has moved is converted by the rules of each place', () => {
  const rules = { 'doc.cards.*.due': { kind: 'date' }, 'doc.done.*.tags': { kind: 'set' } }
  const converter = new MethodConverter(partsOf([], ['doc'], [], rules)[0].scope)
  const record = { due: new Date(0).toJSON(), tags: ['a'] }
  converter.startCall()
  assert.deepEqual(converter.fromJson({ cards: [record] }).cards, [{ ...record, due: new Date(0) }])
  assert.deepEqual(converter.fromJson({ done: [record] }).done, [{ ...record, tags: new Set('a') }])
})

describe('with any calls, the results are those of a new Converter for each call', () => {
  const rules = {
    ...['cards', 'done', 'byId', 'map', 'columns.*.cards'].reduce(
      (all, path) => ({ ...all, ...rulesAt(`doc.${path}`) }),
      {},
    ),
    'doc.map': { kind: 'map' },
    'doc.grid.*.*': { kind: 'date' },
    'doc.days.*': { kind: 'date' },
  }
  const parts = partsOf([], ['doc'], [], rules)
  const byId = (length) => range(length, (i) => [`c${i}`, card(i)])
  const first = (length) => ({
    cards: range(length, card),
    done: range(length, card),
    byId: Object.fromEntries(byId(length)),
    map: new Map(byId(length)),
    columns: range(2, (id) => ({ id, cards: range(length, card) })),
    grid: range(length, (i) => [new Date(i), null]),
    days: range(length, (i) => new Date(i)),
  })

  /** Each may mutate the state, and returns the keys that change. */
  const METHODS = [
    (state) => state,
    () => ({}),
    ({ cards }) => ({ cards: cards.toSorted((a, b) => b.due - a.due) }),
    ({ cards }, pick) => ({ cards: cards.toSpliced(cards.indexOf(pick(cards)), 1, card(500)) }),
    ({ cards }) => ({ cards: [card(501), ...cards, card(502)] }),
    ({ cards, done }) => ({
      cards: [...cards.slice(1), done[0]],
      done: [cards[0], ...done.slice(1)],
    }),
    ({ cards }, pick) => ({
      cards: cards.map((it) => (pick([0, 0, 1]) ? { ...it, x: it.x + 1 } : it)),
    }),
    ({ columns: [a, b] }) => ({
      columns: [
        { ...a, cards: [...b.cards.slice(0, 1), ...a.cards.slice(0, -1)] },
        { ...b, cards: [...b.cards.slice(1), a.cards.at(-1)] },
      ],
    }),
    ({ map }, pick) => ({ map: map.set(pick([1, 'c1', 'c2']), card(503)) }),
    ({ byId, columns }) => ({ byId, columns }),
    ({ grid, days }) => ({ grid, days }),
  ]

  /** As in a real state, no object is in two places, and the others keep their identity. */
  const withoutAliases = (value, seen = new Set()) => {
    if (!isContainer(value)) return value
    if (seen.has(value)) return structuredClone(value)
    seen.add(value)
    const copy = map(value, (part) => withoutAliases(part, seen))
    return isSameList(Object.values(copy), Object.values(value)) ? value : copy
  }

  /** Runs one call. `held` gets the values that later calls mutate. */
  const call = (read, seed, held) => {
    const random = generator(seed)
    const pick = (list) => list[random(2) ? random(list.length) : random(2) * (list.length - 1)]
    const state = read()
    for (let i = random(4); i > 0; i--) {
      const { cards, done, byId, map, columns, grid, days } = random(2) ? state : read()
      const lists = [cards, done, Object.values(byId), [...map.values()], pick(columns).cards]
      const chosen = pick(pick(lists))
      if (random(3)) mutate(chosen)
      pick([pick(grid)[0], pick(days)]).setTime(seed)
      if (held.length > 0) mutate(pick(held))
      held.push({ due: chosen.due, more: { ...chosen.more } })
    }
    return METHODS[random(METHODS.length)](state, pick)
  }

  for (let seed = 1; seed <= SEEDS; seed++) {
    it(`seed ${seed}`, () => {
      const converter = new MethodConverter(parts[0].scope)
      const rooms = [3, 63, 70].map((length) => ({
        doc: new Converter(parts).toJson({ doc: first(length) }).doc,
        held: [[], []],
      }))
      for (let step = 0; step < 90; step++) {
        const room = rooms[step % rooms.length]
        const { doc, held } = room
        const [before, reference] = [JSON.stringify(doc), new Converter(parts)]
        const readOld = () => reference.fromJson({ doc: { ...doc } }).doc
        const old = call(readOld, 1000 * seed + step, held[0])
        converter.startCall()
        const changes = call(() => converter.fromJson({ ...doc }), 1000 * seed + step, held[1])
        const json = converter.toJson(changes, doc)
        assert.deepEqual(json, new Converter(parts).toJson({ doc: old }).doc, `step ${step}`)
        assert.equal(JSON.stringify(doc), before)
        room.doc = withoutAliases({ ...doc, ...json })
      }
    })
  }
})
