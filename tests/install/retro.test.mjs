// A new user's app, from the tarballs alone: a retrospective board on the React template, with
// logins, images, reactions, a timer and a streamed summary. `retro` has the files that differ from
// the template. They follow the quick start and seven guides.
import assert from 'node:assert/strict'
import { cp, readFile, readdir, rm } from 'node:fs/promises'
import path from 'node:path'
import { after, before, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { folderWith, run } from '../relay/support.mjs'
import { shot } from '../site/host.mjs'
import { npm, serving } from './project.mjs'

const release = process.env.CONFLUX_RELEASE
const tarballs = (await readdir(release)).filter((name) => name.endsWith('.tgz'))
const starting = (prefix) =>
  tarballs.filter((name) => name.startsWith(prefix)).map((name) => path.join(release, name))
const env = { ...process.env, NODE_PATH: '', CONFLUX_RELAY: undefined, npm_config_yes: 'true' }
const PASSWORDS = '{ "ann": "ann-demo", "bob": "bob-demo" }'
const options = { cwd: path.join(folderWith(), 'retro'), env: { ...env, PASSWORDS } }
const browser = await launch()
after(() => browser.close())

before(async () => {
  const flags = ['--reducer', '--framework', 'react', '--share', 'devices']
  await run('npx', ['--package', ...starting('create-'), 'create-conflux', 'retro', ...flags], {
    cwd: path.dirname(options.cwd),
    env,
  })
  const packages = tarballs.filter((name) => !name.startsWith('create-')).flatMap(starting)
  await npm(['install', ...packages, 'express-session', '@types/express-session'], options)
  await rm(path.join(options.cwd, 'src/todos.test.ts'))
  await cp('tests/install/retro', options.cwd, { recursive: true })
  const store = 'src/session-store.ts'
  await cp(path.join('www/examples/retro', store), path.join(options.cwd, store))
})

/** Records each text that these elements show, however briefly. */
const recordTexts = () => {
  globalThis.seen = { '.screen': [], '.summary p': [], '[role=timer]': [], '.popups p': [] }
  new MutationObserver(() => {
    for (const [selector, texts] of Object.entries(globalThis.seen)) {
      for (const { textContent } of document.querySelectorAll(selector))
        if (textContent && !texts.includes(textContent)) texts.push(textContent)
    }
  }).observe(document, { subtree: true, childList: true, characterData: true })
}
const seen = async (page, selector) => {
  await page.waitForFunction((key) => globalThis.seen[key].length > 0, selector)
  return page.evaluate((key) => globalThis.seen[key], selector)
}
const click = (scope, name) => scope.getByRole('button', { name }).click()
const card = (page, text) => page.getByRole('listitem').filter({ hasText: text })
const online = (page, names) => page.getByText(`Online: ${names}`, { exact: true }).waitFor()

const logIn = async (t, address, user) => {
  const context = await browser.newContext({ viewport: { width: 1200, height: 680 } })
  t.after(() => context.close())
  const page = await context.newPage()
  page.on('pageerror', (error) => assert.fail(error))
  await page.addInitScript(recordTexts)
  await page.goto(address, { waitUntil: 'commit' })
  await page.getByLabel('Name').fill(user)
  await page.getByLabel('Password').fill(`${user}-demo`)
  await click(page, 'Log in')
  await page.getByText('Online:').waitFor()
  return page
}

const addCard = async (page, column, text) => {
  const region = page.getByRole('region', { name: column })
  await region.getByLabel('New card').fill(text)
  await click(region, 'Add')
}

const holdRetrospective = async (t, address) => {
  const pages = [await logIn(t, address, 'ann'), await logIn(t, address, 'bob')]
  const [ann, bob] = pages
  for (const page of pages) await online(page, 'ann, bob')
  assert.match((await seen(bob, '.screen'))[0], /^Loading/)

  await addCard(ann, 'Went well', 'We shipped')
  await addCard(bob, 'To improve', 'Flaky tests')
  await card(ann, 'Flaky tests').waitFor()
  await click(card(bob, 'We shipped'), 'Remove')
  await bob.getByText('Only ann can remove this card.').waitFor()

  const buffer = await ann.locator('h1').screenshot()
  const input = card(ann, 'We shipped').getByLabel('Attach image')
  await input.setInputFiles({ name: 'a.png', mimeType: 'image/png', buffer })
  await bob.waitForFunction("document.querySelector('img')?.naturalWidth > 0")

  await bob.getByLabel('Seconds').fill('3')
  await click(bob, 'Start timer')
  for (const page of pages) await page.locator('.summary[data-status=done]').waitFor()
  assert.match((await seen(ann, '[role=timer]'))[0], /^\d s$/)
  const steps = await seen(ann, '.summary p')
  assert.ok(steps.length > 1, 'the summary is streamed')
  assert.equal(steps.at(-1), 'Went well: We shipped. To improve: Flaky tests. Actions: nothing. ')

  await click(ann, '🎉')
  assert.deepEqual(await seen(bob, '.popups p'), ['🎉 ann'])
  await shot(bob, 'retro')

  await click(bob, 'Log out')
  await bob.getByLabel('Password').waitFor()
  await online(ann, 'ann')
}

it('has correct types without a cast, and passes its tests', async () => {
  for (const name of await readdir(path.join(options.cwd, 'src'))) {
    const code = await readFile(path.join(options.cwd, 'src', name), 'utf8')
    assert.doesNotMatch(code, /\bas (const|unknown|[A-Z])|\bany\b|[\w)\]]![.),\n]|@ts-/, name)
  }
  for (const script of ['check', 'test']) await npm(['run', script], options)
})

it('runs with one command', (t) =>
  serving('dev', options, (address) => holdRetrospective(t, address)))

it('runs in production', async (t) => {
  await rm(path.join(options.cwd, 'conflux-data'), { recursive: true, force: true })
  await npm(['run', 'build'], options)
  await serving('start', options, (address) => holdRetrospective(t, address))
})
