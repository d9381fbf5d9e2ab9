// The frozen copy of a reducer's state equals it, and costs what the action has changed. Costs are
// counted here, and timed in tests/bench/reducer.mjs. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createNextState as produce } from '@reduxjs/toolkit'
import { generator } from './random-edits.mjs'
import { members, warnings } from './stores.mjs'
import { imported as conflux, useNodeEnv } from './support.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 8)
const range = (length, make) => Array.from({ length }, (_, i) => make(i))
const card = (id) => ({ id, n: 0, tags: ['new'] })
const byId = (cards) => Object.fromEntries(cards.map((it) => [`c${it.id}`, it]))

/** Its judge refuses an action with `isRefused`, after the prediction has accepted it. */
const open = async (t, reduce, options) => {
  const methods = {
    run(action) {
      return action.isRefused && !this.optimistic ? new Error('refused') : action
    },
  }
  const node = conflux({ ...members(1)[0], methods, reduce, ...options })
  t.after(() => node.close())
  await node.ready
  const run = (action) =>
    node.perform('run', [action]).catch((error) => {
      if (error.message !== 'refused') throw error
    })
  return { node, run }
}

/** Each returns a new list. `at` is an index, and `n` a number that no other edit gets. */
const EDITS = {
  change: (cards, at, n) => cards.map((it, i) => (i === at ? { ...it, n } : it)),
  'change of scattered items': (cards, at, n) =>
    cards.map((it, i) => ((i + at) % 1000 < 3 ? { ...it, tags: [...it.tags, n] } : it)),
  append: (cards, _, n) => [...cards, card(-n)],
  prepend: (cards, _, n) => [card(-n), ...cards],
  'insertion of a block': (cards, at, n) =>
    cards.toSpliced(at, 0, ...range(5, (i) => card(`${n}.${i}`))),
  removal: (cards, at) => cards.toSpliced(at, 1),
  'removal of scattered blocks': (cards, at) => cards.filter((_, i) => (i + at) % 1000 >= 20),
  'move to the front': (cards, at) => [...cards.slice(at, at + 3), ...cards.toSpliced(at, 3)],
  'move to the end': (cards, at) => [...cards.toSpliced(at, 3), ...cards.slice(at, at + 3)],
  rotation: (cards, at) => [...cards.slice(at), ...cards.slice(0, at)],
}
const SCRAMBLES = {
  sort: (cards, _, n) => cards.toSorted((a, b) => ((a.id * n) % 7) - ((b.id * n) % 7) || 0),
  reversal: (cards) => cards.toReversed(),
  duplicates: (cards, at) => [...cards.slice(0, at), ...cards.slice(at >> 1, at + 40)],
  copy: (cards) => [...cards],
}

const board = (size, mapSize) => ({
  columns: range(3, (c) => ({
    name: `column ${c}`,
    cards: range(size, (i) => card(c * size + i)),
  })),
  byId: byId(range(mapSize, card)),
  numbers: range(80, (i) => i % 3),
})

const withCards = (state, column, edit) => ({
  ...state,
  columns: state.columns.with(column, {
    ...state.columns[column],
    cards: edit(state.columns[column].cards),
  }),
})

describe('random edits, with rollbacks', () => {
  const LIST_EDITS = Object.values({ ...EDITS, ...SCRAMBLES })
  const edit = (state, { seed, mayFreeze }) => {
    const random = generator(seed)
    const [column, id] = [random(3), `c${random(60)}`]
    const inList = (list) =>
      LIST_EDITS[random(LIST_EDITS.length)](list, random(list.length + 1), seed)
    const inPlace = (draft) => {
      draft.columns[column].cards.splice(random(9), random(3), card(-seed))
      draft.byId[id] = card(seed)
    }
    const edits = [
      ...range(6, () => () => withCards(state, column, inList)),
      () => ({ ...state, columns: withCards(state, column, inList).columns.toReversed() }),
      () => withCards(state, column, (cards) => [...state.columns[0].cards.slice(0, 9), ...cards]),
      () => ({ ...state, byId: { ...state.byId, [id]: state.columns[0].cards[0] ?? null } }),
      () => ({ ...state, byId: { [id]: 0, ...state.byId, ['__proto__']: card(seed) } }),
      () => ({ ...state, byId: { ...state.byId, [id]: undefined } }),
      () => ({ ...state, numbers: state.numbers.toSpliced(random(80), random(3), random(3), -0) }),
      () => ({ ...state, other: [null, state.byId, state.numbers, seed][random(4)] }),
      () => (mayFreeze ? produce(state, inPlace) : state),
      () => Object.freeze({ ...state }),
    ]
    return edits[random(edits.length)]()
  }

  /** Checks that each object is frozen, and that a card, column or list of cards keeps its copy. */
  const check = (copy, original, copies) => {
    if (typeof copy !== 'object' || !copy) return
    if (copies.has(original)) return assert.ok(copies.get(original) === copy, 'keeps its identity')
    assert.ok(Object.isFrozen(copy))
    copies.set(original, copy)
    for (const key of Object.keys(copy)) check(copy[key], original[key], copies)
  }

  for (let seed = 1; seed <= SEEDS; seed++)
    it(`show frozen states that equal the reducer's, and keep their identity (${seed})`, async (t) => {
      const [random, warned] = [generator(seed), warnings(t)]
      // The reducer's latest result for each state's version.
      const [results, copies] = [new Map(), new WeakMap()]
      const reduce = (state = board(70, seed % 4 ? 50 : 1100), action) => {
        const next = { ...(action ? edit(state, action) : state), version: results.size }
        results.set(next.version, next)
        return next
      }
      const { node, run } = await open(t, reduce, { optimistic: true })
      const read = (state) => {
        const original = results.get(state.version)
        assert.equal(JSON.stringify(state), JSON.stringify(original))
        assert.deepEqual(state.numbers, JSON.parse(JSON.stringify(original.numbers)))
        assert.ok([state, state.byId, state.numbers].every(Object.isFrozen))
        assert.ok(Object.values(state.byId).every((it) => it !== undefined && Object.isFrozen(it)))
        check(state.columns, original.columns, copies)
        for (const id of Object.keys(state.byId)) check(state.byId[id], original.byId[id], copies)
      }
      const readSome = () => {
        if (random(2)) read(node.getProvisionalState())
        if (random(2)) read(node.getState())
      }
      node.subscribe(readSome)
      for (let round = 0; round < 40; round++) {
        const pending = range(1 + random(4), () => {
          const done = run({ seed: 1 + random(1e6), mayFreeze: seed % 2, isRefused: !random(4) })
          readSome()
          return done
        })
        await Promise.all(pending)
        read(node.getState())
        assert.equal(node.getProvisionalState(), node.getState())
      }
      assert.deepEqual(warned, [])
    })
})

/** Counts how often an object is looked up in a weak collection, or has its keys listed. */
const visitsOf = async (run) => {
  let visits = 0
  const spied = [
    [WeakMap.prototype, 'get'],
    [WeakSet.prototype, 'has'],
    [Object, 'keys'],
  ].map(([owner, name]) => [owner, name, owner[name]])
  for (const [owner, name, original] of spied)
    owner[name] = function (value) {
      visits++
      return original.call(this, value)
    }
  try {
    await run()
  } finally {
    for (const [owner, name, original] of spied) owner[name] = original
  }
  return visits
}

for (const mode of ['production', 'development'])
  describe(`the cost in ${mode}`, () => {
    const CARDS = 5000
    /** Far fewer than the cards of one column. */
    const FEW = 1000
    const reduce = (state = board(0, 0), action) => {
      const { type, n } = action ?? {}
      if (type === 'fill') return board(CARDS, CARDS)
      if (type === 'number') return { ...state, n }
      if (type === 'Immer') return produce(state, (it) => void it.columns[1].cards.splice(n, 2))
      const edit = EDITS[type] ?? SCRAMBLES[type]
      return edit ? withCards(state, 1, (cards) => edit(cards, (n * 1237) % 4000, n)) : state
    }
    /** The visits of an action whose type has run `earlier` times, with reads of both states. */
    const visitsOfAction = async (t, type, { earlier = 2, isRefused = false } = {}) => {
      useNodeEnv(t, mode)
      const { node, run } = await open(t, reduce, { optimistic: true })
      const read = () => [node.getProvisionalState(), node.getState()]
      node.subscribe(read)
      node.on('provisional', read)
      await run({ type: 'fill' })
      for (let n = 1; n <= earlier; n++) await run({ type, n })
      const next = (n) => run({ type, n: earlier + n, isRefused: isRefused && n === 1 })
      return (await visitsOf(() => Promise.all([next(1), next(2)]))) / 2
    }

    for (const type of ['number', 'Immer', ...Object.keys(EDITS)])
      it(`follows the change: ${type}`, async (t) => {
        for (const isRefused of [false, true]) {
          const visits = await visitsOfAction(t, type, { isRefused })
          assert.ok(visits > 0 && visits < FEW, `${visits} visits`)
        }
      })

    for (const type of ['unknown', 'copy'])
      it(`ends for an action that keeps changing nothing: ${type}`, async (t) => {
        assert.ok((await visitsOfAction(t, type, { earlier: 22 })) < FEW)
      })

    it('of a sort is two lookups for each item of that list', async (t) => {
      assert.ok((await visitsOfAction(t, 'reversal')) < 2 * CARDS + FEW)
    })

    for (const productionGuards of [true, false])
      it(`of an import is linear, with \`productionGuards: ${productionGuards}\``, async (t) => {
        useNodeEnv(t, mode)
        const ROWS = 3000
        const append = (state = { rows: [] }, row) => (row ? { rows: [...state.rows, row] } : state)
        const { node, run } = await open(t, append, { optimistic: true, productionGuards })
        node.on('provisional', () => node.getProvisionalState())
        const { mock } = t.mock.method(Object, 'freeze')
        const visits = await visitsOf(() => Promise.all(range(ROWS, (id) => run(card(id)))))
        const copiedLists = mock.calls.filter((it) => it.result?.length > FEW).length
        assert.equal(node.getState().rows.length, ROWS)
        assert.ok(visits < 400 * ROWS, `${visits / ROWS} visits for each row`)
        if (mode === 'production' && !productionGuards)
          assert.ok(copiedLists <= 2, `${copiedLists}`)
        else assert.ok(copiedLists >= ROWS - FEW)
      })
  })

it('refuses what JSON cannot carry among items that have moved', async (t) => {
  const reduce = (cards = range(200, card), action) =>
    action
      ? EDITS[action.type](cards, 50, 1).toSpliced(
          action.at,
          0,
          action.isHole ? undefined : { n: NaN },
        )
      : cards
  const { run } = await open(t, reduce)
  for (const type of Object.keys(EDITS))
    for (const at of [0, 1, 50, 53, 120, 179])
      for (const [isHole, end] of [
        [false, '.n is NaN'],
        [true, ' is undefined'],
      ])
        await assert.rejects(run({ type, at, isHole }), ({ message }) =>
          message.startsWith(`the state[${at}]${end}`),
        )
})
