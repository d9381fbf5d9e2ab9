// The undo and redo of a gesture are one change. CONFLUX_SEEDS says how many random runs there are.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { RULES, generator, largeDocument, randomUpdate } from './random-edits.mjs'
import { edit, openRoom, redux, settle, undoEntry, warnings } from './stores.mjs'
import { imported as conflux, packageDir } from './support.mjs'

const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 3) }, (_, i) => FIRST + i)
const COUNTER = { sum: { kind: 'counter' } }
const LONG = 'long '.repeat(100)
const range = (length) => [...Array(length).keys()]

const changesAt = ({ node }) => {
  const changes = []
  node.on('commit', ({ action }) => changes.push(action))
  return changes
}
const open = async (t, data, { invert = redux.invertSync, ...options } = {}) => {
  const empty = Object.fromEntries(Object.keys(data).map((key) => [key, null]))
  const undo = (node) => undoEntry.createUndo(node, { invert })
  const merge = 'sum' in data ? COUNTER : true
  const { judge, ann, bob } = await openRoom(t, empty, { merge, undo, ...options })
  const changes = changesAt(judge)
  /** Returns the changes that `run` commits. */
  const during = async (run) => {
    changes.length = 0
    await run()
    await settle(ann, bob, judge)
    return [...changes]
  }
  await during(() => judge.set(() => data))
  return { judge, ann, bob, during }
}
/** Commits each move on its own. */
const moves = async (store, count, move) => {
  for (let n = 1; n <= count; n++) {
    edit(store, (d) => move(d, n))
    await settle(store)
  }
}
const drag = async (store, ...how) => {
  const end = store.gesture()
  await moves(store, ...how)
  end()
}

for (const [name, data, move, merge = true] of [
  ['dragging', { shapes: [{ x: 0 }] }, (d, n) => (d.shapes[0].x = n)],
  ['counting', { sum: 0 }, (d) => d.sum++, COUNTER],
  ['typing into a long string', { text: LONG }, (d) => (d.text += '!')],
  [
    'drawing a whole stroke',
    { points: range(200) },
    (d, n) => d.points.push(n),
    { points: { kind: 'whole' } },
  ],
  [
    'creating and resizing a shape without an id',
    { shapes: [{ name: 'old' }] },
    (d, n) => (d.shapes[1] = { name: 'new', width: n }),
  ],
  [
    'sorting',
    { rows: range(30).map((id) => ({ id })) },
    (d, n) => d.rows.splice(n, 0, ...d.rows.splice(n - 1, 1)),
  ],
  [
    'moving between lists',
    { lanes: { 0: [{ id: 'k' }], 1: [], 2: [] } },
    (d, n) => d.lanes[n % 3].push(d.lanes[(n - 1) % 3].pop()),
  ],
]) {
  it(`${name} is undone and redone with one small edit, in Redux and Zustand`, async (t) => {
    const { judge, ann, bob, during } = await open(t, data, { merge })
    for (const store of [ann, bob]) {
      assert.equal((await during(() => drag(store, 20, move))).length, 20)
      const expected = { undo: data, redo: judge.get() }
      for (const command of ['undo', 'redo', 'undo']) {
        const changes = await during(store.undo[command])
        assert.deepEqual([changes.length, changes[0].edits.length], [1, 1])
        assert.ok(JSON.stringify(changes).length < 300)
        assert.deepEqual(judge.get(), expected[command])
      }
    }
  })
}

it('a document undoes 200 moves with one edit, while the last ones are pending', async (t) => {
  const { createShared } = await import(pathToFileURL(path.join(packageDir, 'sharednode.js')))
  const options = { room: 'gesture-undo', channel: { name: 'memory' }, initial: { at: { x: 0 } } }
  const [bob, ann] = ['bob', 'ann'].map((name) => createShared({ ...options, conflux, name }))
  t.after(() => Promise.all([ann.close(), bob.close()]))
  for (const page of [bob, ann]) await page.ready()
  const changes = changesAt(bob)
  const end = ann.gesture()
  for (let x = 1; x <= 200; x++) {
    ann.set('at', { x })
    await (x < 195 && settle(ann))
  }
  end()
  const shown = ['undo', 'redo', 'undo'].map((command) => (ann[command](), ann.get().at.x))
  await settle(ann, bob)
  const undos = changes.filter(({ label }) => label === '@@conflux/undo')
  assert.deepEqual(
    undos.map(({ edits }) => edits.map(({ value }) => value)),
    [[0], [200], [0]],
  )
  assert.deepEqual([shown, bob.get().at.x], [[0, 200, 0], 0])
})

it('an offline undo shows at once, and keeps the edits that it has not seen', async (t) => {
  const data = { x: 0, y: 0, sum: 0, text: LONG, lanes: { 0: [{ id: 'k' }], 1: [], 2: [] } }
  const { judge, ann, bob, during } = await open(t, data)
  await during(() =>
    drag(ann, 5, (d, n) => {
      Object.assign(d, { x: n, y: n, sum: n, text: LONG + n })
      d.lanes[n % 3].push(d.lanes[(n - 1) % 3].pop())
    }),
  )
  ann.node.simulate({ isolated: true })
  await moves(bob, 1, (d) => {
    // The drag has passed through this `y`, which does not make it Ann's.
    Object.assign(d, { y: 3, sum: d.sum + 100, text: `bob ${d.text}` })
    d.lanes[2][0].by = 'bob'
  })
  const shown = new Promise((resolve) => ann.subscribe(resolve))
  const undoing = ann.undo.undo()
  await shown
  assert.deepEqual(ann.get(), data)
  await during(() => (ann.node.simulate({ isolated: false }), undoing))
  const lanes = { ...data.lanes, 0: [{ id: 'k', by: 'bob' }] }
  assert.deepEqual(judge.get(), { x: 0, y: 3, sum: 100, text: `bob ${LONG}5`, lanes })
})

it('leaves out a pending move that is rejected', async (t) => {
  const validate = (action, before, performer, after) => after.x !== 99
  const { judge, ann, during } = await open(t, { x: 0, sum: 0 }, { validate })
  const end = ann.gesture()
  await during(() => moves(ann, 3, (d, n) => (d.x = d.sum = n)))
  const changes = await during(() => {
    edit(ann, (d) => (d.x = d.sum = 99))
    end()
    return ann.undo.undo()
  })
  assert.deepEqual([changes.length, ann.rejected.length, judge.get()], [1, 1, { x: 0, sum: 0 }])
  await during(ann.undo.redo)
  assert.deepEqual(judge.get(), { x: 3, sum: 3 })
})

it('a drag that others have overwritten is a conflict, and one that has returned is not', async (t) => {
  const { judge, ann, bob, during } = await open(t, { x: 0 })
  await during(() => drag(ann, 10, (d, n) => (d.x = n % 10)))
  const changes = await during(ann.undo.undo)
  assert.deepEqual([changes.length, changes[0].edits.length], [1, 2])
  assert.deepEqual([judge.get().x, ann.undo.status().canRedo], [0, true])
  await during(() => drag(ann, 3, (d, n) => (d.x = n)))
  await during(() => edit(bob, (d) => (d.x = 50)))
  await assert.rejects(ann.undo.undo(), { code: 'SYNC_CONFLICT' })
  assert.equal(ann.get().x, 50)
})

it('`validate` gets the undo of a gesture as a whole, and that of a group change by change', async (t) => {
  const validate = (action, before, performer, after) => !(Math.abs(after.sum - before.sum) > 1)
  const { judge, ann, during } = await open(t, { sum: 0 }, { validate })
  const end = ann.undo.group()
  await during(() => moves(ann, 3, (d) => d.sum++))
  end()
  assert.deepEqual([(await during(ann.undo.undo)).length, judge.get().sum], [3, 0])
  await drag(ann, 3, (d) => d.sum++)
  await during(() => assert.rejects(ann.undo.undo(), { code: 'REJECTED' }))
  assert.equal(judge.get().sum, 3)
  while (ann.get().sum !== 3) await new Promise((resolve) => ann.subscribe(resolve))
})

const text = (n) => String.fromCharCode(0x4e00 + n).repeat(700)
const notes = range(12).map((id) => ({ id, text: text(id) }))
for (const [name, count, move] of [
  ['is large', 3, (d) => d.notes.pop()],
  ['has a large redo', 3, (d, n) => d.notes.push({ id: -n, text: text(n) })],
  ['is large only step by step', 1, (d, n) => (d.notes[0].text = text(n))],
]) {
  it(`an undo that ${name} takes ${count} of 12 changes`, async (t) => {
    const warned = warnings(t)
    const { judge, ann, during } = await open(t, { notes: [] }, { maxActionBytes: 20_000 })
    await moves(ann, 12, (d, n) => d.notes.push(notes[n - 1]))
    await during(() => drag(ann, 12, move))
    const expected = { undo: { notes }, redo: judge.get() }
    for (const command of ['undo', 'redo', 'undo']) {
      assert.equal((await during(ann.undo[command])).length, count)
      assert.deepEqual([judge.get(), warned], [expected[command], []])
    }
  })
}

/** Gestures, undos and redos among another user's edits. Yields what each undo or redo has done. */
async function* play(t, seed, invert) {
  const random = generator(seed)
  const data = { ...largeDocument(), sum: 0, x: 0, text: LONG }
  const merge = { ...RULES.merge, ...COUNTER }
  const { judge, ann, bob, during } = await open(t, data, { merge, invert })
  const update = (store, focus) => {
    const n = random(2 ** 20)
    const scalars = [
      (d) => ({ sum: d.sum + n }),
      () => ({ x: n % 4 }),
      (d) => ({ text: d.text + n }),
    ]
    store.set(scalars[random(9)] ?? randomUpdate(n, focus))
  }
  for (let round = 0; round < 4; round++) {
    const focus = random(100)
    const end = ann.gesture()
    for (let i = 2 + random(8); i > 0; i--) await during(() => update(random(5) ? ann : bob, focus))
    const isPending = random(2)
    if (isPending) update(ann, focus)
    else await during(() => update(bob, focus))
    end()
    for (const command of ['undo', 'redo', 'undo'].slice(0, 1 + random(3))) {
      let code
      const changes = await during(() => ann.undo[command]().catch((error) => (code = error.code)))
      const undos = changes.filter(({ label }) => label === '@@conflux/undo')
      const result = { code, status: ann.undo.status(), stored: judge.get(), shown: ann.get() }
      yield { name: `seed ${seed}, round ${round}, ${command}`, undos, result }
    }
  }
  await Promise.all([ann, bob, judge].map(({ node }) => node.close()))
}

it('random gestures are undone and redone with the results of a step-by-step undo', async (t) => {
  warnings(t)
  // A function of the app's own does not fold.
  const stepByStep = (action, before) => redux.invertSync(action, before)
  for (const seed of seeds) {
    const expected = []
    for await (const { result } of play(t, seed, stepByStep)) expected.push(result)
    for await (const { name, undos, result } of play(t, seed)) {
      assert.deepEqual({ [name]: result }, { [name]: expected.shift() })
      assert.ok(undos.length <= 1, name)
    }
  }
})
