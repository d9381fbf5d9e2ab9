<script>
  import { LETTERS, SIZES } from './data.js'

  const { use, log } = $props()
  const form = use('form')
  const city = {
    get value() { return form.current.city },
    set value(it) { form.current.city = it.toUpperCase() },
  }
  $effect(() => log('number', form.current.number))
  $effect.pre(() => log('country', $state.snapshot(form.current.country)))
</script>

<input bind:value={form.current.text} />
<textarea bind:value={form.current.notes}></textarea>
<input type="number" bind:value={form.current.number} />
<input type="range" bind:value={form.current.range} />
<input type="date" bind:value={form.current.day} />
<input type="checkbox" bind:checked={form.current.isChecked} />
{#each LETTERS as value (value)}
  <input type="checkbox" {value} bind:group={form.current.checked} />
  <input type="radio" {value} bind:group={form.current.radio} />
{/each}
<select bind:value={form.current.option}>{#each LETTERS as it (it)}<option>{it}</option>{/each}</select>
<select multiple bind:value={form.current.options}>{#each LETTERS as it (it)}<option>{it}</option>{/each}</select>
<select bind:value={form.current.size}>{#each SIZES as it (it)}<option value={it}>{it.name}</option>{/each}</select>
<input bind:value={form.current.country.name} />
<input bind:value={city.value} />
