// The option `merge`: lists without ids, moves and long strings. merge-random.test.mjs invents
// further cases.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import {
  disk,
  edit,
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
import { imported as conflux } from './support.mjs'

const texts = (list) => list.map((item) => item.text ?? item).join()

/** The results of a race in which the other recipes edit an item that is removed. */
const missed = (result, { id } = {}) => [id ? result : `${result} missed`, result]

/** Runs each `[data, recipes, other recipes, result, result in the other order]`. */
const races = async (t, describe, cases, options) => {
  await Promise.all(
    cases.flatMap(([data, one, other, expected, reversed = expected]) =>
      [
        [one, other, expected],
        [other, one, reversed],
      ].map(async ([first, second, result]) => {
        const { ann, bob } = await openRoom(t, data, { ...options })
        const misses = missesOf(bob)
        await race([ann, ...[first].flat()], [bob, ...[second].flat()])
        const reports = misses.map(() => ' missed')
        assert.deepEqual(
          [describe(ann.get()) + reports, bob.get(), ann.rejected, bob.rejected],
          [result, ann.get(), [], []],
          `${first} and then ${second}`,
        )
      }),
    ),
  )
}

it('merges lists whose items have no id, a missing one or the same one', async (t) => {
  const write = (i, text) => (d) => (d.rows[i].text = text)
  const cases = [{}, { id: null }, { id: 7 }].flatMap((more) => {
    const row = (text) => ({ ...more, text })
    const data = { rows: [...'abc'].map(row) }
    const push = (text) => (d) => d.rows.push(row(text))
    return [
      [data, write(0, 'a1'), write(1, 'b1'), 'a1,b1,c'],
      [data, write(0, 'a1'), write(0, 'a2'), 'a2,b,c', 'a1,b,c'],
      [data, push('x'), push('y'), 'a,b,c,x,y', 'a,b,c,y,x'],
      [data, (d) => d.rows.shift(), write(1, 'b1'), 'b1,c'],
      [data, (d) => d.rows.shift(), [write(0, 'a1'), write(2, 'c1')], ...missed('b,c1', more)],
      [data, (d) => d.rows.reverse(), write(0, 'a1'), 'c,b,a1'],
    ]
  })
  await races(t, ({ rows }) => texts(rows), cases)
})

it('tells the rows of `Array(n).fill(row)` apart', async (t) => {
  const { ann, bob } = await openRoom(t, { rows: Array(4).fill({}) })
  const row = {}
  ann.set(() => ({ rows: Array(4).fill(row) }))
  await undefined
  ann.set(() => ({ rows: [{ a: 1 }, row, row, { a: 2 }] }))
  bob.set(({ rows }) => ({ rows: rows.with(1, { b: 1 }) }))
  await settle(ann, bob)
  assert.deepEqual(bob.get().rows, [{ a: 1 }, { b: 1 }, {}, { a: 2 }])
})

it('takes a reorder for one, although the list has a separator, a blank or a duplicate', async (t) => {
  const swap = (d) => d.rows.unshift(...d.rows.splice(1, 1))
  const remove = (d) => d.rows.shift()
  await races(t, ({ rows }) => `${rows.map((row) => row?.id ?? row)}`, [
    [{ rows: [{ id: 'a' }, { id: 'b' }, null] }, swap, remove, 'b,'],
    [{ rows: ['a', '', 'c'] }, swap, remove, ',c'],
    [{ rows: [...'abca'] }, swap, remove, 'b,c,a'],
  ])
})

it('follows rows that are relabeled when another one is removed', async (t) => {
  const labeled = (texts) => texts.map((text, i) => ({ text, label: `Step ${i}` }))
  const remove = (d) => (d.rows = labeled(['bake', 'serve']))
  const data = { rows: labeled(['mix', 'bake', 'serve']) }
  await races(t, ({ rows }) => texts(rows), [
    [data, remove, (d) => (d.rows[1].text += '!'), 'bake!,serve'],
  ])
})

it('reports a reorder of a removed item only if that may be a new entry of a feed', async (t) => {
  const data = { rows: [...'abc'] }
  const append = (entry) => (d) => (d.rows = [...d.rows, entry].slice(-3))
  await races(t, ({ rows }) => rows.join(''), [
    [data, append('x'), append('a'), ...missed('bcx')],
    [data, (d) => d.rows.splice(1, 1), (d) => (d.rows = [...'bac']), 'ac'],
  ])
})

it('follows a row that keeps its title while it is rewritten and reordered', async (t) => {
  const data = { rows: [...'abc'].map((name) => ({ name: `The chat ${name}`, text: name })) }
  const bump = (d) => d.rows.unshift({ ...d.rows.splice(1, 1)[0], text: 'new' })
  const describe = ({ rows }) => `${rows.map(({ text, note = '' }) => text + note)}`
  await races(t, describe, [[data, bump, (d) => (d.rows[1].note = '!'), 'new!,a,c']])
})

it('keeps two swaps of neighbors apart', async (t) => {
  const swap = (i) => (d) => d.rows.splice(i, 2, d.rows[i + 1], d.rows[i])
  const data = { rows: [...'abcdef'] }
  await races(t, ({ rows }) => rows.join(''), [
    [data, swap(0), swap(2), 'badcef'],
    [data, swap(1), swap(3), 'acbedf'],
  ])
})

it('follows an item without an id that is moved and edited at once, or is given an id', async (t) => {
  const data = { rows: ['Buy milk', 'Call Ann', 'Write'].map((text) => ({ text, isDone: false })) }
  const note = (d) => (d.rows[0].note = '!')
  const describe = ({ rows }) => rows.map(({ text, note = '' }) => text + note).join()
  await races(t, describe, [
    [
      data,
      (d) => d.rows.push({ ...d.rows.shift(), isDone: true }),
      note,
      'Call Ann,Write,Buy milk!',
    ],
    [data, (d) => (d.rows[0].id = 'saved'), note, 'Buy milk!,Call Ann,Write'],
    // What all rows have in common does not make a new row the same as a removed one.
    [
      data,
      (d) => d.rows.push({ ...d.rows.shift(), text: 'A' }),
      note,
      ...missed('Call Ann,Write,A'),
    ],
  ])
})

it('tells a replaced row from an edited one if the handler has two dispatches', async (t) => {
  const data = { rows: [{ text: 'milk', count: 1 }] }
  const replace = [(d) => d.rows.shift(), (d) => d.rows.push({ text: 'bread', count: 3 })]
  const cases = [replace, replace.toReversed()].flatMap((one) => [
    [data, one, (d) => (d.rows[0].count = 12), ...missed('bread,3')],
    [data, one, (d) => d.rows.pop(), 'bread,3'],
  ])
  await races(t, ({ rows }) => `${rows.map(Object.values)}`, cases)
})

it('merges lists of strings, and keeps lists of numbers and named paths whole', async (t) => {
  const data = { tags: ['a', 'b'], at: [1, 2], color: { hue: 1, light: 1 }, route: ['a'] }
  const describe = (state) => JSON.stringify(Object.values(state))
  const after = (changes) => describe({ ...data, ...changes })
  const either = (key, one, other) => [after({ [key]: other }), after({ [key]: one })]
  const cases = [
    [(d) => d.tags.push('x'), (d) => d.tags.shift(), after({ tags: ['b', 'x'] })],
    [(d) => (d.tags[0] = 'x'), (d) => (d.tags[0] = 'y'), ...either('tags', ['x', 'b'], ['y', 'b'])],
    [(d) => (d.at[0] = 5), (d) => (d.at[1] = 6), ...either('at', [5, 2], [1, 6])],
    [
      (d) => d.route.push('x'),
      (d) => d.route.push('y'),
      ...either('route', ['a', 'x'], ['a', 'y']),
    ],
    [
      (d) => (d.color.hue = 2),
      (d) => (d.color.light = 2),
      ...either('color', { hue: 2, light: 1 }, { hue: 1, light: 2 }),
    ],
  ].map((rest) => [data, ...rest])
  await races(t, describe, cases, { merge: { color: false, route: false } })
})

it('takes the id that the app names for a path', async (t) => {
  const data = { lanes: [{ rows: [{ _id: 'a', text: 'a' }] }, { rows: [] }] }
  const rows = (d) => d.lanes[0].rows
  const fetched = (d) => rows(d).push({ _id: 'x', text: 'x' })
  const note = (d) => (rows(d)[0].note = '!')
  const describe = ({ lanes }) =>
    lanes.map(({ rows }) => rows.map(({ text, note = '' }) => text + note)).join('|')
  await races(
    t,
    describe,
    [
      [data, fetched, fetched, 'a,x|'],
      [data, (d) => (rows(d)[0] = { _id: 'b', text: 'b' }), note, 'b|'],
      [data, (d) => d.lanes[1].rows.push({ ...rows(d).pop(), text: 'new' }), note, '|new!'],
    ],
    { merge: { 'lanes.*.rows': '_id' } },
  )
})

const card = { id: 'k', text: 'old' }
const board = { lanes: [[card], [], []].map((cards, id) => ({ id: `lane ${id}`, cards })) }
const lanesOf = ({ lanes }) => lanes.map(({ cards }) => texts(cards)).join('|')
const move = (to) => [(d) => d.lanes[0].cards.pop(), (d) => d.lanes[to].cards.push(card)]

it('moves an item once, to where it was moved last, with its concurrent edits', async (t) => {
  const write = (d) => (d.lanes[0].cards[0].text = 'new')
  const ids = { lanes: board.lanes.map((lane) => ({ ...lane, cards: lane.cards.map(() => 'k') })) }
  const moveId = (to) => (d) => d.lanes[to].cards.push(d.lanes[0].cards.pop())
  const intoNewLane = (d) => d.lanes.push({ id: 'new', cards: d.lanes[0].cards.splice(0) })
  await races(t, lanesOf, [
    [board, move(1), write, '|new|'],
    [board, move(1).toReversed(), write, '|new|'],
    [board, move(1), move(2), '||old', '|old|'],
    [board, move(1), (d) => d.lanes[0].cards.pop(), '||'],
    [board, [...move(1), (d) => d.lanes.shift()], write, 'new|'],
    [board, intoNewLane, write, '|||new'],
    [ids, moveId(1), moveId(2), '||k', '|k|'],
  ])
})

it('follows an item without a unique id that changes as it moves, but not into a log', async (t) => {
  const note = (d) => (d.todo[0].note = '!')
  const describe = ({ doing, log }) => `${doing.map(({ note }) => note)}|${log.map(Object.keys)}`
  const cases = [{}, { id: 1 }].flatMap((more) => {
    const card = { ...more, title: 'Write the report', status: 'todo', note: '' }
    const data = { todo: [card], doing: [], log: [], archive: [{ ...card, title: 'Old' }] }
    return [
      [data, (d) => d.doing.push({ ...d.todo.pop(), status: 'doing' }), note, '!|'],
      [data, (d) => d.log.push({ title: d.todo.pop().title }), note, ...missed('|title', more)],
    ]
  })
  await races(t, describe, cases)
})

it('does not take another item with the same id for a moved one', async (t) => {
  const data = { lanes: ['p', 'q', 'r'].map((id) => ({ id, cards: [{ id: 1, text: id }] })) }
  const write = (d) => (d.lanes[0].cards[0].text = 'new')
  const replace = [
    (d) => d.lanes[0].cards.pop(),
    (d) => d.lanes[1].cards.push({ id: 1, text: 'x' }),
  ]
  await races(t, lanesOf, [[data, replace, write, '|q,x|r']])

  // The first card has taken its name along, so a late edit finds it and not its successor.
  const { ann, bob } = await openRoom(t, board)
  bob.node.simulate({ isolated: true })
  edit(bob, write)
  edit(ann, ...move(1))
  await settle(ann)
  edit(ann, (d) => d.lanes[0].cards.push({ id: 'k', text: 'second' }))
  await settle(ann)
  bob.node.simulate({ isolated: false })
  await settle(bob, ann)
  assert.equal(lanesOf(bob.get()), 'second|new|')
})

it('forms no cycle, and reports the move that would', async (t) => {
  warnings(t)
  const tree = ['a', 'b'].map((id) => ({ id, children: [] }))
  const { ann, bob } = await openRoom(t, { tree })
  await race(
    [ann, (d) => d.tree[1].children.push(d.tree.shift())],
    [
      bob,
      (d) => d.tree[0].children.push(d.tree.pop()),
      (d) => (d.tree[0].children[0].text = 'kept'),
    ],
  )
  const [{ error, action }, ...more] = bob.rejected
  assert.deepEqual(
    [bob.get().tree, error.code, action.dropped.map(({ path }) => path), more],
    [[{ id: 'b', children: [tree[0]], text: 'kept' }], 'SYNC_CONFLICT', [['tree', 'b']], []],
  )
})

it('reports a string whose move has lost its source, because it may have been a new one', async (t) => {
  warnings(t)
  const todos = [['urgent'], []].map((tags, id) => ({ id, tags }))
  const { ann, bob } = await openRoom(t, { todos })
  await race(
    [ann, (d) => d.todos.shift()],
    [bob, (d) => d.todos[1].tags.push(d.todos[0].tags.pop())],
  )
  assert.equal(bob.rejected[0].action.dropped[0].value, 'urgent')
})

it('applies later edits of an item whose move was rejected', async (t) => {
  const validate = (_action, _state, _performer, next) => next.lanes[1].cards.length === 0
  const { ann } = await openRoom(t, board, { validate })
  ann.node.simulate({ isolated: true })
  edit(ann, ...move(1))
  await undefined
  edit(ann, (d) => (d.lanes[1].cards[0].text = 'new'))
  ann.node.simulate({ isolated: false })
  await settle(ann)
  assert.deepEqual([lanesOf(ann.get()), ann.rejected.length], ['new||', 1])
})

it('reports an edit of an item that only its own defaults had', async (t) => {
  warnings(t)
  const { judge } = await openRoom(t, { rows: [{ text: 'shared' }] })
  const channel = { name: 'memory', room: judge.node.room }
  const late = openStore(t, 'redux', { rows: [{ text: '' }] }, { channel })
  edit(
    late,
    (d) => (d.rows[0].text = 'typed'),
    (d) => d.rows.push({ text: 'added', more: 1 }),
  )
  await settle(late)
  assert.deepEqual(
    [texts(late.get().rows), late.rejected.map(({ action }) => action.dropped)],
    ['shared,added', [[{ path: ['rows', '*', 'text'], value: 'typed' }]]],
  )
})

it('keeps local properties with their rows, and hidden ids out of the data', async (t) => {
  const seen = []
  const validate = (_action, state, _performer, next) => seen.push(state, next) > 0
  const options = { local: ['rows.*.isOpen'], validate }
  const { ann, bob } = await openRoom(t, { rows: [{ text: 'a' }, { text: 'b' }] }, options)
  edit(bob, (d) => (d.rows[0].isOpen = true))
  edit(ann, (d) => (d.rows[0].text = 'a1'))
  await undefined
  edit(ann, (d) => d.rows.unshift({ text: 'x' }))
  await settle(ann, bob)
  assert.deepEqual(bob.get().rows, [{ text: 'x' }, { text: 'a1', isOpen: true }, { text: 'b' }])
  assert.deepEqual(seen.at(-1), ann.get())
  assert.doesNotMatch(JSON.stringify([seen, bob.node.getState().rows]), /~|@@/)
})

it('sends only the change, among 2,000 copied rows and in a long string', async (t) => {
  const rows = Array.from({ length: 2000 }, (_, i) => ({ text: `${i}` }))
  const { judge, ann } = await openRoom(t, { rows, story: '' })
  edit(ann, (d) => (d.story = '😀'.repeat(10_000)))
  await settle(ann, judge)
  const sizes = []
  judge.node.on('commit', ({ action }) => sizes.push(JSON.stringify(action).length))
  const before = judge.get()
  for (const recipe of [
    (d) => (d.rows[7].text = 'edited'),
    (d) => d.rows.splice(9, 0, { text: 'inserted' }),
    (d) => d.rows.push(d.rows.shift()),
    (d) => (d.story += ' and more'),
    (d) => (d.story = d.story.replace('😀 and', '😁 or')),
  ]) {
    edit(ann, recipe)
    await settle(ann, judge)
  }
  assert.deepEqual(judge.get(), ann.get())
  assert.ok(sizes.length === 5 && sizes.every((size) => size < 250), `${sizes}`)
  const old = new Set(before.rows)
  assert.equal(texts(judge.get().rows.filter((row) => !old.has(row))), 'edited,inserted')
})

it('names the path once when it sorts or clears a list, and when that is undone', async (t) => {
  const rows = Array.from({ length: 1000 }, (_, id) => ({ id }))
  const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
  const { judge, ann } = await openRoom(t, { rows }, { undo })
  const counts = []
  judge.node.on('commit', ({ action }) => counts.push(action.edits.length))
  for (const recipe of [(d) => d.rows.reverse(), (d) => (d.rows = [])]) {
    edit(ann, recipe)
    await settle(ann)
  }
  for (const command of ['undo', 'undo', 'redo']) await ann.undo[command]()
  await settle(judge)
  assert.deepEqual([counts, judge.get().rows], [[1, 1, 1, 1, 1], rows.toReversed()])
})

it('lets the last writer of a long string win, and keeps showing its text meanwhile', async (t) => {
  const story = 'Once upon a time. '.repeat(50)
  const { ann, bob } = await openRoom(t, { story })
  const shown = new Set()
  bob.node.simulate({ latency: 20 })
  edit(ann, (d) => (d.story = `Ann: ${d.story}`))
  bob.subscribe(() => shown.add(bob.get().story.replace(story, '')))
  for (const word of 'abc') {
    edit(bob, (d) => (d.story += word))
    await undefined
  }
  await bob.node.settled()
  await settle(bob, ann)
  assert.deepEqual(
    [ann.get().story, [...shown], bob.rejected],
    [`${story}abc`, ['a', 'ab', 'abc'], []],
  )
})

it('sends the dispatches of a handler one by one if together they are too large', async (t) => {
  const { ann, bob } = await openRoom(t, { rows: [] }, { maxActionBytes: 3000 })
  edit(ann, ...[...'abcde'].map((text) => (d) => d.rows.push(text.repeat(1000))))
  await settle(ann, bob)
  assert.deepEqual([bob.get().rows.length, ann.rejected], [5, []])
})

it('splits a large import into a few changes', async (t) => {
  const { ann, bob } = await openRoom(t, { rows: [] }, { maxActionBytes: 3000 })
  let changes = 0
  bob.node.on('commit', () => changes++)
  const rows = Array.from({ length: 200 }, (_, id) => ({ id }))
  edit(ann, ...rows.map((row) => (d) => d.rows.push(row)))
  await settle(ann, bob)
  assert.deepEqual([bob.get().rows, changes], [rows, 4])
})

it('sends a change before a later action or perform of the same handler', async (t) => {
  const log = (state = [], { type }) => (type === 'log/added' ? [...state, type] : state)
  const options = { ...members(1)[0], storage: disk(), sync: ['rows'], shared: { log } }
  const store = openStore(t, 'redux', { rows: [], log: [] }, options)
  await settle(store)
  const order = []
  store.node.on('commit', ({ action }) => order.push(action.label ?? action.type))
  store.set(() => ({ rows: ['a'] }), 'first')
  store.dispatch({ type: 'log/added', change: undefined })
  store.set(() => ({ rows: ['a', 'b'] }), 'second')
  await store.node.perform('dispatch', [{ type: 'log/direct' }])
  assert.deepEqual(order, ['@@conflux/load', 'first', 'log/added', 'log/direct'])
})

it('needs a higher `version` for other rules, and keeps the data and its keys', async (t) => {
  warnings(t)
  const options = { ...members(1)[0], storage: disk() }
  const visit = async (more, ...recipes) => {
    const store = openStore(t, 'zustand', { rows: [] }, { ...options, ...more })
    try {
      await store.node.ready
      edit(store, ...recipes)
      await settle(store)
      return store.node.getState()
    } finally {
      await store.disconnect()
    }
  }
  await visit({}, (d) => d.rows.push({ text: 'a' }))
  await assert.rejects(visit({ merge: { rows: 'key' } }), /changed at `rows`: raise `version`/)
  const second = await visit({ version: 2 }, (d) => d.rows.push({ text: 'b' }))
  const migrate = ({ rows }) => ({
    rows: rows.map((row) => Object.assign(row, { n: 0 })).reverse(),
  })
  const third = await visit({ version: 3, migrate })
  const keysOf = (state) => state['@@conflux'].merge.ids.rows.keys
  assert.deepEqual(
    [texts(second.rows), texts(third.rows), keysOf(third)],
    ['a,b', 'b,a', keysOf(second).toReversed()],
  )
  assert.equal(texts((await visit({ version: 4 })).rows), 'b,a')
})

it('does not trust the page', async (t) => {
  const options = { sync: ['doc.list'], local: ['doc.list.*.isOpen'], ...members(1)[0] }
  const node = conflux(redux.sharedOptions(options))
  t.after(() => node.close())
  const change = { type: '@@conflux/change', label: 'x' }
  const send = (...edits) => node.perform('dispatch', [{ ...change, edits }])
  const path = ['doc.list']
  await assert.rejects(send({ op: 'set', path, value: [] }), /first value/)
  const changes = { 'doc.list': { value: [{ id: 'a', more: [{ id: 'b', isOpen: true }] }] } }
  await node.perform('dispatch', [{ ...change, changes, isLoad: true }])
  const state = node.getState()
  const inItem = (key, value) => ({ op: 'set', path: [...path, ['a'], key], value })
  for (const [edit, problem] of [
    [{ op: 'set', path: ['doc'], value: 1 }, /`doc` is not in `sync`/],
    [{ op: 'set', path: ['@@conflux'], value: 1 }, /not in `sync`/],
    [{ op: 'move', path: [...path, ['a']], to: ['secret'] }, /not in `sync`/],
    [inItem('isOpen', true), /is local/],
    [{ op: 'add', path, items: [['b', { isOpen: true }]] }, /local property/],
    [inItem('__proto__', { polluted: 1 }), /malformed/],
    [inItem('x', JSON.parse('{"__proto__": {"polluted": 1}}')), /reserved key/],
    [{ op: 'add', path, items: [['b', [1], { keys: [] }]] }, /malformed/],
    [{ op: 'move', path: [...path, ['a'], 'more', ['b']], to: path }, /local property/],
    [{ op: 'splice', path, start: 2, end: 0, text: '' }, /malformed/],
    [{ op: 'constructor', path }, /malformed/],
    [null, /malformed/],
  ])
    await assert.rejects(send(edit), problem)
  assert.deepEqual([node.getState(), {}.polluted], [state, undefined])

  // Repeated keys would make one item's edits land on another.
  const value = [{ id: 'x' }, { id: 'y' }]
  await send({ op: 'set', path, value, ids: { keys: ['x', 'x'] } })
  await send({ op: 'remove', path, items: [['x']] })
  assert.deepEqual(node.getState().doc.list, [{ id: 'y' }])

  const nest = (id, inner) => [
    { op: 'add', path, items: [[id, { id, more: [] }]] },
    { op: 'move', path: [...path, [inner]], to: [...path, [id], 'more'] },
  ]
  const levels = Array.from({ length: 260 }, (_, i) => nest(i, i > 0 ? i - 1 : 'y'))
  await assert.rejects(send(...levels.flat()), { code: 'NOT_JSON' })
})

it('names mistakes in the option', (t) => {
  for (const [merge, problem] of [
    ['id', /`merge` must be an object/],
    [{ rows: true }, /`merge` must be an object/],
    [{ rwos: '_id' }, /`rwos`, which is not inside a path of `sync`/],
  ])
    assert.throws(() => openStore(t, 'zustand', { rows: [] }, { merge, ...members(1)[0] }), problem)
})
