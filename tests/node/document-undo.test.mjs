// A document's undo keeps the work of others, finds the old place, and never waits.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { add, concurrently, idsOf, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const cardsOf = (ids) => [...ids].map((id) => ({ id }))
const orderOf = (page) => idsOf(page).join('')
const paint = (page, color) =>
  page.set('cards', ([first, ...rest]) => [{ ...first, color }, ...rest])

const openList = async (t, cards, options) => {
  const pages = await openDocuments(t, { initial: { cards: [], done: [] }, ...options })
  pages.judge.set({ cards })
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}

describe('an undo that a later page sends', () => {
  /**
   * Lets Ann work offline, and returns a function that sends that work as her next page would: with
   * the arguments that were stored. tests/browser/nothing-vanishes.test.mjs really reloads.
   */
  const storedWork = async (t, { ann, open }, work) => {
    ann.node.simulate({ isolated: true })
    const perform = t.mock.method(ann.node, 'perform')
    await work()
    const stored = perform.mock.calls.map((call) => JSON.stringify(call.arguments[1]))
    await ann.node.close()
    const next = await open()
    return async (from = 0) => {
      const sending = stored.slice(from).map((it) => next.node.perform('dispatch', JSON.parse(it)))
      const results = await Promise.allSettled(sending)
      return results.map(({ reason }) => reason?.code ?? 'ok')
    }
  }
  const column = { id: 'todo', items: cardsOf('ab') }

  for (const presses of [['undo'], ['undo', 'redo', 'undo']])
    it(`restores what others have added and moved meanwhile: ${presses}`, async (t) => {
      const pages = await openList(t, [column])
      const { ann, bob } = pages
      const send = await storedWork(t, pages, async () => {
        await ann.set('cards', [])
        for (const press of presses) ann[press]()
      })
      const saved = { cards: [{ id: 'todo', items: cardsOf('ac') }], done: cardsOf('b') }
      bob.set(saved)
      await bob.settled()
      assert.deepEqual(await send(), ['ok', ...presses.map(() => 'ok')])
      await settle(bob)
      assert.deepEqual(bob.get(), saved)
    })

  it('also if the deletion ends a gesture that has typed', async (t) => {
    const pages = await openList(t, [column], { merge: { title: { kind: 'text' } } })
    const { ann, bob } = pages
    const end = ann.gesture()
    ann.set('title', 'Typed')
    await settle(ann, bob)
    const send = await storedWork(t, pages, async () => {
      ann.set('cards', [])
      end()
      ann.undo()
    })
    const cards = [{ id: 'todo', items: cardsOf('abc') }]
    bob.set({ cards })
    await bob.settled()
    await send()
    await settle(bob)
    assert.deepEqual(bob.get(), { cards, done: [] })
  })

  it('restores the value that the change has really overwritten', async (t) => {
    const pages = await openList(t, [{ id: 'a', color: 'white' }])
    const { ann, bob } = pages
    const send = await storedWork(t, pages, async () => void [await paint(ann, 'red'), ann.undo()])
    paint(bob, 'blue')
    await bob.settled()
    await send()
    await settle(bob)
    assert.equal(bob.get().cards[0].color, 'blue')
  })

  it('does not bring back what somebody else has deleted', async (t) => {
    const pages = await openList(t, cardsOf('a'))
    const { ann, bob } = pages
    const send = await storedWork(
      t,
      pages,
      async () => void [await ann.set('cards', []), ann.undo()],
    )
    bob.set('cards', [])
    await bob.settled()
    assert.deepEqual(await send(), ['ok', 'ok'])
    await settle(bob)
    assert.equal(orderOf(bob), '')
  })

  it('does nothing if its change was rejected', async (t) => {
    const validate = (_change, state, _user, next) => !(next.likes > (state.likes ?? 0))
    const pages = await openList(t, [], { validate, merge: { likes: { kind: 'counter' } } })
    const { ann, bob } = pages
    const send = await storedWork(
      t,
      pages,
      async () => void [await ann.set('likes', 1), ann.undo()],
    )
    assert.deepEqual(await send(), ['REJECTED', 'ok'])
    await settle(bob)
    assert.equal(bob.get().likes, undefined)
  })

  it('is applied as predicted if the judge does not know its change', async (t) => {
    const pages = await openList(t, [column])
    const { ann, bob } = pages
    const send = await storedWork(
      t,
      pages,
      async () => void [await ann.set('cards', []), ann.undo()],
    )
    bob.set('cards', [])
    await bob.settled()
    await send(1)
    await settle(bob)
    assert.deepEqual(bob.get().cards, [column])
  })
})

it('an undo shows at once while offline, also after one that has changed nothing', async (t) => {
  const { ann, bob } = await openList(t, cardsOf('a'))
  for (const [page, color] of [
    [ann, 'red'],
    [bob, 'blue'],
  ]) {
    paint(page, color)
    await settle(page, ann, bob)
  }
  await concurrently(bob, ann, async () => {
    ann.undo()
    ann.redo()
    for (const id of 'bc') await add(ann, id)
    ann.undo()
    assert.equal(orderOf(ann), 'ab')
  })
  assert.deepEqual(bob.get().cards, [{ id: 'a', color: 'blue' }, { id: 'b' }])
})

describe('an undo returns an item among its surviving neighbors', () => {
  const cases = [
    // What it tests, the list, Ann's edit, Bob's edit, and the result of Ann's undo
    ['both neighbors are gone', '123456', '13456', '456', '2456'],
    ['the neighbors of a later item are gone', '1234567', '123567', '1267', '12467'],
    ['items were appended', '123', '12', '1245', '12345'],
    ['items were prepended', '123', '23', '4523', '45123'],
    ['a neighbor has moved away', '123456', '12456', '14562', '134562'],
    ['no neighbor is left', '12', '1', '34', '234'],
    ['several items return', '123456789', '1245789', '19', '1369'],
    ['it was reordered', '123456', '134562', '4562', '2456'],
  ]
  for (const [name, list, annsEdit, bobsEdit, expected] of cases)
    for (const isOffline of [false, true])
      it(`${name}${isOffline ? ', unseen' : ''}`, async (t) => {
        const { ann, bob } = await openList(t, cardsOf(list))
        ann.set('cards', cardsOf(annsEdit))
        await settle(ann, bob)
        await concurrently(bob, ann, async () => {
          ann.node.simulate({ isolated: isOffline })
          await bob.set('cards', cardsOf(bobsEdit))
          if (!isOffline) await settle(bob, ann)
          ann.undo()
        })
        assert.deepEqual([orderOf(ann), orderOf(bob)], [expected, expected])
      })

  it('and is not refused for naming too many of them', async (t) => {
    const cards = Array.from({ length: 200 }, (_, i) => ({ id: `${i}`.padStart(36, '0') }))
    const { ann } = await openList(t, cards, { maxActionBytes: 32_000 })
    ann.set(
      'cards',
      cards.filter((_, i) => i % 10 > 0),
    )
    await ann.settled()
    await ann.undo()
    assert.deepEqual([ann.get().cards, ann.rejected], [cards, []])
  })

  it('it was dragged to another list, which had its defaults until then', async (t) => {
    const { ann, bob } = await openDocuments(t, { initial: { cards: cardsOf('12345'), done: [] } })
    const end = ann.gesture()
    for (const [cards, done] of [
      ['1345', '2'],
      ['13452', ''],
      ['1345', '2'],
    ]) {
      ann.set({ cards: cardsOf(cards), done: cardsOf(done) })
      await settle(ann, bob)
    }
    end()
    const commits = []
    bob.set('cards', cardsOf('45'))
    await settle(bob, ann)
    bob.node.on('commit', ({ action }) => commits.push(action))
    await ann.undo()
    await settle(ann, bob)
    assert.deepEqual(bob.get(), { cards: cardsOf('245'), done: [] })
    assert.equal(commits.length, 1)
    assert.doesNotMatch(JSON.stringify(commits), /near|reverts/)
  })
})

it('after `settled()`, the page no longer shows the redo of a rejected change', async (t) => {
  const validate = (_change, _state, _user, next) => next.cards.length < 2
  const { ann } = await openList(t, cardsOf('a'), { validate })
  ann.node.simulate({ isolated: true })
  await add(ann, 'b')
  ann.undo()
  ann.redo()
  ann.node.simulate({ isolated: false })
  await ann.settled()
  assert.deepEqual([orderOf(ann), ann.rejected], ['a', ['REJECTED']])
})

for (const isPending of [false, true])
  it(`a deletion that arrives in a snapshot is undone in full, pending: ${isPending}`, async (t) => {
    let onJudged = () => {}
    const validate = () => {
      onJudged()
      return true
    }
    const { ann, bob } = await openList(t, [{ id: 'todo', items: [] }], { validate })
    const cards = [{ id: 'todo', items: cardsOf('a') }]
    // Ann loses her connection when she has sent her deletion, and has not seen Bob's addition.
    await new Promise((resolve) => {
      const steps = [() => ann.node.simulate({ isolated: true }), resolve]
      onJudged = () => steps.shift()?.()
      bob.set({ cards })
      ann.set('cards', [])
    })
    const commit = t.mock.fn()
    ann.node.on('commit', ({ action, isOwn }) => isOwn && commit(action.label))
    if (isPending) ann.undo()
    for (let i = 0; i < 8; i++) {
      bob.set('filler', `${i}`.repeat(500_000))
      await bob.settled()
    }
    assert.equal(orderOf(bob), '')
    ann.node.simulate({ isolated: false })
    await ann.settled()
    if (!isPending) await ann.undo()
    await settle(ann, bob)
    assert.deepEqual([bob.get().cards, commit.mock.callCount()], [cards, 1])
  })
