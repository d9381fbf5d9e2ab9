// A room is deleted and created again. Work for the old room is reported, and never sent.
import assert from 'node:assert/strict'
import { KINDS, inEach, scenario } from './scene.mjs'

const ROOMS = ['room', 'offline']
const refused = (word) => new RegExp(`^refused add\\(${word}\\) v1 ROOM_DELETED`)

export default [
  ...inEach(ROOMS, "a closed page's work for a deleted room is reported", async (scene) => {
    const tab = await scene.workOffline()
    tab.perform('add', 'c')
    await tab.close()
    await scene.recreateRoom()
    const next = await scene.open({}, 4_000)
    next.expectSaid(refused('b'), refused('c'))
    await next.add('d')
    assert.equal(next.saved, 'newd')
    scene.expectEmpty()
  }),

  ...inEach(ROOMS, 'a page that was in the deleted room stops', async (scene) => {
    const tab = await scene.workOffline()
    await scene.recreateRoom()
    await tab.connect(4_000)
    tab.expectSaid(/^error ROOM_DELETED/)
    assert.equal(tab.outcomes.b, 'ROOM_DELETED')
    await tab.close()
    scene.expectEmpty()
    assert.equal((await scene.openOffline()).shown, '')
  }),

  ...inEach(ROOMS, 'a page that has only seen the copy opens the new room', async (scene) => {
    await (await scene.workOffline('')).close()
    const tab = await scene.openOffline()
    await tab.add('b')
    assert.equal(tab.shown, 'ab')
    await scene.recreateRoom()
    await tab.connect(4_000)
    scene.expectEmpty()
    await tab.add('c')
    assert.deepEqual([tab.saved, tab.outcomes.b, tab.rejected], ['newc', 'ROOM_DELETED', ['b']])
  }),

  ...inEach(ROOMS, 'work on the copy is not sent by the next page', async (scene) => {
    await (await scene.workOffline('')).close()
    const tab = await scene.openOffline({}, 0)
    await tab.add('b')
    await tab.close()
    await scene.recreateRoom()
    const next = await scene.open({}, 4_000)
    next.expectSaid(refused('b'))
    assert.equal(next.saved, 'new')
  }),

  ...inEach(ROOMS, 'a page that resumes and leaves at once names its room', async (scene) => {
    const tab = await scene.workOffline('')
    await tab.cache()
    tab.page.thaw()
    tab.page.dispatch('window', 'pageshow', { persisted: true })
    tab.perform('add', 'b')
    tab.page.leave(false)
    await tab.crash()
    // Without the copy, only the journal can tell that the room is another one.
    scene.storage.clear()
    await scene.recreateRoom()
    const next = await scene.open({}, 4_000)
    next.expectSaid(refused('b'))
    assert.equal(next.saved, 'new')
  }),

  ...inEach(ROOMS, "a page in the new room reports the old room's work", async (scene) => {
    const old = await scene.open()
    await old.add('a')
    await old.disconnect()
    await scene.recreateRoom()
    const tab = await scene.open({}, 4_000)
    await tab.add('c')
    await old.add('b')
    await old.close(4_000)
    tab.expectSaid(refused('b'))
    await tab.add('d')
    assert.equal(tab.saved, 'newcd')
    scene.expectEmpty()
  }),

  scenario(
    "offline: the old room's copy does not reject the new room's work",
    KINDS.offline,
    async (scene) => {
      await (await scene.workOffline('')).close()
      const stale = await scene.openOffline()
      await scene.recreateRoom()
      const fresh = await scene.open({}, 4_000)
      await fresh.disconnect()
      await fresh.add('b')
      await fresh.close()
      await stale.show()
      await stale.connect()
      await stale.settle()
      assert.equal(stale.saved, 'newb')
    },
  ),

  ...inEach(ROOMS, 'work that is open in the deleted room is reported with it', async (scene) => {
    await (await scene.workOffline()).close()
    const tab = await scene.openOffline()
    await tab.add('c')
    await scene.recreateRoom()
    await tab.connect(4_000)
    tab.expectSaid(refused('b'))
    assert.deepEqual([tab.saved, tab.outcomes.c], ['new', 'ROOM_DELETED'])
    scene.expectEmpty()
  }),

  ...inEach(ROOMS, 'a connected page deletes its work when the room is deleted', async (scene) => {
    const tab = await scene.workOffline('')
    await tab.connect()
    tab.perform('add', 'b')
    tab.page.leave(true)
    scene.relay.recreate()
    await scene.pass()
    tab.expectSaid(/^error ROOM_DELETED/)
    scene.expectEmpty()
  }),

  scenario('offline: work is deleted by the page that has it', KINDS.offline, async (scene) => {
    const holder = await scene.workOffline()
    const follower = await scene.openOffline()
    await scene.recreateRoom()
    await follower.connect(4_000)
    await follower.close()
    await holder.crash()
    ;(await scene.open({}, 4_000)).expectSaid(refused('b'))
  }),

  scenario(
    'offline: work from before the first connection names its room',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.openOffline()
      await tab.add('a')
      await (await scene.remote()).close()
      await tab.connect(0)
      await scene.until(() => tab.status.term > 0, tab.page, 'never enters')
      await tab.disconnect()
      await tab.crash()
      assert.ok(JSON.parse(scene.records.find(([, number]) => number === 0)[2]).epoch > 0)
    },
  ),

  ...inEach(ROOMS, 'a page that is sending stored work reports it', async (scene) => {
    const first = await scene.openOffline()
    await first.add('b')
    await first.close()
    const tab = await scene.open({}, 0)
    const isSending = () => tab.status.connected && tab.status.pending > 0
    tab.node.on('status', () => isSending() && scene.relay.life === 0 && scene.relay.recreate())
    await scene.pass(2_000)
    tab.expectSaid(refused('b'), /^error ROOM_DELETED/)
    scene.expectEmpty()
  }),

  ...inEach(
    ROOMS,
    "an old copy keeps the new room's work, and rejects the old one's",
    async (scene) => {
      await (await scene.workOffline('')).close()
      const old = new Map(scene.copy)
      await scene.recreateRoom()
      const fresh = await scene.open({}, 4_000)
      await fresh.disconnect()
      await fresh.add('b')
      await fresh.close()
      scene.copy.clear()
      for (const [key, value] of old) scene.copy.set(key, value)
      const tab = await scene.openOffline()
      await tab.add('c')
      await tab.connect()
      await tab.settle()
      assert.deepEqual([tab.saved, tab.outcomes.c], ['newb', 'ROOM_DELETED'])
    },
  ),
]
