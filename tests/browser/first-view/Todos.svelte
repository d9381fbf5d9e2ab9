<script>
  import { useShared, withFirstView } from 'conflux-wasm/svelte'
  const { board, first, describe, clicks } = $props()
  const todos = useShared(withFirstView(board, first), 'todos')
  clicks.svelte = () => (todos.current.at(-1).done = true)
</script>

<p>{describe(todos.current)}</p>
