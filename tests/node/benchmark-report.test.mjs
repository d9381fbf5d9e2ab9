// The benchmark docs are generated from recorded runs. Nothing is measured here.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { it } from 'node:test'
import { promisify } from 'node:util'
import { renderReport } from '../bench/report.mjs'
import { rounded } from '../bench/summary.mjs'
import { Results, measured, print } from '../bench/table.mjs'

const recorded = async () => JSON.parse(await readFile('docs/benchmarks.json', 'utf8'))

it('the summary, budgets, chart and methods match the recorded run', async () => {
  for (const [name, text] of Object.entries(await renderReport(await recorded()))) {
    assert.equal(
      await readFile(`docs/${name}`, 'utf8'),
      text,
      `docs/${name} is out of date: run node tests/bench/report.mjs`,
    )
  }
})

const report = async (...args) =>
  (await promisify(execFile)(process.execPath, ['tests/bench/report.mjs', ...args])).stdout

it('the documented commands print every recorded figure, or those of some benchmarks', async () => {
  const page = await readFile('docs/internals/benchmarks.md', 'utf8')
  const commands = [...page.matchAll(/^node tests\/bench\/report\.mjs (.*?) +#/gm)]
  const [all, some] = await Promise.all(commands.map(([, args]) => report(...args.split(' '))))

  for (const { name, about, rows } of (await recorded()).contests) {
    const section = all.split(/^## /m).find((text) => text.startsWith(`${name}\n`))
    assert.ok(section.replaceAll('\n', ' ').includes(about.machine), name)
    const lines = section.split('\n').map((line) => line.split('|').map((cell) => cell.trim()))
    for (const row of rows)
      assert.ok(
        lines.some((cells) => cells[1] === row.what && cells.includes(measured(row))),
        `${name}: ${row.what}: ${row.who}`,
      )
  }
  assert.deepEqual(some.match(/^## .*/gm), ['## apps', '## large'])
  await assert.rejects(report('--print', 'aps'), /No benchmark "aps" is recorded.*: apps, large/)
})

it('the benchmarks page has the method of each benchmark, but not its table', async () => {
  const run = await recorded()
  const page = (await renderReport(run))['internals/benchmarks.md']
  for (const { name, compares } of run.contests)
    assert.ok(page.replaceAll('\n', ' ').includes(`### ${name}  ${compares}`), name)
  assert.doesNotMatch(page.split('## Methods')[1], /^\|/m)
})

it('a figure ends at the first digit that varies between its rounds', () => {
  for (const [p50, rounds, text] of [
    [7.34, [4.07, 7.8, 10.5, 6.88], '7'],
    [2.36, [2.15, 2.57], '2.4'],
    [9.71, [8.2, 9.71, 17.4], '10'],
    [1683, [1332, 1683, 2342], '1,700'],
    [0.0864, [0.083, 0.0898], '0.086'],
    // At least one digit, and at most three.
    [6.64, [1, 6.64, 90], '7'],
    [14.104, [14.103, 14.105], '14.1'],
    [123.4, [123.4, 123.4], '123'],
    // One round has no spread.
    [0.881, [0.881], '0.88'],
    [0, [0, 0], '0'],
  ])
    assert.equal(rounded({ p50, rounds }), text, `${p50} of ${rounds}`)
})

it('a budget is met at its limit and missed beyond it', async () => {
  for (const [p50, result] of [
    [50, 'met'],
    [51, '**missed**'],
  ]) {
    const run = await recorded()
    for (const row of run.contests.flatMap(({ rows }) => rows)) row.p50 = p50
    const lines = (await renderReport(run))['internals/benchmarks.md'].split('\n')
    assert.equal(
      lines
        .find((line) => line.includes('≤ 50 ms'))
        .split('|')[4]
        .trim(),
      result,
    )
  }
})

it('another commit is printed by the runner, and left out of the docs', async () => {
  const results = new Results()
  const old = 'Conflux at abc1234'
  for (const [round, ms] of [9, 11].entries()) {
    results.round = round
    results.add('beside a peer', 'Yjs', 'ms', 2 * ms, 'Yjs')
    for (const who of ['Conflux', old, `${old}, Toolkit`])
      results.add('beside a peer', who, 'ms', ms, 'Yjs')
    results.add('beside the old build', 'Conflux', 'ms', ms, old)
    results.add('beside the old build', old, 'ms', 4 * ms, old)
  }
  const run = await recorded()
  const about = { ...run.contests[0].about, commit: 'def5678' }
  const contest = { name: 'new', compares: 'A method.', about, rows: results.rows() }
  const files = await renderReport({ contests: [...run.contests, contest] })

  assert.match(print([contest]), /Conflux at abc1234/)
  for (const [name, text] of Object.entries(files)) {
    assert.doesNotMatch(text, /Conflux at |abc1234/, name)
    if (name.endsWith('.md')) assert.doesNotMatch(text, /def5678/, name)
  }
  const { rows } = JSON.parse(files['benchmarks.json']).contests.at(-1)
  assert.deepEqual(
    rows.map(({ what, who, p50, ratio, spread }) => [what, who, p50, ratio, spread]),
    [
      ['beside a peer', 'Yjs', 20, 1, 0.1],
      ['beside a peer', 'Conflux', 10, 0.5, 0],
      ['beside the old build', 'Conflux', 10, undefined, 0.1],
    ],
  )
})

it('the performance page says who is ahead as the recorded run does', async () => {
  const rows = (await recorded()).contests.flatMap(({ rows }) => rows)
  const find = (what, who) => rows.find((row) => row.what === what && row.who === who).p50
  const yjs = 'Yjs with y-indexeddb'
  // The scenario, the subject with the lower figure, and the other one.
  for (const [what, lower, higher] of [
    ['drag, list of 10,000: memory', 'Conflux, `useShared`', yjs],
    ['open 2 MB, as built: 1/5 Mbit/s: time', 'Conflux', 'Hocuspocus'],
    ['100 cursors, loopback: updates seen per cursor', 'Conflux', 'Hocuspocus'],
    ['gzipped', 'yjs and y-webrtc', 'conflux-wasm'],
    ['drag, 10,000 shapes: paint in the other tab', yjs, 'Conflux, `useShared`'],
    ['Vue, toggle all of 10,000: paint', 'Native state', 'Conflux'],
    ['a small edit in a room', 'Yjs', 'Conflux'],
    ['a drag in an object of 10,000: paint in the other tab', 'Yjs', 'Conflux'],
    ['open a small room: time', 'Hocuspocus', 'Conflux'],
    ['resident memory per active room', 'Hocuspocus', 'conflux-wasm'],
    ['a document: CPU per edit', 'Conflux', 'Hocuspocus that stores each change'],
    ['a document: CPU per edit', 'Hocuspocus with SQLite', 'Conflux'],
    ['a visit with one edit: CPU per visit', 'Hocuspocus with SQLite', 'Conflux'],
  ])
    assert.ok(find(what, lower) < find(what, higher), `update docs/performance.md: ${what}`)
  const [small, large] = ['100', '20,000'].map((n) => find(`one field, list of ${n}`, 'Conflux'))
  assert.equal(Math.round(large / small), 3, 'update "Cost of an edit" in docs/performance.md')
})

it('a failed or partial run is rejected', async () => {
  const run = await recorded()
  const contests = run.contests.filter(({ name }) => name !== 'tabs')
  await assert.rejects(renderReport({ ...run, contests }), /has no row "tabs: /)
  run.contests[0].failed = true
  await assert.rejects(renderReport(run), /need a complete run/)
})
