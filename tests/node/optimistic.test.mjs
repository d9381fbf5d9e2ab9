// Optimistic performs: what the user sees before anybody has judged them, and what becomes of it.
import assert from 'node:assert/strict'
import { after, before, describe, it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import v8 from 'node:v8'
import vm from 'node:vm'
import {
  closeAll,
  cluster,
  imported as conflux,
  leaderOf,
  methods,
  reduce,
  until,
} from './support.mjs'

describe('an optimistic perform', () => {
  const runs = []
  let nodes, leader, follower

  before(async () => {
    const more = {
      // Notes each run: where, in advance or not, and for which perform.
      count(name) {
        runs.push([name, this.status().id, this.optimistic, this.performId, this.performer.id])
        return `${name} at ${this.getProvisionalState().length}`
      },
      // The judge refuses what seemed possible here.
      bold() {
        return this.optimistic ? 'bold' : new Error('no')
      },
      nested(thing) {
        this.perform('append', [`${thing} again`])
        return thing
      },
    }
    nodes = cluster(conflux, 3, { methods: { ...methods, ...more }, optimistic: true })
    leader = await leaderOf(nodes)
    await Promise.all(nodes.map((node) => node.ready))
    follower = nodes.find((node) => node !== leader)
  })
  after(() => closeAll(nodes))

  it('shows when perform() returns, on the leader and elsewhere, and counts later', async () => {
    for (const node of [leader, follower]) {
      const before = node.getState()
      const done = node.perform('append', ['now'])
      assert.deepEqual(node.getProvisionalState(), [...before, 'now'])
      assert.equal(node.getProvisionalState(), node.getProvisionalState(), 'the same reference')
      assert.equal(node.getState(), before)
      assert.equal(await done, 'now')
      assert.deepEqual(node.getState(), [...before, 'now'])
      assert.equal(node.getProvisionalState(), node.getState())
    }
  })

  it('builds on those before it', async () => {
    const before = follower.getState()
    const done = ['a', 'b', 'a'].map((thing) => follower.perform('once', [thing]))
    assert.deepEqual(follower.getProvisionalState(), [...before, 'a', 'b'])
    await assert.rejects(done[2], /again/)
    assert.deepEqual(follower.getState(), [...before, 'a', 'b'])
  })

  it('disappears when the judge refuses it', async () => {
    const before = follower.getState()
    const done = follower.perform('bold')
    assert.deepEqual(follower.getProvisionalState(), [...before, 'bold'])
    await assert.rejects(done, /no/)
    assert.deepEqual(follower.getProvisionalState(), before)
  })

  it('runs again when something else comes first', async () => {
    const before = follower.getState().length
    const other = leader.perform('append', ['first'])
    const done = follower.perform('count', ['x'])
    assert.equal(follower.getProvisionalState().at(-1), `x at ${before}`)
    await Promise.all([other, done])
    assert.deepEqual(follower.getState().slice(before), ['first', `x at ${before + 1}`])
    const ids = new Set(runs.map(([, , , id]) => id))
    assert.equal(ids.size, 1, 'each run sees the same id')
    const me = follower.status().id
    const seen = runs.map(([, at, optimistic, , performer]) => [at, optimistic, performer])
    assert.deepEqual(seen[0], [me, true, me])
    assert.deepEqual(seen.at(-1), [leader.status().id, false, me])
  })

  it('is told before perform() returns, and once for each change', async () => {
    const told = []
    const stop = follower.on('provisional', (state) => told.push(state.at(-1)))
    const done = follower.perform('append', ['tell'])
    assert.deepEqual(told, ['tell'])
    await done
    leader.perform('append', ['other'])
    await until([follower], () => follower.getState().at(-1) === 'other')
    await new Promise(setImmediate)
    stop()
    assert.equal(told.at(-1), 'other')
    assert.equal(new Set(told).size, 2)
  })

  it('may be made by a listener: each listener hears the newest state last', async () => {
    const heard = [[], []]
    const before = follower.getProvisionalState().length
    let inner
    const stops = heard.map((list) =>
      follower.on('provisional', (state) => {
        list.push(state.length - before)
        inner ??= follower.perform('append', ['and this'])
      }),
    )
    await follower.perform('append', ['this'])
    await inner
    await new Promise(setImmediate)
    stops.forEach((stop) => stop())
    for (const list of heard)
      assert.deepEqual([list[0], list.at(-1), list.toSorted()], [1, 2, list])
  })

  it('does not show if it says so, and shows on other nodes if it says so', async () => {
    const before = follower.getProvisionalState()
    const done = follower.perform('append', ['later'], { optimistic: false })
    assert.equal(follower.getProvisionalState(), before)
    await done
    const [plain] = cluster(conflux, 1)
    await plain.ready
    const first = plain.perform('append', ['hidden'])
    assert.deepEqual(plain.getProvisionalState(), [])
    await first
    const second = plain.perform('append', ['shown'], { optimistic: true, timeout: 5000 })
    assert.deepEqual(plain.getProvisionalState(), ['hidden', 'shown'])
    await second
    await assert.rejects(plain.perform('append', ['x'], { optimistic: 'yes' }), {
      code: 'INVALID_ARGUMENT',
    })
    await assert.rejects(plain.perform('append', ['x'], { timeout: 'soon' }), {
      code: 'INVALID_ARGUMENT',
    })
    await plain.close()
    const wrong = () => cluster(conflux, 1, { optimistic: 'yes' })
    assert.throws(wrong, /`optimistic` must be true or false, and is "yes"/)
  })

  it('performs what its method performs once', async () => {
    const before = follower.getState().length
    await follower.perform('nested', ['deep'])
    await until([follower], () => follower.getState().length === before + 2)
    await follower.perform('append', ['last'])
    assert.deepEqual(follower.getState().slice(before), ['deep', 'deep again', 'last'])
  })

  it('shows before the cluster has formed, and disappears when the node closes', async () => {
    const [alone] = cluster(conflux, 3, { optimistic: true }).map((node, i) =>
      i === 0 ? node : void node.close(),
    )
    const done = alone.perform('append', ['early'])
    assert.deepEqual(alone.getProvisionalState(), ['early'])
    const ends = alone.close()
    await assert.rejects(done, { code: 'CLOSED' })
    await ends
    assert.deepEqual(alone.getProvisionalState(), [])
  })

  it('is cheap when a thousand are pending', async (test) => {
    let reduced = 0
    const counting = (state, action) => {
      reduced += 1
      return reduce(state, action)
    }
    const many = cluster(conflux, 3, { reduce: counting, optimistic: true })
    test.after(() => closeAll(many))
    const judge = await leaderOf(many)
    const node = many.find((other) => other !== judge)
    await node.ready
    reduced = 0
    const all = Array.from({ length: 1000 }, (_, i) => {
      const done = node.perform('append', [i])
      assert.equal(node.getProvisionalState().length, i + 1)
      return done
    })
    assert.equal(reduced, 1000, 'each has run once so far')
    await Promise.all(all)
    await until(many, () => many.every((one) => one.getState().length === 1000))
    assert.equal(reduced, 3000, 'each node has reduced each action once')
  })
})

it('a long queue of optimistic performs does not keep a state for each', async (t) => {
  v8.setFlagsFromString('--expose-gc')
  const states = []
  const watching = (state, action) =>
    states[states.push(new WeakRef(reduce(state, action))) - 1].deref()
  const [node] = cluster(conflux, 1, { reduce: watching, optimistic: true })
  t.after(() => node.close())
  await node.ready
  node.simulate({ paused: true })
  const items = Array.from({ length: 3000 }, (_, i) => i)
  const done = items.map((item) => node.perform('append', [item]))
  const shown = node.getProvisionalState()
  await nextTask()
  vm.runInNewContext('gc')()
  assert.ok(states.filter((state) => state.deref()).length <= 1024 + 16 + 2)
  node.simulate({ paused: false })
  await Promise.all(done)
  assert.deepEqual(shown, items)
  assert.equal(node.getState(), shown, 'the commit keeps the identity of what was rendered')
})

// Mutation is noticed at once only in a small state.
for (const [count, padding] of [
  [1100, ''],
  [1000, 'x'.repeat(20_000)],
]) {
  it(`a reducer that mutates runs once for each of ${count} optimistic performs`, async (t) => {
    t.mock.method(console, 'warn', () => {})
    const mutating = (state = { items: [], padding }, item) => {
      if (item !== null) state.items.push(item)
      return { ...state }
    }
    const [node] = cluster(conflux, 1, {
      methods: { add: (item) => item },
      reduce: mutating,
      optimistic: true,
    })
    t.after(() => node.close())
    await node.ready
    const items = Array.from({ length: count }, (_, i) => i)
    const done = items.map((item) => node.perform('add', [item]))
    node.getProvisionalState()
    await Promise.all(done)
    assert.deepEqual(node.getState().items, items)
  })
}

it('an optimistic perform stays visible while a slow subscriber interrupts a turn', async (t) => {
  const nodes = cluster(conflux, 2)
  t.after(() => closeAll(nodes))
  const leader = await leaderOf(nodes)
  const follower = nodes.find((node) => node !== leader)
  follower.subscribe(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20))
  const done = [1, 2, 3].map((n) => follower.perform('append', [n], { optimistic: true }))
  const changes = []
  follower.on('provisional', (state) => changes.push(state))
  await Promise.all(done)
  assert.deepEqual(
    changes.filter((state) => state.length !== 3),
    [],
  )
})

it('a guest’s first optimistic perform stays visible when a snapshot arrives before its commit', async (t) => {
  const join = (role) =>
    conflux({ channel: { name: 'memory', room: t.name, role }, methods, reduce })
  const [judge, guest] = [join('judge'), join('write')]
  t.after(() => closeAll([judge, guest]))
  await judge.perform('append', ['first'])
  await guest.read()
  const done = guest.perform('append', ['mine'], { optimistic: true })
  // The node sends the perform before it learns that the connection is lost.
  guest.simulate({ isolated: true })
  // Several snapshots, so that the relay drops the entries that the guest lacks.
  for (const size of [300_000, 400_000, 800_000]) {
    await judge.perform('append', ['x'.repeat(size)])
    for (const { lastApplied } = judge.status(); judge.status().snapshotIndex < lastApplied;)
      await nextTask()
    await judge.read()
  }
  judge.simulate({ paused: true })
  guest.simulate({ isolated: false })
  while (guest.getState().length < 4) await nextTask()
  const shown = guest.getProvisionalState().slice(4)
  judge.simulate({ paused: false })
  await done
  assert.deepEqual([shown, guest.getState().slice(4)], [['mine'], ['mine']])
})
