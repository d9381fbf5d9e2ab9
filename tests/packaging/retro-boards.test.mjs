// The production build of the retro example: its list, invitations and status messages.
// `CONFLUX_SHOTS=FOLDER` saves screenshots.
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { openPage } from '../browser/support.mjs'
import {
  addCard,
  attachChart,
  column,
  createBoard,
  createLink,
  hasCards,
  hasStatus,
  isRejected,
  join,
  logIn,
  openDevice,
  openFirstView,
  shots,
  startBuilt,
  vote,
} from './retro-app.mjs'
import {
  REMOVED,
  UNSENT,
  VIEWING,
  boxOf,
  changeMember,
  controlSockets,
  controlsOf,
  hasUnsaved,
  project,
  remove,
  setRole,
  setUp,
  setUpEditor,
  typeAtEnd,
  watchFor,
} from './retro-built.mjs'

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
  await ben.waitForSelector(
    '.panel:has-text("This link has expired"):has-text("Ask for a new one")',
  )
  await shots(ben, 'expired')
  await ben.goto(await createLink(ann, 'viewer'))
  await ben.waitForSelector('text=Join the board')

  for (const address of [ann.url(), new URL('/', ann.url()).href]) {
    await ann.context().clearCookies({ name: 'connect.sid' })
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
  await ben.waitForSelector(VIEWING)
  await hasCards(ben, 'Went well', ['Friday demos'])
  await ben.waitForSelector('[role=timer]')
  assert.equal(await controlsOf(ben).count(), 0)
  const buttons = await ben.locator('header > button:visible').allTextContents()
  assert.deepEqual(buttons, ['History', 'Members', 'Log out'])
  await shots(ben, 'viewer')
  const [banner, cards] = [await boxOf(ben, VIEWING), await boxOf(ben, 'main')]
  assert.ok(banner.y + banner.height <= cards.y, 'the banner is above the cards')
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
  await ben.waitForSelector(VIEWING)
  assert.equal(await sawRefusal(), false)

  const sawLogin = await watchFor(ben, '.login')
  await changeMember(ann, remove)
  await ben.waitForSelector(REMOVED)
  assert.equal(await ben.locator('.unsaved').count(), 0)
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
  await ben.reload()
  await hasUnsaved(ben, 'Friday demos are fun')
  await shots(ben, 'unsaved')
  await ben.click('.unsaved >> text=Close')
  await ben.reload()
  await ben.waitForSelector('conflux-avatars [title*=Ann]')
  assert.equal(await ben.locator('.unsaved').count(), 0)

  await meanwhile(' as an editor', async () => {
    await changeMember(ann, setRole('viewer'))
    await ann.waitForFunction(`document.querySelector('dialog li select').value === 'viewer'`)
  })
  await hasUnsaved(ben, 'Stays as an editor')
  await ben.click('.unsaved >> text=Close')
  await changeMember(ann, setRole('editor'))
  await ben.waitForSelector('main textarea:read-write')
  await ben.waitForSelector('.last', { state: 'detached' })

  await meanwhile(' as a member', async () => {
    await changeMember(ann, remove)
    await ann.waitForSelector('dialog li select', { state: 'detached' })
  })
  await ben.waitForSelector(REMOVED)
  await hasUnsaved(ben, 'Stays as a member')
  await ben.reload()
  await hasUnsaved(ben, 'Stays as a member')

  await ben.click('text=Go to your boards')
  const row = ben.locator('li:has-text("A board that you can no longer open")')
  await row.waitFor()
  await shots(ben, 'list-unreachable')
  ben.once('dialog', (dialog) => dialog.accept())
  await Promise.all([ben.waitForEvent('load'), row.getByText('Discard').click()])
  await createBoard(ben, 'Own board')
  await ben.waitForSelector('conflux-avatars [part~=own]')
  await ben.getByLabel('Your boards').click()
  await ben.waitForSelector('text=Own board')
  assert.equal(await row.count(), 0)
})

it('other pages tell of unsent changes, and the board keeps what the list could not send', async (t) => {
  const { server, ann, ben, sockets } = await setUpEditor(t)
  const shared = ben.url()
  await ben.goto(server.address)
  await createBoard(ben, 'Own board')
  const own = ben.url()
  await ben.goto(shared)
  await ben.waitForSelector('conflux-avatars [title*=Ann]')
  await sockets.cut()
  await typeAtEnd(ben, ' are fun')
  await hasStatus(ben, UNSENT)
  await column(ann, 'Went well').getByText('Delete').click()

  await ben.goto(server.address)
  await ben.waitForSelector('li:has-text("Sprint 44"):has-text("unsent changes")')
  await shots(ben, 'list-unsent')
  await ben.goto(own)
  await sockets.mend()
  await hasStatus(ben, 'Another of your boards has unsent changes.')
  await ben.getByLabel('Your boards').click()
  await ben.click('li:has-text("a change was not saved") a')
  await hasUnsaved(ben, 'Friday demos are fun')
})

it("a logout clears the other windows, and they do not show the last user's board", async (t) => {
  const { server, ann } = await setUp(t, 'Private')
  const [board, list] = await Promise.all(
    [ann.url(), server.address].map((address) => openPage(ann.context(), address)),
  )
  await hasCards(board, 'Went well', ['Friday demos'])
  await list.waitForSelector('text=Private')

  await ann.click('text=Log out')
  for (const page of [board, list, ann]) await page.waitForSelector('.login')
  const sawBoard = await watchFor(board, 'main')
  await logIn(ann, 'Cleo')
  await board.waitForSelector('text=You cannot open this board')
  await list.waitForSelector('header small:text-is("Cleo")')
  assert.equal(await list.getByText('Private').count(), 0)
  assert.equal(await sawBoard(), false)
})

it('a logout without a connection leaves the board as it is', async (t) => {
  const { server, ann } = await setUp(t, 'Train')
  await ann.waitForSelector('conflux-avatars [part~=own]')
  await server.stop()
  await addCard(ann, 'Actions', 'Unsent')
  await ann.click('text=Log out')
  await isRejected(ann, 'You are still logged in, because the server does not answer.')
  await addCard(ann, 'Actions', 'Another')
  await hasCards(ann, 'Actions', ['Unsent', 'Another'])
  await hasStatus(ann, UNSENT)

  await startBuilt(t, project, server.port)
  const other = await logIn(await openDevice(t, ann.url()), 'Ann')
  await hasCards(other, 'Actions', ['Unsent', 'Another'])
  assert.equal(await ann.locator('.unsaved').count(), 0)
})

it('a member who is removed while typing gets their text, also after a reload', async (t) => {
  const { ann, ben, sockets } = await setUpEditor(t)
  sockets.hold()
  await typeAtEnd(ben, ' are fun')
  await addCard(ben, 'Actions', 'Added')
  await column(ben, 'To improve').getByPlaceholder('Add a card').fill('Half a thou')
  await changeMember(ann, remove)
  await ben.waitForSelector(REMOVED)
  await hasUnsaved(ben, 'Friday demos are fun\nAdded\nHalf a thou')
  await shots(ben, 'removed-unsaved')
  await ben.reload()
  await hasUnsaved(ben, 'Friday demos are fun\nAdded\nHalf a thou')
  assert.equal(await ben.locator('main').count(), 0)
  await shots(ben, 'removed-reloaded')
})

it('the cards stay on screen during a change of role', async (t) => {
  const { ann, ben, sockets } = await setUpEditor(t)
  await ben.evaluate(() => {
    globalThis.shown = new Set()
    new MutationObserver(() => {
      const fields = [...document.querySelectorAll('main textarea')]
      globalThis.shown.add(fields.flatMap((it) => (it.checkVisibility() ? it.value : [])).join())
    }).observe(document, { subtree: true, childList: true })
  })
  sockets.hold()
  await typeAtEnd(ben, '!')
  await ben.evaluate('shown.clear()')
  const asked = new Promise((resolve) => ben.route(/conflux.*token/, resolve, { times: 1 }))
  await changeMember(ann, setRole('viewer'))
  const request = await asked
  await shots(ben, 'role-change')
  assert.deepEqual(await ben.evaluate('[...shown]'), ['Friday demos!,Saved'])
  sockets.drop()
  await request.continue()
  await ben.waitForSelector(VIEWING)
  await hasUnsaved(ben, 'Friday demos!')
  await hasCards(ben, 'Went well', ['Friday demos'])
  for (const texts of await ben.evaluate('[...shown]'))
    assert.match(texts, /^Friday demos!?,Saved$/)
})

it('a board with votes and images', async (t) => {
  const { server, ann } = await setUp(t, 'Sprint 45 of the team for payments')
  const link = await createLink(ann, 'editor')

  await t.test('the tab has its title', async () => {
    assert.equal(await ann.title(), 'Sprint 45 of the team for payments')
  })

  await t.test('an image that is too large', async () => {
    const file = path.join(project.cwd, 'large.png')
    writeFileSync(file, Buffer.concat([await ann.screenshot(), Buffer.alloc(26 * 2 ** 20)]))
    await ann.setInputFiles('[type=file]', file)
    await isRejected(ann, 'That image is too large')
  })

  await t.test('a portrait image is shown whole, and can be removed', async () => {
    await attachChart(ann, 900)
    const image = await ann.waitForSelector('img[data-state=ready]')
    await shots(ann, 'portrait')
    assert.equal(await image.evaluate((it) => getComputedStyle(it).objectFit), 'contain')
    await ann.click('text=Remove image')
    await ann.waitForSelector('text=Add image')
    await ann.click('text=Undo')
    await ann.waitForSelector('img[data-state=ready]')
  })

  await t.test('the open Share dialog shows who joins', async () => {
    await ann.click('header > button:text-is("Share")')
    await join(t, link, 'Ben')
    await ann.waitForSelector('dialog li:has-text("Ben")')
  })
  await ann.keyboard.press('Escape')

  await t.test('a cast vote says so', async () => {
    await ann.click('text=Start voting')
    await vote(ann, 0)
    await shots(ann, 'voted')
    assert.equal(await ann.textContent('[aria-pressed=true]'), 'Voted')
  })

  await t.test("a phone's header has two rows", async () => {
    await ann.setViewportSize({ width: 390, height: 760 })
    assert.ok((await boxOf(ann, 'header')).height < 120)
  })

  await server.stop()
  await t.test('nobody votes while disconnected', () =>
    ann.waitForSelector('[aria-pressed]:disabled'),
  )

  await t.test('the history without a server', async () => {
    await ann.click('text=History')
    await isRejected(ann, 'The history cannot be loaded. Please try again later.')
  })
})

it('the list during a double click and an outage', async (t) => {
  const { server, ann } = await setUp(t, 'Sprint 46')
  await ann.goto(server.address)

  await t.test('a double click makes one copy', async () => {
    let copies = 0
    await ann.route(/duplicate$/, (route) => (copies++, route.continue()))
    await ann.locator('li:has-text("Sprint 46")').getByText('Duplicate').dblclick()
    await ann.waitForSelector('text=Copy of Sprint 46')
    assert.equal(copies, 1)
  })

  await server.stop()
  await t.test('a failed Create keeps the title', async () => {
    await ann.getByPlaceholder('Title of a new board').fill('Sprint 47')
    await ann.click('text=Create')
    await hasStatus(ann, 'Offline. This list may be out of date.')
    await ann.waitForSelector('button:enabled:text-is("Create")')
    await shots(ann, 'list-offline')
    assert.equal(await ann.getByPlaceholder('Title of a new board').inputValue(), 'Sprint 47')
  })

  await t.test('the list notices that the server is back', async (t) => {
    await startBuilt(t, project, server.port)
    await hasStatus(ann, '')
  })
})
