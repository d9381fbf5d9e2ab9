// What tests/node/ordinary-code.test.mjs checks for nodes, on a server.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { methods, reducers } from '../node/redux-reducers.mjs'
import { appServer, entry, listening, visitor } from './app-server.mjs'

const { openHistory } = await entry('history.js')

for (const [name, reduce] of Object.entries(reducers))
  it(`a Redux reducer works on a server and in a history: ${name}`, async (t) => {
    const authorize = () => ({ sub: 'ann', role: 'write', claims: { history: true } })
    const server = await listening(t, { methods, reduce, authorize, history: '7d' })
    const ann = visitor(t, server.site, 'ann', {}, { reduce })
    await ann.perform('add', [2])
    await server.perform('r', 'add', [4])
    await ann.read()
    assert.deepEqual([ann.getState(), (await server.read('r')).state], [{ count: 7 }, { count: 7 }])

    const history = await openHistory(ann)
    t.after(() => history.close())
    const [first] = await history.entries()
    await history.goTo(first.index)
    assert.deepEqual([history.getState(), server.errors], [{ count: 3 }, []])
  })

it('a server does not start with a reducer that has no initial state', (t) =>
  assert.rejects(appServer(t, { reduce: (state, { type }) => (type === 'add' ? 1 : state) }), {
    code: 'REDUCER_FAILED',
    message: /no initial state/,
  }))
