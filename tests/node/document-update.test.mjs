// `update` edits a document by mutation.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const item = (id, ...children) => ({ id, children })
const initial = { items: [item('a', item('b')), item('c')], title: 'Plan' }

it('is one change and one undo step, and keeps what it has not touched', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial })
  const [before, commits] = [ann.get(), []]
  bob.node.on('commit', ({ action }) => commits.push(action))
  await concurrently(ann, bob, () => {
    ann.update((draft) => {
      const [moved] = draft.items.splice(1, 1)
      draft.items[0].children.push(moved)
      moved.isDone = true
      draft.title += '!'
    })
    bob.update(({ items }) => (items[1].note = 'Bob'))
  })
  const c = { ...item('c'), isDone: true, note: 'Bob' }
  assert.deepEqual(bob.get(), { items: [item('a', item('b'), c)], title: 'Plan!' })
  assert.equal(ann.get().items[0].children[0], before.items[0].children[0])
  assert.deepEqual([commits.length, before], [2, initial])
  await ann.undo()
  assert.deepEqual(ann.get(), {
    ...initial,
    items: [initial.items[0], { ...item('c'), note: 'Bob' }],
  })
})

it('gives the result of the same mutations on plain data', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial })
  const all = (list) => list.flatMap((it) => [[it, list], ...all(it.children)])
  const mutate = (state, random, id) => {
    const pick = () => all(state.items)[random(all(state.items).length)]
    const [[one, list], [other]] = [pick(), pick()]
    const steps = [
      () => list.splice(random(3), 0, item(id)),
      () => (one.children = [...one.children.filter(() => random(3)), item(id)]),
      () => one.children.sort((a, b) => (a.id < b.id ? 1 : -1)),
      () => (one.children.length = Math.min(one.children.length, 1)),
      () => ((one.tags ??= {})[`t${random(3)}`] = id),
      () => delete one.tags?.[`t${random(3)}`],
      () => list.push(item(id, ...list.splice(0))),
      () => Object.assign(list, { [list.indexOf(one)]: { ...one, note: id } }),
      () =>
        all([one]).some(([it]) => it === other) ||
        other.children.unshift(...list.splice(list.indexOf(one), 1)),
    ]
    steps[random(steps.length)]()
  }
  for (let seed = 1; seed <= 60; seed++) {
    const run = (state) => {
      const random = generator(seed * 7919)
      for (let i = 0; i < 6; i++) mutate(state, random, `${seed}.${i}`)
    }
    const expected = structuredClone(ann.get())
    run(expected)
    ann.update(run)
    await settle(ann, bob)
    for (const page of [ann, bob])
      assert.equal(JSON.stringify(page.get()), JSON.stringify(expected))
  }
  assert.deepEqual(ann.rejected, [])
})

it('changes nothing if the function throws, is async, or returns new values', async (t) => {
  const { ann } = await openDocuments(t, { initial })
  let kept
  const fail = (draft) => {
    kept = draft
    draft.title = 'Lost'
    throw new Error('mine')
  }
  assert.throws(() => ann.update(fail), /mine/)
  for (const [misuse, message] of [
    [() => ann.update(async (draft) => (draft.title = 'Lost')), /is not `async`/],
    [() => ann.update((draft) => ({ ...draft, title: 'Lost' })), /use set\(\)/],
    [() => kept.items.pop(), /before it returns/],
    [() => ann.update({}), /a function/],
  ])
    assert.throws(misuse, { code: 'INVALID_ARGUMENT', message })
  assert.deepEqual([ann.get(), ann.status().pending], [initial, 0])
})

it('takes a value that is set already, and a draft inside a map', async (t) => {
  const { ann, bob } = await openDocuments(t, {
    initial: { ...initial, byName: new Map() },
    merge: { byName: { kind: 'map' } },
  })
  const all = { tag: null }
  for (let i = 0; i < 2; i++) ann.update((draft) => (draft.filter = all))
  ann.update((draft) => (draft.byName = new Map([['first', draft.items[0]]])))
  await settle(ann, bob)
  assert.deepEqual([bob.get().filter, [...bob.get().byName]], [all, [['first', initial.items[0]]]])
})

it('does not overwrite an edit that its function makes in another way', async (t) => {
  const { ann } = await openDocuments(t, { initial })
  const both = (draft) => {
    ann.update(({ items }) => items.pop())
    draft.items.push(item('d'))
  }
  assert.throws(() => ann.update(both), { code: 'INVALID_ARGUMENT', message: /the same key/ })
  assert.deepEqual(ann.get().items, initial.items.slice(0, 1))
})
