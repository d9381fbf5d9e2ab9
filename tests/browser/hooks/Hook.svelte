<script>
  const { use, widget, options } = $props()
  const read = use?.()
</script>

{#if widget}
  <div use:widget={options}></div>
{:else}
  <p>{read()}</p>
{/if}
