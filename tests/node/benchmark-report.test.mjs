// The benchmark docs are generated from recorded runs. Nothing is measured here.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { it } from 'node:test'
import { renderReport } from '../bench/report.mjs'

const recorded = async () => JSON.parse(await readFile('docs/benchmarks.json', 'utf8'))

it('the headlines, budgets, chart and full results match the recorded run', async () => {
  for (const [name, text] of Object.entries(await renderReport(await recorded()))) {
    assert.equal(
      await readFile(`docs/${name}`, 'utf8'),
      text,
      `docs/${name} is out of date: run node tests/bench/report.mjs`,
    )
  }
})

it('a budget is met at its limit and missed beyond it', async () => {
  for (const [p50, result] of [
    [200, 'met'],
    [201, '**missed**'],
  ]) {
    const run = await recorded()
    for (const row of run.contests.flatMap(({ rows }) => rows)) row.p50 = p50
    const lines = (await renderReport(run))['performance.md'].split('\n')
    assert.equal(
      lines
        .find((line) => line.includes('≤ 200 KB'))
        .split('|')[4]
        .trim(),
      result,
    )
  }
})

it('a failed or partial run is rejected', async () => {
  const run = await recorded()
  await assert.rejects(renderReport({ ...run, contests: [] }), /has no row "tabs: /)
  run.contests[0].failed = true
  await assert.rejects(renderReport(run), /need a complete run/)
})

it("the README's figures agree with the recorded run", async () => {
  const [readme, { contests }] = [await readFile('README.md', 'utf8'), await recorded()]
  const find = (what, who) =>
    contests.flatMap(({ rows }) => rows).find((row) => row.what === what && row.who === who).p50
  assert.deepEqual(readme.match(/[\d.]+ (KB|ms)\b/g), [
    `${Math.round(find('gzipped', 'conflux-wasm'))} KB`,
  ])
  assert.match(readme, /of 100,000 items costs no more than on one of 100\./)
  assert.ok(
    find('CPU per move, 100,000 shapes', 'conflux-wasm, collection') <=
      find('CPU per move, 100 shapes', 'conflux-wasm, collection'),
  )
})
