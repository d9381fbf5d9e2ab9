// Tabs whose app changes, or that cannot write their storage.
/* global node, events, zustand, redux */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { buildSync } from 'esbuild'
import { SEEDS, appOf, liveThroughReleases } from '../app-life.mjs'
import {
  crash,
  eventually,
  leftOut,
  openContext,
  openInsecure,
  openPage,
  openSite,
} from './support.mjs'

const { site, browser } = await openSite()

const open = async (context, build = {}) => {
  const page = await openPage(context, `${site.origin}/blank.html`)
  await page.evaluate(`void (window.app = (${appOf})(${JSON.stringify(build)}))`)
  await page.evaluate(async () => {
    const { default: conflux } = await import('/conflux-wasm/browser.js')
    window.events = []
    window.node = conflux({ ...window.app, cluster: 'app', channel: { name: 'broadcast' } })
    node.on('error', ({ code }) => events.push(code))
    node.on('outdated', (version) => events.push(version))
    console.info = (text) => events.push(text)
  })
  return page
}
const perform = (page, action = null) => page.evaluate((it) => node.perform('send', [it]), action)
const read = (page) => perform(page).then(() => page.evaluate(() => node.getState()))
const ids = (page) => page.evaluate(() => node.getState().items.map(({ id }) => id))

/** Waits until the tab has stored a state with everything that it has applied. */
const rested = async (page, index) => {
  await eventually(page, (index) => node.status().snapshotIndex >= index, index)
  // A read needs a later write.
  await page.evaluate(() => node.read())
}

for (const seed of SEEDS) {
  it(`an app lives through its releases in tabs, seed ${seed}`, async (t) => {
    const context = await openContext(t, browser)
    let [pages, reports, lastAction] = [[], [], 0]
    await liveThroughReleases(seed, {
      stops: ['close', 'pause', 'kill'],
      async start(build) {
        const length = (pages.length % 3) + 1
        pages = await Promise.all(Array.from({ length }, () => open(context, build)))
      },
      async perform(action) {
        lastAction = await pages.at(-1).evaluate(async (action) => {
          let index
          node.on('commit', (commit) => (index = commit.index))
          await node.perform('send', [action])
          return index
        }, action)
      },
      async read() {
        const states = await Promise.all(pages.map(read))
        for (const page of pages) reports.push(...(await page.evaluate(() => events.splice(0))))
        return states[0]
      },
      async stop(how) {
        if (how === 'close') await Promise.all(pages.map((it) => it.evaluate(() => node.close())))
        if (how === 'pause') await Promise.all(pages.map((page) => rested(page, lastAction)))
        await Promise.all(pages.map((page) => (how === 'kill' ? crash(page) : page.close())))
      },
      takeReports: () => reports.splice(0),
    })
  })
}

it('tells the older tabs to reload, although they are the majority', async (t) => {
  const context = await openContext(t, browser)
  const old = [await open(context), await open(context)]
  await Promise.all(old.map(read))
  const next = await open(context, { price: 2 })
  await read(next)
  await perform(next, { id: 1 })
  for (const page of old) await eventually(page, () => events.includes(1))
  await perform(old[0], { id: 2 })
  await perform(next, { id: 3 })
  assert.deepEqual([await ids(next), await next.evaluate('events')], [[1, 2, 3], ['DIVERGED']])
})

it(
  'does not give the state of an idle tab to a new one after the site data is cleared',
  leftOut({ others: 'needs the DevTools protocol' }),
  async (t) => {
    const context = await openContext(t, browser)
    const idle = await open(context)
    await perform(idle, { id: 1 })
    const session = await context.newCDPSession(idle)
    await session.send('Storage.clearDataForOrigin', { origin: site.origin, storageTypes: 'all' })
    assert.deepEqual((await read(await open(context))).items, [])
  },
)

for (const version of [1, 2]) {
  it(
    `shows the saved data while storage is full, in version ${version}`,
    leftOut({ others: 'needs the DevTools protocol' }),
    async (t) => {
      const context = await openContext(t, browser)
      const blank = await openPage(context, `${site.origin}/blank.html`)
      const session = await context.newCDPSession(blank)
      const setQuota = (quotaSize) =>
        session.send('Storage.overrideQuotaForOrigin', { origin: site.origin, quotaSize })
      await setQuota(1e6)
      const first = await open(context)
      const saved = await first.evaluate(async () => {
        const failed = new Promise((resolve) => node.on('error', () => resolve(false)))
        const noise = () =>
          btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(15_000))))
        while (await Promise.race([node.perform('send', [{ id: noise() }]), failed]));
        return node.getState().items.map(({ id }) => id)
      })
      await crash(first)
      await setQuota(1)
      // Chromium caches the free space until a write exceeds it.
      const refusal = await blank.evaluate(() => {
        const request = indexedDB.open('filler')
        request.onupgradeneeded = () =>
          request.result
            .createObjectStore('s')
            .put(Float64Array.from({ length: 250_000 }, Math.random), 0)
        return new Promise(
          (resolve) => (request.onerror = request.onsuccess = ({ type }) => resolve(type)),
        )
      })
      assert.equal(refusal, 'error')
      const page = await open(context, { version })
      await eventually(page, () => node.status().hasState)
      assert.deepEqual((await ids(page)).slice(0, saved.length), saved)
      assert.deepEqual(await page.evaluate('[events, node.getState().migrations.length]'), [
        ['STORAGE_FAILED'],
        version - 1,
      ])

      const added = perform(page, { id: 'later' })
      await setQuota(1e9)
      await added
      const all = await ids(page)
      assert.deepEqual([all.slice(0, saved.length), all.at(-1)], [saved, 'later'])
    },
  )
}

it('runs a store unshared on plain HTTP, and says why', async (t) => {
  const page = await openInsecure(t, site.origin)
  const contents = `import * as zustand from 'zustand/vanilla'; import * as redux from '@reduxjs/toolkit'
    Object.assign(window, { zustand, redux })`
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: import.meta.dirname },
    bundle: true,
    write: false,
  })
  await page.addScriptTag({ content: outputFiles[0].text })
  const [counts, warnings] = await page.evaluate(async () => {
    const warnings = []
    console.warn = (text) => warnings.push(text)
    const [{ default: conflux }, { shared }, { confluxEnhancer }] = await Promise.all(
      ['browser', 'zustand', 'redux'].map((name) => import(`/conflux-wasm/${name}.js`)),
    )
    const options = { sync: ['n'], cluster: 'app', channel: { name: 'broadcast' } }
    const one = zustand.createStore(shared(() => ({ n: 0 }), { conflux, ...options }))
    const other = redux.configureStore({
      reducer: { n: (n = 0, { type }) => (type === 'up' ? n + 1 : n) },
      enhancers: (all) => all().concat(confluxEnhancer(conflux, options)),
    })
    for (let i = 0; i < 3; i++) {
      one.setState(({ n }) => ({ n: n + 1 }))
      other.dispatch({ type: 'up' })
      await one.conflux.node.settled()
      await new Promise(requestAnimationFrame)
    }
    return [[one.getState().n, other.getState().n], warnings]
  })
  assert.deepEqual([counts, warnings.length], [[3, 3], 2], warnings.join())
  for (const warning of warnings) assert.match(warning, /not shared.*https/)
})
