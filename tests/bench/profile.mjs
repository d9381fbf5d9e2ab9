// Chromium with a profile on disk. Playwright's own contexts are private windows, whose IndexedDB
// is in memory.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { chromium } from 'playwright-core'
import { args, executablePath } from '../browser/support.mjs'
import { serveSite } from './site.mjs'

export const waitFor = async (isDone) => {
  while (!(await isDone())) await sleep(20)
}

export const openProfile = async () => {
  const site = await serveSite()
  // Otherwise measuring memory waits up to 20 s for a garbage collection.
  const eager = '--enable-blink-features=ForceEagerMeasureMemory'
  const context = await chromium.launchPersistentContext('', {
    executablePath,
    args: [...args, eager],
    viewport: { width: 640, height: 400 },
  })
  const session = await context.browser().newBrowserCDPSession()
  const pages = []
  const cpuSeconds = async () =>
    (await session.send('SystemInfo.getProcessInfo')).processInfo.reduce(
      (sum, { cpuTime }) => sum + cpuTime,
      0,
    )
  return {
    cpuSeconds,
    /**
     * Opens a window with a module of page/apps. The result calls that module's functions in the
     * tab.
     */
    async open(module) {
      // A tab behind another one paints once a second.
      const [page] = await Promise.all([
        context.waitForEvent('page'),
        session.send('Target.createTarget', { url: 'about:blank', newWindow: true }),
      ])
      page.on('pageerror', (error) => assert.fail(error))
      await page.goto(`${site.origin}/app.html`)
      pages.push(page)
      const url = `/apps/${module}.js`
      const call =
        (name) =>
        (...args) =>
          page.evaluate(
            async ([url, name, args]) => (await import(url))[name](...args),
            [url, name, args],
          )
      const names = await page.evaluate(async (url) => Object.keys(await import(url)), url)
      return { ...Object.fromEntries(names.map((name) => [name, call(name)])), page }
    },
    /** Waits until the browser is nearly idle. A new window keeps it busy for a while. */
    async quiet() {
      await waitFor(async () => {
        const before = await cpuSeconds()
        await sleep(150)
        return (await cpuSeconds()) - before < 0.04
      })
    },
    closeTabs: () => Promise.all(pages.splice(0).map((page) => page.close())),
    async close() {
      await context.close()
      site.close()
    },
  }
}
