<script>
  import { useConflux } from 'conflux-wasm/svelte'
  const { node } = $props()
  const note = useConflux(node, (state) => state.note)
</script>

<a href="#{note.current}" class={note.current}>{note.current}<img alt="" src="data:,{note.current}" /></a>
