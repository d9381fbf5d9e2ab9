<script lang="ts">
  import { useShared } from 'conflux-wasm/svelte'
  import { board } from './board'
  import { newId } from './rules'

  const todos = useShared(board, 'todos')
  let text = $state('')

  function add(event: SubmitEvent) {
    event.preventDefault()
    board.perform('add', [newId(), text])
    text = ''
  }
</script>

<form onsubmit={add}>
  <input bind:value={text} aria-label="New to-do" placeholder="What needs doing?" required />
  <button>Add</button>
</form>
<ul>
  {#each todos.current as todo, index (todo.id)}
    <li>
      <label>
        <input type="checkbox" bind:checked={todo.done} />
        {todo.text}
      </label>
      <button aria-label="Remove {todo.text}" onclick={() => todos.current.splice(index, 1)}>×</button>
    </li>
  {/each}
</ul>
