// Counts the work of judging and applying the worst small changes, with V8's coverage counters.
// Unlike a time, a count does not depend on the machine. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { count } from './block-count.mjs'

const { modulesDir } = await import('../modules.mjs')
const { costlyChanges, openEngine } = await import('./costly-changes.mjs')
const { generator } = await import('./random-edits.mjs')
const { packageDir } = await import('./support.mjs')

const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 1) }, (_, i) => FIRST + i)
const engine = openEngine(packageDir)
const sizeOf = (value) => JSON.stringify(value).length

/** The work that an edit may take, besides a few passes over the document. */
const allowanceOf = (edit) => {
  // Each item of a removal is an edit with the whole path, and may be reported with it.
  const steps = edit.op === 'remove' ? edit.items.length * edit.path.length : 0
  // Comparing two texts visits each character for each difference, and gives up after 2,000.
  const compared = edit.base?.length ?? 0
  return 400 * sizeOf(edit) + 100 * steps + 4000 * compared
}

it('the work of a change is linear in its size', async (t) => {
  const ofDocument = 75 * sizeOf(engine.state)
  const outcomes = new Set()
  let worst = { work: 0 }
  for (const bytes of [1024, 4096]) {
    for (const { name, make } of seeds.flatMap((seed) => costlyChanges(seed, engine.state))) {
      const change = make(bytes)
      await count()
      const { action, state, code, message } = engine.run(change)
      const work = await count()
      const limit = change.edits.reduce((sum, edit) => sum + allowanceOf(edit), ofDocument)
      assert.ok(work > 100 && work <= limit, `${name}, of ${bytes} bytes: ${work} > ${limit}`)
      assert.ok(action || ['SYNC_CONFLICT', 'NOT_JSON'].includes(code), `${name}: ${message}`)
      if (state && state.doc !== engine.state.doc) outcomes.add(change.edits[0].op)
      for (const report of ['dropped', 'estimated']) if (action?.[report]) outcomes.add(report)
      if (work > worst.work) worst = { name, work }
    }
  }
  t.diagnostic(`at most ${worst.work} blocks, for ${worst.name}`)
  const expected = 'add count dropped estimated move order remove set text'
  assert.equal([...outcomes].sort().join(' '), expected)
})

it('a removal is rejected if its path, repeated for each item, would fill the memory', () => {
  const removal = (key, length) => ({
    type: '@@conflux/change',
    label: 'clear',
    edits: [{ op: 'remove', path: ['doc', key], items: Array.from({ length }, (_, i) => [i]) }],
  })
  assert.equal(engine.run(removal('x'.repeat(20_000), 1000)).code, 'TOO_LARGE')
  assert.equal(engine.run(removal('x'.repeat(2000), 4000)).action.dropped.length, 4000)
})

it('an estimated text edit goes where most of its context matches, nearest first', async () => {
  const { match } = await import(pathToFileURL(path.join(modulesDir, 'edits.js')))
  const common = (a, b) => [...a.slice(0, 24), ''].findIndex((it, i) => it !== b[i])
  const reversed = (text) => [...text].reverse()
  const random = generator(FIRST)
  const letters = (most) =>
    Array.from({ length: random(most) }, () => 'aaaaab\n'[random(7)]).join('')
  for (let i = 0; i < 500 * seeds.length; i++) {
    const text = letters(80)
    const step = { at: random(90), remove: letters(4), before: letters(30), after: letters(30) }
    const origin = Math.min(step.at, text.length)
    const [best] = Array.from({ length: text.length + 1 }, (_, at) => ({
      at,
      score:
        common(reversed(step.before), reversed(`\n\n\n\n${text.slice(0, at)}`)) +
        common(step.remove + step.after, `${text.slice(at)}\n\n\n\n`),
    })).sort((a, b) => b.score - a.score || Math.abs(a.at - origin) - Math.abs(b.at - origin))
    const isFound = best.score >= 8 && text.startsWith(step.remove, best.at)
    assert.deepEqual(match(text, step), [best.at, isFound], JSON.stringify({ text, step }))
  }
})
