// Rules fail closed: what `validate` accepts, whom it checks, and what a method and `migrate` see.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createShared, entry, openDocuments } from './documents.mjs'
import { disk, members, openStore, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const { runEffects } = await entry('effects')
const LIBRARIES = ['redux', 'zustand']
const initial = { title: '', todos: [] }
const methods = {
  add(id) {
    return { todos: [...this.getState().todos, { id }] }
  },
}
const JUDGE = { channel: { name: 'memory', role: 'judge' } }
let count = 0

/** A room whose judge stands in for a server, and has other options than its page. */
const openServed = async (t, ofServer, ofPage) => {
  const room = `served-${++count}`
  const open = async (options) => {
    const rejected = []
    const onRejected = ({ code, message }, change) => rejected.push({ code, message, ...change })
    const channel = { name: 'memory', claims: { sub: 'ann' } }
    const page = createShared({ conflux, room, channel, initial, onRejected, ...options })
    t.after(page.close)
    await page.ready()
    return Object.assign(page, { rejected })
  }
  return { server: await open({ ...ofServer, ...JUDGE }), ann: await open(ofPage), open }
}

describe('only `true` from `validate` accepts', () => {
  for (const verdict of [undefined, null, 0, 1, { success: false }, ['admin']]) {
    const validate = () => verdict
    it(`${JSON.stringify(verdict)} hands a document's edit back`, async (t) => {
      const { ann, judge } = await openDocuments(t, { initial, validate })
      ann.set('title', 'Plan')
      await settle(ann, judge)
      assert.deepEqual([judge.get(), ann.get()], [initial, initial])
      assert.deepEqual(ann.changes[0].dropped, [{ path: ['title'], value: 'Plan' }])
      assert.match(ann.messages[0], /`validate` returned .* Return `true` to accept/)
    })
  }

  for (const library of LIBRARIES)
    it(`in ${library}, and the developer is told`, async (t) => {
      const warned = warnings(t)
      const store = openStore(t, library, { title: '' }, { ...members(1)[0], validate() {} })
      store.set(() => ({ title: 'Plan' }))
      await settle(store)
      assert.equal(store.get().title, '')
      assert.equal(store.rejected[0].error.code, 'INVALID_OPTIONS')
      assert.match(warned[0], /`validate` returned nothing/)
    })

  it('for a shared action', async (t) => {
    const shared = { sum: (sum = 0, { type }) => (type === 'sum/add' ? sum + 1 : sum) }
    const node = conflux(redux.sharedOptions({ ...members(1)[0], shared, validate() {} }))
    t.after(() => node.close())
    await assert.rejects(node.perform('dispatch', [{ type: 'sum/add' }]), /Return `true`/)
  })
})

describe('a judge that lacks a rule of the page', () => {
  const validate = () => true
  for (const [name, rule, expected] of [
    ['validate', { validate }, /the page has `validate`, but the server has none/],
    ['methodsOnly', { methodsOnly: ['todos'] }, /more keys in `methodsOnly` .* which has \[\]/],
  ])
    it(`serves neither its edits nor its calls: ${name}`, async (t) => {
      const { server, ann } = await openServed(t, { methods }, { methods, ...rule })
      ann.set('title', 'Plan')
      await assert.rejects(ann.perform('add', ['a']), { code: 'INVALID_OPTIONS', applied: 'no' })
      await settle(ann, server)
      assert.deepEqual([server.get(), ann.get()], [initial, initial])
      assert.deepEqual(ann.rejected[0].dropped, [{ path: ['title'], value: 'Plan' }])
      assert.deepEqual(ann.rejected[1].args, ['a'])
      for (const { message } of ann.rejected) assert.match(message, expected)
    })

  it('but a judge may have more rules', async (t) => {
    const rules = { methods, validate, methodsOnly: ['title', 'todos'] }
    const { ann } = await openServed(t, rules, { methods, methodsOnly: ['todos'] })
    await ann.perform('add', ['a', undefined])
    assert.deepEqual(ann.getState().todos, [{ id: 'a' }])
  })

  it('also if hot reloading has added it', async (t) => {
    globalThis.document = {}
    t.after(() => delete globalThis.document)
    const { ann, open } = await openServed(t, { methods }, { methods })
    await ann.perform('add', ['a'])
    const reloaded = await open({ methods, methodsOnly: ['todos'] })
    assert.equal(reloaded.node, ann.node)
    await assert.rejects(reloaded.perform('add', ['b']), { code: 'INVALID_OPTIONS' })
  })

  for (const library of LIBRARIES)
    it(`in ${library}`, async (t) => {
      warnings(t)
      const channel = { name: 'memory', room: `lacking-${library}` }
      const server = conflux(
        redux.sharedOptions({ sync: ['title'], channel: { ...channel, role: 'judge' } }),
      )
      t.after(() => server.close())
      await server.ready
      const store = openStore(t, library, { title: '' }, { channel, validate })
      store.set(() => ({ title: 'Plan' }))
      await settle(store)
      assert.deepEqual([store.get().title, server.getState().title], ['', undefined])
      assert.match(store.rejected[0].error.message, /the page has `validate`/)
    })
})

describe("`validate` and a method's result", () => {
  const validate = (_change, _state, _performer, next) => next.todos.length < 1 || 'Full'

  it('gets the method, the user, the paths and both states', async (t) => {
    const calls = []
    const rules = { methods, validate: (...args) => calls.push(args) > 0 }
    const { ann } = await openServed(t, rules, rules)
    await ann.perform('add', ['a'])
    await ann.perform('add', ['b'])
    const [change, state, { user }, next] = calls[1]
    assert.deepEqual([change.method, change.paths, user], ['add', [['todos', 'b']], 'ann'])
    assert.deepEqual([state.todos.length, next.todos.length, calls.length], [1, 2, 2])
  })

  it('cannot be told a method by a page', async (t) => {
    const rules = { validate: ({ method }) => method === 'add' }
    const { ann } = await openServed(t, rules, rules)
    const edits = [{ op: 'set', path: ['doc', 'title'], value: 'Plan' }]
    const change = { type: '@@conflux/change', label: 'add', method: 'add', edits }
    await assert.rejects(ann.node.perform('dispatch', [change]), { code: 'REJECTED' })
  })

  it("rejects a user's call, and skips the server's", async (t) => {
    const { server, ann } = await openServed(t, { methods, validate }, { methods })
    await assert.rejects(ann.perform('add', ['a']), { code: 'REJECTED', message: 'Full' })
    assert.deepEqual([ann.get(), ann.rejected[0].args], [initial, ['a']])
    await server.perform('add', ['b'])
    assert.deepEqual(server.getState().todos, [{ id: 'b' }])
  })

  it('skips an effect in a cluster, but not the same call of a user', async (t) => {
    const options = { conflux, name: 'effects', initial, methods, validate, ...members(1)[0] }
    const board = createShared(options)
    t.after(board.close)
    await assert.rejects(board.perform('add', ['a']), { message: 'Full' })
    const outbox = ({ todos }) => (todos.length > 0 ? [] : [{ id: 'job' }])
    t.after(runEffects(board, { outbox, run() {}, done: 'add' }))
    await new Promise((done) => board.subscribe(() => board.getState().todos.length && done()))
    assert.deepEqual(board.getState().todos, [{ id: 'job' }])
  })

  it('does not believe a page of a room that claims to be an effect', async (t) => {
    const { ann } = await openServed(t, { methods, validate }, { methods })
    const claim = { [Symbol.for('conflux.effect')]: true }
    await assert.rejects(ann.node.perform('add', ['a'], claim), { message: 'Full' })
  })

  it("checks the action of a store's method", async (t) => {
    const node = conflux(
      redux.sharedOptions({
        ...members(1)[0],
        shared: { sum: (sum = 0, { by = 0 }) => sum + by },
        methods: { add: (by) => ({ type: 'sum/add', by }) },
        validate: ({ by }, _state, _performer, _next, method) => by < 5 || `${method}: too much`,
      }),
    )
    t.after(() => node.close())
    await node.perform('add', [1])
    await assert.rejects(node.perform('add', [9]), { message: 'add: too much' })
    assert.equal(node.getState().sum, 1)
  })
})

it('a method that the document does not declare is server-only in a memory room', async (t) => {
  const { server, ann } = await openServed(t, { methods }, {})
  await assert.rejects(ann.perform('add', ['a']), { code: 'FORBIDDEN', message: /not declare/ })
  await assert.rejects(ann.perform('other'), { code: 'UNKNOWN_METHOD' })
  await server.perform('add', ['b'])
  assert.deepEqual(server.getState().todos, [{ id: 'b' }])
})

describe("a document's method", () => {
  it('has the calls just before it in `this.getState()`', async (t) => {
    const { ann, bob, judge } = await openDocuments(t, { initial, methods })
    const ids = Array.from({ length: 20 }, (_, i) => `todo ${i}`)
    await Promise.all(ids.map((id, i) => [ann, bob][i % 2].perform('add', [id])))
    await settle(judge)
    assert.equal(judge.getState().todos.length, 20)
  })

  for (const read of ['get', 'getState', 'getProvisionalState'])
    it(`and \`validate\` cannot call \`board.${read}()\``, async (t) => {
      const stale = { add: (id) => ({ todos: [...ann[read]().todos, { id }] }) }
      const validate = () => ann[read]().title === ''
      const { ann } = await openDocuments(t, { initial, methods: stale, validate })
      await assert.rejects(ann.perform('add', ['a']), /use `this.getState\(\)`/)
      ann.set('title', 'Plan')
      await settle(ann)
      assert.match(ann.messages[1], /the argument `state`/)
      assert.deepEqual(ann[read](), initial)
    })

  it('may broadcast to listeners that read the document', async (t) => {
    const ping = function () {
      this.broadcast('ping')
    }
    const { judge } = await openDocuments(t, { initial, methods: { ping } })
    const seen = []
    judge.node.on('broadcast', () => seen.push(judge.get()))
    await judge.perform('ping')
    assert.deepEqual(seen, [initial])
  })
})

describe('`migrate`', () => {
  const stored = { title: 'Plan', notes: ['a'] }
  const next = { title: '', cards: [] }
  const shown = (it) => [it.get().title, it.get().cards]
  const OMITTED = { code: 'MIGRATION_FAILED', message: /left out `title`.* as `undefined`/ }
  const OPENERS = {
    async document(t, initial, options) {
      const board = createShared({ conflux, name: options.channel.channel, initial, ...options })
      t.after(board.close)
      return { ...board, node: await board.loaded() }
    },
    redux: (t, initial, options) => openStore(t, 'redux', initial, options),
    zustand: (t, initial, options) => openStore(t, 'zustand', initial, options),
  }

  const close = (it) => Promise.all([it.close?.(), it.node.close()])

  for (const [name, open] of Object.entries(OPENERS)) {
    /** Stores version 1, and returns a function that opens version 2 on that data. */
    const storeFirst = async (t) => {
      warnings(t)
      const where = { ...members(1)[0], storage: disk() }
      const first = await open(t, { title: '', notes: [] }, where)
      await first.node.ready
      first.set(() => stored)
      await settle(first)
      await close(first)
      return (migrate) => open(t, next, { ...where, version: 2, migrate })
    }

    it(`of a ${name} fails if it leaves out a key, and changes nothing`, async (t) => {
      const reopen = await storeFirst(t)
      for (const [migrate, expected] of [
        [({ notes }) => ({ cards: notes }), OMITTED],
        [(old) => void delete old.title, OMITTED],
        [async (old) => old, { code: 'MIGRATION_FAILED', message: /returned a Promise/ }],
      ]) {
        const failing = await reopen(migrate)
        await assert.rejects(failing.node.ready, expected)
        await close(failing)
      }
      const fixed = await reopen(({ title, notes }) => ({ title, cards: notes }))
      await fixed.node.ready
      assert.deepEqual(shown(fixed), ['Plan', ['a']])
    })

    it(`of a ${name} deletes a key that is \`undefined\``, async (t) => {
      const reopen = await storeFirst(t)
      const reset = await reopen(({ notes }) => ({ title: undefined, cards: notes }))
      await reset.node.ready
      assert.deepEqual(shown(reset), ['', ['a']])
    })
  }

  it('must return a shared slice that an action has changed, and need not return others', async (t) => {
    warnings(t)
    const counting =
      (name) =>
      (n = 0, { type } = {}) =>
        type === `${name}/add` ? n + 1 : n
    const shared = { used: counting('used'), unused: counting('unused') }
    const where = { ...members(1)[0], storage: disk() }
    const open = (options) => {
      const node = conflux(redux.sharedOptions({ ...where, shared, ...options }))
      t.after(() => node.close())
      return node
    }
    const first = open()
    await first.perform('dispatch', [{ type: 'used/add' }])
    await first.close()
    const failing = open({ version: 2, migrate: () => ({}) })
    await assert.rejects(failing.ready, /left out `used`/)
    await failing.close()
    const reset = open({ version: 2, migrate: () => ({ used: undefined }) })
    await reset.ready
    assert.deepEqual([reset.getState().used, reset.getState().unused], [0, 0])
  })
})
