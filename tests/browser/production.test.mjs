// The login of docs/production.md in the template's app, under `vite dev` and in a production build.
import assert from 'node:assert/strict'
import { cpSync, unlinkSync } from 'node:fs'
import path from 'node:path'
import { after, before, it } from 'node:test'
import { freePort, packageDir } from '../node/support.mjs'
import { answers } from '../relay/app-server.mjs'
import { run, secret, start } from '../relay/support.mjs'
import { filesOf, templateApp } from '../relay/template-app.mjs'
import { launch } from './support.mjs'

const VITE = 'node_modules/vite/bin/vite.js'

let browser
before(async () => {
  browser = await launch()
})
after(() => browser.close())

const createApp = async () => {
  const store = (await filesOf('production'))['src/store.ts']
  const cwd = await templateApp({
    'src/store.ts': `${store}
      import { logOut } from './session'
      Object.assign(window, { user, node, logOut })`,
  })
  // Vite treats a linked package as source code.
  const installed = path.join(cwd, 'node_modules/conflux-wasm')
  unlinkSync(installed)
  cpSync(packageDir, installed, { recursive: true })
  return cwd
}

const logIn = async (t, site, user) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  const page = await context.newPage()
  page.on('pageerror', (error) => assert.fail(error))
  await page.goto(site, { waitUntil: 'commit' })
  await page.fill('[name=user]', user)
  await page.fill('[name=password]', `${user}-demo`)
  await page.click('button')
  await page.waitForFunction('window.node?.status().hasState')
  assert.equal(await page.evaluate('user'), user)
  return page
}

const useApp = async (t, site) => {
  await answers(site)
  const [ann, bob] = [await logIn(t, site, 'ann'), await logIn(t, site, 'bob')]
  await ann.fill('form input', 'milk')
  await ann.click('form button')
  await bob.waitForSelector('li')
  assert.equal(await bob.evaluate('node.getState()[0].author'), 'ann')

  await ann.evaluate('void logOut()')
  await ann.waitForURL('**/login.html')
  assert.equal(await ann.evaluate("fetch('/api/me').then(({ status }) => status)"), 401)
}

it('users log in and out under `vite dev`', { timeout: 180_000 }, async (t) => {
  const [cwd, port] = [await createApp(), await freePort()]
  start(t, process.execPath, [VITE, '--host', '127.0.0.1', '--port', port], { cwd })
  await useApp(t, `http://127.0.0.1:${port}`)
})

it('users log in and out in production, which needs a secret', { timeout: 180_000 }, async (t) => {
  const [cwd, PORT] = [await createApp(), await freePort()]
  for (const args of [[], ['--ssr', 'src/start.ts', '--outDir', 'dist-server']])
    await run(process.execPath, [VITE, 'build', ...args], { cwd })
  const args = ['dist-server/start.js']
  const env = { ...process.env, PORT, NODE_ENV: 'production', SESSION_SECRET: undefined }
  await assert.rejects(run(process.execPath, args, { cwd, env }), /Set SESSION_SECRET/)
  start(t, process.execPath, args, { cwd, env: { ...env, SESSION_SECRET: secret } })
  await useApp(t, `http://127.0.0.1:${PORT}`)
})
