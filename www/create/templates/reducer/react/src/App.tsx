import { useProvisional } from 'conflux-wasm/react'
import { useState } from 'react'
import { node } from './store'

export function App() {
  const todos = useProvisional(node)
  const [text, setText] = useState('')

  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          node.perform('add', [text])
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
