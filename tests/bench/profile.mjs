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

export const launchProfile = async () => {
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
    /** Opens a page in a new window. The result calls the functions of its module at `url`. */
    async open(address, url) {
      // A tab behind another one paints once a second.
      const [page] = await Promise.all([
        context.waitForEvent('page'),
        session.send('Target.createTarget', { url: 'about:blank', newWindow: true }),
      ])
      page.on('pageerror', (error) => assert.fail(error))
      await page.goto(address)
      pages.push(page)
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
    close: () => context.close(),
  }
}

/** A profile whose `open` takes the name of a module of page/apps. */
export const openProfile = async () => {
  const [site, profile] = [await serveSite(), await launchProfile()]
  return {
    ...profile,
    open: (module) => profile.open(`${site.origin}/app.html`, `/apps/${module}.js`),
    close: () => profile.close().then(site.close),
  }
}
