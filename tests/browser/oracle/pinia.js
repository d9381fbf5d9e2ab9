// An ordinary Pinia store, which is attached to the document.
import * as binding from 'conflux-wasm/vue'
import { createPinia, defineStore } from 'pinia'
import * as vue from 'vue'
import { initial, mutations } from './data.js'

export const mount = (target, { board, log, random }) => {
  const getters = { left: ({ todos }) => todos.filter((it) => !it.done) }
  const store = defineStore('app', { state: initial, getters })(createPinia())
  const detach = board.attach('store', binding.fromPinia(store), Object.keys(initial()))
  const Row = {
    props: ['todo'],
    setup: ({ todo }) => void vue.onUpdated(() => log('render', 'row', todo.id)),
    template: '<li><input type="checkbox" v-model="todo.done"> {{ todo }}</li>',
  }
  const app = vue.createApp({
    components: { Row },
    setup() {
      const ui = vue.reactive({ selected: store.todos[0], row: null })
      vue.onUpdated(() => log('render', 'app'))
      vue.watch(store.scores, () => log('reactive object'))
      vue.watch(vue.toRef(store, 'todos'), () => log('replaced'))
      store.$subscribe(({ type }) => log('store', type))
      const actions = {
        ...mutations(store, ui, { random, log }),
        patch: () => store.$patch({ form: { country: { name: `country ${random(9)}` } } }),
      }
      return { store, ui, actions }
    },
    template: `<input v-model="store.title"> <input v-model="store.form.text">
      <button type="button" v-for="(run, name) in actions" @click="run()">{{ name }}</button>
      <ul v-for="todo in store.todos" :key="todo.id"><Row :todo="todo" />
        <button type="button" @click="ui.selected = todo">{{ todo === ui.selected }}</button></ul>
      <p>{{ store.archive.indexOf(ui.selected) }} {{ store.rows.indexOf(ui.row) }} {{ store.rows }}</p>`,
  })
  app.mount(target)
  return {
    key: 'store',
    idle: () => scheduler.yield(),
    unfinished: () => store.left,
    rows: () => store.rows,
    unmount() {
      app.unmount()
      detach()
    },
  }
}
