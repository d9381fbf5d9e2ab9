// Runs in a page: the documents and stores of browser-cases.mjs.
import conflux from '/pkg/browser.js'
import { listUnsent } from '/pkg/background.js'
import * as binding from '/pkg/redux.js'
import { createShared } from '/pkg/shared.js'
import { shared } from '/pkg/zustand.js'
import { combineReducers, legacy_createStore } from '/modules/redux/dist/redux.browser.mjs'
import { createStore } from '/modules/zustand/esm/vanilla.mjs'

export { logout } from '/pkg/background.js'
export { openFiles } from '/pkg/files.js'
export { openHistory, recordHistory } from '/pkg/history.js'
export { withArgs } from '/pkg/methods.js'

/** Checks that `read` returns a value, now or soon. */
export const expect = (what, read, expected) => {
  globalThis.readExpected = read
  return globalThis.expectSoon(what, expected)
}

/** Only for writing a fixture: gives the page time to store its state. */
export const pause = (ms = 2000) => new Promise((resolve) => setTimeout(resolve, ms))

/** Stops the relay, after these nodes have stored their copies. */
export const goOffline = async (...nodes) => {
  await Promise.all(nodes.map((node) => node.settled()))
  await pause()
  await globalThis.stopRelay()
  await expect('offline', () => nodes.some((node) => node.status().connected), false)
}

const url = 'ws://127.0.0.1:24110/ws'
export const inRoom = (room, user = 'ann') => ({
  channel: { name: 'websocket', url, room, token: () => globalThis.fetchToken(room, user) },
})
export const inTabs = (cluster) => ({ cluster, channel: { name: 'broadcast' } })
export const unsentOf = (user) => listUnsent(conflux, { url, user })

/** What the page's documents and stores have reported as rejected. */
export const rejections = []

export const openDocument = ({ channel: { room, ...channel } = {}, ...options }) =>
  createShared({
    ...(room && { room, channel }),
    initial: { title: '', cards: [] },
    onRejected: ({ code }) => rejections.push(code),
    ...options,
  })

/** A Redux store whose `board` is edited by `edit`. */
export const openRedux = (options, first = { title: '', cards: [] }) => {
  const board = (state = first, action) => {
    if (binding.actionRejected.match(action)) rejections.push(action.payload.error.code)
    return action.type === 'edit' ? { ...state, ...action.change(state) } : state
  }
  const enhancer = binding.confluxEnhancer(conflux, { sync: ['board'], ...options })
  const store = legacy_createStore(combineReducers({ board }), enhancer)
  const edit = (change) => store.dispatch({ type: 'edit', change })
  return { node: store.node, get: () => store.getState().board, edit }
}

/** The same with Zustand. It also has the operation `retitle`. */
export const openZustand = (options) => {
  const creator = (set, get, { operation }) => ({
    title: '',
    cards: [],
    ...(options.keys && { retitle: operation((state, end) => ({ title: state.title + end })) }),
  })
  const onRejected = ({ code }, action) => rejections.push([code, action])
  const store = createStore(shared(creator, { conflux, onRejected, ...options }))
  const get = () => ({ title: store.getState().title, cards: store.getState().cards })
  return { node: store.conflux.node, store, get, edit: store.setState }
}

const todos = (list = [], { type, text }) => (type === 'todos/added' ? [...list, text] : list)
const count = (sum = 0, { type }) => (type === 'todos/added' ? sum + 1 : sum)
const todoReducer = combineReducers({ todos, count })

/** Needs a release up to c293a28. */
export const openReplicated = (options) =>
  binding.createStore(conflux(binding.reduxOptions(todoReducer, options)))

/** The same app after its move to `confluxEnhancer`. */
export const openEnhanced = (options) => {
  const migrate = (old) => ({ todos: old.todos, count: old.count })
  const moved = { ...options, shared: { todos, count }, version: 2, migrate }
  return legacy_createStore(todoReducer, binding.confluxEnhancer(conflux, moved))
}
