// With one user, a component works the same with `useShared` as with its framework's own state. Each
// app in oracle/ runs both ways under the same random input. The DOM, identities, watchers and renders
// must agree after every step.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { FRAMEWORKS } from '../oldest-frameworks.mjs'
import { REACT_18, openModule } from './framework-page.mjs'
import { IGNORE_CALLS } from './oracle/data.js'
import { launch } from './support.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 1)
const STEPS = 150
const browser = await launch()
after(() => browser.close())

for (const [name, file, alias] of [
  ['Vue', 'vue.js'],
  ['Svelte', 'svelte.js'],
  ['React 18', 'react.jsx', REACT_18],
  ['React 19', 'react.jsx'],
  ['Solid', 'solid.js'],
  ['Angular', 'angular.js'],
]) {
  it(`${name}: shared state behaves like native state`, async (t) => {
    const module = `export * from './oracle/page.js'; export * from './oracle/${file}'`
    const page = await openModule(t, browser, module, alias)
    for (let seed = 1; seed <= SEEDS; seed++) {
      const trace = JSON.parse(await page.evaluate(`compare(mount, ${seed}, ${STEPS})`))
      for (const [step, native, shared] of trace) {
        if (native.calls?.includes(JSON.stringify([IGNORE_CALLS]))) shared.calls = native.calls
        // Svelte 5.7's own state misses some changes of an object's keys.
        for (const side of name === 'Svelte' && FRAMEWORKS.svelte ? [native, shared] : [])
          side.calls &&= side.calls.filter((call) => !call.startsWith('["keys"'))
        if (!isDeepStrictEqual(shared, native)) t.diagnostic(`seed ${seed}, ${step}`)
        for (const key of Object.keys(native)) assert.deepEqual(shared[key], native[key])
      }
      assert.ok(new Set(trace.map(([, { html }]) => html)).size > STEPS / 10, 'the app responds')
    }
    // The tests click faster than a drag moves, and may edit an item that `map` has replaced.
    assert.deepEqual(
      page.warnings.filter((it) => !/quick succession|replaced by a copy/.test(it)),
      [],
    )
  })
}
