// The usual ways to write a Redux reducer. Each adds the payload of `count/add` to a number.
import { combineReducers, createReducer, createSlice } from '@reduxjs/toolkit'

export const methods = { add: (payload) => ({ type: 'count/add', payload }) }

const add = (state, { payload }) => void (state.count += payload)
const slice = createSlice({ name: 'count', initialState: { count: 1 }, reducers: { add } })

const count = (state = 1, action) => {
  switch (action.type) {
    case 'count/add':
      return state + action.payload
    default:
      return state
  }
}

/** Their initial state is `{ count: 1 }`. */
export const reducers = {
  'a switch': (state, action) => ({ count: count(state?.count, action) }),
  createSlice: slice.reducer,
  combineReducers: combineReducers({ count }),
  createReducer: createReducer({ count: 1 }, (builder) => builder.addCase('count/add', add)),
}
