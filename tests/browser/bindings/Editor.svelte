<script>
  import { useConflux, useNode } from 'conflux-wasm/svelte'
  const { probe, open, save, timeout } = $props()
  let room = $state('a')
  const node = useNode(() => open(room), () => [room], { timeout })
  const note = useConflux(() => node.current, (state) => state.note)
  probe.go = (next) => (room = next)
  $effect.pre(() => void probe.saw(room, node.current, note.current))
</script>

<input onblur={(event) => save(node.current, event.target.value)} />
