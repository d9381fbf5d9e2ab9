// In the examples and the templates, nothing that one user sends breaks another user's page.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { cpSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { projectFiles, writeProject } from '../../www/create/project.js'
import { FRAMEWORKS, addTodo } from '../install/project.mjs'
import { BAD_VALUES, asJson, describeValue, intrude, variantsOf } from './bad-input.mjs'
import {
  BOARD as RETRO,
  addCard,
  createBoard,
  createLink,
  createProject,
  fromBoard,
  hasCards,
  join,
  logIn,
  openDevice,
  vote,
} from './retro-app.mjs'

/** A project with the files that `fill` writes into its folder. */
const projectWith = (fill) => {
  const project = createProject([])
  fill(project.cwd)
  return project
}

/**
 * Returns a function that waits until the page has rendered the room's latest state, and checks that
 * it has not thrown and still shows `selector`. `node` is the code that gets the page's node.
 */
const watch = async (page, node, selector) => {
  const errors = []
  page.removeAllListeners('pageerror').on('pageerror', ({ message }) => errors.push(message))
  await page.waitForSelector(selector)
  return async (sent) => {
    await page.evaluate(`(async () => {
      await (await ${node}).read()
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
    })()`)
    const found = { errors, isShown: (await page.locator(selector).count()) > 0 }
    assert.deepEqual(found, { errors: [], isShown: true }, `${errors} after ${describeValue(sent)}`)
  }
}
const BOARD = "import('/src/board.ts').then(({ board }) => board.loaded())"
const RETRO_NODE = `${RETRO}.then((board) => board.loaded())`

/** Publishes each variant of a presence value, and waits until the page has it. */
const sendPresence = async (intruder, page, node, value, isIntact) => {
  for (const variant of variantsOf(value)) {
    const json = JSON.stringify(variant ?? null)
    if (json === 'null' || json.length > 10_000) continue
    intruder.node.presence.set(asJson(variant))
    await page.evaluate(`(async () => {
      const node = await ${node}
      const has = () => node.presence.all().some(({ value }) => JSON.stringify(value) === ${JSON.stringify(json)})
      while (!has()) await new Promise(requestAnimationFrame)
    })()`)
    await isIntact(variant)
  }
}

const openRetro = async (t, project = createProject()) => {
  const { address } = await project.serve(t)
  const ann = await logIn(await openDevice(t, address), 'Ann')
  const id = await createBoard(ann)
  const invited = await join(t, await createLink(ann, 'editor'), 'Ben')
  const cookies = await invited.context().cookies()
  await invited.close()
  const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
  const merge = { 'columns.*.*.text': { kind: 'text' } }
  const ben = await intrude(t, address, `retro-${id}`, { cookie, merge })
  const isIntact = await watch(ann, RETRO_NODE, 'main [aria-label=Actions] input[name=text]')
  const state = () => fromBoard(ann, 'board.node.read().then(board.getState)')
  const startRound = async () => ben.call('startTimer', [(await state()).round])
  return { ann, ben, isIntact, state, startRound }
}

const columnsWith = (...cards) => ({ 'Went well': cards, 'To improve': [], Actions: [] })

it('retro: no edit blanks a page or its history, or blocks the reveal', async (t) => {
  const { ann, ben, isIntact, state, startRound } = await openRetro(t)
  const image = { id: 'a'.repeat(64), type: 'image/png', size: 1 }
  const card = { id: randomUUID(), text: 'Card', image }
  assert.ok(await ben.set('columns', columnsWith(card)))
  for (const columns of variantsOf(columnsWith(card))) {
    if (!(await ben.set('columns', columns))) continue
    await isIntact(columns)
    assert.ok(await startRound())
    for (const { id } of Object.values(columns ?? {}).flat()) await ben.call('vote', [id])
    assert.ok(await ben.call('reveal', [(await state()).timer.id]), describeValue(columns))
  }
  const many = Array.from({ length: 101 }, () => ({ id: randomUUID(), text: '' }))
  assert.ok(!(await ben.set('columns', columnsWith(...many))))
  assert.ok(!(await ben.set('columns', { ...columnsWith(card), Actions: [card] })))
  for (const key of ['round', 'timer', 'ballots', 'totals', 'other', 'constructor'])
    assert.ok(!(await ben.set(key, [1])), key)

  await ann.click('text=History')
  const slider = ann.getByLabel('Moment')
  await slider.press('Home')
  while ((await slider.inputValue()) !== (await slider.getAttribute('max'))) {
    await slider.press('ArrowRight')
    await isIntact(`version ${await slider.inputValue()}`)
  }
})

it('retro: a card with a reserved id does not block the reveal', async (t) => {
  const { ben, state, startRound } = await openRetro(t)
  for (const id of ['@@conflux', '__proto__', 'constructor']) {
    await startRound()
    await ben.set('columns', columnsWith({ id, text: '' }))
    await ben.call('vote', [id])
    assert.ok(await ben.call('reveal', [(await state()).timer.id]), id)
    assert.deepEqual((await state()).totals, {})
  }
})

it('retro: no argument or presence changes the result of a round', async (t) => {
  const { ann, ben, isIntact } = await openRetro(t)
  const sendArguments = async () => {
    for (const args of [[], ...BAD_VALUES.map((value) => [value])])
      for (const method of ['vote', 'reveal', 'startTimer']) await ben.call(method, args)
    await isIntact('arguments')
  }
  await addCard(ann, 'Actions', 'Card')
  await ann.click('text=Start voting')
  await vote(ann, 0)
  await sendArguments()
  await ann.click('text=Reveal now')
  await ann.waitForSelector('output')
  await sendArguments()
  const presence = { name: 'Ben', color: 'red', 'conflux:guest': 'a', 'conflux:cursor': [1, 2] }
  await sendPresence(ben, ann, RETRO_NODE, presence, isIntact)
  assert.deepEqual(await ann.locator('output').allTextContents(), ['★ 1'])
  await hasCards(ann, 'Actions', ['Card'])
})

it('retro: nobody can put off the reveal by restarting a timer that has run out', async (t) => {
  const project = createProject()
  const edit = (name, from, to) =>
    project.write({ [name]: readFileSync(path.join(project.cwd, name), 'utf8').replace(from, to) })
  // The timer runs out at once, and the server's own `reveal` is late.
  edit('src/methods.ts', '120_000', '0')
  edit('src/server.ts', 'timer.endsAt', 'timer.endsAt + 600_000')
  const { startRound } = await openRetro(t, project)
  assert.deepEqual([await startRound(), await startRound()], [true, false])
})

const openTemplate = async (t, framework, api) => {
  const files = projectFiles({ folder: 'app', framework, share: 'devices', api, version: '0.0.0' })
  const { address } = await projectWith((cwd) => writeProject(cwd, files)).serve(t)
  const page = await openDevice(t, address)
  const isDocument = api === 'document'
  const node = isDocument ? BOARD : "import('/src/store.ts').then(({ node }) => node)"
  const isIntact = await watch(page, node, 'main form input')
  return { page, isIntact, intruder: await intrude(t, address, 'app', { isDocument }) }
}

/** Calls a method with each bad value in place of each argument. `valid` returns new arguments. */
const sendArguments = async (intruder, method, valid, isIntact) => {
  for (const i of valid().keys()) {
    for (const value of BAD_VALUES) {
      const args = valid().with(i, value)
      if (await intruder.call(method, args)) await isIntact([method, args])
    }
  }
}

for (const framework of FRAMEWORKS) {
  it(`the ${framework} template with a document survives any edit and argument`, async (t) => {
    const { page, isIntact, intruder } = await openTemplate(t, framework, 'document')
    const todos = [{ id: 'a', text: 'milk', done: false, author: 'guest' }]
    for (const variant of variantsOf(todos)) {
      if (!(await intruder.set('todos', variant))) continue
      await isIntact(variant)
      assert.ok(await intruder.call('add', ['b', 'tea']), describeValue(variant))
    }
    assert.ok(await intruder.set('todos', todos))
    assert.ok(!(await intruder.call('add', ['a', 'An id that is in use'])))
    await sendArguments(intruder, 'add', () => [randomUUID(), randomUUID()], isIntact)
    await addTodo(page, 'Last')
    await page.click('label:has-text("Last")')
    const stored =
      "import('/src/board.ts').then(({ board }) => board.settled().then(board.getState))"
    assert.equal((await page.evaluate(stored)).todos.at(-1).done, true)
  })
}

it('the template with a reducer survives any argument', async (t) => {
  const { page, isIntact, intruder } = await openTemplate(t, 'react', 'reducer')
  const { id } = await intruder.node.perform('add', ['milk'])
  await sendArguments(intruder, 'add', () => ['tea'], isIntact)
  await sendArguments(intruder, 'setDone', () => [id, true], isIntact)
  await sendArguments(intruder, 'remove', () => [id], isIntact)
  await page.waitForSelector('li:has-text("milk")')
})

const openExample = async (t, name, room, node, selector) => {
  const copy = (cwd) => cpSync(`www/examples/${name}`, cwd, { recursive: true })
  const { address } = await projectWith(copy).serve(t)
  const page = await openDevice(t, address)
  const isIntact = await watch(page, node, selector)
  return { page, isIntact, intruder: await intrude(t, address, room, { isDocument: false }) }
}

it('form: it survives any argument and presence', async (t) => {
  const node = "import('/src/node.js').then(({ node }) => node)"
  // Either the form can be filled in, or it can be started again.
  const usable = '[name=place]:enabled, button:text("Plan another trip")'
  const { page, isIntact, intruder } = await openExample(t, 'form', 'trip', node, usable)
  await sendPresence(intruder, page, node, { name: 'Ben', field: 'place' }, isIntact)
  await sendArguments(intruder, 'fill', () => ['notes', 'text'], isIntact)
  for (const name of BAD_VALUES) {
    await intruder.call('startAnew')
    for (const field of ['place', 'day', 'people', 'food'])
      assert.ok(await intruder.call('fill', [field, '1']))
    await intruder.call('send', [name])
    await isIntact(name)
  }
})

const openWorkspace = (t) => openExample(t, 'workspace', 'workspace-list', LIST, 'nav a')
const LIST = "import('/src/list.js').then(({ list }) => list)"

it("workspace: the list survives any user's presence", async (t) => {
  const { page, isIntact, intruder } = await openWorkspace(t)
  const presence = { name: 'Ben', color: 'red', documentId: 'welcome' }
  await sendPresence(intruder, page, LIST, presence, isIntact)
})

it('workspace: the list survives any argument', async (t) => {
  const { page, isIntact, intruder } = await openWorkspace(t)
  await sendArguments(intruder, 'add', () => [randomUUID()], isIntact)
  await sendArguments(intruder, 'rename', () => ['welcome', {}], isIntact)
  await sendArguments(intruder, 'remove', () => [randomUUID()], isIntact)
  assert.deepEqual(await page.locator('nav span').allTextContents(), ['Welcome'])
})
