import { createListenerMiddleware } from '@reduxjs/toolkit'
import { toast } from './reducer.js'
import { selectOpen, todos } from './todos.js'

export const listeners = createListenerMiddleware()

listeners.startListening({
  actionCreator: todos.actions.added,
  effect: ({ payload }, { dispatch }) =>
    void dispatch(toast.actions.shown(`Added “${payload.text}”`)),
})

listeners.startListening({
  predicate: (_, now, before) => now.todos !== before.todos,
  effect: (_, { getState }) => void (document.title = `To do (${selectOpen(getState())})`),
})
