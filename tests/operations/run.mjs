// Runs many seeds of the operations test. docs/internals/verification.md describes the options.
import assert from 'node:assert/strict'
import os from 'node:os'
import { parseArgs } from 'node:util'
import { DISTURBANCES } from './disturbances.mjs'
import { NO_FULL_DISK, canMount, runSeed } from './launch.mjs'
import { hasFlag } from './relay.mjs'
import { randomOf } from './support.mjs'

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '1' },
    // A seed spends most of its time waiting for reconnects and leases.
    jobs: { type: 'string', default: String(5 * os.availableParallelism()) },
    relay: { type: 'string' },
    'upgrade-from': { type: 'string', multiple: true, default: [] },
    without: { type: 'string' },
    lifecycle: { type: 'boolean' },
  },
})
const [first, count, jobs] = ['seed', 'seeds', 'jobs'].map((name) => {
  assert.match(values[name], /^[1-9]\d*$/, `--${name} must be a positive integer`)
  return Number(values[name])
})
const without = values.without?.split(',') ?? []
const known = ['http', ...Object.keys(DISTURBANCES.postgres)]
assert.ok(
  without.every((name) => known.includes(name)),
  `--without takes ${known}`,
)
if (!canMount) console.warn(NO_FULL_DISK)

const seeds = Array.from({ length: count }, (_, index) => first + index)
const failed = []
const work = async () => {
  while (seeds.length > 0) {
    const seed = seeds.shift()
    // A seed on PostgreSQL costs about twice as much, so this gives both backends the same time.
    const backend = seed % 3 === 2 ? 'postgres' : 'sqlite'
    const older = values['upgrade-from'].filter(
      (program) => backend === 'sqlite' || hasFlag(program, '--database'),
    )
    const upgradeFrom = randomOf(seed, 'upgrade').pick([undefined, ...older])
    const { passed, output, summary } = await runSeed({
      seed,
      backend,
      relay: values.relay,
      upgradeFrom,
      without,
      lifecycle: values.lifecycle,
    })
    console.log(
      `${passed ? 'ok  ' : 'FAIL'} seed ${seed}, ${backend}${upgradeFrom ? `, from ${upgradeFrom}` : ''}: ${summary}`,
    )
    if (!passed) failed.push(seed)
    if (!passed || count === 1) console.log(output.replace(/^/gm, '    '))
  }
}
await Promise.all(Array.from({ length: jobs }, work))
console.log(
  `${count - failed.length} of ${count} seeds passed${failed.length > 0 ? `; failed: ${failed.join(', ')}` : ''}`,
)
process.exitCode = failed.length > 0 ? 1 : 0
