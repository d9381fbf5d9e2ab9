// `saveChanges`: a save is the difference from what its author saw.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createPinia, defineStore } from 'pinia'
import { reactive } from 'vue'
import { createStore } from 'zustand/vanilla'
import { attachAll, concurrently, entry, openDocuments, pausesOf } from './documents.mjs'
import { settle } from './stores.mjs'

const { saveChanges } = await entry('shared')
const { fromPinia, useShared, withFirstView } = await entry('vue')

const card = (id) => ({ id, name: 'Rent', amount: 5, likes: 1, note: 'Pay by Friday', steps: [] })
const PATH = ['todo', 'a']
const RULES = { note: { kind: 'text' }, likes: { kind: 'counter' }, due: { kind: 'date' } }
const rulesAt = (prefix) =>
  Object.fromEntries(Object.entries(RULES).map(([key, rule]) => [`${prefix}.${key}`, rule]))

const openBoard = async (t, options) => {
  const pages = await openDocuments(t, {
    initial: { todo: [], doing: [], done: [] },
    merge: rulesAt('*.*'),
    ...options,
  })
  const all = [pages.judge, pages.ann, pages.bob]
  pages.judge.set('todo', [card('a'), card('b')])
  await settle(...all)
  /** Lets the running handler end, so that its change is sent. */
  const sync = async () => void (await pages.bob.settled(), await settle(...all))
  return { ...pages, sync, opened: pages.bob.get().todo[0] }
}

const edit = (page, fields, list = 'todo') =>
  page.set(list, (all) => all.map((it) => (it.id === 'a' ? { ...it, ...fields } : it)))
const remove = (page) => page.set('todo', (all) => all.filter(({ id }) => id !== 'a'))
const move = (page, from, to) =>
  page.set((state) => ({
    [from]: state[from].filter(({ id }) => id !== 'a'),
    [to]: [...state[to], state[from].find(({ id }) => id === 'a')],
  }))
const shown = (page, list = 'todo') => page.get()[list].find(({ id }) => id === 'a')

const ANNS = { name: 'Office rent', likes: 3, note: 'Please: Pay by Friday', steps: ['ask'] }
const BOBS = { amount: 7, likes: 2, note: 'Pay by Friday in cash', steps: ['pay'] }
const BOTH = {
  id: 'a',
  name: 'Office rent',
  amount: 7,
  likes: 4,
  note: 'Please: Pay by Friday in cash',
  steps: ['ask', 'pay'],
}

describe('a save', () => {
  it('keeps what others have changed since the form opened, and shows at once', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    edit(ann, ANNS)
    await sync()
    const other = bob.get().todo[1]
    saveChanges(bob, PATH, { from: opened, to: { ...opened, ...BOBS } })
    assert.deepEqual(shown(bob), BOTH)
    assert.equal(bob.get().todo[1], other)
    await sync()
    assert.deepEqual([shown(ann), bob.rejected], [BOTH, []])
  })

  it('also keeps the changes that arrive later, when it was made offline', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    edit(ann, { name: ANNS.name, likes: 2 })
    await sync()
    await concurrently(ann, bob, () => {
      edit(ann, ANNS)
      saveChanges(bob, PATH, { from: opened, to: BOBS })
    })
    assert.deepEqual([shown(ann), shown(bob), bob.rejected], [BOTH, BOTH, []])
  })

  it('leaves the properties that `to` lacks, and deletes those that are undefined', async (t) => {
    const { bob, opened } = await openBoard(t)
    saveChanges(bob, PATH, { from: opened, to: { amount: 6, name: undefined } })
    const expected = { ...card('a'), amount: 6 }
    delete expected.name
    assert.deepEqual(shown(bob), expected)
  })

  it('gives a record that replaces another none of its properties', async (t) => {
    const { bob } = await openBoard(t)
    const from = { id: 1, isMember: true }
    bob.set('payer', from)
    saveChanges(bob, 'payer', { from, to: { id: 2 } })
    assert.deepEqual(bob.get().payer, { id: 2 })
  })

  it('keeps a record whose id the form has turned into a string', async (t) => {
    const { bob } = await openBoard(t)
    bob.set('done', [card(1)])
    saveChanges(bob, ['done', 1], { from: card(1), to: { id: '1', amount: 7 } })
    assert.deepEqual(bob.get().done, [{ ...card(1), amount: 7 }])
  })

  it('takes the path of a text, of a list, or of the whole document', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    const state = bob.get()
    edit(ann, ANNS)
    ann.set('todo', (todo) => [...todo, card('c')])
    await sync()
    saveChanges(bob, 'todo.a.note', { from: opened.note, to: BOBS.note })
    saveChanges(bob, 'todo', { from: state.todo, to: state.todo.toReversed() })
    saveChanges(bob, [], { from: state, to: { title: 'Bills' } })
    await sync()
    const { todo, title } = ann.get()
    assert.deepEqual(todo.map(({ id }) => id).toSorted(), ['a', 'b', 'c'])
    assert.deepEqual([todo[0].id, title], ['b', 'Bills'])
    assert.deepEqual(shown(ann), { ...card('a'), ...ANNS, note: BOTH.note })
  })

  it('fills a row or a cell of a grid without erasing the cells of others', async (t) => {
    const positional = { kind: 'positional' }
    const merge = { rows: positional, 'rows.*': positional, 'rows.*.*': { kind: 'text' } }
    const { ann, bob, sync } = await openBoard(t, { merge, initial: { todo: [], rows: [['a']] } })
    ann.set('rows', [['a', 'Ann']])
    await sync()
    saveChanges(bob, ['rows', 0], { from: ['a'], to: ['a', null, 'Bob'] })
    saveChanges(bob, ['rows', 0, 1], { from: null, to: 'Bob, ' })
    saveChanges(bob, ['rows', 1, 1], { from: null, to: 'new' })
    await sync()
    const rows = [
      ['a', 'Bob, Ann', 'Bob'],
      [null, 'new'],
    ]
    assert.deepEqual([ann.get().rows, bob.rejected], [rows, []])
  })

  it('creates a value that its form has shown as empty, also after an undo', async (t) => {
    const { ann, bob, sync } = await openBoard(t)
    edit(ann, { note: undefined, likes: undefined })
    await sync()
    const before = bob.get()
    for (const [path, from, to, created] of [
      [[...PATH, 'note'], '', 'Pay', { note: 'Pay' }],
      [[...PATH, 'note'], '', 'Pay', { note: 'Pay' }],
      [[...PATH, 'likes'], 0, 1, { likes: 1 }],
      [PATH, { note: null }, { note: 'Pay' }, { note: 'Pay' }],
      [PATH, { note: null }, { note: 'Pay' }, { note: 'Pay' }],
    ]) {
      saveChanges(bob, path, { from, to })
      await sync()
      assert.deepEqual([shown(ann), bob.rejected], [{ ...before.todo[0], ...created }, []])
      await bob.undo()
      assert.deepEqual(bob.get(), before)
    }
  })

  it('reports a removal that a positional list cannot make', async (t) => {
    const { ann, bob, sync } = await openBoard(t, { merge: { row: { kind: 'positional' } } })
    ann.set('row', ['a', 'b', 'Ann'])
    await sync()
    saveChanges(bob, 'row', { from: ['a', 'b'], to: ['b'] })
    await sync()
    assert.deepEqual(bob.rejected, [['SYNC_CONFLICT', [{ path: ['row', '1'], value: undefined }]]])
  })

  it('makes a correction once that somebody else has made too', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    edit(ann, { note: 'Pay by Monday' })
    await sync()
    saveChanges(bob, PATH, { from: opened, to: { note: 'Pay by Monday' } })
    assert.equal(shown(bob).note, 'Pay by Monday')
  })

  it('keeps both replacements of a word or phrase whole', async (t) => {
    const { ann, bob, sync } = await openBoard(t)
    for (const [note, anns, bobs, both] of [
      ['月曜日', '火曜日', '金曜日', '金曜日火曜日'],
      ['วันจันทร์', 'วันอังคาร', 'วันศุกร์', 'วันศุกร์อังคาร'],
      ['a red car', 'a big blue van', 'a green bus', 'a green busbig blue van'],
    ]) {
      edit(ann, { note: anns })
      await sync()
      saveChanges(bob, PATH, { from: { note }, to: { note: bobs } })
      assert.equal(shown(bob).note, both)
      await sync()
    }
  })

  it('handles dates, sets, maps and local properties', async (t) => {
    const { ann, bob, sync } = await openBoard(t, {
      merge: { ...rulesAt('*.*'), '*.*.tags': { kind: 'set' }, '*.*.paid': { kind: 'map' } },
      local: ['*.*.isOpen', '*.*.file', '*.*.steps.*.isOpen'],
    })
    const [file, steps] = [new Blob([]), [{ id: 1, isOpen: false }]]
    edit(bob, { due: new Date(1), tags: new Set(['x']), paid: new Map([[1, 5]]), steps })
    await sync()
    const from = shown(bob)
    edit(ann, { due: new Date(2), tags: new Set(['x', 'ann']), paid: new Map([[1, 6]]) })
    edit(bob, { file })
    await sync()
    const changes = { isOpen: true, steps: [{ id: 1, isOpen: true }] }
    const to = { ...from, ...changes, tags: new Set(['bob']), paid: new Map(from.paid).set(2, 1) }
    saveChanges(bob, PATH, { from, to })
    await sync()
    const paid = new Map([[1, 6]]).set(2, 1)
    const merged = { ...card('a'), due: new Date(2), tags: new Set(['ann', 'bob']), paid }
    assert.deepEqual(shown(ann), { ...merged, steps: [{ id: 1 }] })
    assert.deepEqual(shown(bob), { ...merged, ...changes, file })
  })

  it('is one undo step, also between keystrokes in the same text', async (t) => {
    pausesOf(t)
    const { ann, bob, sync, opened } = await openBoard(t)
    edit(ann, { name: ANNS.name })
    edit(bob, { note: `${opened.note}!` })
    await sync()
    const before = shown(bob)
    saveChanges(bob, PATH, { from: opened, to: { amount: 7, note: `So: ${opened.note}` } })
    await sync()
    const saved = shown(bob)
    edit(bob, { note: `${saved.note}!` })
    await sync()
    for (const expected of [saved, before]) {
      await bob.undo()
      await sync()
      assert.deepEqual(shown(ann), expected)
    }
  })

  it("is in one undo step with its handler's other edits", async (t) => {
    const { bob, sync } = await openBoard(t)
    const before = bob.get()
    bob.set('done', [card('c')])
    for (const from of before.todo) saveChanges(bob, ['todo', from.id], { from, to: BOBS })
    await sync()
    await bob.undo()
    assert.deepEqual(bob.get(), before)
  })
})

describe('another save of the same form', () => {
  it('changes nothing, whatever others have done in between', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    const save = () => saveChanges(bob, PATH, structuredClone({ from: opened, to: BOBS }))
    edit(ann, ANNS)
    await sync()
    save()
    save()
    await sync()
    assert.deepEqual(shown(ann), BOTH)
    edit(ann, { amount: 9, likes: 10, note: `${BOTH.note}, Bob` })
    await sync()
    const state = bob.get()
    save()
    assert.deepEqual([bob.get() === state, bob.status().pending], [true, 0])
  })

  it('writes only what the user has changed since', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    saveChanges(bob, PATH, { from: opened, to: BOBS })
    await sync()
    edit(ann, { likes: 12, note: `Please: ${BOBS.note}` })
    await sync()
    const to = { ...BOBS, amount: opened.amount, likes: 3, note: `${BOBS.note} only` }
    saveChanges(bob, PATH, { from: opened, to })
    const note = 'Please: Pay by Friday in cash only'
    assert.deepEqual(shown(bob), { ...card('a'), likes: 13, note, steps: ['pay'] })
  })

  it('writes everything again after a rejection', async (t) => {
    const validate = (_, __, ___, next) => next.todo.every(({ amount }) => amount > 0)
    const { ann, bob, sync, opened } = await openBoard(t, { validate })
    edit(ann, ANNS)
    await sync()
    for (const amount of [0, 7]) {
      const doubleClick = Array(2).fill({ from: opened, to: { ...BOBS, amount } })
      for (const values of doubleClick) saveChanges(bob, PATH, values)
      await sync()
    }
    assert.deepEqual([shown(ann), bob.rejected], [BOTH, ['REJECTED']])
  })

  it('writes a rejected save again, although a later one was accepted', async (t) => {
    const validate = (_, __, ___, next) => next.todo.every(({ amount }) => amount > 0)
    const { ann, bob, sync, opened } = await openBoard(t, { validate })
    const save = (to) => saveChanges(bob, PATH, { from: opened, to })
    const corrected = { ...BOBS, likes: 3 }
    await concurrently(ann, bob, async () => {
      save({ ...BOBS, amount: 0 })
      await ann.settled()
      save(corrected)
    })
    assert.deepEqual(shown(ann), { ...card('a'), amount: 7, likes: 2 })
    save(corrected)
    await sync()
    assert.deepEqual([shown(ann), bob.rejected], [{ ...card('a'), ...corrected }, ['REJECTED']])
  })

  it('writes to an item that was missing from its object, and is back', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    for (const byId of [{}, { a: { ...opened, name: 'Gas' } }]) {
      ann.set('byId', byId)
      await sync()
      saveChanges(bob, ['byId', 'a'], { from: opened, to: { amount: 7 } })
    }
    assert.deepEqual(bob.get().byId.a, { ...opened, name: 'Gas', amount: 7 })
  })

  it('may have the last saved values as its `from`, and return to earlier ones', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    edit(ann, { name: ANNS.name })
    await sync()
    let from = opened
    for (const amount of [7, opened.amount, 7]) {
      const to = { ...from, amount }
      saveChanges(bob, PATH, { from, to })
      assert.equal(shown(bob).amount, amount)
      from = to
    }
  })

  it('is not confused with a new form that opens with the same values', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    saveChanges(bob, PATH, { from: opened, to: BOBS })
    await sync()
    await bob.undo()
    const from = shown(bob)
    assert.deepEqual(from, opened)
    await sync()
    edit(ann, ANNS)
    await sync()
    saveChanges(bob, PATH, { from, to: BOBS })
    assert.deepEqual(shown(bob), BOTH)
  })
})

describe('a save during a held gesture', () => {
  it('is written again after the gesture was canceled or rejected', async (t) => {
    const validate = (_, __, ___, next) => next.todo.every(({ amount }) => amount > 0)
    const { ann, bob, sync, opened } = await openBoard(t, { validate })
    edit(ann, ANNS)
    await sync()
    for (const finish of [(end) => end.cancel(), (end) => end()]) {
      const end = bob.gesture({ hold: true })
      saveChanges(bob, PATH, { from: opened, to: { ...BOBS, amount: 0 } })
      finish(end)
      await sync()
    }
    saveChanges(bob, PATH, { from: opened, to: BOBS })
    await sync()
    assert.deepEqual([shown(ann), bob.rejected], [BOTH, ['REJECTED']])
  })

  it('is handed back if its item was deleted meanwhile', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    const end = bob.gesture({ hold: true })
    remove(ann)
    await ann.settled()
    saveChanges(bob, PATH, { from: opened, to: { amount: 7 } })
    end()
    await sync()
    assert.deepEqual(bob.rejected, [['SYNC_CONFLICT', [{ path: [...PATH, 'amount'], value: 7 }]]])
  })
})

describe('an item that has moved', () => {
  it('is found after any number of moves, and by the path of a property', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    move(ann, 'todo', 'doing')
    await sync()
    const later = shown(bob, 'doing')
    move(ann, 'doing', 'done')
    await sync()
    saveChanges(bob, PATH, { from: opened, to: { amount: 7 } })
    saveChanges(bob, ['doing', 'a', 'note'], { from: later.note, to: BOBS.note })
    await sync()
    const done = [{ ...card('a'), amount: 7, note: BOBS.note }]
    assert.deepEqual([ann.get(), bob.rejected], [{ todo: [card('b')], doing: [], done }, []])
  })

  it('is found if the move has cleared a property, and for a new property', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    move(ann, 'todo', 'done')
    edit(ann, { likes: undefined }, 'done')
    await sync()
    saveChanges(bob, PATH, { from: opened, to: { amount: 7 } })
    saveChanges(bob, [...PATH, 'owner'], { from: '', to: 'Bob' })
    await sync()
    const { amount, owner } = shown(ann, 'done')
    assert.deepEqual([amount, owner, bob.rejected], [7, 'Bob', []])
  })

  it('is found in the handler that has moved it, and gets a save only once', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    move(bob, 'todo', 'done')
    saveChanges(bob, PATH, { from: opened, to: BOBS })
    await sync()
    saveChanges(bob, PATH, { from: opened, to: BOBS })
    await sync()
    assert.deepEqual(ann.get().done, [{ ...card('a'), ...BOBS }])
  })

  it('is not confused with other items that have its id', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    ann.set({ archive: [card('a')], guests: [{ id: 'a', name: 'Al' }], members: [] })
    await sync()
    move(ann, 'guests', 'members')
    await sync()
    remove(ann)
    await sync()
    const state = bob.get()
    saveChanges(bob, PATH, { from: opened, to: { name: 'Gas' } })
    await sync()
    assert.deepEqual([bob.get(), bob.rejected.length], [state, 1])
  })
})

describe('a deleted item stays deleted, and the user gets the values back', () => {
  const to = { amount: 7, likes: 2, note: BOBS.note }
  const dropped = Object.entries(to).map(([key, value]) => ({ path: [...PATH, key], value }))

  it('if the page has seen the deletion', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    remove(ann)
    await sync()
    saveChanges(bob, PATH, { from: opened, to })
    await sync()
    assert.deepEqual([ann.get().todo, bob.rejected], [[card('b')], [['SYNC_CONFLICT', dropped]]])
  })

  it('if it has not', async (t) => {
    const { ann, bob, opened } = await openBoard(t)
    await concurrently(ann, bob, () => {
      remove(ann)
      saveChanges(bob, PATH, { from: opened, to })
    })
    await bob.settled()
    assert.deepEqual([bob.get().todo, bob.rejected], [[card('b')], [['SYNC_CONFLICT', dropped]]])
  })

  it('and can save them again if the deletion is undone', async (t) => {
    const { ann, bob, sync, opened } = await openBoard(t)
    edit(ann, { name: ANNS.name })
    await sync()
    await concurrently(ann, bob, () => {
      remove(ann)
      saveChanges(bob, PATH, { from: opened, to })
    })
    await ann.undo()
    await sync()
    saveChanges(bob, PATH, { from: opened, to })
    assert.deepEqual(shown(bob), { ...card('a'), ...to, name: ANNS.name })
  })

  it('in an object by id, and inside the form', async (t) => {
    const { ann, bob, sync } = await openBoard(t)
    ann.set('byId', { a: card('a') })
    edit(ann, { steps: [{ id: 's', text: 'ask' }] })
    await sync()
    const [from, byId] = [shown(bob), bob.get().byId]
    ann.set('byId', {})
    edit(ann, { steps: [] })
    await sync()
    saveChanges(bob, ['byId', 'a'], { from: byId.a, to: { amount: 7 } })
    saveChanges(bob, PATH, { from, to: { amount: 7, steps: [{ id: 's', text: 'call' }] } })
    await sync()
    assert.deepEqual([ann.get().byId, shown(ann)], [{}, { ...card('a'), amount: 7 }])
    assert.deepEqual(
      bob.changes.flatMap(({ dropped }) => dropped),
      [
        { path: ['byId', 'a', 'amount'], value: 7 },
        { path: [...PATH, 'steps', 's', 'text'], value: 'call' },
      ],
    )
  })
})

describe('before the page has the stored state, a save', () => {
  it('waits for it, and counts as pending', async (t) => {
    const { ann, create, sync, opened } = await openBoard(t)
    edit(ann, ANNS)
    await sync()
    const page = create()
    saveChanges(page, PATH, { from: opened, to: BOBS })
    assert.equal(page.status().pending, 1)
    await page.settled()
    await sync()
    assert.deepEqual([shown(ann), page.status().pending, page.rejected], [BOTH, 0, []])
  })

  it('also waits if the page has edited the value next to a default', async (t) => {
    const { ann, create, sync } = await openBoard(t, {
      initial: { todo: [], page: { note: '', zoom: 1 } },
      merge: rulesAt('page'),
    })
    ann.set('page', { note: 'Pay by Friday', zoom: 1 })
    await sync()
    const page = create()
    page.set('page', (it) => ({ ...it, zoom: 2 }))
    saveChanges(page, 'page.note', { from: 'Pay by Friday', to: 'Pay Friday!' })
    await page.settled()
    await sync()
    assert.deepEqual(ann.get().page, { note: 'Pay Friday!', zoom: 2 })
  })

  it('shows at once in a first view, and in what the page has created offline', async (t) => {
    const { ann, create, sync, opened } = await openBoard(t)
    const page = create()
    const view = withFirstView(page, { state: ann.get(), index: Infinity })
    ;(await page.loaded()).simulate({ isolated: true })
    saveChanges(view, PATH, { from: opened, to: { amount: 7 } })
    view.set('done', [card('c')])
    saveChanges(view, ['done', 'c'], { from: card('c'), to: { amount: 8 } })
    const amounts = ({ todo, done }) => [todo[0].amount, done[0].amount]
    assert.deepEqual([amounts(view.get()), page.status().hasState], [[7, 8], false])
    page.node.simulate({ isolated: false })
    await page.settled()
    await sync()
    assert.deepEqual([amounts(ann.get()), page.rejected], [[7, 8], []])
  })

  it('is handed back if the document closes', async (t) => {
    const { create, opened } = await openBoard(t)
    const page = create()
    ;(await page.loaded()).simulate({ isolated: true })
    saveChanges(page, PATH, { from: opened, to: BOBS })
    await page.close()
    saveChanges(page, PATH, { from: opened, to: BOBS })
    const rejection = ['CLOSED', [{ path: PATH, value: BOBS }]]
    assert.deepEqual(page.rejected, [rejection, rejection])
  })
})

describe('an attached store', () => {
  const stores = {
    Zustand: () => {
      const store = createStore(() => ({ cards: [card('a')] }))
      return [store, () => store.getState().cards[0]]
    },
    Pinia: () => {
      const store = defineStore('app', { state: () => ({ cards: [card('a')] }) })(createPinia())
      return [fromPinia(store), () => store.cards[0]]
    },
  }
  for (const [name, create] of Object.entries(stores))
    it(`of ${name} shows the merged item`, async (t) => {
      const { ann, bob, sync } = await openBoard(t, { merge: rulesAt('app.cards.*') })
      const [store, read] = create()
      attachAll(bob, 'app', store)
      attachAll(ann, 'app', stores.Zustand()[0])
      const from = bob.get().app.cards[0]
      const form = reactive(structuredClone(from))
      ann.set('app', { cards: [{ ...card('a'), ...ANNS }] })
      await sync()
      saveChanges(bob, ['app', 'cards', 'a'], {
        from,
        to: Object.assign(form, structuredClone(BOBS)),
      })
      form.steps.push('not saved')
      assert.deepEqual(JSON.parse(JSON.stringify(read())), BOTH)
      await sync()
      assert.deepEqual([ann.get().app.cards, bob.rejected], [[BOTH], []])
    })

  it('makes one undo step with a save, although it notifies later', async (t) => {
    const { bob, sync } = await openBoard(t)
    const store = defineStore('app', { state: () => ({ cards: [card('a')] }) })(createPinia())
    attachAll(bob, 'app', fromPinia(store))
    saveChanges(bob, ['app', 'cards', 'a'], { from: card('a'), to: { amount: 7 } })
    store.cards.push(card('b'))
    await sync()
    assert.equal(bob.getState().app.cards.length, 2)
    await bob.undo()
    assert.deepEqual(bob.get().app.cards, [card('a')])
  })
})

describe('bad input', () => {
  it('throws for arguments that cannot work', async (t) => {
    const { bob, opened } = await openBoard(t)
    t.mock.method(console, 'warn', () => {})
    const values = { from: opened, to: BOBS }
    const live = useShared(bob, 'todo').value[0]
    for (const [args, message] of [
      [[bob.node, PATH, values], /a document/],
      [[bob, ['todo', undefined], values], /a path such as/],
      [[bob, PATH, BOBS], /`from` and `to`/],
      [[bob, PATH, { from: live, to: BOBS }], /a live item/],
      [[bob, PATH, { from: { ...live }, to: BOBS }], /a live item/],
    ])
      assert.throws(() => saveChanges(...args), { code: 'INVALID_ARGUMENT', message })
  })

  it('hands back values that are not JSON, or whose item has no id', async (t) => {
    const { bob, sync, opened } = await openBoard(t)
    edit(bob, { steps: [{ text: 'ask' }] })
    await sync()
    const state = bob.get()
    saveChanges(bob, PATH, { from: opened, to: { amount: NaN } })
    saveChanges(bob, [...PATH, 'steps', 0], { from: { text: 'ask' }, to: { text: 'call' } })
    assert.equal(bob.get(), state)
    assert.deepEqual(bob.changes, [
      { dropped: [{ path: PATH, value: { amount: NaN } }] },
      { dropped: [{ path: [...PATH, 'steps', '0'], value: { text: 'call' } }] },
    ])
    assert.match(bob.messages[0], /`todo.a.amount` is NaN/)
    assert.match(bob.messages[1], /`todo.a.steps` by its index: give the items ids/)
  })
})

it('two forms that save every key at one place keep their words apart', async (t) => {
  const { ann, bob, sync, opened } = await openBoard(t)
  const typed = [', hello world', '; good morning']
  for (let length = 1; length <= typed[1].length; length++) {
    for (const [i, page] of [ann, bob].entries()) {
      const note = opened.note + typed[i].slice(0, length)
      saveChanges(page, PATH, { from: opened, to: { ...opened, note } })
    }
    await ann.settled()
    await sync()
  }
  const orders = [typed, typed.toReversed()].map((both) => opened.note + both.join(''))
  assert.ok(orders.includes(shown(ann).note), shown(ann).note)
})
