// Something happens to a page while it waits for storage, a lock or a download.
import assert from 'node:assert/strict'
import { tokenOf } from '../saving/relay.mjs'
import { KINDS, inEach, scenario } from './scene.mjs'
import { logIn } from './users.mjs'

const ROOMS = ['room', 'offline']
const STALE = { staleness: 1_600_000 }

/** Each makes one step of a page's start take a second. */
const DELAYS = {
  download: (tab) => (tab.global.download = () => tab.sleep(1_000)),
  lock: (tab) => tab.interceptLock((request) => tab.sleep(1_000).then(request)),
}

/** A closed page has left `b`. Opens a page that has added `c`, and has not loaded `b` yet. */
const startSlowly = async (scene, delay) => {
  await (await scene.workOffline()).close()
  const tab = await scene.blank()
  delay(tab)
  await tab.start({}, 0)
  return tab.add('c', {}, 100)
}

const whileStarting = Object.entries(DELAYS).flatMap(([step, delay]) => [
  ...inEach(ROOMS, `a page that is frozen during its ${step} takes nothing`, async (scene) => {
    const tab = await startSlowly(scene, delay)
    await tab.run(() => tab.page.dispatch('document', 'freeze'), 2_000)
    assert.deepEqual([scene.journalLocks, tab.saved.slice(1)], [[], ''])
    await tab.resume(2_000)
    assert.deepEqual([tab.saved, tab.outcomes.c], ['abc', 'saved'])
  }),

  ...inEach(ROOMS, `a page that resumes during its ${step} sends in order`, async (scene) => {
    const tab = await startSlowly(scene, delay)
    await tab.freeze(0)
    await tab.resume(0)
    await tab.add('d', {}, 3_000)
    assert.deepEqual([tab.saved, tab.outcomes.c, scene.tails], ['abcd', 'saved', []])
  }),

  ...inEach(ROOMS, `a node that closes during its ${step} takes nothing`, async (scene, kind) => {
    const tab = await startSlowly(scene, delay)
    await tab.closeNodes()
    await scene.pass(2_000)
    tab.expectReleased()
    assert.equal((await scene.open()).saved, kind === 'offline' ? 'abc' : 'ab')
  }),

  scenario(
    `a page hides the work after a logout during its ${step}`,
    { users: 'logout' },
    async (scene) => {
      const tab = await startSlowly(scene, delay)
      await tab.disconnect(0)
      await logIn(scene, undefined)
      await scene.pass(2_000)
      assert.deepEqual([tab.shown, tab.status.pending, scene.journalLocks], ['', 0, []])
    },
  ),
])

/** Opens a page that is frozen while it writes `c`, which takes a second. */
const freezeWhileWriting = async (scene) => {
  const tab = await scene.workOffline()
  scene.delayStorage(1_000)
  await tab.add('c', {}, 0)
  return tab.freeze(100)
}

export default [
  ...whileStarting,

  scenario(
    'offline: a perform from before the first lock is stored',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.openOffline({}, 0)
      await tab.add('a')
      await tab.crash()
      assert.equal((await scene.open()).saved, 'a')
    },
  ),

  scenario(
    'offline: a frozen page keeps its lock until its write has ended',
    KINDS.offline,
    async (scene) => {
      const tab = await freezeWhileWriting(scene)
      assert.equal(scene.journalLocks.length, 1)
      await tab.resume(2_000)
      assert.deepEqual(scene.tails, [])
      await tab.crash()
      assert.equal((await scene.open()).saved, 'abc')
    },
  ),

  scenario(
    'offline: a page that resumes keeps its tail until the log has all',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      tab.perform('add', 'c')
      await tab.freeze()
      tab.page.onTransaction = (_, mode) => mode === 'readwrite' && tab.page.freeze('all')
      scene.conditions.holdsFrozenRequests = true
      await tab.resume()
      await tab.crash()
      assert.equal((await scene.open()).saved, 'abc')
    },
  ),

  scenario(
    'offline: a frozen page writes nothing to a log that it has left',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      await tab.run(() => tab.page.dispatch('document', 'freeze'))
      const { length } = scene.records
      await tab.add('c')
      assert.deepEqual([scene.records.length, scene.tails.length], [length, 1])
      await tab.resume()
      assert.deepEqual(scene.tails, [])
      await tab.crash()
      assert.equal((await scene.open()).saved, 'abc')
    },
  ),

  scenario(
    'offline: a write that ends after `pagehide` keeps the tail',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      scene.delayStorage(100)
      await tab.add('c', {}, 0)
      await tab.run(() => tab.page.leave(false), 0)
      tab.perform('add', 'd')
      await scene.until(() => scene.now > scene.storage.stalledUntil + 2_000, tab.page, 'waits')
      await tab.crash()
      assert.equal((await scene.open()).saved, 'abcd')
    },
  ),

  ...inEach(
    ROOMS,
    'a reloaded page shows a tail that becomes visible late',
    async (scene) => {
      const tab = await scene.workOffline()
      tab.perform('add', 'c')
      await tab.close(100)
      const next = await scene.openOffline({}, 0)
      await scene.pass(2_500)
      assert.equal(next.shown, scene.conditions.offline ? 'abc' : 'a')
      await next.connect(3_000)
      assert.equal(next.saved, 'abc')
    },
    STALE,
  ),

  scenario("offline: a deleted room's late tail is reported too", KINDS.offline, async (scene) => {
    const tab = await scene.workOffline()
    await scene.recreateRoom()
    tab.perform('add', 'c')
    await tab.close()
    const [tail] = scene.tails
    scene.local.items.delete(tail.key)
    const next = await scene.openOffline()
    await next.connect(0)
    await scene.until(() => !next.page.isCut, next.page, 'waits')
    await next.run(() => next.global.localStorage.setItem(tail.key, JSON.stringify(tail)), 4_000)
    next.expectSaid(/^refused add\(b\) v1 ROOM_DELETED/, /^refused add\(c\) v1 ROOM_DELETED/)
    scene.expectEmpty()
  }),

  ...inEach(ROOMS, 'a listener may close the node while journals are loaded', async (scene) => {
    await (await scene.workOffline()).close()
    const second = await scene.openOffline()
    await second.add('c')
    await second.close()
    const migratePerform = () => (tab.node.close(), assert.fail('unknown'))
    const tab = await scene.openOffline({ version: 2, migrate: (it) => it, migratePerform }, 0)
    await scene.pass()
    assert.deepEqual(scene.journalLocks, [])
    assert.equal((await scene.open()).saved, 'abc')
  }),

  scenario('a newer version of a taken tail replaces it', {}, async (scene) => {
    const tab = await scene.workOffline()
    await tab.run(() => tab.page.leave(false))
    const [old] = scene.tails
    await tab.add('c')
    await tab.crash()
    const [tail] = scene.tails
    scene.local.items.delete(tail.key)
    scene.local.items.set(old.key, JSON.stringify(old))
    const next = await scene.openOffline({}, 100)
    assert.equal(next.shown, 'ab')
    await next.run(() => next.global.localStorage.setItem(tail.key, JSON.stringify(tail)), 0)
    await next.connect()
    await next.settle()
    await scene.pass(1_000)
    assert.equal(next.saved, 'abc')
  }),

  scenario(
    'offline: a tail that no scan has seen is reported with its room',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      await scene.recreateRoom()
      tab.perform('add', 'c')
      await tab.close()
      const [tail] = scene.tails
      scene.local.items.delete(tail.key)
      const next = await scene.openOffline({}, 5_000)
      await next.run(() => next.global.localStorage.setItem(tail.key, JSON.stringify(tail)), 0)
      await next.connect(4_000)
      next.expectSaid(/^refused add\(b\) v1 ROOM_DELETED/, /^refused add\(c\) v1 ROOM_DELETED/)
      scene.expectEmpty()
    },
  ),

  scenario(
    'offline: a tab that is shown during a write stores a tail',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      scene.delayStorage(1_000)
      await tab.add('c', {}, 0)
      await tab.show(100)
      assert.equal(scene.tails.length, 1)
      await scene.pass(2_000)
      await tab.show(1)
      assert.deepEqual(scene.tails, [])
    },
  ),

  scenario(
    'a connection that opens during a logout does not keep the old user',
    { users: 'logout' },
    async (scene) => {
      let onToken = () => {}
      const token = async () => (onToken(), tokenOf(scene.user))
      const tab = await scene.workOffline('', { channel: { token } })
      onToken = () => {
        onToken = () => {}
        tab.global.setTimeout(() => {
          scene.user = 'bob'
          tab.global.background.logout()
        })
      }
      await tab.connect()
      await tab.add('b')
      assert.equal(tab.authors, 'ann:a bob:b')
    },
  ),
]
