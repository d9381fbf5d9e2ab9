<script>
  import { useShared, useStatus } from 'conflux-wasm/svelte'
  import { board } from '../board.js'

  const [status, likes] = [useStatus(board), useShared(board, 'likes')]
</script>

{#if status.current.hasState}
  <button onclick={() => board.perform('like')}>{likes.current} likes</button>
{/if}
