// A document's messages quote the user's text unchanged, and never name `doc` or `dispatch`, which the
// app does not know.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, entry, openDocuments } from './documents.mjs'
import { inDevelopment, warnings } from './stores.mjs'

const RULES = { initial: { cards: [], doc: {} }, merge: { 'cards.*.text': { kind: 'text' } } }

it('a conflict quotes the text as it was typed', async (t) => {
  const { ann, bob } = await openDocuments(t, RULES)
  ann.set('cards', [{ id: 'a', text: '' }])
  await concurrently(ann, bob, () => {})
  await concurrently(ann, bob, () => {
    bob.set('cards', [{ id: 'a', text: "see 'doc.pdf' or `dispatch`" }])
    ann.set('cards', [])
  })
  assert.match(bob.messages[0], /^the change to `cards.a.text` \("see 'doc.pdf' or `dispatch`"\)/)
})

it("errors and warnings have the app's paths, also under its own key `doc`", async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann } = await openDocuments(t, RULES)
  for (const changes of [
    { doc: { size: NaN } },
    { cards: [{ id: 'a', text: 5 }] },
    { doc: { seats: [1, 2, 3, 4, 5] } },
    { doc: { seats: [1, 2, 0, 4, 5] } },
  ]) {
    ann.set(changes)
    await ann.settled()
  }
  const paths = [...ann.messages, ...warned].map((it) => /`(.*?)`/.exec(it)[1])
  assert.deepEqual(paths, ['doc.size', 'cards.a.text', 'doc.seats'])
})

it('an invalid rule is quoted as it was written', async () => {
  const { createShared } = await entry('sharednode')
  for (const [options, message] of [
    [{ merge: { 'a..b': false } }, /`merge` has "a..b"/],
    [{ local: ['cards.*'] }, /`local` has `cards.\*`/],
  ])
    assert.throws(() => createShared({ name: 'rules', ...options }), message)
})

it('the limits speak of a change', async (t) => {
  const warned = warnings(t)
  const { ann } = await openDocuments(t, { maxActionBytes: 2000 })
  for (const length of [1700, 3000]) {
    ann.set(`key${length}`, 'x'.repeat(length))
    await ann.settled()
  }
  assert.match(warned[0], /^conflux: a change is near the size limit/)
  assert.match(ann.messages[0], /^a change sends \d+ bytes, and maxActionBytes is 2000$/)
})
