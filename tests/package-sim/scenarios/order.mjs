// Several pages of one user: a page comes after all stored work that it can read.
import assert from 'node:assert/strict'
import { KINDS, inEach, scenario } from './scene.mjs'

const ROOMS = ['room', 'offline']

/** A tab has `b` and stalls, and a second one adds `c`. */
const stall = async (scene, options) => {
  const first = await scene.workOffline('')
  await first.add('b', options)
  await first.stall()
  const second = await scene.open()
  await second.add('c')
  return [first, second]
}

/** Moves a page's clock. */
const shiftClock = ({ global: { Date } }, ms) => {
  const { now } = Date
  Date.now = () => now() + ms
}

export default [
  ...inEach(ROOMS, 'a resumed page comes after the page that took its work', async (scene) => {
    const first = await (await scene.workOffline()).freeze()
    const second = await scene.openOffline()
    await second.add('c')
    await second.freeze()
    await first.resume(0)
    await first.add('d')
    assert.equal(first.shown, 'abcd')
    await first.connect()
    await first.settle()
    assert.deepEqual([first.saved, first.outcomes.b], ['abcd', 'saved'])
    await second.resume()
    await second.connect(2_000)
    assert.deepEqual([second.saved, second.outcomes.c], ['abcd', 'saved'])
  }),

  ...inEach(ROOMS, 'a resumed page resolves what another page has sent', async (scene) => {
    const first = await (await scene.workOffline()).freeze()
    const second = await scene.open()
    await second.add('c')
    await second.close()
    const { id } = first.status
    await first.resume(0)
    await first.add('d')
    await first.connect(2_000)
    assert.deepEqual(first.outcomes, { a: 'saved', b: 'saved', d: 'saved' })
    assert.equal(first.saved, 'abcd')
    assert.notEqual(first.status.id, id)
    assert.deepEqual(scene.tails, [])
  }),

  ...inEach(ROOMS, 'a resumed page follows the page that has its work', async (scene) => {
    const first = await (await scene.workOffline()).freeze()
    const second = await scene.openOffline()
    await first.resume(0)
    await first.connect(0)
    await first.add('c', {}, 2_000)
    assert.deepEqual([first.saved, first.shown], ['a', 'abc'])
    await second.connect(2_000)
    assert.deepEqual([first.saved, first.outcomes.b], ['abc', 'saved'])
  }),

  ...inEach(ROOMS, 'an idle page that resumes comes after stored work', async (scene) => {
    const idle = await scene.open()
    await idle.freeze()
    await (await scene.workOffline()).close()
    await idle.resume(0)
    await idle.add('c', {}, 2_000)
    assert.equal(idle.saved, 'abc')
  }),

  scenario('offline: a tab that is shown gets stored work', KINDS.offline, async (scene) => {
    const first = await scene.workOffline()
    await (await scene.openOffline()).add('c')
    assert.equal(first.shown, 'ab')
    await first.show(0)
    await first.add('d')
    assert.equal(first.shown, 'abcd')
  }),

  scenario('offline: a tab that is shown during a write keeps it', KINDS.offline, async (scene) => {
    const first = await scene.workOffline()
    const second = await scene.openOffline()
    await second.add('c')
    await second.close()
    await first.add('d', {}, 0)
    await first.show(0)
    await first.crash()
    assert.equal((await scene.open()).saved, 'abdc')
  }),

  ...inEach(ROOMS, 'a tab that is shown alone stays the same guest', async (scene) => {
    const tab = await scene.workOffline()
    const { id } = tab.status
    await tab.show()
    await tab.connect()
    assert.deepEqual([tab.saved, tab.status.id], ['ab', id])
  }),

  scenario("offline: a page waits for an open tab's work", KINDS.offline, async (scene) => {
    const first = await scene.workOffline()
    const second = await scene.open()
    await second.add('c', {}, 3_000)
    assert.deepEqual([second.saved, second.shown], ['a', 'abc'])
    await first.connect(1_500)
    assert.deepEqual([second.saved, second.status.pending], ['abc', 0])
  }),

  scenario("offline: only a perform's own page reports it", KINDS.offline, async (scene) => {
    const first = await scene.workOffline('')
    await first.run(() => first.perform('refuse', 'x'))
    const second = await scene.open()
    await second.add('c')
    await first.connect(1_500)
    assert.deepEqual([first.outcomes.x, second.saved], ['METHOD_FAILED', 'ac'])
  }),

  scenario('offline: a page takes the work that it follows', KINDS.offline, async (scene) => {
    const first = await scene.workOffline()
    const second = await scene.open({}, 5_000)
    await second.add('c')
    await first.crash(1_500)
    assert.equal(second.saved, 'abc')
    scene.expectEmpty()
  }),

  scenario('offline: an older page does not wait for a younger', KINDS.offline, async (scene) => {
    const older = await scene.open()
    await (await scene.workOffline()).stall()
    await older.run(() => older.node.reconnect())
    await older.add('c')
    assert.equal(older.shown, 'ac')
    assert.equal(older.outcomes.c, 'saved')
  }),

  scenario("offline: a page's work precedes a younger page's", KINDS.offline, async (scene) => {
    const first = await scene.workOffline()
    const second = await scene.openOffline()
    await second.add('c')
    await second.close()
    await first.connect(1_000)
    assert.equal(first.saved, 'abc')
  }),

  scenario('offline: a closed page waits for an older open one', KINDS.offline, async (scene) => {
    const oldest = await scene.open()
    await oldest.disconnect()
    const holder = await scene.workOffline()
    const closed = await scene.openOffline()
    await closed.add('c')
    await closed.close()
    await oldest.connect(2_000)
    assert.equal(oldest.saved, 'a')
    await holder.connect(2_000)
    assert.equal(oldest.saved, 'abc')
  }),

  scenario("offline: a stalled tab's work is sent after 8 s", KINDS.offline, async (scene) => {
    const [first, second] = await stall(scene)
    await scene.pass(6_000)
    assert.equal(second.saved, 'a')
    await scene.pass(3_500)
    assert.equal(second.saved, 'abc')
    await first.show(0)
    await first.add('d')
    await first.connect(2_000)
    assert.deepEqual([first.saved, first.outcomes.b], ['abcd', 'saved'])
    scene.expectEmpty()
  }),

  scenario('offline: time without a connection is no stall', KINDS.offline, async (scene) => {
    await scene.workOffline()
    const second = await scene.openOffline({}, 20_000)
    await second.connect(5_000)
    assert.equal(second.saved, 'a')
  }),

  scenario("offline: a stalled tab's rejection is no proof", KINDS.offline, async (scene) => {
    const first = await scene.workOffline('')
    await first.run(() => first.perform('refuse', 'x'))
    await first.stall()
    const second = await scene.open({}, 10_000)
    second.expectSaid(/^refused refuse\(x\) v1 METHOD_FAILED unknown$/)
  }),

  scenario('offline: a stalled tab goes on without an event', KINDS.offline, async (scene) => {
    const [first] = await stall(scene)
    await scene.pass(10_000)
    await first.wake(0)
    await first.add('d')
    await first.connect(2_000)
    assert.deepEqual(first.outcomes, { a: 'saved', b: 'saved', d: 'saved' })
    assert.equal(first.saved, 'abcd')
  }),

  scenario('offline: replacing what another tab has sent is told', KINDS.offline, async (scene) => {
    const [first] = await stall(scene, { latest: 1 })
    await scene.pass(10_000)
    await first.wake(0)
    await first.add('d', { latest: 1 })
    await first.connect(2_000)
    assert.deepEqual([first.saved, first.outcomes.d], ['abc', 'OUTCOME_UNKNOWN'])
  }),

  scenario("a stalled tab's taken work is sent by the next page", {}, async (scene) => {
    await (await scene.workOffline()).close()
    await (await scene.openOffline()).stall()
    const third = await scene.open()
    await third.add('c', {}, 10_000)
    assert.equal(third.saved, 'abc')
  }),

  ...inEach(ROOMS, 'a frozen page gives taken work back, and still waits', async (scene) => {
    await (await scene.workOffline()).close()
    const second = await scene.openOffline()
    let isSettled = false
    await second.run(() => second.node.settled().then(() => (isSettled = true)))
    await second.freeze()
    assert.equal(scene.journalLocks.length, scene.conditions.offline ? 1 : 0)
    await second.resume()
    assert.deepEqual([second.shown, isSettled], ['ab', false])
    await second.connect()
    assert.deepEqual([second.saved, isSettled], ['ab', true])
  }),

  ...inEach(ROOMS, 'a page that leaves does not overtake what it gives back', async (scene) => {
    await (await scene.workOffline()).close()
    const second = await scene.openOffline()
    await second.add('c')
    await second.run(() => second.page.dispatch('document', 'freeze'))
    await second.connect(2_000)
    assert.equal(second.saved, 'a')
    await second.resume()
    assert.equal(second.saved, 'abc')
  }),

  scenario('journals that begin within one task keep their order', {}, async (scene) => {
    const tab = await scene.workOffline('')
    for (const word of 'bcdef') {
      tab.page.dispatch('document', 'resume')
      tab.perform('add', word)
      tab.page.dispatch('document', 'freeze')
    }
    await scene.pass()
    assert.equal(scene.tails.length, 5)
    await tab.crash()
    assert.equal((await scene.open({}, 1_000)).saved, 'abcdef')
  }),

  scenario(
    'offline: work from before the clock was set back comes first',
    KINDS.offline,
    async (scene) => {
      await (await scene.workOffline()).close()
      const next = await scene.blank()
      shiftClock(next, -3_600_000)
      await next.start({}, 0)
      await next.add('c')
      assert.equal(next.saved, 'abc')
    },
  ),

  scenario("offline: a younger page's work waits for this page's", KINDS.offline, async (scene) => {
    const first = await scene.workOffline('')
    await first.connect()
    await first.run(() => first.node.simulate({ paused: true }))
    await first.add('b')
    const second = await scene.openOffline()
    second.perform('add', 'c')
    await second.close(1_500)
    await first.run(() => first.node.simulate({ paused: false }), 3_000)
    assert.equal(first.saved, 'abc')
  }),

  scenario(
    'offline: a holder that makes progress has not stalled',
    KINDS.offline,
    async (scene) => {
      const first = await scene.workOffline('bc')
      const second = await scene.open({}, 6_000)
      await second.add('d')
      await first.connect(1_500)
      await first.disconnect()
      await first.add('e', {}, 10_000)
      assert.deepEqual([second.saved, second.status.pending], ['abcd', 0])
    },
  ),

  scenario(
    'offline: a holder that comes back takes its work again',
    KINDS.offline,
    async (scene) => {
      const [first, second] = await stall(scene)
      await scene.pass(6_000)
      // It stops after it has written that it is sending the work.
      const count = scene.records.length
      await scene.until(() => scene.records.length > count, second.page, 'never assists')
      await second.disconnect(0)
      await first.wake(0)
      await first.add('d')
      await second.connect(40_000)
      await first.connect(3_000)
      assert.deepEqual(
        [first.saved, second.outcomes.c, first.outcomes.b],
        ['abcd', 'saved', 'saved'],
      )
    },
  ),

  scenario(
    "offline: a page that waits keeps a younger page's work behind",
    KINDS.offline,
    async (scene) => {
      const oldest = await scene.workOffline()
      const tab = await scene.open()
      await tab.add('c')
      const youngest = await scene.openOffline()
      await youngest.add('d')
      await youngest.close(2_000)
      assert.equal(tab.status.pending, 3)
      await oldest.connect()
      await tab.settle()
      assert.equal(tab.saved, 'abcd')
    },
  ),

  scenario('offline: each outcome gives a holder more time', KINDS.offline, async (scene) => {
    const first = await scene.workOffline()
    const second = await scene.openOffline()
    await second.add('c')
    const third = await scene.open({}, 6_000)
    await first.connect(5_000)
    assert.equal(third.saved, 'ab')
    await scene.pass(5_000)
    assert.equal(third.saved, 'abc')
  }),
]
