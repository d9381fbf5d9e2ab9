<script>
  import * as hooks from 'conflux-wasm/svelte'
  const { board, source, describe } = $props()
  const values = [
    hooks.useShared(source, 'title'),
    hooks.useProvisional(board, ({ title }) => title),
    hooks.useConflux(board, ({ title }) => title),
    hooks.useView(board, ({ title }) => title),
    hooks.usePresence(board, (all) => all[0]?.value.editing),
  ]
</script>

<p>{describe(values.map((it) => it.current))}</p>
