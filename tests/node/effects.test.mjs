// Effects outside of the state, each carried out at least once, by one node at a time.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { closeAll, cluster, imported as conflux, leaderOf, packageDir, until } from './support.mjs'

const { runEffects } = await import(pathToFileURL(path.join(packageDir, 'effects.js')).href)

const methods = {
  order(what) {
    return { type: 'ORDER', id: this.performId, what }
  },
  sent(id) {
    return this.getProvisionalState().outbox.some((mail) => mail.id === id)
      ? { type: 'SENT', id }
      : null
  },
}
const reduce = (state = { outbox: [], sent: 0 }, action) => {
  if (action?.type === 'ORDER')
    return { ...state, outbox: [...state.outbox, { id: action.id, what: action.what }] }
  if (action?.type === 'SENT')
    return { outbox: state.outbox.filter(({ id }) => id !== action.id), sent: state.sent + 1 }
  return state
}
const make = async (size) => {
  const nodes = cluster(conflux, size, { methods, reduce })
  await Promise.all(nodes.map((node) => node.ready))
  return nodes
}
const outbox = (state) => state.outbox

describe('runEffects', () => {
  it('waits for a time that is an ISO string, and reports one that it cannot read', async (t) => {
    const [[node], ran] = [await make(1), []]
    const reported = t.mock.method(console, 'error', () => {})
    const run = ({ what }) => ran.push(what)
    t.after(runEffects(node, { outbox, due: ({ what }) => what, run, done: 'sent' }))
    const [tomorrow, past] = [new Date(Date.now() + 86_400_000), '2020-01-01T00:00:00+01:00']
    for (const due of [tomorrow.toISOString(), 'soon', past]) await node.perform('order', [due])
    await until([node], () => node.getState().sent > 0)
    const codes = reported.mock.calls.map((call) => call.arguments[0].code)
    assert.deepEqual([ran, codes], [[past], ['INVALID_OPTIONS']])
    await closeAll([node])
  })

  it('says which option is missing', () => {
    assert.throws(() => runEffects({}, { outbox, run: () => {} }), {
      code: 'INVALID_OPTIONS',
      message: /`done` must be the name of a method, and is nothing/,
    })
  })

  it('carries out each item once, on the leader', async (test) => {
    const nodes = await make(3)
    test.after(() => closeAll(nodes))
    const mails = []
    for (const node of nodes) {
      runEffects(node, {
        outbox,
        done: 'sent',
        run: async (mail) => mails.push([node.status().role, mail.what, mail.id]),
      })
    }
    await Promise.all(nodes.map((node, i) => node.perform('order', [`tea ${i}`])))
    await until(nodes, () => nodes.every((node) => node.getState().sent === 3))
    assert.deepEqual(
      mails.map(([role, what]) => [role, what]).toSorted(),
      [0, 1, 2].map((i) => ['leader', `tea ${i}`]),
    )
    assert.equal(new Set(mails.map(([, , id]) => id)).size, 3)
  })

  it('goes on with another node when the one that does it ends', async (test) => {
    const nodes = await make(3)
    test.after(() => closeAll(nodes))
    const leader = await leaderOf(nodes)
    const [begun, ended] = [[], []]
    for (const node of nodes) {
      runEffects(node, {
        outbox,
        done: 'sent',
        run: (mail, signal) => {
          begun.push(node)
          // The first leader never gets it done.
          if (node !== leader) return undefined
          return new Promise((_, reject) => {
            signal.addEventListener('abort', () => reject(ended.push(node)))
          })
        },
      })
    }
    await nodes.find((node) => node !== leader).perform('order', ['tea'])
    await until(nodes, () => begun.length === 1)
    await leader.close()
    const others = nodes.filter((node) => node !== leader)
    await until(others, () => others.every((node) => node.getState().sent === 1))
    assert.deepEqual([begun[0] === leader, begun.length, ended.length], [true, 2, 1])
  })

  it('tries again after a pause, and reports why', async (test) => {
    test.mock.timers.enable({ apis: ['setTimeout'] })
    const reported = test.mock.method(console, 'error', () => {})
    const [node] = await make(1)
    test.after(() => node.close())
    let attempts = 0
    const failed = new Promise((resolve) => {
      runEffects(node, {
        outbox,
        done: 'sent',
        run: async () => {
          attempts += 1
          setImmediate(resolve)
          if (attempts < 3) throw new Error('the mail server is asleep')
        },
      })
    })
    await node.perform('order', ['tea'])
    await failed
    for (const pause of [1000, 2000]) {
      test.mock.timers.tick(pause - 1)
      await new Promise(setImmediate)
      const before = attempts
      test.mock.timers.tick(1)
      await new Promise(setImmediate)
      assert.equal(attempts, before + 1)
    }
    await until([node], () => node.getState().sent === 1)
    // Node.js warns there that it can replace timers.
    const errors = reported.mock.calls.flatMap(({ arguments: [error] }) =>
      error instanceof Error ? error.message : [],
    )
    assert.deepEqual(errors, Array(2).fill('the mail server is asleep'))
  })
})

describe('an effect', { timeout: 60_000 }, () => {
  /** One node whose state is the outbox, and whose methods replace it. */
  const start = async (t, options, finish = () => []) => {
    const calls = []
    const record = (name) =>
      function (id) {
        calls.push([name, id])
        return { items: finish(this.getProvisionalState()) }
      }
    const [node] = cluster(conflux, 1, {
      methods: { set: (...items) => ({ items }), done: record('done'), failed: record('failed') },
      reduce: (items = [], action) => action?.items ?? items,
    })
    t.after(() => node.close())
    await node.ready
    t.after(runEffects(node, { outbox: (items) => items, done: 'done', ...options }))
    return { node, calls }
  }
  /** A `run` that lasts until the test ends it. */
  const held = () => {
    const runs = []
    const run = (item, signal) => new Promise((end) => runs.push({ item, signal, end }))
    return { runs, run }
  }
  const due = (item) => item.due

  it('runs again when `done` moves its time, without any other change', async (t) => {
    const times = []
    const repeat = ([item]) => (times.length < 4 ? [{ ...item, due: Date.now() + 20 }] : [])
    const { node } = await start(t, { due, run: (item) => times.push(item.due) }, repeat)
    await node.perform('set', [{ id: 'reminder', due: 1 }])
    await until([node], () => node.getState().length === 0)
    assert.equal(new Set(times).size, 4)
  })

  it('pauses before it runs again if `done` leaves its item as it was', async (t) => {
    t.mock.timers.enable({ apis: ['setTimeout'] })
    let runs = 0
    const { node, calls } = await start(t, { run: () => runs++ }, (items) => items)
    await node.perform('set', [{ id: 'stuck' }])
    await until([node], () => calls.length === 1)
    for (let i = 0; i < 20; i++) await node.perform('set', [{ id: 'stuck' }])
    assert.equal(runs, 1)
    t.mock.timers.tick(1000)
    await until([node], () => calls.length === 2)
  })

  it('goes on when its item is filtered out of the outbox', async (t) => {
    const { runs, run } = held()
    const { node } = await start(t, { run })
    await node.perform('set', [{ id: 'a' }])
    await node.perform('set', [])
    assert.deepEqual([runs.length, runs[0].signal.aborted], [1, false])
  })

  it('is aborted with `cancelable` when its item is removed or postponed, and is not done', async (t) => {
    const { runs, run } = held()
    const { node, calls } = await start(t, { run, due, cancelable: true })
    await node.perform('set', [{ id: 'removed' }, { id: 'postponed' }, { id: 'kept' }])
    await node.perform('set', [{ id: 'postponed', due: Date.now() + 1e6 }, { id: 'kept' }])
    assert.deepEqual(
      runs.map(({ signal }) => signal.aborted),
      [true, true, false],
    )
    await node.perform('set', [{ id: 'postponed', due: 1 }, { id: 'kept' }])
    assert.deepEqual(runs[3].item, { id: 'postponed', due: 1 })
    for (const { end } of runs.slice(0, 3)) end()
    await until([node], () => node.getState().length === 0)
    assert.deepEqual(calls, [['done', 'kept']])
  })

  it('is given up after its `attempts`, each of which gets the current item', async (t) => {
    const reported = t.mock.method(console, 'error', () => {})
    const seen = []
    const run = async ({ id, version }) => {
      seen.push(version)
      await node.perform('set', [{ id, version: version + 1 }])
      throw new Error('unavailable')
    }
    const { node, calls } = await start(t, { run, attempts: 2, failed: 'failed' })
    await node.perform('set', [{ id: 'mail', version: 1 }])
    await until([node], () => node.getState().length === 0)
    assert.deepEqual([seen, calls, reported.mock.callCount()], [[1, 2], [['failed', 'mail']], 2])
  })

  it('runs at every kind of time that a number can be made of, and reports the others', async (t) => {
    const reported = t.mock.method(console, 'error', () => {})
    const [past, future] = [Date.now() - 1000, Date.now() + 1e6]
    const now = [undefined, null, 0, -1, -Infinity, past, past + 0.5, `${past}`, new Date(past)]
    const later = [future, `${future}`, new Date(future), Infinity, Number.MAX_VALUE]
    const unreadable = [NaN, 'tomorrow', '2020-01-01T00:00', {}, { valueOf: 1, toString: 1 }]
    const [times, { runs, run }] = [[...now, ...later, ...unreadable], held()]
    const { node } = await start(t, { run, due: ({ id }) => times[id] })
    const items = times.map((_, id) => ({ id }))
    for (let i = 0; i < 2; i++) await node.perform('set', items)
    assert.deepEqual(
      [runs.map(({ item }) => times[item.id]), reported.mock.callCount()],
      [now, unreadable.length],
    )
  })

  it('is reported once if its id is never the same, while the others run', async (t) => {
    const reported = t.mock.method(console, 'error', () => {})
    const ids = { nan: () => NaN, object: () => ({}), random: Math.random, good: () => 'good' }
    const outbox = (names) => names.map((name) => ({ id: ids[name]() }))
    const { runs, run } = held()
    const { node } = await start(t, { outbox, run })
    for (let i = 0; i < 2; i++) await node.perform('set', Object.keys(ids))
    assert.deepEqual([runs.map(({ item }) => item.id), reported.mock.callCount()], [['good'], 1])
  })

  it('has its options checked', () => {
    for (const [options, message] of [
      [{ attempts: 0 }, /`attempts` must be a whole number above 0, and is 0/],
      [{ failed: 'failed' }, /`failed` needs `attempts`/],
      [{ cancelable: 'yes' }, /`cancelable` must be true or false/],
    ]) {
      assert.throws(() => runEffects({}, { outbox, run() {}, done: 'done', ...options }), {
        code: 'INVALID_OPTIONS',
        message,
      })
    }
  })
})
