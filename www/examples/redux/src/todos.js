import { createEntityAdapter, createSlice, nanoid } from '@reduxjs/toolkit'

const adapter = createEntityAdapter()

export const todos = createSlice({
  name: 'todos',
  initialState: adapter.getInitialState(),
  reducers: { added: adapter.addOne, updated: adapter.updateOne, removed: adapter.removeMany },
})

export const { selectAll } = adapter.getSelectors((state) => state.todos)
export const selectOpen = (state) => selectAll(state).filter(({ done }) => !done).length

export const add = (text) => todos.actions.added({ id: nanoid(), text, done: false })

export const clearDone = () => (dispatch, getState) =>
  dispatch(
    todos.actions.removed(
      selectAll(getState())
        .filter(({ done }) => done)
        .map(({ id }) => id),
    ),
  )
