// A `<textarea>` in each framework. Each view mounts into `target`, and shows a store of stores.js.
import * as confluxReact from 'conflux-wasm/react'
import * as confluxSolid from 'conflux-wasm/solid'
import * as confluxVue from 'conflux-wasm/vue'
import { useAtom } from 'jotai'
import { useEffect, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { Provider, useSelector } from 'react-redux'
import { createSignal } from 'solid-js'
import h from 'solid-js/h'
import { render } from 'solid-js/web'
import { mount } from 'svelte'
import { writable } from 'svelte/store'
import { computed, createApp, ref, toRef } from 'vue'
import Note from './Note.svelte'

const inReact = (target, useText, wrap = (field) => field) => {
  const Field = () => {
    const [text, setText] = useText()
    return <textarea value={text} onChange={(event) => setText(event.target.value)} />
  }
  createRoot(target).render(wrap(<Field />))
}

const inVue = (target, useText) =>
  createApp({ setup: () => ({ text: useText() }), template: '<textarea v-model="text" />' }).mount(
    target,
  )

const inSolid = (target, useText) =>
  render(() => {
    const [text, setText] = useText()
    return h('textarea', { value: text, onInput: (event) => setText(event.target.value) })()
  }, target)

/** These work with any store. They render the user's input at once, and other changes when told. */
export const views = {
  React: (target, { get, set, subscribe }) =>
    inReact(target, () => {
      const [text, show] = useState(get)
      useEffect(() => subscribe(() => show(get())), [])
      return [text, (value) => (show(value), set(value))]
    }),

  Vue(target, { get, set, subscribe }) {
    const text = ref(get())
    subscribe(() => (text.value = get()))
    inVue(target, () => computed({ get: () => text.value, set: (it) => set((text.value = it)) }))
  },

  Svelte(target, { get, set, subscribe }) {
    const text = writable(get())
    subscribe(() => text.set(get()))
    const store = { ...text, set: (value) => (text.set(value), set(value)) }
    mount(Note, { target, props: { store } })
  },

  Solid(target, { get, set, subscribe }) {
    const [text, show] = createSignal(get())
    subscribe(() => show(get()))
    inSolid(target, () => [text, (value) => set(show(value))])
  },

  'plain DOM'(target, { get, set, subscribe }) {
    const field = target.appendChild(document.createElement('textarea'))
    field.value = get()
    field.oninput = () => set(field.value)
    subscribe(() => field.value !== get() && (field.value = get()))
  },
}

/** Each store with its own hook or binding, by framework and store. */
export const ownViews = {
  React: {
    document: (target, { board }) => inReact(target, () => confluxReact.useShared(board, 'text')),
    Jotai: (target, { store, textAtom }) => inReact(target, () => useAtom(textAtom, { store })),
    Redux: (target, { store, set }) =>
      inReact(
        target,
        () => [useSelector(({ note }) => note.text), set],
        (field) => <Provider store={store}>{field}</Provider>,
      ),
    Zustand: (target, { store: useStore, set }) =>
      inReact(target, () => [useStore(({ note }) => note.text), set]),
  },
  Vue: {
    document: (target, { board }) => inVue(target, () => confluxVue.useShared(board, 'text')),
    Pinia: (target, { store }) => inVue(target, () => toRef(store, 'text')),
  },
  Svelte: {
    document: (target, { board }) => mount(Note, { target, props: { board } }),
    'a Svelte store': (target, { store }) => mount(Note, { target, props: { store } }),
  },
  Solid: {
    document: (target, { board }) => inSolid(target, () => confluxSolid.useShared(board, 'text')),
  },
}
