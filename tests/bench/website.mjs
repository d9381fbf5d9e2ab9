// The website's demo and playground, as a first-time visitor sees them.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import express from 'express'
import { launch } from '../browser/support.mjs'
import { NETWORK } from './first-page.mjs'

export const compares =
  'The demo of `cargo xtask site`, from navigation until its first action is committed: Chromium with an empty cache, throttled to ' +
  '1.6 Mbit/s and 150 ms, from a static server with and without gzip. Then the time for a second tab to show that action. ' +
  'For the home page, until its first text is painted. For the playground, from the last keystroke until the edited program has committed an action.'

const folder = process.env.CONFLUX_WEBSITE

const serve = async () => {
  const zipped = new Map()
  const gzip = ({ path: name }, response) => {
    if (!zipped.has(name)) zipped.set(name, gzipSync(readFileSync(path.join(folder, name))))
    response
      .type(path.extname(name))
      .set({ 'Content-Encoding': 'gzip', 'Cache-Control': 'max-age=600' })
      .end(zipped.get(name))
  }
  const server = express()
    .use('/gzip', gzip)
    .use('/plain', express.static(folder, { maxAge: 600_000 }))
    .listen(0, '127.0.0.1')
  await once(server, 'listening')
  return server
}

const openThrottled = async (context, url, isReady = 'window.node !== undefined') => {
  const page = await context.newPage()
  const session = await context.newCDPSession(page)
  await session.send('Network.enable')
  await session.send('Network.emulateNetworkConditions', NETWORK)
  await page.goto(url, { waitUntil: 'commit' })
  await page.waitForFunction(isReady)
  return page
}

const whenCommitted = async (page) =>
  (
    await page.waitForFunction('Object.keys(node.getState().notes).length > 0 && performance.now()')
  ).jsonValue()

export default async ({ results, rounds }) => {
  const [server, browser] = await Promise.all([serve(), launch()])
  const origin = `http://127.0.0.1:${server.address().port}`
  for (const _ of rounds()) {
    for (const [prefix, who] of [
      ['gzip', 'with gzip'],
      ['plain', 'without gzip'],
    ]) {
      const [context, url] = [await browser.newContext(), `${origin}/${prefix}/demo/index.html`]
      const home = await openThrottled(
        context,
        `${origin}/${prefix}/index.html`,
        "performance.getEntriesByName('first-contentful-paint').length > 0",
      )
      results.add(
        'home page, first text',
        who,
        'ms',
        await home.evaluate("performance.getEntriesByName('first-contentful-paint')[0].startTime"),
        'with gzip',
      )
      await home.close()
      const first = await openThrottled(context, url)
      await first.evaluate("document.querySelector('#add-note').click()")
      results.add('demo, first action', who, 'ms', await whenCommitted(first), 'with gzip')
      results.add(
        'demo, second tab',
        who,
        'ms',
        await whenCommitted(await openThrottled(context, url)),
        'with gzip',
      )
      await context.close()
    }
    const page = await browser.newPage()
    await page.goto(`${origin}/plain/playground/`)
    await page.waitForSelector('[data-role=leader]')
    await page.click('.cm-line')
    await page.keyboard.press('Control+End')
    await page.keyboard.insertText("methods.cheer = () => ({ type: 'ADD', item: 'hooray' })")
    const typed = await page.evaluate('performance.now()')
    await (
      await page.waitForFunction("document.querySelector('#A form:nth-child(3)')")
    ).evaluate((form) => form.requestSubmit())
    const shown = await page.waitForFunction(
      "document.querySelector('#B pre').textContent.includes('hooray') && performance.now()",
    )
    results.add(
      'playground, edit',
      'playground',
      'ms',
      (await shown.jsonValue()) - typed,
      'playground',
    )
    await page.close()
  }
  await browser.close()
  server.close()
}
