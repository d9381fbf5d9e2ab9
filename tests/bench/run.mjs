// Runs the contests, one after the other, prints their table and writes it to results.json. `cargo xtask bench` builds
// what this needs and starts it: run.mjs [--quick] [--write] [NAME...]. With --names it only prints the names.
import { fork, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { describeRun, writeReport } from './report.mjs'
import { print } from './table.mjs'

/**
 * The contests in the order of their worth, with the seconds that the rounds of each may take in a full run and in a
 * quick one. A second round may take half as long again, and `process` needs another minute in a full run.
 */
const CONTESTS = {
  network: [570, 220],
  apps: [1800, 300],
  large: [480, 160],
  actions: [120, 30],
  reducer: [120, 30],
  pages: [300, 200],
  edits: [400, 200],
  mutations: [90, 30],
  burst: [30, 10],
  process: [75, 25],
  tabs: [120, 25],
  failover: [45, 10],
  relay: [30, 6],
  server: [400, 200],
  capacity: [200, 60],
  services: [100, 10],
  wakeups: [300, 60],
  costly: [900, 60],
  redux: [180, 40],
  saving: [180, 60],
  editor: [900, 120],
  'first-page': [420, 60],
  size: [20, 20],
}

const OUT = process.env.CONFLUX_BENCH ?? path.resolve('target/bench')

const flag = { type: 'boolean', default: false }
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { quick: flag, write: flag, names: flag },
})
if (options.names) {
  console.log(Object.keys(CONTESTS).join('\n'))
  process.exit()
}

const began = performance.now()
const elapsed = () => Math.round((performance.now() - began) / 1000)

/** Runs a contest in a process of its own, so that none finds what another has left behind. */
const run = async (name) => {
  const limit = CONTESTS[name][options.quick ? 1 : 0]
  const child = fork(fileURLToPath(new URL('contest.mjs', import.meta.url)), [name, limit, options.quick ? 'quick' : 'full'], {
    env: { ...process.env, NODE_ENV: 'production' },
  })
  // The rows so far, which arrive every few seconds. So a contest that fails has not been in vain.
  let contest = { name, rows: [] }
  const say = (text) => console.error(`${String(elapsed()).padStart(4)} s  ${name}: ${text}`)
  let latest = 'nothing yet'
  child.on('message', ({ progress, measured, ...news }) => {
    if (progress) return say(progress)
    latest = measured ?? latest
    contest = { name, ...news }
  })
  // Some rounds take a minute.
  const alive = setInterval(() => say(`measured last: ${latest}`), 15_000)
  // `services` creates its 10,000 rooms before the first round, which can take four minutes.
  const hangs = setTimeout(() => {
    say('hangs')
    child.kill()
  }, 1000 * (2 * limit + 360))
  const [code] = await once(child, 'exit')
  clearInterval(alive)
  clearTimeout(hangs)
  if (code !== 0) say('has failed')
  return { ...contest, failed: code !== 0 }
}

/** What the figures depend on. */
const machine = () => {
  const [cpu] = os.cpus()
  const memory = Math.round(os.totalmem() / 2 ** 30)
  return `${os.cpus().length} cores (${cpu.model.trim()}), ${memory} GB, ${os.type()}, Node.js ${process.versions.node}`
}

const git = spawnSync('git', ['describe', '--always', '--dirty', '--exclude=*'], { encoding: 'utf8' })
const commit = git.stdout?.trim() || 'unknown'

const contests = []
for (const name of positionals.length ? positionals : Object.keys(CONTESTS)) contests.push(await run(name))
const about = { commit, date: new Date().toISOString().slice(0, 10), machine: machine(), seconds: elapsed(), quick: options.quick }
const results = { contests: contests.map((contest) => ({ ...contest, about })) }
await mkdir(OUT, { recursive: true })
await writeFile(path.join(OUT, 'results.json'), `${JSON.stringify(results, null, 2)}\n`)
console.log(`\n${describeRun(about)}\n\n${print(contests)}`)
if (options.write) await writeReport(results)
process.exitCode = contests.some(({ failed }) => failed) ? 1 : 0
