// One writer cannot keep a server from other rooms.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { entry, listening, visitor } from './app-server.mjs'
import { HEAVY, ORDINARY, seed, shared } from './heavy-changes.mjs'
import { eventually, numbers } from './support.mjs'

const { revokeAccess } = await entry('server.js')
const serveDocuments = (t, options) =>
  listening(t, { methods: undefined, reduce: undefined, shared, seed, ...options })
const outcomeOf = (promise) =>
  promise.then(
    () => 'accepted',
    ({ code }) => code,
  )

it('a change whose work grows with its size times that of the document is refused', async (t) => {
  const server = await serveDocuments(t, { methodTimeout: 0 })
  for (const [name, [kind, make]] of Object.entries(HEAVY)) {
    const room = `${kind}:1000000:${name}`
    const { state } = await server.read(room)
    const refused = server.perform(room, ...make(1e6, state), { timeout: 60_000 })
    await assert.rejects(refused, { code: 'TOO_LARGE', message: /too much work/ }, name)
    assert.deepEqual((await server.read(room)).state, state, name)
  }
  // No time limit stops these changes, so a busy machine may miss the relay's heartbeat meanwhile.
  const errors = server.errors.filter(({ message }) => !/blocked or unreachable/.test(message))
  assert.deepEqual(errors, [])
})

it('large ordinary changes are within the budget', async (t) => {
  const server = await serveDocuments(t)
  for (const [name, [kind, make]] of Object.entries(ORDINARY)) {
    const room = `${kind}:500000:${name}`
    const action = await server.perform(room, ...make(500_000), { timeout: 60_000 })
    assert.ok(action.edits.length > 0, name)
  }
})

it('a stored change replays, although the judge would refuse it', async (t) => {
  const [kind, make] = HEAVY['hashes a list after each edit']
  const [, [change]] = make(20_000)
  const room = `${kind}:1000000`
  // A method's own action is not judged again, and stands for one that an earlier release accepted.
  const { sharedOptions } = await entry('redux.js')
  const { reduce } = sharedOptions({ sync: ['doc'] })
  const load = {
    ...change,
    edits: undefined,
    isLoad: true,
    changes: { doc: { value: seed({ room }) } },
  }
  const server = await listening(t, {
    reduce,
    methods: { ...sharedOptions({ sync: ['doc'] }).methods, append: (action) => action },
    methodTimeout: 200,
    maxActionBytes: 2e6,
  })
  await server.perform(room, 'append', [JSON.parse(JSON.stringify(load))])
  await assert.rejects(server.perform(room, 'dispatch', [change]), /too much work|did not return/)
  await server.perform(room, 'append', [change], { timeout: 60_000 })
  const reader = visitor(t, server.site, 'ann', { room }, { reduce })
  await reader.ready
  assert.equal(reader.getState().doc.data[1].x, change.edits.length / 2 - 1)
})

const loop = () => {
  for (;;);
}

it('a user whose methods keep timing out loses their turn, in all rooms', async (t) => {
  let runs = 0
  const methods = { loop: () => loop(runs++), append: (value) => value }
  const server = await listening(t, { methods, methodTimeout: 1000 })
  const [ann, annElsewhere, bob] = [
    ['ann', 'r'],
    ['ann', 'other'],
    ['bob', 'r'],
  ].map(([user, room]) => visitor(t, server.site, user, { room }))
  await Promise.all([ann.ready, annElsewhere.ready, bob.ready])
  const outcomes = await Promise.all(numbers(1, 30).map(() => outcomeOf(ann.perform('loop'))))
  assert.deepEqual(
    outcomes,
    numbers(1, 30).map((n) => (n <= 2 ? 'METHOD_FAILED' : 'BUSY')),
  )
  assert.equal(runs, 2)
  await assert.rejects(annElsewhere.perform('append', [1]), { code: 'BUSY', message: /in \d+ s/ })
  assert.equal(await bob.perform('append', [2]), 2)
  await eventually(async () => (await outcomeOf(ann.perform('append', [3]))) === 'accepted')
})

it("the backend's calls never lose their turn", async (t) => {
  const server = await listening(t, { methods: { loop, append: (it) => it }, methodTimeout: 1000 })
  for (const _ of numbers(1, 2))
    await assert.rejects(server.perform('r', 'loop'), { code: 'METHOD_FAILED' })
  assert.equal(await server.perform('other', 'append', [1]), 1)
})

for (const hasLeft of [false, true]) {
  it(`a revoked user's queue does not run${hasLeft ? ', also after they have left' : ', and is handed back'}`, async (t) => {
    let [runs, role] = [0, 'write']
    const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)
    const server = await listening(t, {
      methods: { slow: () => pause(runs++) && undefined, append: (value) => value },
      authorize: ({ headers: { cookie: sub } }) => ({ sub, role: sub === 'ann' ? role : 'write' }),
    })
    const [ann, bob] = ['ann', 'bob'].map((user) => visitor(t, server.site, user))
    await Promise.all([ann.perform('append', [1]), bob.ready])
    const queue = numbers(1, 300).map(() => ann.perform('slow').catch((error) => error))
    await eventually(() => runs > 0)
    if (hasLeft) ann.simulate({ isolated: true })
    role = undefined
    await revokeAccess(server, 'r', 'ann')
    // This is behind her queue.
    await bob.perform('append', [2])
    assert.ok(runs < 100, `${runs} have run`)
    if (hasLeft) return
    const { code, applied } = (await Promise.all(queue)).at(-1)
    assert.deepEqual([code, applied], ['FORBIDDEN', 'unknown'])
    role = 'write'
    ann.reconnect()
    await ann.perform('append', [3])
    assert.deepEqual([ann.getState(), runs < 100], [[1, 2, 3], true])
  })
}
