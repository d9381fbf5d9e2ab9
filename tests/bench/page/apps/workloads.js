// What people do in an app. Each workload is written three times: as a spread reducer, for Redux
// Toolkit and for Yjs.
//
// Inputs are numbered from 1, and `progress` tells from a state which one it shows. `seed` lists
// the payloads that create the document.
import * as Y from 'yjs'
import { empty, get, setMany, size, update } from '../../../../www/package/addons/collection.js'

const range = (count, from = 0) => Array.from({ length: count }, (_, i) => from + i)

/** About 90 bytes as JSON, with its key. */
export const shape = (i) => ({
  id: `shape-${i}`,
  x: 0,
  y: i % 700,
  width: 120,
  height: 80,
  fill: '#3b82f6',
})

const DRAGGED_AT = 7
const DRAGGED = shape(DRAGGED_AT).id

const drag = (count) => ({
  inputs: 120,
  interval: 1000 / 60,
  // A busy page gets only the latest pointer position.
  isCoalesced: true,
  initial: { shapes: {} },
  seed: () => range(count / 1000).map((part) => ({ added: range(1000, part * 1000).map(shape) })),
  input: (n) => ({ id: DRAGGED, x: n }),
  progress: ({ shapes }) => (`shape-${count - 1}` in shapes ? shapes[DRAGGED].x : -1),
  spread: ({ shapes }, { added, id, x }) => ({
    shapes: added
      ? { ...shapes, ...Object.fromEntries(added.map((one) => [one.id, one])) }
      : { ...shapes, [id]: { ...shapes[id], x } },
  }),
  toolkit({ shapes }, { added, id, x }) {
    if (added) for (const one of added) shapes[one.id] = one
    else shapes[id].x = x
  },
  yjs: {
    apply(doc, { added, id, x }) {
      if (added) for (const one of added) doc.getMap().set(one.id, new Y.Map(Object.entries(one)))
      else doc.getMap().get(id).set('x', x)
    },
    progress: (doc) =>
      doc.getMap().has(`shape-${count - 1}`) ? doc.getMap().get(DRAGGED).get('x') : -1,
  },
})

const dragInList = (count) => ({
  ...drag(count),
  initial: { shapes: [] },
  progress: ({ shapes }) => (shapes.length === count ? shapes[DRAGGED_AT].x : -1),
  spread: ({ shapes }, { added, id, x }) => ({
    shapes: added
      ? [...shapes, ...added]
      : shapes.map((one) => (one.id === id ? { ...one, x } : one)),
  }),
  toolkit({ shapes }, { added, id, x }) {
    if (added) shapes.push(...added)
    else shapes.find((one) => one.id === id).x = x
  },
  yjs: {
    apply(doc, { added, x }) {
      if (added) doc.getArray().push(added.map((one) => new Y.Map(Object.entries(one))))
      else doc.getArray().get(DRAGGED_AT).set('x', x)
    },
    progress: (doc) =>
      doc.getArray().length === count ? doc.getArray().get(DRAGGED_AT).get('x') : -1,
  },
})

const change = (shapes, { added, id, x }) =>
  added
    ? setMany(
        shapes,
        added.map((one) => [one.id, one]),
      )
    : update(shapes, id, (one) => ({ ...one, x }))

const dragInCollection = (count) => ({
  ...drag(count),
  initial: { shapes: empty },
  progress: ({ shapes }) => (size(shapes) === count ? get(shapes, DRAGGED).x : -1),
  spread: ({ shapes }, input) => ({ shapes: change(shapes, input) }),
  toolkit: (state, input) => void (state.shapes = change(state.shapes, input)),
})

const TEXT = 'All work and no play makes a dull text. '.repeat(250)

const splice = (text, { at, insert }) => text.slice(0, at) + insert + text.slice(at)

const typing = {
  inputs: 30,
  interval: 60,
  initial: { text: '' },
  seed: () => [{ at: 0, insert: TEXT }],
  input: (n) => ({ at: 5000 + n, insert: 'x' }),
  progress: ({ text }) => text.length - TEXT.length,
  spread: ({ text }, edit) => ({ text: splice(text, edit) }),
  toolkit: (state, edit) => void (state.text = splice(state.text, edit)),
  yjs: {
    apply: (doc, { at, insert }) => doc.getText().insert(at, insert),
    progress: (doc) => doc.getText().length - TEXT.length,
    text: (doc) => doc.getText().toString(),
  },
}

/** A list that starts with `count` items, and gets one more with each input. */
const list = (count, item) => ({
  initial: { items: [] },
  seed: () => [range(count).map(item)],
  input: (n) => [item(count + n)],
  progress: ({ items }) => items.length - count,
  spread: ({ items }, added) => ({ items: [...items, ...added] }),
  toolkit: ({ items }, added) => void items.push(...added),
  yjs: {
    apply: (doc, added) => doc.getArray().push(added),
    progress: (doc) => doc.getArray().length - count,
  },
})

const message = (id) => ({
  id,
  author: `user-${id % 7}`,
  sent: 1_700_000_000_000 + id,
  text: `Message ${id}, about as long as most.`,
})
const row = (id) => ({
  id,
  name: `Customer ${id}`,
  email: `customer${id}@example.com`,
  total: id * 1.5,
})

export const WORKLOADS = {
  'drag, 1,000 shapes': drag(1_000),
  'drag, 10,000 shapes': drag(10_000),
  'drag, list of 10,000': dragInList(10_000),
  'drag, collection of 10,000': dragInCollection(10_000),
  'drag, collection of 100,000': dragInCollection(100_000),
  'typing, 10,000 characters': typing,
  'chat, 5,000 messages': { ...list(5_000, message), inputs: 30, interval: 60 },
  'import, 5,000 rows': { ...list(1, row), inputs: 5_000, interval: 0 },
}
