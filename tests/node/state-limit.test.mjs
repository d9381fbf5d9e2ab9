// The limit on a room's state. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { it } from 'node:test'
import { createShared } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { imported as conflux } from './support.mjs'

const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const bytesOf = (value) => Buffer.byteLength(JSON.stringify(value))
const methods = { run: (action) => action }

const open = (t, options) => {
  const node = conflux({ channel: { name: 'memory', room: randomUUID() }, methods, ...options })
  t.after(() => node.close())
  return node
}

/** A copy of a value with one random change somewhere inside. */
const mutate = (value, random) => {
  const text = () => ['a', 'é', '😀', '"\n\0'][random(4)].repeat(random(random(5) ? 9 : 900))
  const fresh = () => [text(), random(999), null, [], {}, [text(), { a: true }]][random(6)]
  if (typeof value === 'string' && value.isWellFormed()) {
    const [letters, at] = [[...value], random(value.length + 1)]
    return letters.toSpliced(at, random(3), text()).join('')
  }
  if (typeof value !== 'object' || !value || random(30) === 0) return fresh()
  const entries = Object.entries(value)
  const [at, kind] = [random(entries.length + 1), random(6)]
  if (at === entries.length || kind === 0) entries.splice(at, 0, [`k${random(99)}é`, fresh()])
  else if (kind === 1) entries.splice(at, 1)
  else if (kind === 2) entries.push(...entries.splice(at, 1))
  else entries[at] = [entries[at][0], mutate(entries[at][1], random)]
  return Array.isArray(value) ? entries.map(([, part]) => part) : Object.fromEntries(entries)
}

it('the judge refuses exactly the actions that grow the JSON beyond the limit', async (t) => {
  const maxStateBytes = 4000
  const reduce = (state = { root: [] }, action) => {
    if (!action) return state
    const root = mutate(state.root, generator(action.seed))
    return { root: typeof root === 'object' && root ? root : [root] }
  }
  const node = open(t, { reduce, maxStateBytes })
  const counts = { accepted: 0, refused: 0 }
  for (let i = 0; i < 1000 * Number(process.env.CONFLUX_SEEDS ?? 1); i++) {
    const action = { seed: FIRST * 1e5 + i }
    const bytes = bytesOf(reduce(node.getState(), action))
    const error = await node.perform('run', [action]).then(
      () => undefined,
      (error) => error,
    )
    counts[error ? 'refused' : 'accepted']++
    assert.equal(Boolean(error), bytes > maxStateBytes, `action ${i}: ${bytes} bytes`)
    if (error)
      assert.match(`${error.code} ${error.message}`, RegExp(`^TOO_LARGE .* ${bytes} bytes`))
  }
  assert.ok(counts.accepted > 100 && counts.refused > 10, JSON.stringify(counts))
})

it('a small action cannot multiply the state past the default of 32 MiB', async (t) => {
  const reduce = (state = ['x'.repeat(2 ** 20 - 8)], action) =>
    action ? [...state, ...state] : state
  const node = open(t, { reduce })
  const results = await Promise.allSettled(Array.from('1234567', () => node.perform('run', [1])))
  assert.equal(node.getState().length, 32)
  assert.match(results[5].reason.message, /`maxStateBytes` allows 33554432/)
})

it('a state with `serialize` counts as it is saved', async (t) => {
  const node = open(t, {
    reduce: (state = new Set(), action) => (action ? new Set(state).add(action) : state),
    serialize: (state) => [...state],
    deserialize: (json) => new Set(json),
    maxStateBytes: 1000,
  })
  await node.perform('run', ['a'.repeat(600)])
  await assert.rejects(node.perform('run', ['b'.repeat(600)]), { code: 'TOO_LARGE' })
  await node.perform('run', ['c'])
})

it('a state that is deeper than the stack is measured', async (t) => {
  const reduce = (state = {}, action) =>
    action ? Array.from({ length: 900 }).reduce((previous) => ({ previous }), state) : state
  const node = open(t, { reduce, maxStateBytes: 13 * 900 * 20 + 2 })
  for (let i = 0; i < 20; i++) await node.perform('run', [1])
  await assert.rejects(node.perform('run', [1]), { code: 'TOO_LARGE' })
})

it('a full document takes removals, although they first add to its bookkeeping', async (t) => {
  const rejected = []
  const board = createShared({
    conflux,
    channel: { name: 'memory' },
    room: randomUUID(),
    initial: { rows: null, text: '', filler: '' },
    merge: { text: { kind: 'text' } },
    maxStateBytes: 10_000,
    onRejected: ({ message }) => rejected.push(message),
  })
  t.after(board.close)
  await board.ready()
  const set = (...change) => board.set(...change) ?? board.settled()
  await set({ rows: Array.from({ length: 100 }, (_, n) => ({ n })), text: 'some text' })
  await set('filler', 'x')
  await set('filler', 'x'.repeat(10_001 - bytesOf(board.node.getState())))
  assert.deepEqual([bytesOf(board.node.getState()), rejected], [10_000, []])
  await set('text', 'some text!')
  assert.match(rejected.pop(), /the room is full/)

  await set('rows', (rows) => rows.slice(1))
  await set('text', 'some tex')
  assert.ok(bytesOf(board.node.getState()) > 10_000)
  await set('filler', '')
  await set('text', 'some text!')
  assert.deepEqual([board.getState().rows.length, board.getState().text], [99, 'some text!'])
  assert.deepEqual(rejected, [])
})

it('`maxStateBytes` must be a positive number, of a room', (t) => {
  const reduce = (state = 0) => state
  for (const maxStateBytes of ['32MB', 0, -1, NaN])
    assert.throws(() => open(t, { reduce, maxStateBytes }), /`maxStateBytes` must be a number/)
  const cluster = { id: 'a', clusterSize: 1, channel: { name: 'memory' } }
  assert.throws(() => open(t, { reduce, ...cluster, maxStateBytes: 9 }), /`maxStateBytes`.* rooms/)
})
