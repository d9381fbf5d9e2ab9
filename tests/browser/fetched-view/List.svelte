<script>
  import { useShared } from 'conflux-wasm/svelte'
  const { board, describe } = $props()
  const cards = useShared(board, 'cards')
</script>

<button onclick={() => cards.current.push({ id: 'svelte' })}>{describe(cards.current)}</button>
