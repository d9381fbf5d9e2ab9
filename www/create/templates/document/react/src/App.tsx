import { useShared } from 'conflux-wasm/react'
import { useState } from 'react'
import { board } from './board'
import { newId } from './rules'

export function App() {
  const [todos, setTodos] = useShared(board, 'todos')
  const [text, setText] = useState('')

  const toggle = (id: string) =>
    setTodos(todos.map((todo) => (todo.id === id ? { ...todo, done: !todo.done } : todo)))
  const remove = (id: string) => setTodos(todos.filter((todo) => todo.id !== id))

  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          board.perform('add', [newId(), text])
          setText('')
        }}
      >
        <input
          value={text}
          onChange={(event) => setText(event.target.value)}
          aria-label="New to-do"
          placeholder="What needs doing?"
          required
        />
        <button>Add</button>
      </form>
      <ul>
        {todos.map((todo) => (
          <li key={todo.id}>
            <label>
              <input type="checkbox" checked={todo.done} onChange={() => toggle(todo.id)} />
              {todo.text}
            </label>
            <button aria-label={`Remove ${todo.text}`} onClick={() => remove(todo.id)}>
              ×
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
