// One seed of the user test (tests/user) for each kind of cluster. Every seed has every action.
import { describe, it } from 'node:test'
import { runSeed, setupOf } from '../user/seed.mjs'

describe('what a user does is there in the end, or the app is told', () => {
  for (const seed of [1, 2, 3]) {
    const { kind, framework } = setupOf(seed)
    it(`seed ${seed}: ${kind}, ${framework}`, async (t) => t.diagnostic(await runSeed(seed)))
  }
})
