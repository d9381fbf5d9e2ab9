// Follows docs/tutorial.md in one project, which keeps its data from step to step.
// retro.test.mjs tests the components that the tutorial copies.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync, rmSync } from 'node:fs'
import { it } from 'node:test'
import { openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { needsEachSecret } from '../relay/secrets.mjs'
import { eventually } from '../relay/support.mjs'
import {
  addCard,
  attachChart,
  boardAt,
  createBoard,
  createLink,
  createProject,
  fromBoard,
  hasCards,
  hasStatus,
  isRejected,
  join,
  logIn,
  openDevice,
  openFirstView,
  startNextRound,
  startServer,
  vote,
} from './retro-app.mjs'
import { EXAMPLE, steps } from './tutorial-steps.mjs'
import { shot } from './vite-app.mjs'

// These stand in for what `npm create vite` writes.
const project = createProject(['package.json', 'tsconfig.json', 'index.html', 'src/main.tsx'])
project.write({
  'vite.config.ts':
    "import react from '@vitejs/plugin-react'; export default { plugins: [react()] }",
})
const CARDS = ['Pairing', 'Demos', 'Reviews', 'Lunch']
const SECRETS = {
  USERS: '{ "Dora": "a long password" }',
  SESSION_SECRET: 'a'.repeat(64),
  SEAL_KEY: 'b'.repeat(64),
}

/** Writes a step's files, checks their types, and tests them under `vite dev`. */
const step = (number, test) =>
  it(`${number}. ${steps[number - 1].title}`, async (t) => {
    project.write(steps[number - 1].files)
    await project.run('tsc')
    // With the last step's cache, Vite would find a new import only while a page loads. It would
    // then abort the page's download of the engine, and reload the page.
    rmSync(`${project.cwd}/node_modules/.vite`, { recursive: true, force: true })
    const server = await project.serve(t)
    await test(t, (address = boardAt(server.address)) => openDevice(t, address), server)
    assert.doesNotMatch(server.log, /optimized dependencies changed/)
  })

it('ends with the files of the example', () => {
  const { files } = steps.at(-1)
  const sources = readdirSync(`${EXAMPLE}/src`).map((name) => `src/${name}`)
  const names = ['vite.config.ts', ...sources.filter((name) => name !== 'src/main.tsx')]
  assert.deepEqual(Object.keys(files).sort(), names.sort())
  for (const name of names) assert.equal(files[name], readFileSync(`${EXAMPLE}/${name}`, 'utf8'))
})

it('has the files of docs/many-documents.md, unchanged', () => {
  const guide = readFileSync('docs/many-documents.md', 'utf8')
  for (const name of ['src/directory.ts', 'src/boards.ts', 'src/api.ts']) {
    const code = readFileSync(`${EXAMPLE}/${name}`, 'utf8')
    assert.ok(guide.includes(`\n// ${name}\n${code}\`\`\`\n`), name)
  }
})

step(1, async (t, open) => {
  const page = await open()
  await addCard(page, 'Actions', 'Local')
  await page.waitForSelector('[aria-label=Actions] li:has-text("Local")')
  await shot(page, 'step-1')
  await page.click('text=Delete')
  await page.waitForSelector('li', { state: 'detached' })
})

step(2, async (t, open, { address }) => {
  const one = await open(address)
  await shot(one, 'step-2')
  await one.click('text=New board')
  await one.waitForURL(/\/boards\/[\da-f-]{36}$/)
  const two = await openPage(one.context(), one.url())
  await addCard(one, 'Actions', 'First')
  await hasCards(two, 'Actions', ['First'])
  await addCard(two, 'Actions', 'Second')
  await hasCards(one, 'Actions', ['First', 'Second'])
  await one.click('text=Undo')
  await hasCards(two, 'Actions', ['Second'])
  await two.reload()
  await hasCards(two, 'Actions', ['Second'])

  // A hot reload replaces the context and the options, and keeps the page and its data.
  await one.evaluate('globalThis.isSamePage = true')
  const rules = steps[1].files['src/rules.ts']
  const initial = "initial: { ...initial, title: 'Hot' },"
  project.write({ 'src/rules.ts': rules.replace('initial,', initial) })
  await eventually(async () => (await fromBoard(one, 'board.get().title')) === 'Hot')
  await addCard(one, 'Actions', 'Third')
  await hasCards(two, 'Actions', ['Second', 'Third'])
  assert.ok(await one.evaluate('globalThis.isSamePage'))

  await two.goto(boardAt(address))
  await addCard(two, 'Actions', 'Elsewhere')
  // The new card shows at once, but cards from storage would only show after loading.
  await fromBoard(two, 'board.ready().then(() => board.settled())')
  await hasCards(two, 'Actions', ['Elsewhere'])
})

step(3, async (t, open, server) => {
  const [ann, ben] = [await open(), await open()]
  for (const text of CARDS) await addCard(ann, 'Went well', text)
  await hasCards(ben, 'Went well', CARDS)

  const userOf = (page) => fromBoard(page, 'board.ready().then(() => board.status().user)')
  const id = await userOf(ann)
  assert.match(id, /^[\da-f-]{36}$/)
  assert.notEqual(await userOf(ben), id)
  assert.equal(await userOf(await openPage(ann.context(), ann.url())), id)
  for (const { name, expires } of await ann.context().cookies())
    assert.ok(expires > Date.now() / 1000 + 300 * 86_400, `the cookie ${name} lasts`)

  const visitor = await openFirstView(t, ann.url())
  await hasCards(visitor, 'Went well', CARDS)
  await addCard(visitor, 'Actions', 'Early')
  visitor.loadEngine()
  await hasCards(ann, 'Actions', ['Early'])
  await ann.click('[aria-label=Actions] >> text=Delete')
  await hasCards(visitor, 'Actions', [])

  await server.stop()
  await hasStatus(ann, 'Offline. Reconnecting…')
})

step(4, async (t, open) => {
  const [ann, ben] = [await open(), await open()]
  await hasCards(ann, 'Went well', CARDS)
  await ann.click('text=Start voting')
  await ben.waitForSelector('[role=timer]:has-text("1:")')
  await fromBoard(ben, "void board.perform('startTimer', [1])")
  await isRejected(ben, 'The timer is already running')
  await fromBoard(ben, "board.set('timer', null)")
  await isRejected(ben, 'only a method can change `timer`')
  await ben.waitForSelector('[role=timer]')
})

step(5, async (t, open) => {
  const [ann, ben] = [await open(), await open()]
  // This ends the timer of step 4, unless that has just run out.
  await fromBoard(ann, "board.ready().then(() => board.perform('reveal', [board.get().timer?.id]))")
  await startNextRound(ann)
  for (const index of [0, 1, 2]) await vote(ann, index)
  await vote(ben, 0)
  await ann.click('li:nth-child(4) >> text=Vote')
  await isRejected(ann, 'You have only three votes')
  await ann.click('li:nth-child(3) >> text=Delete')
  await vote(ann, 2)

  const { columns, ...hidden } = await fromBoard(ben, 'board.ready().then(board.get)')
  assert.equal(Object.keys(hidden.ballots).length, 2)
  for (const { id } of columns['Went well']) assert.ok(!JSON.stringify(hidden).includes(id))
  assert.equal(await ben.locator('[aria-pressed=true]').count(), 1)
  await ben.click('text=Reveal now')
  await ann.waitForSelector('output')
  assert.deepEqual(await ann.locator('output').allTextContents(), ['★ 2', '★ 1', '★ 1'])
})

it('the server ends a timer by itself', async (t) => {
  const { files } = steps[4]
  project.write({ ...files, 'src/methods.ts': files['src/methods.ts'].replace('120_000', '500') })
  const page = await openDevice(t, boardAt((await project.serve(t)).address))
  await page.waitForSelector('output')
  const round = await fromBoard(page, 'board.ready().then(() => board.get().round)')
  await startNextRound(page)
  await page.waitForSelector('output', { state: 'detached' })
  // The page hides the timer by its own clock, so only the saved state shows that it has ended.
  await page.waitForFunction(`board.getState().round > ${round} && !board.getState().timer`)
  await page.waitForSelector('[role=timer]', { state: 'detached' })
  assert.deepEqual(await fromBoard(page, 'board.getState().totals'), {})
})

step(6, async (t, open) => {
  const page = await open()
  await hasCards(page, 'Went well', ['Pairing', 'Demos', 'Lunch'])
  await attachChart(page)
  await page.waitForSelector('img[data-state=ready]')
  await page.locator('.handle').first().press('Space')
  await page.waitForSelector('[aria-live]:has-text("lifted")', { state: 'attached' })
  await page.keyboard.press('ArrowDown')
  await page.waitForSelector('[aria-live]:has-text("moved the item")', { state: 'attached' })
  await page.keyboard.press('Space')
  await hasCards(page, 'Went well', ['Demos', 'Pairing', 'Lunch'])
  await fromBoard(page, 'board.settled()')
  await page.click('text=History')
  await page.waitForSelector('dialog img[data-state=ready]')
  await page.getByLabel('Moment').press('ArrowLeft')
  await page.waitForSelector('dialog section li:first-child:has-text("Pairing")')
  await page.click('text=Restore this version')
  await hasCards(page, 'Went well', ['Pairing', 'Demos', 'Lunch'])
  await fromBoard(page, 'board.settled()')
})

step(7, async (t, open) => {
  const page = await logIn(await open(), 'Ann', 'wrong')
  await page.waitForSelector('text=Wrong name or password')
  await hasCards(await logIn(page, 'Ann'), 'Went well', ['Pairing', 'Demos', 'Lunch'])
  await page.waitForSelector('conflux-avatars [title*=Ann]')
  await page.click('text=Log out')
  await page.waitForSelector('.login')
})

step(8, async (t, open) => {
  const page = await logIn(await open(), 'Ann')
  await hasCards(page, 'Went well', ['Pairing', 'Demos', 'Lunch'])
  const field = page.locator('textarea').first()
  await field.evaluate((it) => it.removeAttribute('maxlength'))
  await field.fill('Pairing'.repeat(300))
  await isRejected(page, 'That text is too long')
  await hasCards(page, 'Went well', ['Pairing', 'Demos', 'Lunch'])
})

it(`9. ${steps[8].title}`, async (t) => {
  const { files, commands } = steps[8]
  project.write(files)
  await project.run('tsc')
  for (const command of commands.slice(0, -1)) await project.run(command)

  const PORT = await freePort()
  startServer(t, 'env', commands.at(-1).split(' '), {
    cwd: project.cwd,
    env: { ...project.env, PORT, ...SECRETS },
  })
  const address = boardAt(`http://127.0.0.1:${PORT}/`, 'first-in-production')
  await eventually(() => fetch(address).catch(() => false))
  const page = await logIn(await openDevice(t, address), 'Ann')
  await page.waitForSelector('text=Wrong name or password')
  await logIn(page, 'Dora', 'a long password')
  for (const text of CARDS) await addCard(page, 'Went well', text)
  await page.click('text=Start voting')
  await vote(page, 1)

  const visitor = await openFirstView(t, address)
  await visitor.context().addCookies(await page.context().cookies())
  await visitor.reload()
  await hasCards(visitor, 'Went well', CARDS)
  await visitor.waitForSelector('li button:disabled:text-is("Vote")')
})

step(10, async (t, open, { address }) => {
  const ann = await logIn(await open(), 'Ann')
  await ann.waitForSelector('text=You cannot open this board')
  await ann.goto(address)
  await createBoard(ann)
  await addCard(ann, 'Actions', 'Invite Ben')
  const ben = await join(t, await createLink(ann, 'viewer'), 'Ben')
  await hasCards(ben, 'Actions', ['Invite Ben'])
  await ann.click('text=Share')
  await ann.click('dialog button:text-is("Remove")')
  await ben.waitForSelector('text=You no longer have access')
})

it('no `.env` file or build mode gives the production server a development secret', async (t) => {
  const project = createProject()
  project.write({ '.env': 'NODE_ENV=development' })
  await project.run('vite build --mode development')
  await project.run('vite build --mode development --ssr src/start.ts --outDir dist-server')
  await needsEachSecret(t, project.cwd, SECRETS)
  const preview = await project.serve(t, 'preview')
  await preview.logged(/Set the environment variable/)
})
