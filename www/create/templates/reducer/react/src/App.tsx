import { useProvisional } from 'conflux-wasm/react'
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
        {todos.map((todo) => (
          <li key={todo.id}>
            <label>
              <input
                type="checkbox"
                checked={todo.done}
                onChange={() => node.perform('setDone', [todo.id, !todo.done])}
              />
              {todo.text}
            </label>
            <button
              aria-label={`Remove ${todo.text}`}
              onClick={() => node.perform('remove', [todo.id])}
            >
              ×
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}
