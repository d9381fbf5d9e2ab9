// The `paths` that `onPerform` gets.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { redux } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { serveDocument } from './document-recipes.mjs'
import { eventually } from './support.mjs'

const card = (id) => ({ id, text: id })
const seed = () => ({ todo: ['a', 'b', 'c'].map(card), done: [], notes: [{ text: 'no id' }] })
const rules = {
  initial: { title: '', likes: 0, todo: [], done: [], notes: [], phase: 'open' },
  merge: { '*.*.text': { kind: 'text' }, likes: { kind: 'counter' } },
  methodsOnly: ['phase'],
  methods: {
    close: () => ({ phase: 'closed' }),
    refuse: () => new Error('no'),
    nothing() {},
  },
}
const change = (fields) => [{ type: '@@conflux/change', label: 'set', ...fields }]

/** `after` runs a step, and returns the verdict that it causes. */
const watch = async (t, options) => {
  const verdicts = []
  const server = await serveDocument(t, { ...options, onPerform: (it) => verdicts.push(it) })
  const after = async (step) => {
    await Promise.allSettled([step()])
    const verdict = await eventually(() => verdicts.shift())
    assert.deepEqual(server.errors, [])
    return verdict
  }
  return { server, after }
}

const openBoard = async (t, options) => {
  const { server, after } = await watch(t, { shared: rules, seed, ...options })
  const channel = { url: `${server.site}/conflux`, headers: { cookie: 'ann' }, WebSocket }
  const board = createShared({ ...rules, room: 'r', conflux, channel, onRejected() {} })
  t.after(board.close)
  await board.ready()
  const pathsOf = async (step) => {
    const { paths } = await after(step)
    await board.settled()
    return paths.map((path) => path.join('.'))
  }
  return { server, after, board, pathsOf }
}

it('names what an edit sets, types, adds, reorders, moves and removes', async (t) => {
  const { board, pathsOf } = await openBoard(t)
  const type = (list) => list.with(0, { ...list[0], text: `${list[0].text}!` })
  const move = () => board.set(({ todo }) => ({ todo: todo.slice(1), done: [todo[0]] }))
  const steps = [
    [() => board.set({ title: 'Plan', likes: 1 }), 'title', 'likes'],
    [() => board.set('todo', type), 'todo.a.text'],
    [() => board.set('todo', (todo) => [...todo, card('d'), card('e')]), 'todo.d', 'todo.e'],
    [() => board.set('todo', (todo) => [todo[4], ...todo.slice(0, 4)]), 'todo.e'],
    [() => board.set('todo', (todo) => todo.slice(0, 3)), 'todo.c', 'todo.d'],
    [move, 'todo.e', 'done.e'],
    [() => board.set('done', type), 'done.e.text'],
    [() => board.set('done', []), 'done.e'],
    [board.undo, 'done.e'],
    [() => board.set('notes', type), 'notes.*.text'],
    [
      () =>
        board.set(
          'done',
          Array.from({ length: 102 }, (_, i) => card(`${i}`)).concat(board.get().done),
        ),
      'done',
    ],
  ]
  for (const [step, ...paths] of steps)
    assert.deepEqual((await pathsOf(step)).sort(), paths.sort(), `${step}`)
})

it('a rejected edit has the paths that `validate` saw, or that it tried to edit', async (t) => {
  let seen
  const { board, after } = await openBoard(t, { validate: ({ paths }) => !(seen = paths) })
  const refused = await after(() => board.set('todo', (todo) => [{ id: 'a', text: 'x' }, todo[1]]))
  assert.equal(refused.error.code, 'REJECTED')
  assert.deepEqual(refused.paths.sort(), [
    ['todo', 'a', 'text'],
    ['todo', 'c'],
  ])
  assert.deepEqual(refused.paths, seen.sort())
  const guarded = await after(() => board.set('phase', 'mine'))
  assert.deepEqual([guarded.error.code, guarded.paths], ['REJECTED', [['phase']]])
})

it("a method has the paths of its change, and never its caller's", async (t) => {
  const { board, after } = await openBoard(t)
  assert.deepEqual((await after(() => board.perform('close'))).paths, [['phase']])
  const fake = change({ edits: [{ op: 'set', path: ['doc', 'title'], value: 1 }] })
  for (const name of ['refuse', 'nothing', 'missing'])
    assert.equal('paths' in (await after(() => board.perform(name, fake))), false, name)
})

it('a malformed change is rejected as usual, and its paths are lists of strings', async (t) => {
  const { server, after } = await watch(t, { shared: rules, seed })
  const path = ['doc', 'todo']
  const edits = [
    null,
    { op: 'set' },
    { op: 'set', path: 'doc' },
    { op: 'set', path: ['other', 'title'] },
    { op: 'set', path: ['doc', null, 1, [], [{ toString: 1 }]] },
    { op: 'set', path: ['doc', '__proto__', ['~>x']] },
    { op: 'add', path, items: 5 },
    { op: 'remove', path, items: [null] },
    { op: 'order', path, places: [{}] },
    { op: 'move', path, to: 1 },
    { op: 'unknown', path },
  ]
  const changes = [{ edits: 5 }, { edits: 'x' }, { changes: { doc: null } }, {}]
  for (const fields of [...changes, ...edits.map((edit) => ({ edits: [edit] }))]) {
    const { error, paths } = await after(() => server.perform('r', 'dispatch', change(fields)))
    assert.equal(error.code, 'REJECTED', JSON.stringify(fields))
    assert.ok(paths.every((steps) => steps.every((step) => typeof step === 'string')))
  }
  for (const args of [[{ type: 'other' }], [null], [], [5]]) {
    const verdict = await after(() => server.perform('r', 'dispatch', args))
    assert.deepEqual([verdict.error.code, 'paths' in verdict], ['REJECTED', false])
  }
})

it("a store's paths start at its state", async (t) => {
  const options = { sync: ['board.cards'] }
  const state = { board: { cards: [card('a')] } }
  const { server, after } = await watch(t, { ...redux.sharedOptions(options), seed: () => state })
  const { legacy_createStore: createStore } = await import('redux')
  const channel = {
    room: 'r',
    url: `${server.site}/conflux`,
    headers: { cookie: 'ann' },
    WebSocket,
  }
  const store = createStore(
    (current = { board: { cards: [] } }, { cards }) => (cards ? { board: { cards } } : current),
    redux.confluxEnhancer(conflux, { ...options, channel }),
  )
  t.after(() => store.node.close())
  await eventually(() => store.getState().board.cards.length === 1)
  const { paths } = await after(() =>
    store.dispatch({ type: 'edit', cards: [{ id: 'a', text: 'x' }] }),
  )
  assert.deepEqual(paths, [['board', 'cards', 'a', 'text']])
})
