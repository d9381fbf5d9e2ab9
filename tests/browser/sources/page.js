// The page of document-sources.test.mjs: `mount` shows a document with each framework's hooks.
import { createShared } from '/conflux-wasm/shared.js'
import * as react from 'conflux-wasm/react'
import * as solid from 'conflux-wasm/solid'
import * as vue from 'conflux-wasm/vue'
import { StrictMode, createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { render } from 'solid-js/web'
import { mount as mountSvelte } from 'svelte'
import { createApp, h } from 'vue'
import Board from './Board.svelte'

const titleOf = ({ title }) => title
const describe = (values) => values.map((it) => it ?? '-').join(' ')
const useAll = (hooks, board) => [
  hooks.useProvisional(board, titleOf),
  hooks.useConflux(board, titleOf),
  hooks.useView(board, titleOf),
  hooks.usePresence(board, (all) => all[0]?.value.editing),
]

const MOUNT = {
  react(target, board, source) {
    const Text = () => describe([react.useShared(source, 'title')[0], ...useAll(react, board)])
    createRoot(target).render(createElement(StrictMode, null, createElement(Text)))
  },
  vue(target, board, source) {
    const setup = () => {
      const refs = [vue.useShared(source, 'title'), ...useAll(vue, board)]
      return () => h('p', describe(refs.map((it) => it.value)))
    }
    createApp({ setup }).mount(target)
  },
  svelte: (target, board, source) =>
    mountSvelte(Board, { target, props: { board, source, describe } }),
  solid: (target, board, source) =>
    render(() => {
      const accessors = [solid.useShared(source, 'title')[0], ...useAll(solid, board)]
      return () => describe(accessors.map((it) => it()))
    }, target),
}

/** `useShared` shows `source`, and the other hooks `board`. */
const mount = (board, source = board) => {
  document.body.replaceChildren()
  for (const start of Object.values(MOUNT))
    start(document.body.appendChild(document.createElement('section')), board, source)
}
const shown = () => [...document.querySelectorAll('section')].map((it) => it.textContent)
Object.assign(globalThis, { createShared, mount, shown })
