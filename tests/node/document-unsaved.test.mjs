// What a user has typed or added is saved, or handed back.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { eventually } from '../relay/support.mjs'
import { concurrently, openDocuments, pausesOf } from './documents.mjs'
import { settle } from './stores.mjs'
import { fieldAt } from './text-field.mjs'

const card = (id) => ({ id, text: 'Buy', x: 0, comments: [] })

const openBoard = async (t, options) => {
  const pages = await openDocuments(t, {
    initial: { todo: [], done: [] },
    merge: { '*.*.text': { kind: 'text' } },
    methods: {
      visit: () => ({ visited: true }),
      create() {
        const id = this.optimistic ? 'predicted' : 'real'
        return { todo: [...this.getProvisionalState().todo, card(id)] }
      },
    },
    ...options,
  })
  pages.judge.set('todo', [card('a'), card('b')])
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}

const edit = (page, fields, id = 'a') =>
  page.set('todo', (todo) => todo.map((it) => (it.id === id ? { ...it, ...fields } : it)))
const remove = (page, list = 'todo') => page.set(list, (all) => all.filter(({ id }) => id !== 'a'))
const moveToDone = (page) => page.set(({ todo }) => ({ todo: todo.slice(1), done: [todo[0]] }))
const conflict = (path, value) => ['SYNC_CONFLICT', [{ path, value }]]

describe('inside a removed item', () => {
  const reported = [
    ['typing', { text: 'Buy milk' }, 'text'],
    ['an addition to a list', { comments: [{ id: 'c', text: 'Soon' }] }, 'comments'],
    ['a new list', { tags: ['urgent'] }, 'tags'],
  ]
  const silent = [
    ['a drag', (page) => edit(page, { x: 5 })],
    ['a first drag', (page) => edit(page, { position: { x: 5, y: 5 } })],
    ['a reorder', (page) => page.set('todo', (todo) => todo.toReversed())],
    ['a move', moveToDone],
    ['a second deletion', remove],
    ['deleting characters', (page) => edit(page, { text: 'B' })],
  ]
  for (const hasMethod of [false, true]) {
    const meanwhile = hasMethod ? ' while a method is pending' : ''
    const play = async (t, work) => {
      const { ann, bob } = await openBoard(t)
      await concurrently(ann, bob, async () => {
        if (hasMethod) bob.perform('visit')
        await work(bob)
        await remove(ann)
      })
      await bob.settled()
      assert.deepEqual([bob.get().todo, bob.get().done], [[card('b')], []])
      return bob.rejected
    }
    for (const [name, fields, key] of reported)
      it(`${name} is handed back${meanwhile}`, async (t) => {
        const rejected = await play(t, (bob) => edit(bob, fields))
        assert.deepEqual(rejected, [conflict(['todo', 'a', key], fields[key])])
      })
    for (const [name, work] of silent)
      it(`${name} is silent${meanwhile}`, async (t) => assert.deepEqual(await play(t, work), []))
  }

  it('a burst of typing is reported once, with its whole text and real ids', async (t) => {
    const pause = pausesOf(t)
    const { ann, bob } = await openBoard(t)
    moveToDone(ann)
    await settle(ann, bob)
    const field = fieldAt(bob, ['done', 'a', 'text']).setSelectionRange(3)
    await concurrently(ann, bob, async () => {
      for (const word of [' milk', ' and', ' eggs']) {
        await field.type(word)
        pause()
      }
      assert.equal(bob.status().pending, 3)
      await remove(ann, 'done')
    })
    await bob.settled()
    assert.deepEqual(bob.rejected, [conflict(['done', 'a', 'text'], 'Buy milk and eggs')])
  })

  it('text that an undo has brought back is handed back too', async (t) => {
    const pause = pausesOf(t)
    const { ann, bob } = await openBoard(t)
    await concurrently(ann, bob, async () => {
      await edit(bob, { text: 'Buy milk' })
      pause()
      await edit(bob, { text: '' })
      bob.undo()
      await remove(ann)
    })
    await bob.settled()
    assert.deepEqual(bob.rejected[0], conflict(['todo', 'a', 'text'], 'Buy milk'))
  })

  it('a redo of typing is handed back', async (t) => {
    const { ann, bob } = await openBoard(t)
    await edit(bob, { text: 'Buy milk' })
    await bob.undo()
    await settle(bob, ann)
    let redoing
    await concurrently(ann, bob, () => [(redoing = bob.redo()), remove(ann)])
    await redoing
    assert.deepEqual(bob.rejected, [conflict(['todo', 'a', 'text'], 'Buy milk')])
  })

  it('an item that a redo brings back is handed back, although the rest applies', async (t) => {
    const { ann, bob } = await openBoard(t)
    const comments = [{ id: 'c' }]
    await bob.set('todo', (todo) => todo.map((it) => ({ ...it, comments })))
    await bob.undo()
    await settle(bob, ann)
    await concurrently(ann, bob, () => [bob.redo(), remove(ann)])
    await bob.settled()
    assert.deepEqual(bob.get().todo, [{ ...card('b'), comments }])
    assert.deepEqual(bob.rejected, [conflict(['todo', 'a', 'comments'], comments)])
  })

  it('a text that is too large for a text edit is handed back', async (t) => {
    const { ann, bob } = await openBoard(t, { maxActionBytes: 10_000 })
    edit(bob, { text: 'x'.repeat(8000) })
    await settle(bob, ann)
    const text = 'A summary'
    await concurrently(ann, bob, () => [edit(bob, { text }), remove(ann)])
    await bob.settled()
    assert.deepEqual(bob.rejected, [conflict(['todo', 'a', 'text'], text)])
  })
})

it('an edit of an item that only a prediction had is still reported', async (t) => {
  const { ann, bob } = await openBoard(t)
  await concurrently(ann, bob, () => [bob.perform('create'), edit(bob, { x: 5 }, 'predicted')])
  await bob.settled()
  assert.deepEqual(bob.rejected, [conflict(['todo', 'predicted', 'x'], 5)])
})

describe('a change that fails as a whole', () => {
  const outcomeOf = ({ rejected, changes }) => [
    rejected,
    ...changes.map(({ dropped, unconfirmed }) => ({ dropped, unconfirmed })),
  ]
  const dropping = (...dropped) => ({ dropped, unconfirmed: undefined })

  it('has all of its edits in `dropped`', async (t) => {
    const validate = (_change, _state, _user, next) => next.todo.every(({ id }) => id !== 'bad')
    const { ann } = await openBoard(t, { validate })
    await moveToDone(ann)
    ann.set(({ done }) => ({ todo: [card('bad')], done: [{ ...done[0], text: 'Buy tea', x: 1 }] }))
    await ann.settled()
    assert.deepEqual(ann.rejected, ['REJECTED'])
    const entries = ann.changes[0].dropped.map(({ path, value }) => [path.join('.'), value])
    assert.deepEqual(Object.fromEntries(entries), {
      todo: [card('bad')],
      'todo.b': undefined,
      'done.a.text': 'Buy tea',
      'done.a.x': 1,
    })
  })

  it('has the items that an undo would have brought back', async (t) => {
    const validate = ({ label }) => label !== '@@conflux/undo'
    const { ann } = await openBoard(t, { validate })
    await remove(ann)
    await ann.undo()
    assert.deepEqual(outcomeOf(ann), [
      ['REJECTED'],
      dropping({ path: ['todo'], value: [card('a')] }),
    ])
  })

  it('has the whole of a long string, although only a difference was sent', async (t) => {
    const validate = (_change, _state, _user, next) => !next.notes?.endsWith('!')
    const { ann } = await openBoard(t, { validate })
    const notes = 'word '.repeat(200)
    for (const value of [notes, `${notes}!`]) {
      ann.set('notes', value)
      await ann.settled()
    }
    assert.equal(ann.changes[0].edits[0].op, 'splice')
    assert.deepEqual(outcomeOf(ann), [
      ['REJECTED'],
      dropping({ path: ['notes'], value: `${notes}!` }),
    ])
  })

  it('has a text that is too large', async (t) => {
    const { ann } = await openBoard(t, { maxActionBytes: 10_000 })
    const value = 'x'.repeat(10_001)
    edit(ann, { text: value })
    await ann.settled()
    assert.deepEqual(outcomeOf(ann), [
      ['TOO_LARGE'],
      dropping({ path: ['todo', 'a', 'text'], value }),
    ])
  })

  it('has the changed keys if a value is not JSON', async (t) => {
    const { ann } = await openBoard(t)
    edit(ann, { text: 'Buy tea', x: NaN })
    await ann.settled()
    const value = [{ ...card('a'), text: 'Buy tea', x: NaN }, card('b')]
    assert.deepEqual(outcomeOf(ann), [['NOT_JSON'], dropping({ path: ['todo'], value })])
  })

  it('has `unconfirmed` instead if it may have been saved', async (t) => {
    const { ann } = await openBoard(t)
    ann.node.simulate({ latency: 60_000 })
    await edit(ann, { text: 'Buy tea' })
    ann.node.close()
    await eventually(() => ann.rejected.length > 0)
    const unconfirmed = [{ path: ['todo', 'a', 'text'], value: 'Buy tea' }]
    assert.deepEqual(outcomeOf(ann), [['CLOSED'], { dropped: undefined, unconfirmed }])
  })

  for (const order of ['before', 'after'])
    it(`has \`dropped\` if it was never sent, and made ${order} the node stopped`, async (t) => {
      const { ann } = await openBoard(t)
      ann.node.simulate({ isolated: true })
      if (order === 'after') await ann.node.close()
      await edit(ann, { text: 'Buy tea' })
      ann.node.close()
      await eventually(() => ann.rejected.length > 0)
      const dropped = [{ path: ['todo', 'a', 'text'], value: 'Buy tea' }]
      assert.deepEqual(outcomeOf(ann), [[['CLOSED', dropped]], dropping(...dropped)])
      const [{ applied, ...entry }] = ann.node.status().handedBack
      assert.deepEqual([applied, entry.dropped], ['no', dropped])
    })
})
