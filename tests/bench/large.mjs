// A perform on a large state, in one Node.js process, against what its reducer takes.
import { imported } from '../node/support.mjs'

export const compares =
  'Perform latency on a single Node.js node with a large list or map as its state. The reducer copies the collection ' +
  'to change one item, which takes most of the time. Validating a map also requires `Object.keys`.'

const item = (id) => ({ id, text: `text of ${id}`, done: false, at: id })

/** The states by the shape of their items: the first one, and how a reducer changes an item. */
const SHAPES = {
  list: {
    first: (count) => Array.from({ length: count }, (_, id) => item(id)),
    change: (items, id) => items.map((item) => (item.id === id ? { ...item, done: !item.done } : item)),
  },
  map: {
    first: (count) => Object.fromEntries(Array.from({ length: count }, (_, id) => [`item-${id}`, item(id)])),
    change: (items, id) => ({ ...items, [`item-${id}`]: { ...items[`item-${id}`], done: !items[`item-${id}`].done } }),
    keys: Object.keys,
  },
}

/** Measures performs on a state of so many items. */
const measure = async (results, what, { first, change, keys }, count) => {
  const times = []
  const reduce = (state = { items: first(count) }, action) => {
    if (action === null || action === undefined) return state
    const begin = performance.now()
    const next = { ...state, items: change(state.items, action) }
    times.push(performance.now() - begin)
    return next
  }
  const node = imported({ id: 'a', clusterSize: 1, channel: { name: 'memory', channel: what }, methods: { change: (id) => id }, reduce })
  await node.perform('change', [0])
  const [all, withKeys] = [[], []]
  for (let i = 1; i <= 25; i++) {
    let begin = performance.now()
    await node.perform('change', [(i * 7919) % count])
    all.push(performance.now() - begin)
    const { items } = node.getState()
    begin = performance.now()
    keys?.(items)
    withKeys.push(times.at(-1) + performance.now() - begin)
  }
  await node.close()
  results.add(what, 'the reducer', 'ms', times.slice(-20), 'the reducer')
  if (keys) results.add(what, 'the reducer and `Object.keys`', 'ms', withKeys.slice(-20), 'the reducer')
  results.add(what, 'conflux-wasm', 'ms', all.slice(-20), 'the reducer')
}

export default async ({ results, rounds }) => {
  for (const round of rounds()) {
    for (const [shape, functions] of Object.entries(SHAPES)) {
      for (const [size, count] of [['1 MB', 14_000], ['9 MB', 125_000]]) {
        await measure(results, `state of ${size}, a ${shape} of ${count.toLocaleString('en')} items`, functions, count, round)
      }
    }
  }
}
