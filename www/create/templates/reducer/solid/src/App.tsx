import { useProvisional } from 'conflux-wasm/solid'
import { For, createSignal } from 'solid-js'
import { node } from './store'

export function App() {
  const todos = useProvisional(node)
  const [text, setText] = createSignal('')

  function add(event: SubmitEvent) {
    event.preventDefault()
    node.perform('add', [text()])
    setText('')
  }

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
                <input
                  type="checkbox"
                  checked={todo().done}
                  onChange={() => node.perform('setDone', [todo().id, !todo().done])}
                />
                {todo().text}
              </label>
              <button
                aria-label={`Remove ${todo().text}`}
                onClick={() => node.perform('remove', [todo().id])}
              >
                ×
              </button>
            </li>
          )}
        </For>
      </ul>
    </>
  )
}
