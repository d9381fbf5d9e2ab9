// The home page and the examples, as a visitor uses them.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { it } from 'node:test'
import { openPage } from '../browser/support.mjs'
import { PHONE, openWebsite, overflows, shot } from './host.mjs'

const { url, browser } = await openWebsite()
const axe = readFileSync('www/site/node_modules/axe-core/axe.min.js', 'utf8')

const newContext = async (t, options) => {
  const context = await browser.newContext(options)
  t.after(() => context.close())
  return context
}
const violations = async (page) => {
  await page.evaluate(axe)
  return page.evaluate(
    'axe.run().then(({ violations }) => violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`))',
  )
}
const agree = (page, count) =>
  page.waitForFunction(
    `new Set([...document.querySelectorAll('ol')].map((list) => list.innerHTML)).size === 1 && document.querySelectorAll('li:not(.pending)').length === ${3 * count}`,
  )

for (const [size, options] of [
  ['desktop', {}],
  ['phone', PHONE],
]) {
  for (const colorScheme of ['light', 'dark']) {
    it(`three nodes agree after one was offline, by keyboard and without violations (${size}, ${colorScheme})`, async (t) => {
      const page = await openPage(await newContext(t, { ...options, colorScheme }), url)
      await agree(page, 3)
      await page.press('[data-color=orange] input', 'Space')
      for (const color of ['orange', 'teal', 'orange'])
        await page.press(`[data-color=${color}] button`, 'Enter')
      await page.waitForSelector('[data-color=orange] output:text-is("2 pending")')
      await page.waitForSelector('[data-color=violet] li:nth-child(4):not(.pending)')
      await page.evaluate('scrollTo(0, 0)')
      await shot(page, `home-${size}-${colorScheme}`)
      assert.deepEqual([await violations(page), await overflows(page)], [[], false])
      await page.press('[data-color=orange] input', 'Space')
      await agree(page, 6)
    })
  }
}

it('a node whose peers are both offline does not claim to be in sync', async (t) => {
  const page = await openPage(await newContext(t, PHONE), url)
  await agree(page, 3)
  const texts = () => page.locator('output').allTextContents()
  for (const color of ['teal', 'orange']) await page.tap(`[data-color=${color}] input`)
  assert.deepEqual(await texts(), ['Offline', 'Offline', 'No majority'])
  await page.tap('[data-color=violet] button')
  await page.tap('[data-color=teal] input')
  await page.waitForSelector('[data-color=teal] li:nth-child(4):not(.pending)')
  await page.waitForSelector('[data-color=violet] output:text-matches("In sync|Leader")')
})

it("an example's source is readable on a phone, in both themes", async (t) => {
  for (const colorScheme of ['light', 'dark']) {
    const page = await openPage(await newContext(t, { ...PHONE, colorScheme }), `${url}examples/`)
    await page.tap('text=Job queue')
    await page.tap('.files >> text=worker.mjs')
    await page.waitForURL(/#worker\.mjs$/)
    await shot(page, `source-${colorScheme}`)
    assert.deepEqual([await violations(page), await overflows(page)], [[], false])
  }
})

it('its code runs as it is written', async (t) => {
  const page = await openPage(await newContext(t), url)
  const code = (await page.textContent('pre')).replace(/^import .*/, '')
  await page.goto(`${url}demo/`)
  await page.waitForFunction('window.conflux !== undefined')
  const dots = await page.evaluate(
    `new Promise((render) => { const button = {}; ${code}; button.onclick() })`,
  )
  assert.deepEqual(dots, [{ color: 'teal' }])
})

it('every section has the same links at its top', async (t) => {
  const page = await (await newContext(t)).newPage()
  const found = []
  for (const folder of ['', 'demo/', 'examples/', 'playground/', 'lab/', 'docs/']) {
    await page.goto(url + folder)
    found.push(
      await page.$$eval('.site div a, .VPNavBarMenuLink', (links) =>
        links.slice(0, 5).map(({ href }) => href),
      ),
    )
    assert.ok(await page.$eval('.site, .VPNavBar', ({ offsetHeight }) => offsetHeight < 80), folder)
    await shot(page, `header-${folder.slice(0, -1)}`)
  }
  for (const links of found)
    assert.deepEqual(
      links,
      ['docs/', 'demo/', 'examples/', 'playground/', 'lab/'].map((folder) => url + folder),
    )
})

it('each example shares what is entered with a second tab, and links back to the site', async (t) => {
  const context = await newContext(t)
  const list = await openPage(context, `${url}examples/`)
  assert.deepEqual(await violations(list), [])
  const addresses = await list.$$eval('a.app', (links) => links.map(({ href }) => href))
  assert.equal(addresses.length, 2)
  for (const address of addresses) {
    const pages = [await openPage(context, address), await openPage(context, address)]
    const field = address.includes('workspace') ? '.tiptap' : 'form input'
    await pages[1].fill(field, 'seen in both')
    await pages[1].press(field, 'Enter')
    await pages[0].bringToFront()
    await pages[0].waitForFunction("document.body.innerText.includes('seen in both')")
    assert.ok(await pages[0].evaluate('document.documentElement.scrollHeight <= innerHeight'))
    await pages[0].click('text=Conflux examples')
    await pages[0].waitForURL(`${url}examples/`)
    await Promise.all(pages.map((page) => page.close()))
  }
})
