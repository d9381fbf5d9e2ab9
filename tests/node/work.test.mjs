// Counts of the work that one action causes. Unlike times, they are the same in every run.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { legacy_createStore as createStore, combineReducers } from 'redux'
import { members, redux, settle } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const MARK = 'a counted payload'
/** A new leader would run the pending performs again. */
const electionTimeout = { min: 2_000, max: 3_000 }

/**
 * Three stores with a list of `size` items. `reductions` counts the calls of each store's reducer,
 * also by its node.
 */
const trio = async (t, size) => {
  const stores = members(3).map((member) => {
    const list = (items = [], { type, payload }) => {
      if (type === 'list/filled') return Array.from({ length: size }, (_, id) => ({ id }))
      if (type !== 'list/added') return items
      store.reductions++
      return [...items, payload]
    }
    const store = createStore(
      combineReducers({ list }),
      redux.confluxEnhancer(conflux, { ...member, electionTimeout, shared: { list } }),
    )
    t.after(() => store.node.close())
    return Object.assign(store, { reductions: 0 })
  })
  stores[0].dispatch({ type: 'list/filled' })
  await settle(...stores)
  const leader = stores.find(({ node }) => node.status().role === 'leader')
  const [sender, third] = stores.filter((store) => store !== leader)
  return [sender, leader, third]
}

for (const [size, burst] of [
  [10, 1],
  [5_000, 1],
  [10, 500],
]) {
  it(`${burst} dispatches on a list of ${size} items are each reduced once by a node, and once more by their own store`, async (t) => {
    const stores = await trio(t, size)
    // A store whose commit takes over 50 ms predicts it, which runs the method once more. The
    // nodes have their own timers.
    t.mock.timers.enable({ apis: ['setTimeout'] })
    const parse = JSON.parse
    let parses = 0
    JSON.parse = (text, ...rest) => {
      // A snapshot has all of them.
      if (text.length < 200 && text.includes(MARK)) parses++
      return parse(text, ...rest)
    }
    t.after(() => (JSON.parse = parse))
    for (let id = 0; id < burst; id++)
      stores[0].dispatch({ type: 'list/added', payload: { id, text: MARK } })
    await settle(...stores)
    assert.deepEqual(
      stores.map(({ reductions }) => reductions / burst),
      [2, 1, 1],
    )
    // The method gets its arguments. In each node, the reducer gets one copy of the action and the
    // `commit` event another. The perform's result is one more, because the app may change each of
    // them.
    assert.equal(parses / burst, 1 + 3 * 2 + 1)
  })
}
