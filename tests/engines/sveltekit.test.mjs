// The package in SvelteKit: without configuration, and with the Cloudflare adapter as
// docs/bundlers.md says. There, workerd renders the page.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { build } from 'esbuild'
import { serve } from '../browser/static.mjs'
import { launch, openPage } from '../browser/support.mjs'
import { snippets } from '../node/support.mjs'
import { block } from '../relay/app-server.mjs'
import { edit, install, likeBetweenTabs, newProfile, openBoard, startServer } from './projects.mjs'

const folder = await install('sveltekit')
const inside = (name) => path.join(folder, name)
const npx = (...args) =>
  execFileSync('npx', args, {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, CI: '1', WRANGLER_SEND_METRICS: 'false' },
  })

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

it('a document needs no configuration', async (t) => {
  const config = `import { sveltekit } from '@sveltejs/kit/vite'
    export default { plugins: [sveltekit()] }`
  await writeFile(inside('vite.config.js'), config)
  // Vite would find the main entry in this page before the test imports it.
  await edit(t, inside('src/routes/+page.svelte'), /.*/s, '')
  const browser = await launch()
  t.after(() => browser.close())
  const share = async (t, command) => {
    const { site, hosts } = await startServer(t, folder, ['node_modules/vite/bin/vite.js', command])
    assert.match(await (await fetch(`${site}/board`)).text(), /0 likes<\/button>/)
    await likeBetweenTabs(await newProfile(t, browser), `${site}/board`)
    assert.deepEqual(hosts(), ['127.0.0.1'])
  }

  await t.test('in development', (t) => share(t, 'dev'))
  await t.test('with the shortcuts of docs/undo.md, which the server imports too', async (t) => {
    await writeFile(inside('src/lib/shortcuts.js'), await block('undo', '// shortcuts.js'))
    await edit(
      t,
      inside('src/routes/board/+page.svelte'),
      '<script>',
      "$& import '#lib/shortcuts.js'\n",
    )
    const { site } = await startServer(t, folder, ['node_modules/vite/bin/vite.js', 'dev'])
    assert.match(await (await fetch(`${site}/board`)).text(), /0 likes<\/button>/)
    const page = await openBoard(await newProfile(t, browser), `${site}/board`)
    await page.getByText('0 likes').click()
    await page.getByText('1 likes').press('Control+z')
    await page.getByText('0 likes').waitFor()
  })
  await t.test('after a new import of the main entry, with the setting for that', async (t) => {
    const [setting] = /ssr: \{.*?\}/.exec(await block('bundlers', 'sveltekit('))
    await edit(t, inside('vite.config.js'), 'plugins', `${setting}, plugins`)
    await edit(t, inside('src/lib/board.js'), /^/, "export { conflux } from 'conflux-wasm'\n")
    await share(t, 'dev')
  })
  await t.test('in production', async (t) => {
    npx('vite', 'build', '--logLevel', 'error')
    await share(t, 'preview')
  })
})
