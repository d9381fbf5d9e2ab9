// Sharing by changes (`sync`), in Redux and Zustand. sync-random.test.mjs invents further cases.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { instrument } from '@redux-devtools/instrument'
import {
  combineSlices,
  configureStore,
  createAsyncThunk,
  createEntityAdapter,
  createSlice,
} from '@reduxjs/toolkit'
import { createJSONStorage, persist } from 'zustand/middleware'
import { createStore } from 'zustand/vanilla'
import {
  disk,
  leaderFirst,
  members,
  redux,
  settle,
  undoEntry,
  warnings,
  zustand,
} from './stores.mjs'
import { imported as conflux } from './support.mjs'

const { confluxEnhancer, invertSync, sharedOptions } = redux
const item = (id, more) => ({ id, ...more })
const ids = (list) => list.map(({ id }) => id).join('')

const zustandStore = (
  t,
  options,
  initial = { list: [], map: {}, title: '', open: false },
  wrap = (creator) => creator,
) => {
  const rejected = []
  const store = createStore(
    wrap(
      zustand.shared(() => initial, {
        conflux,
        sync: ['list', 'map', 'title'],
        onRejected: (error) => rejected.push(error.message),
        ...options,
      }),
    ),
  )
  t.after(() => store.conflux.node?.close())
  return Object.assign(store, {
    rejected,
    list: (change) => store.setState(({ list }) => ({ list: change(list) })),
  })
}
const zustandPair = async (t, state, options) => {
  const stores = await leaderFirst(
    members(2).map((member) => zustandStore(t, { ...member, ...options })),
  )
  stores[0].setState(state)
  await settle(...stores)
  return stores
}

const adapter = createEntityAdapter()
const fetchNotes = createAsyncThunk('notes/fetch', async (notes) => notes)
const notes = createSlice({
  name: 'notes',
  initialState: { items: adapter.getInitialState(), active: null, loading: false },
  reducers: {
    added: (state, { payload }) =>
      void adapter.addOne(state.items, { id: payload ?? `${Math.random()}`, text: '' }),
    typed: (state, { payload }) => void (state.items.entities[state.active].text += payload),
    selected: (state, { payload }) => void (state.active = payload),
    removed: (state, { payload }) => void adapter.removeOne(state.items, payload),
  },
  extraReducers: (builder) =>
    builder
      .addCase(fetchNotes.pending, (state) => void (state.loading = true))
      .addCase(
        fetchNotes.fulfilled,
        (state, { payload }) =>
          void Object.assign(state, {
            loading: false,
            items: adapter.setAll(adapter.getInitialState(), payload),
          }),
      ),
})
const { added, typed, selected, removed } = notes.actions
const app = combineSlices(notes)
const resettable = (state, action) => app(action.type === 'auth/logout' ? undefined : state, action)
const reduxStore = (t, options, { reducer = resettable, inner = [], ...config } = {}) => {
  const enhancer = confluxEnhancer(conflux, { sync: ['notes.items'], load: fetchNotes, ...options })
  const store = configureStore({
    reducer,
    enhancers: (defaults) => defaults().concat(enhancer, ...inner),
    ...config,
  })
  t.after(() => store.node?.close())
  return Object.assign(store, { ids: () => store.getState().notes.items.ids.join('') })
}
const reduxPair = (t, options, config) =>
  leaderFirst(members(2).map((member) => reduxStore(t, { ...member, ...options }, config)))

it('merges concurrent inserts, removals, moves and edits of an array by id', async (t) => {
  const move = (list, id, to) =>
    list
      .filter((it) => it.id !== id)
      .toSpliced(
        to,
        0,
        list.find((it) => it.id === id),
      )
  for (const [first, second, expected] of [
    [(list) => [...list, item('x')], (list) => [...list, item('y')], 'abcdxy'],
    [(list) => [item('x'), ...list], (list) => [item('y'), ...list], 'yxabcd'],
    [(list) => list.toSpliced(1, 1), (list) => list.toSpliced(2, 0, item('y')), 'aycd'],
    [(list) => move(list, 'a', 3), (list) => move(list, 'c', 0), 'cbda'],
    [(list) => list.slice(1), (list) => move(list, 'a', 2), 'bcd'],
    [(list) => list.slice(1), (list) => list.with(0, item('a', { done: true })), 'bcd'],
    [() => [], (list) => [...list, item('y')], 'y'],
  ]) {
    const [a, b] = await zustandPair(t, { list: [...'abcd'].map((id) => item(id)) })
    a.list(first)
    b.list(second)
    await settle(a, b)
    assert.deepEqual([ids(a.getState().list), ids(b.getState().list)], [expected, expected])
  }
})

it('merges objects by key, also those that both pages create, and lets the last writer win otherwise', async (t) => {
  const [a, b] = await zustandPair(t, { map: { tags: ['old'], gone: { n: 1 } } })
  const write = (store, name, more) =>
    store.setState(({ map }) => ({
      map: { ...map, tags: [name], likes: { [name]: 1 }, replies: [item(name)], ...more },
      open: store === a,
    }))
  write(a, 'a', { gone: undefined })
  write(b, 'b', { gone: { n: 2 }, constructor: 1 })
  await settle(a, b)
  const map = {
    tags: ['b'],
    likes: { a: 1, b: 1 },
    replies: [item('a'), item('b')],
    constructor: 1,
  }
  assert.deepEqual(
    [
      JSON.parse(JSON.stringify(a.getState().map)),
      b.getState().map,
      a.getState().open,
      b.getState().open,
    ],
    [map, map, true, false],
  )
})

it('shares an entity adapter beside the selection, with ids that the reducer creates', async (t) => {
  const [a, b] = await reduxPair(t)
  const write = (store, text) => {
    store.dispatch(added())
    store.dispatch(selected(store.getState().notes.items.ids[0]))
    store.dispatch(typed(text))
  }
  write(a, 'ann')
  write(b, 'bob')
  await settle(a, b)
  const [{ items, active }, other] = [a.getState().notes, b.getState().notes]
  assert.deepEqual(
    [items.ids.map((id) => items.entities[id].text), other.items],
    [['ann', 'bob'], items],
  )
  assert.deepEqual([active, other.active], items.ids)
  assert.ok(Object.isFrozen(items.entities[other.active]))
})

it('keeps local properties in the page, through remote changes, and gives new items their defaults', async (t) => {
  const [a, b] = await zustandPair(
    t,
    { list: [item('a', { selected: true, node: new Date() })] },
    { local: { 'list.*.selected': false, 'list.*.node': undefined } },
  )
  assert.deepEqual(
    [a.conflux.node.getState().list, b.getState().list],
    [[item('a')], [item('a', { selected: false })]],
  )
  const { lastIndex } = a.conflux.node.status()
  a.list(([first]) => [{ ...first, node: 1 }])
  assert.deepEqual(
    [a.conflux.node.status().pending, a.conflux.node.status().lastIndex],
    [0, lastIndex],
  )
  b.list(([first]) => [item('b', { selected: true }), { ...first, x: 1 }])
  await settle(a, b)
  assert.deepEqual(a.getState().list, [
    item('b', { selected: false }),
    item('a', { x: 1, selected: true, node: 1 }),
  ])
})

it('sends only the change, and keeps the identity of everything else', async (t) => {
  const [a, b] = await zustandPair(t, {
    list: Array.from({ length: 2000 }, (_, id) => item(id, { at: { x: id } })),
    map: { kept: {} },
  })
  const [sent, before] = [[], b.getState()]
  b.conflux.node.on('commit', ({ action }) => sent.push(JSON.stringify(action).length))
  await a.list((list) => list.with(7, { ...list[7], done: true }))
  a.list((list) => [...list.slice(1), list[0]])
  const own = a.getState()
  await settle(a, b)
  const { list, map } = b.getState()
  assert.ok(sent.length === 2 && sent.every((bytes) => bytes < 200), `${sent}`)
  assert.deepEqual(
    list.filter((it) => it !== before.list[it.id]),
    [item(7, { at: { x: 7 }, done: true })],
  )
  assert.ok(list[6].at === before.list[7].at && map === before.map && a.getState() === own)
})

it('rolls a rejected change back alone, and gives `validate` the paths and both states', async (t) => {
  const calls = []
  const validate = (change, before, { id }, after) => {
    calls.push([change, before.map, id, after.map])
    return !change.paths.some((path) => path[1] === 'b') || 'b is locked'
  }
  const [a, b] = await zustandPair(
    t,
    { map: { a: 0, b: 0, c: 0 } },
    { validate: (...args) => (args[1].map?.a === undefined ? true : validate(...args)) },
  )
  for (const key of 'abc')
    await a.setState(({ map }) => ({ map: { ...map, [key]: 1 } }), false, `set ${key}`)
  await settle(a, b)
  assert.deepEqual(
    [a.getState().map, b.getState().map, a.rejected],
    [{ a: 1, b: 0, c: 1 }, { a: 1, b: 0, c: 1 }, ['b is locked']],
  )
  assert.deepEqual(calls[0], [
    { type: '@@conflux/change', label: 'set a', paths: [['map', 'a']] },
    { a: 0, b: 0, c: 0 },
    a.conflux.node.status().id,
    { a: 1, b: 0, c: 0 },
  ])
})

it('does not trust a change with patches', async (t) => {
  const seen = []
  const node = conflux(
    sharedOptions({
      sync: ['doc.list'],
      local: ['doc.list.*.selected'],
      validate: ({ paths }) => seen.push(paths) > 0,
      ...members(1)[0],
    }),
  )
  t.after(() => node.close())
  const send = (changes, more) =>
    node.perform('dispatch', [{ type: '@@conflux/change', label: 'x', changes, ...more }])
  const inItem = (patch) => ({ 'doc.list': { items: [['a', patch]], places: [] } })
  await assert.rejects(send({ 'doc.list': { value: [] } }), /first value/)
  await send({ 'doc.list': { value: [item('a', { owner: 'ann' })] } }, { isLoad: true })
  const state = node.getState()
  for (const [changes, problem] of [
    [{ doc: { value: 1 } }, /`doc` is not in `sync`/],
    [{ 'doc.secret': { value: 1 } }, /not in `sync`/],
    [{ '@@conflux': { value: 1 } }, /not in `sync`/],
    [inItem({ fields: { selected: { value: true } } }), /`selected`, which is local/],
    [inItem({ value: item('a', { selected: true }) }), /local property/],
    [
      inItem({ fields: JSON.parse('{"__proto__": {"fields": {"polluted": {"value": 1}}}}') }),
      /reserved key/,
    ],
    [inItem({ value: JSON.parse('{"id": "a", "__proto__": {"polluted": 1}}') }), /reserved key/],
    [inItem({ fields: { '@@conflux': { value: 1 } } }), /reserved key/],
    [inItem({ fields: { id: { value: 'b' } } }), /a different id/],
    [inItem({ fields: null, value: item('a', { selected: true }) }), /malformed/],
    [{ 'doc.list': { items: 'a', places: [] } }, /malformed/],
    [null, /needs a `label` and `changes`/],
  ])
    await assert.rejects(send(changes), problem)
  assert.equal(await send({ 'doc.list': { value: [] } }, { isLoad: true }), undefined)
  assert.deepEqual([node.getState(), {}.polluted], [state, undefined])
  await send(inItem({ value: item('a', { owner: 'eve' }) }))
  assert.deepEqual(seen, [[['doc', 'list']], [['doc', 'list', 'a', 'owner']]])
})

it('rejects what is not JSON, and names its path and the fix', async (t) => {
  warnings(t)
  const [a, b] = await zustandPair(t, { list: [item('a')] })
  await a.list(([first]) => [{ ...first, due: new Date() }])
  a.setState({ title: 'kept' })
  await new Promise((resolve) => a.subscribe(resolve))
  await settle(a, b)
  assert.deepEqual([a.getState().list, b.getState().title], [[item('a')], 'kept'])
  assert.match(a.rejected.join(), /`list.a.due` is a Date.*`local`/)
})

it('lets a load fill only what nobody has written, before or after the state has arrived', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  for (const [loaded, isLate] of [
    ['a', false],
    ['x', false],
    ['y', true],
  ]) {
    const store = reduxStore(t, options)
    if (isLate) await settle(store)
    await store.dispatch(fetchNotes([item(loaded)]))
    assert.equal(store.ids(), isLate ? 'a' : loaded)
    await settle(store)
    await store.disconnect()
    assert.deepEqual(
      [store.node.getState().notes.items.ids, store.getState().notes.loading],
      [['a'], false],
    )
  }
})

it('lets a load fill a slice that is shared by actions, once', async (t) => {
  const [a, b] = await reduxPair(t, { sync: undefined, shared: { notes: notes.reducer } })
  a.dispatch(fetchNotes.fulfilled([item('a')]))
  await settle(a, b)
  b.dispatch(added('b'))
  b.dispatch(fetchNotes.pending())
  b.dispatch(fetchNotes.fulfilled([item('x')]))
  assert.deepEqual([b.ids(), b.getState().notes.loading], ['ab', false])
  await settle(a, b)
  assert.deepEqual([a.ids(), b.ids()], ['ab', 'ab'])
})

it('loads in Zustand inside `load`, and from `persist`', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  const first = zustandStore(t, options)
  assert.throws(() => first.load(async () => {}), { code: 'INVALID_ARGUMENT' })
  first.load(() => first.list(() => [item('a')]))
  await settle(first)
  await first.conflux.disconnect()
  const storage = createJSONStorage(() => ({
    getItem: async () =>
      JSON.stringify({ state: { list: [item('x')], title: 'saved' }, version: 0 }),
    setItem() {},
  }))
  const second = zustandStore(t, options, undefined, (creator) =>
    persist(creator, { name: 'app', storage }),
  )
  await settle(second)
  second.load(() => second.list(() => [item('y')]))
  await settle(second)
  const { list, title } = second.conflux.node.getState()
  assert.deepEqual([ids(second.getState().list), ids(list), title], ['a', 'a', 'saved'])
})

it('keeps defaults out of the cluster until the first edit, even if they differ from page to page', async (t) => {
  const [a, b] = members(2).map((member) =>
    zustandStore(t, member, { list: [item(member.id)], map: {}, title: '' }),
  )
  await settle(a, b)
  assert.deepEqual(
    [ids(a.getState().list), ids(b.getState().list), a.conflux.node.getState().list],
    ['n0', 'n1', undefined],
  )
  b.list((list) => [...list, item('x')])
  await settle(a, b)
  assert.deepEqual([ids(a.getState().list), ids(b.getState().list)], ['n1x', 'n1x'])
})

it('sends the first values of preloaded paths in one change, and leaves a default for its load', async (t) => {
  const empty = { ids: [], entities: {}, users: [] }
  const reducer = (state = empty, { type, payload }) =>
    ['edited', 'loaded'].includes(type) ? { ...state, ...payload } : state
  const [a, b] = members(2).map((member, i) =>
    configureStore({
      reducer,
      preloadedState: { ...empty, ids: [`${i}`], entities: { [i]: item(`${i}`) } },
      enhancers: (defaults) =>
        defaults().concat(
          confluxEnhancer(conflux, { ...member, sync: Object.keys(empty), load: 'loaded' }),
        ),
    }),
  )
  t.after(() => Promise.all([a.node.close(), b.node.close()]))
  await settle(a, b)
  const changes = []
  b.node.on('commit', ({ action }) =>
    changes.push(action.edits?.map(({ path }) => path[0]) ?? Object.keys(action.changes)),
  )
  const entities = { 0: item('0', { liked: true }) }
  a.dispatch({ type: 'edited', payload: { entities } })
  a.dispatch({ type: 'loaded', payload: { users: ['ann'] } })
  await settle(a, b)
  assert.deepEqual(
    [b.getState(), changes],
    [{ ids: ['0'], entities, users: ['ann'] }, [['ids', 'entities'], ['entities'], ['users']]],
  )
})

it('merges an edit that was made before the state arrived, or rejects it, but overwrites no object or array', async (t) => {
  warnings(t)
  const [options, initial] = [
    { ...members(1)[0], storage: disk() },
    { list: [], map: { tags: [] }, title: '' },
  ]
  const stored = { list: [item('a', { text: 'new' })], map: { tags: ['kept'] }, title: 'old' }
  const first = zustandStore(t, options, initial)
  first.setState(stored)
  await first.conflux.disconnect()
  const second = zustandStore(t, options, initial)
  second.list((list) => [...list, item('b')])
  second.setState({ map: { tags: ['early'] } })
  second.list((list) => [item('a', { text: 'stale' }), ...list])
  second.setState({ title: 'new' })
  await settle(second)
  assert.deepEqual(
    [second.getState(), second.rejected.length],
    [{ list: [...stored.list, item('b')], map: { tags: ['kept', 'early'] }, title: 'new' }, 1],
  )
})

it('deletes nothing on a named logout, and shows nothing of it afterwards', async (t) => {
  const [a, b] = await reduxPair(t, { logout: 'auth/logout' })
  a.dispatch(added('a'))
  await settle(a, b)
  a.dispatch({ type: 'auth/logout' })
  await a.disconnect()
  assert.deepEqual([a.ids(), b.ids(), a.node.getState().notes.items.ids], ['', 'a', ['a']])

  const store = zustandStore(t, {
    ...members(1)[0],
    sync: ['list'],
    keys: ['title'],
    allowImport: true,
  })
  store.load(() => store.setState({ title: 'mine' }))
  store.setState({ list: [item('a')], open: true })
  await settle(store)
  store.logout(() => store.setState(store.getInitialState(), true))
  await store.conflux.disconnect()
  const { list, title } = store.conflux.node.getState()
  assert.deepEqual(
    [store.getState(), ids(list), title, store.rejected],
    [store.getInitialState(), 'a', 'mine', []],
  )
})

it('warns in development, once, of an unnamed load, and of clearing everything', async (t) => {
  const { env } = process
  const userActivation = { hasBeenActive: false }
  Object.defineProperty(globalThis, 'navigator', { value: { userActivation }, configurable: true })
  t.after(() => ((process.env = env), delete globalThis.navigator))
  for (const [NODE_ENV, expected] of [
    ['production', []],
    ['development', ['notes/fetch/fulfilled `load`', 'notes/removed `logout`']],
  ]) {
    process.env = { ...env, NODE_ENV }
    const [warned, store] = [warnings(t), reduxStore(t, { ...members(1)[0], load: undefined })]
    await settle(store)
    userActivation.hasBeenActive = false
    store.dispatch(selected('a'))
    for (const id of 'ab') await store.dispatch(fetchNotes([item(id)]))
    userActivation.hasBeenActive = true
    store.dispatch(added('c'))
    for (const id of 'bc') store.dispatch(removed(id))
    await settle(store)
    assert.deepEqual(
      [
        warned.map((text) => text.replace(/conflux: (\S+).* with /, '$1 ')),
        store.node.getState().notes.items.ids,
      ],
      [expected, []],
    )
  }
})

it('undoes and redoes changes, and leaves later edits of others alone', async (t) => {
  const [a, b] = await reduxPair(t, {
    undo: (node) => undoEntry.createUndo(node, { invert: invertSync }),
  })
  for (const action of [
    added('a'),
    added('b'),
    added('c'),
    selected('a'),
    typed('ann'),
    removed('b'),
  ])
    await a.dispatch(action)
  await a.undo.undo()
  await settle(a, b)
  assert.deepEqual([a.ids(), b.ids()], ['abc', 'abc'])
  for (const action of [selected('a'), typed(' and bob')]) b.dispatch(action)
  await settle(a, b)
  await assert.rejects(a.undo.undo(), { code: 'SYNC_CONFLICT' })
  await a.undo.undo()
  await settle(a, b)
  assert.deepEqual(b.getState().notes.items, {
    ids: ['a', 'b'],
    entities: { a: item('a', { text: 'ann and bob' }), b: item('b', { text: '' }) },
  })
  await a.undo.redo()
  await settle(a, b)
  assert.deepEqual([a.ids(), b.ids()], ['abc', 'abc'])
})

it('shows an undo before it commits', async (t) => {
  const [a] = await reduxPair(t, {
    undo: (node) => undoEntry.createUndo(node, { invert: invertSync }),
  })
  a.node.simulate({ isolated: true })
  a.dispatch(added('a'))
  a.undo.undo().catch(() => {})
  await new Promise((resolve) => a.subscribe(resolve))
  assert.equal(a.ids(), '')
  warnings(t)
  await a.node.close()
})

it('names changes in the DevTools, whose replays send nothing', async (t) => {
  const [a, b] = await reduxPair(t, {}, { inner: [instrument()] })
  a.dispatch(added())
  await settle(a, b)
  const shown = Object.values(b.liftedStore.getState().actionsById).flatMap(
    ({ action }) => action.payload?.commits ?? [],
  )
  assert.deepEqual(
    shown.map(({ action, performer }) => [action.label, performer.id]),
    ['@@conflux/load', 'notes/added'].map((label) => [label, a.node.status().id]),
  )
  const before = b.getState()
  a.replaceReducer(app)
  for (const id of [1, 1]) a.liftedStore.dispatch({ type: 'TOGGLE_ACTION', id })
  await settle(a, b)
  assert.equal(b.getState(), before)
})

it('gives a slice that is injected later its data before its first action', async (t) => {
  const [one, other] = members(2)
  const reducer = combineSlices({ ui: (state = 0) => state })
  const [a, b] = [reduxStore(t, one), reduxStore(t, other, { reducer })]
  a.dispatch(added('a'))
  await settle(a, b)
  assert.deepEqual(b.getState(), { ui: 0 })
  reducer.inject(notes)
  b.dispatch(added('b'))
  assert.equal(b.ids(), 'ab')
  await settle(a, b)
  assert.equal(a.ids(), 'ab')
})

it('starts another room from the defaults, not from the last room or `preloadedState`', async (t) => {
  const preloadedState = {
    notes: {
      ...notes.getInitialState(),
      items: adapter.addOne(adapter.getInitialState(), item('p')),
    },
  }
  const store = reduxStore(t, members(1)[0], { preloadedState })
  store.dispatch(added('a'))
  await settle(store)
  assert.deepEqual(store.node.getState().notes.items.ids, ['p', 'a'])
  store.connect(members(1)[0])
  store.dispatch(added('b'))
  await settle(store)
  assert.deepEqual(store.node.getState().notes.items.ids, ['b'])
})

it('needs a new `version` for other paths, and migrates', async (t) => {
  warnings(t)
  const options = { ...members(1)[0], storage: disk() }
  const first = zustandStore(t, { ...options, sync: ['list'], keys: ['title'], allowImport: true })
  first.setState({ list: [item('a')] })
  await first.conflux.importState({ title: 'kept' })
  await first.conflux.disconnect()
  const wrong = zustandStore(t, { ...options, sync: ['list', 'map'], keys: ['title'] })
  await assert.rejects(wrong.conflux.node.ready, /synced paths changed.*raise `version`/)
  await wrong.conflux.disconnect()
  const second = zustandStore(t, {
    ...options,
    version: 2,
    migrate: (state) => ({ ...state, list: state.list?.map((it) => ({ ...it, v: 2 })) }),
  })
  second.setState({ map: { n: 1 } })
  await settle(second)
  assert.deepEqual(second.getState(), {
    list: [item('a', { v: 2 })],
    map: { n: 1 },
    title: 'kept',
    open: false,
  })
})

it('keeps the saved state of a slice that moves to `sync`', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  const first = reduxStore(t, { ...options, sync: undefined, shared: { notes: notes.reducer } })
  first.dispatch(added('a'))
  const { items } = first.getState().notes
  await first.disconnect()
  const second = reduxStore(t, { ...options, version: 2 })
  await settle(second)
  assert.deepEqual(second.getState().notes.items, items)
})

it('refuses to drop stored actions when their slice moves to `sync`', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  const first = reduxStore(t, { ...options, sync: undefined, shared: { notes: notes.reducer } })
  first.dispatch(added('a'))
  await first.node.settled()
  // As in a crash, it then closes without saving its state.
  first.node.simulate({ isolated: true })
  await first.disconnect()
  const second = reduxStore(t, { ...options, version: 2 })
  const error = await new Promise(
    (resolve) => (second.node.on('error', resolve), second.node.ready.catch(resolve)),
  )
  assert.match(error.message, /notes\/added needs its reducer/)
})

it('treats `merge: true` as the default, and keeps no bookkeeping without `sync`', async (t) => {
  const options = { ...members(1)[0], storage: disk() }
  for (const merge of [true, undefined, {}]) {
    const store = zustandStore(t, { ...options, merge })
    await store.conflux.node.ready
    store.list((list) => [...list, item(`${list.length}`)])
    await store.conflux.disconnect()
    assert.equal(store.rejected.length, 0)
  }
  const last = zustandStore(t, options)
  await settle(last)
  assert.equal(ids(last.getState().list), '012')

  for (const sync of [undefined, []]) {
    const { node } = reduxStore(t, { ...members(1)[0], sync, shared: { notes: notes.reducer } })
    const change = { type: '@@conflux/change', label: 'old', edits: [] }
    await assert.rejects(node.perform('dispatch', [change]), /not in `sync`/)
    assert.deepEqual(Object.keys(node.getState()['@@conflux']), ['keys', 'unused', 'missed'])
  }
})

it('names mistakes in the options', (t) => {
  const enhancers = (defaults) =>
    defaults().concat(confluxEnhancer(conflux, { sync: ['notes'], autoConnect: false }))
  assert.throws(
    () => configureStore({ reducer: app, preloadedState: 1, enhancers }),
    /the root state must be a plain object/,
  )
  for (const [options, problem] of [
    [{ sync: 'list' }, /array of paths/],
    [{ conflux: () => ({ ready: Promise.resolve() }) }, /must not be a mock/],
    [{ merge: false }, /`merge` cannot be false: remove it, and increase `version`/],
    [{ sync: ['lsit'] }, /`lsit`, which is not a state value/],
    [{ sync: ['list.*'] }, /only `local`/],
    [{ sync: ['map', 'map.a'] }, /`map` is already shared/],
    [{ sync: ['list'], keys: ['list'] }, /already shared/],
    [{ sync: ['__proto__.a'] }, /not a path/],
    [{ local: ['lsit.*.selected'] }, /not a property inside/],
    [{ local: ['list.*'] }, /not a property/],
  ])
    assert.throws(
      () => zustandStore(t, { ...members(1)[0], ...options }),
      (error) => error.code === 'INVALID_OPTIONS' && problem.test(error.message),
    )
  assert.throws(
    () => reduxStore(t, { ...members(1)[0], sync: ['notes.itmes'] }),
    /`notes.itmes`, which is not in the initial state/,
  )
  assert.throws(
    () => reduxStore(t, { ...members(1)[0], logout: [undefined] }),
    /`logout` must have action types/,
  )
})
