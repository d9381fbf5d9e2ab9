<script>
  import { useShared } from 'conflux-wasm/svelte'

  const { board, store } = $props()
  const text = board && useShared(board, 'text')
</script>

{#if board}
  <textarea bind:value={text.current}></textarea>
{:else}
  <textarea bind:value={$store}></textarea>
{/if}
