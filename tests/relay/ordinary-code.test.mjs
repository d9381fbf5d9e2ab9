// What tests/node/ordinary-code.test.mjs checks for nodes, on a server.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { methods, reducers } from '../node/redux-reducers.mjs'
import { warnings } from '../node/stores.mjs'
import { useNodeEnv } from '../node/support.mjs'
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

it("a server in development warns of getState() in a reducer's method, and not in a document's", async (t) => {
  useNodeEnv(t, 'development')
  const logged = warnings(t)
  const ofGetState = () => logged.filter((line) => line.includes('getState()'))
  function double() {
    return { count: this.getState().count * 2 }
  }
  const shared = { initial: { count: 1 }, methods: { double } }
  const documents = await appServer(t, { methods: undefined, reduce: undefined, shared })
  await documents.perform('r', 'double')
  assert.deepEqual([(await documents.read('r')).state, ofGetState()], [{ count: 2 }, []])

  const reduce = (state = { count: 1 }, action) => action ?? state
  const server = await appServer(t, { methods: { double }, reduce })
  for (const room of ['a', 'b']) await server.perform(room, 'double')
  assert.equal(ofGetState().length, 1)
})
