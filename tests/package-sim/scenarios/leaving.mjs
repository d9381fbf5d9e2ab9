// What a page stores when it leaves, and what the next page does with it.
import assert from 'node:assert/strict'
import { Dead } from '../page.mjs'
import { KINDS, inEach, scenario } from './scene.mjs'

const ROOMS = ['room', 'offline']

/** Opens a page in Firefox that has `b` pending, and has been told that it may be unloaded. */
const beforeUnload = async (scene) => {
  const tab = await scene.blank()
  tab.global.navigator.userAgent = 'Firefox'
  await tab.start()
  await tab.add('a')
  await tab.disconnect()
  await tab.add('b')
  return tab.run(() => tab.page.dispatch('window', 'beforeunload'))
}

/** The browser aborts the core, and then closes the page. */
const abort = (tab) => {
  tab.node[Symbol.for('conflux.context')].instance.cause = 'aborted'
  return tab.close()
}

/** Adds each letter in a frame of its own. Resolves with the number of writes to the journal. */
const drag = async (tab, letters) => {
  let writes = 0
  tab.page.onTransaction = (name, mode) => {
    writes += Number(name.startsWith('conflux:queue:') && mode === 'readwrite')
  }
  for (const letter of letters) {
    await tab.add(letter, {}, 0)
    await tab.evaluate(() => tab.node.settled())
    await tab.scene.pass(16)
  }
  return writes
}

export default [
  ...['close', 'crash'].map((end) =>
    scenario(
      `a series is written once for each perform, and survives a ${end}`,
      KINDS.offline,
      async (scene) => {
        const tab = await scene.open()
        await tab.add('a')
        // The first perform does not know that others will follow.
        assert.equal(await drag(tab, 'bcdefg'), 1 + 6)
        await tab[end]()
        const next = await scene.open()
        await next.add('h')
        assert.deepEqual([next.saved, next.status.pending, scene.tails], ['abcdefgh', 0, []])
      },
    ),
  ),

  ...inEach(ROOMS, "the next page shows a closed page's work, and sends it", async (scene) => {
    await (await scene.workOffline('bc')).close()
    const next = await scene.openOffline()
    assert.deepEqual([next.shown, next.status.pending], ['abc', 2])
    await next.add('d')
    await next.connect()
    assert.deepEqual([next.saved, next.status.pending], ['abcd', 0])
    scene.expectEmpty()
  }),

  ...inEach(Object.keys(KINDS), "the first state has a closed page's last click", async (scene) => {
    const tab = await scene.open({}, 1_000)
    await tab.add('a', {}, 2_000)
    await tab.run(() => tab.node.simulate({ paused: true }), 0)
    tab.perform('add', 'b')
    await tab.close()
    const [next, states] = [await scene.open({}, 0), []]
    next.node.on('status', ({ hasState }) => hasState && states.push(next.shown))
    await next.evaluate(() => next.node.settled())
    assert.deepEqual([states[0], next.saved], ['ab', 'ab'])
  }),

  ...inEach(ROOMS, 'a page without pending performs stores nothing', async (scene, kind) => {
    scene.local.onStore = (text) => assert.doesNotMatch(text, /secret/)
    const tab = await scene.blank()
    if (kind === 'room') tab.global.download = () => assert.fail('it loads the recovery code')
    await tab.start()
    await tab.add('a')
    // A lock would keep the page out of the back/forward cache.
    assert.equal(scene.journalLocks.length, kind === 'offline' ? 1 : 0)
    await tab.close()
    assert.deepEqual(scene.tails, [])
    // The next page deletes the empty log.
    if (kind === 'offline') await scene.open()
    scene.expectEmpty()
  }),

  ...inEach(ROOMS, 'a perform during `pagehide` is stored too', async (scene) => {
    const tab = await scene.workOffline()
    tab.global.addEventListener('pagehide', () => tab.perform('add', 'c'))
    await tab.close()
    assert.equal(scene.tails.length, 1)
    assert.equal((await scene.open()).saved, 'abc')
  }),

  scenario('a page that leaves writes one version of its tail', {}, async (scene) => {
    const [tab, written] = [await scene.workOffline(), []]
    scene.local.onStore = (text) => written.push(text)
    await tab.run(() => tab.page.leave(false), 2_000)
    await tab.crash()
    assert.equal(written.length, 1)
  }),

  scenario('a large perform is stored whole', {}, async (scene) => {
    const text = 'größer 😀'.repeat(2_000)
    await (await scene.workOffline([text])).close()
    assert.equal((await scene.open()).saved, `a${text}`)
  }),

  scenario('offline: work survives a crash, and does not expire', KINDS.offline, async (scene) => {
    await (await scene.workOffline('bc')).crash(3_600_000)
    assert.equal((await scene.open()).saved, 'abc')
    scene.expectEmpty()
  }),

  scenario('work that has expired is reported as not sent', {}, async (scene) => {
    await (await scene.workOffline()).close(61_000)
    const next = await scene.open()
    next.expectSaid(/^refused add\(b\) v1 NOT_SENT no$/)
    assert.equal(next.saved, 'a')
    scene.expectEmpty()
  }),

  ...['freeze', 'cache'].map((leave) =>
    scenario(`the outcome of expired work is unknown after ${leave}`, {}, async (scene) => {
      await (await scene.workOffline())[leave](61_000)
      ;(await scene.open()).expectSaid(/^refused add\(b\) v1 OUTCOME_UNKNOWN unknown$/)
    }),
  ),

  ...inEach(ROOMS, 'a stored perform that its method rejects is reported once', async (scene) => {
    const tab = await scene.workOffline()
    tab.perform('refuse', 'x')
    await tab.add('c')
    await tab.close()
    const next = await scene.open()
    next.expectSaid(/^refused refuse\(x\) v1 METHOD_FAILED no$/)
    assert.equal(next.saved, 'abc')
    await next.close()
    assert.equal((await scene.open()).saved, 'abc')
  }),

  scenario("a rejection does not prove that a frozen page won't succeed", {}, async (scene) => {
    const tab = await scene.workOffline('')
    tab.perform('refuse', 'x')
    await tab.freeze()
    ;(await scene.open()).expectSaid(/^refused refuse\(x\) v1 METHOD_FAILED unknown$/)
  }),

  ...inEach(ROOMS, 'work that a page has taken and not sent is left again', async (scene) => {
    await (await scene.workOffline('bc')).close()
    const second = await scene.openOffline()
    await second.add('d')
    await second.close()
    assert.equal((await scene.open()).saved, 'abcd')
    scene.expectEmpty()
  }),

  ...inEach(ROOMS, 'an open page sends the work of one that closes', async (scene) => {
    const other = await scene.open({}, 3_000)
    const tab = await scene.workOffline()
    tab.perform('add', 'c')
    await tab.close(1_500)
    assert.equal(other.saved, 'abc')
  }),

  scenario("offline: a crashed page's work is sent within 30 s", KINDS.offline, async (scene) => {
    const other = await scene.open({}, 70_000)
    await (await scene.workOffline()).crash(31_000)
    assert.equal(other.saved, 'ab')
  }),

  ...inEach(ROOMS, "a page sends a closed page's work when it reconnects", async (scene) => {
    const other = await scene.open()
    await other.disconnect(5_000)
    await (await scene.workOffline()).close(5_000)
    assert.equal(other.status.pending, 0)
    await other.connect()
    assert.equal(other.saved, 'ab')
  }),

  ...inEach(ROOMS, 'a page that comes back goes on as the same guest', async (scene) => {
    const tab = await scene.workOffline()
    const { id } = tab.status
    await tab.add('c')
    await tab.cache()
    assert.deepEqual(scene.journalLocks, [])
    await tab.restore()
    assert.deepEqual([scene.tails, scene.journalLocks.length], [[], 1])
    await tab.connect()
    assert.deepEqual([tab.saved, tab.outcomes.c, tab.status.id], ['abc', 'saved', id])
  }),

  scenario('offline: an idle page keeps its lock while frozen', KINDS.offline, async (scene) => {
    const tab = await scene.open()
    await tab.add('a')
    await tab.freeze()
    assert.equal(scene.journalLocks.length, 1)
  }),

  scenario('close() rejects pending performs, and stores nothing', {}, async (scene) => {
    const tab = await scene.workOffline()
    await tab.closeNodes()
    await tab.close()
    assert.deepEqual([tab.outcomes.b, tab.rejected], ['CLOSED', ['b']])
    scene.expectEmpty()
  }),

  scenario('close() during `pagehide` keeps what is stored', {}, async (scene) => {
    const tab = await scene.workOffline()
    tab.global.addEventListener('pagehide', () => tab.node.close())
    await tab.close()
    assert.equal((await scene.open()).saved, 'ab')
  }),

  scenario('close() as a page comes back deletes what it has rejected', {}, async (scene) => {
    const tab = await scene.workOffline()
    await tab.cache()
    await tab.restore(0)
    await tab.closeNodes()
    await scene.pass()
    assert.equal(tab.outcomes.b, 'CLOSED')
    scene.expectEmpty()
  }),

  scenario('offline: close() keeps work, and does not report it', KINDS.offline, async (scene) => {
    const tab = await scene.workOffline()
    tab.perform('add', 'c')
    await tab.closeNodes()
    await scene.pass()
    assert.deepEqual([tab.outcomes.c, tab.rejected], ['CLOSED', []])
    await tab.connect()
    assert.equal((await tab.start()).saved, 'abc')
  }),

  ...inEach(ROOMS, 'close() leaves taken work to the next page', async (scene) => {
    await (await scene.workOffline()).close()
    const second = await scene.openOffline()
    await second.closeNodes()
    assert.equal((await scene.open()).saved, 'ab')
  }),

  ...inEach(ROOMS, "destroy() deletes this page's and other pages' work", async (scene) => {
    await (await scene.workOffline()).close()
    const tab = await scene.openOffline()
    await tab.add('c')
    await tab.evaluate(() => tab.node.destroy())
    await tab.close()
    assert.deepEqual(tab.rejected, ['c'])
    scene.expectEmpty()
  }),

  scenario('a core that Firefox aborts leaves the draft of its tail', {}, async (scene) => {
    const tab = await beforeUnload(scene)
    await abort(tab)
    tab.expectSaid(/^error CRASHED/)
    assert.equal((await scene.open()).saved, 'ab')
  }),

  scenario('a draft that is too old to be safe is not stored', {}, async (scene) => {
    const tab = await beforeUnload(scene)
    await scene.pass(60_000)
    await abort(tab)
    tab.expectSaid(/^error CRASHED/)
    scene.expectEmpty()
  }),

  scenario('a page that stays after `beforeunload` goes on', {}, async (scene) => {
    const tab = await beforeUnload(scene)
    await tab.add('c')
    await tab.connect()
    assert.equal(tab.saved, 'abc')
    await tab.closeNodes()
    await scene.pass()
    scene.expectEmpty()
  }),

  scenario('values in localStorage that are no tails are ignored', {}, async (scene) => {
    await (await scene.workOffline()).close()
    const prefix = scene.tails[0].key.replace(/[^\]]*$/, '')
    scene.local.items.set(`${prefix}1`, '{').set(`${prefix}2`, '{"secret":"x"}')
    assert.equal((await scene.open()).saved, 'ab')
  }),

  ...inEach(ROOMS, "a page does not show another room's work", async (scene) => {
    const tab = await scene.workOffline()
    tab.perform('add', 'c')
    await tab.close()
    const other = await scene.openOffline({ channel: { room: 'other' } })
    assert.equal(other.status.pending, 0)
  }),

  scenario('`beforeunload` drafts no tail outside of Firefox', {}, async (scene) => {
    const tab = await scene.workOffline()
    await tab.run(() => tab.page.dispatch('window', 'beforeunload'))
    await abort(tab)
    tab.expectSaid(/^error CRASHED/)
    scene.expectEmpty()
  }),

  scenario(
    '`pagehide` stores the work although its first listener is aborted',
    {},
    async (scene) => {
      const tab = await scene.workOffline()
      let reads = 0
      const event = {
        get persisted() {
          if (reads++ === 0) throw new Dead()
          return false
        },
      }
      for (const listener of tab.listenersOf('pagehide')) tab.page.enter(() => listener(event))
      await tab.crash()
      assert.equal(reads, 2)
      assert.equal((await scene.open()).saved, 'ab')
    },
  ),

  scenario('a tail that its page has not deleted any more is not sent', {}, async (scene) => {
    const tab = await scene.workOffline('')
    await tab.add('b', { latest: 1 })
    await tab.run(() => tab.page.leave(false))
    const [old] = scene.tails
    await tab.add('c')
    await tab.crash()
    scene.local.items.set(old.key, JSON.stringify({ ...old, time: old.time + 1_000 }))
    assert.equal((await scene.open()).saved, 'abc')
    scene.expectEmpty()
  }),

  scenario(
    'offline: a tail that comes back without its log runs nothing twice',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline('')
      tab.perform('add', 'b')
      await tab.close()
      const [tail] = scene.tails
      await (await scene.open({}, 2_000)).close()
      scene.local.items.set(tail.key, JSON.stringify(tail))
      const next = await scene.openOffline()
      assert.equal(next.shown, 'ab')
      await next.connect()
      assert.equal(next.saved, 'ab')
      scene.expectEmpty()
    },
  ),

  scenario(
    'work that a page has sent is not reported as not sent',
    { network: 100_000 },
    async (scene) => {
      const judge = await scene.remote()
      const first = await scene.openOffline()
      await first.add('a')
      await first.close()
      const second = await scene.open({}, 0)
      // Before the commit, of which the page might hear sooner than the judge.
      const empty = judge.node.getProvisionalState()
      judge.node.on(
        'provisional',
        (state) => state === empty || scene.kill(second.page, 'is killed'),
      )
      await scene.pass(61_000)
      assert.deepEqual([judge.saved, scene.tails.length], ['a', 1])
      const third = await scene.open({}, 3_000)
      third.expectSaid()
      scene.expectEmpty()
    },
  ),

  scenario(
    'offline: a tail that has outlived its log may have been sent',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline('')
      tab.perform('add', 'b')
      await tab.close()
      scene.storage.clear()
      const next = await scene.openOffline()
      assert.deepEqual([next.shown, next.status.pending], ['', 1])
      await next.connect()
      assert.equal(next.saved, 'ab')
    },
  ),

  scenario(
    'offline: a crash of the core does not report stored work',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      await abort(tab)
      tab.expectSaid(/^error CRASHED/)
      assert.deepEqual([tab.outcomes.b, tab.rejected], ['CRASHED', []])
    },
  ),

  scenario(
    'offline: a page that takes a log replaces its records',
    KINDS.offline,
    async (scene) => {
      await (await scene.workOffline('bcd')).close()
      const [[secret]] = scene.records
      await scene.openOffline()
      assert.equal(scene.records.filter(([of, number]) => of === secret && number > 0).length, 1)
    },
  ),

  scenario('an old version of a tail that is stored again hides nothing', {}, async (scene) => {
    const tab = await scene.workOffline()
    await tab.run(() => tab.page.leave(false))
    const [old] = scene.tails
    await tab.add('c')
    await tab.add('d')
    await tab.crash()
    scene.local.items.set(old.key, JSON.stringify({ ...old, time: old.time + 1_500 }))
    const next = await scene.openOffline()
    assert.equal(next.shown, 'abcd')
    await next.connect(2_000)
    assert.equal(next.saved, 'abcd')
    scene.expectEmpty()
  }),

  scenario(
    'offline: a page that takes a tail moves it to the log',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      tab.perform('add', 'c')
      await tab.close()
      await (await scene.openOffline()).crash()
      assert.deepEqual(scene.tails, [])
      assert.equal((await scene.open()).saved, 'abc')
    },
  ),
]
