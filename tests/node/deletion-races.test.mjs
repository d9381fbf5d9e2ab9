// Two users type in a card and click its counter, while a third deletes it, undoes that and redoes it.
// A card that comes back has every letter and click that it had, and a letter that it lacks was handed
// back. `CONFLUX_SEEDS` says how many seeds.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import { openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const RULES = {
  initial: { cards: [] },
  merge: { 'cards.*.text': { kind: 'text' }, 'cards.*.likes': { kind: 'counter' } },
}
const change = (page, make) => page.set('cards', (all) => all.map((it) => ({ ...it, ...make(it) })))

for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 5); seed++)
  it(`seed ${seed}`, async (t) => {
    const random = generator(seed * 7919)
    const { judge, ann, bob, open } = await openDocuments(t, RULES)
    const pages = [ann, bob, await open()]
    judge.set('cards', [{ id: 'a', text: '', likes: 0 }])
    await settle(judge, ...pages)
    const versions = []
    judge.node.on('commit', () => versions.push(...judge.getState().cards))

    const typed = []
    const editors = [
      (page) => change(page, ({ likes }) => ({ likes: likes + 1 })),
      (page) =>
        change(page, ({ text }) => {
          const [at, letter] = [random(text.length + 1), String.fromCharCode(0x4e00 + typed.length)]
          typed.push([page, letter])
          return { text: text.slice(0, at) + letter + text.slice(at) }
        }),
    ]
    const deleters = [() => ann.set('cards', []), ann.undo, ann.undo, ann.redo]
    for (let step = 0; step < 60; step++) {
      const page = pages[random(3)]
      if (random(5) === 0) page.node.simulate({ isolated: random(2) === 0 })
      else if (page === ann) deleters[random(4)]()
      else editors[random(2)](page)
      for (let turns = random(6); turns >= 0; turns--) await nextTask()
    }
    for (const page of pages) page.node.simulate({ isolated: false })
    await Promise.all(pages.map((page) => page.settled()))
    while (ann.status().canUndo) await ann.undo()
    await settle(judge, ...pages)

    const [card] = judge.getState().cards
    for (const page of pages) assert.deepEqual(page.get().cards, [card])
    for (const [i, { text, likes }] of versions.entries()) {
      const next = versions[i + 1] ?? card
      assert.ok(next.likes >= likes, `${likes} clicks have become ${next.likes}`)
      for (const letter of text)
        assert.ok(next.text.includes(letter), `${text} has become ${next.text}`)
    }
    for (const [page, letter] of typed)
      assert.ok(
        card.text.includes(letter) || JSON.stringify(page.rejected).includes(letter),
        letter,
      )
  })
