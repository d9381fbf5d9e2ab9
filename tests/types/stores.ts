// The Redux enhancer and the Zustand middleware need no cast.
import {
  type PayloadAction,
  combineSlices,
  configureStore,
  createAsyncThunk,
  createListenerMiddleware,
  createSlice,
} from '@reduxjs/toolkit'
import conflux from 'conflux-wasm'
import {
  actionRejected,
  confluxEnhancer,
  invertSync,
  sharedChanged,
  sharedOptions,
} from 'conflux-wasm/redux'
import { createUndo } from 'conflux-wasm/undo'
import { shared } from 'conflux-wasm/zustand'
import { legacy_createStore } from 'redux'
import { create } from 'zustand'
import { devtools, persist } from 'zustand/middleware'
import { immer } from 'zustand/middleware/immer'

const where = { cluster: 'shop', channel: { name: 'broadcast' } } as const
const cart = createSlice({
  name: 'cart',
  initialState: { count: 0 },
  reducers: { added: (state, { payload }: PayloadAction<number>) => void (state.count += payload) },
})
const ui = createSlice({
  name: 'ui',
  initialState: '',
  reducers: {},
  extraReducers: (builder) =>
    builder.addCase(actionRejected, (_, { payload }) => payload.error.message),
})
const reducer = combineSlices(cart, ui)

const store = configureStore({
  reducer,
  enhancers: (defaults) =>
    defaults().concat(
      confluxEnhancer(conflux, {
        shared: { cart: cart.reducer },
        validate: (action, state, { name }) =>
          !cart.actions.added.match(action) ||
          state.cart.count + action.payload < 9 ||
          `too many, ${name}`,
        migrate: (old) => ({ cart: { count: old.count } }),
        ...where,
      }),
    ),
})
store.getState().ui satisfies string
store.node.getState().cart.count satisfies number
store.dispatch(() => 1) satisfies number
store.connect({ cluster: 'other' })
// @ts-expect-error the node has only the shared slices
store.node.getState().ui
createListenerMiddleware().startListening({
  actionCreator: sharedChanged,
  effect: ({ payload }) => void payload.commits[0]?.performer.id,
})
conflux(sharedOptions({ shared: { cart: cart.reducer }, ...where })).getState().cart
  .count satisfies number

const later = legacy_createStore(
  reducer,
  confluxEnhancer(conflux, { shared: { cart: cart.reducer }, autoConnect: false, ...where }),
)
// @ts-expect-error there may be no node yet
later.node.ready
// @ts-expect-error a slice is not a reducer
confluxEnhancer(conflux, { shared: { cart }, ...where })

interface Counter {
  count: number
  add: (by: number) => void
  isOpen: boolean
  open: () => void
}
const useCounter = create<Counter>()(
  devtools(
    persist(
      shared(
        immer((set, _get, { operation }) => ({
          count: 0,
          add: operation((state, by) => ({ count: state.count + by })),
          isOpen: false,
          open: () => set((state) => void (state.isOpen = true), false, 'open'),
        })),
        { conflux, keys: ['count'], ...where },
      ),
      { name: 'counter' },
    ),
  ),
)
useCounter.conflux.node.getState().count satisfies number
useCounter.persist.rehydrate()
// @ts-expect-error no such key
create<{ count: number }>()(shared(() => ({ count: 0 }), { conflux, keys: ['cuont'], ...where }))

const synced = configureStore({
  reducer,
  enhancers: (defaults) =>
    defaults().concat(
      confluxEnhancer(conflux, {
        sync: ['cart'],
        local: { 'cart.hovered': false },
        merge: { 'cart.lines': '_id', 'cart.color': false, 'cart.count': { kind: 'counter' } },
        derive: (state, previous) => ({ ui: state.cart === previous.cart ? state.ui : {} }),
        onUnshared: ({ data, add, discard }) => void (data.cart ? add() : discard()),
        load: [createAsyncThunk('cart/fetch', async () => 1), cart.actions.added],
        logout: 'auth/logout',
        validate: ({ paths }, _before, _performer, after) =>
          !paths?.some(([key]) => key === 'ui') && after?.cart.count < 9,
        undo: (node) => createUndo(node, { invert: invertSync, pause: 500 }),
        ...where,
      }),
    ),
})
synced.undo?.redo()
synced.gesture()()
// @ts-expect-error: there is no such kind
confluxEnhancer(conflux, { sync: ['cart'], merge: { cart: { kind: 'slots' } }, ...where })
// @ts-expect-error `sync` always merges
confluxEnhancer(conflux, { sync: ['cart'], merge: false, ...where })
const useList = create<{ list: string[]; fetch(): void }>()(
  shared((set, _get, { load }) => ({ list: [], fetch: () => load(() => set({ list: ['a'] })) }), {
    conflux,
    sync: ['list'],
    merge: true,
    ...where,
  }),
)
useList.logout(() => useList.setState(useList.getInitialState(), true))

// @ts-expect-error: only `true` accepts
sharedOptions({ sync: ['cart'], validate() {} })
