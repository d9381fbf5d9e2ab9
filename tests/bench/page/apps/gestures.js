// A tab of the `gestures` benchmark, with a Zustand store or a plain optimistic node.
import { createStore } from 'zustand/vanilla'

const range = (length) => [...Array(length).keys()]
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))

/** The properties that Excalidraw changes while a pen draws. */
const stroke = (length, scale) => ({
  id: 'V1StGXR8_Z5jdHi6B-myT',
  points: range(length).map((i) => [Math.cos(i) * scale, Math.sin(i) * scale]),
  pressures: range(length).map((i) => Math.abs(Math.sin(i * 7))),
  version: length + scale,
  versionNonce: Math.floor(Math.random() * 2 ** 31),
  updated: Date.now(),
})
const wave = (by) => range(200).map((i) => ({ x: 100 + 2 * i + by, y: 300 + by + (i % 80) }))

/** Each returns the items after move `n`. */
const MOVES = {
  boxes: () => range(200).map((id) => ({ id: `b${id}`, position: { x: 0, y: 0 } })),
  drag: (items, n, at) => items.with(at, { ...items[at], position: { x: n, y: n } }),
  pen: (_, n) => [stroke(n, 100)],
  resize: (_, n) => [stroke(400, 100 + n)],
  drawing: (_, n, by) => range(40).map((id) => ({ id, points: wave(by) })),
  rows: (items) => [...items, ...range(10_000).map((i) => ({ id: items.length + i }))],
  halve: (items) => items.filter(({ id }) => id % 2),
}

let node, move, gesture
const counts = { rejected: 0, bytes: 0 }

export const open = async (path, options, merge) => {
  const { default: conflux } = await import(`${path}/browser.js`)
  if (merge) {
    const { shared } = await import(`${path}/zustand.js`)
    const onRejected = () => counts.rejected++
    const store = createStore(
      shared(() => ({ items: [] }), { conflux, sync: ['items'], merge, onRejected, ...options }),
    )
    ;({ node, gesture } = store.conflux)
    move = (name, ...args) =>
      store.setState(({ items }) => ({ items: MOVES[name](items, ...args) }))
  } else {
    const reduce = (items = [], action) =>
      action ? MOVES[action.name](items, ...action.args) : items
    const methods = { move: (name, ...args) => ({ name, args }) }
    node = conflux({ ...options, optimistic: true, methods, reduce })
    node.on('provisional', (items) => (document.querySelector('output').value = items.length))
    move = (...args) => node.perform('move', args)
  }
  node.on('commit', ({ action, isOwn }) => isOwn && (counts.bytes += JSON.stringify(action).length))
  await node.ready
}

let isStopped
export const stop = () => (isStopped = true)

export const run = async (name, { count = 1, pause = 0, isMarked, arg = 0 } = {}) => {
  const end = isMarked ? gesture?.() : undefined
  Object.assign(counts, { rejected: 0, bytes: 0 })
  isStopped = false
  for (let n = 1; n <= count && !isStopped; n++) {
    move(name, n, arg)
    await sleep(pause)
  }
  end?.()
}

export const isConnected = () => node.status().connected
export const reconnect = () => node.reconnect()
/** Resolves with the rejections and committed bytes of the last run. */
export const settled = () => node.settled().then(() => counts)
