// What a document or store does about mistakes in its options, values that break its rules, and a
// replaced root.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { add, createShared, entry, openDocuments } from './documents.mjs'
import { inDevelopment, members, openStore, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'
import { fieldAt } from './text-field.mjs'

const { empty, set } = await entry('collection')
const [inNode, { runEffects }] = [await entry('sharednode'), await entry('effects')]
const counter = { kind: 'counter' }
const initial = {
  title: '',
  likes: 0,
  cards: [{ id: 'a', likes: 0, x: 0 }],
  days: [],
  box: { x: 0 },
}
let rooms = 0

const warningsOf = async (t, options, edit) => {
  const warned = warnings(t)
  const channel = { name: 'memory' }
  const page = createShared({ conflux, room: `mistakes-${++rooms}`, channel, initial, ...options })
  t.after(page.close)
  await page.ready()
  edit?.(page)
  await settle(page)
  return warned
}

describe('a mistake in the options of a document throws', () => {
  for (const [options, expected] of [
    [{ validator() {} }, /no option `validator`: did you mean `validate`/],
    [{ migration() {} }, /mean `migrate`/],
    [{ onReject() {} }, /mean `onRejected`/],
    [{ ofline: true }, /mean `offline`/],
    [{ colour: 'red' }, /no option `colour`: remove it$/],
    [{ reduce() {} }, /has no `reduce`/],
    [{ undo: { puase: 5 } }, /`undo` has no option `puase`: did you mean `pause`/],
    [{ firstView: true, channel: { token: 'a' } }, /`firstView` cannot use `channel.token`/],
    [{ methodsOnly: ['like'] }, /`methodsOnly` has `like`, which `initial` lacks.* mean `likes`/],
    [{ methodsOnly: ['box.x'] }, /`box.x`, which `initial` lacks/],
    [{ initial: { box: { shapes: empty } } }, /in `initial`, `box.shapes` is a collection/],
    [{ initial: { likes: '5' }, merge: { likes: counter } }, /`likes` is "5".* needs a number/],
    [{ merge: { likes: 'counter' } }, /`likes` the rule 'counter'.* `{ kind: 'counter' }`/],
    [{ merge: { likes: 'count' } }, /{ kind: 'counter' }/],
    [{ merge: { title: 'date' } }, /{ kind: 'date' }/],
    [{ merge: { days: 'positional' } }, /{ kind: 'positional' }/],
    [{ merge: { Likes: counter } }, /`merge` has `Likes`.* mean `likes`\? .* higher `version`/],
    [{ merge: { 'cards.*.lieks': counter } }, /mean `cards\.\*\.likes`/],
    [{ merge: { 'cards.likes': counter } }, /mean `cards\.\*\.likes`/],
    [{ merge: { 'cards[].likes': counter } }, /mean `cards\.\*\.likes`/],
    [{ merge: { 'days[*].likes': counter } }, /mean `days\.\*\.likes`/],
    [{ local: ['cards.selected'] }, /`local` has `cards.selected`.* mean `cards\.\*\.selected`/],
    [{ local: { 'card.*.selected': false } }, /mean `cards\.\*\.selected`/],
  ]) {
    it(
      JSON.stringify(options, (_, value) => (typeof value === 'function' ? '…' : value)),
      async (t) => {
        const error = { code: 'INVALID_OPTIONS', message: expected }
        const all = {
          conflux,
          room: `mistakes-${++rooms}`,
          channel: { name: 'memory' },
          initial,
          ...options,
        }
        assert.throws(() => inNode.createShared(all), error)

        // A page checks them when its engine has loaded.
        const reported = t.mock.method(console, 'error', () => {})
        const page = createShared(all)
        t.after(page.close)
        await assert.rejects(page.ready(), error)
        assert.deepEqual(reported.mock.calls[0].arguments, [page.status().error])
        assert.equal(page.node, undefined)
      },
    )
  }
})

it('hot reloading reports such a mistake too', async (t) => {
  globalThis.document = {}
  t.after(() => delete globalThis.document)
  t.mock.method(console, 'error', () => {})
  const options = { conflux, room: 'reloaded', channel: { name: 'memory' }, initial }
  const page = createShared(options)
  t.after(page.close)
  await page.ready()
  const reloaded = createShared({ ...options, validator() {} })
  t.after(reloaded.close)
  await reloaded.loaded()
  assert.match(page.status().error.message, /no option `validator`/)
})

describe('a mistake in the options throws for', () => {
  for (const [options, message] of [
    [{ validator() {} }, /no option `validator`/],
    [{ validate: { parse() {} } }, /`validate` must be a function/],
    [{ channel: { name: 'memory', room: 'r', rol: 'read' } }, /`channel` has no option `rol`/],
    [{ merge: { likes: 'counter' } }, /{ kind: 'counter' }/],
    [{ local: ['cards.draft'] }, /mean `cards\.\*\.draft`/],
  ])
    it(`a store: ${Object.keys(options)}`, (t) => {
      const all = { ...members(1)[0], ...options }
      const error = { code: 'INVALID_OPTIONS', message }
      for (const library of ['redux', 'zustand'])
        assert.throws(() => openStore(t, library, initial, all), error)
      const ofServer = { sync: Object.keys(initial), initialState: initial, ...all }
      assert.throws(() => conflux(redux.sharedOptions(ofServer)), error)
    })

  it('an effect', () => {
    const options = { outbox: () => [], run() {}, done: 'done', atempts: 3 }
    assert.throws(() => runEffects(null, options), /no option `atempts`/)
  })

  it('a bound field without the kind `text`', async (t) => {
    const rules = { merge: { 'cards.*.text': { kind: 'text' } }, local: ['cards.*.draft'] }
    const { ann } = await openDocuments(t, { initial, ...rules })
    const store = openStore(
      t,
      'zustand',
      { ...initial, own: '' },
      { ...members(1)[0], ...rules, sync: ['title', 'cards'] },
    )
    for (const source of [ann, store]) {
      for (const path of ['title', ['cards', 'a', 'note']])
        assert.throws(() => fieldAt(source, path), {
          code: 'INVALID_OPTIONS',
          message: /kind: 'text'/,
        })
      for (const key of ['text', 'draft']) {
        fieldAt(source, ['cards', 'a', key]).type('x')
        assert.equal(source.get().cards[0][key], 'x')
      }
    }
    fieldAt(store, 'own').type('x')
    assert.equal(store.get().own, 'x')
  })
})

it('right options and values get no warning', async (t) => {
  inDevelopment(t)
  const options = {
    initial: {
      ...initial,
      due: null,
      scores: { team1: 0 },
      seats: new Map(),
      tags: new Set(),
      kept: empty,
    },
    merge: {
      likes: counter,
      days: 'date',
      due: { kind: 'date' },
      seats: { kind: 'map' },
      'seats.*.likes': counter,
      tags: { kind: 'set' },
      kept: { kind: 'whole' },
      'cards.a.likes': counter,
      'days.*.entries': 'date',
      'scores.team2': counter,
      'attached.steps': { kind: 'positional' },
    },
    local: ['cards.*.selected', 'cards.*.y', 'box.y', 'draft'],
    maxActionBytes: 10_000,
    methods: undefined,
  }
  const edit = (page) => page.set({ likes: 1, due: new Date(0), tags: new Set(['a']) })
  assert.deepEqual(await warningsOf(t, options, edit), [])
})

describe('the judge hands back', () => {
  const merge = { likes: counter, 'cards.*.likes': counter, days: { kind: 'keyed' } }
  const large = Array.from({ length: 100 }).reduce((all, _, i) => set(all, i, i), empty)
  for (const [name, changes, expected] of [
    ['a counter with text', { likes: '51' }, /^`likes` is "51".* needs a number/],
    ['a new item like that', { cards: [{ id: 'b', likes: '5' }] }, /`cards.b.likes` is "5"/],
    ['a list that is none', { days: 'Monday' }, /`days` is "Monday".* kind 'keyed' needs a list/],
    ['a small collection', { box: { shapes: empty } }, /`box.shapes` is a collection/],
    ['a collection in place of an object', { box: empty }, /`box` is a collection/],
    ['a large collection', { shapes: large }, /`shapes` is a collection/],
  ]) {
    it(name, async (t) => {
      const { ann, judge } = await openDocuments(t, {
        initial,
        merge,
        methods: { put: (it) => it },
      })
      ann.set(changes)
      await settle(ann)
      assert.deepEqual(ann.rejected, ['NOT_JSON'])
      assert.match(ann.messages[0], expected)
      assert.ok(ann.changes[0].dropped.length > 0)
      await assert.rejects(ann.perform('put', [changes]), { message: expected })
      await settle(ann, judge)
      assert.deepEqual([ann.get(), judge.get()], [initial, initial])
    })
  }

  it('a value of the wrong kind inside a record that has an id', async (t) => {
    const initial = { customer: { id: 7, visits: 0 } }
    const merge = { 'customer.visits': { kind: 'counter' } }
    const { ann } = await openDocuments(t, { initial, merge })
    ann.set('customer', { id: 7, visits: 'many' })
    await settle(ann)
    assert.deepEqual([ann.rejected, ann.get()], [['NOT_JSON'], initial])
  })

  it("an edit of a collection under a store's `sync`", async (t) => {
    warnings(t)
    const store = openStore(t, 'redux', { shapes: empty }, members(1)[0])
    store.set(({ shapes }) => ({ shapes: set(shapes, 'a', 1) }))
    await settle(store)
    assert.deepEqual([store.rejected[0].error.code, store.get().shapes], ['NOT_JSON', empty])
  })

  it('only the edits of a collection that a document already has', async (t) => {
    const shapes = set(empty, 'a', 1)
    const { ann, open } = await openDocuments(t, { initial })
    ann.set('title', 'Plan')
    await settle(ann)
    const bob = await open({ version: 2, migrate: (old) => ({ ...old, shapes }) })
    bob.set('likes', 1)
    await settle(bob)
    bob.set('shapes', set(shapes, 'b', 2))
    await settle(bob)
    assert.deepEqual([bob.get().likes, bob.get().shapes, bob.rejected], [1, shapes, ['NOT_JSON']])
    bob.set('shapes', { a: 1 })
    await settle(bob)
    assert.deepEqual(bob.getState().shapes, { a: 1 })
  })
})

const ROOTS = [null, 5, 'text', ['a'], undefined]
const replacing = (value) => ({
  type: '@@conflux/change',
  label: 'set',
  edits: [{ op: 'set', path: ['doc'], ...(value !== undefined && { value }) }],
})

describe('a document stays an object', () => {
  it('although a writer sends another value', async (t) => {
    const { ann, bob } = await openDocuments(t, { initial })
    ann.set('title', 'Plan')
    const asPatch = { ...replacing(), edits: undefined, changes: { doc: { value: null } } }
    for (const change of [...ROOTS.map(replacing), JSON.parse(JSON.stringify(asPatch))])
      await assert.rejects(ann.node.perform('dispatch', [change]), { code: 'REJECTED' })
    bob.set('likes', 1)
    await settle(bob, ann)
    assert.deepEqual([ann.get(), bob.rejected], [{ ...initial, title: 'Plan', likes: 1 }, []])
  })

  it('although `migrate` returns another value', async (t) => {
    warnings(t)
    const { ann, create } = await openDocuments(t, { initial })
    ann.set('title', 'Plan')
    await settle(ann)
    const next = create({ version: 2, migrate: (stored) => [stored] })
    await assert.rejects(next.ready(), { code: 'MIGRATION_FAILED', message: /returned a list/ })
  })

  // A store's method returns its action unchecked, as the judges of 802b3c9 did with such a change.
  for (const root of ROOTS) {
    for (const version of [1, 2]) {
      it(`and an edit in version ${version} repairs one that is ${JSON.stringify(root)}`, async (t) => {
        warnings(t)
        const seen = []
        const validate = ({ paths }, state) => seen.push([paths[0][0], state]) > 0
        const { ann, open } = await openDocuments(t, { initial: { cards: [] }, validate })
        const store = { sync: ['doc'], merge: { doc: '@@conflux' } }
        const oldJudge = conflux({
          ...redux.sharedOptions({ ...store, methods: { damage: () => replacing(root) } }),
          channel: { name: 'memory', room: ann.options.room, role: 'judge' },
        })
        await oldJudge.perform('damage')
        assert.deepEqual(oldJudge.getState().doc, root, 'the log reduces as before')
        await oldJudge.close()
        await open({ channel: { name: 'memory', role: 'judge' }, version })
        const [bob, cy] = [await open({ version }), await open({ version })]
        assert.deepEqual(bob.get(), { cards: [] })
        add(bob, 'a')
        await settle(bob, cy)
        assert.deepEqual([cy.get(), bob.rejected], [{ cards: [{ id: 'a' }] }, []])
        assert.deepEqual(seen.at(-1), ['cards', { cards: [] }])
        await bob.undo()
        await settle(bob, cy)
        assert.deepEqual(cy.node.getState().doc, { cards: [] })
      })
    }
  }
})
