// What a document does about typos in its options, values that break its rules, and a replaced root.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { add, createShared, entry, openDocuments } from './documents.mjs'
import { inDevelopment, redux, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const { empty, set } = await entry('collection')
const counter = { kind: 'counter' }
const initial = {
  title: '',
  likes: 0,
  cards: [{ id: 'a', likes: 0, x: 0 }],
  days: [],
  box: { x: 0 },
}
let rooms = 0

const warningsOf = async (t, options, edit) => {
  const warned = warnings(t)
  const channel = { name: 'memory' }
  const page = createShared({ conflux, room: `mistakes-${++rooms}`, channel, initial, ...options })
  t.after(page.close)
  await page.ready()
  edit?.(page)
  await settle(page)
  return warned
}

describe('a typo is named once, and the document opens', () => {
  for (const [options, expected] of [
    [{ validator() {} }, /no option `validator`, so it is ignored: did you mean `validate`/],
    [{ migration() {} }, /mean `migrate`/],
    [{ onReject() {} }, /mean `onRejected`/],
    [{ ofline: true }, /mean `offline`/],
    [{ colour: 'red' }, /no option `colour`, so it is ignored$/],
    [{ merge: { likes: 'counter' } }, /`likes` the rule 'counter'.* `{ kind: 'counter' }`/],
    [{ merge: { likes: 'count' } }, /{ kind: 'counter' }/],
    [{ merge: { title: 'date' } }, /{ kind: 'date' }/],
    [{ merge: { days: 'positional' } }, /{ kind: 'positional' }/],
    [{ merge: { Likes: counter } }, /`merge` has `Likes`.* mean `likes`\? .* higher `version`/],
    [{ merge: { 'cards.*.lieks': counter } }, /mean `cards\.\*\.likes`/],
    [{ merge: { 'cards.likes': counter } }, /mean `cards\.\*\.likes`/],
    [{ merge: { 'cards[].likes': counter } }, /mean `cards\.\*\.likes`/],
    [{ merge: { 'days[*].likes': counter } }, /mean `days\.\*\.likes`/],
    [{ local: ['cards.selected'] }, /`local` has `cards.selected`.* mean `cards\.\*\.selected`\?$/],
    [{ local: { 'card.*.selected': false } }, /mean `cards\.\*\.selected`/],
  ]) {
    it(
      JSON.stringify(options, (_, value) => (typeof value === 'function' ? '…' : value)),
      async (t) => {
        const warned = await warningsOf(t, options)
        assert.equal(warned.length, 1, warned.join('\n'))
        assert.match(warned[0], expected)
      },
    )
  }
})

it('right options and values get no warning', async (t) => {
  inDevelopment(t)
  const options = {
    initial: {
      ...initial,
      due: null,
      scores: { team1: 0 },
      seats: new Map(),
      tags: new Set(),
      kept: empty,
    },
    merge: {
      likes: counter,
      days: 'date',
      due: { kind: 'date' },
      seats: { kind: 'map' },
      'seats.*.likes': counter,
      tags: { kind: 'set' },
      kept: { kind: 'whole' },
      'cards.a.likes': counter,
      'days.*.entries': 'date',
      'scores.team2': counter,
      'attached.steps': { kind: 'positional' },
    },
    local: ['cards.*.selected', 'cards.*.y', 'box.y', 'draft'],
    maxActionBytes: 10_000,
    methods: undefined,
  }
  const edit = (page) => page.set({ likes: 1, due: new Date(0), tags: new Set(['a']) })
  assert.deepEqual(await warningsOf(t, options, edit), [])
})

describe('development warns about', () => {
  const merge = { likes: counter, 'cards.*.likes': counter, days: { kind: 'keyed' } }
  const large = Array.from({ length: 100 }).reduce((all, _, i) => set(all, i, i), empty)
  for (const [name, changes, expected] of [
    ['a counter with text', { likes: '51' }, /^conflux: `likes` .* be a number, and is "51"/],
    ['a new item like that', { cards: [{ id: 'b', likes: '5' }] }, /`cards.b.likes` has the kind/],
    [
      'a list that is none',
      { days: 'Monday' },
      /`days` has the kind 'keyed', so it must be a list/,
    ],
    ['a small collection', { box: { shapes: empty } }, /`box.shapes` is a collection/],
    ['a large collection', { shapes: large }, /`shapes` is a collection/],
  ]) {
    it(name, async (t) => {
      assert.deepEqual(await warningsOf(t, { merge }, (page) => page.set(changes)), [])
      inDevelopment(t)
      for (const warned of [
        await warningsOf(t, { merge }, (page) => page.set(changes)),
        await warningsOf(t, { merge, initial: { ...initial, ...changes } }),
      ]) {
        assert.equal(warned.length, 1, warned.join('\n'))
        assert.match(warned[0], expected)
      }
    })
  }
})

const ROOTS = [null, 5, 'text', ['a'], undefined]
const replacing = (value) => ({
  type: '@@conflux/change',
  label: 'set',
  edits: [{ op: 'set', path: ['doc'], ...(value !== undefined && { value }) }],
})

describe('a document stays an object', () => {
  it('although a writer sends another value', async (t) => {
    const { ann, bob } = await openDocuments(t, { initial })
    ann.set('title', 'Plan')
    const asPatch = { ...replacing(), edits: undefined, changes: { doc: { value: null } } }
    for (const change of [...ROOTS.map(replacing), JSON.parse(JSON.stringify(asPatch))])
      await assert.rejects(ann.node.perform('dispatch', [change]), { code: 'REJECTED' })
    bob.set('likes', 1)
    await settle(bob, ann)
    assert.deepEqual([ann.get(), bob.rejected], [{ ...initial, title: 'Plan', likes: 1 }, []])
  })

  it('although `migrate` returns another value', async (t) => {
    warnings(t)
    const { ann, create } = await openDocuments(t, { initial })
    ann.set('title', 'Plan')
    await settle(ann)
    const next = create({ version: 2, migrate: (stored) => [stored] })
    await assert.rejects(next.ready(), { code: 'MIGRATION_FAILED', message: /returned a list/ })
  })

  // A store's method returns its action unchecked, as the judges of 802b3c9 did with such a change.
  for (const root of ROOTS) {
    for (const version of [1, 2]) {
      it(`and an edit in version ${version} repairs one that is ${JSON.stringify(root)}`, async (t) => {
        warnings(t)
        const seen = []
        const validate = ({ paths }, state) => void seen.push([paths[0][0], state])
        const { ann, open } = await openDocuments(t, { initial: { cards: [] }, validate })
        const store = { sync: ['doc'], merge: { doc: '@@conflux' } }
        const oldJudge = conflux({
          ...redux.sharedOptions({ ...store, methods: { damage: () => replacing(root) } }),
          channel: { name: 'memory', room: ann.options.room, role: 'judge' },
        })
        await oldJudge.perform('damage')
        assert.deepEqual(oldJudge.getState().doc, root, 'the log reduces as before')
        await oldJudge.close()
        await open({ channel: { name: 'memory', role: 'judge' }, version })
        const [bob, cy] = [await open({ version }), await open({ version })]
        assert.deepEqual(bob.get(), { cards: [] })
        add(bob, 'a')
        await settle(bob, cy)
        assert.deepEqual([cy.get(), bob.rejected], [{ cards: [{ id: 'a' }] }, []])
        assert.deepEqual(seen.at(-1), ['cards', { cards: [] }])
        await bob.undo()
        await settle(bob, cy)
        assert.deepEqual(cy.node.getState().doc, { cards: [] })
      })
    }
  }
})
