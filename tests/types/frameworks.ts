// What the types of the bindings for Vue, Svelte and Solid must infer, and what they must refuse.
import conflux, { type Present, type Status } from 'conflux-wasm'
import * as solid from 'conflux-wasm/solid'
import * as svelte from 'conflux-wasm/svelte'
import * as vue from 'conflux-wasm/vue'

type Equal<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
const same = <A, B>(_: Equal<A, B>) => {}

const make = () =>
  conflux({
    channel: { name: 'broadcast' },
    cluster: 'a',
    optimistic: true,
    methods: { append: (word: string) => word },
    reduce: (state: string[] | undefined, action): string[] =>
      action === null ? [] : [...(state ?? []), action],
  })
const node = make()
void node.perform('append', ['x'], { optimistic: false, timeout: 100 })
// @ts-expect-error there is no such option
void node.perform('append', ['x'], { optimist: false })

const words = vue.useConflux(node)
same<(typeof words)['value'], string[]>(true)
const own = vue.useNode(make, () => words.value)
const length = vue.useProvisional(own, (state) => state.length)
same<(typeof length)['value'], number | undefined>(true)
same<ReturnType<typeof vue.useStatus>['value'], Status | undefined>(true)
// @ts-expect-error the state is a list
vue.useConflux(node, (state) => state.zooby)

const now = solid.useConflux(node)
same<ReturnType<typeof now>, string[]>(true)
const first = solid.useProvisional(solid.useNode(make), (state) => state[0])
same<ReturnType<typeof first>, string | undefined>(true)
const people = solid.usePresence<string>(node)
same<ReturnType<typeof people>, readonly Present<string>[]>(true)

const current = svelte.useConflux(node)
same<(typeof current)['current'], string[]>(true)
const mine = svelte.useNode(make)
const size = svelte.useConflux(
  () => mine.current,
  (state) => state.length,
)
same<(typeof size)['current'], number | undefined>(true)

const names = svelte.usePresence(node, (everybody) => everybody.map(({ id }) => id))
same<(typeof names)['current'], string[]>(true)
const count = solid.usePresence(solid.useNode(make), (everybody) => everybody.length)
same<ReturnType<typeof count>, number | undefined>(true)
same<ReturnType<typeof vue.usePending>['value'], number>(true)
