// Code that a Redux user would write works, or the error says what to write instead.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments } from './documents.mjs'
import { methods, reducers } from './redux-reducers.mjs'
import { openStore, undoEntry, warnings } from './stores.mjs'
import { closeAll, cluster, imported as conflux, useNodeEnv } from './support.mjs'

const { createUndo } = undoEntry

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

it('a number in place of the arguments is refused, whatever the method declares', async (t) => {
  const forms = {
    declared: (payload) => methods.add(payload),
    optional: (payload = 1) => methods.add(payload),
    wrapped: (...args) => methods.add(...args),
    none: () => methods.add(1),
  }
  const node = open(t, { methods: forms })
  const undo = createUndo(node, { invert: () => null })
  // Only a server may have a method, so the page cannot ask it.
  for (const name of [...Object.keys(forms), 'unknown'])
    for (const performer of [node, undo])
      await assert.rejects(performer.perform(name, 7000), {
        code: 'INVALID_ARGUMENT',
        message: `perform() expects a list of arguments, and got 7000: write perform('${name}', [7000]), with any timeout after the list`,
      })
  await node.perform('none', [], 7000)
  assert.deepEqual(node.getState(), { count: 2 })
})

it('a document refuses that number too, before and after its engine has loaded', async (t) => {
  const options = { initial: { volume: 5 }, methods: { setVolume: (volume) => ({ volume }) } }
  const { ann, bob, create } = await openDocuments(t, options)
  await ann.perform('setVolume', [9])
  for (const page of [ann, create()]) {
    await assert.rejects(page.perform('setVolume', 7000), {
      code: 'INVALID_ARGUMENT',
      message: /got 7000: write perform\('setVolume', \[7000\]\)/,
    })
    assert.deepEqual(page.rejected, ['INVALID_ARGUMENT'])
  }
  await bob.node.read()
  assert.deepEqual(bob.getState(), { volume: 9 })
})

const WHERE = { cluster: 'shop', channel: { name: 'broadcast' } }

it("conflux() says what to write in place of a document's option", () => {
  for (const [option, message] of [
    [{ room: 'r' }, /`room` is for createShared\(\): here, write `channel: { room }`$/],
    [{ name: 'n' }, /`name` is .* write `cluster: name, channel: { name: 'broadcast' }`$/],
    [{ initial: {} }, /`initial` is .* default state/],
    [{ onRejected() {} }, /`onRejected` is .* `node\.on\('rejected', …\)`/],
    [{ undo: { limit: 5 } }, /`undo` is .* `createUndo\(node, …\)`/],
    [{ validate() {} }, /`validate` is .* return an Error from the method/],
    [{ merge: {} }, /`merge` is for createShared\(\): here, remove it/],
    [{ constructor: 1 }, /has no option `constructor`; it has methods/],
  ])
    // The option takes the place of `channel` or `reduce`, whose absence must not be the error.
    assert.throws(() => conflux({ methods, ...option }), { code: 'INVALID_OPTIONS', message })
})

for (const library of ['redux', 'zustand'])
  it(`so does a store of ${library}`, (t) => {
    for (const [option, message] of [
      [{ room: 'r' }, /`room` is .* write `channel: { room }`$/],
      [{ name: 'n' }, /`name` is .* write `cluster: name, /],
      [{ ...WHERE, initial: {} }, /`initial` is .* default state/],
      [
        { ...WHERE, undo: { limit: 5 } },
        /`undo` must be a function, such as `\(node\) => createUndo/,
      ],
      [{ ...WHERE, methodsOnly: ['count'] }, /`methodsOnly` is for createShared/],
    ])
      assert.throws(() => openStore(t, library, { count: 1 }, option), {
        code: 'INVALID_OPTIONS',
        message,
      })
  })

it('the Redux enhancer names its action for rejections', (t) => {
  assert.throws(() => openStore(t, 'redux', { count: 1 }, { ...WHERE, onRejected() {} }), {
    message: /`onRejected` is .* in Redux, handle `actionRejected`$/,
  })
})

// One test, because a process logs this warning only once.
it("development says once that a reducer's method should not read the committed state", async (t) => {
  const logged = warnings(t)
  const withReads = {
    copy() {
      return methods.add(this.getState().count)
    },
    announce() {
      this.broadcast(this.getProvisionalState().count)
    },
  }
  const copyTwice = async () => {
    const node = open(t, { methods: withReads })
    await Promise.all([node.perform('copy'), node.perform('copy')])
    return node.getState()
  }
  useNodeEnv(t, 'production')
  // The second call does not see the first one's action.
  assert.deepEqual(await copyTwice(), { count: 3 })

  process.env.NODE_ENV = 'development'
  const node = open(t, { methods: withReads, optimistic: true })
  const heard = []
  node.on('broadcast', () => heard.push(node.getState()))
  await node.perform('announce')
  assert.deepEqual(heard, [{ count: 1 }])
  const { ann } = await openDocuments(t, {
    initial: { count: 1 },
    methods: {
      double() {
        return { count: this.getState().count * 2 }
      },
    },
  })
  await Promise.all([ann.perform('double'), ann.perform('double')])
  assert.deepEqual([ann.getState(), logged], [{ count: 4 }, []])

  assert.deepEqual([await copyTwice(), await copyTwice()], [{ count: 3 }, { count: 3 }])
  assert.equal(logged.length, 1)
  assert.match(logged[0], /the method `copy` reads getState\(\).*this\.getProvisionalState\(\)/)
})
