// The package in SvelteKit with the Cloudflare adapter, configured as docs/bundlers.md says.
// workerd renders the page.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cp, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { build } from 'esbuild'
import { serve } from '../browser/static.mjs'
import { launch, openPage } from '../browser/support.mjs'
import { packageDir, snippets } from '../node/support.mjs'

const folder = path.resolve(packageDir, '../../sveltekit')
const inside = (name) => path.join(folder, name)
const npx = (...args) =>
  execFileSync('npx', args, {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, CI: '1', WRANGLER_SEND_METRICS: 'false' },
  })

await cp(new URL('sveltekit', import.meta.url), folder, { recursive: true })
await rm(inside('node_modules/conflux-wasm'), { recursive: true, force: true })
npx('--yes', 'pnpm@10', 'install', '--frozen-lockfile', '--config.node-linker=hoisted')
await cp(packageDir, inside('node_modules/conflux-wasm'), { recursive: true })
// Svelte's Vite plugin bundles every listed package that has `svelte` as a peer dependency, unless
// it is told not to.
const manifest = JSON.parse(await readFile(inside('package.json'), 'utf8'))
await writeFile(
  inside('package.json'),
  JSON.stringify({ ...manifest, dependencies: { 'conflux-wasm': '*' } }),
)

/** Bundles the worker with Wrangler's export conditions, and returns the page that it renders. */
const render = async () => {
  const options = {
    bundle: true,
    format: 'esm',
    conditions: ['workerd', 'worker', 'browser'],
    external: ['cloudflare:*', 'node:*'],
  }
  await build({ ...options, entryPoints: [inside('render.js')], outfile: inside('worker.js') })
  await writeFile(
    inside('config.capnp'),
    `
    using Workerd = import "/workerd/workerd.capnp";
    const config :Workerd.Config = (services = [(name = "main", worker = (
      compatibilityDate = "2025-09-01", compatibilityFlags = ["nodejs_als"], modules = [(name = "worker.js", esModule = embed "worker.js")],
    ))]);`,
  )
  return npx('workerd', 'test', 'config.capnp')
}

it('a Cloudflare Worker renders the initial state, and the page takes over', async (t) => {
  const { code } = (await snippets('docs/bundlers.md')).find(
    ({ name }) => name === 'Server-side rendering',
  )
  await writeFile(inside('vite.config.js'), code)
  npx('vite', 'build', '--logLevel', 'error')
  const html = await render()
  assert.match(html, /<button>state 1<\/button>/)
  const browser = await launch()
  t.after(() => browser.close())
  const page = await openPage(
    await browser.newContext(),
    await serve(t, inside('.svelte-kit/cloudflare'), { '/': html }),
  )
  await page.waitForFunction('globalThis.isMounted')
  await page.getByText('state 1').click()
  await page.getByText('state 8').waitFor()
})
