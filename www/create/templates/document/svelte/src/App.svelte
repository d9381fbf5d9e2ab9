<script lang="ts">
  import { avatars, cursors, useShared, useUndo } from 'conflux-wasm/svelte'
  import { bindText } from 'conflux-wasm/text'
  import { fromAction } from 'svelte/attachments'
  import { board } from './board'
  import { submitText } from './feedback'
  import { newId } from './rules'

  const todos = useShared(board, 'todos')
  const history = useUndo(board)

  const add = submitText((text) => board.perform('add', [newId(), text]))
</script>

<div {@attach fromAction(cursors, () => ({ of: board }))}>
  <header>
    <div {@attach fromAction(avatars, () => ({ of: board }))}></div>
    <button disabled={!history.current.canUndo} onclick={board.undo}>Undo</button>
    <button disabled={!history.current.canRedo} onclick={board.redo}>Redo</button>
  </header>
  <form onsubmit={add}>
    <input aria-label="New to-do" placeholder="What needs doing?" />
    <button>Add</button>
  </form>
  <ul>
    {#each todos.current as todo, index (todo.id)}
      <li>
        <label>
          <input type="checkbox" bind:checked={todo.done} />
          {todo.text}
        </label>
        <button aria-label="Remove {todo.text}" onclick={() => todos.current.splice(index, 1)}>
          ×
        </button>
      </li>
    {/each}
  </ul>
  <textarea
    {@attach (field) => bindText(field, board, 'notes')}
    aria-label="Notes"
    placeholder="Shared notes"
  ></textarea>
</div>
