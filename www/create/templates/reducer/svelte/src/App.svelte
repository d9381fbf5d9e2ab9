<script lang="ts">
  import { useProvisional } from 'conflux-wasm/svelte'
  import { node } from './store'

  const todos = useProvisional(node)
  let text = $state('')

  function add(event: SubmitEvent) {
    event.preventDefault()
    node.perform('add', [text])
    text = ''
  }
</script>

<form onsubmit={add}>
  <input bind:value={text} aria-label="New to-do" placeholder="What needs doing?" required />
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
