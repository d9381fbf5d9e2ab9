// Sealed values and private views in memory rooms, and where they cannot work.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { methods, ownNote, recordView, reduce, view } from '../private-app.mjs'
import { entry } from '../relay/app-server.mjs'
import { eventually } from '../relay/support.mjs'
import { imported as conflux } from './support.mjs'

const { watchView } = await entry('view.js')
const { viewOf, withFirstView } = await entry('bindings.js')
const { logout } = await entry('background.js')

/** A room with a judge. `join` adds a user. */
const openRoom = async (t, options) => {
  const room = randomUUID()
  const create = (channel, more) => {
    const all = { methods, reduce, ...options, ...more }
    const node = conflux({ ...all, channel: { name: 'memory', room, ...channel } })
    t.after(() => node.close())
    return node
  }
  const judge = create({ role: 'judge' }, { view: options?.view ?? view })
  await judge.ready
  return { judge, join: (sub, more, claims) => create({ claims: { sub, ...claims } }, more) }
}

describe('seal and unseal', () => {
  it('hide any JSON value until a method reveals it', async (t) => {
    const { join } = await openRoom(t)
    const [ann, bob] = [join('ann'), join('bob')]
    for (const value of [null, false, 0, '', ' é😀\ud800 ', { cards: ['x'.repeat(5000)] }]) {
      await ann.perform('hide', [value])
      assert.match(ann.getState().notes.ann, /^sealed:1:[0-9a-f]{8}:[\w-]+$/)
      assert.deepEqual(await bob.perform('reveal', ['ann']), { shown: value })
    }
  })

  it('show neither equal values nor exact sizes', async (t) => {
    const { judge } = await openRoom(t)
    const seal = (value) => judge.seal(value, 'place')
    assert.notEqual(seal(1), seal(1))
    const lengths = (values) => new Set(values.map((value) => seal(value).length)).size
    assert.equal(lengths([1, true, false, 'x'.repeat(62)]), 1)
    assert.equal(lengths(['x'.repeat(63), 'x'.repeat(126)]), 1)
    assert.equal(lengths(['x'.repeat(62), 'x'.repeat(63)]), 2)
  })

  it('open a value only in its own room and place, and only unchanged', async (t) => {
    const [{ judge }, { judge: other }] = [await openRoom(t), await openRoom(t)]
    const sealed = judge.seal('secret', 'a')
    const changed = sealed.replace(/(.)(.{40})$/, (_, c, rest) => (c === 'A' ? 'B' : 'A') + rest)
    const attempts = [
      () => judge.unseal(sealed, 'b'),
      () => other.unseal(sealed, 'a'),
      () => judge.unseal(changed, 'a'),
      () => judge.unseal(sealed.slice(0, -4), 'a'),
      () => judge.unseal(sealed.slice(0, 20), 'a'),
      () => judge.unseal('secret', 'a'),
      () => judge.unseal(undefined, 'a'),
      () => judge.unseal(sealed),
      () => judge.seal('secret', ''),
    ]
    for (const attempt of attempts)
      assert.throws(attempt, (it) => it.code === 'INVALID_ARGUMENT' && !/secret/.test(it.message))
    assert.equal(judge.unseal(sealed, 'a'), 'secret')
    assert.throws(() => judge.seal(undefined, 'a'), { code: 'NOT_JSON' })
  })

  it('have no optimistic result, even if the method catches their error', async (t) => {
    const own = {
      ...methods,
      careful() {
        try {
          return { shown: this.unseal(this.seal('real', 'a'), 'a') }
        } catch {
          return { shown: 'fallback' }
        }
      },
    }
    const { judge, join } = await openRoom(t, { methods: own, optimistic: true })
    for (const node of [join('ann'), judge]) {
      await node.ready
      await node.perform('set', [{ shown: null }])
      const before = node.getProvisionalState()
      const performs = [node.perform('seal', [1, 'a']), node.perform('careful')]
      assert.equal(node.getProvisionalState(), before)
      performs.push(node.perform('set', [{ next: 1 }]))
      assert.deepEqual(node.getProvisionalState(), { ...before, next: 1 })
      await Promise.all(performs)
      assert.equal(node.getState().shown, 'real')
    }
  })

  it('work in a room with one node, but not in a page beside a judge', async (t) => {
    const channel = { name: 'memory', room: randomUUID(), claims: { sub: 'ann' } }
    const alone = conflux({ methods, reduce, view, channel })
    t.after(() => alone.close())
    await alone.perform('hide', [5])
    await recordView(watchView, alone).shows(5)
    const ann = (await openRoom(t)).join('ann')
    await ann.perform('hide', [5])
    assert.throws(() => ann.unseal(ann.getState().notes.ann, 'note/ann'), { code: 'UNSUPPORTED' })
  })

  it('are a clear error in a cluster, as is a view', async (t) => {
    const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, methods, reduce })
    t.after(() => node.close())
    const expected = { code: 'UNSUPPORTED', message: /createServer/ }
    await assert.rejects(node.perform('seal', [1, 'a']), { ...expected, applied: 'no' })
    assert.throws(() => watchView(node, ownNote, () => {}), expected)
  })
})

describe('a view', () => {
  it('is requested once for all watchers, and only when a selection has changed', async (t) => {
    const users = []
    const counted = (...args) => (users.push(args[1]), view(...args))
    const { join } = await openRoom(t, { view: counted })
    const [ann, bob] = [join('ann', {}, { name: 'Ann', team: 1 }), join('bob')]
    const fresh = (state, user) => [{ note: ownNote(state, user) }]
    const [first, second] = [recordView(watchView, ann), recordView(watchView, ann, fresh)]
    await first.shows(null)
    for (let i = 0; i < 20; i++) await bob.perform('hide', [i])
    await ann.perform('hide', [['A']])
    await second.shows(['A'])
    assert.deepEqual(users, Array(2).fill({ sub: 'ann', name: 'Ann', claims: { team: 1 } }))
    // An equal view is not shown again.
    await ann.perform('hide', [['A']])
    await eventually(() => users.length === 3)
    await ann.perform('hide', [['B']])
    await first.shows(['B'])
    assert.deepEqual([first.values, second.values], Array(2).fill([null, ['A'], ['B']]))
    assert.deepEqual(recordView(watchView, ann).values, [['B']])
  })

  it('is requested again if its selection changes and changes back during a request', async (t) => {
    const answers = []
    const slow = ({ shown }) => new Promise((resolve) => answers.push(() => resolve(shown)))
    const { join } = await openRoom(t, { view: slow })
    const ann = join('ann')
    const { shows } = recordView(watchView, ann, (state) => state.shown)
    await eventually(() => answers.length === 1)
    await Promise.all(['b', null].map((shown) => ann.perform('set', [{ shown }])))
    assert.equal(answers.length, 1)
    answers[0]()
    await eventually(() => answers.length === 2)
    answers[1]()
    await shows(null)
  })

  it('is withdrawn while `view` throws, which is emitted once', async (t) => {
    const failing = ({ shown }) => (shown > 0 ? assert.fail('broken') : 'fine')
    const ann = (await openRoom(t, { view: failing })).join('ann')
    const errors = []
    ann.on('error', ({ code }) => errors.push(code))
    const { values, shows } = recordView(watchView, ann, (state) => state.shown)
    await shows('fine')
    for (const shown of [1, 2]) await ann.perform('set', [{ shown }])
    await shows(undefined)
    await ann.perform('set', [{ shown: 0 }])
    await shows('fine')
    assert.deepEqual([values, errors], [['fine', undefined, 'fine'], ['HOOK_FAILED']])
  })

  it('ends with a logout, also one during a request, and when its node closes', async (t) => {
    const answers = []
    const held = (state, { sub }) =>
      sub === 'cy' ? new Promise((resolve) => answers.push(resolve)) : sub
    const { join } = await openRoom(t, { view: held })
    const [ann, bob, cy] = [join('ann'), join('bob'), join('cy')]
    const seen = [ann, bob, cy].map((node) => recordView(watchView, node))
    await Promise.all([seen[0].shows('ann'), seen[1].shows('bob'), eventually(() => answers[0])])
    await bob.close()
    await seen[1].shows(undefined)
    await logout()
    answers[0]('cy')
    seen.push(recordView(watchView, ann))
    await ann.perform('hide', [1])
    await recordView(watchView, join('di')).shows('di')
    const values = seen.map((it) => it.values)
    assert.deepEqual(values, [['ann', undefined], ['bob', undefined], [], []])
  })

  it('that a server has rendered ends with a logout, even before the node is admitted', async (t) => {
    const channel = { name: 'websocket', url: 'ws://127.0.0.1:1/ws', room: 'r', WebSocket }
    const node = conflux({
      methods,
      reduce,
      channel: { ...channel, token: () => new Promise(() => {}) },
    })
    t.after(() => node.close())
    const source = withFirstView(node, { state: reduce(), index: 1, view: 'rendered' })
    const { watch, read } = viewOf(ownNote)
    const values = [read(source)]
    t.after(watch(source, () => values.push(read(source))))
    await logout()
    assert.deepEqual(values, ['rendered', undefined])
  })

  it('needs a node and a selector', async (t) => {
    const { judge } = await openRoom(t)
    for (const args of [[{}, ownNote, () => {}], [judge], [judge, ownNote]])
      assert.throws(() => watchView(...args), { code: 'INVALID_ARGUMENT' })
  })
})
