// The history of tabs in IndexedDB. The oracle is the state that a node had after each action.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { Random } from '../package-sim/random.mjs'
import { counterApp, importApp, serve } from './static.mjs'
import { ROUNDS, crash, engine, eventually, openContext, openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()

/** Runs in a page. The hash depends on every action and their order. */
const startNode = async ({ version, maxBytes, ballast }) => {
  const [{ default: conflux }, { openHistory, recordHistory }] = await Promise.all([
    import('/conflux-wasm/browser.js'),
    import('/conflux-wasm/history.js'),
  ])
  const reduce = (state = { hash: 0, ...(ballast && { ballast: 'x'.repeat(ballast) }) }, action) =>
    action ? { ...state, hash: (state.hash * 31 + action.id) % 1e9 } : state
  const node = conflux({
    cluster: 'history',
    channel: { name: 'broadcast' },
    version,
    migrate: (state) => ({ ...state, migrated: true }),
    methods: { add: (action) => action },
    reduce,
  })
  recordHistory(node, { maxBytes })
  const truth = {}
  node.on('commit', ({ action, isOwn }) => isOwn && (truth[action.id] = node.getState()))
  const add = async (first, count) => {
    // The padding makes nodes take snapshots often.
    await Promise.all(
      Array.from({ length: count }, (_, i) =>
        node.perform('add', [{ id: first + i, padding: 'x'.repeat(500) }]),
      ),
    )
    return ballast ? {} : truth
  }
  Object.assign(globalThis, { node, add, open: () => openHistory(node) })
  await node.ready
}

const world = async (t, options) => {
  const context = await openContext(t, browser)
  const self = {
    id: 0,
    version: 1,
    truth: {},
    async open() {
      const page = await openPage(context, `${site.origin}/blank.html`)
      await page.evaluate(startNode, { version: self.version, ...options })
      return page
    },
    async add(page, count) {
      Object.assign(self.truth, await page.evaluate(`add(${self.id + 1}, ${count})`))
      self.id += count
    },
    /** Checks the state at the chosen entries. Returns the ids of all actions, and the gaps. */
    async check(page, choose) {
      const [entries, { gaps }] = await page.evaluate(
        'open().then((it) => Promise.all([(globalThis.past = it).entries({ limit: Infinity }), it.range()]))',
      )
      for (const { index, action } of choose(entries)) {
        const [moment, state] = await page.evaluate(
          `past.goTo(${index}).then(() => [past.moment, past.getState()])`,
        )
        const isOld = self.version > 1 && !self.truth[action.id].migrated
        if (isOld) assert.deepEqual([moment.isMigrated, state.migrated], [true, true])
        else assert.deepEqual([moment.index, state], [index, self.truth[action.id]])
      }
      return { ids: entries.map(({ action }) => action.id), gaps }
    },
  }
  return self
}
const upTo = (last, first = 1) => Array.from({ length: last - first + 1 }, (_, i) => first + i)
const some = (entries) => entries.filter((_, i) => i % 40 === 1)
/** Reading makes a tab write what it has collected. */
const written = (page) => page.evaluate('open().then(() => {})')

for (let seed = 1; seed <= 2 * ROUNDS; seed++) {
  it(`has the state that the nodes had at any moment, whichever tabs close or die (seed ${seed})`, async (t) => {
    const [random, app] = [new Random(seed), await world(t)]
    let pages = [await app.open()]
    /** The actions that a last tab has not certainly written when it ended. */
    const atRisk = new Set()
    const end = async (how, page = random.pick(pages)) => {
      await Promise.all(pages.map((other) => other !== page && written(other)))
      if (!pages.some((other) => other !== page && other.since <= page.unwritten))
        for (const id of upTo(app.id, page.unwritten)) atRisk.add(id)
      pages = pages.filter((other) => other !== page)
      await how(page)
    }
    const endAll = async (how) => {
      while (pages.length > 0) await end(how)
    }
    const steps = {
      open: async () => pages.push(await app.open()),
      close: () => end((page) => page.close()),
      kill: () => end(crash),
      restart: () => endAll((page) => page.close()),
      async upgrade() {
        await endAll((page) => page.close())
        app.version++
      },
    }
    for (const deck = [...Object.keys(steps), 'open', 'open', 'kill']; ;) {
      if (pages.length === 0) await steps.open()
      for (const page of pages)
        Object.assign(page, {
          since: page.since ?? app.id + 1,
          unwritten: page.unwritten ?? app.id + 1,
        })
      await app.add(random.pick(pages), 1 + random.below(300))
      await Promise.all(pages.map((page) => page.evaluate('node.read()')))
      if (deck.length === 0) break
      if (random.chance(2, 3))
        for (const page of pages) page.unwritten = await written(page).then(() => app.id + 1)
      await steps[deck.splice(random.below(deck.length), 1)[0]]()
    }
    await Promise.all(pages.map(written))
    const { ids, gaps } = await app.check(pages[0], (entries) =>
      Array.from({ length: 40 }, () => random.pick(entries)),
    )
    const missing = upTo(app.id).filter((id) => !ids.includes(id))
    assert.deepEqual(
      ids,
      upTo(app.id).filter((id) => !missing.includes(id)),
    )
    assert.deepEqual(
      missing.filter((id) => !atRisk.has(id)),
      [],
    )
    assert.ok(gaps.length === 0 || missing.length > 0)
    t.diagnostic(`${ids.length} actions, ${missing.length} missing, ${gaps.length} gaps`)
  })
}

it('has a gap after storage has failed, and the cluster continues', async (t) => {
  const app = await world(t)
  const page = await app.open()
  await app.add(page, 50)
  await written(page)
  await page.evaluate(() => {
    // On the prototype, because WebKit's garbage collector drops properties of `indexedDB`.
    const { open } = IDBFactory.prototype
    IDBFactory.prototype.open = (name, version) =>
      open.call(indexedDB, name, name.includes('-history:') ? 0 : version)
    globalThis.repair = () => void (IDBFactory.prototype.open = open)
  })
  await app.add(page, 50)
  assert.equal(await page.evaluate('open().catch(({ code }) => code)'), 'STORAGE_FAILED')
  await page.evaluate('repair()')
  await app.add(page, 50)
  const { ids, gaps } = await app.check(page, some)
  assert.deepEqual([ids, gaps.length], [[...upTo(50), ...upTo(150, 101)], 1])
})

/**
 * Holds back the timers of a page's recorder, as a browser does in a hidden tab. `release()` runs
 * them.
 */
const throttle = (page) =>
  page.evaluate(() => {
    const [real, held] = [setTimeout, []]
    globalThis.setTimeout = (run, ...rest) =>
      new Error().stack.includes('/history.js')
        ? held.push(run) && real(() => {})
        : real(run, ...rest)
    globalThis.release = () => {
      globalThis.setTimeout = real
      return Promise.all(held.map((run) => run()))
    }
  })

it('closes a gap when the tab that has the missing actions writes late', async (t) => {
  const app = await world(t)
  const first = await app.open()
  await app.add(first, 10)
  await written(first)
  await throttle(first)
  // So many that the next tab begins with a snapshot.
  await app.add(first, 1200)
  const second = await app.open()
  await app.add(second, 10)
  assert.equal((await app.check(second, some)).gaps.length, 1)
  await first.evaluate('node.read().then(release)')
  assert.deepEqual(await app.check(second, some), { ids: upTo(1220), gaps: [] })
})

it('of the next cluster is not touched by a tab that learns of destroy() late', async (t) => {
  const app = await world(t)
  const [stale, other] = [await app.open(), await app.open()]
  await throttle(stale)
  await app.add(stale, 5)
  await written(other)
  await stale.evaluate(() => {
    const { listeners } = globalThis.node[Symbol.for('conflux.context')]
    globalThis.late = [...listeners.error]
    for (const event of ['error', 'status']) listeners[event].clear()
  })
  await other.evaluate('node.destroy()')
  const next = await app.open()
  await app.add(next, 5)
  await written(next)
  await stale.evaluate('release()')
  assert.deepEqual((await app.check(next, some)).ids, upTo(10, 6))
  // The recorder's last transaction decides whether it deletes.
  const deletes = await stale.evaluate(
    () =>
      new Promise((resolve) => {
        IDBFactory.prototype.deleteDatabase = () => resolve(true)
        const { close } = IDBDatabase.prototype
        IDBDatabase.prototype.close = function () {
          if (this.name.includes('-history:')) setTimeout(resolve, 0, false)
          close.call(this)
        }
        for (const listener of globalThis.late)
          listener.callback({ code: 'DESTROYED', message: '' })
      }),
  )
  assert.equal(deletes, false)
})

it('keeps states of at most three times the size of its actions', async (t) => {
  const app = await world(t, { ballast: 1_200_000 })
  const page = await app.open()
  for (let i = 0; i < 12; i++) await app.add(page, 200).then(() => written(page))
  const [actions, states] = await page.evaluate(async () => {
    const done = (request) =>
      new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    const database = await done(indexedDB.open('conflux-history:history'))
    const read = (store) => done(database.transaction(store).objectStore(store).getAll())
    return [
      (await read('actions')).map((row) => JSON.stringify(row).length),
      (await read('contents')).map(({ length }) => length),
    ]
  })
  const sum = (sizes) => sizes.reduce((a, b) => a + b)
  // The first state is the one that the history begins with.
  assert.ok(
    states.length > 2 && sum(states.slice(1)) <= 3 * sum(actions),
    `${states} for ${sum(actions)}`,
  )
})

it('goes to a time, stays within its limit, forgets on request, and is deleted by destroy()', async (t) => {
  const app = await world(t, { maxBytes: 200_000 })
  const page = await app.open()
  let time
  for (let i = 0; i < 12; i++) {
    time = await page.evaluate('Date.now() + 1')
    await page.waitForFunction(`Date.now() > ${time}`)
    await app.add(page, 50)
    await written(page)
  }
  const { ids } = await app.check(page, some)
  assert.deepEqual(ids, upTo(600, 601 - ids.length))
  assert.ok(ids.length > 150 && ids.length < 400, `${ids.length} actions`)
  assert.deepEqual(
    await page.evaluate(`past.goTo(new Date(${time})).then(() => past.getState())`),
    app.truth[550],
  )
  await page.evaluate('past.entries({ limit: 20 }).then(([first]) => past.forget(first.index))')
  assert.deepEqual((await app.check(page, (entries) => entries)).ids, upTo(600, 581))

  await app.add(await app.open(), 5)
  await page.evaluate('node.destroy()')
  await eventually(
    page,
    "indexedDB.databases().then((all) => !all.some(({ name }) => name.includes('-history:')))",
  )
  assert.deepEqual(await (await app.open()).evaluate('open().then((it) => it.entries())'), [])
})

it('has a timeline that follows `goTo`, under the documented Content-Security-Policy', async (t) => {
  // WebKit's driver runs the test's code with `eval`.
  const scripts = `'self' 'wasm-unsafe-eval' ${engine === 'webkit' ? "'unsafe-eval'" : ''}`
  const policy = `default-src 'self'; script-src ${scripts}; worker-src 'self'`
  const origin = await serve(t, packageDir, {
    '/': (response) => response.setHeader('content-security-policy', policy) && '<!doctype html>',
    '/app.js': `${counterApp()}
      import { openHistory, recordHistory, timeline } from '/history.js'
      addEventListener('securitypolicyviolation', (event) => errors.push(event.effectiveDirective))
      const node = make()
      recordHistory(node)
      for (let i = 0; i < 5; i++) await node.perform('add', [1])
      export const past = await openHistory(node)
      const { shadowRoot } = document.body.appendChild(timeline(past))
      export const position = () => {
        const { min, max, value } = shadowRoot.querySelector('input')
        return max && (value - min) / (max - min)
      }
      export const playWidth = () => shadowRoot.querySelector('button').offsetWidth`,
  })
  const page = await openPage(await openContext(t, browser), origin)
  await importApp(page)
  await eventually(page, 'position() === 1')
  const moved = 'past.goTo(0).then(() => [position(), playWidth(), errors])'
  assert.deepEqual(await page.evaluate(moved), [0, 44, []])
})

it("a timeline's Restore waits for the chosen moment, unless the user chooses another", async (t) => {
  const origin = await serve(t, packageDir, {
    '/app.js': `${counterApp()}
      import { openHistory, recordHistory, timeline } from '/history.js'
      const node = make()
      recordHistory(node)
      for (let i = 0; i < 5; i++) await node.perform('add', [1])
      const past = await openHistory(node)
      export const [restored, jumps] = [[], []]
      const goTo = past.goTo.bind(past)
      past.goTo = (to) => new Promise((resolve) => jumps.push(() => goTo(to).then(resolve)))
      const onRestore = () => restored.push(past.getState())
      const { shadowRoot } = document.body.appendChild(timeline(past, { onRestore }))
      export const slider = shadowRoot.querySelector('input')
      export const restore = () => shadowRoot.querySelector('.now button').click()
      export const goBack = (steps) => {
        slider.value = slider.max - steps
        slider.dispatchEvent(new Event('input'))
      }
      export const arrive = async () => {
        for (const jump of jumps.splice(0)) await jump()
        await new Promise((resolve) => setTimeout(resolve))
        return restored.splice(0)
      }`,
  })
  const page = await openPage(await openContext(t, browser), origin)
  await importApp(page)
  await eventually(page, 'slider.max > 0')
  assert.deepEqual(await page.evaluate('goBack(2), restore(), restore(), arrive()'), [3])
  assert.deepEqual(await page.evaluate('goBack(3), restore(), goBack(1), arrive()'), [])
  assert.deepEqual(await page.evaluate('restore(), arrive()'), [4])
})
