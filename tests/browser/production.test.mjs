// The login of docs/production.md in the template's app, under `vite dev` and in a production build.
import assert from 'node:assert/strict'
import { appendFileSync, cpSync, unlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { after, before, it } from 'node:test'
import { freePort, packageDir } from '../node/support.mjs'
import { answers } from '../relay/app-server.mjs'
import { run, start } from '../relay/support.mjs'
import { needsEachSecret } from '../relay/secrets.mjs'
import { SECRETS, reducerApp, templateApp } from '../relay/template-app.mjs'
import { launch } from './support.mjs'

const VITE = 'node_modules/vite/bin/vite.js'

let browser
before(async () => {
  browser = await launch()
})
after(() => browser.close())

const createApp = async (api = 'document') => {
  const cwd = await (api === 'document' ? templateApp() : reducerApp())
  const [name, todos] =
    api === 'document' ? ['board', 'board.getState().todos'] : ['node', 'node.getState()']
  appendFileSync(
    path.join(cwd, 'src/main.ts'),
    `import { currentUser, logOut } from './session'
    Object.assign(window, { source: ${name}, todos: () => ${todos}, currentUser, logOut })`,
  )
  // Vite treats a linked package as source code.
  const installed = path.join(cwd, 'node_modules/conflux-wasm')
  unlinkSync(installed)
  cpSync(packageDir, installed, { recursive: true })
  return cwd
}

const logIn = async (t, site, user, suffix) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  const page = await context.newPage()
  page.on('pageerror', (error) => assert.fail(error))
  await page.goto(site, { waitUntil: 'commit' })
  await page.fill('[name=user]', user)
  await page.fill('[name=password]', `${user}-${suffix}`)
  await page.click('button')
  await page.waitForFunction('window.source?.status().hasState')
  assert.equal(await page.evaluate('currentUser()'), user)
  return page
}

/** A password is the user's name and `suffix`. */
const useApp = async (t, site, suffix) => {
  await answers(site)
  const [ann, bob] = [await logIn(t, site, 'ann', suffix), await logIn(t, site, 'bob', suffix)]
  await ann.fill('form input', 'milk')
  await ann.click('form button')
  await bob.waitForSelector('li')
  assert.equal(await bob.evaluate('todos()[0].author'), 'ann')

  await ann.evaluate('void logOut()')
  await ann.waitForURL('**/login.html')
  assert.equal(await ann.evaluate("fetch('/api/me').then(({ status }) => status)"), 401)
}

for (const api of ['document', 'reducer']) {
  it(`users of a ${api} log in and out under \`vite dev\``, { timeout: 180_000 }, async (t) => {
    const [cwd, port] = [await createApp(api), await freePort()]
    start(t, process.execPath, [VITE, '--host', '127.0.0.1', '--port', port], { cwd })
    await useApp(t, `http://127.0.0.1:${port}`, 'demo')
    const sessions = await fetch(`http://127.0.0.1:${port}/conflux-data/sessions.sqlite`)
    assert.equal(sessions.status, 403)
  })
}

it('users log in and out in production', { timeout: 180_000 }, async (t) => {
  const [cwd, PORT] = [await createApp(), await freePort()]
  for (const args of [[], ['--ssr', 'src/start.ts', '--outDir', 'dist-server']])
    await run(process.execPath, [VITE, 'build', ...args], { cwd })
  const env = { ...process.env, ...SECRETS, PORT, NODE_ENV: 'production' }
  start(t, process.execPath, ['dist-server/start.js'], { cwd, env })
  await useApp(t, `http://127.0.0.1:${PORT}`, 'secret')
})

it('no `.env` file or build mode gives the production server a development secret', async (t) => {
  const cwd = await createApp()
  writeFileSync(path.join(cwd, '.env'), 'NODE_ENV=development')
  const args = ['--mode', 'development', '--ssr', 'src/start.ts', '--outDir', 'dist-server']
  await run(process.execPath, [VITE, 'build', ...args], { cwd })
  await needsEachSecret(t, cwd, SECRETS)
})
