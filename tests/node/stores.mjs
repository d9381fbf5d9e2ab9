// Helpers for the tests of the Redux enhancer and the Zustand middleware.
import { createRequire } from 'node:module'
import path from 'node:path'
import { configureStore } from '@reduxjs/toolkit'
import { createStore } from 'zustand/vanilla'
import { imported as conflux, packageDir } from './support.mjs'

const require = createRequire(path.join(packageDir, 'package.json'))
export const redux = require('conflux-wasm/redux')
export const zustand = require('conflux-wasm/zustand')
export const undoEntry = require('conflux-wasm/undo')

let clusters = 0

/** The options of each node of a new cluster. */
export const members = (size) => {
  const channel = { name: 'memory', channel: `stores-${++clusters}` }
  return Array.from({ length: size }, (_, i) => ({ id: `n${i}`, clusterSize: size, channel }))
}

/** A storage that outlives its node. */
export const disk = () => {
  let parts
  return {
    name: 'custom',
    read: () => parts && Buffer.concat(parts),
    append: (bytes) => parts.push(bytes.slice()),
    replace: (bytes) => (parts = [bytes.slice()]),
  }
}

/** Waits until these stores have each other's actions. */
export const settle = async (...stores) => {
  const nodes = stores.map((store) => store.node ?? store.conflux.node)
  // Performs settle in order, so the rejection of this one comes after all earlier ones.
  await Promise.all(nodes.map((node) => node.perform('no such method').catch(() => {})))
  await Promise.all(nodes.map((node) => node.read()))
}

/**
 * Waits for two stores to connect, and puts the leader's first: of two concurrent changes, its own
 * commits first.
 */
export const leaderFirst = async (stores) => {
  await settle(...stores)
  return (stores[0].conflux ?? stores[0]).node.status().role === 'leader'
    ? stores
    : stores.toReversed()
}

/** Collects what is written to `console.warn` during a test. */
export const warnings = (t) => {
  const all = []
  t.mock.method(console, 'warn', (...parts) => all.push(parts.join(' ')))
  return all
}

/** Makes the stores of a test behave as in a development build. */
export const inDevelopment = (t) => {
  const { env } = process
  t.after(() => (process.env = env))
  process.env = { ...env, NODE_ENV: 'development' }
}

/**
 * A store of either library, with one interface. It syncs all keys of `initial` by default. `set`
 * and `load` take a function from the state to the keys that change.
 */
export const openStore = (t, library, initial, options) => {
  const rejected = []
  const settings = { sync: Object.keys(initial), ...options }
  let store
  if (library === 'zustand') {
    const onRejected = (error, action) => rejected.push({ error, action })
    const api = createStore(zustand.shared(() => initial, { conflux, onRejected, ...settings }))
    const set = (change, label) => api.setState(change, false, label)
    store = { ...api, ...api.conflux, set, load: (change) => api.load(() => set(change)) }
  } else {
    const reducer = (state = initial, action) => {
      if (redux.actionRejected.match(action)) rejected.push(action.payload)
      return action.change ? { ...state, ...action.change(state) } : state
    }
    const enhancer = redux.confluxEnhancer(conflux, { load: 'load', ...settings })
    store = configureStore({
      reducer,
      middleware: () => [],
      enhancers: (all) => all().concat(enhancer),
    })
    store.set = (change, type = 'edit') => store.dispatch({ type, change })
    store.load = (change) => store.set(change, 'load')
  }
  t.after(() => store.node?.close())
  return Object.assign(store, { rejected, get: () => store.getState() })
}

/** Collects a store's committed changes in which an edit has missed an item without an id. */
export const missesOf = ({ node }) => {
  const misses = []
  node.on('commit', ({ action, isOwn }) => isOwn && action?.missed && misses.push(action))
  return misses
}

let rooms = 0

/** A judge and two guests in a new room that has this data. The first guest has a Redux store. */
export const openRoom = async (t, data, options) => {
  const channel = { name: 'memory', room: `stores-room-${++rooms}` }
  const open = (library) => openStore(t, library, structuredClone(data), { channel, ...options })
  const judge = open('zustand')
  await settle(judge)
  judge.load(() => structuredClone(data))
  const [ann, bob] = [open('redux'), open('zustand')]
  await settle(judge, ann, bob)
  return { judge, ann, bob, open }
}

/** Runs recipes on deep copies of a store's state, each as one dispatch of the same handler. */
export const edit = (store, ...recipes) => {
  for (const recipe of recipes) {
    store.set((state) => {
      const copy = structuredClone(state)
      recipe(copy)
      return copy
    })
  }
}

/** Both pages run their recipes without seeing the other's. Those of `first` are committed first. */
export const race = async ([first, ...ofFirst], [second, ...ofSecond]) => {
  second.node.simulate({ isolated: true })
  edit(second, ...ofSecond)
  edit(first, ...ofFirst)
  await first.node.settled()
  second.node.simulate({ isolated: false })
  await second.node.settled()
  await settle(second, first)
}
