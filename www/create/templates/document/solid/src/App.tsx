import { useShared } from 'conflux-wasm/solid'
import { For, createSignal } from 'solid-js'
import { board } from './board'
import { newId } from './rules'

export function App() {
  const [todos, setTodos] = useShared(board, 'todos')
  const [text, setText] = createSignal('')

  function add(event: SubmitEvent) {
    event.preventDefault()
    board.perform('add', [newId(), text()])
    setText('')
  }
  const toggle = (id: string) =>
    setTodos(todos().map((todo) => (todo.id === id ? { ...todo, done: !todo.done } : todo)))
  const remove = (id: string) => setTodos(todos().filter((todo) => todo.id !== id))

  return (
    <>
      <form onSubmit={add}>
        <input
          value={text()}
          onInput={(event) => setText(event.target.value)}
          aria-label="New to-do"
          placeholder="What needs doing?"
          required
        />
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
    </>
  )
}
