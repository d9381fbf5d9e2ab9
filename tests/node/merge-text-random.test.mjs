// The merge oracle for texts. Every typed character is unique, so a model can follow each one through
// moves, deletions, undo, rejections and offline periods. CONFLUX_SEEDS says how many runs.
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
const withCards = (change) => (state) => ({ todo: change(state.todo), done: change(state.done) })
const only = (text, other) => [...text].filter((character) => other.includes(character)).join('')
/** Some of the characters are rejected. */
const isForbidden = (character) => character.charCodeAt(0) % 60 === 0
const validate = (_, __, ___, next) =>
  cardsOf(next).every(({ text }) => ![...text].some(isForbidden))
const board = {
  initial: { todo: [{ id: 0, text: '' }], done: [{ id: 1, text: '' }] },
  merge: { '*.*.text': { kind: 'text' } },
}

/**
 * Each card maps its characters to the step that has inserted them. To all users but the one who undid
 * its deletion, a restored character is a new one.
 */
class Model {
  cards = new Map([0, 1].map((id) => [id, new Map()]))

  /** Returns the step with what it has really removed. */
  apply(step) {
    const card = this.cards.get(step.id)
    if (!card) return undefined
    const removed = step.removes.filter(([character, origin]) => card.get(character) === origin)
    for (const [character] of removed) card.delete(character)
    for (const [character, origin] of step.adds) card.set(character, origin)
    return Object.assign(step, { removed })
  }

  reverse(step) {
    const { id, user } = step
    const inverse = { id, user }
    inverse.removes = [...(this.cards.get(id) ?? [])].filter(([, origin]) => origin.includes(step))
    inverse.adds = step.removed.map(([character, origin]) => [
      character,
      [...origin.filter((earlier) => earlier.user === user), inverse],
    ])
    return this.apply(inverse)
  }
}

const play = async (t, seed, pause, totals) => {
  const random = generator(seed)
  const choose = (list) => list[random(list.length)]
  const { judge, ann, bob, open } = await openDocuments(t, { ...board, validate })
  const users = [ann, bob, await open()].map((page) => ({ page, undo: [], redo: [], steps: [] }))
  const model = new Model()
  let count = 0x4e00
  judge.set(withCards((cards) => cards.map((card) => ({ ...card, isStored: true }))))
  await settle(judge)

  /** Some keys without a pause, in a bound field or with `set`. */
  const type = async (user) => {
    const { id, text: before } = choose(cardsOf(user.page.get()))
    const field = fieldAt(user.page, ['*', id, 'text'])
    for (let keys = 1 + random(5); keys > 0; keys--) {
      const at = random(3) ? field.selectionEnd : random(field.value.length + 1)
      const start = Math.max(0, at - (random(3) ? 0 : random(5)))
      const typed = String.fromCharCode(count++)
      const insert = keys === 1 || random(4) ? typed : ''
      const text = field.value.slice(0, start) + insert + field.value.slice(at)
      if (random(3)) field.setSelectionRange(start, at).paste(insert)
      else
        await user.page.set(
          withCards((all) => all.map((it) => (it.id === id ? { ...it, text } : it))),
        )
      assert.deepEqual([field.value, textOf(user.page, id)], [text, text])
    }
    field.unbind()
    const step = { id, user, text: field.value }
    step.removes = [...user.view.cards.get(id)].filter(([it]) => !step.text.includes(it))
    step.adds = [...step.text].filter((it) => !before.includes(it)).map((it) => [it, [step]])
    user.steps.push(user.view.apply(step))
    pause()
  }

  const check = (page) => {
    const sorted = (characters) => [...characters].sort().join('')
    assert.deepEqual(
      new Map(cardsOf(judge.get()).map(({ id, text }) => [id, sorted(text)])),
      new Map([...model.cards].map(([id, card]) => [id, sorted(card.keys())])),
    )
    assert.deepEqual(page.get(), judge.get())
  }

  const reconnect = async (user) => {
    const { page } = user
    const before = new Map(cardsOf(judge.get()).map(({ id, text }) => [id, text]))
    const commits = []
    const stop = judge.node.on('commit', ({ action }) => commits.push(action))
    page.node.simulate({ isolated: false })
    await page.settled()
    await settle(page, judge)
    stop()
    const expected = []
    for (const step of user.steps.splice(0)) {
      if (step.adds.some(([it]) => isForbidden(it)) && model.cards.has(step.id)) {
        expected.push('REJECTED')
        user.uncertain.add(step.id)
        continue
      }
      const { estimated, edits } = commits.shift()
      if (estimated) {
        assert.ok(user.uncertain.has(step.id), 'an estimate without a reason')
        expected.push('TEXT_CONFLICT')
        // An estimate may delete less than its author has, but nothing else.
        const removed = edits[0].steps.map(({ remove }) => remove).join('')
        const wanted = only(
          removed,
          step.removes.map(([it]) => it),
        )
        step.removes = [...model.cards.get(step.id)].filter(([it]) => wanted.includes(it))
      }
      if (!model.apply(step)) {
        user.redo = []
        continue
      }
      Object.assign(user, { undo: [...user.undo, step], redo: [] })
      const [merged, card] = [textOf(judge, step.id), model.cards.get(step.id)]
      assert.equal(only(merged, before.get(step.id)), only(before.get(step.id), merged))
      const seen = [...user.view.cards.get(step.id)].flatMap(([it, origin]) =>
        card.get(it) === origin ? it : [],
      )
      if (!user.uncertain.has(step.id))
        assert.equal(only(only(merged, seen), step.text), only(step.text, seen))
      totals.steps++
    }
    user.view = undefined
    check(page)
    assert.deepEqual(page.rejected.splice(0).sort(), expected.sort())
    for (const code of expected) totals[code]++
  }

  /** Several at once, so that each but the first follows a pending one. */
  const reverse = async (user) => {
    for (let i = random(4); i >= 0; i--) {
      const [command, opposite] =
        user.redo.length && random(2) ? ['redo', 'undo'] : ['undo', 'redo']
      if (!model.cards.has(user[command].at(-1)?.id)) break
      user[opposite].push(model.reverse(user[command].pop()))
      user.page[command]()
      totals[command]++
    }
    await user.page.settled()
    await settle(user.page, judge)
    check(user.page)
    assert.deepEqual(user.page.rejected, [])
  }

  const changeCards = async () => {
    const [card, kind] = [choose(cardsOf(judge.get())), random(8)]
    judge.set(withCards((cards) => cards.filter((it) => it !== card)))
    const added = kind === 0 ? { id: count++, text: '' } : card
    if (kind === 0) model.cards.set(added.id, new Map()).delete(card.id)
    if (kind === 1) {
      // The card comes back without its history.
      await judge.undo()
      for (const user of users) user.uncertain?.add(card.id)
    } else judge.set(choose(['todo', 'done']), (cards) => [added, ...cards])
    await judge.settled()
  }

  for (let i = 0; i < 80; i++) {
    if (random(5) === 0) await changeCards()
    const at = random(3)
    const user = users[at]
    if (!user.view) {
      await settle(user.page)
      if (random(2)) await reverse(user)
      Object.assign(user, { view: new Model(), uncertain: new Set() })
      user.view.cards = new Map([...model.cards].map(([id, card]) => [id, new Map(card)]))
      user.page.node.simulate({ isolated: true })
    }
    await type(user)
    // The last user stays away for long.
    if (random([1, 3, 10][at]) === 0) await reconnect(user)
  }
  for (const user of users) if (user.view) await reconnect(user)
}

it('a character stays, in its order, until somebody deletes it or its author undoes it', async (t) => {
  const pause = pausesOf(t)
  const totals = { steps: 0, undo: 0, redo: 0, REJECTED: 0, TEXT_CONFLICT: 0 }
  for (const seed of seeds) await t.test(`seed ${seed}`, (t) => play(t, seed, pause, totals))
  t.diagnostic(JSON.stringify(totals))
})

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
