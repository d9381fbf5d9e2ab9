// Work that comes too late or is rejected goes back to its author, and nothing is lost unasked.
import assert from 'node:assert/strict'
import { KINDS, inEach, scenario } from './scene.mjs'
import { logIn } from './users.mjs'

const OFFLINE = { users: 'logout', offline: true }

const refuse = (tab, word) => tab.run(() => tab.perform('refuse', word))

export default [
  ...['close', 'crash'].map((leave) =>
    scenario(`a stored call keeps its timeout after a ${leave}`, OFFLINE, async (scene) => {
      const tab = await scene.workOffline('')
      await tab.add('b', { timeout: 60_000 })
      await tab.add('c', { timeout: 600_000 })
      await tab.add('d')
      await tab[leave](30_000)
      // A page in between writes the journal again.
      await (await scene.openOffline())[leave](120_000)
      const next = await scene.open()
      next.expectSaid(/^refused add\(b\) v1 NOT_SENT no$/)
      assert.deepEqual([next.saved, next.handedBack], ['acd', 'b'])
    }),
  ),

  scenario('a call that has timed out is not sent by the next page', OFFLINE, async (scene) => {
    const tab = await scene.workOffline('')
    await tab.add('b', { timeout: 100 })
    assert.equal(tab.outcomes.b, 'TIMEOUT')
    await tab.crash()
    assert.equal((await scene.open()).saved, 'a')
  }),

  scenario('a call that times out after a 401 waits for its author', OFFLINE, async (scene) => {
    const tab = await scene.workOffline('')
    await tab.add('b', { timeout: 10_000 })
    scene.refusal = { status: 401 }
    await tab.connect(20_000)
    assert.deepEqual([tab.outcomes.b, tab.handedBack], ['TIMEOUT', ''])
    await tab.close()
    scene.refusal = undefined
    assert.equal((await scene.open()).handedBack, 'b')
  }),

  scenario("an edit after a logout is not in the next user's list", OFFLINE, async (scene) => {
    const tab = await scene.open()
    scene.refusal = { status: 401 }
    await tab.logout()
    await tab.add('a')
    assert.equal(tab.handedBack, 'a')
    Object.assign(scene, { refusal: undefined, user: 'bob' })
    await tab.run(() => tab.node.reconnect(), 2_000)
    assert.deepEqual([tab.status.connected, tab.handedBack], [true, ''])
  }),

  scenario('a new perform does not wait for the disk', OFFLINE, async (scene) => {
    const tab = await scene.open()
    await tab.add('a')
    scene.delayStorage(2_000)
    await tab.add('b', {}, 100)
    await tab.add('c', {}, 100)
    assert.deepEqual(tab.outcomes, { a: 'saved', b: 'saved', c: 'saved' })
  }),

  scenario('a perform that was stored unsent waits for the disk', OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    scene.delayStorage(2_000)
    await tab.connect(1_000)
    assert.deepEqual([tab.status.connected, tab.saved], [true, 'a'])
    await scene.pass(2_000)
    assert.equal(tab.saved, 'ab')
  }),

  ...inEach(['offline', 'elastic'], 'a rejection stays until it is dismissed', async (scene) => {
    const first = await scene.open({}, 2_000)
    await refuse(first, 'x')
    await refuse(first, 'y')
    await first.crash()
    const [tab, other] = [await scene.open({}, 2_000), await scene.open()]
    assert.deepEqual([tab.handedBack, tab.status.handedBack[0].code], ['x y', 'METHOD_FAILED'])
    await tab.run(() => tab.status.handedBack[0].dismiss())
    assert.deepEqual([tab.handedBack, other.handedBack], ['y', 'y'])
  }),

  scenario('only its author sees a rejection', OFFLINE, async (scene) => {
    const tab = await scene.open()
    await refuse(tab, 'x')
    scene.refusal = { status: 401 }
    await tab.run(() => tab.node.reconnect(), 2_000)
    assert.equal(tab.handedBack, '')
    scene.refusal = undefined
    await logIn(scene, 'bob')
    assert.deepEqual([(await scene.open()).handedBack, tab.handedBack], ['', ''])
    await logIn(scene, 'ann')
    assert.deepEqual([(await scene.open()).handedBack, tab.handedBack], ['x', 'x'])
  }),

  scenario('the browser keeps the newest rejections, within its limits', OFFLINE, async (scene) => {
    const tab = await scene.open()
    for (let i = 1; i <= 205; i++) tab.perform('refuse', `${i}`)
    await scene.pass(2_000)
    assert.deepEqual([tab.status.handedBack.length, tab.handedBack.slice(0, 3)], [200, '6 7'])
    for (const letter of 'abc') await refuse(tab, letter.repeat(400_000))
    const kept = Array.from(tab.status.handedBack, ({ args }) => args[0][0])
    assert.deepEqual([kept, tab.asks], [['b', 'c'], false])
  }),

  scenario('a rejection that cannot be stored is kept in the page', OFFLINE, async (scene) => {
    const tab = await scene.open()
    scene.local.isFull = true
    await refuse(tab, 'x')
    assert.deepEqual([tab.handedBack, tab.asks], ['x', true])
    await tab.run(() => tab.status.handedBack[0].dismiss())
    assert.deepEqual([tab.handedBack, tab.asks], ['', false])
  }),

  ...Object.entries({
    'a log': [{ offline: true }, false],
    'no log': [{ offline: false }, true],
    'no storage': [{ offline: undefined, storage: 'memory' }, true],
  }).map(([name, [options, asks]]) =>
    scenario(`with ${name}, the browser asks before it leaves: ${asks}`, {}, async (scene) => {
      const tab = await scene.workOffline('b', options)
      assert.equal(tab.asks, asks)
      await tab.connect()
      assert.deepEqual([tab.saved, tab.asks], ['ab', false])
    }),
  ),

  scenario("a deleted room's unsent performs are certainly not saved", OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    assert.ok(scene.relay.recreate())
    await tab.connect()
    await tab.add('c')
    tab.expectSaid(/^error ROOM_DELETED/)
    const outcomes = Array.from(tab.status.handedBack, ({ code, applied }) => `${code} ${applied}`)
    assert.deepEqual(outcomes, ['ROOM_DELETED no', 'ROOM_DELETED no'])
  }),

  scenario('a frozen page leaves its room, and returns', KINDS.offline, async (scene) => {
    const [tab, remote] = [await scene.open(), await scene.remote()]
    const seen = () => remote.node.presence.all().filter(({ isOwn }) => !isOwn).length
    await remote.run(seen)
    await tab.run(() => tab.node.presence.set('here'))
    assert.equal(seen(), 1)
    await tab.freeze(5_000)
    assert.equal(seen(), 0)
    await tab.resume(1_000)
    assert.deepEqual([seen(), tab.status.connected], [1, true])
  }),
]
