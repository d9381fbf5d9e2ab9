<script>
  import { useShared } from 'conflux-wasm/svelte'

  const { board, items } = $props()
  const native = $state({ current: items })
  export const todos = board ? useShared(board, 'todos') : native
</script>

{#each todos.current as todo (todo.id)}<li class:done={todo.done}>{todo.text}</li>{/each}
