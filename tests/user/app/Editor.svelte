<script>
  import { useNode, useProvisional } from 'conflux-wasm/svelte'
  import { handlers, open, route, select } from './model.js'

  let name = $state(route())
  const node = useNode(() => open(name), () => name)
  const shown = useProvisional(() => node.current, select)
  const on = handlers(() => node.current)
</script>

<svelte:window onhashchange={() => (name = route())} />

{#if shown.current}
  <main id={name}>
    <input id="title" value={shown.current.title} oninput={on.title} />
    <input id="note" onblur={on.note} />
    <textarea value={shown.current.body} oninput={on.body}></textarea>
    {#each on.buttons as [id, onclick] (id)}<button {id} {onclick}>{id}</button>{/each}
    <p>{shown.current.items.join(' ')}</p>
  </main>
{/if}
