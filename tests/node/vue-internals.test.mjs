// What the bindings get from Vue's internals, where no other test would miss it.
// docs/internals/frameworks.md has the whole list.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { Window } from 'happy-dom'
import { entry, openDocuments } from './documents.mjs'
import { cluster, imported as conflux } from './support.mjs'

// Vue reads the global when it loads. Conflux would take it for a page with a single user.
const { document } = new Window()
globalThis.document = document
const vue = await import('vue')
delete globalThis.document
const { useNode, useShared } = await entry('vue')

const open = async (t, initial) => (await openDocuments(t, { initial })).ann

const mount = (t, component) => {
  const element = document.createElement('div')
  vue.render(vue.h({ render: () => null, ...component }), element)
  t.after(() => vue.render(null, element))
}

const skip = vue.version.startsWith('3.3.') && 'Vue 3.3 never postpones a synchronous watcher'

it('a synchronous watcher runs once for a change of several values', { skip }, async (t) => {
  const board = await open(t, { at: { x: 0, y: 0 } })
  const [at, seen] = [useShared(board, 'at'), []]
  const [x, y] = ['x', 'y'].map((key) => vue.computed(() => at.value[key]))
  vue.watchSyncEffect(() => seen.push(`${x.value},${y.value}`))
  board.set('at', { x: 1, y: 1 })
  assert.deepEqual(seen, ['0,0', '1,1'])
})

it('an effect does not depend on what it assigns', async (t) => {
  const board = await open(t, { copy: null })
  const [copy, draft] = [useShared(board, 'copy'), vue.reactive({ text: 'first' })]
  let runs = 0
  vue.watchEffect(() => void (runs++, (copy.value = draft)))
  await board.settled()
  draft.text = 'second'
  await vue.nextTick()
  assert.deepEqual([runs, board.get().copy], [1, { text: 'first' }])
})

it("Vue's checks of a new item do not end the handler's edits of the original", async (t) => {
  const board = await open(t, { cards: [] })
  const [cards, card] = [useShared(board, 'cards'), { id: 1, text: '' }]
  cards.value.push(card)
  assert.ok(vue.isReactive(cards.value[0]))
  card.text = 'filled in'
  await vue.nextTick()
  assert.deepEqual(board.get().cards, [{ id: 1, text: 'filled in' }])
})

it('`set` unwraps an instance of a class in a reactive object', async (t) => {
  const board = await open(t, {})
  class Price {
    toJSON = () => '1 EUR'
  }
  const price = new Price()
  const drag = board.gesture({ hold: true })
  board.set('item', vue.reactive({ price }))
  assert.equal(board.get().item.price, price)
  drag.cancel()
})

it('a composable that is first used in onMounted has its current value at once', async (t) => {
  const board = await open(t, { count: 0 })
  board.set('count', 1)
  let seen
  const create = () => cluster(conflux, 1)[0]
  mount(t, {
    mounted: () => (seen = [useShared(board, 'count').value, Boolean(useNode(create).value)]),
  })
  assert.deepEqual(seen, [1, true])
})

it('a store that is first used during the first render starts after it', async (t) => {
  let node
  const store = vue.effectScope(true)
  t.after(() => store.stop())
  mount(t, { render: () => void (node ??= store.run(() => useNode(() => cluster(conflux, 1)[0]))) })
  await vue.nextTick()
  assert.ok(node.value)
})
