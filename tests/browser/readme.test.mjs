// The README's page without a bundler. tests/packaging/readme.test.mjs runs its component.
import { readFile } from 'node:fs/promises'
import { after, it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

it("two tabs share the counter of the README's page", async (t) => {
  const [, html] = /```html\n([^]*?)```/.exec(await readFile('README.md', 'utf8'))
  const page = html.replaceAll('./node_modules/conflux-wasm/', '/')
  const address = await serve(t, packageDir, { '/': page })
  const context = await openContext(t, browser)
  const tabs = [await openPage(context, address), await openPage(context, address)]
  for (const [clicks, tab] of tabs.entries()) {
    await tab.waitForFunction("document.querySelector('button').onclick !== null")
    await tab.click('button')
    for (const other of tabs) await other.waitForSelector(`button:text-is("${clicks + 1}")`)
  }
})
