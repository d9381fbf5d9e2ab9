// The stores that run a workload. Each takes the workload, a setup from apps.mjs and a listener for
// changes.
import { configureStore, createSlice } from '@reduxjs/toolkit'
import { legacy_createStore as createStore } from 'redux'
import { IndexeddbPersistence } from 'y-indexeddb'
import * as Y from 'yjs'
import { serializer, toJson } from '../../../../www/package/common/json.js'

const INPUT = 'app/input'

/** How often this tab has reduced an input. */
export const reductions = { count: 0 }
const counted = (reduce) => (state, payload) => {
  reductions.count++
  return reduce(state, payload)
}

const reducerOf =
  ({ initial, spread }, reduce = counted(spread)) =>
  (state = initial, action) =>
    action?.type === INPUT ? reduce(state, action.payload) : state

const toolkitReducerOf = ({ initial, toolkit }, reduce = counted(toolkit)) =>
  createSlice({
    name: 'app',
    initialState: initial,
    reducers: { input: (state, { payload }) => reduce(state, payload) },
  }).reducer

const ofState = (workload, getState, dispatch) => ({
  apply: (payload) => dispatch({ type: INPUT, payload }),
  progress: () => workload.progress(getState()),
  text: () => getState().text,
})

const toolkitStore = (workload, reducer, enhancers, changed) => {
  const store = configureStore({
    reducer: { app: reducer },
    enhancers: (defaults) => defaults().concat(enhancers),
  })
  store.subscribe(changed)
  return { ...ofState(workload, () => store.getState().app, store.dispatch), node: store.node }
}

/** Typing as docs/collaborative-text.md teaches it. The binding owns the field. */
const sharedText = (workload, { conflux, text, options }, changed) => {
  const node = conflux({
    ...options,
    optimistic: true,
    methods: {
      write(edit) {
        return text.transformEdit(this.getProvisionalState().text, edit)
      },
    },
    reduce: (state = workload.initial, change) =>
      change ? { text: text.applyChange(state.text, change) } : state,
  })
  const field = document.querySelector('textarea')
  text.bindText(field, { node, select: (state) => state.text, method: 'write' })
  node.on('provisional', changed)
  const apply = ({ at, insert }) => {
    field.setRangeText(insert, at, at, 'end')
    field.dispatchEvent(new InputEvent('input', { inputType: 'insertText', data: insert }))
    changed()
  }
  return { node, apply, progress: () => workload.progress({ text: field.value }) }
}

export const STORES = {
  redux(workload, _setup, changed) {
    const store = createStore(reducerOf(workload))
    store.subscribe(changed)
    return ofState(workload, store.getState, store.dispatch)
  },

  /**
   * The least that any replicated, durable Redux does: the first tab orders the actions of each
   * task, and every tab reduces them once and writes them to disk. It waits for nothing, and
   * supports only one writer. The writer and the first tab validate what Conflux does: the
   * arguments, the method's action and the new state.
   */
  replicated(workload, { name, isFirst, isToolkit }, changed) {
    const reduce = (isToolkit ? toolkitReducerOf : reducerOf)(workload)
    const { settle } = serializer({})
    const validate = (state, action) =>
      settle(reduce(state, JSON.parse(toJson(action, 'action'))), state)
    const [id, channel, unsent] = [crypto.randomUUID(), new BroadcastChannel(name), []]
    const opening = indexedDB.open(id)
    opening.onupgradeneeded = () => opening.result.createObjectStore('log', { autoIncrement: true })
    const database = new Promise((resolve) => (opening.onsuccess = () => resolve(opening.result)))
    let state = workload.initial
    let hasState = isFirst
    const dispatch = (action, isOwn) => {
      state = (isOwn || isFirst ? validate : reduce)(state, action)
      changed()
    }
    const append = (entry) => {
      database.then((db) =>
        db
          .transaction('log', 'readwrite', { durability: 'strict' })
          .objectStore('log')
          .add(entry.json),
      )
      if (isFirst) channel.postMessage({ ...entry, isOrdered: true })
      if (entry.from !== id) for (const action of JSON.parse(entry.json)) dispatch(action)
    }
    channel.onmessage = ({ data }) => {
      if (data.joins && isFirst) channel.postMessage({ to: data.joins, state })
      else if (data.json && hasState && (isFirst || data.isOrdered)) append(data)
      else if (data.to === id) {
        ;[state, hasState] = [data.state, true]
        changed()
      }
    }
    channel.postMessage({ joins: id })
    const send = () => {
      const entry = { from: id, json: `[${unsent.splice(0)}]` }
      if (isFirst) append(entry)
      else channel.postMessage(entry)
    }
    return ofState(
      workload,
      () => state,
      (action) => {
        const json = toJson(action, 'arguments')
        dispatch(JSON.parse(json), true)
        if (unsent.push(json) === 1) queueMicrotask(send)
      },
    )
  },

  /** Updates go to all tabs by BroadcastChannel. The first tab sends the document to new ones. */
  yjs({ yjs }, { name, isFirst }, changed) {
    const doc = new Y.Doc()
    const storage = new IndexeddbPersistence(name, doc)
    const channel = new BroadcastChannel(name)
    doc.on('update', (update, origin) => {
      if (origin !== channel && origin !== storage) channel.postMessage(update)
      changed()
    })
    const inbox = crypto.randomUUID()
    const receive = ({ data }) => {
      if (typeof data !== 'string') Y.applyUpdate(doc, data, channel)
      else if (isFirst) new BroadcastChannel(data).postMessage(Y.encodeStateAsUpdate(doc))
    }
    channel.onmessage = new BroadcastChannel(inbox).onmessage = receive
    channel.postMessage(inbox)
    return {
      apply: (payload) => doc.transact(() => yjs.apply(doc, payload)),
      progress: () => yjs.progress(doc),
      text: () => yjs.text?.(doc),
    }
  },

  conflux(workload, setup, changed) {
    if ('text' in workload.initial && setup.text) return sharedText(workload, setup, changed)
    const node = setup.conflux({
      ...setup.options,
      optimistic: true,
      methods: { dispatch: (action) => action },
      reduce: reducerOf(workload),
    })
    node.on('provisional', changed)
    const perform = (action) => node.perform('dispatch', [action])
    return { ...ofState(workload, () => node.getProvisionalState(), perform), node }
  },

  /** What `useShared` does, without React, because the other stores have no framework either. */
  document(workload, { conflux, shared, options: { cluster, channel } }, changed) {
    const board = shared.createShared({
      conflux,
      name: cluster,
      channel,
      initial: workload.initial,
    })
    const reduce = counted(workload.spread)
    board.subscribe(changed)
    return {
      ...ofState(workload, board.get, ({ payload }) =>
        board.set((state) => reduce(state, payload)),
      ),
      loading: board.loaded(),
      get node() {
        return board.node
      },
    }
  },

  enhancer(workload, { conflux, redux, options, merge }, changed) {
    const reducer = toolkitReducerOf(workload)
    const sharing = merge ? { sync: ['app'], merge } : { shared: { app: reducer } }
    return toolkitStore(
      workload,
      reducer,
      [redux.confluxEnhancer(conflux, { ...options, ...sharing })],
      changed,
    )
  },
}
