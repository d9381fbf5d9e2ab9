// Code that a Redux user would write works, or the error says what to write instead.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { methods, reducers } from './redux-reducers.mjs'
import { closeAll, cluster, imported as conflux } from './support.mjs'

let rooms = 0
const open = (t, options) => {
  const channel = { name: 'memory', room: `ordinary-${++rooms}` }
  const node = conflux({ channel, methods, reduce: reducers.createSlice, ...options })
  t.after(() => node.close())
  return node
}

for (const [name, reduce] of Object.entries(reducers))
  it(`a Redux reducer works as \`reduce\`: ${name}`, async (t) => {
    const warn = t.mock.method(console, 'warn')
    const nodes = cluster(conflux, 3, { methods, reduce, optimistic: true })
    t.after(() => closeAll(nodes))
    assert.deepEqual(nodes[0].getState(), { count: 1 })
    await Promise.all(nodes.map((node) => node.perform('add', [2])))
    for (const node of nodes) {
      await node.read()
      assert.deepEqual(node.getState(), { count: 7 })
    }
    assert.deepEqual(warn.mock.calls, [])
  })

it('a reducer that accepts `null` gets no other action for its initial state', (t) => {
  const reduce = t.mock.fn((state, action) => (action === null ? [] : [...state, action]))
  assert.deepEqual(open(t, { reduce }).getState(), [])
  assert.deepEqual(
    reduce.mock.calls.map((call) => call.arguments),
    [[undefined, null]],
  )
})

it('a reducer without an initial state is refused, with what both calls did', (t) => {
  const noDefault = (state, { type }) => (type === 'count/add' ? state + 1 : state)
  assert.throws(() => open(t, { reduce: noDefault }), {
    code: 'REDUCER_FAILED',
    message: /no initial state: for the action null it threw .*'type'.*INIT it returned nothing$/,
  })
  const cause = new Error('Unknown action')
  const noDefaultCase = (_state, { type }) => (type === 'count/add' ? 1 : assert.fail(cause))
  assert.throws(() => open(t, { reduce: noDefaultCase }), {
    code: 'REDUCER_FAILED',
    message: /INIT it threw Error: Unknown action$/,
    cause,
  })
})

it('an error with a code is not hidden by a second call', (t) => {
  const error = Object.assign(new Error('no such file'), { code: 'ENOENT' })
  const reduce = (state, action) => (action ? { ...state, ...action } : assert.fail(error))
  assert.throws(() => open(t, { reduce }), error)
})
