// Storage, locks or a download fail. The page says so once, and goes on.
import assert from 'node:assert/strict'
import { KINDS, inEach, scenario } from './scene.mjs'

const ROOMS = ['room', 'offline']
const WITHOUT_LOG = /^error STORAGE_FAILED: .*IndexedDB \((the disk|the site).*last only a minute/

/** Makes the page's next download fail. */
const failDownload = ({ global }) => {
  const { download } = global
  global.download = () => {
    global.download = download
    return global.Promise.reject(new Error('404'))
  }
}

export default [
  scenario('a full localStorage is reported once, and the page goes on', {}, async (scene) => {
    const tab = await scene.workOffline()
    scene.local.isFull = true
    await tab.run(() => tab.page.leave(true))
    await tab.add('c')
    tab.expectSaid(/^error STORAGE_FAILED: .* cannot be saved in localStorage/)
    await tab.restore()
    await tab.connect()
    assert.equal(tab.saved, 'abc')
    scene.local.isFull = false
    await tab.cache()
    await tab.restore()
    await tab.disconnect()
    await tab.add('d')
    scene.local.isFull = true
    await tab.cache()
    tab.expectSaid(/^error STORAGE_FAILED/)
  }),

  ...inEach(ROOMS, 'stored work is sent although localStorage is full', async (scene) => {
    await (await scene.workOffline('bc')).close()
    scene.local.isFull = true
    assert.equal((await scene.open()).saved, 'abc')
    scene.expectEmpty()
  }),

  scenario(
    'offline: after a failed write, work is kept as without a log',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      tab.page.faults.quota = 1
      await tab.add('c')
      tab.expectSaid(WITHOUT_LOG)
      await tab.add('d')
      // A log with a gap would number the later performs wrongly.
      assert.deepEqual(scene.records, [])
      await tab.close()
      assert.equal((await scene.open()).saved, 'abcd')
    },
  ),

  scenario(
    'offline: after a failed write, close() reports what it loses',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      tab.page.faults.quota = 1
      await tab.add('c')
      tab.expectSaid(WITHOUT_LOG)
      await tab.closeNodes()
      assert.deepEqual(tab.rejected, ['b'])
    },
  ),

  scenario(
    'offline: a page whose IndexedDB stays broken sends its work',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      tab.breakLogs()
      await tab.freeze()
      await tab.resume(0)
      await tab.add('c')
      await tab.connect(40_000)
      tab.expectSaid(WITHOUT_LOG)
      assert.equal(tab.saved, 'abc')
    },
  ),

  scenario('offline: a page that cannot open IndexedDB works', KINDS.offline, async (scene) => {
    const tab = await scene.blank()
    tab.breakLogs()
    await tab.start()
    await tab.add('a')
    tab.expectSaid(WITHOUT_LOG)
    assert.equal(tab.saved, 'a')
  }),

  scenario(
    "offline: clearing the site's data is reported at once",
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      scene.storage.clear()
      await scene.pass()
      tab.expectSaid(WITHOUT_LOG)
      await tab.add('c')
      await tab.close()
      assert.equal((await scene.open()).saved, 'abc')
    },
  ),

  scenario('offline: a lost database connection loses nothing', KINDS.offline, async (scene) => {
    const tab = await scene.workOffline()
    for (const connection of [...tab.page.connections]) scene.storage.lose(connection)
    await scene.pass()
    await tab.add('c')
    await tab.crash()
    assert.equal((await scene.open()).saved, 'abc')
  }),

  scenario(
    'offline: an idle page reports cleared data at its next write',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline('')
      scene.storage.clear()
      await scene.pass()
      tab.expectSaid()
      await tab.add('b')
      tab.expectSaid(WITHOUT_LOG)
      await tab.close()
      assert.equal((await scene.open()).saved, 'ab')
    },
  ),

  scenario(
    'offline: taken work that cannot be updated stays stored',
    KINDS.offline,
    async (scene) => {
      await (await scene.workOffline()).close()
      const next = await scene.openOffline()
      next.breakLogs('readwrite')
      await next.connect(35_000)
      next.expectSaid(/^error STORAGE_FAILED: .* \(the disk is broken\): they stay in storage/)
      assert.equal(next.saved, 'a')
      next.repairLogs()
      await scene.pass(31_000)
      assert.equal(next.saved, 'ab')
    },
  ),

  scenario('offline: a scan that fails is reported once', KINDS.offline, async (scene) => {
    const tab = await scene.open()
    tab.breakLogs('readonly')
    await scene.pass(65_000)
    tab.expectSaid(/^error STORAGE_FAILED: saved performs cannot be read or updated/)
    tab.repairLogs()
    await (await scene.workOffline()).crash(31_000)
    assert.equal(tab.saved, 'ab')
  }),

  scenario('a failed download is reported, and tried again', {}, async (scene) => {
    await (await scene.workOffline()).close()
    const next = await scene.blank()
    failDownload(next)
    await next.disconnect(0)
    await next.start()
    next.expectSaid(/^error CANNOT_LOAD: .*404/)
    await next.connect()
    assert.equal(next.saved, 'ab')
  }),

  scenario('offline: a page works after a failed download', KINDS.offline, async (scene) => {
    const tab = await scene.blank()
    failDownload(tab)
    await tab.start()
    await tab.add('a')
    tab.expectSaid(/^error CANNOT_LOAD: .*404.*last only a minute/)
    assert.equal(tab.saved, 'a')
  }),

  scenario('a lock request that fails is reported, and tried again', {}, async (scene) => {
    await (await scene.workOffline()).close()
    const next = await scene.blank()
    next.interceptLock(() => next.global.Promise.reject(new Error('no locks')))
    await next.start({}, 1_000)
    next.expectSaid(/^error STORAGE_FAILED: saved performs cannot be read \(no locks\)/)
    assert.equal(next.saved, 'ab')
  }),

  scenario('a lock that is granted too late is released', {}, async (scene) => {
    await (await scene.workOffline()).close()
    const next = await scene.blank()
    const late = next.sleep(10_100)
    next.interceptLock((request) => late.then(request))
    await next.start({}, 13_000)
    next.expectSaid(/^error STORAGE_FAILED: .*has not responded/)
    assert.equal(next.saved, 'ab')
    scene.expectEmpty()
  }),

  scenario('close() does not wait for a download', {}, async (scene) => {
    await (await scene.workOffline()).close()
    const next = await scene.blank()
    const late = next.sleep(2_000)
    next.global.download = () => late
    await next.start()
    let isClosed = false
    await next.run(() => next.node.close().then(() => (isClosed = true)))
    assert.ok(isClosed)
  }),

  scenario(
    'offline: nothing is sent until a failed log is deleted',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.open()
      await tab.add('a', {}, 3_000)
      tab.node.on('error', () => scene.delayStorage(1_000))
      tab.page.faults.quota = 1
      await tab.add('b', {}, 100)
      await tab.add('c')
      tab.expectSaid(WITHOUT_LOG)
      // `b` has left before its write failed.
      assert.equal(tab.saved, 'ab')
      await scene.pass(1_000)
      assert.equal(tab.saved, 'abc')
    },
  ),

  scenario(
    'offline: a page whose log has failed keeps its work when it resumes',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline()
      tab.page.faults.quota = 1
      await tab.add('c')
      tab.expectSaid(WITHOUT_LOG)
      scene.local.isFull = true
      await tab.freeze()
      await tab.resume()
      await tab.connect()
      assert.equal(tab.saved, 'abc')
    },
  ),

  scenario(
    'offline: an empty log that cannot be deleted is reported',
    KINDS.offline,
    async (scene) => {
      const tab = await scene.workOffline('')
      await (await scene.open()).close()
      tab.breakLogs('readwrite')
      await tab.connect()
      tab.expectSaid(/^error STORAGE_FAILED: saved performs cannot be read or updated/)
    },
  ),
]
