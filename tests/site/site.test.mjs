// The built website, served under a path that the build does not know.
import assert from 'node:assert/strict'
import { readFile, readdir } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { openPage } from '../browser/support.mjs'
import { PHONE, folder, openWebsite, overflows, shot } from './host.mjs'

const { url, browser, requests } = await openWebsite()

const newContext = async (t, options) => {
  const context = await browser.newContext(options)
  const failed = []
  context.on('response', (response) => response.status() >= 400 && failed.push(response.url()))
  t.after(async () => {
    await context.close()
    assert.deepEqual(failed, [])
  })
  return context
}

for (const [size, options] of [
  ['desktop', {}],
  ['phone', { ...PHONE, colorScheme: 'dark' }],
]) {
  it(`the demo shares a note, explains that a phone needs a relay, and links to the lab (${size})`, async (t) => {
    const context = await newContext(t, options)
    const [two, one] = [
      await openPage(context, `${url}demo/`),
      await openPage(context, `${url}demo/`),
    ]
    await one.waitForFunction('window.node?.status().members.length === 2')
    await one.click('#add-note')
    await two.waitForSelector('.note', { state: 'attached' })
    await one.click('#share')
    await one.waitForSelector('#note:has-text("needs a relay")')
    assert.equal(await overflows(one), false)
    await shot(one, `demo-${size}`)
    // Firefox's driver gives a phone a mouse, for which the links are always shown.
    if (await one.evaluate("matchMedia('(pointer: coarse)').matches")) await one.click('#more')
    const [code] = await Promise.all([
      context.waitForEvent('page'),
      one.click('[href="code.html"]'),
    ])
    await code.waitForSelector('pre:has-text("export const reduce")')
    await one.click('[data-part=lab]')
    await one.waitForFunction(() => Boolean(globalThis.lab?.run))
    assert.deepEqual(
      requests.filter((request) => !request.startsWith('/conflux/')),
      [],
    )
  })

  it(`the docs have search, both themes, and examples that open in the playground (${size})`, async (t) => {
    const page = await openPage(await newContext(t, options), url)
    await page.click('text=Get started')
    await page.waitForSelector('h1:has-text("Quick start")')
    await page.waitForFunction("document.querySelector('#app').__vue_app__ !== undefined")
    assert.equal(
      await page.evaluate(
        "document.documentElement.classList.contains('dark') === matchMedia('(prefers-color-scheme: dark)').matches",
      ),
      true,
    )
    assert.equal(await overflows(page), false)
    await shot(page, `docs-${size}`)
    await page.click('#local-search button')
    await page.waitForSelector('#localsearch-input')
    await page.keyboard.type('CustomChannel')
    await page.waitForSelector('.result[href$="#customchannel"]')
    await shot(page, `search-${size}`)
    await page.click('.result[href$="#customchannel"]')
    await page.waitForSelector('#customchannel')
    // The sidebar was rendered for a page one folder up.
    await page.evaluate("document.querySelector('.VPSidebar a[href*=quick-start]').click()")
    await page.click('text=Open in the playground')
    await page.click('#A button:text-is("book")')
    await page.waitForSelector('#B pre:has-text("Ann")')
    assert.ok(page.url().startsWith(`${url}playground/#code=`))
  })
}

it('every link, anchor and asset of the site exists, also in llms.txt', async () => {
  const pages = new Map()
  const get = (address) =>
    pages.get(address) ??
    pages
      .set(
        address,
        fetch(address).then((response) => (response.ok ? response.text() : undefined)),
      )
      .get(address)
  const broken = []
  const names = (await readdir(folder, { recursive: true })).filter((name) =>
    /\.html$|llms\.txt$/.test(name),
  )
  for (const name of names) {
    const text = await readFile(path.join(folder, name), 'utf8')
    const links = [
      ...text.matchAll(
        name.endsWith('.html') ? /<\w[^<>]* (?:href|src)="([^"]+)"/g : /^- \[.*?\]\((\S+?)\)/gm,
      ),
    ]
    assert.ok(links.length > 0, name)
    for (const [, link] of links.filter(([, link]) => !/^[a-z]+:/.test(link))) {
      const { origin, pathname, hash } = new URL(link, url + name)
      const target = await get(origin + pathname)
      const anchor = pathname.includes('/docs/') && decodeURIComponent(hash.slice(1))
      if (target === undefined || (anchor && !target.includes(`id="${anchor}"`)))
        broken.push(`${name}: ${link}`)
    }
  }
  assert.deepEqual(broken, [])
  assert.match(await get(`${url}llms.txt`), /^# Conflux\n[^]*quick-start\.md/)
})
