// The checker with first visitors. It has its own file, because each file has a time limit.
import { it } from 'node:test'
import { checkSeeds } from '../checker/check.mjs'
import { startWorld } from './checker-users.mjs'

it('first visitors edit before the engine has loaded, lose nothing and never jump back', async (t) => {
  await checkSeeds(t, await startWorld(t), { turns: 9, visitors: true })
})
