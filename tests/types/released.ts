// Programs of 4dcc88e and 802b3c9, each beside one of a later release that uses the same declaration.
import conflux, { type FirstView, type Sealer } from 'conflux-wasm'
import {
  type HookContext,
  type RoomOptions,
  type ServiceOptions,
  createServer,
  serveRooms,
} from 'conflux-wasm/server'
import { avatars, createShared, cursors } from 'conflux-wasm/shared'
import { useConflux, useProvisional, useView, withFirstView } from 'conflux-wasm/vue'
import { ref } from 'vue'

const methods = { add: (n: number) => ({ n }) }
const reduce = (state = { count: 0 }, action: { n: number } | null) => ({
  count: state.count + (action?.n ?? 0),
})
type State = { count: number }

// A node in a deep ref.
const plain = conflux({ cluster: 'counter', channel: { name: 'broadcast' }, methods, reduce })
const node = ref(plain)
useConflux(node, (state) => state.count).value satisfies number
useProvisional(node).value.count satisfies number
// @ts-expect-error: the state is not `any`.
useConflux(node).value.count satisfies string
declare const first: FirstView<State>
useConflux<State, typeof methods>(withFirstView(plain, first)).value.count satisfies number
useView(node, (state) => state.count satisfies number)

// A test that calls the app's own `seed`.
const hooks = { seed: async ({ room }) => [room] } satisfies Partial<RoomOptions<string[]>>
;(await hooks.seed({ room: 'a', signal: AbortSignal.timeout(1_000) })) satisfies string[]

const hide = (sealer: Sealer) => sealer.seal('ace', 'hand')
const sealing = {
  seed: (context) => [hide(context), context.unseal<string>(context.room, 'hand')],
} satisfies Partial<RoomOptions<string[]>>
declare const context: HookContext & Sealer
sealing.seed(context) satisfies string[]
type Context = Parameters<NonNullable<RoomOptions<string[]>['seed']>>[0]
export const annotated = {
  seed: (given: Context) => [hide(given), given.room],
} satisfies Partial<RoomOptions<string[]>>
await createServer({
  methods,
  reduce,
  allowBackend: true,
  seed: ({ seal }: HookContext & Sealer) => ({ count: seal(1, 'count').length }),
})
await createServer({
  methods,
  reduce,
  allowBackend: true,
  // @ts-expect-error: `seal` is not `any`.
  seed: ({ seal }) => ({ count: seal(1).length }),
})

cursors(document.body, { of: plain })
// @ts-expect-error: not an element.
avatars('body', { of: plain })

// A document's server that keeps its settings in a `ServiceOptions`.
const shared = createShared<State>({ room: 'board', initial: { count: 0 } })
declare const settings: ServiceOptions<State, any>
serveRooms<State>({ ...settings, shared })
serveRooms({ ...settings, shared, validate: (_change, { count }) => count < 10 })
serveRooms({ ...settings, methods, reduce })
serveRooms({
  ...settings,
  shared,
  onOpen({ document, node }) {
    document.getState().count satisfies number
    node.getState().doc satisfies object
    // @ts-expect-error: the node has the stored form.
    node.getState().count
  },
})
// @ts-expect-error: another state.
serveRooms<{ title: string }>({ ...settings, shared: { initial: { title: '' } } })
