// Tests of rooms in real browsers: whoever comes and goes, and whatever happens to the judge and the relay, nothing that was
// acknowledged is lost or done twice. `CONFLUX_ROUNDS=20` runs the long version.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { storedText, untilStored } from './databases.mjs'
import { acknowledged, check, crash, openPage, openSite, openTab, state } from './support.mjs'

const { site, browser } = await openSite()

const ROUNDS = Number(process.env.CONFLUX_ROUNDS ?? 2)

/** Random numbers from 0 to 1, the same ones in every run. */
const random = (() => {
  let seed = 11
  return () => {
    seed = (Math.imul(seed, 1103515245) + 12345) >>> 0
    return seed / 2 ** 32
  }
})()
const anyOf = (list) => list[Math.floor(random() * list.length)]

/** All rooms of a relay share the database of their logs. */
const roomDatabases = async (page) =>
  (await page.evaluate('indexedDB.databases()')).filter(({ name }) => !name.startsWith('conflux:queue:'))

describe('rooms', () => {
  let tabs = 0
  const open = (context, name) => openTab(context, site.origin, name, `tab-${++tabs}`, { channel: 'websocket' })
  const progress = async (page, more) => {
    const { length } = await acknowledged(page)
    await page.waitForFunction(([n]) => tab.acknowledged.length >= n, [length + more], { timeout: 30_000, polling: 20 })
  }
  const roleOf = async (page) => (await page.evaluate('tab.status()')).role

  const untilCached = (page, wanted) => untilStored(page, 'conflux:room:', (text) => text.includes(wanted))

  it('a page that is left at once keeps what it has just performed', async () => {
    const context = await browser.newContext()
    const page = await open(context, 'left')
    // Of all pages of the room one writes. Once this one does, it needs no time for that.
    await page.evaluate('tab.burst(1)')
    await untilCached(page, `tab-${tabs}-burst-0`)
    await page.evaluate('tab.burst(2)')
    await page.goto('about:blank')
    await context.routeWebSocket(/./, (socket) => socket.close())
    const later = await open(context, 'left')
    await later.waitForFunction('tab.state().length === 3', null, { polling: 50 })
    await context.close()
  })

  it('a page shows the last state before it is connected, and goes on when it is', async () => {
    const context = await browser.newContext()
    const first = await open(context, 'copy')
    const second = await open(context, 'copy')
    await first.evaluate('tab.burst(3)')
    await first.close()
    // The second page writes now, as no other one does.
    await second.evaluate('tab.burst(3)')
    const known = await state(second)
    assert.equal(known.length, 6)
    await untilCached(second, `tab-${tabs}-burst-2`)
    await second.close()
    let isCut = true
    await context.routeWebSocket(/./, (socket) => (isCut ? socket.close() : socket.connectToServer()))
    const later = await open(context, 'copy')
    await later.waitForFunction('tab.state().length === 6', null, { polling: 50 })
    assert.deepEqual(await state(later), known)
    assert.equal((await later.evaluate('tab.status()')).phase, 'forming')
    await later.evaluate('void (tab.later = tab.first())')
    isCut = false
    await later.evaluate('tab.later')
    assert.equal((await state(later)).length, 7)
    // When the user logs out, nothing stays in the browser.
    await later.evaluate('tab.node.destroy()')
    assert.deepEqual(await roomDatabases(later), [])
    assert.equal(await storedText(later, 'conflux:'), '')
    await context.close()
  })

  it('a page without a connection shows the last state however long the browser takes to read it', async () => {
    const context = await browser.newContext()
    const first = await open(context, 'slow')
    await first.evaluate('tab.burst(3)')
    await untilCached(first, `tab-${tabs}-burst-2`)
    await first.close()
    const other = await openPage(context, `${site.origin}/blank.html`)
    await other.evaluate(async () => {
      const { name } = (await indexedDB.databases()).find(({ name }) => name.startsWith('conflux:'))
      const database = await new Promise((resolve) => Object.assign(indexedDB.open(name), { onsuccess: ({ target }) => resolve(target.result) }))
      const store = database.transaction('records', 'readwrite').objectStore('records')
      const hold = () => globalThis.released || Object.assign(store.count(), { onsuccess: hold })
      hold()
    })
    await context.routeWebSocket(/./, (socket) => socket.close())
    const later = await open(context, 'slow')
    // Longer than a connected page would wait.
    await later.waitForTimeout(1500)
    assert.deepEqual(await state(later), [])
    await other.evaluate('void (released = true)')
    await later.waitForFunction('tab.state().length === 3', null, { polling: 50 })
    await context.close()
  })

  it('a user who logs out does so in all tabs: they show nothing of the room any more, and bring no copy of it back', async () => {
    const context = await browser.newContext()
    const [first, second] = [await open(context, 'logout'), await open(context, 'logout')]
    await first.evaluate('tab.burst(3)')
    await second.evaluate('tab.node.read()')
    // The second tab looks into the copy only when it may write it.
    await first.evaluate('tab.node.destroy()')
    await second.waitForFunction("tab.errors.includes('DESTROYED')", null, { polling: 50 })
    assert.deepEqual(await second.evaluate('tab.state()'), [])
    await assert.rejects(second.evaluate("tab.node.perform('append', ['x'])"), /the copy of this room was deleted/)
    assert.deepEqual(await roomDatabases(second), [])
    await context.close()
  })

  for (const devices of [2, 5]) {
    it(`${devices} devices: pages come and go, the judge crashes ${ROUNDS} times, the relay is killed ${ROUNDS / 2} times`, async () => {
      const name = `room-${devices}`
      const contexts = await Promise.all(Array.from({ length: devices }, () => browser.newContext()))
      const known = []
      let pages = []
      const join = async () => {
        const page = await open(anyOf(contexts), name)
        await page.evaluate('tab.run(100)')
        pages.push(page)
      }
      const leave = async (page, how) => {
        pages = pages.filter((other) => other !== page)
        known.push(...(await acknowledged(page)))
        assert.deepEqual(await page.evaluate('tab.failed'), [])
        await how(page)
      }
      await Promise.all(contexts.map(join))
      for (let round = 1; round <= ROUNDS; round++) {
        await Promise.all(pages.map((page) => progress(page, 1 + Math.floor(random() * 30))))
        const roles = await Promise.all(pages.map(roleOf))
        const judge = pages[roles.indexOf('judge')]
        if (judge) await leave(judge, crash)
        await join()
        if (round % 2 === 0) await site.restart('SIGKILL')
        if (random() < 0.5) await join()
        if (pages.length > devices) await leave(anyOf(pages), (page) => page.close())
      }
      await Promise.all(pages.map((page) => progress(page, 5)))
      await Promise.all(pages.map((page) => page.evaluate('tab.stop()')))
      for (const page of pages) {
        known.push(...(await acknowledged(page)))
        assert.deepEqual(await page.evaluate('tab.failed'), [])
      }
      const later = await open(contexts[0], name)
      await check([...pages, later], known)
      // The actions of one page are there in the order in which it performed them.
      const order = new Map()
      for (const value of await state(later)) {
        const [, tab, count] = /^(.*)-load-(\d+)$/.exec(value)
        assert.ok(Number(count) > (order.get(tab) ?? -1), value)
        order.set(tab, Number(count))
      }
      await Promise.all(contexts.map((context) => context.close()))
    })
  }
})
