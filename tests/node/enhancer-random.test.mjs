// Random programs behave with the Redux enhancer as they do without it. CONFLUX_SEEDS says how many
// to try.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises'
import {
  combineSlices,
  configureStore,
  createAsyncThunk,
  createEntityAdapter,
  createListenerMiddleware,
  createSlice,
} from '@reduxjs/toolkit'
import { members, redux, settle } from './stores.mjs'
import { closeAll, imported as conflux, useNodeEnv } from './support.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 8)
const generator = (seed) => (below) =>
  ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) >>> 12) % below

const adapter = createEntityAdapter({
  sortComparer: (a, b) => a.rank - b.rank || a.id.localeCompare(b.id),
})
const load = createAsyncThunk('count/load', async (n) => n, {
  condition: (_, { getState }) => !getState().ui.busy,
})
const jobs = createSlice({
  name: 'jobs',
  initialState: adapter.getInitialState(),
  reducers: { put: adapter.upsertOne, update: adapter.updateOne, remove: adapter.removeOne },
})
const count = createSlice({
  name: 'count',
  initialState: 0,
  reducers: { mix: (n, { payload = 1 }) => (n * 3 + payload) % 1009 },
  extraReducers: (builder) =>
    builder
      .addCase(load.fulfilled, (n, { meta }) => n + meta.arg)
      .addCase(jobs.actions.remove, (n) => n + 1),
})
const ui = createSlice({
  name: 'ui',
  initialState: { busy: false, log: [] },
  reducers: { note: (state, { payload }) => void state.log.push(payload) },
  extraReducers: (builder) =>
    builder
      .addCase(load.pending, (state) => void (state.busy = true))
      .addCase(load.fulfilled, (state) => void (state.busy = false)),
})
const reducer = combineSlices(jobs, count, ui)

/** `sent` collects the actions as the app has dispatched them. Each carries its index there. */
const make = (member, sent = []) => {
  const { middleware, startListening } = createListenerMiddleware()
  startListening({
    actionCreator: jobs.actions.put,
    effect: (_, api) => void api.dispatch(count.actions.mix(api.getState().jobs.ids.length)),
  })
  startListening({
    predicate: (_, now, before) => now.jobs !== before.jobs,
    effect: (_, api) => void api.dispatch(ui.actions.note(api.getState().count)),
  })
  const number = () => (next) => (action) =>
    next(
      /^(jobs|count)\//.test(action.type)
        ? { ...action, meta: { ...action.meta, number: sent.push(action) - 1 } }
        : action,
    )
  return configureStore({
    reducer,
    middleware: (defaults) =>
      defaults({ serializableCheck: false, immutableCheck: false })
        .prepend(middleware)
        .concat(number),
    enhancers: (defaults) =>
      defaults().concat(
        member
          ? redux.confluxEnhancer(conflux, {
              shared: { jobs: jobs.reducer, count: count.reducer },
              ...member,
            })
          : [],
      ),
  })
}

/** An action or a thunk. */
const step = (random) => {
  const [id, n] = ['abcde'[random(5)], random(10)]
  return [
    jobs.actions.put({ id, rank: n, owner: 'kim', tags: [n] }),
    jobs.actions.update({ id, changes: { owner: undefined } }),
    jobs.actions.update({ id, changes: { rank: n } }),
    jobs.actions.remove(id),
    count.actions.mix(),
    ui.actions.note(n),
    (dispatch, getState) =>
      dispatch(count.actions.mix(n)) && dispatch(ui.actions.note(getState().count)),
    (dispatch, getState) =>
      Promise.all([dispatch(load(n)), dispatch(load(1))]).then(() =>
        dispatch(count.actions.mix(getState().count)),
      ),
  ][random(8)]
}

/** Two of three seeds are production builds, whose nodes reuse the results of their stores. */
function* seeds(t) {
  useNodeEnv(t, undefined)
  for (let seed = 1; seed <= 3 * SEEDS; seed++) {
    process.env.NODE_ENV = seed % 3 ? 'production' : 'test'
    yield { seed, productionGuards: seed % 3 !== 1 }
  }
}

it('has the state of plain Redux after every step', async (t) => {
  for (const { seed, productionGuards } of seeds(t)) {
    const random = generator(seed)
    const [plain, stores] = [
      make(),
      members(1 + 2 * random(2)).map((member) => make({ ...member, productionGuards })),
    ]
    const close = () => closeAll(stores.map(({ node }) => node))
    t.after(close)
    const store = stores[random(stores.length)]
    for (let i = 0; i < 100; i++) {
      const compare = () =>
        assert.deepEqual(store.getState(), plain.getState(), `seed ${seed}, step ${i}`)
      const action = step(random)
      const results = [plain, store].map(({ dispatch }) => dispatch(action))
      compare()
      await Promise.all(results)
      await [() => {}, turn, turn, () => i > 10 && settle(store)][random(4)]()
      compare()
    }
    await close()
  }
})

it('converges in three stores on what plain Redux computes from the committed order', async (t) => {
  const sharedPart = ({ jobs, count }) => JSON.parse(JSON.stringify({ jobs, count }))
  for (const { seed, productionGuards } of seeds(t)) {
    const [random, sent, order] = [generator(seed), [], []]
    const stores = members(3).map((member) => make({ ...member, productionGuards }, sent))
    const close = () => closeAll(stores.map(({ node }) => node))
    t.after(close)
    await settle(...stores)
    stores[0].node.on('commit', ({ action }) => order.push(action.meta.number))
    for (const { node } of stores) node.simulate({ latency: random(20) })
    for (let i = 0; i < 100; i++) {
      await stores[random(3)].dispatch(step(random))
      if (random(4) === 0) await sleep(random(8))
    }
    await settle(...stores)
    assert.deepEqual(
      order.toSorted((a, b) => a - b),
      [...sent.keys()],
      `seed ${seed}`,
    )
    const expected = sharedPart(order.map((number) => sent[number]).reduce(reducer, undefined))
    for (const store of stores)
      assert.deepEqual(sharedPart(store.getState()), expected, `seed ${seed}`)
    const states = stores.map(({ node }) => JSON.stringify(node.getState()))
    assert.equal(new Set(states).size, 1, `seed ${seed}`)
    await close()
  }
})
