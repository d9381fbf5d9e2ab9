// A session ends without `logout()`, and the server refuses whoever is at the browser.
import assert from 'node:assert/strict'
import { tokenOf } from '../saving/relay.mjs'
import { scenario } from './scene.mjs'
import { logIn } from './users.mjs'

const OFFLINE = { users: 'logout', offline: true }
const REFUSALS = {
  'a 401': { status: 401 },
  'a 403 for another user': { status: 403, sub: 'bob' },
  'a 403 that names nobody': { status: 403 },
}

export default [
  ...Object.entries(REFUSALS).flatMap(([name, refusal]) =>
    [true, 'ann', 'ann@example.com'].map((offline) =>
      scenario(`offline: ${offline}: ${name} hides the room`, OFFLINE, async (scene) => {
        await (await scene.workOffline('b', { offline })).close()
        scene.refusal = refusal
        const refused = await scene.open({ offline })
        assert.deepEqual([refused.shown, refused.status.hasState], ['', false])
        await refused.add('x', {}, 2_000)
        await refused.close()
        scene.refusal = undefined
        // Without a name, the browser no longer presumes Ann.
        const presumed = await scene.openOffline({ offline })
        assert.equal(presumed.shown.includes('a'), offline !== true)
        await presumed.close()
        const named = await scene.openOffline({ offline: 'ann' })
        assert.equal(named.shown, 'ab')
        await named.connect(1_000)
        assert.equal(named.authors, 'ann:a ann:b')
      }),
    ),
  ),

  scenario("an expired session's performs resolve after the login", OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    scene.refusal = { status: 401 }
    await tab.connect()
    await tab.add('x')
    assert.deepEqual([tab.shown, tab.status.pending], ['', 1])
    assert.deepEqual([tab.outcomes.b, tab.outcomes.x], ['pending', 'UNAUTHORIZED'])
    scene.refusal = undefined
    await tab.run(() => tab.node.reconnect(), 2_000)
    assert.deepEqual([tab.authors, tab.outcomes.b], ['ann:a ann:b', 'saved'])
  }),

  scenario("the next user does not send an expired session's work", OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    scene.refusal = { status: 401 }
    await tab.connect()
    Object.assign(scene, { refusal: undefined, user: 'bob' })
    await tab.run(() => tab.node.reconnect(), 2_000)
    await tab.add('c')
    assert.deepEqual([tab.shown, tab.status.unsentByOthers], ['ac', 1])
  }),

  scenario('the login after a refusal does not bind a name', OFFLINE, async (scene) => {
    const named = { offline: 'ann@example.com' }
    const tab = await scene.openOffline(named)
    await tab.add('a')
    scene.refusal = { status: 401 }
    await tab.connect()
    Object.assign(scene, { refusal: undefined, user: 'bob' })
    await tab.run(() => tab.node.reconnect(), 2_000)
    await tab.add('b')
    assert.equal(tab.authors, 'bob:b')
    await tab.close()
    scene.user = 'ann'
    assert.equal((await scene.open(named, 1_000)).authors, 'bob:b ann:a')
  }),

  scenario("another room's 401 leaves a connected user presumed", OFFLINE, async (scene) => {
    const tab = await scene.open()
    await tab.add('a')
    const refused = Object.assign(new Error('no'), { status: 401 })
    await scene.open({ channel: { room: 'other', token: () => Promise.reject(refused) } }, 5_000)
    assert.equal((await scene.openOffline()).shown, 'a')
  }),

  scenario(
    'a window that was cached during a logout returns with the user',
    OFFLINE,
    async (scene) => {
      const tab = await scene.open()
      await tab.add('a')
      await tab.cache()
      await logIn(scene, 'ann')
      await tab.restore(5_000)
      assert.deepEqual([tab.status.connected, tab.shown], [true, 'a'])
    },
  ),

  scenario('a 403 for the same user leaves the room visible', OFFLINE, async (scene) => {
    await (await scene.workOffline()).close()
    scene.refusal = { status: 403, sub: 'ann' }
    assert.equal((await scene.open()).shown, 'ab')
  }),

  scenario("a visitor's work waits for the first login", OFFLINE, async (scene) => {
    scene.refusal = { status: 401 }
    const tab = await scene.open()
    await tab.add('a')
    scene.refusal = undefined
    await tab.run(() => tab.node.reconnect(), 2_000)
    assert.equal(tab.authors, 'ann:a')
  }),

  scenario("work without a token is the next user's, not a later one's", OFFLINE, async (scene) => {
    const early = await scene.openOffline()
    await early.add('a')
    await early.close()
    await (await scene.open({ offline: false })).close()
    scene.user = 'bob'
    const bob = await scene.open()
    assert.deepEqual([bob.shown, bob.status.unsentByOthers], ['', 1])
  }),

  scenario("work from before a freeze is not the next token's", OFFLINE, async (scene) => {
    await (await scene.open()).close()
    const tab = await scene.blank()
    let token = new tab.global.Promise(() => {})
    await tab.start({ channel: { token: () => token } })
    await tab.add('a')
    await tab.freeze()
    token = tokenOf('bob')
    await tab.resume(1_000)
    assert.deepEqual([tab.status.connected, tab.shown, tab.status.unsentByOthers], [true, '', 1])
  }),

  scenario('a connected page follows the user of a new tab', OFFLINE, async (scene) => {
    const tab = await scene.open()
    await tab.add('a')
    scene.user = 'bob'
    await scene.open({}, 1_000)
    await tab.add('b')
    assert.equal(tab.authors, 'ann:a bob:b')
  }),

  scenario('without tokens, the name alone owns the work', { offline: true }, async (scene) => {
    await (await scene.workOffline('b', { offline: 'ann' })).close()
    for (const offline of ['bob', true]) {
      const other = await scene.open({ offline })
      assert.deepEqual([other.shown, other.status.unsentByOthers], ['a', 1])
      await other.close()
    }
    assert.equal((await scene.open({ offline: 'ann' })).saved, 'ab')
  }),

  ...[
    [true, 'ann'],
    ['ann', true],
    ['ann@example.com', true],
    [true, 'ann@example.com'],
  ].map(([before, after]) =>
    scenario(`work of offline: ${before} is sent with ${after}`, OFFLINE, async (scene) => {
      await (await scene.workOffline('b', { offline: before })).close()
      assert.equal((await scene.open({ offline: after }, 1_000)).authors, 'ann:a ann:b')
    }),
  ),
]
