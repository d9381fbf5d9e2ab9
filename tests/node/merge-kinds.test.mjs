// The kinds that a rule of `merge` can name, and what changes cost with and without them.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import {
  disk,
  edit,
  inDevelopment,
  members,
  missesOf,
  openRoom,
  openStore,
  race,
  redux,
  settle,
  undoEntry,
  warnings,
} from './stores.mjs'

const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
const rules = (kinds) =>
  Object.fromEntries(Object.entries(kinds).map(([path, kind]) => [path, { kind }]))
const open = (t, data, kinds = {}, more = {}) =>
  openRoom(t, data, { merge: rules(kinds), undo, ...more })
const dropped = ({ rejected }) => rejected.splice(0).flatMap(({ action }) => action.dropped)
const range = (length) => [...Array(length).keys()]

/** The sizes of the changes that a store performs from now on. */
const sizesOf = (t, { node }) => {
  const { mock } = t.mock.method(node, 'perform')
  return () =>
    mock.calls.flatMap(({ arguments: [, args] }) => (args ? JSON.stringify(args).length : []))
}

it('positional: merges by index, grows and shrinks at the end, and stores no keys', async (t) => {
  warnings(t)
  const { ann, bob } = await open(t, { steps: [1, 1, 1] }, { steps: 'positional' })
  await race(
    [ann, (d) => (d.steps[0] = 5), (d) => d.steps.push(2, 3)],
    [bob, (d) => (d.steps[1] = 7)],
  )
  assert.deepEqual(bob.get().steps, [5, 7, 1, 2, 3])
  await ann.undo.undo()
  await settle(ann, bob)
  assert.deepEqual(bob.get().steps, [1, 7, 1])
  await race([ann, (d) => d.steps.push(4)], [bob, (d) => d.steps.pop()])
  assert.deepEqual([bob.get().steps, dropped(bob).length], [[1, 7, 1, 4], 1])
  await race([ann, (d) => d.steps.splice(2)], [bob, (d) => d.steps.push(9)])
  assert.deepEqual([bob.get().steps, dropped(bob)], [[1, 7], [{ path: ['steps'], value: [9] }]])
  await ann.undo.undo()
  await settle(ann, bob)
  assert.deepEqual(
    [bob.get().steps, bob.node.getState()['@@conflux'].merge.ids],
    [[1, 7, 1, 4], {}],
  )
})

for (const kinds of [{}, { board: 'positional' }]) {
  it(`${JSON.stringify(kinds)}: a captured piece leaves its slot, and its edit does not hit its successor`, async (t) => {
    warnings(t)
    const [rook, pawn] = [{ id: 'rook' }, { id: 'pawn' }]
    const { ann, bob } = await open(t, { board: [rook, null, pawn], out: [] }, kinds)
    const after = { board: [null, null, rook], out: [pawn] }
    await race([ann, (d) => Object.assign(d, after)], [bob, (d) => (d.board[2].note = '!')])
    assert.deepEqual([bob.get(), dropped(bob).map(({ value }) => value)], [after, ['!']])
    const cleared = { board: [null, null, null], out: [pawn, rook] }
    await race([ann, (d) => Object.assign(d, cleared)], [bob])
    assert.deepEqual(bob.get(), cleared)
  })
}

it('keyed: numbers and strings are their own ids', async (t) => {
  const { ann, bob } = await open(t, { cards: [1, 2] }, { cards: 'keyed' })
  await race([ann, (d) => d.cards.push(3, 4)], [bob, (d) => (d.cards = [2, 3, 5])])
  assert.deepEqual([bob.get().cards, bob.rejected], [[2, 3, 4, 5], []])
})

it('keyed: a value that is moved into a list and added to it is there once', async (t) => {
  const recipes = [(d) => d.b.push(d.a.pop()), (d) => d.b.push(1)]
  for (const [first, second] of [recipes, recipes.toReversed()]) {
    const { ann, bob } = await open(t, { a: [1], b: [] }, { '*': 'keyed' })
    await race([ann, first], [bob, second])
    assert.deepEqual([bob.get(), bob.rejected], [{ a: [], b: [1] }, []])
  }
})

it('set: a value does not move from one to another', async (t) => {
  const { ann, bob } = await open(t, { a: new Set([1]), b: new Set() }, { '*': 'set' })
  await race([ann, (d) => d.a.delete(1) && d.b.add(1)], [bob, (d) => d.a.delete(1)])
  assert.deepEqual(bob.get(), { a: new Set(), b: new Set([1]) })
})

it('counter: concurrent changes add up, and an undo takes back only its own', async (t) => {
  const { ann, bob } = await open(
    t,
    { sum: 0.7, likes: {} },
    { sum: 'counter', 'likes.*': 'counter' },
  )
  const like = (n) => (d) => (d.likes.a = (d.likes.a ?? 0) + n)
  await race([ann, like(1), (d) => (d.sum = 0.1)], [bob, like(2)])
  assert.deepEqual(bob.get(), { sum: 0.1, likes: { a: 3 } })
  await race([ann, like(1)], [bob, like(1)])
  for (const a of [4, 3]) {
    await ann.undo.undo()
    await settle(ann, bob)
    assert.deepEqual(bob.get().likes, { a })
  }
})

it('whole: a pen sends under 400 bytes for each point, and the last writer still wins', async (t) => {
  const id = 'V1StGXR8_Z5jdHi6B-myT'
  const stroke = (n) => ({
    id,
    points: range(n).map((i) => [Math.cos(i) * 100, Math.sin(i) * 100]),
    pressures: range(n).map((i) => 1 / (i + 3)),
    version: n,
  })
  const { ann, bob } = await open(t, { shapes: [stroke(10)] }, { 'shapes.*': 'whole' })
  const sizes = sizesOf(t, ann)
  for (let n = 11; n <= 100; n++) await ann.set(() => ({ shapes: [stroke(n)] }))
  await settle(ann, bob)
  assert.ok(sizes().length === 90 && Math.max(...sizes()) < 400, `${sizes()}`)
  await ann.undo.undo()
  await settle(ann, bob)
  assert.deepEqual(bob.get().shapes, [stroke(99)])

  bob.node.simulate({ latency: 20 })
  edit(ann, (d) => (d.shapes[0].color = 'red'))
  edit(bob, (d) => (d.shapes[0] = stroke(101)))
  await bob.node.settled()
  await settle(bob, ann)
  assert.deepEqual([ann.get().shapes, bob.rejected], [[stroke(101)], []])
})

it('without a rule, moving a drawing sends at most 1.2 times its size', async (t) => {
  const point = (i, by) => ({ x: 100 + 2 * i + by, y: Math.round(300 + 80 * Math.sin(i / 20)) })
  const drawing = (by) =>
    range(40).map((id) => ({ id, points: range(200).map((i) => point(i, by)) }))
  const { ann, bob } = await open(t, { strokes: drawing(0) })
  const sizes = sizesOf(t, ann)
  ann.set(() => ({ strokes: drawing(2) }))
  await settle(ann, bob)
  assert.deepEqual(bob.get().strokes, drawing(2))
  assert.ok(sizes()[0] < 1.2 * JSON.stringify(drawing(2)).length, `${sizes()}`)
})

it('without a rule, an insert survives a change of all rows', async (t) => {
  const rows = range(20).map((price) => ({ price, done: false }))
  for (const change of [(row) => (row.done = true), (row) => (row.price += 0.5)]) {
    const { ann, bob } = await open(t, { rows })
    const [insert, changeAll] = [(d) => d.rows.splice(3, 0, {}), (d) => d.rows.forEach(change)]
    await race([ann, insert], [bob, changeAll])
    const expected = structuredClone({ rows })
    changeAll(expected)
    insert(expected)
    assert.deepEqual([ann.get(), bob.rejected], [expected, []])
  }
})

it('removes half of a list, and undoes that, without searching or shifting it for each row', async (t) => {
  const rows = range(4000).map((id) => ({ id }))
  const { ann } = await open(t, { rows })
  let steps = 0
  for (const name of ['indexOf', 'splice', 'unshift', 'find', 'filter', 'map']) {
    const original = Array.prototype[name]
    t.after(() => (Array.prototype[name] = original))
    Array.prototype[name] = function (...args) {
      steps += this.length
      return original.apply(this, args)
    }
  }
  ann.set(({ rows }) => ({ rows: rows.filter(({ id }) => id % 2) }))
  await settle(ann)
  await ann.undo.undo()
  await settle(ann)
  assert.ok(steps < 500 * rows.length, `${steps / rows.length} steps for each row`)
  assert.deepEqual(ann.get(), { rows })
})

it('reports an edit of a removed item only if that had no id, also after it has moved', async (t) => {
  warnings(t)
  for (const [card, count] of [
    [{ _id: 'k' }, 0],
    [{ text: 'k' }, 1],
  ]) {
    const { ann, bob } = await openRoom(t, { todo: [card], done: [] }, { merge: { '*': '_id' } })
    await race([ann, (d) => d.done.push(d.todo.pop())], [bob])
    const misses = missesOf(bob)
    await race([ann, (d) => d.done.pop()], [bob, (d) => (d.done[0].note = '!')])
    assert.deepEqual([bob.get().done, misses.length, bob.rejected], [[], count, []])
  }
})

it('rejects such an edit under the rule `keyed`, which development suggests otherwise', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann, bob } = await open(t, { plain: [{ n: 0 }], ruled: [{ n: 0 }] }, { ruled: 'keyed' })
  await race(
    [ann, (d) => (d.plain = d.ruled = [])],
    [bob, (d) => (d.plain[0].n = d.ruled[0].n = 1)],
  )
  assert.deepEqual(dropped(bob), [{ path: ['ruled', '*', 'n'], value: 1 }])
  assert.match(warned.join(), /`plain.\*.n` did nothing.*kind: 'keyed'/)
})

const TYPES = { bills: 'map', 'bills.*.due': 'date', 'bills.*.tags': 'set', since: 'date' }
const bill = (time, ...tags) => ({ due: new Date(time), tags: new Set(tags) })

it('date, map and set: they merge, keep their identity, and are stored as JSON', async (t) => {
  const seen = []
  const validate = (_action, _state, _performer, next) => seen.push(next) > 0
  const data = {
    bills: new Map([
      [1, bill(0, 'a')],
      ['#1', bill(1)],
    ]),
    since: new Date(2),
  }
  const { judge, ann, bob } = await open(t, data, TYPES, { validate })
  const before = judge.get()
  await race(
    [ann, (d) => d.bills.get(1).tags.add(5).add('b'), (d) => d.bills.set('id', bill(3))],
    [bob, (d) => d.bills.get(1).tags.add(5).delete('a')],
  )
  await settle(judge)
  const expected = {
    ...data,
    bills: new Map([...data.bills, [1, bill(0, 5, 'b')], ['id', bill(3)]]),
  }
  assert.deepEqual([ann.get(), bob.get(), seen.at(-1)], [expected, expected, expected])
  for (const read of [(s) => s.since, (s) => s.bills.get('#1'), (s) => s.bills.get(1).due])
    assert.equal(read(judge.get()), read(before))
  const { bills } = ann.node.getState()
  assert.deepEqual(
    [Object.keys(bills), bills['#1']],
    [['#1', '##1', 'id'], { due: '1970-01-01T00:00:00.000Z', tags: [5, 'b'] }],
  )
})

it('names the path of an invalid date, and of a map whose keys are objects', async (t) => {
  warnings(t)
  const data = { bills: new Map(), since: null }
  for (const [key, value] of [
    ['since', new Date(NaN)],
    ['bills', new Map([[{}, 1]])],
  ]) {
    let store
    const error = await new Promise((onRejected) => {
      store = openStore(t, 'zustand', data, { ...members(1)[0], merge: rules(TYPES), onRejected })
      store.node.ready.then(() => store.set(() => ({ [key]: value })))
    })
    assert.deepEqual(
      [error.code, error.message.split('`')[1], store.get()],
      ['NOT_JSON', key, data],
    )
  }
})

it('a kind needs a higher `version`, and takes over the stored data', async (t) => {
  warnings(t)
  const options = { ...members(1)[0], storage: disk() }
  const visit = async (more, ...recipes) => {
    const store = openStore(t, 'zustand', { seats: [], tags: [] }, { ...options, ...more })
    try {
      await store.node.ready
      edit(store, ...recipes)
      await settle(store)
      assert.deepEqual(store.rejected, [])
      return store.get()
    } finally {
      await store.disconnect()
    }
  }
  await visit(
    { merge: true },
    (d) => d.seats.push('a', null),
    (d) => d.tags.push('x', 'y'),
  )
  const merge = rules({ seats: 'positional', tags: 'set' })
  await assert.rejects(visit({ merge }), /raise `version`/)
  const second = await visit(
    { merge, version: 2 },
    (d) => d.seats.reverse(),
    (d) => d.tags.delete('x'),
  )
  assert.deepEqual(second, { seats: [null, 'a'], tags: new Set('y') })
  assert.deepEqual(await visit({ version: 3 }), { seats: [null, 'a'], tags: ['y'] })
})

it('rejects malformed rules and edits', async (t) => {
  for (const rule of [{ kind: 'slots' }, {}, { kind: 'keyed', id: '_id' }]) {
    const options = { sync: ['a'], merge: { a: rule } }
    assert.throws(() => redux.sharedOptions(options), {
      code: 'INVALID_OPTIONS',
      message: /positional/,
    })
  }
  const { ann } = await open(t, { a: {} }, { a: 'whole' }, { local: ['a.mine'] })
  for (const [edit, problem] of [
    [{ op: 'count', to: '1' }, /malformed/],
    [{ op: 'count', path: ['a', 'mine'], to: 1 }, /is local/],
    [{ op: 'delta', delta: { list: [0, 0, 'text'] } }, /malformed/],
    [{ op: 'delta', delta: { mine: 1 } }, /is local/],
    [{ op: 'delta', delta: JSON.parse('{"__proto__": {"x": 1}}') }, /reserved key/],
  ]) {
    const change = { type: '@@conflux/change', label: '', edits: [{ path: ['a'], ...edit }] }
    await assert.rejects(ann.node.perform('dispatch', [change]), problem)
  }
})

it('in development, suggests a rule for slots and rows, and for nothing else', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const lists = { seats: ['a', null], levels: range(8), at: [1, 2], tags: ['a'], named: [true] }
  const data = { ...lists, rows: [['Pens', 3]], texts: [['a', 'b']] }
  const { ann } = await open(t, data, { named: 'positional' })
  for (const n of [8, 9]) {
    edit(ann, (d) => {
      d.seats.reverse()
      d.levels[0] = d.at[0] = d.named[0] = n
      d.tags[0] = d.rows[0][0] = d.texts[0][0] = `${n}`
    })
    await settle(ann)
  }
  const paths = warned.map(
    (text) => /'(.*?)': \{ kind: 'positional' \}/.exec(text.split('add `')[1])[1],
  )
  assert.deepEqual(paths, ['seats', 'levels', 'rows.*', 'texts.*'])
})
