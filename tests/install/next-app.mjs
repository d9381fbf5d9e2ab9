// Uses the Next.js template as its README describes, in development and in production.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import * as Y from 'yjs'
import { hasCachedCopy } from '../browser/cached-copy.mjs'
import { openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { eventually, folderWith, join, run, secret, start } from '../relay/support.mjs'
import { shot } from '../site/host.mjs'
import { admitsNobody, npm } from './project.mjs'

/** Runs npm in a process group, and ends it as Ctrl-C does. */
export const startNpm = (t, args, options) => {
  const it = start({ after() {} }, 'npm', args, { ...options, detached: true })
  const stop = async () => {
    if (!it.hasExited) process.kill(-it.child.pid, 'SIGINT')
    await eventually(() => it.hasExited)
  }
  t.after(stop)
  return Object.assign(it, { stop })
}

export const edit = (cwd, name, from, to) => {
  const code = readFileSync(path.join(cwd, name), 'utf8')
  assert.ok(code.includes(from), from)
  writeFileSync(path.join(cwd, name), code.replace(from, to))
}

const EDITOR = '.tiptap[contenteditable=true]'
const hasTitle = (page, title) =>
  page.waitForFunction((title) => document.querySelector('.title')?.value === title, title)

const logIn = async (t, browser, address, name) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  // Next.js compiles each page when it is first opened.
  context.setDefaultTimeout(120_000)
  const page = await openPage(context, address)
  await page.fill('[name=name]', name)
  await page.click('text=Log in')
  await page.waitForSelector(`text=Log out ${name}`)
  return page
}

/** The response to a request with the page's cookie. */
const fetchIn = (page, url, init) =>
  page.evaluate(
    ([url, init]) => fetch(url, init).then(async (it) => [it.status, await it.text()]),
    [url, init],
  )

const editTogether = async (t, browser, site) => {
  const ann = await logIn(t, browser, site, 'Ann')
  // Until this has run, only `seed` can supply the title.
  await ann.route('**/api/token*', (route) => route.abort())
  await ann.fill('[name=title]', 'Plans')
  await ann.click('text=Create')
  await hasTitle(ann, 'Plans')
  await ann.unrouteAll()
  const [url, room] = [ann.url(), path.basename(ann.url())]
  assert.doesNotMatch(await (await fetch(url)).text(), /Plans/)
  assert.equal((await fetch(`${site}/api/token?room=${room}`, { method: 'POST' })).status, 401)
  assert.deepEqual(await fetchIn(ann, '/api/token?room=other', { method: 'POST' }), [403, ''])

  const bob = await logIn(t, browser, url, 'Bob')
  await ann.locator(EDITOR).pressSequentially('Ship **on Friday** <i>')
  await bob.waitForSelector(`${EDITOR}:has-text("<i>") strong`)
  await bob.check('[type=checkbox]')
  await ann.waitForSelector(':checked')
  const [, html] = await fetchIn(bob, url)
  assert.match(html, /value="Plans".*checked="".*<strong>on Friday<\/strong> &lt;i&gt;/)

  assert.match(html, /<input class="title"[^>]* readonly=/i, 'hydration would erase typing')

  await bob.click('button:text("Publish")')
  await bob.waitForSelector('text=only your own documents')
  await ann.click('button:text("Publish")')
  await bob.waitForSelector('text=Published by Ann')
  await shot(bob, 'next')
  return { ann, bob, url, room }
}

const typeTogether = async (ann, bob) => {
  await ann.press('.title', 'Home')
  await bob.press('.title', 'End')
  await Promise.all([ann.keyboard.type('Big '), bob.keyboard.type(' now')])
  for (const page of [ann, bob]) await hasTitle(page, 'Big Plans now')
  await ann.hover('.fields')
  await bob.waitForSelector('conflux-cursors >> text=Ann')
  await shot(bob, 'next-typing')
  await ann.click('text=Undo')
  await hasTitle(bob, 'Plans now')
  await bob.fill('.title', 'Plans')
  await hasTitle(ann, 'Plans')
}

/** Ann comes back with an older cached copy, which she sees only when she is offline. */
const comeBack = async ({ ann, bob, url }) => {
  await hasCachedCopy(ann)
  await ann.click('header a')
  await bob.waitForSelector('.collaboration-carets__label', { state: 'detached' })
  await eventually(async () => (await bob.locator('[part~=avatar]').count()) === 1)
  await bob.fill('.title', 'Newer')
  await eventually(async () => (await fetchIn(bob, url))[1].includes('value="Newer"'))
  const asked = new Promise((resolve) => ann.route('**/api/token*', resolve))
  await ann.goto(url)
  const route = await asked
  assert.equal(await ann.inputValue('.title'), 'Newer')
  await route.abort()
  await hasTitle(ann, 'Plans')
  await ann.unrouteAll()
  await hasTitle(ann, 'Newer')
}

/** Another user stores a link that Tiptap throws on. Bob's page works, also after a reload. */
const survivesBadText = async (t, { ann, bob, url, room }, roomsPort, api) => {
  const [, token] = await fetchIn(bob, `/api/token?room=${room}`, { method: 'POST' })
  const other = join(t, { url: `ws://127.0.0.1:${roomsPort}/conflux/ws` }, { room, token })
  const rename = (title) =>
    api === 'reducer' ? other.perform('rename', [title]) : ann.fill('.title', title)
  const [doc, paragraph, text] = [new Y.Doc(), new Y.XmlElement('paragraph'), new Y.XmlText()]
  text.insert(0, 'Link', { link: { href: {} } })
  paragraph.insert(0, [text])
  doc.getXmlFragment('default').insert(0, [paragraph])
  for (const page of [ann, bob]) page.removeAllListeners('pageerror')
  await other.perform('edit', [Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')])
  await rename('Still open')
  await hasTitle(bob, 'Still open')
  assert.equal((await bob.goto(url)).status(), 200)
  await bob.waitForSelector('text=This text cannot be shown.')
  await rename('Reloaded')
  await hasTitle(bob, 'Reloaded')
}

export const usesNextTemplate = async (t, browser, project, api = 'document') => {
  const { cwd, env: inherited = process.env } = project
  const [PORT, CONFLUX_PORT] = [await freePort(), await freePort()]
  const env = { ...inherited, PORT, CONFLUX_PORT, NEXT_TELEMETRY_DISABLED: '1' }
  delete env.NODE_TEST_CONTEXT
  const [options, site] = [{ cwd, env }, `http://127.0.0.1:${PORT}`]

  await t.test('has correct types without a cast, and passes its test', async () => {
    for (const script of ['check', 'test']) await npm(['run', script], options)
    for (const folder of ['app', 'lib', 'rooms'].map((name) => path.join(cwd, name))) {
      const names = readdirSync(folder, { recursive: true }).filter((it) => /\.tsx?$/.test(it))
      for (const name of names) {
        const code = readFileSync(path.join(folder, name), 'utf8').replace(/\/\/.*|^import.*/gm, '')
        assert.doesNotMatch(code, / as [\w{]|\bany\b|\w![.,)]/, name)
      }
    }
  })

  await t.test('in development', async (t) => {
    const dev = startNpm(t, ['run', 'dev'], { cwd, env: { ...env, XDG_STATE_HOME: folderWith() } })
    await dev.logged(/Ready in/)
    const { ann, bob } = await editTogether(t, browser, site)
    if (api === 'document') await typeTogether(ann, bob)

    edit(cwd, 'app/documents/[id]/document.tsx', ' Reviewed\n', ' Approved\n')
    await bob.waitForSelector('text=Approved')
    assert.ok(await bob.isVisible('text=only your own documents'), 'Fast Refresh keeps state')
    edit(cwd, 'rooms/document.ts', '(100,', '(10,')
    await dev.logged(/room server is listening[^]*room server is listening/)
    await ann.reload()
    await ann.fill('.title', 'Now too long')
    await ann.waitForSelector('text=/title.* too long/')
    if (api === 'document') await ann.waitForSelector('text=Not saved: Now too long')
    await shot(ann, 'next-refusal')
    await hasTitle(ann, 'Plans')
    assert.doesNotMatch(dev.log, /full reload|Module not found|conflux in /)
    assert.ok(!readdirSync(cwd).includes('conflux-data'), "that folder is production's")
  })

  await t.test('in production', async (t) => {
    // Neither process may read the public secrets in .env.development.
    writeFileSync(path.join(cwd, '.env'), 'NODE_ENV=development')
    await npm(['run', 'build'], options)
    const careless = { cwd, env: { ...env, NODE_ENV: 'development' } }
    await assert.rejects(npm(['run', 'start:rooms'], careless), /`allowBackend` needs `key`/)
    const withoutSecret = startNpm(t, ['start', '--', '--hostname', '127.0.0.1'], careless)
    await withoutSecret.logged(/Ready in/)
    assert.equal((await fetch(site)).status, 500)
    await withoutSecret.logged(/Set SESSION_SECRET/)
    await withoutSecret.stop()

    const secrets = `CONFLUX_KEY=${secret}\nSESSION_SECRET=other-${secret}\n`
    writeFileSync(path.join(cwd, '.env.production.local'), secrets)
    const closed = startNpm(t, ['start', '--', '--hostname', '127.0.0.1'], careless)
    await closed.logged(/Ready in/)
    await admitsNobody(browser, site)
    await closed.stop()

    edit(cwd, 'lib/login.ts', "process.env.NODE_ENV === 'development'", 'true')
    await npm(['run', 'build'], options)
    await startNpm(t, ['run', 'start:rooms'], options).logged(/listening/)
    const app = startNpm(t, ['start', '--', '--hostname', '127.0.0.1'], options)
    await app.logged(/Ready in/)
    const users = await editTogether(t, browser, site)
    await app.logged(/ROOMS_URL is not set/)
    await comeBack(users)
    const relay = env.CONFLUX_RELAY ?? 'node_modules/.bin/conflux-relay'
    assert.match(await run(relay, ['room', 'log', users.room], options), /\tAnn\t.*publish/i)
    await survivesBadText(t, users, CONFLUX_PORT, api)
    const [{ name, value }] = await users.ann.context().cookies()
    const copy = { method: 'POST', headers: { cookie: `${name}=${value}` } }
    const statusOfCopy = async () =>
      (await fetch(`${site}/api/token?room=${users.room}`, copy)).status
    assert.equal(await statusOfCopy(), 200)
    await users.ann.click('text=Log out')
    await users.ann.waitForSelector('text=Log in')
    assert.equal(await statusOfCopy(), 401)
  })
}
