// Each kind of store, as `{ get, set, subscribe }` for one text. `options` connect it to a cluster.
import { configureStore } from '@reduxjs/toolkit'
import { confluxEnhancer } from 'conflux-wasm/redux'
import { createShared } from 'conflux-wasm/shared'
import { fromWritables } from 'conflux-wasm/svelte'
import { fromPinia } from 'conflux-wasm/vue'
import { shared } from 'conflux-wasm/zustand'
import { atom, createStore } from 'jotai'
import { createPinia, defineStore } from 'pinia'
import { get, writable } from 'svelte/store'
import { watch } from 'vue'
import { create } from 'zustand'

const merge = { 'note.*': { kind: 'text' } }

const openDocument = ({ cluster, ...options }, initial) => {
  const board = createShared({ name: cluster, initial, ...options })
  const connection = async () => (await board.ready(), board.node)
  return { board, connection, undo: board.undo, close: board.close }
}

const attach = (options, store) => {
  const opened = openDocument({ merge, ...options })
  opened.board.attach('note', store, ['text'])
  return opened
}

const controlsOf = (controls) => ({
  connection: async () => (await controls.node.ready, controls.node),
  close: () => controls.disconnect(),
})

export const stores = {
  document(options, text) {
    const rules = { text: { kind: 'text' }, copy: { kind: 'text' }, 'cell.text': { kind: 'text' } }
    const validate = (_, __, ___, next) => !next.text.endsWith('#')
    const all = { merge: rules, validate, onRejected() {}, ...options }
    const opened = openDocument(all, { text, copy: 'Other' })
    const { board } = opened
    return {
      ...opened,
      get: () => board.get().text,
      set: (text) => board.set({ text }),
      subscribe: board.subscribe,
    }
  },

  Jotai(options, text) {
    const [store, textAtom] = [createStore(), atom(text)]
    const access = {
      get: () => store.get(textAtom),
      set: (text) => store.set(textAtom, text),
      subscribe: (listener) => store.sub(textAtom, listener),
    }
    const opened = attach(options, {
      getState: () => ({ text: access.get() }),
      setState: ({ text }) => access.set(text),
      subscribe: access.subscribe,
    })
    return { ...opened, ...access, store, textAtom }
  },

  Pinia(options, text) {
    const store = defineStore('note', { state: () => ({ text }) })(createPinia())
    return {
      ...attach(options, fromPinia(store)),
      store,
      get: () => store.text,
      set: (text) => (store.text = text),
      subscribe: (listener) => watch(() => store.text, listener),
    }
  },

  'a Svelte store'(options, text) {
    const store = writable(text)
    const { set, subscribe } = store
    const opened = attach(options, fromWritables({ text: store }))
    return { ...opened, store, get: () => get(store), set, subscribe }
  },

  'a store that notifies late'(options, text) {
    const listeners = new Set()
    const set = (value) => {
      text = value
      setTimeout(() => listeners.forEach((listener) => listener()))
    }
    const subscribe = (listener) => (listeners.add(listener), () => listeners.delete(listener))
    const store = { getState: () => ({ text }), setState: ({ text }) => set(text), subscribe }
    return { ...attach(options, store), get: () => text, set, subscribe }
  },

  Redux({ conflux, ...options }, text) {
    const note = (state = { text }, { type, text: next }) =>
      type === 'typed' ? { text: next } : state
    const enhancer = confluxEnhancer(conflux, { sync: ['note'], merge, ...options })
    const store = configureStore({
      reducer: { note },
      enhancers: (defaults) => defaults().concat(enhancer),
    })
    return {
      ...controlsOf(store),
      store,
      get: () => store.getState().note.text,
      set: (text) => store.dispatch({ type: 'typed', text }),
      subscribe: store.subscribe,
    }
  },

  Zustand(options, text) {
    const store = create(shared(() => ({ note: { text } }), { sync: ['note'], merge, ...options }))
    return {
      ...controlsOf(store.conflux),
      store,
      get: () => store.getState().note.text,
      set: (text) => store.setState({ note: { text } }),
      subscribe: store.subscribe,
    }
  },
}
