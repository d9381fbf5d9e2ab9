// What keeps large states and bursts fast must not change any result.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'
import { disk, members, warnings } from './stores.mjs'
import { closeAll, cluster, imported as conflux, leaderOf } from './support.mjs'

const load = (name) => import(pathToFileURL(path.join(modulesDir, name)).href)
const { stringify } = await load('stringify.js')

const methods = { dispatch: (action) => action }
const open = (t, options) => {
  const node = conflux({ ...members(1)[0], methods, ...options })
  t.after(() => node.close())
  return node
}
const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
/** Makes the log long enough for a check and a snapshot. */
const fillLog = (node) => node.perform('dispatch', ['x'.repeat(500_000)])
const snapshotOf = async (node) => {
  while (node.status().snapshotIndex === 0) await nextTask()
}

describe('serializing in pieces', () => {
  it('gives the text of JSON.stringify, so that hashes match those of older releases', () => {
    let seed = 1
    const draw = (count) => (seed = (seed * 48_271) % 2_147_483_647) % count
    const LEAVES = [
      0,
      -0,
      1e21,
      NaN,
      '',
      'a"\n',
      '😀',
      '\ud800',
      true,
      null,
      undefined,
      () => {},
      new Date(0),
      new Map(),
      Object.create(null),
      { toJSON: () => 1 },
      Array(2),
      [],
      {},
    ]
    const KEYS = ['a', '__proto__', '7', '0', '"', '\udc00']
    const value = (depth) => {
      if (depth === 0 || draw(5) === 0) return LEAVES[draw(LEAVES.length)]
      const parts = Array.from({ length: draw(depth === 5 ? 80 : 7) }, () => value(depth - 1))
      return draw(2)
        ? parts
        : Object.fromEntries(parts.map((part, i) => [KEYS[draw(9)] ?? `key ${i}`, part]))
    }
    for (let i = 0; i < 100; i++) {
      const state = [value(5)]
      assert.equal([...stringify(state)].join(''), JSON.stringify(state))
    }
  })

  it('keeps the pieces short, whatever the shape of the state', () => {
    const rows = Array.from({ length: 20_000 }, (_, id) => ({ id, text: 'x'.repeat(50) }))
    const pages = Array.from({ length: 20 }, (_, page) => ({
      rows: rows.slice(page * 1000, page * 1000 + 1000),
    }))
    for (const state of [rows, { app: { table: { byId: { ...rows } } } }, { pages }]) {
      assert.ok(Math.max(...Array.from(stringify(state), (piece) => piece.length)) < 70_000)
    }
  })

  it('ends if a list shrinks meanwhile, and handles deep objects without a prototype', () => {
    const list = Array(3).fill('x'.repeat(100_000))
    const pieces = stringify(list)
    pieces.next()
    list.length = 0
    assert.equal(pieces.next().value, ']')
    const deep = Array.from({ length: 20_000 }).reduce(
      (inner) => Object.assign(Object.create(null), { toJSON: inner }),
      0,
    )
    assert.equal(
      [...stringify(deep)].join(''),
      `${'{"toJSON":'.repeat(20_000)}0${'}'.repeat(20_000)}`,
    )
  })

  /** `slow` fills a piece. Once `onRead` is set, reading it takes longer than a turn. */
  const slowState = () => {
    const probe = { onRead: undefined }
    const slow = {
      get text() {
        return (probe.onRead && (probe.onRead(), block(20)), 'x'.repeat(100_000))
      },
    }
    return { probe, slow }
  }

  it('lets other tasks run meanwhile', async (t) => {
    const { probe, slow } = slowState()
    const events = []
    const last = {
      get text() {
        return (events.length > 0 && events.push('last piece'), '')
      },
    }
    const node = open(t, {
      reduce: (state = {}, action) =>
        action === 'grow' ? { parts: [slow, slow, slow, slow], last } : state,
    })
    for (let i = 0; i < 21; i++) await node.perform('dispatch', ['grow'])
    probe.onRead = () => {
      if (events.length > 0) return
      events.push('first piece')
      setImmediate(() => events.push('task'))
    }
    await fillLog(node)
    while (events.length < 3) await nextTask()
    assert.deepEqual(events.slice(0, 3), ['first piece', 'task', 'last piece'])
  })

  it('finishes before an optimistic perform runs a reducer that mutates', async (t) => {
    warnings(t)
    const { probe, slow } = slowState()
    const reduce = (state = { slow: null, items: [] }, action) => {
      if (action?.item) state.items.push(action.item)
      return action === 'grow' ? { ...state, slow } : { ...state }
    }
    const options = { ...members(1)[0], storage: disk(), reduce }
    const node = open(t, options)
    for (let i = 0; i < 21; i++) await node.perform('dispatch', ['grow'])
    const added = new Promise((resolve) => {
      probe.onRead = () => {
        probe.onRead = undefined
        setImmediate(() => {
          resolve(node.perform('dispatch', [{ item: 'once' }], { optimistic: true }))
          node.getProvisionalState()
        })
      }
    })
    await fillLog(node)
    await added
    await snapshotOf(node)
    await node.close()
    const restarted = open(t, options)
    await restarted.ready
    assert.deepEqual(restarted.getState().items, ['once'])
  })
})

describe('normalizing a state', () => {
  it('is left to the leader, unless it changes something', async (t) => {
    let reads = 0
    const reduce = (state = {}, action) =>
      action
        ? {
            get probe() {
              return (reads++, 0)
            },
            ...(action.isOdd && { gone: undefined, zero: -0 }),
          }
        : state
    const readsOf = async (size) => {
      const nodes = cluster(conflux, size, { methods, reduce })
      t.after(() => closeAll(nodes))
      const leader = await leaderOf(nodes)
      const dispatch = async (action) => {
        await leader.perform('dispatch', [action])
        await Promise.all(nodes.map((node) => node.read()))
      }
      // The first actions are also compared as JSON, to find reducers that mutate.
      for (let i = 0; i < 21; i++) await dispatch({})
      reads = 0
      await dispatch({})
      const counted = reads
      await dispatch({ isOdd: true })
      for (const node of nodes) assert.deepEqual(node.getState(), { probe: 0, zero: 0 })
      return counted
    }
    assert.deepEqual([await readsOf(1), await readsOf(3)], [1, 1])
  })

  it('happens before an optimistic state is shown, however large it is', async (t) => {
    const todos = Object.fromEntries(
      Array.from({ length: 20_000 }, (_, id) => [`todo-${id}`, { id }]),
    )
    const node = open(t, {
      optimistic: true,
      reduce: (state = todos, id) => (id ? { ...state, [id]: undefined } : state),
    })
    await node.ready
    const removed = node.perform('dispatch', ['todo-7'])
    assert.deepEqual(
      ['todo-7' in node.getState(), 'todo-7' in node.getProvisionalState()],
      [true, false],
    )
    await removed
  })

  it('refuses only the new parts of a state that was loaded', async (t) => {
    const reduce = (state = { history: null, log: [], rows: [{ n: 1 }] }, action) => {
      if (action === 'deeper') return { ...state, history: { previous: state.history } }
      if (action === 'cycle') {
        const item = {}
        state.log.push((item.self = item))
        return { ...state, last: item }
      }
      if (action === 'hole') return { ...state, rows: [undefined] }
      return action === 'nan' ? { ...state, rows: [...state.rows, { n: NaN }] } : state
    }
    const options = { ...members(1)[0], storage: disk(), reduce }
    const node = open(t, options)
    await Promise.all(Array.from({ length: 1_100 }, () => node.perform('dispatch', ['deeper'])))
    await fillLog(node)
    await snapshotOf(node)
    await node.close()
    const restarted = open(t, options)
    await restarted.perform('dispatch', ['deeper'])
    await assert.rejects(restarted.perform('dispatch', ['cycle']), {
      code: 'NOT_JSON',
      message: /^the state\.last\.self is a circular reference/,
    })
    await assert.rejects(restarted.perform('dispatch', ['nan']), {
      code: 'NOT_JSON',
      message: /^the state\.rows\[1\]\.n is NaN/,
    })
    await assert.rejects(restarted.perform('dispatch', ['hole']), {
      code: 'NOT_JSON',
      message: /^the state\.rows\[0\] is undefined/,
    })
  })
})

it('counts the time of optimistic performs towards the next snapshot', async (t) => {
  const node = open(t, {
    optimistic: true,
    reduce: (state = 0, action) => (action ? (block(30), state + 1) : state),
  })
  await node.ready
  node.on('provisional', () => {})
  while (node.status().snapshotIndex === 0 && node.getState() < 100)
    await node.perform('dispatch', [1])
  assert.ok(node.getState() < 100)
})
