// Rules with `**`, and what a move in a tree keeps.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, entry, openDocuments } from './documents.mjs'
import { edit, openRoom, race, settle } from './stores.mjs'
import { fieldAt } from './text-field.mjs'

const { createShared, saveChanges } = await entry('sharednode')
const item = (id, ...children) => ({ id, text: '', children })
const rules = {
  initial: { items: [] },
  merge: { 'items.**.text': { kind: 'text' } },
  local: { 'items.**.isOpen': true },
}
const find = (list, id) =>
  list.reduce((found, it) => found ?? (it.id === id ? it : find(it.children, id)), undefined)
const outline = (list) =>
  list.map(({ id, children }) => id + (children.length ? `(${outline(children)})` : '')).join('')
const listWith = (list, id) =>
  list.some((it) => it.id === id) ? list : list.map((it) => listWith(it.children, id)).find(Boolean)
const takeOut = (items, id) => {
  const list = listWith(items, id)
  return list.splice(list.indexOf(find(list, id)), 1)
}
const move = (page, id, parent) =>
  page.update(({ items }) =>
    (parent ? find(items, parent).children : items).push(...takeOut(items, id)),
  )
const remove = (page, id) => page.update(({ items }) => takeOut(items, id))
const assign = (page, id, values) =>
  page.update(({ items }) => Object.assign(find(items, id), values))

const begin = async (t, options) => {
  const pages = await openDocuments(t, { ...rules, ...options })
  pages.judge.set('items', [item('a', item('b', item('c', item('d')))), item('e'), item('f')])
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}

it('`**` merges texts at any depth, and keeps local values in their page', async (t) => {
  const { ann, bob } = await begin(t)
  await concurrently(ann, bob, () => {
    for (const id of 'ad') {
      assign(ann, id, { text: 'Ann', isOpen: false, style: {} })
      assign(bob, id, { text: 'Bob' })
    }
  })
  for (const id of 'ad') {
    const { text, isOpen, style } = find(bob.get().items, id)
    assert.deepEqual([text, isOpen, style], ['BobAnn', true, {}])
    assert.equal(find(ann.get().items, id).isOpen, false)
  }
})

it('a field and a form find an item at any depth, also after it has moved', async (t) => {
  const { ann, bob } = await begin(t)
  ann.update(({ items }) => (items[0].tags = ['x', 'y']))
  const field = fieldAt(ann, ['items', '**', 'd', 'text'])
  const from = find(ann.get().items, 'd')
  field.paste('one')
  await settle(ann, bob)
  move(bob, 'd', 'f')
  await settle(bob, ann)
  field.paste(' two')
  saveChanges(ann, ['items', '**', 'd'], { from, to: { ...from, due: 5 } })
  saveChanges(ann, 'items.*.children.b', { from: { id: 'b' }, to: { id: 'b', due: 6 } })
  await settle(ann, bob)
  const [b, d] = [...'bd'].map((id) => find(bob.get().items, id))
  assert.deepEqual([d.text, d.due, b.due, ann.rejected], ['one two', 5, 6, []])
  // Index 1 of `tags` is no item with that id.
  saveChanges(ann, ['items', '**', 1], { from: 'y', to: 'z' })
  await settle(ann)
  assert.deepEqual(ann.rejected, [['SYNC_CONFLICT', [{ path: ['items', '**', '1'], value: 'z' }]]])
  field.unbind()
})

it('`**` also takes dates, other ids, and the paths of a store', async (t) => {
  const merge = {
    '**.due': { kind: 'date' },
    'tree.**.nodes': 'key',
    '**.likes': { kind: 'counter' },
  }
  const tree = { nodes: [{ key: 'a', nodes: [{ key: 'b', likes: 0, due: new Date(5) }] }] }
  const { ann, bob } = await openRoom(t, { tree }, { merge, local: ['**.draft'] })
  const leaf = (state) => state.tree.nodes[0].nodes[0]
  edit(bob, (state) => (leaf(state).draft = 'mine'))
  await race([ann, (state) => leaf(state).likes++], [bob, (state) => leaf(state).likes++])
  assert.deepEqual(leaf(ann.get()), { key: 'b', likes: 2, due: new Date(5) })
})

it('a misplaced `**` is refused', () => {
  for (const path of ['items.**', 'items.**.children.**.text'])
    assert.throws(() => createShared({ name: 'bad', merge: { [path]: { kind: 'text' } } }), {
      code: 'INVALID_OPTIONS',
      message: /use `\*\*` once/,
    })
})

it('a local value follows its item, and those inside it, to another list', async (t) => {
  const { ann, bob } = await begin(t)
  for (const id of 'bd') assign(ann, id, { isOpen: false })
  const closed = () => [...'abcdef'].filter((id) => !find(ann.get().items, id).isOpen).join('')
  const group = ({ items }) => items.push(item('g', ...takeOut(items, 'b')))
  for (const step of [
    () => move(bob, 'b', 'f'),
    () => move(bob, 'b'),
    () => bob.update(group),
    bob.undo,
  ]) {
    await step()
    await settle(bob, ann)
    assert.equal(closed(), 'bd')
  }
})

it('a removal is dropped if it would take a branch that was moved into it unseen', async (t) => {
  const { ann, bob } = await begin(t)
  await concurrently(ann, bob, () => [move(ann, 'b', 'e'), remove(bob, 'e'), remove(bob, 'f')])
  assert.equal(outline(bob.get().items), 'ae(b(c(d)))')
  assert.deepEqual(bob.rejected.splice(0), [
    ['SYNC_CONFLICT', [{ path: ['items', 'e'], value: undefined }]],
  ])

  // Bob has seen this branch inside, but not its return.
  move(ann, 'b')
  await settle(ann, bob)
  await concurrently(ann, bob, () => [move(ann, 'b', 'e'), remove(bob, 'e')])
  assert.deepEqual([outline(bob.get().items), bob.rejected.splice(0).length], ['ae(b(c(d)))', 1])

  await concurrently(ann, bob, () => [assign(ann, 'b', { due: 1 }), remove(bob, 'e')])
  assert.deepEqual([outline(ann.get().items), bob.rejected], ['a', []])
})

it('the same holds for a form that removes an item', async (t) => {
  const { ann, bob } = await begin(t)
  const from = bob.get().items
  move(ann, 'b', 'e')
  await settle(ann, bob)
  saveChanges(bob, 'items', { from, to: from.filter(({ id }) => id !== 'e') })
  await settle(bob, ann)
  assert.deepEqual([outline(ann.get().items), bob.rejected.length], ['ae(b(c(d)))f', 1])
})
