// Synced slices that a lazy route injects. Redux Toolkit's `inject` dispatches no action.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { combineSlices, configureStore, createSlice } from '@reduxjs/toolkit'
import { members, redux, settle } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const listSlice = (name) =>
  createSlice({
    name,
    initialState: { items: [], isOpen: false },
    reducers: { added: ({ items }, { payload }) => void items.push(payload) },
  })
const [todos, notes] = [listSlice('todos'), listSlice('notes')]

/** Ann has written a note and a to-do. Bob has received both, but his reducer lacks the notes. */
const begin = async (t, middleware = []) => {
  const reducers = [combineSlices(todos, notes), combineSlices(todos)]
  const [ann, bob] = members(2).map((member, i) => {
    const options = { ...member, sync: ['todos.items', 'notes.items'] }
    const store = configureStore({
      reducer: reducers[i],
      middleware: () => (i === 1 ? middleware : []),
      enhancers: (defaults) => defaults().concat(redux.confluxEnhancer(conflux, options)),
    })
    t.after(() => store.node.close())
    return store
  })
  ann.dispatch(notes.actions.added('note'))
  // A path's first change takes two commits, which may reach Bob separately. Later ones take one.
  ann.dispatch(todos.actions.added('first'))
  await settle(ann, bob)
  assert.deepEqual(Object.keys(bob.getState()), ['todos'])
  await setImmediate()
  return { ann, bob, inject: () => notes.injectInto(reducers[1]) }
}

it("shows an injected slice's shared data without any action", async (t) => {
  const { ann, bob, inject } = await begin(t)
  const { selectSlice } = inject()
  // As `useSelector` does when the route mounts.
  let shown = selectSlice(bob.getState())
  bob.subscribe(() => (shown = selectSlice(bob.getState())))
  await setImmediate()
  assert.deepEqual(shown, { items: ['note'], isOpen: false })

  bob.dispatch(notes.actions.added('reply'))
  await settle(bob, ann)
  assert.deepEqual(ann.getState().notes.items, ['note', 'reply'])
})

it('applies a remote change that is the first action after an injection', async (t) => {
  const { ann, bob, inject } = await begin(t)
  inject()
  const changed = new Promise((resolve) => bob.subscribe(() => resolve(bob.getState())))
  ann.dispatch(todos.actions.added('todo'))
  const state = await changed
  assert.deepEqual([state.todos.items, state.notes.items], [['first', 'todo'], ['note']])
})

it('announces an injection once, even if a middleware drops the action', async (t) => {
  let count = 0
  const dropping = (store) => (next) => (action) => {
    if (action.type !== '@@conflux/injected') return next(action)
    // The limit ends the test if there is a loop.
    if (++count < 10) store.getState()
    return undefined
  }
  const { bob, inject } = await begin(t, [dropping])
  inject()
  bob.getState()
  await setImmediate()
  assert.equal(count, 1)
})
