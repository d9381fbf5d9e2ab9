import { Avatars, Cursors, useShared, useUndo } from 'conflux-wasm/react'
import { textRef } from 'conflux-wasm/text'
import { board } from './board'
import { submitText } from './feedback'
import { newId } from './rules'

export function App() {
  const [todos, setTodos] = useShared(board, 'todos')
  const { canUndo, canRedo } = useUndo(board)

  const add = submitText((text) => board.perform('add', [newId(), text]))
  const toggle = (id: string) =>
    setTodos(todos.map((todo) => (todo.id === id ? { ...todo, done: !todo.done } : todo)))
  const remove = (id: string) => setTodos(todos.filter((todo) => todo.id !== id))

  return (
    <Cursors of={board}>
      <header>
        <Avatars of={board} />
        <button disabled={!canUndo} onClick={board.undo}>
          Undo
        </button>
        <button disabled={!canRedo} onClick={board.redo}>
          Redo
        </button>
      </header>
      <form onSubmit={add}>
        <input aria-label="New to-do" placeholder="What needs doing?" />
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
      <textarea ref={textRef(board, 'notes')} aria-label="Notes" placeholder="Shared notes" />
    </Cursors>
  )
}
