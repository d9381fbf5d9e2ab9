// `fromPinia` with state that Vue does not track deeply: shallow, raw, frozen and readonly values.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { Window } from 'happy-dom'
import { attachAll, concurrently, entry, openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'

// Vue reads the global when it loads. Conflux would take it for a page with a single user.
const { document } = new Window()
globalThis.document = document
const vue = await import('vue')
delete globalThis.document
const { createPinia, defineStore } = await import('pinia')
const { fromPinia } = await entry('vue')
const { isProxy, isReactive, isReadonly, isShallow, markRaw, reactive, readonly, ref, shallowRef } =
  vue

const deepFreeze = (value) =>
  Object(value) === value ? (Object.values(value).forEach(deepFreeze), Object.freeze(value)) : value
const isRaw = (value) => !isProxy(reactive(value))
const json = (value) => JSON.parse(JSON.stringify(value))

const attach = (page, definition) => {
  const store = defineStore('app', definition)(createPinia())
  return { store, detach: attachAll(page, 'app', fromPinia(store)) }
}

/** Mounts a component. Returns a function that gives its text after the next render. */
const mount = (t, getText) => {
  const element = document.createElement('div')
  vue.render(vue.h({ render: () => vue.h('p', getText()) }), element)
  t.after(() => vue.render(null, element))
  return () => vue.nextTick().then(() => element.textContent)
}

/** An app's way to keep a list: its store, how it reads and replaces the list, and a test of that. */
const kind = (definition, wrap, isKept, holderOf = (store) => store) => ({
  definition,
  isKept,
  read: (store) => holderOf(store).cards,
  write: (store, cards) => (holderOf(store).cards = wrap(cards)),
})
const same = (cards) => cards
const isPlain = (cards) => ![cards, ...cards].some(isProxy)
const KINDS = {
  'a shallowRef': kind(() => ({ cards: shallowRef([]) }), same, isPlain),
  'a shallowRef in an option store': kind(
    { state: () => ({ cards: shallowRef([]) }) },
    same,
    isPlain,
  ),
  'a shallowRef in a reactive object': kind(
    () => ({ board: reactive({ cards: shallowRef([]) }) }),
    same,
    isPlain,
    ({ board }) => board,
  ),
  'a shallowRef that is mutated and triggered': {
    ...kind(
      () => {
        const cards = shallowRef([])
        const set = (next) => (cards.value.splice(0, Infinity, ...next), vue.triggerRef(cards))
        return { cards, set }
      },
      same,
      isPlain,
    ),
    write: (store, cards) => store.set(cards),
  },
  'a shallowReactive list': {
    ...kind(
      () => ({ cards: vue.shallowReactive([]) }),
      same,
      (cards) => isShallow(cards) && !cards.some(isProxy),
    ),
    write: (store, cards) => store.cards.splice(0, Infinity, ...cards),
  },
  'a shallowReactive object': kind(
    () => ({ board: vue.shallowReactive({ cards: [] }) }),
    same,
    isPlain,
    ({ board }) => board,
  ),
  'a raw list': kind(() => ({ cards: ref(markRaw([])) }), markRaw, isRaw),
  'a raw list deep in an option store': kind(
    { state: () => ({ boards: [{ id: 1, lanes: { cards: markRaw([]) } }] }) },
    markRaw,
    isRaw,
    ({ boards }) => boards[0].lanes,
  ),
  'a frozen list': kind(() => ({ cards: ref(Object.freeze([])) }), Object.freeze, Object.isFrozen),
  'a deeply frozen list in an option store': kind(
    { state: () => ({ board: { cards: deepFreeze([]) } }) },
    deepFreeze,
    Object.isFrozen,
    ({ board }) => board,
  ),
  'a readonly list': kind(() => ({ cards: ref(readonly([])) }), readonly, isReadonly),
  ...Object.fromEntries(
    [ref, shallowRef].map((create) => [
      `a ${create.name} that only actions can change`,
      {
        ...kind(
          () => {
            const cards = create([])
            return { cards: readonly(cards), set: (next) => (cards.value = next) }
          },
          same,
          (cards) => isReadonly(cards) && isReactive(cards) === (create === ref),
        ),
        write: (store, cards) => store.set(cards),
      },
    ]),
  ),
  'a reactive list that only actions can change': {
    ...kind(
      () => {
        const cards = reactive([])
        return { cards: readonly(cards), set: (next) => cards.splice(0, Infinity, ...next) }
      },
      same,
      isReadonly,
    ),
    write: (store, cards) => store.set(cards),
  },
  'a shallowReactive list that only actions can change': {
    ...kind(
      () => {
        const cards = vue.shallowReactive([])
        return { cards: readonly(cards), set: (next) => cards.splice(0, Infinity, ...next) }
      },
      same,
      (cards) => isReadonly(cards) && !isReactive(cards[0]),
    ),
    write: (store, cards) => store.set(cards),
  },
}

for (const [name, { definition, read, write, isKept }] of Object.entries(KINDS))
  it(`${name} survives a visit, and follows every change`, async (t) => {
    const warned = warnings(t)
    const validate = (_, __, ___, next) => !JSON.stringify(next).includes('forbidden')
    const { ann, create } = await openDocuments(t, { validate })
    const { store: mine } = attach(ann, definition)
    const edit = (store, change) => write(store, change(json(read(store))))
    edit(mine, () => [{ id: 'a', text: 'milk' }])
    await ann.settled()
    const saved = ann.getState()

    const bob = create()
    const { store: theirs, detach } = attach(bob, definition)
    const rendered = mount(t, () => `${read(theirs).map(({ text }) => text)}`)
    const expect = async (text) => {
      await bob.settled()
      await settle(ann, bob)
      assert.equal(await rendered(), text)
      assert.deepEqual(json(read(mine)), json(read(theirs)))
      assert.ok(isKept(read(theirs)), 'the list is of the kind that the app has chosen')
    }
    await bob.ready()
    await expect('milk')
    assert.deepEqual([ann.getState(), bob.status().canUndo], [saved, false])

    await concurrently(ann, bob, () => {
      edit(mine, ([card]) => [{ ...card, text: 'tea' }])
      edit(theirs, (cards) => [...cards, { id: 'b', text: 'rice' }])
    })
    await expect('tea,rice')
    edit(theirs, (cards) => [...cards, { id: 'c', text: 'forbidden' }])
    await expect('tea,rice')
    await bob.undo()
    await expect('tea')

    detach()
    await settle(bob, ann)
    assert.deepEqual([await rendered(), read(mine).length], ['', 1])
    assert.deepEqual([ann.rejected, bob.rejected, warned], [[], ['REJECTED'], []])
  })

describe('a remote change', () => {
  /** Bob's store, and a function that changes the document in Ann's page. */
  const open = async (t, definition, options) => {
    const { ann, bob } = await openDocuments(t, options)
    attach(ann, definition)
    const { store } = attach(bob, definition)
    const change = async (values) => {
      ann.set('app', (app) => ({ ...app, ...values }))
      await settle(ann, bob)
      await bob.settled()
      assert.equal(bob.status().canUndo, false, 'nothing is sent back')
    }
    return { bob, store, change }
  }

  it('replaces only the changed parts of a frozen value, and freezes them', async (t) => {
    const cards = (x) => [1, x].map((x, id) => ({ id, at: { x } }))
    const { store, change } = await open(t, () => ({ cards: ref(deepFreeze(cards(1))) }))
    const [first, second] = store.cards
    await change({ cards: cards(2) })
    assert.deepEqual([store.cards, second.at.x], [cards(2), 1])
    assert.ok(store.cards[0] === first)
    assert.ok([store.cards[1], store.cards[1].at].every(Object.isFrozen))
  })

  it('replaces a raw item, and updates its reactive neighbor in place', async (t) => {
    const { store, change } = await open(t, {
      state: () => ({ cards: [markRaw({ id: 1, n: 0 }), { id: 2, n: 0 }] }),
    })
    const rendered = mount(t, () => `${store.cards[0].n}`)
    const [, held] = store.cards
    await change({ cards: [1, 2].map((id) => ({ id, n: 5 })) })
    assert.deepEqual([await rendered(), isRaw(store.cards[0]), held.n], ['5', true, 5])
  })

  it('keeps a value shallow that was null or another record', async (t) => {
    const { store, change } = await open(t, () => ({
      empty: shallowRef(null),
      chosen: ref(vue.shallowReactive({ id: 1, at: {} })),
    }))
    await change({ empty: { at: {} }, chosen: { id: 2, at: {} } })
    assert.deepEqual([store.empty, store.chosen.at].map(isProxy), [false, false])
    assert.equal(store.chosen.id, 2)
  })

  it('renders dates, maps and sets, and keeps them raw or shallow', async (t) => {
    const merge = { 'app.rows': { kind: 'map' }, 'app.plan.due': { kind: 'date' } }
    Object.assign(merge, { 'app.byId': { kind: 'map' }, 'app.tags': { kind: 'set' } })
    const state = () => ({
      plan: shallowRef({ due: new Date(0) }),
      byId: ref(markRaw(new Map([[1, { n: 0 }]]))),
      rows: vue.shallowReactive(new Map([[1, { n: 0 }]])),
      tags: shallowRef(new Set()),
    })
    const { store, change } = await open(t, state, { merge })
    const parts = [
      () => store.plan.due.getTime(),
      () => store.byId.get(1).n,
      () => store.rows.get(1).n,
      () => [...store.tags],
    ].map((read) => mount(t, () => `${read()}`))
    const rows = () => new Map([[1, { n: 7 }]])
    await change({ plan: { due: new Date(7) }, byId: rows(), rows: rows(), tags: new Set([7]) })
    assert.deepEqual(await Promise.all(parts.map((rendered) => rendered())), [...'7777'])
    assert.ok(isRaw(store.byId) && ![store.plan, store.rows.get(1), store.tags].some(isProxy))
  })

  it('updates an item in place that has arrived remotely, and moves later', async (t) => {
    const { store, change } = await open(t, { state: () => ({ todo: [], lanes: [] }) })
    await change({ todo: [{ id: 1, n: 0 }] })
    const [held] = store.todo
    await change({ todo: [], lanes: [[{ id: 1, n: 1 }]] })
    assert.ok(store.lanes[0][0] === held)
    assert.deepEqual(structuredClone(vue.toRaw(store.lanes)), [[{ id: 1, n: 1 }]])
  })

  it('moves an item between readonly lists, and actions can still change it', async (t) => {
    const { bob, store, change } = await open(t, () => {
      const [todo, done] = [ref([{ id: 1, n: 0 }]), ref([])]
      return { todo: readonly(todo), done: readonly(done), count: () => done.value[0].n++ }
    })
    await change({ todo: [], done: [{ id: 1, n: 1 }] })
    await store.count()
    assert.deepEqual(bob.get().app.done, [{ id: 1, n: 2 }])
  })

  it('is reported if a reactive object would have to be replaced', async (t) => {
    const logged = t.mock.method(console, 'error', () => {})
    const { bob, store, change } = await open(t, () => ({ form: reactive({ n: 0 }), n: ref(0) }))
    await change({ form: null, n: 1 })
    assert.deepEqual([bob.rejected, bob.get().app.form, store.n], [['NOT_SHOWN'], null, 1])
    assert.match(logged.mock.calls[0].arguments[0].message, /`form` .* use a `ref`/)
    await change({ form: { n: 2 } })
    assert.equal(store.form.n, 2)
  })
})
