// Every way to hold state, each as a list of words. This file runs in Node.js and in browsers.
//
// An adapter has:
// - `mount(options, app)`, which returns `node`, `shown()`, `add(word)`, `remove(word)`, `remount()`
//   and `unmount()`, and may return `logout()`, `isStopped()`, `loaded()`, and `source()`, which
//   add-ons get in place of the node.
//   It passes errors to `app.tell`, and
//   gives a new room `app.content` in the way that its docs teach.
// - `read(state)`, the words in a state of a history or a mirror.
// - `server` and `seed(words)` for `serveRooms`, or the reason why it has none.
// - `storesContent: false`, if `app.content` is a default that only pages know.
//
// The judge refuses every word that begins with `bad`.
import { configureStore, createSlice } from '@reduxjs/toolkit'
import * as Y from 'yjs'
import { createStore } from 'zustand/vanilla'

const refusal = (change) => (JSON.stringify(change).includes('bad') ? new Error('refused') : null)
const split = (text) => text.split(' ').filter(Boolean)
const join = (words) => words.map((word) => `${word} `).join('')
const itemsOf = (words) => words.map((id) => ({ id }))
const idsOf = (items) => items.map(({ id }) => id)

/** `lib` has the package's entries, and `createField()`. */
export const createAdapters = (lib) => ({
  reducer: reducer(lib),
  collection: collection(lib),
  text: text(lib),
  'Redux, actions': redux(lib, false),
  'Redux, sync': redux(lib, true),
  'Zustand, actions': zustand(lib, false),
  'Zustand, sync': zustand(lib, true),
  Yjs: yjs(lib),
  createShared: sharedDocument(lib, false),
  'createShared, methods': sharedDocument(lib, true),
})

/** An adapter for a plain node. `bind(node)` returns what differs from the methods `add` and `remove`. */
const plain = ({ conflux, background }, { methods, reduce, seed, read, bind }) => {
  const appOf = (content = []) => ({
    methods,
    reduce: (state = seed(content), action) => (action ? reduce(state, action) : state),
  })
  const mount = (options, { content, tell }) => {
    const open = () => {
      const node = conflux({ ...appOf(content), ...options, optimistic: true })
      node.on('rejected', ({ error }) => tell(error))
      return Object.assign(self, {
        node,
        shown: () => read(node.getProvisionalState()),
        add: (word) => void node.perform('add', [word]),
        remove: (word) => void node.perform('remove', [word]),
        ...bind?.(node),
      })
    }
    const self = {
      unmount: () => (self.unbind?.(), background.closeInBackground(self.node)),
      remount: () => (self.unmount(), open()),
    }
    return open()
  }
  return { mount, read, seed, server: appOf() }
}

const wordMethods = {
  add(word) {
    return (!this.optimistic && refusal(word)) || { add: word }
  },
  remove: (word) => ({ remove: word }),
}

const reducer = (lib) =>
  plain(lib, {
    methods: wordMethods,
    reduce: (words, { add, remove }) =>
      add ? [...words, add] : words.filter((word) => word !== remove),
    seed: (words) => words,
    read: (words) => words,
  })

const collection = ({ collection: { empty, remove, set, setMany, values }, ...lib }) =>
  plain(lib, {
    methods: wordMethods,
    reduce: (words, action) =>
      action.add ? set(words, action.add, action.add) : remove(words, action.remove),
    seed: (words) =>
      setMany(
        empty,
        words.map((word) => [word, word]),
      ),
    read: (words) => [...values(words)],
  })

const text = ({ text: { applyChange, bindText, plainText, transformEdit }, ...lib }) =>
  plain(lib, {
    methods: {
      write(edit) {
        const change = transformEdit(this.getProvisionalState(), edit)
        return (!this.optimistic && refusal(change.steps.map(({ insert }) => insert))) || change
      },
    },
    reduce: applyChange,
    seed: join,
    read: (state) => split(plainText(state)),
    bind(node) {
      const field = lib.createField()
      const input = (from, to, inserted) => {
        field.setSelectionRange(from, to)
        field.dispatchEvent(new Event('beforeinput'))
        field.value = field.value.slice(0, from) + inserted + field.value.slice(to)
        field.setSelectionRange(from + inserted.length, from + inserted.length)
        field.dispatchEvent(new Event('input'))
      }
      return {
        unbind: bindText(field, { node, select: (state) => state, method: 'write', onError() {} }),
        shown: () => split(field.value),
        add: (word) => input(field.value.length, field.value.length, `${word} `),
        remove(word) {
          const at = ` ${field.value}`.indexOf(` ${word} `)
          input(at, at + word.length + 1, '')
        },
      }
    },
  })

const validate = (action, _state, _performer, next) => refusal(next ?? action) ?? true
const SYNC = { sync: ['list.items'], validate }
const storeState = {
  seed: (words) => ({ list: { items: itemsOf(words) } }),
  read: ({ list }) => idsOf(list.items),
}

const redux = (
  { conflux, redux: { actionRejected, confluxEnhancer, sharedOptions } },
  isSynced,
) => {
  const list = createSlice({
    name: 'list',
    initialState: { items: [] },
    reducers: {
      added: ({ items }, { payload: id }) => void items.push({ id }),
      removed: ({ items }, { payload }) => ({ items: items.filter(({ id }) => id !== payload) }),
    },
    extraReducers: (on) =>
      on
        .addCase('loaded', (_, { words }) => ({ items: itemsOf(words) }))
        .addCase('logout', () => ({ items: [] })),
  })
  const sharing = isSynced ? SYNC : { shared: { list: list.reducer }, validate }
  const mount = (options, { content, tell }) => {
    const errors = () => (next) => (action) => {
      if (actionRejected.match(action)) tell(action.payload.error)
      return next(action)
    }
    const all = { ...sharing, load: 'loaded', logout: 'logout', ...options }
    const store = configureStore({
      reducer: { list: list.reducer },
      middleware: () => [errors],
      enhancers: (defaults) => defaults().concat(confluxEnhancer(conflux, all)),
    })
    store.getState()
    if (content) store.dispatch({ type: 'loaded', words: content })
    return {
      get node() {
        return store.node
      },
      shown: () => storeState.read(store.getState()),
      add: (word) => void store.dispatch(list.actions.added(word)),
      remove: (word) => void store.dispatch(list.actions.removed(word)),
      logout: () => void store.dispatch({ type: 'logout' }),
      remount: () => (store.disconnect(), store.connect()),
      unmount: () => store.disconnect(),
    }
  }
  return { mount, ...storeState, server: sharedOptions(sharing) }
}

const zustand = ({ conflux, redux: { sharedOptions }, zustand: { shared } }, isSynced) => {
  const add = ({ list }, id) => ({ list: { items: [...list.items, { id }] } })
  const remove = ({ list }, word) => ({
    list: { items: list.items.filter(({ id }) => id !== word) },
  })
  const creator = (set, _get, { operation }) => {
    const update = (change) => (word) => set((state) => change(state, word))
    const define = isSynced ? update : operation
    return { list: { items: [] }, add: define(add), remove: define(remove) }
  }
  const sharing = isSynced ? SYNC : { keys: ['list'], allowImport: true, validate }
  const mount = (options, { content, tell }) => {
    const store = createStore(
      shared(creator, { conflux, ...sharing, onRejected: tell, ...options }),
    )
    const setWords = (words) => store.setState(storeState.seed(words))
    if (content) store.load(() => setWords(content))
    return {
      get node() {
        return store.conflux.node
      },
      shown: () => storeState.read(store.getState()),
      add: (word) => store.getState().add(word),
      remove: (word) => store.getState().remove(word),
      logout: () => store.logout(() => setWords([])),
      remount: () => (store.conflux.disconnect(), store.conflux.connect()),
      unmount: () => store.conflux.disconnect(),
    }
  }
  const server = isSynced
    ? sharedOptions(SYNC)
    : 'operations are defined inside a store, so their judge is a store and not serveRooms'
  return { mount, ...storeState, server }
}

let pages = 0

const itemMethods = {
  add(id) {
    const { items } = this.getProvisionalState()
    return (!this.optimistic && refusal(id)) || { items: [...items, { id }] }
  },
  remove(word) {
    return { items: this.getProvisionalState().items.filter(({ id }) => id !== word) }
  },
}

const sharedDocument = ({ conflux, shared: { createShared } }, hasMethods) => {
  const rules = hasMethods ? { methods: itemMethods, methodsOnly: ['items'] } : { validate }
  const mount = (options, { content = [], tell }) => {
    // In Node.js, one process has all pages.
    const address = { name: `page ${++pages}`, room: options.channel.room }
    const initial = { items: itemsOf(content) }
    const open = () =>
      createShared({ conflux, ...address, initial, ...rules, onRejected: tell, ...options })
    let list = open()
    return {
      get node() {
        return list.node
      },
      loaded: () => list.loaded(),
      shown: () => idsOf(list.get().items),
      add: (id) => list.set('items', (items) => [...items, { id }]),
      remove: (word) => list.set('items', (items) => items.filter(({ id }) => id !== word)),
      ...(hasMethods && {
        add: (word) => void list.perform('add', [word]),
        remove: (word) => void list.perform('remove', [word]),
      }),
      source: () => list,
      async remount() {
        // Opening it again at once would keep the node.
        await new Promise((resolve) => {
          list.subscribe(() => list.node ?? resolve())
          list.close()
        })
        list = open()
      },
      unmount: () => list.close(),
    }
  }
  return {
    mount,
    read: ({ items }) => idsOf(items),
    seed: (words) => ({ items: itemsOf(words) }),
    server: { methods: undefined, reduce: undefined, shared: { initial: { items: [] }, ...rules } },
    storesContent: false,
  }
}

const yjs = ({ conflux, yjs: { ConfluxProvider, fromDoc, toDoc, yjsOptions } }) => {
  const { edit } = yjsOptions().methods
  const methods = {
    edit(update) {
      return (!this.optimistic && refusal(atob(update.data ?? update))) || edit.call(this, update)
    },
  }
  const fill = (doc, words) => (doc.getText().insert(0, join(words)), doc)
  const mount = (options, { content, tell }) => {
    const doc = new Y.Doc()
    const [words, initialContent] = [doc.getText(), content && ((it) => fill(it, content))]
    let provider
    const open = () => {
      provider = new ConfluxProvider(conflux, doc, { methods, initialContent, ...options })
      provider.on('rejected', tell)
      provider.node.on('rejected', ({ error }) => tell(error))
    }
    open()
    return {
      get node() {
        return provider.node
      },
      shown: () => split(words.toString()),
      add: (word) => words.insert(words.length, `${word} `),
      remove: (word) => words.delete(` ${words}`.indexOf(` ${word} `), word.length + 1),
      isStopped: () => provider.error !== null,
      isLoading: () => !provider.synced,
      remount: () => (provider.destroy(), open()),
      unmount: () => (doc.destroy(), provider.destroy()),
    }
  }
  return {
    mount,
    read: (state) => split(toDoc(state).getText().toString()),
    seed: (words) => fromDoc(fill(new Y.Doc(), words)),
    server: yjsOptions(),
  }
}
