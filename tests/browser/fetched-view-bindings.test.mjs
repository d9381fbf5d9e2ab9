// Every binding shows a fetched first view, and saves the edits of it.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { fileURLToPath } from 'node:url'
import { bundlePage } from './bundle-page.mjs'
import { STORED, startSite } from './gated-site.mjs'
import { eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const app = await bundlePage(fileURLToPath(new URL('fetched-view/page.js', import.meta.url)))
const HOOKS = ['react', 'vue', 'svelte', 'solid', 'angular', 'rendered']
const STORES = ['zustand', 'pinia']

const shows = async (page, ofHooks, ofStore) => {
  for (const id of HOOKS) await page.waitForSelector(`#${id} button:text-is("${ofHooks}")`)
  for (const id of STORES) await page.waitForSelector(`#${id} button:text-is("${ofStore(id)}")`)
}

// `rendered` is what a server has rendered for `withFirstView`.
for (const [title, { isEarly, rendered }] of Object.entries({
  'before the view arrives': { isEarly: true },
  'after it, with an older state for `withFirstView`': { rendered: 'older' },
  'after it, with a newer one': { rendered: 'newer' },
  'before it, with `withFirstView`': { isEarly: true, rendered: 'newer' },
}))
  it(`mounted ${title}`, async (t) => {
    const cards = [{ id: 'z' }]
    const seed = () => ({ ...STORED, zustand: { cards }, pinia: { cards } })
    const site = Object.assign(await startSite(t, browser, { seed }), { app })
    const read = async () => {
      const { index, state } = await site.server.read('board')
      return { index, state: { cards: state.cards, zustand: state.zustand, pinia: state.pinia } }
    }
    const older = await read()
    await site.server.perform('board', 'add', ['c'])
    const [loadEngine, sendToken] = [site.hold('wasm'), site.hold('token')]
    const page = await site.visit('{ firstView: true }')
    const mount = async () => {
      if (rendered === 'newer') await site.server.perform('board', 'add', ['d'])
      const first = rendered === 'newer' ? await read() : rendered && older
      await page.evaluate(
        async (first) => (await import('/app.js')).mount(window.board, first),
        first,
      )
    }
    if (isEarly) await mount()
    sendToken()
    if (!isEarly) await eventually(page, 'board.status().hasState').then(mount)
    const stored = rendered === 'newer' ? 'a,b,c,d' : 'a,b,c'
    await shows(page, stored, () => 'z')

    for (const id of [...HOOKS, ...STORES]) await page.click(`#${id} button`)
    await shows(page, `${stored},${HOOKS}`, (id) => `z,${id}`)
    assert.equal(await page.evaluate('board.status().pending'), 8)

    await site.server.perform('board', 'put', [{ cards: (await read()).state.cards.slice(1) }])
    loadEngine()
    await page.evaluate('board.settled()')
    const all = `${stored.slice(2)},${HOOKS}`
    await shows(page, all, (id) => `z,${id}`)
    const { state } = await read()
    assert.deepEqual(
      [state, state.zustand, state.pinia].map(({ cards }) => cards.map(({ id }) => id).join()),
      [all, 'z,zustand', 'z,pinia'],
    )
    assert.deepEqual([await page.evaluate('rejected'), site.authorized], [[], 1])
  })
