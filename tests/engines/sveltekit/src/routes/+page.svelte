<script>
  import { onMount } from 'svelte'
  import { useConflux } from 'conflux-wasm/svelte'
  import { node } from '#lib/store.js'
  const sum = useConflux(node)
  onMount(() => void (globalThis.isMounted = true))
</script>
<button onclick={() => node.perform('add', [7])}>state {sum.current}</button>
