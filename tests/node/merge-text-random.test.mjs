// Fast typing in one text, over links with latency. CONFLUX_SEEDS says how many runs. tests/checker mixes
// typing with a document's other features.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments, pausesOf } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'
import { fieldAt } from './text-field.mjs'

const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 3) }, (_, i) => FIRST + i)

const cardsOf = ({ todo, done }) => [...todo, ...done]
const textOf = (page, id) => cardsOf(page.get()).find((card) => card.id === id)?.text
const only = (text, other) => [...text].filter((character) => other.includes(character)).join('')
const board = {
  initial: { todo: [{ id: 0, text: '' }], done: [{ id: 1, text: '' }] },
  merge: { '*.*.text': { kind: 'text' } },
}

it('users who type at once over slow links lose nothing, and can undo all of it', async (t) => {
  const pause = pausesOf(t)
  for (const seed of seeds) {
    const random = generator(seed)
    const { judge, ann, bob } = await openDocuments(t, board)
    const users = [ann, bob].map((page) => ({
      page,
      field: fieldAt(page, ['*', 0, 'text']),
      typed: '',
    }))
    for (const { page } of users) page.node.simulate({ latency: 1 + random(20) })
    for (let i = 0; i < 300; i++) {
      const user = users[random(2)]
      const character = String.fromCharCode(0x4e00 + i)
      user.field.type(character)
      if (random(6)) user.typed += character
      else user.field.backspace()
      if (random(30) === 0) judge.set(({ todo, done }) => ({ todo: done, done: todo }))
      if (random(20) === 0) pause()
      await (random(10) ? new Promise(setImmediate) : user.page.node.settled())
    }
    await settle(judge, ann, bob)
    const [text, message] = [textOf(judge, 0), `seed ${seed}`]
    for (const { typed } of users) assert.equal(only(text, typed), typed, message)
    while (ann.status().canUndo) await ann.undo()
    await settle(ann, bob)
    assert.deepEqual(
      [textOf(bob, 0), ann.rejected, bob.rejected],
      [users[1].typed, [], []],
      message,
    )
  }
})
