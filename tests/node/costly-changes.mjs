// Hand-written changes that make the merge engine work hard, and the document that they edit. Each
// is a path and an operation, and either of the two can fill any number of bytes.
import { createRequire } from 'node:module'
import path from 'node:path'
import { generator } from './random-edits.mjs'

const type = '@@conflux/change'
const DEPTH = 480

const range = (length, make) => Array.from({ length: Math.max(1, length) }, (_, i) => make(i))
const sizeOf = (value) => JSON.stringify(value).length
/** As many parts as fit into `bytes`. */
const fill = (bytes, make) => range(bytes / (sizeOf(make(99)) + 1), make)
const nest = (depth, inner, wrap) => range(depth, () => wrap).reduce((it, f) => f(it), inner)
const letters = (length, random) => range(length, () => '.,'[random(2)]).join('')

/** Every place that a path leads to has these, for the operations to edit. */
const targets = () => ({ list: range(40, (id) => ({ id })), other: [], text: 'a'.repeat(50), n: 0 })
const inObject = (inner) => ({ o: inner })
const inList = (inner) => [{ id: 0, o: inner }]
const FAR = '~+far.0'

/** Each returns a path of up to `bytes`, to targets that may or may not exist. */
const PATHS = {
  'missing items': (bytes) => ['list', ...fill(bytes, () => [-1])],
  'missing properties': (bytes) => fill(bytes, () => ''),
  'missing items with moved keys': (bytes) => ['list', ...fill(bytes, () => ['~>'])],
  'a long key': (bytes) => ['list', ['x'.repeat(bytes)]],
  'repeated conditions': (bytes) => ['record', ...fill(bytes, () => ({ id: 0 }))],
  'a miss before a moved item': (bytes) => ['list', ...fill(bytes, () => [-1]), [FAR]],
  'repeated jumps to a deep item': (bytes) => fill(bytes, () => [FAR]),
  'deep objects': (bytes) => {
    const depth = [30, 120, DEPTH].findLast((depth) => 4 * depth <= bytes) ?? 1
    return [`objects${depth}`, ...range(depth, () => 'o')]
  },
  'deep lists': (bytes) => {
    const depth = [15, 60, DEPTH / 2].findLast((depth) => 8 * depth <= bytes) ?? 1
    return [`lists${depth}`, ...range(depth, () => [[0], 'o']).flat()]
  },
}

const textEdit = (path, fields) => ({ op: 'text', path, id: 'e', revision: 0, seen: [], ...fields })
const typing = (bytes, length) =>
  fill(bytes, (i) => ({ length: length + i, at: (7 * i) % length, remove: '', insert: 'b' }))

/** Each returns edits of about `bytes`, plus their paths. `at` returns the path of a target. */
const OPERATIONS = {
  set: (at, bytes) => [{ op: 'set', path: at('n'), value: fill(bytes, () => ({})) }],
  'set of a new list': (at, bytes) => [
    { op: 'set', path: at('list'), value: fill(bytes, (id) => ({ id })), isNew: true },
  ],
  splice: (at, bytes) => [
    { op: 'splice', path: at('text'), start: 0, end: 1, text: 'b'.repeat(bytes), expects: '' },
  ],
  delta: (at, bytes) => [
    {
      op: 'delta',
      path: at('list'),
      delta: nest(Math.min(bytes / 6, DEPTH), 0, inObject),
      expects: '',
    },
  ],
  count: (at) => [{ op: 'count', path: at('n'), from: 0, to: 1 }],
  text: (at, bytes) => [textEdit(at('text'), { steps: typing(bytes, 50) })],
  add: (at, bytes) => [{ op: 'add', path: at('list'), items: fill(bytes, (i) => [-i, {}]) }],
  'add of one key': (at, bytes) => [
    { op: 'add', path: at('list'), items: fill(bytes, (i) => [0, { [i]: 0 }]) },
  ],
  remove: (at, bytes) => [{ op: 'remove', path: at('list'), items: fill(bytes, (i) => [i]) }],
  order: (at, bytes) => [
    { op: 'order', path: at('list'), places: [{ ids: fill(bytes, (i) => i) }], isInferred: true },
  ],
  'order with many places': (at, bytes) => {
    const place = (i) => ({ ids: [i], after: -1, before: -2, expects: { after: -3, before: -4 } })
    return [{ op: 'order', path: at('list'), places: fill(bytes, place) }]
  },
  move: (at) => [{ op: 'move', path: [...at('list'), [1]], to: at('other'), expects: {} }],
}

/** Each returns edits of about `bytes`, for a part of the document that makes them expensive. */
const SPECIALS = {
  'a merge of deep objects': (bytes) => {
    const value = nest(Math.min(bytes / 6, DEPTH), {}, inObject)
    return [{ op: 'set', path: ['doc', `objects${DEPTH}`], value, isNew: true }]
  },
  'many edits': (bytes) =>
    fill(bytes, (i) => ({ op: 'set', path: ['doc', [FAR], 'list', [i % 40], 'n'], value: i })),
  'many moves': (bytes) =>
    fill(bytes, (i) => ({ op: 'move', path: ['doc', 'list', [i % 40]], to: ['doc', 'other'] })),
  'removals that expect another value': (bytes) => [
    { op: 'remove', path: ['doc', 'large'], items: fill(bytes, () => [0, '']) },
  ],
  'a text edit that has seen many others': (bytes) => [
    textEdit(['doc', 'edited'], { steps: typing(bytes / 2, 50), seen: fill(bytes / 2, () => '') }),
  ],
  'a text edit that almost matches everywhere': (bytes) => {
    const [before, after] = [`b${'a'.repeat(23)}`, `${'a'.repeat(23)}b`]
    const step = () => ({ length: 1, at: 1000, remove: '', insert: '', before, after })
    return [textEdit(['doc', 'long'], { steps: fill(bytes, step) })]
  },
  'a text edit with a similar base': (bytes, random) => {
    const base = letters(bytes, random)
    const steps = [{ length: base.length, at: 0, remove: '', insert: 'b' }]
    return [textEdit(['doc', 'noise'], { revision: -1, base, steps })]
  },
}

const documentOf = (random) => ({
  ...targets(),
  record: { id: 0, ...targets() },
  ...Object.fromEntries([
    ...[1, 30, 120, DEPTH].map((depth) => [`objects${depth}`, nest(depth, targets(), inObject)]),
    ...[1, 15, 60, DEPTH / 2].map((depth) => [`lists${depth}`, nest(depth, targets(), inList)]),
  ]),
  large: [{ id: 0, rows: range(500, (id) => ({ id })) }],
  long: 'a'.repeat(2000),
  noise: letters(3000, random),
  edited: 'a'.repeat(50),
})

/**
 * A build's judge and reducer. The document has an edited text, and the item `FAR` deep inside,
 * behind many other stored keys.
 */
export const openEngine = (packageDir) => {
  const redux = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm/redux')
  const merge = { 'doc.text': { kind: 'text' } }
  const { reduce, methods } = redux.sharedOptions({ sync: ['doc'], merge })
  const changes = { doc: { value: documentOf(generator(0)) } }
  const far = ['doc', ...PATHS['deep objects'](Infinity)]
  const state = [
    { isLoad: true, changes },
    { edits: [{ op: 'add', path: [...far, 'list'], items: range(300, (i) => [`~+${i}`, {}]) }] },
    { edits: range(300, (i) => textEdit([...far, 'list', [`~+${i}`], 'text'], { steps: [] })) },
    { edits: [{ op: 'add', path: [...far, 'other'], items: [[FAR, targets()]] }] },
    { edits: [textEdit(['doc', 'edited'], { id: 'first', steps: typing(2000, 50) })] },
  ].reduce((state, change) => reduce(state, { type, label: 'load', ...change }), reduce())
  const node = { getProvisionalState: () => state }
  return {
    state,
    apply: (action) => reduce(state, action),
    /** Judges a change and applies it. Returns the committed change and the state, or the error. */
    run(change) {
      try {
        const action = methods.dispatch.call(node, change)
        return { action, state: reduce(state, action) }
      } catch ({ code, message }) {
        return { code, message }
      }
    },
  }
}

/** The ways to send the same edits. Without `bases`, the judge reports more of them. */
const ENVELOPES = {
  'an edit': ({ '@@conflux': { merge } }) => ({ type, label: 'edit', bases: merge.bases }),
  'an edit without bases': () => ({ type, label: 'edit' }),
  'an undo': () => ({ type, label: '@@conflux/undo' }),
}

/**
 * Every path with every operation, and the special cases in every envelope. For the former, the
 * seed chooses the envelope, and how much of the change is its path. `make` returns a change of
 * about `bytes`.
 */
export const costlyChanges = (seed, state) => {
  const random = generator(seed)
  const envelopes = Object.keys(ENVELOPES)
  const kind = (name, envelope, editsOf) => ({
    name: `${name}, as ${envelope}`,
    make(bytes) {
      const edits = editsOf(bytes, generator(seed))
      return JSON.parse(JSON.stringify({ ...ENVELOPES[envelope](state), edits }))
    },
  })
  const combined = Object.entries(PATHS).flatMap(([where, pathOf]) =>
    Object.entries(OPERATIONS).map(([what, editsOf]) => {
      const share = (1 + random(3)) / 4
      return kind(`${what} with ${where}`, envelopes[Math.max(0, random(5) - 2)], (bytes) =>
        editsOf((target) => ['doc', ...pathOf(share * bytes), target], (1 - share) * bytes),
      )
    }),
  )
  const special = Object.entries(SPECIALS).flatMap(([name, editsOf]) =>
    envelopes.map((envelope) => kind(name, envelope, editsOf)),
  )
  return [...combined, ...special]
}
