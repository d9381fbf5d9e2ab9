// Work that another version of the app has stored.
import assert from 'node:assert/strict'
import { KINDS, inEach, scenario } from './scene.mjs'

const ROOMS = ['room', 'offline']

/** The options of the app's second version. */
const second = (migratePerform) => ({ version: 2, migrate: (state) => state, migratePerform })

/** The judge saves its state before it goes offline. Otherwise the next version emits `REPLAYED`. */
const workOffline = (scene, words) => scene.workOffline(words, {}, 1_000)

export default [
  ...inEach(ROOMS, "a newer version's work stays stored", async (scene) => {
    const newer = await scene.openOffline(second())
    await newer.add('a')
    await newer.close()
    const older = await scene.openOffline()
    assert.equal(older.status.pending, 0)
    await older.close()
    assert.equal((await scene.open(second(assert.fail))).saved, 'a')
  }),

  ...inEach(ROOMS, "an older version's work is migrated once", async (scene) => {
    await (await workOffline(scene, 'bcd')).close()
    const migrate = (name, [word], from) => (word === 'c' ? null : [name, [word + from]])
    await (await scene.openOffline(second(migrate))).close()
    assert.equal((await scene.open(second(migrate), 2_000)).saved, 'ab1d1')
  }),

  scenario(
    "an older version's work is sent as it is without `migratePerform`",
    {},
    async (scene) => {
      await (await workOffline(scene)).close()
      assert.equal((await scene.open(second(), 2_000)).saved, 'ab')
    },
  ),

  scenario('a migration that fails is reported', KINDS.offline, async (scene) => {
    await (await workOffline(scene, 'bcde')).close()
    const results = { c: [1, []], d: ['add'], e: ['add', ['e']] }
    const next = await scene.open(
      second((_, args) => results[args.pop()] ?? assert.fail('unknown')),
      2_000,
    )
    next.expectSaid(...[...'bcd'].map((it) => RegExp(`add\\(${it}\\) v1 MIGRATION_FAILED`)))
    assert.equal(next.saved, 'ae')
    scene.expectEmpty()
  }),

  ...inEach(ROOMS, 'an outdated page leaves taken work to a newer one', async (scene) => {
    await (await workOffline(scene)).close()
    const outdated = await scene.openOffline()
    await scene.remote(second())
    await outdated.connect(2_000)
    outdated.expectSaid()
    assert.equal((await scene.open(second(), 2_000)).saved, 'ab')
  }),

  scenario(
    'an outdated page acknowledges none of its stored work',
    KINDS.offline,
    async (scene) => {
      const outdated = await workOffline(scene)
      // After this time the judge has checked the state, and idle sessions acknowledge their outcomes.
      await (await scene.remote(second())).add('c', {}, 6_000)
      await outdated.connect(2_000)
      await outdated.close()
      assert.equal((await scene.open(second(), 2_000)).saved, 'acb')
    },
  ),

  scenario(
    'a migrated tail replaces the old one, also if that is not deleted',
    {},
    async (scene) => {
      await (await workOffline(scene)).close()
      const [old] = scene.tails
      await (await scene.openOffline(second((name) => [name, ['c']]))).crash()
      scene.local.items.set(old.key, JSON.stringify({ ...old, time: old.time + 60_000 }))
      const next = await scene.open(second(assert.fail), 0)
      await next.settle()
      assert.equal(next.saved, 'ac')
      await scene.pass()
      scene.expectEmpty()
    },
  ),
]
