import { useProvisional } from 'conflux-wasm/solid'
import { For } from 'solid-js'
import { submitText } from './feedback'
import { node } from './store'

export function App() {
  const todos = useProvisional(node)
  const add = submitText((text) => node.perform('add', [text]))

  return (
    <>
      <form onSubmit={add}>
        <input aria-label="New to-do" placeholder="What needs doing?" />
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
