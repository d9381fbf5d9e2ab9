import { combineSlices, createSlice } from '@reduxjs/toolkit'
import { createApi, fetchBaseQuery } from '@reduxjs/toolkit/query/react'
import { todos } from './todos.js'

export const api = createApi({
  baseQuery: fetchBaseQuery({ baseUrl: import.meta.env.BASE_URL }),
  endpoints: (build) => ({ suggestions: build.query({ query: () => 'suggestions.json' }) }),
})

export const hideDone = createSlice({
  name: 'hideDone',
  initialState: false,
  reducers: { toggled: (hide) => !hide },
})
export const toast = createSlice({
  name: 'toast',
  initialState: '',
  reducers: { shown: (_, { payload }) => payload },
})

/** The notes route injects its slice when it loads. */
export const reducer = combineSlices(todos, hideDone, toast, api)
