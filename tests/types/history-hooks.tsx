// Every hook takes a history, and a prop that is a document or a history.
import type { History } from 'conflux-wasm/history'
import * as react from 'conflux-wasm/react'
import type { Shared } from 'conflux-wasm/shared'
import * as solid from 'conflux-wasm/solid'
import * as svelte from 'conflux-wasm/svelte'
import * as vue from 'conflux-wasm/vue'
import { h } from 'vue'

type State = { title: string; cards: { id: string }[] }
declare const past: History<State>
declare const either: Shared<State> | History<State>
const first = { index: 1, version: 1, state: { title: '', cards: [] } }
const titleOf = ({ title }: State) => title

react.useShared(either, 'title')[0] satisfies string
react.useSharedIds(either, 'cards') satisfies readonly string[]
react.useSharedItem(either, 'cards', 'a')[0]?.id satisfies string | undefined
react.useConflux(either).title satisfies string
react.useProvisional(either, titleOf) satisfies string
react.useStatus(either).user satisfies string | null
react.useStatus(past).phase satisfies string
react.useUndo(either).canUndo satisfies boolean
react.usePending(either) satisfies number
react.usePresence(either).length
react.useView(either, ({ title }) => title satisfies string)
react.useDocument(() => either).get().title satisfies string
react.useNode(() => past)?.moment
react.useShared(react.withFirstView(either, first), 'title')
react.withFirstView(past, first).getState().title satisfies string
export const widgets = [<react.Avatars of={either} />, <react.Cursors of={either} />]

vue.useShared(either, 'title').value satisfies string
vue.useConflux(either).value.title satisfies string
vue.useProvisional(either, titleOf).value satisfies string
vue.useStatus(either).value.user satisfies string | null
vue.useStatus(past).value.phase satisfies string
vue.useUndo(either).value.canUndo satisfies boolean
vue.usePending(either).value satisfies number
vue.usePresence(either).value.length
vue.useView(either, ({ title }) => title satisfies string)
vue.useDocument(() => either).value.get().title satisfies string
vue.useNode(() => past).value?.moment
vue.useShared(vue.withFirstView(either, first), 'title')
vue.withFirstView(past, first).getState().title satisfies string
h(vue.Avatars, { of: either })
h(vue.Cursors, { of: either })

svelte.useShared(either, 'title').current satisfies string
svelte.useConflux(either).current.title satisfies string
svelte.useProvisional(either, titleOf).current satisfies string
svelte.useStatus(either).current.user satisfies string | null
svelte.useStatus(past).current.phase satisfies string
svelte.useUndo(either).current.canUndo satisfies boolean
svelte.usePending(either).current satisfies number
svelte.usePresence(either).current.length
svelte.useView(either, ({ title }) => title satisfies string)
svelte.useDocument(() => either).current.get().title satisfies string
svelte.useNode(() => past).current?.moment
svelte.useShared(svelte.withFirstView(either, first), 'title')
svelte.withFirstView(past, first).getState().title satisfies string
svelte.avatars(document.body, { of: either })
svelte.cursors(document.body, { of: either })

solid.useShared(either, 'title')[0]() satisfies string
solid.useSharedIds(either, 'cards')() satisfies readonly string[]
solid.useSharedItem(either, 'cards', 'a')[0]()?.id satisfies string | undefined
solid.useConflux(either)().title satisfies string
solid.useProvisional(either, titleOf)() satisfies string
solid.useStatus(either)().user satisfies string | null
solid.useStatus(past)().phase satisfies string
solid.useUndo(either)().canUndo satisfies boolean
solid.usePending(either)() satisfies number
solid.usePresence(either)().length
solid.useView(either, ({ title }) => title satisfies string)
solid
  .useDocument(() => either)()
  .get().title satisfies string
solid.useNode(() => past)()?.moment
solid.useShared(solid.withFirstView(either, first), 'title')
solid.withFirstView(past, first).getState().title satisfies string
solid.avatars(() => ({ of: either }))
solid.cursors(() => ({ of: either }))
