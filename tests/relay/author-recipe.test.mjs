// "Only its author may edit a card" of docs/methods.md, on a real server.
// browser/own-server.test.mjs has the same with `offline`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { openBoard } from '../node/deploy-pages.mjs'
import { concurrently } from '../node/documents.mjs'
import { importRecipe, recipeFiles, serveDocument } from './document-recipes.mjs'
import { eventually } from './support.mjs'

const { cardRules } = await importRecipe(await recipeFiles('methods', ['cards']), 'cards.js')
const NOT_YOURS = 'Only its author may edit a card'
const A = { id: 'a', author: 'ann', text: 'Milk' }
const B = { id: 'b', author: 'bob', text: 'Tea' }

const type = (page, id, text) =>
  page.set('cards', (cards) => cards.map((it) => (it.id === id ? { ...it, text } : it)))

/** A room with the cards `A` and `B`. */
const setUp = async (t) => {
  const server = await serveDocument(t, { shared: cardRules })
  const create = (headers) => {
    const rejected = []
    const channel = { url: `${server.site}/conflux`, headers, WebSocket }
    const onRejected = ({ message }) => rejected.push(message)
    return Object.assign(openBoard(t, { ...cardRules, room: 'r', channel, onRejected }), {
      rejected,
    })
  }
  const pages = []
  for (const { id, author, text } of [A, B]) {
    const page = create({ cookie: author })
    await page.ready()
    page.perform('addCard', [id])
    type(page, id, text)
    await page.settled()
    pages.push(page)
  }
  await eventually(() => pages[0].get().cards[1]?.text === B.text)
  const stored = async () => (await server.read('r')).state.cards
  return { ann: pages[0], bob: pages[1], server, create, stored }
}

it("refuses every edit of another user's card", async (t) => {
  const { bob, server, stored } = await setUp(t)
  for (const [cards, message = NOT_YOURS] of [
    [[{ ...A, text: 'Milk!' }, B]],
    [[{ ...A, color: 'red' }, B]],
    [[B]],
    [[]],
    [[{ ...A, author: 'bob' }, B]],
    [[{ ...A, id: 'c' }, B]],
    [[{ id: 'a', author: 'bob', text: 'Replaced' }, B]],
    [[A, { ...B, author: 'ann' }]],
    [[A, B, { id: 'c', author: 'ann', text: 'Forged' }]],
    [[{ ...B, id: 'a' }, A], 'Each card needs its own id'],
    [[A, { ...B, text: 5 }], 'These are not cards'],
    [null, 'These are not cards'],
  ]) {
    bob.set('cards', cards)
    await bob.settled()
    assert.deepEqual(bob.rejected.splice(0), [message], JSON.stringify(cards))
    assert.deepEqual(bob.get().cards, [A, B])
  }
  // A modified page can replace the list in one edit.
  const edits = [{ op: 'set', path: ['doc', 'cards'], value: [B] }]
  const change = { type: '@@conflux/change', label: 'set', edits }
  await assert.rejects(bob.node.perform('dispatch', [change]), { message: NOT_YOURS })
  await assert.rejects(bob.perform('addCard', ['a']), /its own id/)
  await assert.rejects(bob.perform('addCard', [{}]), /not cards/)
  assert.deepEqual([await stored(), server.errors], [[A, B], []])
})

it('everybody reorders, while the author types, deletes and undoes', async (t) => {
  const { ann, bob, stored } = await setUp(t)
  const typed = { ...A, text: 'Oat milk' }
  const after = async (page, step) => {
    step()
    await page.settled()
    return stored()
  }
  await concurrently(ann, bob, () => [type(ann, 'a', typed.text), bob.set('cards', [B, A])])
  assert.deepEqual(await stored(), [B, typed])
  assert.deepEqual(await after(bob, bob.undo), [typed, B])
  await ann.node.read()
  assert.deepEqual(await after(ann, () => ann.set('cards', [B])), [B])
  assert.deepEqual(await after(ann, ann.undo), [typed, B])
  assert.notEqual((await after(ann, ann.undo))[0].text, typed.text)
  assert.deepEqual([ann.rejected, bob.rejected], [[], []])
})

for (const deletes of [false, true]) {
  const result = deletes ? 'is told that it cannot delete it yet' : 'types in it'
  it(`a page that has never connected adds a card, and ${result}`, async (t) => {
    const { create, stored } = await setUp(t)
    let connect
    const headers = new Promise((resolve) => (connect = resolve))
    const cy = create(() => headers)
    await cy.loaded()
    cy.perform('addCard', ['c'])
    for (const text of ['H', 'Hi']) {
      type(cy, 'c', text)
      await new Promise(setImmediate)
    }
    const card = { id: 'c', author: 'cy', text: 'Hi' }
    assert.deepEqual([cy.status().user, cy.get().cards], [null, [{ ...card, author: 'anonymous' }]])
    if (deletes) cy.set('cards', [])
    connect({ cookie: 'cy' })
    await cy.settled()
    assert.deepEqual(await stored(), [A, B, card])
    assert.match(cy.rejected.join(), deletes ? /`cards.c` no longer fits/ : /^$/)
  })
}
