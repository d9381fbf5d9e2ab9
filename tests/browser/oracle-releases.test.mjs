// The apps in oracle/ work the same with an earlier release as with this build. Both get the same
// random input, a second user's edits, and undos. After every step, the stored data, the DOM and
// the calls of watchers, renders and listeners must agree, unless a named correction says why not.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, describe, it } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { packageDir } from '../node/support.mjs'
import { release } from '../releases.mjs'
import { REACT_18, openModule } from './framework-page.mjs'
import { launch } from './support.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 12)
const STEPS = 60

const APPS = {
  Vue: ['vue.js'],
  Pinia: ['pinia.js'],
  Svelte: ['svelte.js'],
  'React 18': ['react.jsx', REACT_18],
  'React 19': ['react.jsx'],
  Solid: ['solid.js'],
}

/**
 * 802b3c9 has no `fromPinia`, and fails most sessions of the Vue and Svelte apps: each of its hooks
 * had its own objects, so that a row's `indexOf` missed and the wrong item was removed.
 */
const COMPARED = {
  '430e2c1': Object.keys(APPS),
  '802b3c9': ['React 18', 'React 19', 'Solid'],
}

/** JSON in which the order of a list does not show. */
const unordered = (data) =>
  JSON.stringify(data, (_, it) => (Array.isArray(it) ? it.map(unordered).sort() : it))

/** Whether two steps have the same calls, apart from some. */
const isSameWithout = (isLeftOut) => (old, now) => {
  const others = ({ calls }) => calls.filter((call) => !isLeftOut(...JSON.parse(call)))
  return isDeepStrictEqual(others(old), others(now))
}

/**
 * Each lets one `field` of a step differ, `when` the two records of the step fit. `docs` quotes its
 * entry in docs/upgrading.md. A difference in `stored` or `rows` ends the session, because
 * all else follows from those.
 */
const CORRECTIONS = [
  {
    reason: 'an undo put an item in the wrong place if the list had changed',
    docs: 'now returns among its old neighbors',
    releases: ['430e2c1', '802b3c9'],
    field: 'stored',
    when: (old, now) =>
      /undo|redo/.test(now.step) && unordered(old.stored) === unordered(now.stored),
  },
  {
    reason: 'a row without an id lost its object, although it had only shifted',
    docs: 'item without an id now keeps its object',
    releases: ['430e2c1'],
    field: 'rows',
    when: (old, now) => now.rows.every(([n, next], i) => next === n || next === old.rows[i][1]),
  },
  {
    reason: 'a listener read an old computed value',
    docs: 'listener now reads current computed values',
    releases: ['430e2c1'],
    field: 'staleReads',
    when: (_, now) => now.staleReads === 0,
  },
  {
    reason: 'React rendered an edit apart from the other state of its transition, effect or task',
    docs: 'An edit outside an event handler now renders',
    releases: ['802b3c9'],
    field: 'calls',
    when: (_, now) => ['transition', 'from an effect', 'from a task'].includes(now.step),
  },
  {
    reason: 'Solid read old values during setup, after disposal, and beside another hook',
    docs: '`useShared` now reads the current value',
    releases: ['802b3c9'],
    field: 'calls',
    when: isSameWithout(
      (what, a, b) => ['set during setup', 'form'].includes(what) || (what === 'count' && a !== b),
    ),
  },
]

/** Compares two sessions, and returns how many steps it has compared. */
const compare = (t, seed, [oldSteps, steps], explain) => {
  for (const [i, now] of steps.entries()) {
    const old = oldSteps[i]
    for (const field of Object.keys(now)) {
      if (isDeepStrictEqual(now[field], old[field])) continue
      if (!explain(field, old, now)) {
        const history = steps.slice(0, i + 1).map(({ step }) => step)
        t.diagnostic(`seed ${seed}: ${history.join(' > ')}`)
        assert.deepEqual({ [field]: now[field] }, { [field]: old[field] })
      }
      if (field === 'stored' || field === 'rows') return i
    }
  }
  return steps.length
}

const browser = await launch()
after(() => browser.close())

for (const [commit, apps] of Object.entries(COMPARED)) {
  const earlier = release(commit)
  const corrections = CORRECTIONS.filter(({ releases }) => releases.includes(commit))
  const unused = new Set(corrections)
  const explain = (field, old, now) => {
    const correction = corrections.find((it) => it.field === field && it.when(old, now))
    unused.delete(correction)
    return correction
  }

  describe(`beside ${commit}`, { skip: earlier.skip }, () => {
    for (const name of apps) {
      it(`${name}: every difference is a named correction`, async (t) => {
        const [file, alias] = APPS[name]
        const module = `export * from './oracle/session.js'; export * from './oracle/${file}'`
        const open = (folder) =>
          openModule(t, browser, module, { ...alias, 'conflux-wasm': folder })
        const pages = [await open(earlier.packageDir), await open(packageDir)]
        const shown = new Set()
        for (let seed = 1; seed <= SEEDS; seed++) {
          const record = (page) =>
            page.evaluate(`record(mount, ${seed}, ${STEPS})`).then(JSON.parse)
          const sessions = await Promise.all(pages.map(record))
          const count = compare(t, seed, sessions, explain)
          for (const { html } of sessions[1].slice(0, count)) shown.add(html)
        }
        assert.ok(shown.size > (SEEDS * STEPS) / 5, `only ${shown.size} views were compared`)
      })
    }

    it('each correction occurs, and is in the upgrade guide', async () => {
      assert.deepEqual(
        Array.from(unused, ({ reason }) => reason),
        [],
      )
      const guide = (await readFile('docs/upgrading.md', 'utf8')).replace(/\s+/g, ' ')
      for (const { docs } of corrections) assert.ok(guide.includes(docs), docs)
    })
  })
}
