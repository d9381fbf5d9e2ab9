// Every page shows an object's keys in one order.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, entry, openDocuments } from './documents.mjs'
import { edit, openRoom, settle } from './stores.mjs'

const objectOf = (keys) => Object.fromEntries([...keys].map((key) => [key, { key }]))
const reorder = (page, keys) =>
  page.set('shapes', (old) =>
    Object.fromEntries([...keys].map((key) => [key, old[key] ?? { key }])),
  )

const begin = async (t, keys, options) => {
  const pages = await openDocuments(t, { initial: { shapes: objectOf(keys) }, ...options })
  /** The order that both users and a newcomer see. */
  const order = async () => {
    await settle(pages.ann, pages.bob)
    const all = [pages.ann, pages.bob, await pages.open()]
    const orders = new Set(all.map((page) => Object.keys(page.get().shapes).join('')))
    assert.deepEqual([orders.size, pages.ann.rejected, pages.bob.rejected], [1, [], []])
    return [...orders][0]
  }
  return { ...pages, order }
}

it('a reorder, an insertion and a renaming are shared, and undone', async (t) => {
  const { ann, order } = await begin(t, 'abc')
  const steps = ['cab', 'cxab', 'yxab', 'xb', 'b']
  for (const keys of steps) {
    reorder(ann, keys)
    assert.equal(await order(), keys)
  }
  for (const keys of ['abc', ...steps].reverse().slice(1)) {
    await ann.undo()
    assert.equal(await order(), keys)
  }
  await ann.redo()
  assert.equal(await order(), 'cab')
})

it('two users move different keys, while one adds and one deletes', async (t) => {
  const { ann, bob, order } = await begin(t, 'abcdef')
  await concurrently(ann, bob, () => [reorder(ann, 'fabcdex'), reorder(bob, 'acdbf')])
  assert.equal((await order()).replace('x', ''), 'facdb')
})

it('an undo puts a deleted key back below what others have added', async (t) => {
  const { ann, bob, order } = await begin(t, 'ab')
  reorder(ann, 'b')
  await order()
  reorder(bob, 'bc')
  await order()
  await ann.undo()
  assert.equal(await order(), 'abc')
})

it('deleting and adding a key brings it to the front, in a draft, in Vue and in a method', async (t) => {
  const toFront = (shapes, key) => {
    const shape = shapes[key]
    delete shapes[key]
    shapes[key] = shape
    return { shapes }
  }
  const methods = {
    raise(key) {
      return toFront({ ...this.getState().shapes }, key)
    },
  }
  const { ann, order } = await begin(t, 'abc', { methods })
  ann.update(({ shapes }) => toFront(shapes, 'a'))
  assert.equal(await order(), 'bca')
  toFront((await entry('vue')).useShared(ann, 'shapes').value, 'b')
  assert.equal(await order(), 'cab')
  await ann.perform('raise', ['c'])
  assert.equal(await order(), 'abc')
})

it('a large object, a map and a store keep their order too', async (t) => {
  const keys = Array.from({ length: 200 }, (_, i) => String.fromCharCode(0x4e00 + i))
  const { ann, order } = await begin(t, keys)
  for (const next of [keys.toReversed(), keys.toSpliced(100, 0, 'x')]) {
    reorder(ann, next)
    assert.equal(await order(), next.join(''))
  }
  const stores = await openRoom(
    t,
    {
      map: new Map([
        [2, 'a'],
        [1, 'b'],
      ]),
    },
    { merge: { map: { kind: 'map' } } },
  )
  edit(stores.ann, (state) => (state.map = new Map([...state.map].reverse())))
  await settle(stores.ann, stores.bob)
  assert.deepEqual([...stores.bob.get().map.keys()], [1, 2])
})

it('integer keys and appended keys need no edit of the order', async (t) => {
  const { ann, order } = await begin(t, '13a')
  const edits = []
  ann.node.on('commit', ({ action }) => edits.push(...action.edits.map(({ op }) => op)))
  reorder(ann, '132ab')
  assert.deepEqual([await order(), [...new Set(edits)]], ['123ab', ['set']])
})
