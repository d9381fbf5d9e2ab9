// The production build of the retro example: its list, invitations and status messages.
// `CONFLUX_SHOTS=FOLDER` saves screenshots.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openPage } from '../browser/support.mjs'
import { eventually } from '../relay/support.mjs'
import {
  addCard,
  attachChart,
  column,
  createBoard,
  createLink,
  createProject,
  hasCards,
  hasStatus,
  join,
  logIn,
  openDevice,
  openFirstView,
  shots,
  startBuilt,
  vote,
} from './retro-app.mjs'

const project = createProject()
await project.run('npm run build')

const VIEWING = 'You can only view this board.'
const UNSENT = 'Offline. Your changes are kept here, and are sent later.'

/** Starts the server, and has Ann create a board with one card. */
const setUp = async (t, title) => {
  const server = await startBuilt(t, project)
  const ann = await logIn(await openDevice(t, server.address), 'Ann')
  await createBoard(ann, title)
  await addCard(ann, 'Went well', 'Friday demos')
  return { server, ann }
}

/** Notes whether a selector ever matches, from now on and after reloads. */
const watchFor = async (page, selector) => {
  const watch = (selector) =>
    new MutationObserver(() => {
      if (document.querySelector(selector)) sessionStorage[selector] = 'seen'
    }).observe(document, { subtree: true, childList: true, attributes: true, characterData: true })
  await page.addInitScript(watch, selector)
  await page.evaluate(watch, selector)
  return () => page.evaluate((selector) => selector in sessionStorage, selector)
}

/** Lets a test cut a page's sockets while its HTTP requests work, or delay what they send. */
const controlSockets = async (page) => {
  const [sockets, held] = [[], []]
  let state = 'open'
  await page.routeWebSocket(/conflux/, (socket) => {
    if (state === 'cut') return socket.close()
    const server = socket.connectToServer()
    socket.onMessage((it) => (state === 'held' ? held.push([server, it]) : server.send(it)))
    sockets.push(socket, server)
  })
  await page.reload()
  await page.waitForSelector('conflux-avatars [part~=own]')
  return {
    hold: () => (state = 'held'),
    async cut() {
      state = 'cut'
      for (const socket of sockets.splice(0)) await socket.close()
    },
    async mend() {
      state = 'open'
      for (const [server, message] of held.splice(0)) server.send(message)
    },
  }
}

const changeMember = async (owner, change) => {
  await owner.click('header > button:text-is("Share")')
  await change(owner.locator('dialog li:has-text("Ben")'))
  await owner.keyboard.press('Escape')
}
const setRole = (role) => (row) => row.locator('select').selectOption(role)
const remove = (row) => row.getByText('Remove').click()

const typeAtEnd = async (page, text) => {
  await page.locator('main textarea').first().press('End')
  await page.keyboard.type(text)
}
const hasUnsaved = (page, text) =>
  eventually(async () => (await page.getByLabel('Not saved').inputValue()).trim() === text)
const controlsOf = (page) =>
  page
    .locator('main')
    .locator('button, input, .handle, textarea:read-write')
    .filter({ visible: true })

it('a user creates, renames, duplicates and deletes boards', async (t) => {
  const { address } = await startBuilt(t, project)
  const cleo = await openDevice(t, address)
  await shots(cleo, 'login')
  await logIn(cleo, 'Cleo')
  await cleo.waitForSelector('text=No boards yet')
  await shots(cleo, 'list-empty')
  await createBoard(cleo, 'Sprint 41')
  await addCard(cleo, 'Went well', 'Friday demos')
  await attachChart(cleo)
  await cleo.click('text=Start voting')
  await vote(cleo, 0)
  const other = await logIn(await openDevice(t, cleo.url()), 'Cleo')
  await other.waitForSelector('img[data-state=ready]')

  await cleo.getByLabel('Your boards').click()
  const row = (title) => cleo.locator(`li:has(strong:text-is("${title}"))`)
  await row('Sprint 41').getByText('Duplicate').click()
  await row('Copy of Sprint 41').getByText('Rename').click()
  await cleo.getByLabel('Title', { exact: true }).fill(' ')
  await cleo.click('text=Save')
  await cleo.waitForSelector('.toast:text-is("Enter a title")')
  await cleo.getByLabel('Title', { exact: true }).fill('Sprint 42')
  await shots(cleo, 'list-rename')
  await cleo.click('text=Save')
  await row('Sprint 42').waitFor()
  await shots(cleo, 'list')

  const sawLogin = await watchFor(other, '.login')
  cleo.once('dialog', (dialog) => dialog.accept())
  await row('Sprint 41').getByText('Delete').click()
  await row('Sprint 41').waitFor({ state: 'detached' })
  await other.waitForSelector('text=This board was deleted')
  assert.equal(await sawLogin(), false)
  await shots(other, 'deleted')

  await other.click('text=Go to your boards')
  await other.click('text=Sprint 42')
  await hasCards(other, 'Went well', ['Friday demos'])
  await other.waitForSelector('img[data-state=ready]')
  await other.waitForSelector('text=Start voting')

  const tab = await openPage(cleo.context(), other.url())
  await hasCards(tab, 'Went well', ['Friday demos'])
  await cleo.click('text=Log out')
  await cleo.waitForSelector('.login')
  await tab.evaluate("void dispatchEvent(new Event('focus'))")
  await tab.waitForSelector('.login')
  assert.doesNotMatch(await cleo.evaluate('JSON.stringify(localStorage)'), /Sprint/)
})

it('a visitor logs in first, and a stranger sees nothing', async (t) => {
  const { ann } = await setUp(t, 'Private')
  const ben = await openDevice(t, ann.url())
  const sawBoard = await watchFor(ben, 'main, header')
  await ben.reload()
  await logIn(ben, 'Ben')
  await ben.waitForSelector('text=You cannot open this board')
  assert.equal(ben.url(), ann.url())
  assert.equal(await sawBoard(), false)
  await shots(ben, 'stranger')

  await ben.goto(`${ann.url().replace('boards', 'join')}#guess`)
  await ben.click('text=Join the board')
  await ben.waitForSelector('.toast:has-text("This link is not valid")')

  for (const address of [ann.url(), new URL('/', ann.url()).href]) {
    await ann.context().clearCookies({ name: /^session/ })
    await ann.goto(address)
    await logIn(ann, 'Ann')
    await ann.waitForSelector('text=Private')
    assert.equal(ann.url(), address)
  }
})

it('an owner invites a viewer, changes their role, and removes them', async (t) => {
  const { ann } = await setUp(t, 'Sprint 43')
  await addCard(ann, 'To improve', 'Reviews wait for days')
  await ann.click('text=Start voting')
  const ben = await logIn(await openDevice(t, await createLink(ann, 'viewer')), 'Ben')
  await ben.waitForSelector('text=You are invited')
  await shots(ben, 'join')
  await ben.click('text=Join the board')
  await hasStatus(ben, VIEWING)
  await hasCards(ben, 'Went well', ['Friday demos'])
  await ben.waitForSelector('[role=timer]')
  assert.equal(await controlsOf(ben).count(), 0)
  const buttons = await ben.locator('header > button:visible').allTextContents()
  assert.deepEqual(buttons, ['History', 'Members', 'Log out'])
  await shots(ben, 'viewer')
  await ben.click('text=History')
  await ben.getByLabel('Moment').press('Home')
  assert.ok(await ben.getByText('Restore this version').isHidden())
  await ben.keyboard.press('Escape')
  await ben.click('text=Members')
  await shots(ben, 'members')
  assert.equal(await ben.locator('dialog select').count(), 0)
  await ben.keyboard.press('Escape')

  const early = await openFirstView(t, ben.url())
  await logIn(early, 'Ben')
  await early.waitForSelector('h1:text-is("Sprint 43")')
  await hasCards(early, 'Went well', ['Friday demos'])
  assert.equal(await controlsOf(early).count(), 0, 'before the engine has loaded')
  await early.close()

  const sawRefusal = await watchFor(ben, '.panel')
  await changeMember(ann, async (row) => {
    await row.waitFor()
    await shots(ann, 'share')
    await setRole('editor')(row)
  })
  await addCard(ben, 'Actions', 'From Ben')
  await hasCards(ann, 'Actions', ['From Ben'])
  await changeMember(ann, setRole('viewer'))
  await hasStatus(ben, VIEWING)
  assert.equal(await sawRefusal(), false)

  const sawLogin = await watchFor(ben, '.login')
  await changeMember(ann, remove)
  await ben.waitForSelector('h1:text-is("You no longer have access")')
  await shots(ben, 'removed')
  await ben.reload()
  await ben.waitForSelector('text=You cannot open this board')
  assert.equal(await sawLogin(), false)
})

it('edits survive an outage with a reload, and the page says what is unsaved', async (t) => {
  const { server, ann } = await setUp(t, 'Outage')
  const ben = await join(t, await createLink(ann, 'editor'), 'Ben')
  const sockets = await controlSockets(ben)

  await t.test('typing shows no message, and a slow save does', async () => {
    const sawMessage = await watchFor(ben, '.status:not(:empty)')
    await sockets.hold()
    // The message's delay gets longer, so that a slow machine cannot exceed it.
    await ben.evaluate(() => {
      const { setTimeout } = window
      window.setTimeout = (run, ms, ...args) => setTimeout(run, ms === 2000 ? 1e6 : ms, ...args)
    })
    await typeAtEnd(ben, ' work')
    await sockets.mend()
    await hasCards(ann, 'Went well', ['Friday demos work'])
    assert.equal(await sawMessage(), false)
    await ben.reload()
    await ben.waitForSelector('conflux-avatars [title*=Ann]')
    await sockets.hold()
    await typeAtEnd(ben, '!')
    await hasStatus(ben, 'Saving your changes…')
    await sockets.mend()
    await hasStatus(ben, '')
  })

  await t.test('a reload without a connection', async () => {
    await sockets.cut()
    await hasStatus(ben, 'Offline. Reconnecting…')
    await addCard(ben, 'Actions', 'On the train')
    await hasStatus(ben, UNSENT)
    await shots(ben, 'offline')
    await ben.reload()
    await hasCards(ben, 'Actions', ['On the train'])
    await hasStatus(ben, UNSENT)
    await sockets.mend()
    await hasCards(ann, 'Actions', ['On the train'])
    await hasStatus(ben, '')
  })

  await t.test('the list sends what a closed board has left', async () => {
    await server.stop()
    await addCard(ben, 'Actions', 'Left behind')
    await hasStatus(ben, UNSENT)
    await ben.goto('about:blank')
    await startBuilt(t, project, server.port)
    await ben.goto(server.address)
    await hasCards(ann, 'Actions', ['On the train', 'Left behind'])
  })
})

it('text that cannot be saved is handed back', async (t) => {
  const { ann } = await setUp(t, 'Lost text')
  await addCard(ann, 'Actions', 'Stays')
  const ben = await join(t, await createLink(ann, 'editor'), 'Ben')
  const sockets = await controlSockets(ben)
  const witness = await logIn(await openDevice(t, ann.url()), 'Ann')
  await hasCards(witness, 'Went well', ['Friday demos'])
  const meanwhile = async (text, change) => {
    await hasStatus(ben, '')
    await sockets.cut()
    await hasStatus(ben, 'Offline. Reconnecting…')
    await typeAtEnd(ben, text)
    await change()
    await sockets.mend()
  }

  await meanwhile(' are fun', async () => {
    await column(ann, 'Went well').getByText('Delete').click()
    await hasCards(witness, 'Went well', [])
  })
  await hasUnsaved(ben, 'Friday demos are fun')
  await shots(ben, 'unsaved')
  await ben.click('.unsaved >> text=Close')

  await meanwhile(' as an editor', async () => {
    await changeMember(ann, setRole('viewer'))
    await ann.waitForFunction(`document.querySelector('dialog li select').value === 'viewer'`)
  })
  await hasUnsaved(ben, 'Stays as an editor')
  await ben.click('.unsaved >> text=Close')
  await changeMember(ann, setRole('editor'))

  await meanwhile(' as a member', async () => {
    await changeMember(ann, remove)
    await ann.waitForSelector('dialog li select', { state: 'detached' })
  })
  await hasStatus(ben, 'You no longer have access. Copy your unsaved text.')
  await hasCards(ben, 'Actions', ['Stays as a member'])
  assert.equal(await controlsOf(ben).count(), 0)
  await shots(ben, 'removed-unsaved')
  await ben.reload()
  await hasStatus(ben, 'You no longer have access. Copy your unsaved text.')
  await hasCards(ben, 'Actions', ['Stays as a member'])
})
