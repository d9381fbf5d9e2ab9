// What the types of sealed values and private views must infer, and what they must refuse.
import conflux, { type Viewer } from 'conflux-wasm'
import * as react from 'conflux-wasm/react'
import { createServer } from 'conflux-wasm/server'
import * as solid from 'conflux-wasm/solid'
import * as svelte from 'conflux-wasm/svelte'
import { watchView } from 'conflux-wasm/view'
import * as vue from 'conflux-wasm/vue'

type Equal<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
const same = <A, B>(_: Equal<A, B>) => {}

type State = { hand: string }
const reduce = (state: State = { hand: '' }): State => state

const server = await createServer({
  methods: {
    deal(cards: string[]) {
      // @ts-expect-error a value needs a place
      this.seal(cards)
      return { type: 'DEAL', hand: this.seal(cards, 'hand') }
    },
  },
  reduce,
  authorize: () => null,
  sealKeys: ['a', 'b'],
  seed: ({ seal }) => ({ hand: seal([], 'hand') }),
  onOpen: ({ node }) => node.unseal<string[]>(node.getState().hand, 'hand').length,
  view(state, user, { unseal }) {
    same<[typeof state, typeof user], [State, Viewer]>(true)
    return unseal(state.hand, 'hand')
  },
})
const first = await server.read('r', { as: { sub: 7 } })

const node = conflux({
  channel: { name: 'memory', room: 'r' },
  methods: {},
  reduce,
  view: (state) => state.hand.length,
})
const hand: string[] | undefined = react.useView(react.withFirstView(node, first), (state) => {
  same<typeof state, State>(true)
  return state.hand
})
watchView(
  node,
  (state, { sub }) => state.hand + sub,
  (cards?: string[]) => cards ?? hand,
)
react.useView(node)

const select = (state: State) => state.hand
const shown = [
  vue.useView<number>(() => node, select).value,
  svelte.useView<number>(() => node, select).current,
  solid.useView<number>(() => node, select)(),
]
same<typeof shown, (number | undefined)[]>(true)
