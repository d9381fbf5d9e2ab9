// A rendered list of todos, in a framework's own state or in a document.
import { createShared } from 'conflux-wasm/shared'
import { fromPinia, useShared } from 'conflux-wasm/vue'
import { createPinia, defineStore } from 'pinia'
import { mount } from 'svelte'
import { createApp, h, ref } from 'vue'
import List from './List.svelte'

const showInVue = (list) => {
  const row = ({ id, text, done }) => h('li', { key: id, class: { done } }, text)
  createApp({ render: () => list().map(row) }).mount(document.body)
  return list
}

/** Each mounts the list, and returns a function that reads it. */
const APPS = {
  Vue(board, items) {
    const todos = board ? useShared(board, 'todos') : ref(items)
    return showInVue(() => todos.value)
  },
  Svelte(board, items) {
    const { todos } = mount(List, { target: document.body, props: { board, items } })
    return () => todos.current
  },
  Pinia(board, items) {
    const store = defineStore('app', { state: () => ({ todos: items }) })(createPinia())
    board?.attach('app', fromPinia(store), ['todos'])
    return showInVue(() => store.todos)
  },
}

const HANDLERS = {
  tick(todos) {
    for (const todo of todos) todo.done = !todo.done
  },
  splice(todos) {
    for (let i = 0; i < 5; i++) todos.splice(1, 1)
  },
}

const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)))

/** Returns the ms until the handler has returned and until the next paint, for each turn. */
export const measure = async ({ app, handler, length, isShared, turns }) => {
  const items = Array.from({ length }, (_, id) => ({ id, text: `Task ${id}`, done: false }))
  const board = isShared ? createShared({ name: 'todos', initial: { todos: [] } }) : undefined
  await board?.ready()
  if (app !== 'Pinia') board?.set('todos', items)
  const read = APPS[app](board, items)
  const times = []
  for (let turn = 0; turn < turns; turn++) {
    await board?.settled()
    await painted()
    const start = performance.now()
    HANDLERS[handler](read())
    board?.get()
    const returned = performance.now() - start
    await painted()
    times.push({ returned, painted: performance.now() - start })
  }
  return times
}
