// The planning board example, with two users, 240 cards and 200 ms of latency.
// `CONFLUX_SHOTS=FOLDER` saves screenshots.
import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { engine, launch, leftOut, openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { run, start } from '../relay/support.mjs'

const cwd = path.join(process.env.CONFLUX_PACKAGING, 'examples/board')
const env = {
  ...process.env,
  PATH: `${path.join(process.env.CONFLUX_PACKAGING, 'node_modules/.bin')}:${process.env.PATH}`,
}
// Vite serves only files in the workspace, and this file marks the folder as one.
await writeFile(path.join(process.env.CONFLUX_PACKAGING, 'lerna.json'), '{}')
const browser = await launch()
after(() => browser.close())

const serve = async (t, command = 'dev', port) => {
  port ??= await freePort()
  const args = [command, '--host', '127.0.0.1', '--port', port]
  const server = start(t, 'vite', args, { cwd, env, killSignal: 'SIGTERM' })
  await server.logged(/Local/)
  return Object.assign(server, { address: `http://127.0.0.1:${port}` })
}

const logIn = async (t, address, user) => {
  const context = await browser.newContext({ viewport: { width: 1360, height: 760 } })
  t.after(() => context.close())
  const page = await openPage(context, address)
  for (const name of ['user', 'password']) await page.fill(`[name=${name}]`, user)
  await page.click('text=Log in')
  await page.waitForSelector('.column')
  return page
}

const shot = (page, name) =>
  process.env.CONFLUX_SHOTS &&
  page.screenshot({ path: path.join(process.env.CONFLUX_SHOTS, `board-${engine}-${name}.png`) })
const card = (title, column = '') =>
  `.column${column && `[aria-label="${column}"]`} .card:has(h3:text-is("${title}"))`
const saved = (page) => page.waitForSelector('[role=status]:text-is("Saved")')
const notesAre = (page, text) =>
  page.waitForFunction((text) => document.querySelector('.notes textarea')?.value === text, text)

const importFile = async (page, text) => {
  // The picker itself cannot be automated in every engine.
  await page.evaluate((text) => {
    HTMLInputElement.prototype.click = function () {
      Object.defineProperty(this, 'files', { value: [new File([text], 'board.json')] })
      this.dispatchEvent(new Event('change'))
    }
  }, text)
  await page.click('text=Import')
}

/** A file that version 1 has exported. */
const oldExport = () => {
  const topics = ['Design', 'Review', 'Test', 'Document', 'Release']
  const cards = Array.from({ length: 240 }, (_, i) => ({
    id: `c${i}`,
    title: `${topics[i % 5]} part ${i}`,
    text: i % 4 ? '' : 'Meeting on Monday',
    label: ['red', null, 'green', 'blue', null, 'amber', 'violet'][i % 7],
    owner: i % 9 ? null : 'ben',
  }))
  const columns = ['To do', 'Doing', 'Done'].map((title, n) => ({
    id: title,
    title,
    cards: cards.filter((_, i) => i % 3 === n).map(({ id }) => id),
  }))
  return `\uFEFF${JSON.stringify({ columns, cards: Object.fromEntries(cards.map((one) => [one.id, one])) })}`
}

it('passes its type check and tests', async () => {
  await run('npm', ['test'], { cwd, env }).catch(({ stdout, stderr }) =>
    assert.fail(stdout + stderr),
  )
})

it('two users edit 240 cards on a slow connection, while a third reads', async (t) => {
  const { address } = await serve(t)
  const [ann, ben] = [
    await logIn(t, `${address}/?latency=100`, 'ann'),
    await logIn(t, `${address}/?latency=100&devtools`, 'ben'),
  ]
  await ben.click('conflux-devtools >> text=Close')
  for (const bad of ['{"columns": [{}], "cards": {}}', 'no JSON']) {
    await importFile(ann, bad)
    await ann.waitForSelector('[role=alert]:text-is("This is not a board.")')
  }
  await importFile(ann, oldExport())
  await ben.waitForFunction("document.querySelectorAll('.card').length === 240")

  for (const page of [ann, ben]) {
    await page.click(card('Design part 0'))
    await page.focus('.notes textarea')
  }
  await ann.keyboard.press('Home')
  await Promise.all([
    ann.keyboard.type('Short ', { delay: 50 }),
    ben.keyboard.type(' at ten', { delay: 50 }),
  ])
  for (const page of [ann, ben]) await notesAre(page, 'Short Meeting on Monday at ten')
  assert.equal(await ann.$eval('.notes textarea', (field) => field.selectionStart), 6)
  await ben.mouse.move(450, 300)
  await Promise.all(
    [
      '[part=name]:has-text("Ben")',
      'text=Ben is typing',
      `${card('Design part 0')} >> text=Ben is here`,
    ].map((one) => ann.waitForSelector(one)),
  )
  await shot(ann, 'typing')
  await ann.keyboard.press('Control+z')
  assert.notEqual(
    await ann.inputValue('.notes textarea'),
    'Short Meeting on Monday at ten',
    'undo does not wait for the network',
  )
  // A slow machine may have paused between keystrokes, which ends a step.
  while ((await ann.inputValue('.notes textarea')).startsWith('S'))
    await ann.keyboard.press('Control+z')
  await notesAre(ben, 'Meeting on Monday at ten')

  await ben.focus(card('Document part 3'))
  await ben.keyboard.press('Space')
  await ben.waitForSelector('[aria-live]:has-text("lifted")', { state: 'attached' })
  await ben.keyboard.press('ArrowRight')
  await ben.waitForSelector('[aria-live]:has-text("moved the item")', { state: 'attached' })
  await ben.keyboard.press('Space')
  await ann.waitForSelector(card('Document part 3', 'Doing'))
  await ben.keyboard.press('Alt+Shift+D')
  await ben.click('conflux-devtools summary:has-text("CARD_EDITED")')
  await shot(ben, 'devtools')
  await ben.keyboard.press('Alt+Shift+D')
  await ben.waitForSelector('conflux-devtools', { state: 'hidden' })

  await ann.click('[type=search]')
  await ann.keyboard.type('part 23')
  await ann.waitForFunction("document.querySelectorAll('.card').length === 11")
  await ann.click('text=Delete')
  await ben.waitForSelector('aside', { state: 'detached' })
  await ann.click('text=Undo')
  await notesAre(ben, 'Meeting on Monday at ten')
  await saved(ann)

  const carl = await logIn(t, address, 'carl')
  await Promise.all([
    carl.waitForSelector(card('Document part 3', 'Doing')),
    ann.waitForSelector('.people [title=Carl]'),
  ])
  assert.equal(await carl.locator('text=Import').count(), 0)
  await carl.click('text=Log out')
  await carl.waitForSelector('.login')
  await shot(carl, 'login')
  for (const secret of ['relay.key', 'session.key?raw', 'rooms.sqlite'])
    assert.equal((await fetch(`${address}/conflux-data/${secret}`)).status, 403, secret)
})

it(
  'the built page opens without its server, and saves offline work later',
  leftOut({ others: 'downloads are not automated' }),
  async (t) => {
    await run('vite', ['build'], { cwd, env })
    const server = await serve(t, 'preview')
    const ann = await logIn(t, server.address, 'ann')
    await ann.waitForFunction('navigator.serviceWorker.controller')
    await server.stop()
    for (const title of ['Written offline', 'Undone offline']) {
      await ann.reload()
      await ann.fill('.column input >> nth=0', title)
      await ann.keyboard.press('Enter')
      await ann.waitForSelector(card(title))
    }
    await ann.click('text=Undo')
    await ann.waitForSelector('[role=status]:text-is("Offline, 3 unsaved")')
    await shot(ann, 'offline')
    await serve(t, 'preview', new URL(server.address).port)
    await saved(ann)
    const [download] = await Promise.all([ann.waitForEvent('download'), ann.click('text=Export')])
    const titles = Object.values(
      JSON.parse(await readFile(await download.path(), 'utf8')).cards,
    ).map(({ title }) => title)
    assert.deepEqual(
      titles.filter((title) => title.endsWith('offline')),
      ['Written offline'],
    )
  },
)
