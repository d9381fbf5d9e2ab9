// The page of bindings.test.mjs: one document model, shown by each library's components.
import conflux from '/conflux-wasm/browser.js'
import { openHistory, recordHistory } from '/conflux-wasm/history.js'
import { sharedOptions } from 'conflux-wasm/redux'
import { withFirstView } from 'conflux-wasm/react'
import * as react from './react.js'
import * as redux from './redux.js'
import * as solid from './solid.js'
import * as svelte from './svelte.js'
import * as vue from './vue.js'

const reduce = (state = { title: '', note: 'first', saved: [] }, action) => {
  const { type, text, ...fields } = action ?? {}
  if (type === 'doc/save') return { ...state, saved: [...state.saved, text] }
  // A Redux store runs `validate` only on the judge, so only its reducer can refuse a character
  // during an outage.
  if (fields.title?.includes('?')) return state
  return type === 'doc/set' ? { ...state, ...fields } : state
}
const check = (action) => (/[!?]/.test(action.title) ? new Error('no punctuation') : undefined)
const model = {
  optimistic: true,
  methods: { dispatch: (action) => check(action) ?? action },
  reduce,
}
const slices = { shared: { doc: reduce }, validate: (action) => check(action) ?? true }
const dispatch = (node, action) => node.perform('dispatch', [action]).catch(() => {})

/** Replaces the page's content. `app` then has the new components' controls and observations. */
globalThis.reset = async (library, id) => {
  await Promise.all(globalThis.app?.nodes.map((node) => node.close()) ?? [])
  document.body.innerHTML = '<main></main><button>Next</button>'
  const target = document.querySelector('main')
  const components = { react, redux, solid, svelte, vue }[library]
  const channel = (room) => ({
    name: 'websocket',
    url: `ws://${location.host}/ws`,
    room: `${id}-${room}`,
  })
  const rooms = new Map()
  const track = (node, room) => {
    app.nodes.push(node)
    rooms.set(node, room)
    return (app.node = node)
  }
  const enhanced = (options) =>
    redux.enhanced(conflux, { ...slices, ...options }, ({ text }) => app.lost.push(text))
  const create = async (options, store = library === 'redux' && enhanced(options)) => {
    const node = track(store ? store.node : conflux({ ...model, ...options }))
    await node.ready
    return {
      node,
      store,
      probe: app,
      isEqual: (a, b) => a[0] === b[0],
      write: (title) => void app.set({ title }),
    }
  }
  const app = (globalThis.app = {
    nodes: [],
    selections: [],
    seen: [],
    lost: [],
    selected: ([note]) => app.selections.push(note),
    saw: (room, node, note) => app.seen.push({ room, nodeRoom: rooms.get(node), note }),
    set: (fields) => dispatch(app.node, { type: 'doc/set', ...fields }),
    create,
    field: async (own = channel('a')) =>
      void components.field(target, await create({ channel: own })),
    async past(titles) {
      const { node, ...props } = await create({ cluster: id, channel: { name: 'broadcast' } })
      recordHistory(node)
      for (const title of titles) await app.set({ title })
      app.history = await openHistory(node)
      components.field(target, { ...props, node: app.history })
    },
    slowTransition: async () =>
      components.slowTransition(
        target,
        await create({ id: 'a', clusterSize: 1, channel: { name: 'memory' } }),
      ),
    async link(html) {
      const props = await create({ cluster: id, channel: { name: 'broadcast' } })
      await app.set({ note: 'late' })
      target.innerHTML = html
      app.served = target.querySelector('a')
      components.link(target, props)
    },
    /** Hydrates with a first view. The node gets the room's state after `app.admit()`. */
    async firstView(html, state) {
      await create({ channel: channel('a'), storage: 'memory' })
      await app.set({ note: 'late' })
      const admitted = new Promise((resolve) => (app.admit = () => resolve('')))
      const node = conflux({ ...model, channel: { ...channel('a'), token: () => admitted } })
      target.innerHTML = html
      app.served = target.querySelector('a')
      components.link(target, { node: withFirstView(track(node), { state, index: 1 }) })
    },
    editor(timeout, storage) {
      const store = library === 'redux' && enhanced({ autoConnect: false })
      const open = (room) => {
        const node = store
          ? store.connect({ channel: channel(room), storage })
          : conflux({ ...model, channel: channel(room), storage })
        // A store reports its own rejections.
        if (!store) node.on('rejected', ({ args }) => app.lost.push(args[0].text))
        return track(node, room)
      }
      document.querySelector('button').onclick = () =>
        app.go(app.seen.at(-1).room === 'a' ? 'b' : 'a')
      components.editor(target, {
        probe: app,
        store,
        open,
        timeout,
        save: (node, text) => dispatch(node, { type: 'doc/save', text }),
      })
    },
    /** What a newcomer finds in a room. */
    async saved(room) {
      const options = { channel: channel(room), storage: 'memory' }
      const node = conflux(
        library === 'redux' ? sharedOptions({ ...slices, ...options }) : { ...model, ...options },
      )
      await node.ready
      await node.close()
      return (node.getState().doc ?? node.getState()).saved
    },
  })
}
