// Tests of the harness: that the package holds under faults, that a seed repeats, and that the harness can fail.
import assert from 'node:assert/strict'
import { beforeEach, describe, it } from 'node:test'
import { apply, bundle } from './bundle.mjs'
import { NAMED } from './named.mjs'
import { World } from './world.mjs'

// A page dies by throwing, which can reject a promise. The simulator tells those from real errors,
// and the test runner cannot.
beforeEach(() => process.removeAllListeners('unhandledRejection'))

const script = await bundle()

/** Seeds that have failed once, and why. */
const FAILED = {
  932: 'a page founded a cluster on a node that was gone, after the site data were cleared',
  5500131: 'a page that had asked twice whose its cluster is kept a channel for ever',
  7001847: 'a page that ended its cluster while storage failed had a timer that fired without end',
  // In these, only the simulator was wrong.
  140: 'a new node may report commits before its record is stored',
  1352: 'a page that dies as soon as it has registered its node has told nobody',
  7002782: 'a page that was just thawed may still say that it has a node which another page has taken over',
  7008780: 'news that got lost are missed also after the faults have stopped',
  7010904: 'whose a cluster is may be in a transaction that fails',
}

describe('the shipped package, for the pages of a made-up browser', () => {
  it('holds under the faults of seeds that have failed once', async () => {
    for (const seed of Object.keys(FAILED).map(Number)) {
      const { failure } = await new World(script, { seed }).run()
      assert.equal(failure, undefined, `seed ${seed}`)
    }
  })

  it('does the same again with the same seed', async () => {
    for (const seed of [3, 30, 55]) {
      const [first, second] = [await new World(script, { seed }).run(), await new World(script, { seed }).run()]
      assert.deepEqual([second.hash, second.events], [first.hash, first.events], `seed ${seed}`)
    }
  })

  it('does something else with another seed', async () => {
    const [first, second] = [await new World(script, { seed: 1 }).run(), await new World(script, { seed: 2 }).run()]
    assert.notEqual(first.hash, second.hash)
  })
})

describe('mistakes in the JavaScript that the harness must find', () => {
  for (const mutant of NAMED.filter(({ seed }) => seed !== undefined)) {
    it(`${mutant.name}: ${mutant.why}`, async (t) => {
      const changed = await bundle(apply(mutant))
      // Another build of the core makes other runs of the same seeds, so the recorded one is only the first that is tried.
      for (const seed of [mutant.seed, ...Array.from({ length: 400 }, (_, at) => at + 1)]) {
        const { failure } = await new World(changed, { seed }).run()
        if (failure) return t.diagnostic(`seed ${seed}`)
      }
      assert.fail('no seed finds it')
    })
  }
})
