// The page of first-view-edits.test.mjs. `seen` has all that it has shown.
import { createShared } from '/conflux-wasm/shared.js'
import * as react from 'conflux-wasm/react'
import * as solid from 'conflux-wasm/solid'
import { bindText } from 'conflux-wasm/text'
import * as vue from 'conflux-wasm/vue'
import { StrictMode, createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { render } from 'solid-js/web'
import { mount as mountSvelte } from 'svelte'
import { createApp, h } from 'vue'
import Todos from './Todos.svelte'

const describe = (todos) => todos.map(({ id, done }) => id + (done ? '!' : '')).join()
const tickLast = (todos) => todos.with(-1, { ...todos.at(-1), done: true })
/** For each framework, a function that ticks the last item. */
const clicks = {}

const MOUNT = {
  react(target, board, first) {
    const List = () => {
      const [todos, setTodos] = react.useShared(react.withFirstView(board, first), 'todos')
      clicks.react = () => setTodos(tickLast(todos))
      return describe(todos)
    }
    createRoot(target).render(createElement(StrictMode, null, createElement(List)))
  },
  vue(target, board, first) {
    const setup = () => {
      const todos = vue.useShared(vue.withFirstView(board, first), 'todos')
      clicks.vue = () => (todos.value.at(-1).done = true)
      return () => h('p', describe(todos.value))
    }
    createApp({ setup }).mount(target)
  },
  svelte: (target, board, first) =>
    mountSvelte(Todos, { target, props: { board, first, describe, clicks } }),
  solid: (target, board, first) =>
    render(() => {
      const [todos, setTodos] = solid.useShared(solid.withFirstView(board, first), 'todos')
      clicks.solid = () => setTodos(tickLast(todos()))
      return () => describe(todos())
    }, target),
}

const [seen, rejected] = [[], []]
new MutationObserver(() => {
  const text = document.body.textContent
  if (text !== (seen.at(-1) ?? '')) seen.push(text)
}).observe(document.body, { subtree: true, childList: true, characterData: true })

const open = (options) => {
  const onRejected = ({ code }) => rejected.push(code)
  globalThis.board = createShared({ room: 'board', offline: true, onRejected, ...options })
}
const mount = (framework, first) => MOUNT[framework](document.body, globalThis.board, first)
const { withFirstView } = react
Object.assign(globalThis, {
  openBoard: open,
  mount,
  clicks,
  tickLast,
  seen,
  rejected,
  withFirstView,
  bindText,
})
