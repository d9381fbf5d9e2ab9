// Tests of elastic clusters in a real browser: however tabs die, nothing that was acknowledged is lost.
import assert from 'node:assert/strict'
import { after, before, beforeEach, afterEach, describe, it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { readDatabases } from './databases.mjs'
import { progress, shuffled } from './load.mjs'
import {
  ROUNDS,
  acknowledged,
  check,
  crash,
  engine,
  launchHiding,
  leader,
  leftOut,
  openPage,
  openSite,
  openTab,
  silence,
  state,
} from './support.mjs'

const { site, browser } = await openSite()

let context
let clusters = 0
let name

beforeEach(() => {
  name = `cluster-${++clusters}`
})

/** Gives each test of a `describe` block a browser profile of its own. */
const ownContext = () => {
  beforeEach(async () => {
    context = await browser.newContext()
  })
  afterEach(() => context.close())
}

let tabs = 0
const open = (more) => openTab(context, site.origin, name, `tab-${++tabs}`, more)
const openMany = (n) => Promise.all(Array.from({ length: n }, () => open()))

/** Waits until a tab's status meets a condition. */
const until = (page, condition, arg) =>
  page.waitForFunction(`(${condition})(tab.status(), ${JSON.stringify(arg)})`, null, { timeout: 30_000, polling: 50 })

/**
 * Waits until all tabs are members, three of them voters. They join one at a time, and each change is
 * a write to storage, so the time limit is for one change and not for all.
 */
const joined = async (pages) => {
  const seen = new Set()
  for (let deadline; ; await sleep(100)) {
    const statuses = await Promise.all(pages.map((page) => page.evaluate('tab.status()')))
    const sizes = statuses.map(({ members, learners }) => `${members.length}/${learners.length}`)
    if (sizes.every((size) => size === `${pages.length}/${pages.length - 3}`)) return
    if (sizes.some((size) => !seen.has(size))) deadline = Date.now() + 30_000
    for (const size of sizes) seen.add(size)
    assert.ok(Date.now() < deadline, `the members have not changed for 30 s: ${JSON.stringify(statuses)}`)
  }
}

/** How many nodes of the cluster have a log in the browser's storage. */
const copies = async (page) => (await readDatabases(page, `conflux:${name}:`, 'log')).length

describe('a cluster of tabs', () => {
  ownContext()

  it('works with one tab, and takes in others as they come', async () => {
    const first = await open()
    await first.evaluate('tab.first()')
    const others = await openMany(3)
    await Promise.all(others.map((page) => page.evaluate('tab.first()')))
    await joined([first, ...others])
    const states = await Promise.all([first, ...others].map(async (page) => {
      await page.evaluate('tab.node.read()')
      return state(page)
    }))
    for (const other of states) assert.deepEqual(other, states[0])
    assert.equal(states[0].length, 4)
  })

  it('a reload keeps everything', async () => {
    const page = await open()
    await page.evaluate('tab.burst(20)')
    const before = await state(page)
    const { id } = await page.evaluate('tab.status()')
    await page.reload()
    await page.waitForFunction('window.tab !== undefined')
    await page.evaluate('tab.node.read()')
    assert.deepEqual(await state(page), before)
    assert.equal((await page.evaluate('tab.status()')).id, id, 'it is the same node')
  })

  it('a page that leaves while it replaces its log with a snapshot loses nothing', async () => {
    // A frame can be unloaded at an exact moment.
    const page = await openPage(context, `${site.origin}/blank.html`)
    const count = await page.evaluate(async (address) => {
      const frame = Object.assign(document.createElement('iframe'), { src: address })
      document.body.append(frame)
      while (!frame.contentWindow.tab) await new Promise((resolve) => setTimeout(resolve, 20))
      const { tab, IDBObjectStore } = frame.contentWindow
      await tab.burst(3)
      let acknowledged = 3
      await new Promise(async (resolve) => {
        const { clear } = IDBObjectStore.prototype
        IDBObjectStore.prototype.clear = function () {
          queueMicrotask(() => resolve(frame.remove()))
          return clear.call(this)
        }
        for (; ; acknowledged++) await tab.node.perform('append', ['-'.repeat(100_000)])
      })
      return acknowledged
    }, `/page.html?name=${name}&id=frame&count`)
    const next = await open({ count: '' })
    await next.waitForFunction(`tab.state() >= ${count}`, null, { timeout: 30_000, polling: 50 })
  })

  it('keeps what a page performs while it is left', async () => {
    const page = await open()
    for (const event of ['pagehide', ...Array(8).fill('visibilitychange')]) {
      await page.evaluate('tab.first()')
      // The window hears the document's events, too.
      await page.evaluate((name) => addEventListener(name, () => void tab.node.perform('append', [name])), event)
      await page.reload()
      await page.waitForFunction('window.tab !== undefined', null, { polling: 50 })
      // In WebKit no IndexedDB write starts during unload, so the next page sends the copy in localStorage.
      if (engine === 'webkit') await page.evaluate('tab.node.settled()')
      await page.evaluate('tab.node.read()')
      assert.equal((await state(page)).at(-1), event)
    }
  })

  it('the last open tab has everything that was acknowledged', async () => {
    const pages = await openMany(3)
    await Promise.all(pages.map((page) => page.evaluate('tab.burst(30)')))
    const values = (await Promise.all(pages.map(acknowledged))).flat()
    await pages[0].close()
    await crash(pages[1])
    await pages[2].evaluate('tab.first()')
    await until(pages[2], '(s) => s.members.length === 1')
    await check([pages[2]], [...values])
  })

  it('has three copies of the log in storage, and loses nothing while three of ten tabs die', async (t) => {
    const seconds = ROUNDS > 1 ? 60 : 2
    const pages = await openMany(10)
    await joined(pages)
    // Learners delete their copy in a later write.
    while ((await copies(pages[0])) > 3);
    await Promise.all(pages.map((page) => page.evaluate('tab.run(100)')))
    const values = []
    const times = []
    const remember = async (page) => {
      values.push(...(await acknowledged(page)))
      times.push(...(await page.evaluate('tab.times')))
    }
    for (let killed = 0; killed < 3; killed++) {
      await pages[0].evaluate((pause) => new Promise((done) => setTimeout(done, pause)), (seconds * 1000) / 4)
      if (killed === 0) assert.equal(await copies(pages[0]), 3)
      const victim = await leader(pages)
      await remember(victim)
      pages.splice(pages.indexOf(victim), 1)
      await crash(victim)
      await Promise.all(pages.map(async (page) => progress(page, (await acknowledged(page)).length + 10)))
    }
    await Promise.all(pages.map((page) => page.evaluate('tab.stop()')))
    for (const page of pages) await remember(page)
    for (const page of pages) assert.deepEqual(await page.evaluate('tab.failed'), [])
    await check(pages, values)
    times.sort((a, b) => a - b)
    const quantile = (share) => times[Math.floor(times.length * share)].toFixed(1)
    t.diagnostic(`${values.length} performs in ${seconds} s and more, p50 ${quantile(0.5)} ms, p99 ${quantile(0.99)} ms`)
  })

  it('sends at most one message a second when idle, and performs at once afterwards', async () => {
    const pages = await openMany(3)
    await Promise.all(pages.map((page) => page.evaluate('tab.first()')))
    for (const page of pages) await until(page, '(s) => s.members.length === 3 && s.learners.length === 0')
    // The tabs are idle once they have compared their states, five seconds after the last action.
    await pages[0].evaluate(() => new Promise((done) => {
      let last, since
      const look = setInterval(() => {
        const { lastIndex } = tab.status()
        if (lastIndex !== last) [last, since] = [lastIndex, performance.now()]
        if (performance.now() > since + 6000) done(clearInterval(look))
      }, 200)
    }))
    const sent = await silence(pages)
    const before = await sent()
    const term = await pages[0].evaluate('tab.status().term')
    await pages[0].evaluate('new Promise((done) => setTimeout(done, 12000))')
    const words = (await sent()) - before
    assert.ok(words > 0 && words <= 12, `${words} messages in 12 seconds`)
    await Promise.all(pages.map((page) => page.evaluate('tab.burst(1)')))
    assert.equal(await pages[0].evaluate('tab.status().term'), term, 'nobody missed the leader')
  })
})

/** Makes a page abort its next `aborts` writes to a log. */
const ABORT_WRITES = `{
  const { add } = IDBObjectStore.prototype
  const doomed = new WeakSet()
  IDBObjectStore.prototype.add = function (...args) {
    if (!doomed.has(this.transaction) && globalThis.aborts-- > 0) {
      doomed.add(this.transaction)
      this.transaction.commit = () => {}
      queueMicrotask(() => this.transaction.abort())
    }
    return add.apply(this, args)
  }
}`

describe('storage', () => {
  ownContext()

  it('that fails for a while does not stop the node: it says so, and goes on when storage works again', async () => {
    const page = await open()
    await page.evaluate('tab.burst(10)')
    // Abort each write's transaction, as the browser does when storage is full.
    await page.evaluate(`${ABORT_WRITES}
      aborts = Infinity
      globalThis.late = tab.node.perform('append', ['late'])
      0`)
    await page.waitForFunction("tab.errors.includes('STORAGE_FAILED')", null, { polling: 50 })
    await page.evaluate('aborts = 0')
    assert.equal(await page.evaluate('late'), 'late')
    assert.deepEqual(await page.evaluate('tab.errors'), ['STORAGE_FAILED'])
    const known = [...(await acknowledged(page)), 'late']
    await page.close()
    const later = await open()
    await check([later], known)
    assert.equal((await later.evaluate('tab.state()')).length, 11)
  })

  it('that does not answer one tab any more does not stop the others, and what hangs is not written twice', async () => {
    const [stuck, other] = await openMany(2)
    await other.evaluate('tab.burst(3)')
    await stuck.evaluate(`{
      globalThis.real = IDBDatabase.prototype.transaction
      // Transactions begin, and the page never hears of their end.
      IDBDatabase.prototype.transaction = function (...args) {
        return Object.defineProperty(real.apply(this, args), 'oncomplete', { set() {} })
      }
      void tab.node.perform('append', ['hangs']).then(() => tab.acknowledged.push('hangs'))
    }`)
    await stuck.waitForFunction("tab.errors.includes('STORAGE_FAILED')", null, { polling: 50 })
    await other.evaluate("tab.node.perform('append', ['goes on'])")
    await stuck.evaluate('{ IDBDatabase.prototype.transaction = real }')
    await stuck.waitForFunction("tab.acknowledged.includes('hangs')", null, { polling: 50 })
    assert.deepEqual((await state(other)).slice(3).sort(), ['goes on', 'hangs'])
  })

  it('is opened again when its connection is lost, without an error', async () => {
    const page = await open()
    await page.evaluate('tab.burst(3)')
    // As in WebKit now and then, the connection is lost twice in a row, and once in the middle of a transaction.
    await page.evaluate(`{
      const { transaction } = IDBDatabase.prototype
      let lost = 2
      IDBDatabase.prototype.transaction = function (...args) {
        if (lost-- > 0) throw new DOMException('Connection is closing.', 'InvalidStateError')
        return transaction.apply(this, args)
      }
      ${ABORT_WRITES}
      aborts = 1
    }`)
    await page.evaluate("tab.node.perform('append', ['kept'])")
    await page.evaluate("tab.node.perform('append', ['kept as well'])")
    assert.deepEqual(await page.evaluate('tab.errors'), [])
    await page.close()
    const later = await open()
    await check([later], ['kept', 'kept as well'])
    assert.equal((await later.evaluate('tab.state()')).length, 5)
  })

  it('stops open tabs when it is deleted, and a new tab starts a new cluster', async () => {
    const pages = await openMany(2)
    await Promise.all(pages.map((page) => page.evaluate('tab.burst(5)')))
    if (engine === 'chromium') {
      const session = await context.newCDPSession(pages[0])
      await session.send('Storage.clearDataForOrigin', { origin: site.origin, storageTypes: 'indexeddb' })
    } else {
      // The protocols of these engines cannot clear a site's data, but a page can delete its databases.
      await pages[0].evaluate(`indexedDB.databases().then((all) => {
        for (const { name } of all) indexedDB.deleteDatabase(name)
      })`)
    }
    for (const page of pages) {
      await page.evaluate("void tab.node.perform('append', ['too late']).catch(() => {})")
      await page.waitForFunction("tab.errors.includes('STORAGE_LOST')", null, { polling: 50 })
    }
    await Promise.all(pages.map((page) => page.close()))
    const later = await open()
    await later.evaluate('tab.first()')
    assert.equal((await later.evaluate('tab.state()')).length, 1)
  })

  it('is the first application’s: an application with another kind of state does not join, and touches nothing', async () => {
    const list = await open()
    await list.evaluate('tab.burst(3)')
    const before = await state(list)
    // The same name of a cluster, and a state that is a number.
    const counter = await open({ count: '' })
    await counter.waitForFunction("tab.errors.includes('FOREIGN_CLUSTER')", null, { polling: 50 })
    await assert.rejects(
      counter.evaluate("tab.node.perform('append', ['x'])"),
      /belongs to another application: its initial state was a list, and this application's is a number/,
    )
    await list.evaluate("tab.node.perform('append', ['still mine'])")
    assert.deepEqual(await state(list), [...before, 'still mine'])
  })

  it('of a user who has logged out is not shown to the next one, nor the other way round', async () => {
    const [away, leaving] = await openMany(2)
    await leaving.evaluate('tab.burst(3)')
    await away.evaluate('tab.node.read()')
    // As a page in the back/forward cache, it hears nothing of the end.
    await away.evaluate(`{
      dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }))
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))
    }`)
    await leaving.evaluate('tab.node.destroy()')
    await leaving.close()
    const next = await open()
    await next.evaluate("tab.node.perform('append', ['private'])")
    await away.evaluate("{ dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })) }")
    await away.waitForFunction("tab.errors.includes('DESTROYED')", null, { polling: 50 })
    assert.deepEqual(await away.evaluate('tab.state()'), [])
    await assert.rejects(away.evaluate("tab.node.perform('append', ['old user'])"), /was deleted/)
    assert.deepEqual(await state(next), ['private'])
  })

  it('that pages have left which died is deleted, if it is a node’s; the registry of another cluster is none', async () => {
    await open()
    const page = await open()
    // The name of the second one is also that of a cluster `${name}:0000000b`.
    const [left, other] = ['0000000a', '0000000b'].map((node) => `conflux:${name}:${node}`)
    await page.evaluate(([left, other]) => Promise.all([[left, ['meta', 'log']], [other, ['registry']]].map(([name, stores]) => new Promise((resolve) => {
      const request = indexedDB.open(name, 1)
      request.onupgradeneeded = () => stores.forEach((store) => request.result.createObjectStore(store))
      request.onsuccess = () => resolve(request.result.close())
    }))), [left, other])
    await page.reload()
    const names = () => page.evaluate('indexedDB.databases().then((all) => all.map(({ name }) => name))')
    while ((await names()).includes(left)) await new Promise((resolve) => setTimeout(resolve, 200))
    assert.ok((await names()).includes(other))
  })

  it('says so when another page keeps storage from answering, and goes on when that page is gone', async () => {
    const blocker = await context.newPage()
    await blocker.goto(`${site.origin}/conflux-wasm/package.json`)
    // A deletion waits for this page's connection, and whoever opens the database waits for the deletion.
    await blocker.evaluate((name) => new Promise((resolve) => {
      const request = indexedDB.open(name, 1)
      // WebKit gives up the deletion when the page closes, and the database stays: so it is as Conflux makes it.
      request.onupgradeneeded = () => request.result.createObjectStore('registry')
      request.onsuccess = () => {
        globalThis.connection = request.result
        indexedDB.deleteDatabase(name)
        resolve()
      }
    }), `conflux:${name}`)
    const page = await open()
    await page.waitForFunction("tab.errors.includes('STORAGE_BLOCKED')", null, { polling: 50 })
    await blocker.close()
    await page.evaluate('tab.first()')
    assert.equal((await state(page)).length, 1)
    assert.deepEqual(await page.evaluate('tab.errors'), ['STORAGE_BLOCKED'])
  })

  it('is deleted by destroy(), which ends the cluster in all tabs', async () => {
    const pages = await openMany(2)
    await Promise.all(pages.map((page) => page.evaluate('tab.burst(5)')))
    await pages[0].evaluate(() => {
      globalThis.deletions = []
      const real = IDBFactory.prototype.deleteDatabase
      IDBFactory.prototype.deleteDatabase = function (name) {
        globalThis.deletions.push(name)
        return real.call(this, name)
      }
    })
    await pages[0].evaluate('tab.node.destroy()')
    await pages[1].waitForFunction("tab.errors.includes('DESTROYED')", null, { polling: 50 })
    assert.equal(await pages[0].evaluate('tab.status().phase'), 'closed')
    // A page that stands still before its deletion of the registry would delete the next cluster's.
    const deletions = await pages[0].evaluate('deletions')
    assert.ok(deletions.length >= 2 && !deletions.includes(`conflux:${name}`), deletions.join())
    await Promise.all(pages.map((page) => page.close()))
    const later = await open()
    await later.evaluate('tab.first()')
    const databases = await later.evaluate('indexedDB.databases()')
    const { id } = await later.evaluate('tab.status()')
    assert.deepEqual(databases.map((database) => database.name).filter((other) => other.startsWith('conflux:') && !other.endsWith(id)), [
      `conflux:${name}`,
    ])
    assert.equal((await later.evaluate('tab.state()')).length, 1)
  })

  const pauses = leftOut({ others: 'only Chromium tells of a breakpoint here' })

  /** Destroys a cluster of two tabs while the second is paused. Returns a function that resumes that tab and checks it. */
  const destroyWhilePaused = async () => {
    const pages = await openMany(2)
    await Promise.all(pages.map((page) => page.evaluate('tab.burst(5)')))
    const session = await context.newCDPSession(pages[1])
    await session.send('Debugger.enable')
    const paused = new Promise((resolve) => session.once('Debugger.paused', resolve))
    await session.send('Runtime.evaluate', { expression: 'setTimeout(() => { debugger })' })
    await paused
    await pages[0].evaluate('tab.node.destroy()')
    assert.equal(await pages[0].evaluate('tab.status().phase'), 'closed')
    return async () => {
      await session.send('Debugger.resume')
      await until(pages[1], "(status) => status.phase === 'refused'")
      assert.deepEqual(await pages[1].evaluate('[tab.errors, tab.state()]'), [['DESTROYED'], []])
      await Promise.all(pages.map((page) => page.close()))
    }
  }

  it('is hidden by a tab that was at a breakpoint during destroy(), also if no new cluster exists', pauses, async () => {
    const resume = await destroyWhilePaused()
    await resume()
  })

  it('is deleted by destroy() while another tab stands at a breakpoint, and nothing of it is left', pauses, async () => {
    const resume = await destroyWhilePaused()
    const next = await open()
    assert.deepEqual(await next.evaluate('tab.node.read().then(() => tab.state())'), [], 'the next user sees nothing')
    await resume()
    const { id } = await next.evaluate('tab.first().then(() => tab.status())')
    const names = () => next.evaluate("indexedDB.databases().then((all) => all.map(({ name }) => name).filter((name) => name.startsWith('conflux:')).sort())")
    while ((await names()).length > 2) await new Promise((resolve) => setTimeout(resolve, 200))
    assert.deepEqual(await names(), [`conflux:${name}`, `conflux:${name}:${id}`])
  })
})

describe('tabs that freeze', () => {
  let plain

  before(async () => {
    plain = await launchHiding()
    // All tests of this block share the default context, so each test closes its own pages.
    plain.open = (more) => openTab(plain.context, site.origin, name, `tab-${++tabs}`, more)
  })
  after(() => plain.close())

  const freezes = leftOut({ others: 'no protocol freezes a page of this engine' })

  /**
   * Makes the browser freeze a page. Returns a function that resumes the page. Unless `told`, Conflux does not get the
   * `freeze` event.
   */
  const freeze = async (page, told) => {
    const session = await plain.context.newCDPSession(page)
    await page.evaluate('{ window.beats = 0; setInterval(() => beats++, 50) }')
    if (!told) {
      await page.evaluate("addEventListener('freeze', (e) => e.stopImmediatePropagation(), true)")
    }
    await session.send('Page.setWebLifecycleState', { state: 'frozen' })
    return () => session.send('Page.setWebLifecycleState', { state: 'active' })
  }

  for (const told of [true, false]) {
    it(`one tab goes on when four of five freeze, ${told ? 'with' : 'without'} a freeze event`, freezes, async () => {
      name = `frozen-${told}`
      const pages = await Promise.all(Array.from({ length: 5 }, () => plain.open()))
      await joined(pages)
      await Promise.all(pages.map((page) => page.evaluate('tab.run()')))
      await Promise.all(pages.map((page) => progress(page, 20)))
      const [last, ...victims] = shuffled(pages)
      const thaws = await Promise.all(victims.map((page) => freeze(page, told)))
      const beats = () => Promise.all(victims.map((page) => page.evaluate('beats')))
      let still
      do {
        still = await beats()
        await last.waitForTimeout(200)
      } while (String(still) !== String(await beats()))
      const before = (await acknowledged(last)).length
      await progress(last, before + 50)
      assert.deepEqual(await beats(), still, 'they really stand still')
      const frozen = await Promise.all(victims.map(async (page) => (await acknowledged(page)).length))
      await Promise.all(thaws.map((thaw) => thaw()))
      // The resumed tabs follow again with the same handle, and each of their pending performs settles once.
      await Promise.all(victims.map((page, i) => progress(page, frozen[i] + 10)))
      await Promise.all(pages.map((page) => page.evaluate('tab.stop()')))
      await check(pages, (await Promise.all(pages.map(acknowledged))).flat())
      for (const page of pages) assert.deepEqual(await page.evaluate('tab.failed'), [])
      await Promise.all(pages.map((page) => page.close()))
    })
  }

  it('performs go on when the leader froze while the cluster was idle', freezes, async () => {
    name = 'quiet'
    const pages = [await plain.open(), await plain.open(), await plain.open()]
    await Promise.all(pages.map((page) => page.evaluate('tab.first()')))
    for (const page of pages) {
      await until(page, '(s) => s.members.length === 3 && s.learners.length === 0')
    }
    // The tab in front leads.
    await until(pages[2], "(s) => s.role === 'leader'")
    await silence(pages)
    const thaw = await freeze(pages[2], false)
    await pages[0].evaluate('tab.burst(3)')
    await thaw()
    await pages[2].evaluate('tab.burst(3)')
    await check(pages, (await Promise.all(pages.map(acknowledged))).flat())
    await Promise.all(pages.map((page) => page.close()))
  })

  it('a leader whose tab is hidden hands leadership over to a visible tab', async () => {
    name = 'hidden'
    const pages = []
    /** Waits until this tab, the only visible one, leads, and all tabs know the others to be hidden. */
    const leads = async (page) => {
      await page.waitForFunction('!document.hidden', null, { polling: 50 })
      await until(page, "(s) => s.phase === 'member'")
      const { id } = await page.evaluate('tab.status()')
      const others = pages.length - 1
      await Promise.all(pages.map((page) => until(page, '(s, id) => s.leaderId === id', id)))
      await until(page, '(s, [id, n]) => !s.hidden.includes(id) && s.hidden.length === n', [id, others])
    }
    if (engine === 'webkit') {
      // All tabs that WebKit's driver opens stay hidden behind the tab with which the browser starts.
      pages.push(await plain.open(), await plain.open())
      await pages[0].evaluate('tab.first()')
      const front = { newPage: () => plain.context.front() }
      pages.push(await openTab(front, site.origin, name, `tab-${++tabs}`))
      await leads(pages[2])
    } else {
      // The tab that is opened last is the one in front.
      for (let i = 0; i < 3; i++) {
        pages.push(await plain.open())
        await leads(pages[i])
      }
      for (const page of [pages[0], pages[1], pages[2], pages[0]]) {
        await page.bringToFront()
        await leads(page)
      }
    }
    await Promise.all(pages.map((page) => page.evaluate('tab.first()')))
    await Promise.all(pages.slice(0, 2).map((page) => page.close()))
    await pages[2].goto('about:blank')
  })

  const cached = leftOut({ firefox: 'it does not cache a page that has a Web Lock' })
  it('a page that comes back from the back/forward cache goes on, and did not hold up the others', cached, async () => {
    name = 'cached'
    const [leaver, other] = [await plain.open(), await plain.open()]
    await leaver.evaluate('tab.burst(10)')
    await leaver.evaluate("addEventListener('pageshow', (e) => { window.persisted = e.persisted })")
    // Chromium evicts a page from the cache whose last write is still under way when another tab needs the storage.
    for (const page of [leaver, other]) await until(page, '(s) => s.members.length === 2 && s.learners.length === 0')
    await silence([leaver, other])
    const { id } = await leaver.evaluate('tab.status()')
    await leaver.goto(`${site.origin}/page.html?name=elsewhere&id=x&size=9`)
    // The page in the cache has released its node: the other tab adopts the node and removes it.
    await until(other, '(s, id) => !s.members.includes(id) && s.members.length === 1', id)
    await other.evaluate('tab.first()')
    await leaver.goBack({ waitUntil: 'commit' })
    const why = 'performance.getEntriesByType("navigation")[0].notRestoredReasons'
    await leaver.waitForFunction(`window.persisted !== undefined || ${why}`, null, { polling: 50 })
    assert.equal(await leaver.evaluate('window.persisted'), true, await leaver.evaluate(`JSON.stringify(${why})`))
    await leaver.evaluate('tab.first()')
    await until(other, '(s) => s.members.length === 2')
    const values = [leaver, other].map(acknowledged)
    await check([leaver, other], (await Promise.all(values)).flat())
    await Promise.all([leaver.close(), other.close()])
  })
})
