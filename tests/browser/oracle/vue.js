import { useShared } from 'conflux-wasm/vue'
import { createPinia, defineStore, mapState } from 'pinia'
import * as vue from 'vue'
import { renderToString } from 'vue/server-renderer'
import { LETTERS, SIZES, initial, mutations } from './data.js'

const { computed, reactive, ref, watch, watchEffect } = vue

const createApp = ({ board, log, random }) => {
  const native = vue.toRefs(reactive(initial()))
  const use = (key) => (board ? useShared(board, key) : native[key])
  const rendered = (...what) => vue.onUpdated(() => log('render', ...what))

  const useTodos = defineStore('todos', () => {
    const todos = use('todos')
    return { todos, form: use('form'), left: computed(() => todos.value.filter((it) => !it.done)) }
  })
  const useTitle = defineStore('title', () => ({ title: use('title') }))

  const Row = {
    props: ['todo'],
    setup({ todo }) {
      const todos = use('todos')
      rendered('row', todo.id)
      return { remove: (it) => todos.value.splice(todos.value.indexOf(it), 1) }
    },
    render: vue.compile(`<li :class="{ done: todo.done }">
      <input type="checkbox" v-model="todo.done"> {{ todo.text }} {{ todo.tags }} {{ todo.at.x }} {{ todo.note }}
      <button type="button" @click="remove(todo)">remove</button></li>`),
  }
  const Field = {
    props: ['modelValue'],
    setup: (props) => ({ model: vue.useModel(props, 'modelValue') }),
    render: vue.compile('<input v-model="model">'),
  }
  const Form = {
    components: { Field },
    setup() {
      const form = use('form')
      rendered('form')
      watch(
        () => form.value.country,
        () => (form.value.city = ''),
        { deep: true },
      )
      watchEffect(() => log('number', form.value.number))
      return { form, LETTERS, SIZES }
    },
    render: vue.compile(`<input v-model.trim="form.text"> <textarea v-model.lazy="form.notes" />
      <input type="number" v-model="form.number"> <input type="range" v-model.number="form.range">
      <input type="date" v-model="form.day"> <input type="checkbox" v-model="form.isChecked">
      <input type="checkbox" v-model="form.toggle" true-value="yes" false-value="no">
      <input v-for="it in LETTERS" type="checkbox" :value="it" v-model="form.checked">
      <input v-for="it in LETTERS" type="radio" :value="it" v-model="form.radio">
      <select v-model="form.option"><option v-for="it in LETTERS">{{ it }}</option></select>
      <select v-model="form.options" multiple><option v-for="it in LETTERS">{{ it }}</option></select>
      <select v-model="form.size"><option v-for="it in SIZES" :value="{ ...it }">{{ it.name }}</option></select>
      <Field v-model="form.country.name" /> <Field v-model="form.city" />`),
  }
  const Summary = {
    inject: ['scores'],
    computed: { ...mapState(useTitle, ['title']), ...mapState(useTodos, ['left']) },
    updated: () => log('render', 'summary'),
    render: vue.compile(
      '<p>{{ title }} {{ left.length }} <i v-for="(n, key) in scores">{{ key }}{{ n }}</i></p>',
    ),
  }
  const Late = vue.defineAsyncComponent(async () => ({
    async setup() {
      const [first] = use('todos').value
      await undefined
      return { first, count: use('count') }
    },
    render: vue.compile('<p><input v-model="first.text"> {{ count }}</p>'),
  }))

  const setup = () => {
    const refs = Object.fromEntries(Object.keys(native).map((key) => [key, use(key)]))
    const { todos, count, scores } = refs
    const ui = reactive({ selected: ref(todos.value[0]), row: null, isAway: false })
    const store = useTodos()
    rendered('app')
    vue.provide('scores', vue.readonly(scores))
    watch(todos, () => log('replaced'))
    watch(todos, (now, old) => log('deep', now === old), { deep: true })
    watch(scores.value, () => log('reactive object'))
    watch(count, (now, old) => log('sync', now, old), { flush: 'sync' })
    watchEffect(() => log('json', JSON.stringify(refs.archive.value)))
    watchEffect(() => log('has b', 'b' in scores.value))
    watchEffect(() => log('length', todos.value.length, vue.isReactive(todos.value)))
    store.$subscribe(({ type }) => log('store', type))
    const actions = {
      ...mutations(reactive(refs), ui, { random, log }),
      patch: () => store.$patch({ form: { country: { name: `country ${random(9)}` } } }),
    }
    return { ...refs, ui, actions }
  }
  const app = vue.createSSRApp({
    components: { Row, Form, Summary, Late },
    setup,
    render: vue.compile(`<div><input v-model="title">
      <button type="button" v-for="(run, name) in actions" @click="run()">{{ name }}</button>
      <ul v-for="todo in todos" :key="todo.id"><Row :todo="todo" />
        <button type="button" @click="ui.selected = todo">{{ todo === ui.selected }}</button></ul>
      <p>{{ archive.indexOf(ui.selected) }} {{ rows.indexOf(ui.row) }} {{ rows }}</p>
      <KeepAlive><Summary v-if="ui.isAway" /><Form v-else /></KeepAlive>
      <Suspense><Late /></Suspense></div>`),
  })
  const pinia = createPinia()
  return { app: app.use(pinia), native, unfinished: () => useTodos(pinia).left }
}

export const mount = async (target, side) => {
  target.innerHTML = await renderToString(createApp(side).app)
  const { app, native, unfinished } = createApp(side)
  app.mount(target)
  return {
    // An async component takes several microtasks.
    idle: () => scheduler.yield(),
    data: () => reactive(native),
    unfinished,
    rows: () => useShared(side.board, 'rows').value,
    unmount: () => app.unmount(),
  }
}
