// A page with an offline queue goes away while IndexedDB is still busy with earlier writes.
/* global background, conflux, node, start, url */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { eventually, openPage, openSite, unlocked } from './support.mjs'

const { site, browser } = await openSite()

/** Defines `start()` in a page, which creates `node`. */
const prepare = (page, room) =>
  page.evaluate(async (room) => {
    globalThis.conflux = (await import('/conflux-wasm/browser.js')).default
    globalThis.background = await import('/conflux-wasm/background.js')
    globalThis.url = `ws://${location.host}/ws`
    const reduce = (state = [], word) => (word ? [...state, word] : state)
    globalThis.start = () =>
      (globalThis.node = conflux({
        channel: { name: 'websocket', url, room },
        offline: 'ann',
        methods: { append: (word) => word },
        reduce,
      }))
  }, room)

const open = async (context, room) => {
  const page = await openPage(context, `${site.origin}/blank.html`)
  await prepare(page, room)
  return page
}

/**
 * Keeps a transaction open on the queue's database, so that no other one starts. Returns a function
 * that ends it.
 */
const stallDisk = async (page) => {
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        indexedDB.open(`conflux:queue:${JSON.stringify([url])}`).onsuccess = ({
          target: { result: database },
        }) => {
          const store = database.transaction('records', 'readwrite').objectStore('records')
          const hold = () => {
            resolve()
            if (globalThis.isStalled) store.get(0).onsuccess = hold
            else database.close()
          }
          globalThis.isStalled = true
          store.get(0).onsuccess = hold
        }
      }),
  )
  return () => page.evaluate('isStalled = false')
}

const hasTail = () => Object.keys(localStorage).some((key) => key.startsWith('conflux:journal:'))

const openTwo = async (t, room) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  return [await open(context, room), await open(context, room)]
}

/** Commits 'first', runs `script` on a stalled disk, and leaves. Returns a page without a node. */
const leaveWhileStalled = async (t, room, script, leave = (page) => page.reload()) => {
  const [other, page] = await openTwo(t, room)
  await page.evaluate("start().perform('append', ['first'])")
  const resume = await stallDisk(other)
  await page.evaluate(
    `(async () => { const append = (word, options) => void node.perform('append', [word], options).catch(() => {}); ${script} })()`,
  )
  await leave(page)
  await unlocked(other, 'conflux:queue:')
  await resume()
  // Another process sees changes to localStorage a moment later.
  await eventually(other, hasTail)
  return other
}

const reopen = (page) =>
  page.evaluate(async () => {
    const refused = []
    start().on('rejected', ({ args }) => refused.push(args))
    await node.ready
    await node.settled()
    const state = node.getState()
    await node.close()
    return [state, refused]
  })

const SCRIPTS = {
  'equal clicks': ["for (const word of 'ää😀') await append(word)", ['ä', 'ä', '😀']],
  'offline typing': [
    "node.simulate({ isolated: true }); for (const text of 'abc') await append(text, { latest: 1 }); append('d')",
    ['c', 'd'],
  ],
  'a perform on pagehide': [
    "await append('a'); addEventListener('pagehide', () => append('b'))",
    ['a', 'b'],
  ],
  'a perform before close()': ["await append('a'); await node.close()", ['a']],
}
for (const [name, [script, words]] of Object.entries(SCRIPTS)) {
  it(`the next page sends ${name}, once`, async (t) => {
    const page = await leaveWhileStalled(t, name.replace(/\W/g, '-'), script)
    for (let visit = 0; visit < 2; visit++)
      assert.deepEqual(await reopen(page), [['first', ...words], []])
    assert.equal(await page.evaluate(hasTail), false)
  })
}

it('a tail that comes back after it was used is ignored', async (t) => {
  const page = await leaveWhileStalled(t, 'stale', "node.simulate({ isolated: true }); append('a')")
  await page.evaluate('void (globalThis.saved = { ...localStorage })')
  assert.deepEqual(await reopen(page), [['first', 'a'], []])
  // A power failure can undo the last changes to localStorage.
  await page.evaluate('void Object.assign(localStorage, saved)')
  assert.deepEqual(await reopen(page), [['first', 'a'], []])
})

it('listUnsent() counts the performs of a tail, and destroy() deletes it', async (t) => {
  const page = await leaveWhileStalled(
    t,
    'listed',
    "node.simulate({ isolated: true }); append('a')",
    (page) => page.evaluate('void setTimeout(() => (location.search = "left"))'),
  )
  assert.deepEqual(
    await page.evaluate(() => background.listUnsent(conflux, { url, user: 'ann' })),
    [{ room: 'listed', pending: 1 }],
  )
  await page.evaluate('start().destroy()')
  assert.equal(await page.evaluate(hasTail), false)
})

it("the next page sends a perform of a new queue's first write", async (t) => {
  const [, page] = await openTwo(t, 'new')
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        const { add } = IDBObjectStore.prototype
        // The transaction with the perform never ends.
        IDBObjectStore.prototype.add = function (value, key) {
          if (ArrayBuffer.isView(value) && new TextDecoder().decode(value).includes('early')) {
            const hold = () => (this.get(0).onsuccess = hold)
            hold()
            this.transaction.commit = resolve
          }
          return add.call(this, value, key)
        }
        start().perform('append', ['early'], () => {})
      }),
  )
  await page.reload()
  await prepare(page, 'new')
  await unlocked(page, 'conflux:queue:')
  assert.deepEqual(await reopen(page), [['early'], []])
})

it('destroy() leaves nothing of a perform in the same click', async (t) => {
  const [, page] = await openTwo(t, 'destroyed')
  await page.evaluate("start().perform('append', ['first'])")
  const left = await page.evaluate(async () => {
    node.perform('append', ['private'], () => {})
    await null
    node.perform('append', ['private'], () => {})
    const destroyed = node.destroy()
    await null
    dispatchEvent(new Event('pagehide'))
    const keys = Object.keys(localStorage)
    await destroyed
    const done = (request) =>
      new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    const database = await done(indexedDB.open(`conflux:queue:${JSON.stringify([url])}`))
    return [keys, await done(database.transaction('records').objectStore('records').count())]
  })
  assert.deepEqual(left, [[], 0])
})
