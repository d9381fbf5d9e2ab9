// The first seeds of the package's simulators. CONFLUX_SEEDS says how many.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { it } from 'node:test'

const SEEDS = process.env.CONFLUX_SEEDS ?? '20'

const simulate = (...args) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [
    'tests/package-sim/run.mjs',
    ...args,
  ])
  assert.equal(status, 0, `${stdout}${stderr}`)
}

for (const [name, flags] of Object.entries({ tabs: [], saving: ['--saving'] })) {
  it(`${name}: ${SEEDS} seeds pass`, () => simulate(...flags, '--seeds', SEEDS))
  it(`${name}: a seed does the same twice`, () => simulate(...flags, '--seeds', '3', '--twice'))
}
