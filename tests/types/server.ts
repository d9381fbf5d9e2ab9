// The types of schemas, `createServer` and effects.
import { type } from 'arktype'
import conflux, { type Action, type MethodsFor, type ServerMethodsFor } from 'conflux-wasm'
import { runEffects } from 'conflux-wasm/effects'
import { serverOnly, withArgs } from 'conflux-wasm/methods'
import { sharedOptions } from 'conflux-wasm/redux'
import { type ServerOptions, createServer } from 'conflux-wasm/server'
import { type StoredDoc, fromDoc, toDoc, yjsOptions } from 'conflux-wasm/yjs'
import type { Request } from 'express'
import * as v from 'valibot'
import { z } from 'zod'

type Equal<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
const same = <A, B>(_: Equal<A, B>) => {}

type State = { outbox: { id: string; text: string }[] }

const methods = {
  zod: withArgs([z.string().transform(Number), z.boolean().optional()], function (count, flag) {
    same<[typeof count, typeof flag], [number, boolean | undefined]>(true)
    same<[typeof this.room, typeof this.performer.claims.sub], [string, string]>(true)
    same<ReturnType<typeof this.getState>, State>(true)
    return { type: 'ZOD', count }
  }),
  valibot: withArgs([v.object({ title: v.string() })], ({ title }) => ({ type: 'VALIBOT', title })),
  arktype: withArgs([type('number[]')], (list) =>
    list[0] ? { type: 'ARKTYPE', list } : new Error(),
  ),
  sent: serverOnly(
    withArgs([z.string()], function (id) {
      same<ReturnType<typeof this.getState>, State>(true)
      return { type: 'SENT', id }
    }),
  ),
} satisfies ServerMethodsFor<State>
same<Action<typeof methods>['type'], 'ZOD' | 'VALIBOT' | 'ARKTYPE' | 'SENT'>(true)

const reduce = (state: State = { outbox: [] }, _: Action<typeof methods> | null) => state
const node = conflux({ channel: { room: 'board' }, methods, reduce })
node.perform('zod', ['1']).then((action) => action?.count.toFixed())
node.perform('zod', ['1', true])
node.perform('valibot', [{ title: 'milk' }])
node.perform('arktype', [[1]])
// @ts-expect-error: `perform` takes the schema's input.
node.perform('zod', [1])
// @ts-expect-error: the first argument is required.
node.perform('zod', [])
// @ts-expect-error: a title is a string.
node.perform('valibot', [{ title: 1 }])
// @ts-expect-error: these are numbers.
node.perform('arktype', [['1']])

export const inTabs = {
  add: withArgs([z.string()], function (text) {
    same<typeof this.room, string | null>(true)
    return this.getProvisionalState().includes(text) ? null : { type: 'ADD', text }
  }),
} satisfies MethodsFor<string[]>

runEffects(node, { outbox: (state) => state.outbox, run: ({ text }) => text.length, done: 'sent' })
// @ts-expect-error: this method takes no id.
runEffects(node, { outbox: (state) => state.outbox, run() {}, done: 'valibot' })

createServer({
  methods: {
    plain(text: string) {
      return { type: 'PLAIN', text: text + this.performer.claims.sub.length + this.room.length }
    },
    checked: withArgs([z.string()], function (text) {
      return { type: 'CHECKED', text: text + this.performer.claims.sub.length + this.room.length }
    }),
  },
  reduce: (state: string[] = [], action) => (action?.type === 'CHECKED' ? [action.text] : state),
  authorize: (request: Request) => ({ sub: request.get('user'), role: 'write' }),
  mirror: ({ state }) => same<typeof state, string[]>(true),
})
// @ts-expect-error: users cannot judge.
createServer({ methods, reduce, authorize: () => ({ sub: 'ann', role: 'judge' }) })
createServer({ rooms: { lobby: { methods, reduce } }, authorize: () => null })

const options = {
  methods,
  reduce,
  authorize: (request, room, devUser) => ({
    sub: request.headers.cookie ?? devUser,
    role: room ? 'read' : null,
  }),
  onOpen: ({ node }) => node.perform('sent', ['id']),
} satisfies ServerOptions<State, typeof methods>
createServer(options)

createServer({ ...sharedOptions({ sync: ['notes'] }), authorize: () => null })
const storeOptions = {
  ...sharedOptions<{ cards: string[] }>({ sync: ['cards'] }),
  authorize: () => null,
} satisfies ServerOptions
createServer(storeOptions)

createServer({ ...yjsOptions(), authorize: () => null })
const docOptions = {
  ...yjsOptions(),
  authorize: () => null,
  seed: () => fromDoc(toDoc('')),
  mirror: ({ state }) => toDoc(state).getText('code'),
} satisfies ServerOptions<StoredDoc>
createServer(docOptions)

const mailer = conflux({
  channel: { room: 'mails' },
  methods: { mailed: (id: string, note: string | undefined) => ({ id, note }) },
  reduce: (state: State = { outbox: [] }) => state,
})
runEffects(mailer, { outbox: (state) => state.outbox, run() {}, done: 'mailed' })
