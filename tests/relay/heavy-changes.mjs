// Large documents, and changes whose work grows with their size times the document's. A room named
// `KIND:BYTES:ANYTHING` starts as such a document.
const range = (length, make) => Array.from({ length: Math.max(1, length) }, (_, i) => make(i))
/** As many parts as fit into `bytes`. */
const fill = (bytes, make) => range(bytes / (JSON.stringify(make(99_999)).length + 1), make)
const row = (i) => ({ x: i, y: i % 977, text: `the text of row ${i}`, isDone: false })
const records = (bytes) => fill(bytes, (i) => ({ id: `r${i}`, ...row(i) }))
const DEPTH = 450

const DOCUMENTS = {
  records: (bytes) => ({ data: records(bytes) }),
  rows: (bytes) => ({ data: fill(bytes, row) }),
  map: (bytes) => ({ data: Object.fromEntries(fill(bytes, (i) => [`r${i}`, row(i)])) }),
  tags: (bytes) => ({ tags: fill(bytes, (i) => `tag ${i}`) }),
  card: (bytes) => ({ data: [{ id: 0, rows: records(bytes) }], other: [] }),
  tree: (bytes) => ({ data: range(DEPTH, () => 0).reduce((it) => [it], fill(bytes, row)) }),
  text: (bytes) => ({ text: fill(bytes, (i) => `line ${i}`).join('\n') }),
}

export const seed = ({ room }) => {
  const [kind, bytes] = room.split(':')
  return DOCUMENTS[kind]?.(Number(bytes)) ?? {}
}

export const shared = {
  initial: { title: '', data: null, other: [], tags: [], text: '' },
  merge: { tags: { kind: 'keyed' }, text: { kind: 'text' } },
  methods: {
    /** Adds an item to the innermost list. */
    sprout() {
      const grow = (list) => (Array.isArray(list[0]) ? [grow(list[0])] : [...list, {}])
      return { data: grow(this.getState().data) }
    },
    /** Replaces one word in so many. */
    rewrite(every) {
      let count = 0
      return { text: this.getState().text.replace(/\d+/g, (it) => (count++ % every ? it : 'x')) }
    },
  },
}

const data = (...path) => ['doc', 'data', ...path]
const set = (path, value, fields) => ({ op: 'set', path, value, ...fields })
const change = (edits, label = 'set') => [
  'dispatch',
  [{ type: '@@conflux/change', label, id: 'c', edits }],
]
/** A change that repeats these edits for about `bytes`. */
const repeat = (make, label) => (bytes) => change(fill(bytes, make).flat(), label)
const MISMATCH = { expects: '' }
/** An edit that reads a value, and does not fit it. */
const counts = (path) => ({ op: 'count', path, to: 1 })
const textEdit = (fields) => ({ op: 'text', path: ['doc', 'text'], id: 'e', seen: [], ...fields })
const step = (at) => ({ length: 1, at, remove: '', insert: 'b' })

/** Each has its kind of document, and returns a method and its arguments of about `bytes` for it. */
export const HEAVY = {
  'hashes a list after each edit': [
    'records',
    repeat((i) => [set(data(['r1'], 'x'), i), set(data(), 0, MISMATCH)]),
  ],
  'hashes an object after each edit': [
    'map',
    repeat((i) => [set(data('r1', 'x'), i), set(data(), 0, MISMATCH)]),
  ],
  'copies a list after each edit': [
    'records',
    repeat((i) => [set(data(['r1'], 'x'), i), counts(data())]),
  ],
  'copies the keys of an object after each edit': [
    'map',
    repeat((i) => [set(data(`new${i}`), i), counts(data())]),
  ],
  'sorts the keys of an object after each edit': [
    'map',
    repeat((i) => [set(data(`${1e6 - i}`), i), counts(data())]),
  ],
  'compares an object with an empty one': ['map', repeat(() => [set(data(), {}, MISMATCH)])],
  'reports a list as overwritten': ['records', repeat((i) => [set(data(), i, { seen: 'other' })])],
  'moves a large item to and fro': [
    'card',
    repeat(() => [
      { op: 'move', path: data([0]), to: ['doc', 'other'] },
      { op: 'move', path: data([0]), to: data() },
    ]),
  ],
  'tries a delta': [
    'records',
    repeat(() => [{ op: 'delta', path: data(), delta: [0, 0, []], ...MISMATCH }]),
  ],
  'looks for members after each reorder': [
    'tags',
    repeat((i) => [
      { op: 'order', path: ['doc', 'tags'], places: [{ ids: [`tag ${i}`] }] },
      { op: 'add', path: ['doc', 'tags'], items: [[`new ${i}`, 'tag 1']] },
    ]),
  ],
  'merges an empty list after each edit': [
    'records',
    repeat((i) => [set(data(['r1'], 'x'), i), set(data(), [], { isNew: true })]),
  ],
  'looks for a moved item in deep lists without ids': [
    'tree',
    () => change([set(data(['~>gone']), 1)]),
  ],
  'lets a method add to deep lists without ids': ['tree', () => ['sprout', []]],
  'places typing by its context': [
    'text',
    repeat((i) => [textEdit({ revision: -1, steps: range(20, (n) => step(99 * (i + n))) })]),
  ],
  'types in thousands of places': [
    'text',
    (bytes, { text }) => {
      const typing = (n) => (i) => ({ ...step(2 * i + n), length: text.length + 2000 * n + i })
      const edits = (n) => [textEdit({ revision: n, steps: range(2000, typing(n)) })]
      return change(range(bytes / 120_000, edits).flat())
    },
  ],
  'hashes a text after each edit': [
    'text',
    repeat(() => [textEdit({ revision: -1, steps: [step(0)], unless: 'other' })]),
  ],
}

/** What apps really do with such documents. Each returns a call for a document of `bytes`. */
export const ORDINARY = {
  'edits a record': ['records', () => change([set(data(['r1'], 'x'), -1)])],
  'edits a record of an object': ['map', () => change([set(data('r1', 'x'), -1)])],
  'adds a row without an id': [
    'rows',
    () => change([{ op: 'add', path: data(), items: [['~+new.0', row(0)]] }]),
  ],
  'removes 10,000 records': [
    'records',
    () => change([{ op: 'remove', path: data(), items: range(10_000, (i) => [`r${i}`]) }]),
  ],
  'edits 10,000 records': [
    'records',
    () => change(range(10_000, (i) => set(data([`r${i}`], 'x'), -1))),
  ],
  'adds 1 MB of records': [
    'records',
    () => {
      const items = fill(1e6, (i) => [`n${i}`, { id: `n${i}`, ...row(i) }])
      return change([{ op: 'add', path: data(), items }])
    },
  ],
  'deletes everything': ['records', () => change([set(data())])],
  'lets a method replace 100 words': ['text', (bytes) => ['rewrite', [Math.ceil(bytes / 1300)]]],
  'lets a method replace all words': ['text', () => ['rewrite', [1]]],
}
