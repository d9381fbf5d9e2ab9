import { avatars, cursors, useShared, useUndo } from 'conflux-wasm/solid'
import { bindText } from 'conflux-wasm/text'
import { For, onCleanup } from 'solid-js'
import { board } from './board'
import { submitText } from './feedback'
import { newId } from './rules'

export function App() {
  const [todos, setTodos] = useShared(board, 'todos')
  const history = useUndo(board)

  const add = submitText((text) => board.perform('add', [newId(), text]))
  const toggle = (id: string) =>
    setTodos(todos().map((todo) => (todo.id === id ? { ...todo, done: !todo.done } : todo)))
  const remove = (id: string) => setTodos(todos().filter((todo) => todo.id !== id))

  let unbindNotes: (() => void) | undefined
  const bindNotes = (field: HTMLTextAreaElement) => (unbindNotes = bindText(field, board, 'notes'))
  onCleanup(() => unbindNotes?.())

  return (
    <div ref={cursors(() => ({ of: board }))}>
      <header>
        <div ref={avatars(() => ({ of: board }))} />
        <button disabled={!history().canUndo} onClick={board.undo}>
          Undo
        </button>
        <button disabled={!history().canRedo} onClick={board.redo}>
          Redo
        </button>
      </header>
      <form onSubmit={add}>
        <input aria-label="New to-do" placeholder="What needs doing?" />
        <button>Add</button>
      </form>
      <ul>
        <For each={todos()} keyed={(todo) => todo.id}>
          {(todo) => (
            <li>
              <label>
                <input type="checkbox" checked={todo().done} onChange={() => toggle(todo().id)} />
                {todo().text}
              </label>
              <button aria-label={`Remove ${todo().text}`} onClick={() => remove(todo().id)}>
                ×
              </button>
            </li>
          )}
        </For>
      </ul>
      <textarea ref={bindNotes} aria-label="Notes" placeholder="Shared notes" />
    </div>
  )
}
