// Chromium and the pages in which the contests measure.
import { once } from 'node:events'
import { readFile, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { launch, openPage } from '../browser/support.mjs'
import { BUILDS } from './builds.mjs'

const source = (name) => fileURLToPath(new URL(`page/${name}`, import.meta.url))
const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.wasm': 'application/wasm' }

/** Sets `NODE_ENV` in a file of the package, as an app's bundler does. esbuild does that for the competitors. */
const inProduction = (file, bytes) => (file.endsWith('.js') ? `${bytes}`.replaceAll('process.env.NODE_ENV', '"production"') : bytes)

/** Serves the bundled pages and the package of each build. */
const serve = async (folder) => {
  const server = createServer(async ({ url }, response) => {
    const { pathname } = new URL(url, 'http://localhost')
    const build = BUILDS.find((build) => pathname.startsWith(`${build.path}/`))
    const file = build ? path.join(build.folder, pathname.slice(build.path.length)) : path.join(folder, pathname)
    const text = await readFile(file).then((bytes) => (build ? inProduction(file, bytes) : bytes), () => undefined)
    response.writeHead(text ? 200 : 404, {
      'Content-Type': TYPES[path.extname(file)] ?? 'text/plain',
      // With these two headers Chromium tells a page the time in steps of 5 µs instead of 100.
      'Cross-Origin-Opener-Policy': 'same-origin',
      'Cross-Origin-Embedder-Policy': 'require-corp',
    })
    response.end(text)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server
}

/** Bundles the pages with the competitors, and serves them. */
export const serveSite = async () => {
  const folder = path.resolve(process.env.CONFLUX_BENCH, 'site')
  await rm(folder, { recursive: true, force: true })
  await build({
    entryPoints: ['index.html', 'tab.js', 'redux.js', 'worker.js', 'field.js', 'app.html', 'apps/app.js', 'apps/large.js', 'network/tab.js'].map(source),
    outdir: folder,
    bundle: true,
    format: 'esm',
    minify: true,
    loader: { '.html': 'copy' },
    external: ['./conflux-wasm/*'],
    nodePaths: [process.env.CONFLUX_COMPETITORS],
  })
  const server = await serve(folder)
  return { origin: `http://127.0.0.1:${server.address().port}`, close: () => server.close() }
}

/** Serves the pages, and launches Chromium. */
export const openSite = async () => {
  const site = await serveSite()
  const browser = await launch()
  const close = async () => {
    await browser.close()
    site.close()
  }
  return { origin: site.origin, browser, close }
}

/** Opens one more tab that is measured. */
export const openTab = async (context, origin, i) => {
  const page = await openPage(context, `${origin}/index.html?tab=${i}`)
  await page.waitForFunction('window.tab !== undefined', null, { polling: 20 })
  return page
}

/** Opens tabs that are measured, in a browser profile of their own. */
export const openTabs = async ({ browser, origin }, size) => {
  const context = await browser.newContext()
  const pages = []
  for (let i = 0; i < size; i++) pages.push(await openTab(context, origin, i))
  return { pages, context, close: () => context.close() }
}

/** Waits until every tab knows the leader and `size` nodes, of which more than three need not vote. */
export const settled = async (pages, size) => {
  for (const page of pages) {
    const check = (size) => {
      const { leaderId, members, learners } = tab.status()
      return leaderId && members.length === size && size - learners.length >= Math.min(size, 3)
    }
    await page.waitForFunction(check, size, { polling: 20 })
  }
}

/** The tab whose node leads, and one whose node does not. */
export const roles = async (pages) => {
  const leads = await Promise.all(pages.map((page) => page.evaluate("tab.status().role === 'leader'")))
  return { leader: pages[leads.indexOf(true)], follower: pages[leads.indexOf(false)] }
}
