<script>
  import { onMount } from 'svelte'
  import { useShared } from 'conflux-wasm/svelte'
  import { board } from '#lib/board.js'
  const likes = useShared(board, 'likes')
  onMount(() => void (globalThis.board = board))
</script>
<button onclick={() => likes.current++}>{likes.current} likes</button>
