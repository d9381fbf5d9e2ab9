// A server's rules fail closed. tests/node/closed-rules.test.mjs has the cases without a server.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createShared, entry } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { listening } from './app-server.mjs'
import { eventually } from './support.mjs'

const { runEffects } = await entry('effects')
const initial = { title: '', todos: [] }
const methods = {
  add(id) {
    return { todos: [...this.getState().todos, { id }] }
  },
}

const start = async (t, ofServer, ofPage) => {
  const [errors, rejected] = [[], []]
  const onError = (error) => errors.push(error.message)
  const server = await listening(t, { methods: undefined, reduce: undefined, onError, ...ofServer })
  const ann = createShared({
    conflux,
    room: 'r',
    channel: { url: `${server.site}/conflux`, headers: { cookie: 'ann' }, WebSocket },
    onRejected: (error, { dropped }) => rejected.push([error.code, dropped]),
    initial,
    ...ofPage,
  })
  t.after(ann.close)
  await ann.ready()
  const stored = async () => (await server.read('r')).state
  return { server, ann, errors, rejected, stored }
}

for (const [name, ofServer, ofPage, expected] of [
  ['`validate` returns nothing', { validate() {} }, {}, /Return `true` to accept/],
  ['only the page has `validate`', {}, { validate: () => true }, /the page has `validate`/],
  ['only the page has `methodsOnly`', {}, { methodsOnly: ['todos'] }, /keys in `methodsOnly`/],
])
  it(`the user gets their work back, and the server's log says why, if ${name}`, async (t) => {
    const shared = { initial, methods, ...ofServer }
    const { ann, errors, rejected, stored } = await start(t, { shared }, { methods, ...ofPage })
    ann.set('title', 'Plan')
    await assert.rejects(ann.perform('add', ['a']), { code: 'INVALID_OPTIONS', message: expected })
    assert.deepEqual(rejected[0], ['INVALID_OPTIONS', [{ path: ['title'], value: 'Plan' }]])
    assert.deepEqual(await stored(), initial)
    assert.match(errors[0], expected)
  })

it("`validate` checks a user's call, and not those of the backend or an effect", async (t) => {
  const onOpen = ({ document }) => {
    const outbox = ({ todos }) => (todos.length === 2 ? [{ id: 'effect' }] : [])
    runEffects(document, { outbox, run() {}, done: 'add' })
  }
  const shared = { initial, methods, validate: ({ method }) => `no ${method}` }
  const { server, ann } = await start(t, { shared, onOpen }, shared)
  await assert.rejects(ann.perform('add', ['a']), { code: 'REJECTED', message: 'no add' })
  await server.perform('r', 'add', ['backend'])
  await server.perform('r', 'add', ['as ann'], { as: { sub: 'ann' } })
  await eventually(() => ann.get().todos.length === 3)
  assert.deepEqual(ann.get().todos, [{ id: 'backend' }, { id: 'as ann' }, { id: 'effect' }])
})

it('a page cannot call a method that the document of the server does not declare', async (t) => {
  const { server, ann, stored } = await start(t, { shared: { initial }, methods }, { methods })
  await assert.rejects(ann.perform('add', ['a']), { code: 'FORBIDDEN' })
  await server.perform('r', 'add', ['b'])
  assert.deepEqual((await stored()).todos, [{ id: 'b' }])
})

it('a method cannot read the handle, which can be read again after an interruption', async (t) => {
  const stale = {
    add: (id) => ({ todos: [...board.get().todos, { id }] }),
    hang() {
      for (;;);
    },
  }
  const board = createShared({ room: 'r', initial, methods: stale })
  const { ann, errors, stored } = await start(t, { shared: board, methodTimeout: 500 })
  await assert.rejects(ann.perform('add', ['a']), { code: 'METHOD_FAILED' })
  assert.match(errors[0], /use `this.getState\(\)`/)
  await assert.rejects(ann.perform('hang'), /methodTimeout/)
  assert.deepEqual([board.get(), await stored()], [initial, initial])
})
