// The first performs of a Node.js program that has just started.
import { BUILDS } from './builds.mjs'
import { OLD, OWN, firstBurst } from './process.mjs'
import { FIRST_BURST } from './summary.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'A new Node.js process starts three nodes on the memory channel, and the leader performs one action and then 2,000 at once, before V8 has optimized ' +
  'the code. They are timed until a subscriber has seen them all. The baseline is the npm package conflux 1.1.8 with the same options.'

/** @param {{ results: import('./table.mjs').Results, rounds: (most: number) => Iterable<number> }} bench */
export default async ({ results, rounds }) => {
  const subjects = [{ name: OLD, folder: undefined }, ...BUILDS]
  for (const round of rounds(7))
    for (const { name, folder } of inTurn(subjects, round)) {
      const env = { ...process.env, CONFLUX_PACKAGE: folder ?? BUILDS[0].folder }
      const rate = await firstBurst(folder ? OWN : OLD, env)
      // The old package loses performs when it elects a leader.
      if (rate) results.add(FIRST_BURST, name, 'actions/s', rate, OLD)
      else if (folder) throw new Error(`${name} did not finish its burst`)
    }
}
