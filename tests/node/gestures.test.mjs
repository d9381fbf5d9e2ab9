// A store's `gesture()`, and reconnecting with a long queue.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { edit, inDevelopment, openRoom, redux, settle, undoEntry, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
const open = async (t, data, options) => {
  const empty = Object.fromEntries(Object.keys(data).map((key) => [key, null]))
  const room = await openRoom(t, empty, { undo, ...options })
  room.judge.set(() => data)
  await settle(room.judge, room.ann, room.bob)
  return room
}
const range = (length) => [...Array(length).keys()]
const pointsOf = (length, scale) => range(length).map((i) => [(i + 1) * scale, Math.cos(i) * scale])

/** Runs `move(state, n)` in one handler for each n from 1. */
const moves = async (store, count, move) => {
  for (let n = 1; n <= count; n++) await edit(store, (d) => move(d, n))
}
const drag = async (store, ...how) => {
  const end = store.gesture()
  await moves(store, ...how)
  end()
}
const setOnline = async ({ node }, isOnline) => {
  node.simulate({ isolated: !isOnline })
  while (node.status().connected !== isOnline)
    await new Promise((resolve) => node.on('status', resolve))
}
const changesAt = ({ node }) => {
  const changes = []
  node.on('commit', ({ action }) => changes.push(action))
  return changes
}

for (const [name, data, move, merge = true] of [
  ['resizing a stroke', { points: pointsOf(50, 1) }, (d, n) => (d.points = pointsOf(50, 1 + n))],
  ['drawing', { points: [] }, (d, n) => (d.points = pointsOf(n, 1))],
  [
    'drawing a whole stroke',
    { points: [] },
    (d, n) => (d.points = pointsOf(n, 1)),
    { points: { kind: 'whole' } },
  ],
  ['sorting', { rows: range(7).map((id) => ({ id })) }, (d) => d.rows.push(d.rows.shift())],
  ['replacing a preview', { shapes: [] }, (d, id) => (d.shapes = [{ id }])],
  ['counting', { sum: 0 }, (d) => d.sum++, { sum: { kind: 'counter' } }],
]) {
  it(`${name} offline is one small change, and one undo step`, async (t) => {
    const { judge, ann, bob } = await open(t, data, { merge })
    const changes = changesAt(judge)
    for (const store of [ann, bob]) {
      await setOnline(store, false)
      await drag(store, 60, move)
      const shown = store.get()
      assert.equal(store.node.status().pending, 1)
      await setOnline(store, true)
      await settle(store, judge)
      assert.deepEqual([judge.get(), store.rejected], [shown, []])
      assert.ok(JSON.stringify(changes.at(-1)).length < 200 + 2 * JSON.stringify(shown).length)
      await store.undo.undo()
      await settle(ann, bob, judge)
      assert.deepEqual([judge.get(), store.undo.status().canUndo], [data, false])
    }
  })
}

it('folds neither two gestures, nor the changes around one', async (t) => {
  const { judge, ann } = await open(t, { x: 0 }, { undo: undefined })
  const changes = changesAt(judge)
  await setOnline(ann, false)
  for (const run of [moves, drag, drag, moves]) await run(ann, 2, (d) => d.x++)
  await setOnline(ann, true)
  await settle(ann, judge)
  assert.deepEqual(
    changes.map(({ edits }) => edits[0].value),
    [1, 2, 4, 6, 7, 8],
  )
})

it('still moves an item without an id that the gesture has edited before', async (t) => {
  const { ann, bob } = await open(t, { a: [{ x: 1, size: 1 }], b: [] })
  await setOnline(ann, false)
  await drag(ann, 2, (d, n) => (n === 1 ? d.a[0].x++ : d.b.push(d.a.pop())))
  edit(bob, (d) => d.a[0].size++)
  await settle(bob)
  await setOnline(ann, true)
  await settle(ann)
  assert.deepEqual(ann.get(), { a: [], b: [{ x: 2, size: 2 }] })
})

it('leaves a change that may have been sent as it is', async (t) => {
  const { judge, ann, bob } = await open(t, { sum: 0 }, { merge: { sum: { kind: 'counter' } } })
  const changes = changesAt(judge)
  ann.node.simulate({ latency: 50 })
  const end = ann.gesture()
  edit(ann, (d) => d.sum++)
  await new Promise((resolve) => judge.node.on('commit', resolve))
  await setOnline(ann, false)
  await moves(ann, 9, (d) => d.sum++)
  end()
  edit(bob, (d) => (d.sum += 100))
  await settle(bob)
  await setOnline(ann, true)
  await settle(ann, judge)
  const steps = changes.map(({ edits: [{ from, to }] }) => to - from)
  assert.deepEqual([steps, ann.get().sum], [[1, 100, 9], 110])
})

it('gives a folded change one verdict, and one report', async (t) => {
  warnings(t)
  const seen = []
  const validate = (_action, _state, _performer, { x }) => seen.push(x) && x < 5
  const { ann, bob } = await open(
    t,
    { x: 0, rows: [{ y: 0 }] },
    { validate, merge: { rows: { kind: 'keyed' } } },
  )
  await setOnline(ann, false)
  edit(bob, (d) => d.rows.pop())
  await settle(bob)
  seen.length = 0
  await drag(ann, 9, (d, n) => (d.x = n))
  await drag(ann, 8, (d, n) => (d.x = n))
  await drag(ann, 7, (d, n) => (d.rows[0].y = n))
  await setOnline(ann, true)
  await settle(ann)
  const reports = ann.rejected.map(({ error, action }) => `${error.code} ${action.edits[0].value}`)
  assert.deepEqual(
    [seen, reports.sort(), ann.get()],
    [[9, 8, 0], ['REJECTED 8', 'REJECTED 9', 'SYNC_CONFLICT 7'], { x: 0, rows: [] }],
  )
})

it('starts another change before a fold becomes too large', async (t) => {
  const { judge, ann } = await open(t, { rows: [] }, { maxActionBytes: 4000 })
  await setOnline(ann, false)
  await drag(ann, 30, (d, id) => d.rows.push({ id, text: 'ä'.repeat(150) }))
  assert.equal(ann.node.status().pending, 6)
  await setOnline(ann, true)
  await settle(ann, judge)
  assert.deepEqual([judge.get().rows.length, ann.rejected], [30, []])
})

it('in development, points out a drag that is not marked', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { bob } = await open(t, { x: 0, text: '' })
  const time = performance.now()
  const clock = t.mock.method(performance, 'now', () => time)
  await drag(bob, 40, (d) => d.x++)
  await moves(bob, 40, (d) => (d.text += 'a'))
  assert.deepEqual(warned, [])
  await moves(bob, 40, (d) => d.x++)
  clock.mock.restore()
  assert.deepEqual(
    warned.map((text) => text.includes('`gesture()`')),
    [true],
  )
})

/** Pages whose `add()` performs a method, and whose `shown()` is what a user would see. */
const PAGES = {
  async 'a plain node'(t, methods) {
    const channel = { name: 'memory', room: 'long-queue' }
    const pages = []
    while (pages.length < 2) {
      const reduce = (sum = 0, action) => sum + (action ? 1 : 0)
      const node = conflux({ channel, optimistic: true, methods, reduce })
      t.after(() => node.close())
      await node.perform('add')
      let shown
      node.on('provisional', (sum) => (shown = sum - 2))
      pages.push({ node, shown: () => shown })
    }
    return pages
  },
  async 'a store'(t, methods) {
    const { judge, ann } = await open(
      t,
      { sum: 0 },
      { methods, merge: { sum: { kind: 'counter' } } },
    )
    return [judge, ann].map(({ node, get }) => ({ node, shown: () => get().sum }))
  },
}

for (const [name, openPages] of Object.entries(PAGES)) {
  it(`${name} does not replay a long queue for each remote action`, async (t) => {
    let predictions = 0
    const [other, page] = await openPages(t, {
      add() {
        predictions += this.optimistic
        return { type: '@@conflux/change', edits: [{ op: 'count', path: ['sum'], to: 1 }] }
      },
    })
    // The first perform holds back the others, as a slow upload would.
    let release
    page.node.perform('add', [], {
      sendAs: new Promise((resolve) => (release = resolve)),
      optimistic: true,
    })
    for (let i = 1; i < 500; i++) page.node.perform('add', [], { optimistic: true })
    page.node.getProvisionalState()
    predictions = 0
    const begin = performance.now()
    for (let i = 0; i < 30; i++) {
      const arrived = new Promise((resolve) => page.node.on('commit', resolve))
      await Promise.all([other.node.perform('add', [], { optimistic: false }), arrived])
    }
    while (page.shown() < 530) await new Promise((resolve) => setTimeout(resolve))
    // A store compares on a timer of its own as well.
    const batches = Math.ceil((performance.now() - begin) / 1000)
    assert.ok(predictions <= 500 * (2 + 2 * batches), `${predictions / 500} replays`)
    release(['add'])
    await settle(page, other)
    assert.deepEqual([page.shown(), other.shown()], [530, 530])
  })
}
