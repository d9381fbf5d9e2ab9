// The checker with a shared browser. It has its own file, because each file has a time limit.
import { it } from 'node:test'
import { checkSeeds } from '../checker/check.mjs'
import { SHARED } from '../checker/turn-steps.mjs'
import { startWorld } from './checker-users.mjs'

it("accounts that take turns in one browser lose nothing, and never see or send each other's work", async (t) => {
  const world = { ...(await startWorld(t)), users: ['ann', SHARED] }
  await checkSeeds(t, world, { turns: 6, without: ['release'] })
})
