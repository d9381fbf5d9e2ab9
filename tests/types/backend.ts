// The typed client, and the first view.
import conflux, { type FirstView } from 'conflux-wasm'
import { connectServer, deleteRoom } from 'conflux-wasm/backend'
import { useConflux, useNode, useShared, withFirstView } from 'conflux-wasm/react'
import {
  type Server,
  type ServerConfig,
  type ServerOptions,
  createServer,
  revokeAccess,
} from 'conflux-wasm/server'
import { createShared } from 'conflux-wasm/shared'
import * as vue from 'conflux-wasm/vue'

const methods = { add: (n: number) => ({ n }), reset: () => ({ n: 0 }) }
const reduce = (sum: number = 0, action: { n: number } | null) => sum + (action?.n ?? 0)

const server = await createServer({
  methods,
  reduce,
  allowBackend: true,
  idleTimeout: '1m',
  onPerform: ({ user, error }) => [user.length, error?.code],
  onError: ({ method }) => method?.length,
})
server satisfies Server
// @ts-expect-error: nobody could get a token.
await createServer({ methods, reduce })

await createServer({ methods, reduce, allowBackend: true, debounce: '1s' } satisfies ServerConfig<
  number,
  typeof methods
>)
declare const released: ServerOptions
;[released.debounce, released.waitForData] satisfies (number | undefined)[]

const remote = connectServer<number, typeof methods>({ url: '', key: undefined })
for (const rooms of [server, remote]) {
  ;(await rooms.perform('r', 'add', [1], { as: { sub: 1 } }))?.n satisfies number | undefined
  await rooms.perform('r', 'reset')
  // @ts-expect-error: a wrong argument.
  await rooms.perform('r', 'add', ['1'])
  // @ts-expect-error: not a user's role.
  await rooms.token('r', { sub: 1, role: 'judge' })
  ;(await deleteRoom(rooms, 'r', { timeout: 1_000 })) satisfies void
  ;(await revokeAccess(rooms, 'r', 1)) satisfies void
  // @ts-expect-error: the user is missing.
  await revokeAccess(rooms, 'r')
}
// @ts-expect-error: no such method.
await server.perform('r', 'remove')
// @ts-expect-error: the state is a number.
;(await server.read('r')).state satisfies string
declare const props: Awaited<ReturnType<typeof server.read>>
props satisfies FirstView<number>
// @ts-expect-error: it is not `any`.
props satisfies FirstView<string>

const first = await remote.read('r')
const node = useNode(() => conflux({ channel: { room: 'r' }, methods, reduce }))
useConflux(withFirstView(node, first)) satisfies number
vue.useProvisional(() => vue.withFirstView(node, first)).value satisfies number

const shared = createShared({ room: 'r', initial: { title: '' } })
const document = await connectServer({ url: '', key: '', shared }).read('r')
useShared(withFirstView(shared, document), 'title')[0] satisfies string
