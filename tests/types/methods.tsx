// A document's methods are typed from `initial`, and everything that takes a node takes a document.
import { connectServer } from 'conflux-wasm/backend'
import { devtools } from 'conflux-wasm/devtools'
import { runEffects } from 'conflux-wasm/effects'
import { openFiles } from 'conflux-wasm/files'
import { openHistory, recordHistory, timeline } from 'conflux-wasm/history'
import { serverOnly, withArgs } from 'conflux-wasm/methods'
import * as react from 'conflux-wasm/react'
import { type ServerConfig, type SharedServerOptions, createServer } from 'conflux-wasm/server'
import {
  type DocumentMethods,
  type DocumentRules,
  type Shared,
  createShared,
} from 'conflux-wasm/shared'
import * as solid from 'conflux-wasm/solid'
import * as svelte from 'conflux-wasm/svelte'
import { watchView } from 'conflux-wasm/view'
import * as vue from 'conflux-wasm/vue'
import { z } from 'zod'

type Vote = { id: string; user: string; card: string }
type State = { title: string; votes: Vote[]; phase: 'open' | 'closed'; log: { kind: 'a' | 'b' }[] }
const initial: State = { title: '', votes: [], phase: 'open', log: [] }

const board = createShared({
  room: 'retro',
  initial,
  methodsOnly: ['votes'],
  methods: {
    vote(id: string, card: string) {
      const { votes } = this.getProvisionalState()
      // @ts-expect-error: the state is not `any`.
      this.getState().title satisfies number
      const { user } = this.performer
      if (votes.length >= 3) return new Error('You have three votes')
      return { votes: [...votes, { id, user, card }] }
    },
    close: () => ({ phase: 'closed', log: [{ kind: 'a' }] }),
    rename: withArgs([z.string()], function (title) {
      return { title: title + this.performer.user }
    }),
    ask(_question: string) {},
  },
  validate(_change, _state, { user }) {
    // @ts-expect-error
    user satisfies number
    return user.startsWith('a')
  },
  onUnshared: ({ data }) => data.title?.length,
})
;(await board.perform('vote', ['a', 'b']))?.method satisfies string | undefined
board.perform('close')
board.perform('rename', ['Plan'], { latest: 'title' })
// @ts-expect-error
board.perform('vote', ['a'])
// @ts-expect-error
board.perform('rename', [1])
// @ts-expect-error
board.perform('vot', ['a', 'b'])
// @ts-expect-error: it resolves with the change, and not with the keys.
;(await board.perform('close'))?.phase
// @ts-expect-error
createShared({ name: 'a', initial, methods: { wrong: () => ({ title: 1 }) } })
// @ts-expect-error
createShared({ name: 'a', initial, reduce: () => initial })
createShared({
  name: 'inline',
  initial: { likes: 0 },
  methods: {
    like() {
      return { likes: this.getProvisionalState().likes + 1 }
    },
  },
}).perform('like')
createShared<State>({
  name: 'explicit',
  initial,
  methods: { close: () => ({ phase: 'closed' }) },
}).perform('close')
board satisfies Shared<State>
board.getState().votes satisfies Vote[]
;(await board.load({ title: '' })) satisfies boolean
board.status().access satisfies 'read' | 'write' | 'denied' | null

const wrapped = {
  initial,
  methods: {
    rename: withArgs([z.string()], function (title) {
      // @ts-expect-error: the state is not `any`.
      this.getProvisionalState().title satisfies number
      return { title }
    }),
  },
} satisfies DocumentRules<State>
// @ts-expect-error
createShared({ name: 'wrapped', ...wrapped }).perform('rename', [1])

openFiles(board).uploads()
recordHistory(board)
devtools(board)
runEffects(board, { outbox: ({ votes }) => votes, run: ({ card }) => card, done: 'rename' })
;(await timeline(board).history).getState() satisfies State
watchView(board, ({ title }) => title satisfies string, console.log)
const past = await openHistory(board)
react.useShared(Math.random() ? board : past, 'title')[0] satisfies string
vue.useShared(past, 'title').value satisfies string
svelte.useShared(() => past, 'title').current satisfies string
solid.useShared(past, 'title')[0]() satisfies string
react.useConflux(board, ({ title }) => title) satisfies string
vue.useProvisional(board).value.title satisfies string
svelte.useConflux(board).current.title satisfies string
solid.useView(board, ({ title }) => title satisfies string)
react.useView(board, ({ title }) => title satisfies string)
// @ts-expect-error
react.useDocument(() => board).perform('vote', [])
// @ts-expect-error
react.withFirstView(board, { state: {}, index: 1, version: 1 }).perform('vote', [])

const methods = {
  drop: serverOnly(function (id: string) {
    return { votes: this.getProvisionalState().votes.filter((vote) => vote.id !== id) }
  }),
} satisfies DocumentMethods<State>
const authorize = () => ({ sub: 'ann', role: 'write' as const })
const server = await createServer({
  shared: board,
  methods,
  authorize,
  onOpen({ document, node }) {
    document.getState().title satisfies string
    document.perform('vote', ['a', 'b'])
    // @ts-expect-error
    document.perform('drop', [1])
    // @ts-expect-error: it has the stored form.
    node.getState().title
    node.getState().doc.title
    runEffects(document, { outbox: ({ votes }) => votes, run: ({ card }) => card, done: 'drop' })
    // @ts-expect-error
    runEffects(document, { outbox: ({ votes }) => votes, run() {}, done: 'dropp' })
    openHistory(document)
  },
})
;(await server.perform('retro', 'drop', ['a']))?.method
// @ts-expect-error
server.perform('retro', 'vote', ['a'])
// @ts-expect-error
server.perform('retro', 'set')
const inline = await createServer({
  shared: board,
  authorize,
  methods: {
    reset(title: string) {
      // @ts-expect-error
      this.getProvisionalState().title satisfies number
      return { title: title + this.performer.user }
    },
  },
})
// @ts-expect-error
inline.perform('retro', 'reset', [1])
const options = {
  shared: board,
  methods,
  authorize,
  onOpen: ({ document }) => document.perform('drop', [document.getState().title]),
} satisfies SharedServerOptions<State, typeof methods>
createServer(options)
createServer({ shared: board, methods, authorize } satisfies ServerConfig<State, typeof methods>)
createServer({
  authorize,
  rooms: { 'retro-*': { shared: wrapped, methods }, lobby: { shared: {} } },
} satisfies ServerConfig)
const backend = connectServer<State, typeof methods>({ url: '', key: '', shared: board })
;(await backend.perform('retro', 'drop', ['a']))?.method
