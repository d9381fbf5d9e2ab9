// Edits and keys are stored, so this log must give this state in every release.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { redux } from './stores.mjs'

const lanes = [
  { id: 'p', cards: [{ text: 'a' }, { text: 'a' }, { id: 1, tags: ['x'] }] },
  { id: 'q', cards: [] },
]
/** Two concurrent changes, of which the first moves a card that the second edits; a removal; its undo. */
const LOG = [
  [
    {
      op: 'add',
      path: ['lanes', ['p'], 'cards'],
      items: [['~+n5j3hrng6f.1', { text: 'b' }]],
      after: '~107n88gcxmn.1',
    },
    { op: 'move', path: ['lanes', ['p'], 'cards', [1]], to: ['lanes', ['q'], 'cards'] },
  ],
  [
    { op: 'order', path: ['lanes'], places: [{ ids: ['q'], before: 'p' }] },
    { op: 'set', path: ['lanes', ['p'], 'cards', ['~107n88gcxmn.1'], 'text'], value: 'second' },
    {
      op: 'add',
      path: ['lanes', ['p'], 'cards', [1], 'tags'],
      items: [['~+2ab7dypvq6r.0', 'y']],
      before: '~1rhdgfe2d5r',
    },
  ],
  [{ op: 'remove', path: ['lanes', ['p'], 'cards'], items: [['~107n88gcxmn']] }],
  [
    {
      op: 'add',
      path: ['lanes', ['p'], 'cards'],
      items: [['~107n88gcxmn', { text: 'a' }]],
      before: '~107n88gcxmn.1',
      isGuarded: true,
    },
  ],
]
const STATE = {
  '@@conflux': {
    keys: [],
    merge: {
      paths: ['lanes'],
      rules: {},
      ids: {
        lanes: {
          items: [
            {
              cards: {
                keys: ['~>4m3tqnyq5n'],
                items: [{ tags: { keys: ['~+2ab7dypvq6r.0', '~1rhdgfe2d5r'] } }],
              },
            },
            { cards: { keys: ['~107n88gcxmn', '~107n88gcxmn.1', '~+n5j3hrng6f.1'] } },
          ],
        },
      },
      bases: { lanes: '29dptvpo8dn' },
    },
    unused: [],
    missed: [],
  },
  lanes: [
    { id: 'q', cards: [{ id: 1, tags: ['y', 'x'] }] },
    { id: 'p', cards: [{ text: 'a' }, { text: 'second' }, { text: 'b' }] },
  ],
}

it('reduces a stored log of edits to the same data and keys', () => {
  const { reduce } = redux.sharedOptions({ sync: ['lanes'] })
  const actions = [
    { isLoad: true, changes: { lanes: { value: lanes } } },
    ...LOG.map((edits) => ({ edits })),
  ]
  const state = actions.reduce(
    // Any node may have loaded the state from a snapshot.
    (state, action) =>
      JSON.parse(JSON.stringify(reduce(state, { type: '@@conflux/change', ...action }))),
    reduce(),
  )
  assert.deepEqual(state, STATE)
})

it('reduces the stored edits of rules with a kind', () => {
  const kinds = { steps: 'positional', cards: 'keyed', stroke: 'whole', likes: 'counter' }
  const merge = Object.fromEntries(
    Object.entries(kinds).map(([key, kind]) => [`doc.${key}`, { kind }]),
  )
  const { reduce } = redux.sharedOptions({ sync: ['doc'], merge })
  const value = { steps: [0, 0], cards: [7, 8], stroke: { points: [1, 2], pen: 1 }, likes: 5 }
  const delta = { points: [1, 2, [3, 4]], pen: [], color: [[0, 0, 0]], version: 2 }
  const edits = [
    { op: 'set', path: ['doc', 'steps', [1]], value: 1 },
    {
      op: 'add',
      path: ['doc', 'steps'],
      items: [
        [2, 2],
        [9, 9],
      ],
    },
    { op: 'remove', path: ['doc', 'steps'], items: [[0]] },
    { op: 'remove', path: ['doc', 'cards'], items: [[7]] },
    { op: 'delta', path: ['doc', 'stroke'], delta, expects: '17zek4ff8xr' },
    { op: 'count', path: ['doc', 'likes'], from: 1, to: 3 },
  ]
  const state = [{ isLoad: true, changes: { doc: { value } } }, { edits }].reduce(
    (state, action) => reduce(state, { type: '@@conflux/change', ...action }),
    reduce(),
  )
  const stroke = { points: [1, 3, 4], color: [0, 0, 0], version: 2 }
  assert.deepEqual(
    [state.doc, state['@@conflux'].merge.ids],
    [{ steps: [0, 1, 2], cards: [8], stroke, likes: 7 }, {}],
  )
})

it('stored edits of texts give the same histories, and evict the same ones', () => {
  const { reduce } = redux.sharedOptions({ sync: ['doc'], merge: { 'doc.*': { kind: 'text' } } })
  const apply = (state, action) => reduce(state, { type: '@@conflux/change', ...action })
  const type = (key, id, seen, step) => ({
    op: 'text',
    path: ['doc', key],
    id,
    revision: 0,
    seen,
    steps: [step],
  })
  const first = apply(reduce(), { isLoad: true, changes: { doc: { value: { a: 'the cat' } } } })
  const edits = [
    type('a', 'x', [], { length: 7, at: 4, remove: '', insert: 'big ' }),
    type('a', 'y', [], { length: 7, at: 7, remove: '', insert: 's' }),
    type('a', 'z', ['y'], { length: 8, at: 0, remove: 'the ', insert: '' }),
    type('a', 'unknown', [], { length: 1, at: 0, remove: '', insert: '?' }),
  ]
  const state = apply(first, { edits })
  const history = '[3,["x","y","z"],[[4,0,3],[4,1],[3,0],[1,2]]]'
  assert.deepEqual(
    [state.doc, state['@@conflux'].merge.ids.doc],
    [{ a: 'big cats' }, { a: { revision: 3, history, clock: 2 } }],
  )
  const step = { length: 0, at: 0, remove: '', insert: '.' }
  const many = Array.from({ length: 3000 }, (_, i) => type(`k${i}`, 'x', [], step))
  const { ids, texts } = apply(state, { edits: many })['@@conflux'].merge
  assert.deepEqual(
    [ids.doc.a, Object.keys(ids.doc).find((key) => ids.doc[key].history), texts],
    [{ revision: 3 }, 'k1361', { clock: 3003, size: 77_033 }],
  )
})

it('reduces a stored run of sets', () => {
  const { reduce } = redux.sharedOptions({ sync: ['doc'] })
  const byId = { a: { id: 'a', x: 0 }, b: { id: 'other', x: 0 }, c: { id: 'c', x: 0, y: 0 } }
  const value = { list: [{ id: 1 }, { id: 2 }, { id: 3, done: false }], byId }
  const edits = [
    {
      op: 'sets',
      count: 3,
      path: ['doc', 'list'],
      steps: [[[1], [9], [3]], ['done']],
      value: [true],
      // That of a missing value.
      expects: ['ztntfp'],
    },
    {
      op: 'sets',
      count: 3,
      path: ['doc', 'byId'],
      steps: [['a', 'b', 'c'], [null], ['x', 'x', 'y']],
      value: [1, 2, null],
    },
    { op: 'sets', count: 1, path: ['doc', 'byId', 'c'], steps: [['x']] },
  ]
  const state = [{ isLoad: true, changes: { doc: { value } } }, { edits }].reduce(
    (state, action) => reduce(state, { type: '@@conflux/change', ...action }),
    reduce(),
  )
  assert.deepEqual(state.doc, {
    list: [{ id: 1, done: true }, { id: 2 }, { id: 3, done: false }],
    byId: { a: { id: 'a', x: 1 }, b: byId.b, c: { id: 'c', y: null } },
  })
})
