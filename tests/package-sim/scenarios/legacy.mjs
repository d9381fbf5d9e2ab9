// What release 65ffa68 has left in localStorage. tests/released has a real outbox.
import assert from 'node:assert/strict'
import { KINDS, scenario } from './scene.mjs'
import { RELAY_URL } from './tab.mjs'

const OUTBOX = `conflux:outbox:${JSON.stringify([null, null, RELAY_URL, 'list'])}`

/** Stores a record with one perform, as a page of that release does. Returns its key. */
const store = async (scene, word, { age = 0, timeout = 60_000, latest, ...record } = {}) => {
  const tab = await scene.blank()
  const time = tab.global.Date.now() - age
  const performs = [{ name: 'add', json: `["${word}"]`, time, expires: time + timeout, latest }]
  const key = `${OUTBOX}${time}${word}`
  const text = JSON.stringify({ user: '', version: 1, performs, ...record })
  await tab.run(() => tab.global.localStorage.setItem(key, text), 5)
  await tab.close(0)
  return key
}

const countOf = ({ local }) => [...local.items.keys()].filter((it) => it.startsWith(OUTBOX)).length

/** FNV-1a. */
const hashOf = (bytes) =>
  bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5)

export default [
  scenario('the outbox is sent once, oldest first', {}, async (scene) => {
    await store(scene, 'b', { age: 1_000 })
    await store(scene, 'a', { age: 2_000 })
    await store(scene, 'c', { age: 900 })
    const [first] = [await scene.open({}, 2_000), await scene.open({}, 2_000)]
    assert.deepEqual([first.saved, countOf(scene), scene.locks.names().length], ['abc', 0, 1])
  }),

  scenario('the outbox waits for a connection', {}, async (scene) => {
    await store(scene, 'a')
    const tab = await scene.openOffline({}, 3_000)
    assert.equal(countOf(scene), 1)
    await tab.connect(1_000)
    assert.equal(tab.saved, 'a')
  }),

  scenario('a record that cannot be sent safely is reported', {}, async (scene) => {
    await store(scene, 'a', { age: 60_000 })
    await store(scene, 'b', { age: 3_000, isSent: true })
    await store(scene, 'c', { age: 2_000, user: null })
    await store(scene, 'd', { age: 1_000, latest: 1 })
    const tab = await scene.open({}, 0)
    await tab.add('e', { latest: 1 }, 2_000)
    tab.expectSaid(/\(a\) v1 NOT_SENT/, /\(b\) v1 OUTCOME/, /\(\) v1 NOT_SENT/, /\(d\) v1 NOT_SENT/)
    assert.deepEqual([tab.saved, countOf(scene)], ['e', 0])
  }),

  scenario('a record that another page has claimed is not sent again', {}, async (scene) => {
    const key = await store(scene, 'a', { age: 1_000, timeout: 10_000 })
    const text = scene.local.items.get(key)
    await (await scene.open({}, 1_000)).close()
    scene.local.items.set(key, text)
    const tab = await scene.open({}, 2_000)
    tab.expectSaid()
    await scene.pass(15_000)
    tab.expectSaid(/^refused add\(a\) v1 OUTCOME_UNKNOWN/)
    assert.deepEqual([tab.saved, countOf(scene)], ['a', 0])
  }),

  scenario("another user's or a newer version's record stays", {}, async (scene) => {
    await store(scene, 'a', { user: 'bob' })
    await store(scene, 'b', { version: 3 })
    await store(scene, 'c')
    await store(scene, 'd', { performs: [] })
    const migratePerform = (name) => [name, ['migrated']]
    const tab = await scene.open({ version: 2, migrate: (state) => state, migratePerform }, 2_000)
    assert.deepEqual([tab.saved, countOf(scene)], ['migrated', 3])
    await tab.evaluate(() => tab.node.destroy())
    await scene.pass()
    assert.equal(countOf(scene), 1)
  }),

  scenario('a backup continues a log', KINDS.offline, async (scene) => {
    await (await scene.workOffline('bc')).crash()
    const [database] = scene.storage.existing().filter(({ name }) => name.includes(':queue:'))
    const store = database.stores.get('records')
    const keys = [...store.keys()].filter(([, number]) => number > 0)
    const records = keys.map((key) => Buffer.from(store.get(key)))
    const backup = records.map((bytes, at) => ({
      hash: hashOf(Buffer.concat(records.slice(0, at + 1))),
      text: bytes.toString('latin1'),
    }))
    store.delete(keys.at(-1))
    const key = `conflux:backup:${JSON.stringify(database.name)}${keys[0][0]}`
    scene.local.items.set(key, JSON.stringify(backup))
    assert.equal((await scene.open()).saved, 'abc')
    assert.equal(scene.local.items.has(key), false)
  }),

  ...['bc', ''].map((words) =>
    scenario(
      `a backup is deleted when its log of ${words.length} performs is taken`,
      KINDS.offline,
      async (scene) => {
        await (await scene.workOffline(words)).crash()
        const [{ name }] = scene.storage.existing().filter(({ name }) => name.includes(':queue:'))
        const key = `conflux:backup:${JSON.stringify(name)}${scene.records[0][0]}`
        scene.local.items.set(key, '[]')
        await scene.openOffline()
        assert.equal(scene.local.items.has(key), false)
      },
    ),
  ),
]
