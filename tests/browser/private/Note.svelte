<script>
  import { useView } from 'conflux-wasm/svelte'
  const { node } = $props()
  const note = useView(node, (state, user) => [state.notes[user.sub]])
</script>

<p>{note.current ?? 'none'}</p>
