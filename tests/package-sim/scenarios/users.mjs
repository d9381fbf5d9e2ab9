// Two users share a browser. Each one's work is shown to, and sent as, only that user.
import assert from 'node:assert/strict'
import { tokenOf } from '../saving/relay.mjs'
import { inEach, scenario } from './scene.mjs'

const ROOMS = ['room', 'offline']
const USERS = { users: 'logout' }
const OFFLINE = { ...USERS, offline: true }

/** Logs out in a tab of its own, and logs in as `user`. */
export const logIn = async (scene, user) => {
  const tab = await scene.blank()
  await tab.logout()
  scene.user = undefined
  await tab.close()
  scene.user = user
}

export default [
  ...inEach(
    ROOMS,
    "a closed page's work waits for its user's next login",
    async (scene, kind) => {
      await (await scene.workOffline()).close()
      await logIn(scene, 'bob')
      const bob = await scene.open()
      await bob.add('c')
      assert.equal(bob.shown, 'ac')
      assert.equal(bob.status.unsentByOthers, kind === 'offline' ? 1 : 0)
      assert.equal(scene.journalLocks.length, kind === 'offline' ? 1 : 0)
      await bob.close()
      await logIn(scene, 'ann')
      assert.equal((await scene.open()).authors, 'ann:a bob:c ann:b')
    },
    USERS,
  ),

  ...inEach(
    ROOMS,
    'a page without a connection hides its work at a logout',
    async (scene, kind) => {
      const tab = await scene.workOffline()
      await logIn(scene, undefined)
      assert.deepEqual([tab.shown, tab.outcomes.b, tab.rejected], ['', 'OUTCOME_UNKNOWN', []])
      assert.equal(tab.status.unsentByOthers, kind === 'offline' ? 1 : 0)
      await tab.close()
      scene.user = 'ann'
      assert.equal((await scene.open()).authors, 'ann:a ann:b')
    },
    USERS,
  ),

  ...inEach(
    ROOMS,
    'an open page goes on as the next user',
    async (scene) => {
      const tab = await scene.workOffline()
      await logIn(scene, 'bob')
      await tab.add('x')
      await tab.connect(1_000)
      await tab.add('c')
      assert.deepEqual([tab.authors, tab.outcomes.x], ['ann:a bob:c', 'UNAUTHORIZED'])
      await tab.disconnect()
      await tab.add('d')
      await logIn(scene, 'dan')
      assert.deepEqual([tab.shown, tab.outcomes.d], ['', 'OUTCOME_UNKNOWN'])
    },
    USERS,
  ),

  scenario('a page hides taken work at a logout', USERS, async (scene) => {
    await (await scene.workOffline()).close()
    const tab = await scene.openOffline()
    assert.equal(tab.shown, 'ab')
    await logIn(scene, 'bob')
    assert.deepEqual([tab.shown, tab.status.pending, scene.journalLocks], ['', 0, []])
  }),

  ...[true, 'ann'].map((offline) =>
    scenario(`offline: ${offline}: a logout disconnects a page at once`, USERS, async (scene) => {
      const tab = await scene.open({ offline })
      await tab.add('a')
      // The session is still valid.
      await (await scene.blank()).logout()
      await scene.pass(5)
      assert.deepEqual([tab.shown, tab.status.connected], ['', false])
      await scene.pass(60_000)
      assert.deepEqual([tab.shown, tab.status.connected], ['', false])
      // Only a new page can tell that Ann has logged in again.
      await scene.open()
      assert.deepEqual([tab.shown, tab.status.connected], ['a', true])
    }),
  ),

  scenario('a page that stores nothing follows its user too', USERS, async (scene) => {
    const tab = await scene.workOffline('b', { storage: 'memory' })
    scene.user = 'bob'
    await tab.connect()
    assert.deepEqual([tab.authors, tab.outcomes.b, tab.handedBack], ['ann:a', 'NOT_SENT', ''])
    assert.deepEqual([[...scene.local.items], scene.records], [[], []])
    await (await scene.blank()).logout()
    await scene.pass(5)
    assert.deepEqual([tab.shown, tab.status.connected], ['', false])
  }),

  scenario('reconnect() after a logout takes the same user back', OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    await tab.logout()
    await tab.connect(2_000)
    assert.equal(tab.shown, '')
    await tab.run(() => tab.node.reconnect(), 2_000)
    assert.equal(tab.authors, 'ann:a ann:b')
  }),

  scenario('a page with a fixed token stays empty after a logout', OFFLINE, async (scene) => {
    const tab = await scene.open({ channel: { token: tokenOf('ann') } })
    await tab.add('a')
    await logIn(scene, 'bob')
    await tab.run(() => tab.node.reconnect(), 60_000)
    assert.deepEqual([tab.shown, tab.status.connected], ['', false])
  }),

  scenario('a page learns of a logout from localStorage alone', USERS, async (scene) => {
    const tab = await scene.workOffline()
    const other = await scene.blank()
    await other.run(() => other.global.localStorage.setItem('conflux:login', '{"id":"1"}'), 5)
    assert.equal(tab.outcomes.b, 'OUTCOME_UNKNOWN')
  }),

  scenario('a logout that localStorage cannot store still hides the work', USERS, async (scene) => {
    const tab = await scene.workOffline()
    scene.local.isFull = true
    await tab.logout()
    await scene.pass()
    tab.expectSaid(/^warning .*cannot store the logout/, /^error STORAGE_FAILED/)
    assert.deepEqual([tab.shown, tab.outcomes.b, tab.rejected], ['', 'NOT_SENT', ['b']])
  }),

  scenario('a full localStorage that cannot name the user is reported', USERS, async (scene) => {
    scene.local.isFull = true
    const tab = await scene.open()
    tab.expectSaid(/^error STORAGE_FAILED: localStorage cannot store who is logged in/)
  }),

  scenario('a token of another user withholds the work without a logout', USERS, async (scene) => {
    const tab = await scene.workOffline()
    scene.user = 'bob'
    await tab.connect()
    await tab.add('c')
    assert.deepEqual([tab.authors, tab.outcomes.b], ['ann:a bob:c', 'OUTCOME_UNKNOWN'])
    scene.user = 'ann'
    await tab.run(() => tab.node.reconnect(), 1_000)
    assert.equal(tab.authors, 'ann:a bob:c ann:b')
  }),

  scenario("a page drops the presumed user's work at its first token", USERS, async (scene) => {
    await (await scene.workOffline()).close()
    scene.user = 'bob'
    const tab = await scene.blank()
    const late = tab.sleep(1_000)
    await tab.start({ channel: { token: () => late.then(() => tokenOf('bob')) } })
    assert.equal(tab.shown, 'ab')
    await tab.add('c', {}, 1_000)
    assert.deepEqual([tab.authors, tab.shown, scene.tails.length], ['ann:a bob:c', 'ac', 1])
  }),

  scenario("work after a failed token stays the presumed user's", USERS, async (scene) => {
    await (await scene.open()).close()
    const tab = await scene.openOffline()
    await tab.add('a')
    scene.user = 'bob'
    await tab.connect()
    assert.deepEqual([tab.saved, tab.outcomes.a], ['', 'OUTCOME_UNKNOWN'])
  }),

  scenario("a page with a fixed token does not show the last user's work", USERS, async (scene) => {
    await (await scene.workOffline()).close()
    const tab = await scene.openOffline({ channel: { token: tokenOf('bob') } })
    assert.equal(tab.status.pending, 0)
  }),

  ...['an open', 'a closed'].flatMap((state) =>
    [true, 'ann', 'ann@example.com'].map((offline) =>
      scenario(
        `offline: ${offline}: without a logout, ${state} page's work stays its author's`,
        USERS,
        async (scene) => {
          await (await scene.workOffline('', { offline })).close()
          let tab = await scene.openOffline({ offline })
          await tab.add('b')
          if (state === 'a closed') await tab.close()
          scene.user = 'bob'
          tab = await (state === 'a closed' ? scene.open({ offline }, 1_000) : tab.connect(1_000))
          await tab.add('c')
          assert.deepEqual([tab.shown, tab.status.unsentByOthers], ['ac', 1])
          await tab.close()
          scene.user = 'ann'
          assert.equal((await scene.open({ offline }, 1_000)).authors, 'ann:a bob:c ann:b')
        },
      ),
    ),
  ),

  scenario('offline: clearing localStorage does not undo a logout', OFFLINE, async (scene) => {
    await (await scene.workOffline()).crash()
    await logIn(scene, 'bob')
    scene.local.clear()
    const bob = await scene.open()
    assert.equal(bob.status.unsentByOthers, 1)
    await bob.close()
    await logIn(scene, 'ann')
    assert.equal((await scene.open()).authors, 'ann:a ann:b')
  }),

  scenario('offline: work from before the first token gets its user', OFFLINE, async (scene) => {
    const early = await scene.openOffline()
    await early.add('a')
    await early.crash()
    await (await scene.open({ offline: false })).close()
    await logIn(scene, 'bob')
    scene.local.clear()
    const bob = await scene.open()
    assert.equal(bob.status.unsentByOthers, 1)
    await bob.close()
    await logIn(scene, 'ann')
    assert.equal((await scene.open()).authors, 'ann:a')
  }),

  scenario("another user's expired work is kept for 30 days", USERS, async (scene) => {
    await (await scene.workOffline()).close()
    await logIn(scene, 'bob')
    for (const [days, count] of [
      [29, 1],
      [2, 0],
    ]) {
      await scene.pass(days * 86_400_000)
      await (await scene.open()).close()
      assert.equal(scene.tails.length, count)
    }
  }),

  ...Object.entries({ close: 'NOT_SENT no', freeze: 'OUTCOME_UNKNOWN unknown' }).map(
    ([leave, outcome]) =>
      scenario(
        `expired work of an unknown user is reported without arguments: ${leave}`,
        USERS,
        async (scene) => {
          const tab = await scene.openOffline()
          await tab.add('private')
          await tab[leave]()
          await logIn(scene, 'bob')
          await (await scene.open()).close(61_000)
          assert.equal(scene.tails.length, 1)
          const bob = await scene.open()
          bob.expectSaid(new RegExp(`^refused add\\(\\) v1 ${outcome}$`))
          scene.expectEmpty()
        },
      ),
  ),

  scenario("destroy() keeps another user's work", USERS, async (scene) => {
    await (await scene.workOffline()).close()
    await logIn(scene, 'bob')
    const bob = await scene.open()
    await bob.evaluate(() => bob.node.destroy())
    await scene.pass()
    assert.equal(scene.tails.length, 1)
  }),

  ...inEach(
    ROOMS,
    'destroy() after a logout deletes the withheld work',
    async (scene) => {
      const tab = await scene.workOffline()
      await logIn(scene, undefined)
      await tab.evaluate(() => tab.node.destroy())
      await scene.pass()
      scene.expectEmpty()
    },
    USERS,
  ),

  scenario('offline: a log gets its user with the first token', OFFLINE, async (scene) => {
    const tab = await scene.openOffline()
    await tab.add('a')
    await tab.run(() => tab.node.simulate({ paused: true }))
    await tab.connect()
    await tab.crash()
    assert.equal(JSON.parse(scene.records.find(([, number]) => number === 0)[2]).user, 'ann')
  }),

  ...inEach(
    ROOMS,
    'a frozen page learns of a logout when it resumes',
    async (scene, kind) => {
      const tab = await (await scene.workOffline()).freeze()
      await logIn(scene, 'bob')
      await tab.resume()
      assert.deepEqual([tab.shown, tab.outcomes.b], ['', 'OUTCOME_UNKNOWN'])
      assert.equal(tab.status.unsentByOthers, kind === 'offline' ? 1 : 0)
    },
    USERS,
  ),

  scenario('a store that logs out hides its pending work', USERS, async (scene) => {
    const tab = await scene.workOffline()
    const { host } = tab.node[Symbol.for('conflux.context')]
    await tab.run(() => host.logOut(async () => {}))
    assert.deepEqual([tab.outcomes.b, scene.tails.length], ['OUTCOME_UNKNOWN', 1])
  }),

  scenario("a connected page takes no work after its user's logout", USERS, async (scene) => {
    const tab = await scene.open()
    const other = await scene.workOffline()
    await tab.stall(0)
    await other.close()
    await logIn(scene, 'bob')
    await tab.wake(0)
    await tab.disconnect(2_000)
    assert.deepEqual([tab.shown, scene.tails.length], ['', 1])
  }),

  scenario('offline: a log keeps its user when another page takes it', OFFLINE, async (scene) => {
    await (await scene.workOffline()).close()
    await (await scene.openOffline()).crash()
    // Unlike logout(), this does not mark the logs.
    scene.local.items.set('conflux:login', '{"id":"1"}')
    scene.user = 'bob'
    const bob = await scene.open()
    assert.equal(bob.status.unsentByOthers, 1)
    assert.equal(bob.shown, 'a')
  }),

  scenario(
    'a page learns of a logout although localStorage is cleared at once',
    USERS,
    async (scene) => {
      const tab = await scene.workOffline()
      const event = { key: 'conflux:login', newValue: '{"id":"1"}' }
      await tab.run(() => tab.page.dispatch('window', 'storage', event))
      assert.equal(tab.outcomes.b, 'OUTCOME_UNKNOWN')
    },
  ),

  scenario('a logout says that pending work is saved', USERS, async (scene) => {
    const tab = await scene.workOffline('')
    const message = await tab.evaluate(() => {
      const outcome = tab.node.perform('add', tab.global.Array.of('b'))
      tab.global.background.logout()
      return outcome.catch(({ message }) => message)
    })
    assert.match(message, /it is saved for its user's next login/)
  }),

  scenario("destroy() after a logout keeps an earlier user's work", USERS, async (scene) => {
    await (await scene.workOffline()).close()
    await logIn(scene, 'bob')
    const bob = await scene.workOffline('')
    await logIn(scene, undefined)
    await bob.evaluate(() => bob.node.destroy())
    await scene.pass()
    assert.equal(scene.tails.length, 1)
  }),

  scenario("destroy() by the next user keeps the last one's work", USERS, async (scene) => {
    const tab = await scene.workOffline()
    await logIn(scene, 'bob')
    await tab.connect()
    await tab.evaluate(() => tab.node.destroy())
    await scene.pass()
    assert.equal(scene.tails.length, 1)
  }),
]
