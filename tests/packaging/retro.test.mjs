// The finished retro board, with two users and 200 ms of latency.
// `CONFLUX_SHOTS=FOLDER` saves screenshots, including the two of docs/tutorial.md.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { engine, leftOut } from '../browser/support.mjs'
import { eventually } from '../relay/support.mjs'
import {
  addCard,
  attachChart,
  column,
  createBoard,
  createLink,
  createProject,
  deploy,
  fromBoard,
  hasCards,
  hasStatus,
  join,
  logIn,
  openDevice,
  shots,
  startBuilt,
  vote,
} from './retro-app.mjs'

const CARDS = {
  'Went well': ['The build is twice as fast', 'Pairing on the payment bug', 'Friday demos'],
  'To improve': ['Reviews wait', 'Too many meetings on Monday', 'Fix flaky tests first'],
  Actions: ['Keep Monday mornings free'],
}

it('two users type, drag, vote, add an image, undo and restore a version', async (t) => {
  const { address } = await createProject().serve(t)
  const options = { deviceScaleFactor: 1.5 }
  const ann = await logIn(await openDevice(t, address, options), 'Ann')
  await createBoard(ann)
  const ben = await join(t, await createLink(ann, 'editor'), 'Ben', options)
  for (const page of [ann, ben])
    await fromBoard(page, 'board.ready().then(() => board.node.simulate({ latency: 100 }))')
  for (const [name, texts] of Object.entries(CARDS))
    for (const text of texts) await addCard(ann, name, text)
  await hasCards(ben, 'Actions', CARDS.Actions)

  await t.test('typing in one card', async () => {
    const field = (page) => column(page, 'To improve').locator('textarea').first()
    await field(ann).press('Home')
    await field(ben).press('End')
    await Promise.all([
      ann.keyboard.type('Code ', { delay: 50 }),
      ben.keyboard.type(' for days', { delay: 50 }),
    ])
    const texts = CARDS['To improve'].with(0, 'Code Reviews wait for days')
    for (const page of [ann, ben]) await hasCards(page, 'To improve', texts)
    assert.equal(await field(ann).evaluate((it) => it.selectionStart), 5)
    await ann.keyboard.press('Delete')
    await ann.keyboard.type('r')
  })

  await t.test(
    'a drag while the other user deletes the card above, and then undoes that',
    async () => {
      await hasCards(ben, 'To improve', CARDS['To improve'].with(0, 'Code reviews wait for days'))
      await column(ben, 'To improve').locator('.handle').nth(2).press('Space')
      await ben.waitForSelector('[aria-live]:has-text("lifted")', { state: 'attached' })
      await column(ann, 'To improve').getByText('Delete').nth(1).click()
      await ann.evaluate('board.settled()')
      await ben.evaluate('board.node.read().then(() => {})')
      await ben.keyboard.press('ArrowRight')
      await ben.waitForSelector('[aria-live]:has-text("moved the item")', { state: 'attached' })
      await ben.keyboard.press('Space')
      for (const page of [ann, ben]) {
        await hasCards(page, 'Actions', [...CARDS.Actions, 'Fix flaky tests first'])
        await hasCards(page, 'To improve', ['Code reviews wait for days'])
      }
      await ann.click('text=Undo')
      await hasCards(ben, 'To improve', ['Code reviews wait for days', CARDS['To improve'][1]])
    },
  )

  await t.test('an image, and votes without cursors', async () => {
    await attachChart(ben)
    await ann.waitForSelector('img[data-state=ready]')
    const label = ann.locator('[part=name]:has-text("Ben")')
    await ben.hover('h1')
    await label.waitFor()
    await ben.click('text=Start voting')
    await ann.waitForSelector('[role=timer]')
    const cursors = `board.presence.all().flatMap(({ value }) => value['conflux:cursor'] ?? [])`
    await ann.waitForFunction(`${cursors}.length === 0`)
    await ann.evaluate(`globalThis.received = []
      void board.node.on('presence', () => received.push(...${cursors}))`)
    for (const index of [0, 3]) await vote(ann, index)
    await vote(ben, 3)
    // A later presence value shows that Ann has received all that Ben's page has sent.
    await ben.evaluate('board.presence.update({ hasVoted: true })')
    await ann.waitForFunction('board.presence.all().some(({ value }) => value.hasVoted)')
    assert.deepEqual(await ann.evaluate('received'), [])
    await label.waitFor({ state: 'detached' })
    await shots(ann, 'voting')

    await ann.click('text=Reveal now')
    await column(ben, 'To improve').getByText('★ 2').waitFor()
    await column(ben, 'To improve').hover({ position: { x: 190, y: 270 } })
    await eventually(async () => (await label.boundingBox())?.y > 360)
    await ann.click('h1')
    await shots(ann, 'retro')
  })

  await t.test('restoring a version, and undoing that', async () => {
    await ann.click('text=History')
    await ann.waitForSelector('dialog img[data-state=ready]')
    await shots(ann, 'history')
    await ann.getByLabel('Moment').press('Home')
    await ann.waitForSelector('dialog section li', { state: 'detached' })
    await ann.click('text=Restore this version')
    await hasCards(ben, 'Went well', [])
    await ann.click('text=Undo')
    await hasCards(ben, 'Went well', CARDS['Went well'])
  })
})

it('a page that is open during a release asks for a reload, and loses no text', async (t) => {
  const project = createProject()
  const first = await deploy(t, project)
  const ann = await logIn(await openDevice(t, first.address), 'Ann')
  await createBoard(ann)
  const other = await logIn(await openDevice(t, ann.url()), 'Ann')
  await addCard(ann, 'Actions', 'Before')
  await hasCards(other, 'Actions', ['Before'])

  if (engine === 'chromium') await ann.waitForFunction('navigator.serviceWorker.controller')
  await first.stop()
  const card = ann.locator('main textarea').first()
  await card.press('End')
  await ann.keyboard.type(' and during')
  await addCard(ann, 'Actions', 'Added')
  const rules = readFileSync(path.join(project.cwd, 'src/rules.ts'), 'utf8')
  project.write({
    'src/rules.ts': rules.replace('  initial,', '$& version: 2, migrate: (stored) => stored,'),
  })
  await deploy(t, project, first.port)

  await hasStatus(ann, 'There is a new version. Please reload the page.')
  assert.equal(await card.isEditable(), false)
  await shots(ann, 'outdated')
  await ann.reload()
  await ann.waitForSelector('main textarea:read-write')
  await hasCards(ann, 'Actions', ['Before and during', 'Added'])
  await hasStatus(other, 'There is a new version. Please reload the page.')
  await other.reload()
  await hasCards(other, 'Actions', ['Before and during', 'Added'])
})

it(
  'the built page opens without its server and saves later',
  leftOut({ others: 'service workers are not automated' }),
  async (t) => {
    const project = createProject()
    const server = await deploy(t, project)
    const ann = await logIn(await openDevice(t, server.address), 'Ann')
    await ann.waitForFunction('navigator.serviceWorker.controller')
    await createBoard(ann)
    await ann.waitForSelector('conflux-avatars [title*=Ann]')
    await addCard(ann, 'Actions', 'Online')
    const ben = await join(t, await createLink(ann, 'editor'), 'Ben')
    await hasCards(ben, 'Actions', ['Online'])

    await server.stop()
    await ann.context().setOffline(true)
    await ann.reload()
    await hasCards(ann, 'Actions', ['Online'])
    await ann.waitForSelector('h1:text-is("Sprint 42")')
    await addCard(ann, 'Actions', 'Offline')
    await ann.reload()
    await hasCards(ann, 'Actions', ['Online', 'Offline'])
    await ann.context().setOffline(false)
    await startBuilt(t, project, server.port)
    await hasCards(ben, 'Actions', ['Online', 'Offline'])
  },
)
