<script>
  import { fade } from 'svelte/transition'
  import { useConflux, useProvisional } from 'conflux-wasm/svelte'
  const { node, probe, isEqual, write } = $props()
  const title = useProvisional(node, (state) => state.title)
  const note = useConflux(node, (state) => [state.note], isEqual)
  const selection = $derived(note.current)
  const field = { get value() { return title.current }, set value(it) { write(it) } }
  let step = $state(0)
  probe.transition = () => step++
  $effect(() => void probe.selected(selection))
</script>

<input bind:value={field.value} />
{#key step}<output transition:fade={{ duration: 30 }}>{step}:{title.current}</output>{/key}
