// Redux's reducers need no cast as `reduce`, and give the node their state.
import {
  type PayloadAction,
  type Reducer,
  combineReducers,
  combineSlices,
  createReducer,
  createSlice,
} from '@reduxjs/toolkit'
import conflux, { type Options } from 'conflux-wasm'
import { type ServerOptions, createServer, serveRooms } from 'conflux-wasm/server'

type Equal<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
const same = <A, B>(_: Equal<A, B>) => {}
const where = { cluster: 'shop', channel: { name: 'broadcast' } } as const

type Cart = { count: number }
const cart = createSlice({
  name: 'cart',
  initialState: { count: 0 },
  reducers: { added: (state, { payload }: PayloadAction<number>) => void (state.count += payload) },
})
const methods = { add: (count: number) => cart.actions.added(count) }

const ofSlice = conflux({
  ...where,
  methods: {
    add(count: number) {
      same<ReturnType<typeof this.getProvisionalState>, Cart>(true)
      return cart.actions.added(count)
    },
  },
  reduce: cart.reducer,
})
same<ReturnType<typeof ofSlice.getState>, Cart>(true)
ofSlice.perform('add', [1]).then((action) => action?.payload satisfies number | undefined)

const ofCreators = conflux({ ...where, methods: cart.actions, reduce: cart.reducer })
ofCreators.perform('added', [1])
// @ts-expect-error the payload is a number
ofCreators.perform('added', ['1'])

const built = conflux({ ...where, methods, reduce: createReducer({ count: 0 }, () => {}) })
same<ReturnType<typeof built.getState>, Cart>(true)

// These also accept a partial state, but never return one.
const root = combineReducers({ cart: cart.reducer })
const combined = conflux({
  ...where,
  methods: {
    add(count: number) {
      return this.getProvisionalState().cart.count > 9 ? null : cart.actions.added(count)
    },
  },
  reduce: root,
})
same<ReturnType<typeof combined.getState>, { cart: Cart }>(true)
const ofSlices = conflux({ ...where, methods, reduce: combineSlices(cart) })
ofSlices.getState().cart.count satisfies number

type Step = { type: 'up'; by: number } | { type: 'reset' }
function counter(state = 0, action: Step): number {
  switch (action.type) {
    case 'up':
      return state + action.by
    default:
      return state
  }
}
const up = (by: number): Step => ({ type: 'up', by })
const written = conflux({ ...where, methods: { up }, reduce: counter })
same<ReturnType<typeof written.getState>, number>(true)
conflux({ ...where, methods: { up }, reduce: counter as Reducer<number, Step> })
// @ts-expect-error the reducer does not know this action
conflux({ ...where, methods: { kick: () => ({ type: 'kick' }) }, reduce: counter })

// Any other reducer gets `null`, and must expect it.
// @ts-expect-error `action` may be null
conflux({ ...where, methods: { up }, reduce: (all: Step[] = [], action) => [...all, action] })
// @ts-expect-error a number is no Redux action
conflux({ ...where, methods: { up: () => 1 }, reduce: (sum = 0, by: number) => sum + by })

const options: Options<Cart, typeof methods> = { ...where, methods, reduce: cart.reducer }
const authorize = () => ({ sub: 'ann', role: 'write' }) as const
const settings: ServerOptions<Cart, typeof methods> = { methods, reduce: cart.reducer, authorize }
const server = await createServer({ methods, reduce: root, authorize })
;(await server.read('r')).state.cart.count satisfies number
serveRooms({ url: 'ws://localhost/ws', key: 'key', rooms: '*', methods, reduce: root })
