// A loop of mutations in Vue or Svelte builds few versions of the document, and nobody can tell.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { createPinia, defineStore } from 'pinia'
import * as vue from 'vue'
import { initial as oracleState, mutations } from '../browser/oracle/data.js'
import { attachAll, concurrently, createShared, entry, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const [forVue, forSvelte] = await Promise.all(['vue', 'svelte'].map(entry))
const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 3)
const json = (value) => JSON.parse(JSON.stringify(value))
const todosOf = (length) => Array.from({ length }, (_, id) => ({ id, done: false }))
const countDone = (todos) => todos.filter(({ done }) => done).length

const HOOKS = {
  Vue: forVue.useShared,
  Svelte(source, key) {
    const hook = forSvelte.useShared(source, key)
    const value = { get: () => hook.current, set: (it) => void (hook.current = it) }
    return Object.defineProperty({}, 'value', value)
  },
}

/** Counts the versions that a page hands to its engine. */
const versionsOf = (t, page) =>
  t.mock.method(page[Symbol.for('conflux.shared')].document.queue, 'addEdit').mock

for (const [framework, useShared] of Object.entries(HOOKS))
  describe(framework, () => {
    const open = async (t, length, options) => {
      const initial = { todos: [], rows: [], byId: {}, count: 0, title: '' }
      const pages = await openDocuments(t, { initial, ...options })
      pages.bob.set('todos', todosOf(length))
      await settle(pages.bob, pages.ann)
      const todos = useShared(pages.ann, 'todos')
      const tick = () => todos.value.forEach((todo) => (todo.done = true))
      return { ...pages, todos, tick }
    }

    for (const [name, write] of Object.entries({
      'sets a property': ({ todos }, i) => (todos.value[i].done = true),
      'replaces an item': ({ todos }, i) => (todos.value[i] = { id: i, done: true }),
      pushes: ({ todos }, i) => todos.value.push({ id: `new ${i}` }),
      pops: ({ todos }) => todos.value.pop(),
      'adds a key': ({ byId }, i) => (byId.value[i] = { tags: [] }),
      counts: ({ count }) => count.value++,
    }))
      it(`a loop that ${name} builds few versions, and is one undo step`, async (t) => {
        const { ann, bob, todos } = await open(t, 500)
        const keys = { todos, byId: useShared(ann, 'byId'), count: useShared(ann, 'count') }
        const [before, versions] = [ann.get(), versionsOf(t, ann)]
        let calls = 0
        const stop = ann.subscribe(() => calls++)
        vue.watchSyncEffect(() => forVue.useStatus(ann).value.pending)
        for (let i = 0; i < 500; i++) write(keys, i)
        const after = ann.get()
        stop()
        assert.equal(calls, 500)
        assert.ok(versions.callCount() < 30, `${versions.callCount()} versions`)
        await settle(ann, bob)
        assert.notDeepEqual(after, before)
        assert.deepEqual(bob.get(), after)
        for (const key of Object.keys(keys)) assert.deepEqual(json(keys[key].value), after[key])
        await ann.undo()
        assert.deepEqual(ann.get(), before)
      })

    // Each runs right after a loop that ticks 100 items, and returns how many stay ticked.
    for (const [name, next] of Object.entries({
      get: ({ ann }) => (assert.equal(countDone(ann.get().todos), 100), 100),
      set: ({ ann }) => (ann.set('todos', (todos) => todos.slice(1)), 99),
      'a perform': ({ ann }) =>
        ann.perform('count').then(() => (assert.equal(ann.get().count, 100), 100)),
      "a perform of the document's node": ({ ann }) =>
        ann.node.perform('count').then(() => (assert.equal(ann.getState().count, 100), 100)),
      'an undo': ({ ann }) => ann.undo().then(() => 0),
      'a canceled gesture'({ ann, todos }) {
        const end = ann.gesture({ hold: true })
        todos.value.forEach((todo) => (todo.done = false))
        end.cancel()
        return 100
      },
      async 'a gesture that is undone'({ ann, todos }) {
        const end = ann.gesture()
        todos.value.forEach((todo) => (todo.done = false))
        end()
        await ann.undo()
        return 100
      },
      'a remote change': ({ bob }) => (bob.set('todos', (todos) => todos.slice(0, -1)), 99),
      close: ({ ann }) => ann.close().then(() => 100),
      'another loop after close': ({ ann, todos }) => {
        const closing = ann.close()
        todos.value.forEach((todo) => (todo.done = todo.id < 70))
        return closing.then(() => 70)
      },
    }))
      it(`${name} has all writes of the loop before it`, async (t) => {
        const methods = {
          count() {
            return { count: countDone(this.getProvisionalState().todos) }
          },
        }
        const pages = await open(t, 100, { methods })
        pages.tick()
        const expected = await next(pages)
        await pages.ann.settled()
        await settle(pages.bob)
        assert.equal(countDone(pages.bob.get().todos), expected)
      })

    it('a loop before the engine has loaded is saved', async (t) => {
      const { bob, create } = await openDocuments(t, { initial: { todos: todosOf(100) } })
      const late = create()
      for (const todo of useShared(late, 'todos').value) todo.done = true
      await late.settled()
      await settle(bob)
      assert.equal(countDone(bob.get().todos), 100)
    })

    it('an early loop on a first view keeps few versions, although a listener reads each', async (t) => {
      const { bob, create } = await open(t, 200)
      const late = create()
      const view = forVue.withFirstView(late, { index: 1, state: bob.get() })
      view.set('title', 'early')
      const stop = late.subscribe(late.get)
      for (const todo of useShared(view, 'todos').value) todo.done = true
      stop()
      let changes = 0
      bob.node.on('commit', () => changes++)
      await late.settled()
      await settle(bob)
      assert.equal(countDone(bob.get().todos), 200)
      assert.ok(changes < 30, `${changes} changes`)
    })

    it('a loop that is too large for one change is sent in several', async (t) => {
      const { ann, bob, todos } = await open(t, 0, { maxActionBytes: 20_000 })
      for (let id = 0; id < 400; id++) todos.value.push({ id, text: 'é'.repeat(id % 7 ? 9 : 2000) })
      await settle(ann, bob)
      assert.deepEqual([bob.get().todos.length, ann.rejected], [400, []])
    })

    // The limit is 20,000 bytes, and each single write fits.
    for (const [name, write] of Object.entries({
      'a large item after small ones'({ todos }) {
        for (const todo of todos.value.slice(0, 3)) todo.text = '字'.repeat(600)
        todos.value.push({ id: 'large', text: 'x'.repeat(17_500) })
      },
      'small items after a large `set`'({ ann, todos }) {
        ann.set('title', 'x'.repeat(18_500))
        for (const todo of todos.value.slice(0, 3)) todo.text = '字'.repeat(600)
      },
      'long keys'({ todos }) {
        for (let i = 0; i < 50; i++) todos.value[0]['k'.repeat(1500) + i] = 1
      },
      'edits of items with long ids'({ todos, tick }) {
        for (let i = 0; i < 50; i++) todos.value.push({ id: 'k'.repeat(1500) + i })
        tick()
      },
    }))
      it(`a long handler can save ${name}`, async (t) => {
        const pages = await open(t, 21, { maxActionBytes: 20_000 })
        pages.tick()
        write(pages)
        const written = pages.ann.get()
        await pages.ann.settled()
        await settle(pages.ann, pages.bob)
        assert.deepEqual([pages.ann.rejected, pages.bob.get()], [[], written])
      })

    it('an item that is too large is rejected without the writes around it', async (t) => {
      const { ann, bob, todos, tick } = await open(t, 30, { maxActionBytes: 20_000 })
      tick()
      todos.value.push({ id: 'large', text: 'x'.repeat(30_000) })
      todos.value[0].done = false
      await ann.settled()
      await settle(ann, bob)
      assert.deepEqual([ann.rejected, bob.get().todos.length], [['TOO_LARGE'], 30])
      assert.equal(countDone(bob.get().todos), 29)
    })

    it('rows without an id are followed after a loop has been sent', async (t) => {
      const { ann, bob, tick } = await open(t, 50)
      bob.set('rows', [{ n: 1 }, { n: 2 }, { n: 3 }])
      await settle(bob, ann)
      const [rows, count] = ['rows', 'count'].map((key) => useShared(ann, key))
      await concurrently(ann, bob, () => {
        tick()
        ann.gesture()()
        count.value++
        rows.value.shift()
        for (const row of rows.value) row.n += 5
        bob.set('rows', (all) => all.with(1, { n: 2, by: 'Bob' }))
      })
      assert.deepEqual(ann.get().rows, [{ n: 7, by: 'Bob' }, { n: 8 }])
    })

    it('a move calls a listener as often after a loop as before it', async (t) => {
      const { ann, todos, tick } = await open(t, 50)
      const rows = useShared(ann, 'rows')
      const listener = t.mock.fn()
      ann.subscribe(listener)
      const move = () => {
        listener.mock.resetCalls()
        rows.value.push(todos.value.at(-1))
        todos.value.pop()
        return listener.mock.callCount()
      }
      assert.deepEqual([move(), tick(), move()], [2, undefined, 2])
    })

    it('a server refuses every write, however many there are', () => {
      const board = createShared({ name: 'board', initial: { count: 0 } })
      const count = useShared(board, 'count')
      for (let i = 0; i < 50; i++) assert.throws(() => count.value++, { code: 'UNSUPPORTED' })
      assert.equal(board.get().count, 0)
    })

    it('a key that is defined right after an early loop has its default', async (t) => {
      const { create } = await openDocuments(t, { initial: { todos: todosOf(50) } })
      const late = create()
      for (const todo of useShared(late, 'todos').value) todo.done = true
      const again = create({ ...late.options, initial: { title: 'New' } })
      assert.equal(useShared(again, 'title').value, 'New')
    })

    it('an iterator in a local key is not used up', async (t) => {
      const { ann, tick } = await open(t, 50, { local: ['title'] })
      const steps = [1, 2].values()
      tick()
      useShared(ann, 'title').value = steps
      assert.deepEqual([...steps], [1, 2])
    })

    it('a listener reads each write, and its versions do not stay in memory', async (t) => {
      setFlagsFromString('--expose-gc')
      const heap = () => (runInNewContext('gc')(), process.memoryUsage().heapUsed)
      const { ann, todos, tick } = await open(t, 3000)
      let calls = 0
      const stop = ann.subscribe(() => (calls += Number(ann.get().todos[calls].done)))
      countDone(todos.value)
      const before = heap()
      tick()
      const grown = heap() - before
      stop()
      assert.equal(calls, 3000)
      // All versions together have 72 MB.
      assert.ok(grown < 15e6, `${grown} bytes`)
    })

    it('an attached store shows each write at once, and `undefined` is the default', async (t) => {
      const { ann, tick } = await open(t, 100)
      const store = defineStore('app', { state: () => ({ n: 0 }) })(createPinia())
      attachAll(ann, 'app', forVue.fromPinia(store))
      const [app, title] = ['app', 'title'].map((key) => useShared(ann, key))
      tick()
      app.value.n = 1
      title.value = 'typed'
      title.value = undefined
      assert.deepEqual([store.n, title.value], [1, ''])
    })

    it('a copy of a document is refused, because its own `set` would be ignored', async (t) => {
      const { ann } = await open(t, 1)
      assert.throws(() => useShared({ ...ann, set() {} }, 'todos').value, {
        code: 'INVALID_ARGUMENT',
        message: /the result of createShared\(\)/,
      })
    })
  })

it('Vue: a listener reads current computed values, and each watcher runs once', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { title: '', todos: todosOf(40) } })
  const [seen, expected] = [[], []]
  const stop = ann.subscribe(() => {
    seen.push(shown.value)
    expected.push(JSON.stringify(Object.values(ann.get())))
  })
  const [title, todos] = ['title', 'todos'].map((key) => forVue.useShared(ann, key))
  const shown = vue.computed(() => JSON.stringify([title.value, todos.value]))
  void shown.value
  for (const write of [
    () => (title.value = 'assigned'),
    () => todos.value.forEach((todo) => (todo.done = true)),
    () => (todos.value[0].note = 'added'),
    () => delete todos.value[0].note,
    () => (vue.toRaw(todos.value[0]).done = false),
    () => todos.value.push({ id: 'new' }),
    () => todos.value.reverse(),
    () => (todos.value.length = 30),
    () => ann.set('title', 'set'),
    () => ann.undo(),
    () => bob.set('title', 'remote'),
  ]) {
    const before = shown.value
    write()
    await settle(ann, bob)
    assert.notEqual(seen.at(-1), before, `${write}`)
    assert.deepEqual(seen, expected, `${write}`)
  }
  let runs = 0
  const stopWatching = vue.watch(todos, () => runs++, { deep: true, flush: 'sync' })
  todos.value[0].done = 'once'
  assert.equal(runs, 1)
  stop()
  stopWatching()
})

it('Vue: a listener is also called for a write that Vue does not notice', async (t) => {
  const { ann } = await openDocuments(t, { initial: { todos: todosOf(1) } })
  // Otherwise the change of `pending` would call the listener too.
  t.after(ann.gesture({ hold: true }).cancel)
  const listener = t.mock.fn()
  ann.subscribe(listener)
  delete vue.toRaw(forVue.useShared(ann, 'todos').value[0]).done
  await undefined
  assert.equal(listener.mock.callCount(), 1)
})

for (const [name, follow] of Object.entries({
  'a listener': (page, _, run) => page.subscribe(run),
  'a synchronous watcher': (_, source, run) => vue.watch(source, run, { flush: 'sync' }),
}))
  it(`Vue: an attached store and a selector have each write of ${name} at once`, async (t) => {
    const { ann, bob } = await openDocuments(t, { initial: {} })
    const store = defineStore('app', { state: () => ({ n: 0 }) })(createPinia())
    attachAll(ann, 'app', forVue.fromPinia(store))
    const app = forVue.useShared(ann, 'app')
    const selected = forVue.useProvisional(ann, (state) => state.app.n)
    const seen = [selected.value]
    const stop = follow(
      ann,
      () => app.value.n,
      () => {
        stop()
        seen.push(store.n, selected.value)
        app.value.n = 5
        seen.push(selected.value)
        store.n++
      },
    )
    app.value.n = 1
    await settle(ann, bob)
    assert.deepEqual([seen, bob.get().app.n], [[0, 1, 1, 5], 6])
  })

it("a loop in one framework is saved if it runs inside the other one's sort", async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { todos: todosOf(50), count: 0 } })
  const [todos, count] = [HOOKS.Svelte(ann, 'todos'), HOOKS.Vue(ann, 'count')]
  todos.value.forEach((todo) => (todo.done = true))
  let calls = 0
  todos.value.sort((a, b) => ((count.value = ++calls), b.id - a.id))
  await settle(ann, bob)
  assert.deepEqual([bob.get().count, bob.get().todos[0].id], [calls, 49])
})

it('Vue: a watcher that reads the document during a reverse sees each item once', async (t) => {
  const { ann } = await openDocuments(t, { initial: { todos: todosOf(50) } })
  const todos = forVue.useShared(ann, 'todos')
  todos.value.forEach((todo) => (todo.done = true))
  const counts = new Set()
  const count = () => counts.add(new Set(ann.get().todos).size)
  const stop = vue.watch(() => todos.value[49], count, { flush: 'sync' })
  todos.value.reverse()
  stop()
  assert.deepEqual([...counts], [50])
})

it("Vue: long random handlers have the same results as with Vue's own state", async (t) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { ann, bob } = await openDocuments(t, { initial: oracleState() })
    const refs = Object.keys(oracleState()).map((key) => [key, forVue.useShared(ann, key)])
    const sides = [oracleState(), Object.fromEntries(refs)].map((values) => {
      const state = vue.reactive(values)
      const ui = vue.reactive({ selected: state.todos[0], row: null })
      const actions = mutations(state, ui, { random: generator(seed), log() {} })
      return { state, actions: Object.values(actions) }
    })
    const random = generator(seed + 1000)
    for (let handler = 0; handler < 10; handler++) {
      for (let step = 0; step < 80; step++) {
        const index = random(sides[0].actions.length)
        for (const { actions } of sides) actions[index]()
        if (random(20) === 0) assert.deepEqual(json(ann.get()), json(sides[0].state))
      }
      await settle(ann, bob)
      for (const state of [sides[1].state, bob.get()])
        assert.deepEqual(json(state), json(sides[0].state), `seed ${seed}, handler ${handler}`)
    }
  }
})

it('an Angular signal reads each write of a loop', async (t) => {
  const { sharedSignal } = await entry('angular')
  const { ann } = await openDocuments(t, { initial: { todos: todosOf(50) } })
  const todos = sharedSignal(ann, 'todos')
  for (const todo of forVue.useShared(ann, 'todos').value) {
    assert.equal(countDone(todos()), todo.id)
    todo.done = true
  }
})
