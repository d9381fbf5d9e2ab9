<script>
  import { useShared } from 'conflux-wasm/svelte'
  import { toStore } from 'svelte/store'
  import Form from './Form.svelte'
  import Row from './Row.svelte'
  import { initial, mutations } from './data.js'

  const { board, log, random } = $props()
  const native = $state(Object.fromEntries(Object.entries(initial()).map(([key, current]) => [key, { current }])))
  const use = (key) => (board ? useShared(board, key) : native[key])

  export const all = {}
  for (const key of Object.keys(native)) {
    const hook = use(key)
    Object.defineProperty(all, key, { enumerable: true, get: () => hook.current, set: (it) => { hook.current = it } })
  }
  const ui = $state({ selected: all.todos[0], row: null, isAway: false })
  const actions = mutations(all, ui, { random, log })
  const newRow = () => log('new row')
  const left = $derived(all.todos.filter((it) => !it.done).length)
  // Only a document's listener reads this one.
  const copies = $derived($state.snapshot(all.todos).filter((it) => !it.done))
  export const unfinished = () => copies
  const title = toStore(() => all.title, (it) => (all.title = it))
  // Only a handler reads this one.
  const total = $derived(all.rows.reduce((sum, { n }) => sum + n, 0))

  $effect(() => log('replaced', Boolean(all.todos)))
  $effect(() => log('json', JSON.stringify(all.archive)))
  $effect(() => log('snapshot', structuredClone($state.snapshot(all.todos))))
  $effect(() => log('length', all.todos.length))
  $effect(() => log('first', all.rows[0].n))
  $effect(() => log('keys', Object.keys(all.scores).sort()))
  $effect(() => log('has b', 'b' in all.scores))
  $effect(() => log('left', left))
</script>

<input bind:value={$title} />
<button type="button" onclick={() => log('total', total, all.rows[1].n++, total)}>total</button>
{#each Object.entries(actions) as [name, run] (name)}<button type="button" onclick={run}>{name}</button>{/each}
{#each all.todos as todo, i (todo.id)}
  <Row bind:todo={all.todos[i]} {use} {log} />
  <button type="button" onclick={() => (ui.selected = todo)}>{todo === ui.selected}</button>
{/each}
{#each all.rows as row (row)}<i use:newRow>{row.n} {String(row === ui.row)}</i>{/each}
<p>{all.archive.indexOf(ui.selected)} {all.title}</p>
{#await Promise.resolve(all.count) then count}<p>{count} {left}</p>{/await}
{#if !ui.isAway}<Form {use} {log} />{/if}
