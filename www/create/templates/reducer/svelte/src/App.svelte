<script lang="ts">
  import { useProvisional } from 'conflux-wasm/svelte'
  import { submitText } from './feedback'
  import { node } from './store'

  const todos = useProvisional(node)
  const add = submitText((text) => node.perform('add', [text]))
</script>

<form onsubmit={add}>
  <input aria-label="New to-do" placeholder="What needs doing?" />
  <button>Add</button>
</form>
<ul>
  {#each todos.current as todo (todo.id)}
    <li>
      <label>
        <input type="checkbox" checked={todo.done} onchange={() => node.perform('setDone', [todo.id, !todo.done])} />
        {todo.text}
      </label>
      <button aria-label="Remove {todo.text}" onclick={() => node.perform('remove', [todo.id])}>×</button>
    </li>
  {/each}
</ul>
