import { createSlice } from '@reduxjs/toolkit'

export const notes = createSlice({
  name: 'notes',
  initialState: [],
  reducers: { added: (list, { payload }) => void list.push(payload) },
})
