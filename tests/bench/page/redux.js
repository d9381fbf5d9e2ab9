// One Redux Toolkit app: plain, with redux-state-sync, and with the Conflux enhancer.
import { combineSlices, configureStore, createEntityAdapter, createSlice } from '@reduxjs/toolkit'
import { createStateSyncMiddleware, initMessageListener } from 'redux-state-sync'
import conflux from './conflux-wasm/browser.js'
import { confluxEnhancer } from './conflux-wasm/redux.js'

const ENTITIES = 10_000
const adapter = createEntityAdapter()
// redux-state-sync adds fields to actions, after which the adapter no longer unwraps their payload
// itself.
const reducers = {
  add: (state, { payload }) => adapter.addMany(state, payload),
  update: (state, { payload }) => adapter.updateOne(state, payload),
}
const jobs = createSlice({ name: 'jobs', initialState: adapter.getInitialState(), reducers })
const log = createSlice({
  name: 'log',
  initialState: [],
  reducers: { added: (list, { payload }) => void list.push({ id: payload }) },
})
const rows = createSlice({
  name: 'rows',
  initialState: [],
  reducers: {
    added: (list, { payload }) => [...list, ...payload],
    ranked: (list, { payload }) => void (list[payload.index].rank = payload.rank),
  },
})
const ui = createSlice({
  name: 'ui',
  initialState: { hovered: 0 },
  reducers: { hovered: (state, { payload }) => void (state.hovered = payload) },
})
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
let store

export const start = async (way, name) => {
  const predicate = ({ type }) => !type.startsWith('ui/')
  const parts = {
    conflux: { shared: { jobs: jobs.reducer, log: log.reducer } },
    changes: { sync: ['jobs', 'log', 'rows'] },
  }[way]
  const options = { ...parts, cluster: name, channel: { name: 'broadcast' } }
  store = configureStore({
    reducer: combineSlices(jobs, log, rows, ui),
    middleware: (defaults) =>
      defaults().concat(
        way === 'sync' ? createStateSyncMiddleware({ channel: name, predicate }) : [],
      ),
    enhancers: (defaults) => defaults().concat(parts ? confluxEnhancer(conflux, options) : []),
  })
  if (way === 'sync') initMessageListener(store)
  await store.node?.ready
}

/** The µs of a local dispatch. */
export const local = () =>
  Array.from({ length: 40 }, () => {
    const begin = performance.now()
    for (let i = 0; i < 1000; i++) store.dispatch(ui.actions.hovered(i))
    return performance.now() - begin
  }).slice(10)

/** The ms of a dispatch, and until the store has handled its commit. */
const dispatch = async (action) => {
  const begin = performance.now()
  store.dispatch(action)
  const returned = performance.now() - begin
  if (store.node)
    await new Promise((resolve) => {
      const stop = store.node.subscribe(() => resolve(stop()))
    })
  const committed = performance.now() - begin
  await pause(20)
  return { returned, committed }
}

/** The times of dispatches that change one entity. */
export const shared = async (count) => {
  const all = Array.from({ length: ENTITIES }, (_, i) => ({
    id: `job-${i}`,
    title: `Job ${i}`,
    rank: 0,
  }))
  // In parts, because one change with all of them exceeds `maxActionBytes`.
  for (let i = 0; i < ENTITIES; i += 2_500)
    await dispatch(jobs.actions.add(all.slice(i, i + 2_500)))
  const times = []
  for (let i = 1; i <= count + 10; i++)
    times.push(
      await dispatch(
        jobs.actions.update({ id: `job-${(i * 7919) % ENTITIES}`, changes: { rank: i } }),
      ),
    )
  if (store.getState().jobs.entities['job-7919'].rank !== 1)
    throw new Error('the updates had no effect')
  return times.slice(10)
}

/** The times of dispatches that change one row of a list without ids, and the bytes of the last. */
export const withoutIds = async (count) => {
  const all = Array.from({ length: ENTITIES }, (_, i) => ({ title: `Row ${i}`, rank: 0 }))
  await dispatch(rows.actions.added(all))
  let last
  const stop = store.node?.on('commit', ({ action }) => (last = action))
  const times = []
  for (let rank = 1; rank <= count + 10; rank++)
    times.push(await dispatch(rows.actions.ranked({ index: (rank * 7919) % ENTITIES, rank })))
  stop?.()
  if (store.getState().rows[7919].rank !== 1) throw new Error('the updates had no effect')
  return { times: times.slice(10), bytes: JSON.stringify(last)?.length }
}

/** Dispatches this tab's third of 1,000 actions. Returns the state once all have arrived. */
export const race = async (tab) => {
  for (let i = tab; i < 1000; i += 3) {
    store.dispatch(log.actions.added(i))
    if (i % 30 === tab) await pause(1)
  }
  while (store.getState().log.length < 1000 || store.node?.status().pending) await pause(10)
  await store.node?.read()
  return String(store.getState().log.map(({ id }) => id))
}
