// Rules of the manual that no recipe shows.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments, pausesOf } from './documents.mjs'
import { fieldAt } from './text-field.mjs'

const methods = {
  count() {
    return { moves: this.getProvisionalState().moves + 1 }
  },
}

/** Undoes everything. Returns what `select` gives after each step. */
const undoAll = async (page, select) => {
  const shown = []
  while (page.status().canUndo) shown.push(await page.undo().then(() => select(page.get())))
  return shown
}

for (const [name, order, changes] of [
  ['are one change and one undo step', ['left', 'right', 'count'], ['7/3']],
  ['are split by a perform between them', ['left', 'count', 'right'], ['7/0', '7/3']],
])
  it(`merging.md, undo.md: the edits of one handler ${name}`, async (t) => {
    const validated = []
    const describe = ({ left, right }) => `${left}/${right}`
    const { ann } = await openDocuments(t, {
      initial: { left: 10, right: 0, moves: 0 },
      methods,
      validate: ({ method }, _state, _performer, next) =>
        Boolean(method || validated.push(describe(next))),
    })
    const steps = {
      left: () => ann.set('left', 7),
      right: () => ann.set('right', 3),
      count: () => ann.perform('count'),
    }
    for (const step of order) steps[step]()
    await ann.settled()
    assert.deepEqual(validated, changes)
    assert.deepEqual(await undoAll(ann, describe), ['10/0', ...changes.slice(0, -1)].reverse())
  })

it("README, life-of-a-change.md: an edit shows at once, and a method's result once the engine has loaded", async (t) => {
  const { create } = await openDocuments(t, { initial: { title: '', moves: 0 }, methods })
  const page = create()
  page.set('title', 'Plan')
  page.perform('count')
  assert.deepEqual([page.node, page.get()], [undefined, { title: 'Plan', moves: 0 }])

  await page.settled()
  page.perform('count')
  assert.deepEqual([page.get().moves, page.getState().moves], [2, 1])
  await page.settled()
})

it('undo.md: `pause` joins neither typing and other edits, nor typing in two texts', async (t) => {
  const pause = pausesOf(t)
  const { ann } = await openDocuments(t, {
    initial: { size: 0, title: '', note: '' },
    merge: { title: { kind: 'text' }, note: { kind: 'text' } },
    undo: { pause: 500 },
  })
  const [title, note] = [fieldAt(ann, 'title'), fieldAt(ann, 'note')]
  for (const edit of [
    () => ann.set('size', 1),
    () => ann.set('size', 2),
    () => title.type('a'),
    () => title.type('b'),
    () => note.type('c'),
  ]) {
    edit()
    await ann.settled()
    pause(50)
  }
  const shown = await undoAll(ann, ({ size, title, note }) => `${size}${title}${note}`)
  assert.deepEqual(shown, ['2ab', '2', '0'])
})

it('guarantees.md: `settled()` also resolves for a change that `onRejected` has got', async (t) => {
  const { ann } = await openDocuments(t, {
    initial: { seats: 3 },
    validate: (_change, _state, _performer, next) => next.seats >= 0,
  })
  for (const [seats, rejected] of [
    [2, []],
    [-1, ['REJECTED']],
  ]) {
    ann.set('seats', seats)
    await ann.settled()
    assert.deepEqual([ann.getState().seats, ann.rejected], [2, rejected])
  }
})
