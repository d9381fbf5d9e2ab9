// The package in Angular's production build, configured as docs/bundlers.md says.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cp, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { serve } from '../browser/static.mjs'
import { launch, openPage } from '../browser/support.mjs'
import { packageDir, snippets } from '../node/support.mjs'

const folder = path.resolve(packageDir, '../../angular')
const inside = (name) => path.join(folder, name)
const npx = (...args) =>
  execFileSync('npx', args, {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, CI: '1', NG_CLI_ANALYTICS: 'false' },
  })

await cp(new URL('angular', import.meta.url), folder, { recursive: true })
await rm(inside('node_modules/conflux-wasm'), { recursive: true, force: true })
npx('--yes', 'pnpm@10', 'install', '--frozen-lockfile', '--config.node-linker=hoisted')
await cp(packageDir, inside('node_modules/conflux-wasm'), { recursive: true })
const main = await readFile(inside('main.ts'), 'utf8')
const { code: asset } = (await snippets('docs/bundlers.md', 'json')).find(
  ({ name }) => name === 'Angular',
)
const browser = await launch()
after(() => browser.close())

for (const [entry, polyfills] of [
  ['conflux-wasm', []],
  ['conflux-wasm/inline', ['zone.js']],
]) {
  it(`${entry} works ${polyfills.length ? 'with' : 'without'} zone.js`, async (t) => {
    const options = {
      browser: 'main.ts',
      index: 'index.html',
      tsConfig: 'tsconfig.json',
      outputPath: 'dist',
      assets: [JSON.parse(asset)],
      polyfills,
    }
    const app = {
      projectType: 'application',
      root: '',
      architect: { build: { builder: '@angular/build:application', options } },
    }
    await writeFile(inside('angular.json'), JSON.stringify({ version: 1, projects: { app } }))
    await writeFile(inside('main.ts'), main.replace('conflux-wasm', entry))
    npx('ng', 'build')
    const origin = await serve(t, inside('dist/browser'))
    const page = await openPage(await browser.newContext(), `${origin}/index.html`)
    await page.getByText('state 0').click()
    await page.getByText('state 7').waitFor()
    for (const worker of ['timer.js', 'ports.js'])
      assert.ok((await fetch(`${origin}/${worker}`)).ok)
  })
}
