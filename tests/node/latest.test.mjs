// `perform(name, args, { latest, combine })`, the size warning, and the `pending` counter.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import { closeAll, cluster, imported, leaderOf } from './support.mjs'

const methods = {
  write: (text) => text,
  other: (text) => text,
  refuse: (why) => (why ? new Error(why) : null),
}
const reduce = (state = [], action) => (action ? [...state, action] : state)
const latest = 'title'

/** A follower with an open session. Its state lists all actions. */
const follower = async (t, options) => {
  const nodes = cluster(imported, 3, {
    methods,
    reduce,
    optimistic: true,
    electionTimeout: { min: 1000, max: 1500 },
    ...options,
  })
  t.after(() => closeAll(nodes))
  const leader = await leaderOf(nodes)
  const node = nodes.find((other) => other !== leader)
  await node.perform('refuse')
  return node
}

it('keeps 1,200 offline keystrokes in a 20 KB text as one pending perform', async (t) => {
  const start = (id) =>
    imported({
      id,
      clusterSize: 2,
      channel: { name: 'memory', channel: 'typing' },
      optimistic: true,
      methods,
      reduce,
    })
  const nodes = [start('a')]
  t.after(() => closeAll(nodes))
  const [node] = nodes
  let text = 'x'.repeat(20_000)
  const promises = []
  for (let i = 0; i < 1200; i++) {
    promises.push(node.perform('write', [(text += 'y')], { latest }))
    assert.deepEqual(node.getProvisionalState(), [text])
    if (i % 100 === 0) await nextTask()
  }
  assert.equal(node.status().pending, 1)
  nodes.push(start('b'))
  assert.deepEqual(new Set(await Promise.all(promises)), new Set([text]))
  assert.deepEqual(node.getState(), [text])
})

it('replaces only the newest perform, and only with the same method and key', async (t) => {
  const node = await follower(t)
  const calls = [
    ['write', 1],
    ['write', 1],
    ['write', 2],
    ['write', 1],
    ['other', 1],
    ['write'],
    ['write'],
    ['write', 1],
  ]
  const results = await Promise.all(
    calls.map(([name, key], i) => node.perform(name, ['abcdefgh'[i]], { latest: key })),
  )
  assert.deepEqual([results.join(''), node.getState().join('')], ['bbcdefgh', 'bcdefgh'])
})

it('holds one perform behind the one in flight, and combines only unsent arguments', async (t) => {
  const node = await follower(t)
  node.simulate({ latency: 20 })
  const promises = []
  for (const letter of 'abcd') {
    promises.push(
      node.perform('write', [letter], {
        latest,
        combine: ([earlier], [later]) => [earlier + later],
      }),
    )
    // The node sends in a microtask, and no answer can arrive in between.
    await null
  }
  assert.deepEqual(await Promise.all(promises), ['a', 'bcd', 'bcd', 'bcd'])
  assert.deepEqual(node.getState(), ['a', 'bcd'])
})

it('coalesces while the leader has the perform in flight but cannot commit it', async (t) => {
  const nodes = cluster(imported, 2, { methods, reduce, electionTimeout: { min: 2000, max: 2500 } })
  t.after(() => closeAll(nodes))
  const leader = await leaderOf(nodes)
  const other = nodes.find((node) => node !== leader)
  await leader.perform('refuse')
  other.simulate({ paused: true })
  const promises = []
  for (const letter of 'abcd') {
    promises.push(leader.perform('write', [letter], { latest }))
    await nextTask()
  }
  other.simulate({ paused: false })
  assert.deepEqual(await Promise.all(promises), ['a', 'd', 'd', 'd'])
})

it('keeps the earlier perform when its replacement is rejected, and warns before the limit', async (t) => {
  const node = await follower(t, { maxActionBytes: 2000 })
  const errors = []
  node.on('error', ({ code }) => errors.push(code))
  const write = (size, options) =>
    node.perform('write', ['x'.repeat(size)], { latest, ...options }).then(
      (text) => text.length,
      (error) => error.code,
    )
  const results = [write(1400)]
  assert.deepEqual(errors, [])
  results.push(write(1600), write(1700), write(2400))
  const invalid = [
    { latest: {} },
    { combine: 1 },
    { combine: () => 1 },
    { combine: () => assert.fail() },
    { latest: undefined, combine: () => [] },
  ]
  results.push(...invalid.map((options) => write(1, options)))
  assert.deepEqual(await Promise.all(results), [
    1700,
    1700,
    1700,
    'TOO_LARGE',
    ...invalid.map(() => 'INVALID_ARGUMENT'),
  ])
  assert.deepEqual(errors, ['NEAR_LIMIT'])
})

it('logs a warning before performs without a key fill the queue', async (t) => {
  const warn = t.mock.method(console, 'warn', () => {})
  const node = imported({
    id: 'a',
    clusterSize: 2,
    channel: { name: 'memory', channel: 'full' },
    methods,
    reduce,
  })
  t.after(() => node.close())
  for (let i = 0; i < 28; i++) node.perform('write', ['x'.repeat(500_000)]).catch(() => {})
  assert.deepEqual([node.status().pending, warn.mock.callCount()], [28, 1])
  assert.match(warn.mock.calls[0].arguments[0], /NEAR_LIMIT/)
})

it('uses the timeout of the replacement', async (t) => {
  const node = await follower(t)
  const both = [
    node.perform('write', ['a'], { latest, timeout: 0 }),
    node.perform('write', ['b'], { latest }),
  ]
  assert.deepEqual(await Promise.all(both), ['b', 'b'])
})

it('rejects nine keystrokes in a deleted card with one error', async (t) => {
  const node = await follower(t)
  const type = (why) => node.perform('refuse', [why], { latest }).catch((error) => error)
  const errors = new Set()
  for (let i = 0; i < 9; i++) errors.add(await type('deleted'))
  assert.deepEqual(
    [...errors].map(({ message }) => message),
    ['deleted'],
  )
  await type('')
  assert.ok(!errors.has(await type('deleted')), 'a rejection after a success is new')
  assert.equal((await type('locked')).message, 'locked')
})

it('returns a pending counter to 0 after an action, a rejection and a no-op', async (t) => {
  const node = await follower(t)
  let shown
  node.on('status', ({ pending }) => (shown = pending))
  for (const [name, text] of [
    ['write', 'a'],
    ['refuse', 'no'],
    ['refuse', ''],
  ]) {
    const done = node.perform(name, [text]).catch(() => {})
    assert.equal((shown = node.status().pending), 1)
    await done
    assert.equal(shown, 0)
  }
})

it('sends a held perform as soon as a different one follows', async (t) => {
  const node = await follower(t)
  const sends = async (text, options) => {
    const before = node.status().counters.framesSent
    node.perform('write', [text], options)
    await null
    return node.status().counters.framesSent > before
  }
  assert.deepEqual(
    [await sends('a', { latest }), await sends('b', { latest }), await sends('c')],
    [true, false, true],
  )
  await node.settled()
  assert.deepEqual(node.getState(), ['a', 'b', 'c'])
})

it('hands back the arguments that were sent, and only the newest value of a series', async (t) => {
  const node = await follower(t)
  const events = []
  node.on('rejected', ({ args }) => events.push(args))
  const handedBack = () => node.status().handedBack.map(({ args }) => args[1])
  const type = async (letters, options) => {
    node.simulate({ isolated: true })
    const performs = [...letters].map((letter) => node.perform('refuse', ['no', letter], options))
    node.simulate({ isolated: false })
    await Promise.allSettled(performs)
  }
  const combine = ([why, earlier], [, later]) => [why, earlier + later]
  await type('words', { latest: 'text', combine })
  await type('more', { latest: 'text', combine })
  assert.equal(handedBack().join(''), 'wordsmore')
  assert.deepEqual(events[0], ['no', handedBack()[0]])

  for (const entry of node.status().handedBack) entry.dismiss()
  await type('123', { latest: 'slider' })
  assert.deepEqual(handedBack(), ['3'])
  await type('456', { latest: 'slider' })
  assert.deepEqual(handedBack(), ['6'])
})
