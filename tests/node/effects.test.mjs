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
