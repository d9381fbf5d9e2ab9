// The README's document and component, as they are written.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { launch, openContext, openPage } from '../browser/support.mjs'
import { snippets } from '../node/support.mjs'
import { createApp } from './vite-app.mjs'

const browser = await launch()
after(() => browser.close())

it('two tabs share the title, and cannot book more than three seats', async (t) => {
  const [board, app] = (await snippets('README.md')).map(({ code }) => code)
  const address = await createApp('react', { app, 'board.js': board }).serve(t)
  const context = await openContext(t, browser)
  const [one, two] = [await openPage(context, address), await openPage(context, address)]
  await one.fill('input', 'Hello')
  await two.waitForFunction("document.querySelector('input')?.value === 'Hello'")

  await Promise.all([one.click('button', { clickCount: 2 }), two.click('button')])
  for (const page of [one, two]) await page.waitForSelector('button:text-is("0 seats left")')
  const message = two.waitForEvent('dialog').then((it) => it.dismiss().then(() => it.message()))
  await two.click('button')
  assert.equal(await message, 'Sold out')
})
