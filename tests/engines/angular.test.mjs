// The package in Angular's own build and dev server, as docs/bundlers.md and docs/angular.md say.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { testAngular, testSignalForms } from '../browser/angular/cases.mjs'
import { serve } from '../browser/static.mjs'
import { eventually, launch, openContext, openPage } from '../browser/support.mjs'
import { freePort, snippets } from '../node/support.mjs'
import { answers, block } from '../relay/app-server.mjs'
import { folderWith, start } from '../relay/support.mjs'
import { COMMAND, install } from './projects.mjs'

const env = { ...process.env, CI: '1', NG_CLI_ANALYTICS: 'false' }
const npx = (cwd, ...args) => execFileSync('npx', args, { cwd, encoding: 'utf8', env })

const oldest = await install('angular-19')
const withSignalForms = await install('angular-21')
const folder = await install('angular')
const inside = (name) => path.join(folder, name)
const main = await readFile(inside('main.ts'), 'utf8')
const asset = await block('bundlers', 'conflux_bg.wasm', 'json')
const guide = await snippets('docs/angular.md', 'ts')
const proxy = await block('angular', '/conflux', 'json')
const browser = await launch()
after(() => browser.close())

const configure = (options) => {
  const build = {
    builder: '@angular/build:application',
    options: { index: 'index.html', assets: [JSON.parse(asset)], ...options },
    configurations: { development: { optimization: false } },
  }
  const serve = {
    builder: '@angular/build:dev-server',
    options: { buildTarget: 'notes:build:development' },
  }
  const notes = { projectType: 'application', root: '', architect: { build, serve } }
  // The dev server prebundles packages only with its cache, which is off in CI by default.
  const cli = { cache: { environment: 'all' } }
  return writeFile(inside('angular.json'), JSON.stringify({ version: 1, cli, projects: { notes } }))
}

/** Writes the guide's files, starts its server with empty rooms, and returns the server's origin. */
const startGuide = async (t, polyfills) => {
  const port = await freePort()
  for (const name of ['conflux-data', '.angular'])
    await rm(inside(name), { recursive: true, force: true })
  await mkdir(inside('src/app'), { recursive: true })
  for (const { code } of guide) await writeFile(inside(/^\/\/ (.*)/.exec(code)[1]), code)
  await writeFile(inside('proxy.conf.json'), proxy.replace('4000', port))
  await configure({ browser: 'src/main.ts', tsConfig: 'tsconfig.guide.json', polyfills })
  const options = {
    cwd: folder,
    env: { ...env, XDG_STATE_HOME: folderWith() },
    killSignal: 'SIGTERM',
  }
  start(t, process.execPath, [COMMAND, 'dev', '--port', port], options)
  await answers(`http://127.0.0.1:${port}`)
  return `http://127.0.0.1:${port}`
}

/** As on a busy page, the user can then type between a navigation and its change detection. */
const delayRendering = () => {
  const { setTimeout, requestAnimationFrame } = globalThis
  globalThis.setTimeout = (callback, ms, ...args) => setTimeout(callback, ms || 400, ...args)
  globalThis.requestAnimationFrame = (callback) => setTimeout(requestAnimationFrame, 400, callback)
}

const useNotes = async (t, origin) => {
  const warnings = []
  const visit = async (address) => {
    const page = await openPage(await openContext(t, browser), address)
    page.on('console', (it) => /^conflux:|NG0/.test(it.text()) && warnings.push(it.text()))
    return page
  }
  const has = (page, field, text) =>
    eventually(page, `document.querySelector('${field}')?.value === '${text}'`)
  const [ann, bob] = [await visit(origin), await visit(origin)]
  await ann.getByLabel('Title').fill('Shopping')
  await has(bob, 'input', 'Shopping')
  await bob.getByText('Add a note').click()
  await ann.evaluate(delayRendering)
  await ann.getByText('Empty note').click()
  await ann.getByLabel('Note').pressSequentially('milk')
  await bob.getByText('milk').waitFor()

  // A new browser has no copy of the note, so the route must wait for it.
  const carl = await visit(ann.url())
  await has(carl, 'textarea', 'milk')
  await carl.getByLabel('Note').press('Home')
  await carl.keyboard.type('oat ')
  await has(ann, 'textarea', 'oat milk')
  await ann.keyboard.type('!')
  await has(carl, 'textarea', 'oat milk!')
  await carl.goto(`${origin}/notes/missing`)
  await carl.getByText('oat milk!').waitFor()
  assert.equal(carl.url(), `${origin}/`)
  for (const page of [ann, bob, carl]) await page.evaluate('app.whenStable()')
  assert.deepEqual(warnings, [])
}

for (const [entry, polyfills] of [
  ['conflux-wasm', []],
  ['conflux-wasm/inline', ['zone.js']],
]) {
  const zone = `${polyfills.length ? 'with' : 'without'} zone.js`
  it(`${entry} works ${zone}`, async (t) => {
    await configure({ browser: 'main.ts', tsConfig: 'tsconfig.json', polyfills })
    await writeFile(inside('main.ts'), main.replace('conflux-wasm', entry))
    npx(folder, 'ng', 'build')
    const origin = await serve(t, inside('dist/notes/browser'))
    const page = await openPage(await openContext(t, browser), `${origin}/index.html`)
    await page.getByText('state 0').click()
    await page.getByText('state 7').waitFor()
    for (const worker of ['timer.js', 'ports.js'])
      assert.ok((await fetch(`${origin}/${worker}`)).ok)
  })

  it(`the guide works after \`ng build\`, ${zone}`, async (t) => {
    const origin = await startGuide(t, polyfills)
    npx(folder, 'ng', 'build')
    await useNotes(t, origin)
  })

  it(`the guide works in \`ng serve\`, ${zone}`, async (t) => {
    await startGuide(t, polyfills)
    const port = await freePort()
    const args = `serve --proxy-config proxy.conf.json --host 127.0.0.1 --port ${port}`.split(' ')
    await start(t, 'node_modules/.bin/ng', args, { cwd: folder, env }).logged(/Local:/)
    await useNotes(t, `http://127.0.0.1:${port}`)
  })
}

it('a server renders a first view, and opens nothing', () => {
  const html = execFileSync(process.execPath, ['render.mjs'], { cwd: folder, encoding: 'utf8' })
  assert.match(html, />Shopping 0 false 0</)
})

testAngular('19', browser, oldest)
testSignalForms(browser, withSignalForms)
