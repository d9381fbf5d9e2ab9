// One seed of the operations test for each backend; every seed has every disturbance. run.mjs runs
// more seeds.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { needs } from '../needs.mjs'
import { NO_FULL_DISK, canMount, runSeed } from './launch.mjs'

const skip = needs('postgres', 'redis', 'faketime', 'sqlite3', 'openssl')

describe(
  'whatever an operator does, nothing acknowledged is lost or doubled and everyone reconnects',
  { concurrency: true, skip },
  () => {
    for (const [seed, backend] of [
      [1, 'sqlite'],
      [2, 'postgres'],
    ]) {
      it(`on ${backend}, seed ${seed}`, async (t) => {
        if (!canMount) t.diagnostic(NO_FULL_DISK)
        const { passed, output, summary } = await runSeed({ seed, backend })
        assert.ok(passed, output)
        t.diagnostic(summary)
      })
    }
  },
)

describe(
  'while relays and services are killed, mirrors follow their rooms, effects run, and deleted rooms stay deleted',
  { concurrency: true, skip },
  () => {
    for (const [seed, backend] of [
      [1, 'sqlite'],
      [2, 'postgres'],
    ]) {
      it(`on ${backend}, seed ${seed}`, async () => {
        const { passed, output } = await runSeed({ seed, backend, lifecycle: true })
        assert.ok(passed, output)
      })
    }
  },
)
