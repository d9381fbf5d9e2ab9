// Conflicts that are reported although nobody has typed into a `text` or added an item.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { concurrently, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const conflict = (path, value) => [['SYNC_CONFLICT', [{ path, value }]]]

/** Ann's recipe is committed first, and Bob has not seen it. */
const race = async (t, { initial, merge }, first, second, gesture) => {
  const { judge, ann, bob } = await openDocuments(t, { merge })
  // In a default that nobody has stored, the judge reports every edit whose item is gone.
  judge.set(initial)
  await settle(judge, ann, bob)
  await concurrently(ann, bob, () => {
    const end = gesture && bob.gesture(gesture)
    ann.update((draft) => void first(draft))
    bob.update((draft) => void second(draft))
    end?.()
  })
  await settle(ann, bob)
  assert.deepEqual([bob.get(), ann.rejected], [ann.get(), []])
  return [ann.get(), bob.rejected]
}

describe('a card that is moved out of a deleted column', () => {
  const initial = { columns: { todo: [{ id: 'a' }], done: [] } }
  const move = ({ columns }) => columns.done.push(columns.todo.pop())

  for (const gesture of [undefined, { hold: true }])
    it(`is reported${gesture ? ' after a held drag' : ''}`, async (t) => {
      const result = await race(t, { initial }, (it) => delete it.columns.todo, move, gesture)
      assert.deepEqual(result, [{ columns: { done: [] } }, conflict(['columns', 'todo', 'a'])])
    })

  it('is not reported if its new column is deleted too', async (t) => {
    const result = await race(t, { initial }, (it) => (it.columns = {}), move)
    assert.deepEqual(result, [{ columns: {} }, []])
  })
})

describe('a list of numbers', () => {
  const write = (index, value) => (draft) => (draft.list[index] = value)

  it('hands back an edit of one item that would revert another', async (t) => {
    const result = await race(t, { initial: { list: [1, 2, 3] } }, write(0, 9), write(1, 8))
    assert.deepEqual(result, [{ list: [9, 2, 3] }, conflict(['list'], [1, 8, 3])])
  })

  it('takes the same edit from two users, and several edits from one', async (t) => {
    const initial = { list: [1, 2, 3] }
    const same = await race(t, { initial }, write(0, 9), write(0, 9))
    assert.deepEqual(same, [{ list: [9, 2, 3] }, []])
    const { ann, bob } = await openDocuments(t, { initial })
    await concurrently(ann, bob, async () => {
      for (const index of [0, 1, 2]) await bob.set('list', (list) => list.with(index, 7))
    })
    assert.deepEqual([ann.get(), bob.rejected], [{ list: [7, 7, 7] }, []])
  })

  it('goes to the last writer if it is a pair, mostly rewritten, or `whole`', async (t) => {
    for (const [list, next, merge] of [
      [
        [1, 2],
        [1, 8],
      ],
      [
        [1, 2, 3],
        [1, 8, 7],
      ],
      [[1, 2, 3], [1, 8, 3], { list: { kind: 'whole' } }],
    ]) {
      const options = { initial: { list }, merge }
      const result = await race(t, options, write(0, 9), (draft) => (draft.list = next))
      assert.deepEqual(result, [{ list: next }, []])
    }
  })
})

describe('an item without an id that replaces a removed one', () => {
  const remove = ({ list }) => list.shift()

  it('is handed back if it is a string', async (t) => {
    const initial = { list: ['milk', 'tea'] }
    const result = await race(t, { initial }, remove, ({ list }) => (list[0] = 'bread'))
    assert.deepEqual(result, [{ list: ['tea'] }, conflict(['list', '*'], 'bread')])
  })

  it('is handed back if it is an object', async (t) => {
    const initial = { list: [{ name: 'milk' }, { name: 'tea' }] }
    const result = await race(t, { initial }, remove, ({ list }) => (list[0] = { name: 'bread' }))
    assert.deepEqual(result, [
      { list: [{ name: 'tea' }] },
      conflict(['list', '*', 'name'], 'bread'),
    ])
  })
})
