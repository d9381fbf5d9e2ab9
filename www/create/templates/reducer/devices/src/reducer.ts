import type { Action } from 'conflux-wasm'
import type { Todo, methods } from './methods'

// Every node runs this with the same actions in the same order. It must be pure.
export function reduce(todos: Todo[] = [], action: Action<typeof methods> | null): Todo[] {
  switch (action?.type) {
    case 'ADD':
      return [...todos, { id: action.id, text: action.text, done: false, author: action.author }]
    case 'SET_DONE':
      return todos.map((todo) => (todo.id === action.id ? { ...todo, done: action.done } : todo))
    case 'REMOVE':
      return todos.filter((todo) => todo.id !== action.id)
    default:
      return todos
  }
}
