// `createShared` without a framework.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { add, concurrently, createShared, entry, idsOf, openDocuments } from './documents.mjs'
import { inDevelopment, settle, warnings } from './stores.mjs'

const board = {
  initial: { title: '', likes: 10, cards: [{ id: 'example' }], rows: ['one', 'two'] },
  merge: { likes: { kind: 'counter' } },
}
const like = (page) => page.set('likes', (likes) => likes + 1)

describe('defaults', () => {
  it('are not stored by opening, and concurrent first edits of them merge', async (t) => {
    inDevelopment(t)
    const warned = warnings(t)
    const { ann, bob } = await openDocuments(t, board)
    assert.deepEqual([ann.get(), ann.node.getState().doc], [board.initial, {}])
    await concurrently(ann, bob, () => {
      ann.set({ title: 'Plan', cards: [{ id: 'a' }], rows: ['two'] })
      bob.set({ rows: ['one', 'two', 'three'] })
      add(bob, 'b')
      for (const page of [ann, bob, bob]) like(page)
    })
    const cards = [{ id: 'a' }, { id: 'b' }]
    for (const page of [ann, bob])
      assert.deepEqual(page.get(), { title: 'Plan', likes: 13, cards, rows: ['two', 'three'] })
    assert.deepEqual([bob.rejected, warned], [[], []])
  })

  it('can come and go, and unknown keys survive set and undo', async (t) => {
    const { ann, open } = await openDocuments(t, board)
    const newer = await open({ initial: { title: 'Untitled', color: 'red', size: 1 } })
    await concurrently(newer, ann, () => {
      newer.set('color', 'blue')
      ann.set(() => ({ title: 'Plan' }))
    })
    newer.set('size', 2)
    await settle(newer, ann)
    await ann.undo()
    await settle(ann, newer)
    assert.deepEqual(Object.keys(newer.get()), ['title', 'color', 'size'])
    assert.deepEqual(newer.get(), { title: '', color: 'blue', size: 2 })
  })

  it('stay when their first edit is undone or rejected, for the edits behind it', async (t) => {
    const validate = (_change, _state, _user, next) => next.cards.every(({ id }) => id !== 'bad')
    const { ann, bob } = await openDocuments(t, { ...board, validate })
    await concurrently(bob, ann, async () => {
      await add(ann, 'bad')
      await add(ann, 'a')
    })
    assert.deepEqual([idsOf(bob), ann.rejected], [['example', 'a'], ['REJECTED']])
    await concurrently(ann, bob, async () => {
      add(bob, 'b')
      await ann.undo()
    })
    assert.deepEqual(idsOf(ann), ['example', 'b'])
  })

  it('with generated ids report an edit of an item that only this page had', async (t) => {
    const { ann, open } = await openDocuments(t, board)
    const bob = await open({ initial: { cards: [{ id: 'generated' }] } })
    await concurrently(ann, bob, () => {
      add(ann, 'a')
      bob.set('cards', ([card]) => [{ ...card, text: 'mine' }])
    })
    const dropped = [{ path: ['cards', 'generated', 'text'], value: 'mine' }]
    assert.deepEqual(bob.rejected, [['SYNC_CONFLICT', dropped]])
    assert.match(bob.messages[0], /`initial` differs between pages/)
  })

  it('may have an id, dates and local properties', async (t) => {
    const { ann, bob } = await openDocuments(t, {
      initial: { id: 'a', due: new Date(0), draft: '', cards: [{ id: 1, selected: false }] },
      merge: { due: { kind: 'date' } },
      local: ['draft', 'cards.*.selected'],
    })
    await concurrently(ann, bob, () => {
      ann.set({ id: 'b', draft: 'secret', cards: [{ id: 1, selected: true, x: 1 }] })
      bob.set('due', new Date(5))
    })
    const cards = [{ id: 1, selected: false, x: 1 }]
    assert.deepEqual(bob.get(), { id: 'b', due: new Date(5), draft: '', cards })
    assert.equal(ann.get().draft, 'secret')
  })
})

describe('edits before the data has arrived', () => {
  for (const when of ['before', 'after']) {
    it(`${when} the engine has loaded, add to stored data and never overwrite it`, async (t) => {
      const { ann, create } = await openDocuments(t, board)
      ann.set({ title: 'Stored', likes: 40, cards: [{ id: 'a' }] })
      await settle(ann)
      const late = create({ initial: { ...board.initial, color: 'red' } })
      if (when === 'after') await late.loaded()
      add(late, 'b')
      like(late)
      late.set({ title: 'x', color: 'blue' })
      if (when === 'before') assert.deepEqual([late.node, late.status().pending], [undefined, 3])
      assert.deepEqual([late.get().likes, late.status().hasState], [11, false])
      await late.ready()
      await settle(late, ann)
      const { title, likes, color } = ann.get()
      assert.deepEqual([title, likes, color, idsOf(ann)], ['Stored', 41, 'blue', ['a', 'b']])
      assert.deepEqual(late.get(), ann.get())
      assert.deepEqual(late.rejected, [['SYNC_CONFLICT', [{ path: ['title'], value: 'x' }]]])
      assert.doesNotMatch(late.messages[0], /`initial`/)
    })
  }

  it('are sent although the document closes first, but not after a logout', async (t) => {
    const { ann, create } = await openDocuments(t, board)
    const { logout } = await entry('background')
    const closed = create()
    add(closed, 'a')
    await closed.close()
    add(closed, 'late')
    const loggedOut = create()
    add(loggedOut, 'private')
    await logout()
    await loggedOut.ready()
    await settle(loggedOut, ann)
    assert.deepEqual(idsOf(ann), ['example', 'a'])
    assert.deepEqual([closed.rejected[0][0], loggedOut.rejected[0][0]], ['CLOSED', 'NOT_SENT'])
  })
})

it('a gesture on a default is one change and one undo step, which shows at once', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { box: { x: 0, y: 0 } } })
  await concurrently(bob, ann, async () => {
    bob.set('box', { x: 0, y: 7 })
    const end = ann.gesture()
    for (let x = 1; x <= 20; x++) await ann.set('box', (box) => ({ ...box, x }))
    end()
    assert.ok(ann.node.status().pending <= 2)
  })
  assert.deepEqual(bob.get().box, { x: 20, y: 7 })
  ann.undo()
  assert.deepEqual([ann.get().box, ann.status().canRedo], [{ x: 0, y: 7 }, true])
})

it('calls with the same name, room and user share one node until the last one closes', async (t) => {
  const { ann, bob } = await openDocuments(t, board)
  const { node } = ann
  add(ann, 'a')
  const reloaded = createShared({ ...ann.options, initial: { title: 'New', tags: ['x'] } })
  reloaded.set('tags', (tags) => [...tags, 'y'])
  await ann.close()
  await settle(reloaded, bob)
  assert.deepEqual([reloaded.node === node, bob.node === node], [true, false])
  assert.deepEqual([reloaded.get().title, bob.get().tags], ['New', ['x', 'y']])
  assert.deepEqual(idsOf(bob), ['example', 'a'])
  await reloaded.close()
  assert.equal(node.status().phase, 'closed')
})

it('onRejected is that of the latest handle that is still open', async (t) => {
  const { ann } = await openDocuments(t, { ...board, validate: () => false })
  const told = []
  const open = async (name) => {
    const page = createShared({ ...ann.options, onRejected: () => told.push(name) })
    t.after(page.close)
    await page.ready()
    return page
  }
  const [route, dialog] = [await open('route'), await open('dialog')]
  for (const closing of [dialog, route, undefined]) {
    like(ann)
    await settle(ann)
    await closing?.close()
  }
  assert.deepEqual([told, ann.rejected], [['dialog', 'route'], ['REJECTED']])
})

it('other rules need a version, also in a hot reload', async (t) => {
  warnings(t)
  const { ann, create } = await openDocuments(t, board)
  ann.set('title', 'Plan')
  await settle(ann)
  const forgot = create({ ...ann.options, merge: { cards: 'key' } })
  await assert.rejects(forgot.ready(), /`merge` has changed at `cards`: raise `version`/)
  assert.equal(forgot.status().error.code, 'CANNOT_LOAD')
  const migrate = (stored) => ({ heading: stored.title, title: undefined })
  const raised = create({ ...ann.options, merge: {}, version: 2, migrate })
  await raised.ready()
  assert.deepEqual([raised.get().heading, raised.status().error], ['Plan', null])
})

it('on a server, it opens nothing, keeps requests apart and refuses set', async () => {
  const [first, second] = ['Ann', 'Bob'].map((user) =>
    createShared({ room: 'r', initial: { user } }),
  )
  await assert.rejects(first.ready(), { code: 'UNSUPPORTED' })
  assert.throws(() => first.set('user', 'Cy'), { code: 'UNSUPPORTED' })
  assert.deepEqual([first.get().user, second.get().user, first.node], ['Ann', 'Bob', undefined])
})

it('bad input has a code, and names what is wrong', async (t) => {
  t.mock.method(console, 'error', () => {})
  for (const [options, message] of [
    [{ initial: {} }, /`name` must be/],
    [{ name: 'a', room: undefined }, /`room` must be/],
    [{ name: 'a', initial: [] }, /`initial` must be an object, and is a list/],
  ])
    assert.throws(() => createShared(options), { code: 'INVALID_OPTIONS', message })
  const { ann, create } = await openDocuments(t, board)
  assert.throws(() => ann.set(() => {}), { code: 'INVALID_ARGUMENT' })
  await assert.rejects(create({ merge: { a: 5 } }).ready(), { code: 'INVALID_OPTIONS' })
  await assert.rejects(create({ initial: { due: new Date() } }).ready(), /`due` is a Date/)
  ann.set('title', NaN)
  await new Promise((resolve) => ann.subscribe(() => ann.get().title === '' && resolve()))
  assert.deepEqual(ann.rejected, ['NOT_JSON'])
})

it('a value that is nested too deeply is rejected with the limit', async (t) => {
  inDevelopment(t)
  const { ann } = await openDocuments(t, board)
  for (const [i, length] of [600, 20_000].entries()) {
    const tree = Array.from({ length }).reduce((child) => ({ child }), 1)
    ann.set('tree', tree)
    await new Promise((resolve) => ann.subscribe(() => !ann.get().tree && resolve()))
    assert.equal(ann.rejected[i], 'NOT_JSON')
    assert.match(ann.messages[i], /^`tree\.child.* nested more than 500 levels deep/)
  }
})

it('development warns about a shared change before any user input', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const navigator = (globalThis.navigator ??= {})
  navigator.userActivation = { hasBeenActive: false }
  t.after(() => delete navigator.userActivation)
  const { ann } = await openDocuments(t, { ...board, local: ['cards.*.height'] })
  ann.set('cards', ([card]) => [{ ...card, height: 20 }])
  assert.deepEqual(warned, [])
  ann.set('cards', [])
  assert.match(warned.join(), /before any user input/)
})

it('with a simulated DOM and no engine, edits stay in memory', async (t) => {
  const inNode = await entry('sharednode')
  globalThis.document = {}
  t.after(() => delete globalThis.document)
  const page = inNode.createShared({ name: 'simulated', ...board })
  like(page)
  await new Promise(setImmediate)
  like(page)
  assert.deepEqual([page.get().likes, page.status().error, page.node], [12, null, undefined])
})

it('with a simulated DOM and no engine, a call that waits for one names the guide', async (t) => {
  const inNode = await entry('sharednode')
  const warn = t.mock.method(console, 'warn', () => {})
  globalThis.document = {}
  t.after(() => delete globalThis.document)
  const page = inNode.createShared({ name: 'waiting', ...board })
  like(page)
  await new Promise(setImmediate)
  assert.equal(warn.mock.callCount(), 0)
  for (const name of ['perform', 'load', 'loaded', 'ready', 'settled']) {
    warn.mock.resetCalls()
    page[name](name === 'perform' ? 'like' : undefined)
    assert.match(warn.mock.calls[0].arguments[0], /option `conflux`. See "Components"/, name)
  }
})

it('`getState()` has `local` properties only in a key that nobody has edited', async (t) => {
  const initial = { cards: [{ id: 1, selected: true }] }
  const { ann } = await openDocuments(t, { initial, local: ['cards.*.selected'] })
  assert.deepEqual(ann.getState(), initial)
  add(ann, 2)
  await ann.settled()
  assert.deepEqual(ann.getState(), { cards: [{ id: 1 }, { id: 2 }] })
})

it('an item that another user moves has the `local` properties of its new list', async (t) => {
  const initial = { todo: [{ id: 1 }], done: [{ id: 2 }, { id: 3 }] }
  const { ann, bob } = await openDocuments(t, { initial, local: { 'todo.*.selected': false } })
  bob.set('todo', [{ id: 1, selected: true }])
  ann.set('done', [{ id: 2 }, { id: 3, text: 'edited' }])
  await settle(ann, bob)
  ann.set({ todo: ann.get().done, done: ann.get().todo })
  await settle(ann, bob)
  assert.deepEqual(bob.get(), {
    todo: [
      { id: 2, selected: false },
      { id: 3, text: 'edited', selected: false },
    ],
    done: [{ id: 1 }],
  })
})

it('a second handle with empty `methods` keeps the node of one without', async (t) => {
  const { ann, create } = await openDocuments(t, board)
  const { node } = ann
  assert.ok((await create({ ...ann.options, methods: {} }).loaded()) === node)
})
