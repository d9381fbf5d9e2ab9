// Stored work of rooms that are not open: `conflux-wasm/background`, and a store's own logout.
import assert from 'node:assert/strict'
import { tokenOf } from '../saving/relay.mjs'
import { scenario } from './scene.mjs'
import { RELAY_URL as url } from './tab.mjs'
import { logIn } from './users.mjs'

const USERS = { users: 'logout' }
const OFFLINE = { ...USERS, offline: true }

/** What `listUnsent` finds, such as `list:2`. */
const unsent = async (scene, owner) => {
  const tab = await scene.blank()
  const { background, conflux } = tab.global
  const rooms = await tab.evaluate(() => background.listUnsent(conflux, { url, ...owner }))
  await tab.closeNodes()
  await scene.pass()
  tab.expectReleased()
  return rooms.map(({ room, pending }) => `${room}:${pending}`).join(' ')
}

const sendUnsent = (tab, owner) => {
  const { background, conflux } = tab.global
  const open = () => tab.create()
  return tab.evaluate(() => background.sendUnsent(conflux, { url, open, ...owner }))
}

const leaveDocument = (tab) =>
  tab.evaluate(() => tab.global.background.closeInBackground(tab.node, { timeout: 0 }))

/** A page without a connection adds words to a room, and closes. */
const store = async (scene, words, offline, channel) => {
  const tab = await scene.openOffline({ offline, channel })
  for (const word of words) await tab.add(word)
  await tab.close()
}

/** What a store does when it logs out of a room that is not open (device-record.js). */
const leaveRoom = (tab) => {
  const platform = tab.global.conflux[Symbol.for('conflux.platform')]
  tab.global.localStorage.removeItem('conflux:users')
  const login = { id: '', users: { [url]: 'ann' } }
  return tab.evaluate(() => platform.leaveRoom({ url, room: 'list' }, login))
}

export default [
  ...[true, 'ann'].map((offline) =>
    scenario(`offline: ${offline}: a document that was left is sent`, USERS, async (scene) => {
      const tab = await scene.workOffline('b', { offline })
      tab.perform('add', 'c')
      await leaveDocument(tab)
      await tab.connect(1_000)
      assert.deepEqual([(await scene.remote()).authors, tab.rejected], ['ann:a ann:b ann:c', []])
      assert.equal(await unsent(scene, { user: 'ann' }), '')
    }),
  ),

  scenario('a document that was left without a log is reported', {}, async (scene) => {
    const tab = await scene.workOffline()
    await leaveDocument(tab)
    tab.expectSaid(/^refused add\(b\) v1 NOT_SENT no/)
  }),

  scenario("a background node does not report another page's work", {}, async (scene) => {
    await (await scene.workOffline()).close()
    await leaveDocument(await scene.openOffline())
    assert.equal((await scene.open()).saved, 'ab')
  }),

  scenario('a document that was left is not sent under another sub', OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    await leaveDocument(tab)
    scene.user = 'bob'
    await tab.connect(6_000)
    assert.equal((await scene.remote()).saved, 'a')
    assert.equal(await unsent(scene, { user: 'ann' }), 'list:1')
  }),

  scenario('a document that is left after a logout is not sent', USERS, async (scene) => {
    const tab = await scene.workOffline('b', { offline: 'ann' })
    await logIn(scene, 'ann')
    await tab.add('c')
    await leaveDocument(tab)
    await tab.connect(6_000)
    assert.equal((await scene.remote()).saved, 'a')
  }),

  scenario('a new node waits for the one in the background', {}, async (scene) => {
    const tab = await scene.workOffline()
    await tab.run(() => void tab.global.background.closeInBackground(tab.node))
    await tab.start({}, 0)
    await tab.add('c')
    await tab.connect(2_000)
    assert.equal(tab.saved, 'abc')
  }),

  scenario("listUnsent() counts one user's work at one relay", USERS, async (scene) => {
    await store(scene, 'ab', 'ann', { room: 'one' })
    await store(scene, 'c', 'ann', { room: 'two' })
    await store(scene, '', 'ann', { room: 'empty' })
    await store(scene, 'd', 'bob', { room: 'one' })
    await store(scene, 'e', 'ann', { room: 'far', url: 'ws://other.example/ws' })
    await store(scene, 'f', false, { room: 'one' })
    assert.equal(await unsent(scene, { user: 'ann' }), 'one:2 two:1')
  }),

  scenario('listUnsent() tells rooms and users with colons apart', USERS, async (scene) => {
    await store(scene, 'a', 'ann', { room: 'doc:team' })
    await store(scene, 'bc', 'team:bob', { room: 'doc' })
    assert.equal(await unsent(scene, { user: 'ann' }), 'doc:team:1')
    assert.equal(await unsent(scene, { user: 'team:ann' }), '')
    assert.equal(await unsent(scene, { user: 'team:bob' }), 'doc:2')
    assert.equal(await unsent(scene, { user: 'bob' }), '')
  }),

  scenario('listUnsent() finds the work of a page without a database', USERS, async (scene) => {
    const tab = await scene.blank()
    tab.global.download = () => new tab.global.Promise(() => {})
    await tab.start({ offline: 'ann' }, 0)
    tab.perform('add', 'a')
    await tab.close()
    assert.equal(await unsent(scene, { user: 'ann' }), 'list:1')
    assert.equal((await scene.openOffline({ offline: 'ann' })).shown, 'a')
  }),

  scenario("sendUnsent() sends only its user's work", OFFLINE, async (scene) => {
    await (await scene.workOffline()).close()
    await logIn(scene, 'bob')
    assert.equal(await unsent(scene, { user: 'bob' }), '')
    await logIn(scene, 'ann')
    assert.deepEqual(await sendUnsent(await scene.blank(), { user: 'ann' }), [])
    assert.equal((await scene.remote()).authors, 'ann:a ann:b')
  }),

  scenario('sendUnsent() skips a room until its node has closed', OFFLINE, async (scene) => {
    const tab = await scene.workOffline()
    assert.deepEqual(await sendUnsent(tab, {}), [{ room: 'list', pending: 1 }])
    await tab.closeNodes()
    await tab.connect()
    assert.deepEqual(await sendUnsent(tab, {}), [])
  }),

  ...Object.entries({ 'without tokens': '', 'with an id': 'guest-1' }).map(([kind, id]) =>
    scenario(`the work of a guest ${kind} is adopted only on request`, OFFLINE, async (scene) => {
      const channel = { token: id ? tokenOf(id) : undefined }
      await store(scene, 'ab', true, channel)
      await store(scene, 'c', true, { ...channel, room: 'other' })
      await store(scene, 'x', true, { token: tokenOf('bob') })
      const tab = await scene.open()
      const counts = () => [tab.status.unsentByOthers, tab.status.unsentElsewhere]
      assert.deepEqual([tab.shown, ...counts()], ['', 3, 0])
      const from = id ? (user) => user.startsWith('guest-') : ''
      await tab.evaluate(() => tab.global.background.adoptUnsent(tab.node, from))
      await scene.pass(1_000)
      assert.deepEqual([tab.authors, ...counts()], ['ann:a ann:b', 1, 1])
    }),
  ),

  scenario('adoptUnsent() does not revive expired work', OFFLINE, async (scene) => {
    await store(scene, 'a', false, { token: tokenOf('guest') })
    await scene.pass(120_000)
    const tab = await scene.open()
    await tab.evaluate(() => tab.global.background.adoptUnsent(tab.node, 'guest'))
    await scene.pass(1_000)
    tab.expectSaid(/^refused add\(a\) v1 NOT_SENT no$/)
    assert.deepEqual([tab.saved, tab.handedBack], ['', 'a'])
  }),

  scenario('adoptUnsent() takes the work of an open guest page', OFFLINE, async (scene) => {
    scene.user = 'guest'
    const tab = await scene.workOffline()
    scene.user = 'ann'
    tab.page.isOffline = false
    await tab.evaluate(() => tab.global.background.adoptUnsent(tab.node, 'guest'))
    await tab.settle()
    assert.equal(tab.authors, 'guest:a ann:b')
  }),

  scenario("a page counts its user's work in rooms that are not open", OFFLINE, async (scene) => {
    await (await scene.workOffline('bc')).crash()
    await store(scene, 'x', 'bob')
    const other = await scene.openOffline({ channel: { room: 'other' } })
    assert.deepEqual([other.status.pending, other.status.unsentElsewhere], [0, 2])
    await scene.open({}, 5_000)
    assert.equal(other.status.unsentElsewhere, 0)
  }),

  scenario('finished logs of rooms that nobody reopens are deleted', OFFLINE, async (scene) => {
    await (await scene.workOffline('')).close()
    assert.notDeepEqual(scene.records, [])
    await scene.openOffline({ channel: { room: 'other' } })
    scene.expectEmpty()
  }),

  scenario('logout() empties the copies of rooms that are not open', USERS, async (scene) => {
    await (await scene.workOffline('')).close()
    const tab = await scene.blank()
    await tab.logout()
    assert.equal(scene.copy.size, 0)
  }),

  scenario("a store's logout keeps a room's work from the next user", OFFLINE, async (scene) => {
    await (await scene.workOffline()).crash()
    const tab = await scene.blank()
    await leaveRoom(tab)
    assert.equal((await scene.openOffline({ offline: false })).saved, '')
    scene.user = 'bob'
    await tab.start()
    assert.equal(tab.shown, 'a')
  }),

  scenario('a logout that only localStorage tells of ends the resending', USERS, async (scene) => {
    const tab = await scene.workOffline('b', { offline: 'ann' })
    await leaveDocument(tab)
    await scene.pass(6_000)
    const other = await scene.blank()
    await other.run(() => other.global.localStorage.setItem('conflux:login', '{"id":"1"}'))
    await tab.connect(6_000)
    assert.equal((await scene.remote()).saved, 'a')
  }),

  scenario(
    'a document that is left reports work that it fails to store',
    OFFLINE,
    async (scene) => {
      const tab = await scene.workOffline('')
      scene.delayStorage(200)
      tab.page.faults.quota = 1
      tab.perform('add', 'b')
      await leaveDocument(tab)
      tab.expectSaid(/^error STORAGE_FAILED/, /^refused add\(b\) v1 OUTCOME_UNKNOWN/)
    },
  ),

  scenario('a document that is left needs no localStorage', OFFLINE, async (scene) => {
    const tab = await scene.workOffline('')
    scene.local.isFull = true
    scene.delayStorage(200)
    tab.perform('add', 'b')
    await leaveDocument(tab)
    await tab.connect(1_000)
    assert.deepEqual([(await scene.remote()).saved, tab.rejected], ['ab', []])
  }),

  scenario("logout() names each relay's user in its logs", OFFLINE, async (scene) => {
    const channel = { url: 'ws://other.example/ws' }
    await store(scene, 'a', true)
    await store(scene, 'b', true, channel)
    const users = { [url]: 'ann', [channel.url]: 'bob' }
    scene.local.items.set('conflux:users', JSON.stringify({ id: '', users }))
    await logIn(scene, undefined)
    scene.local.clear()
    assert.equal(await unsent(scene, { user: 'ann' }), 'list:1')
    assert.equal(await unsent(scene, { user: 'ann', ...channel }), '')
  }),

  scenario('a logout closes the node that resends', USERS, async (scene) => {
    const tab = await scene.workOffline('b', { offline: 'ann' })
    await leaveDocument(tab)
    assert.equal(tab.jobs.size, 1)
    const event = { key: 'conflux:login', newValue: '{"id":"1"}' }
    await scene.pass(6_000)
    await tab.run(() => tab.page.dispatch('window', 'storage', event), 0)
    await scene.pass()
    assert.equal(tab.jobs.size, 0)
  }),

  scenario('logout() keeps no database open', OFFLINE, async (scene) => {
    await (await scene.workOffline()).close()
    const tab = await scene.blank()
    await tab.logout()
    await scene.pass()
    tab.expectReleased()
  }),

  scenario(
    "a document that was left does not adopt the next sub's work",
    OFFLINE,
    async (scene) => {
      const tab = await scene.workOffline()
      await leaveDocument(tab)
      scene.user = 'bob'
      await (await scene.open({ offline: false })).close()
      await tab.connect(6_000)
      assert.equal(await unsent(scene, { user: 'ann' }), 'list:1')
    },
  ),
]
