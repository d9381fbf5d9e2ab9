// The workspace example under double clicks, fast typing, outages and other users' deletions.
// `CONFLUX_SHOTS=FOLDER` saves screenshots.
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { pasteImage } from '../browser/paste.mjs'
import { freePort } from '../node/support.mjs'
import { run, start } from '../relay/support.mjs'
import {
  CODE,
  TEXT,
  expectLines,
  folder,
  newProfile,
  openDevice,
  throughLink,
} from './editor-pages.mjs'
import { acceptDialogs, activate, load, valueOf, waitFor } from './pages.mjs'
import { PHONE, doubleTap, screenshots } from './screens.mjs'

const cwd = mkdtempSync(path.join(folder, 'workspace-'))
cpSync('www/examples/workspace', cwd, { recursive: true })
// A preview has no development users.
const server = path.join(cwd, 'server.js')
writeFileSync(server, readFileSync(server, 'utf8').replace('devUser,', "devUser ?? 'ann',"))
const vite = path.join(folder, 'node_modules/vite/bin/vite.js')
await run(process.execPath, [vite, 'build'], { cwd })

const serve = async (t, port) => {
  const args = [vite, 'preview', '--host', '127.0.0.1', '--port', port]
  const started = start(t, process.execPath, args, { cwd, killSignal: 'SIGTERM' })
  await started.logged(/Local/)
  return started
}

const status = (page, text) => waitFor(page, 'output', { text })
const notice = (page, text) => waitFor(page, '[role=status]', { text })

/** Starts the server, and opens it for Ann at a desk and for Bob on a phone. */
const twoUsers = async (t) => {
  const port = await freePort()
  await serve(t, port)
  const open = async (name, options) => {
    const page = await openDevice(t, port, (link) => throughLink(t, port, link), options)
    await status(page, 'Saved')
    // Two random names can be equal, and the history would list them as one person.
    await page.fill('#name', name)
    return page
  }
  return [await open('Ann'), await open('Bob', PHONE)]
}
const goOffline = async (page) => {
  page.link.isDown = true
  page.link.cut()
  await status(page, 'Offline')
}
const visit = async (page, title) => {
  await activate(page, 'nav span', title)
  await waitFor(page, 'nav [aria-current] span', { text: title })
}
const write = async (page, editor, text) => {
  await page.click(editor)
  await page.keyboard.press('Control+End')
  await page.keyboard.type(text)
}
/** The first user adds a document, and the others open it. */
const addDocument = async ([author, ...others], title, text) => {
  await author.click('#add')
  await author.keyboard.type(title)
  await write(author, TEXT, text)
  await status(author, 'Saved')
  for (const page of others) await visit(page, title)
  await expectLines(others, TEXT, [text])
}
const deleteDocument = async (page) => {
  await acceptDialogs(page)
  await page.click('#delete')
  await waitFor(page, 'nav [aria-current] span', { text: 'Welcome' })
  await status(page, 'Saved')
}

it('a double click or tap acts once, and no letter that follows it is lost', async (t) => {
  const [ann, bob] = await twoUsers(t)
  const before = await ann.locator('nav a').count()
  await ann.dblclick('#add')
  await ann.keyboard.type('Clicked')
  await visit(bob, 'Clicked')
  await doubleTap(bob, '#add')
  await bob.keyboard.type('Tapped')
  await waitFor(ann, 'nav span', { text: 'Tapped' })
  assert.deepEqual((await ann.locator('nav span').allTextContents()).slice(before), [
    'Clicked',
    'Tapped',
  ])

  await write(ann, TEXT, 'a ')
  await ann.dblclick('[data-format=bold]')
  await ann.keyboard.type('bold word')
  await waitFor(ann, `${TEXT} strong`, { text: 'bold word' })
  await status(ann, 'Saved')

  await ann.dblclick('#versions')
  await expectLines([ann], '#past', ['a bold word'])
  await ann.click('dialog form button')
  await visit(ann, 'Tapped')
  await write(ann, TEXT, 'other')
  await status(ann, 'Saved')
  await ann.click('#versions')
  await expectLines([ann], '#past', ['other'])
})

it('typing after a pasted or moved image keeps the image', async (t) => {
  const pages = await twoUsers(t)
  const [ann, bob] = pages
  const images = (page) => page.locator(`${TEXT} img[data-state]`)
  await addDocument(pages, 'Pictures', 'Pic:')
  for (const count of [0, 1]) {
    await ann.evaluate(pasteImage, [TEXT, 480])
    await images(ann).nth(count).waitFor()
  }
  await ann.keyboard.type('caption')
  await expectLines(pages, TEXT, ['Pic:', 'caption'])
  assert.equal(await images(bob).count(), 2)

  await images(ann).first().click()
  await waitFor(ann, 'img.ProseMirror-selectednode')
  await ann.keyboard.press('Control+x')
  await ann.evaluate(`void document.querySelector('${TEXT}').editor.commands.focus('end')`)
  await ann.keyboard.press('Control+v')
  await ann.keyboard.type('moved')
  await expectLines(pages, TEXT, ['Pic:', 'caption', 'moved'])
  assert.equal(await images(bob).count(), 2)
})

it('History: two restores at once give the version once, and Back closes it', async (t) => {
  const pages = await twoUsers(t)
  const [ann, bob] = pages
  await addDocument(pages, 'Versions', 'Good text.')
  await write(ann, CODE, 'ok()')
  await expectLines(pages, CODE, ['ok()'])
  for (const editor of [TEXT, CODE]) {
    await bob.click(editor)
    await bob.keyboard.press('Control+a')
    await bob.keyboard.type('bad')
    await expectLines(pages, editor, ['bad'])
  }
  await status(bob, 'Saved')
  await screenshots(ann, 'workspace-document')
  for (const page of pages) {
    await page.click('#versions')
    // Ann's changes, which have ended before Bob's.
    await page.locator('#timeline li button').nth(1).click()
    await waitFor(page, 'dialog pre', { text: 'ok()' })
  }
  await screenshots(ann, 'workspace-history')
  // Both click within one round trip.
  const time = Date.now() + 500
  const restoreAt = (button, time) => void setTimeout(() => button.click(), time - Date.now())
  await Promise.all(pages.map((page) => page.locator('.now button').evaluate(restoreAt, time)))
  for (const page of pages) await waitFor(page, 'dialog[open]', { isGone: true })
  for (const page of pages) await status(page, 'Saved')
  await write(ann, CODE, ';')
  await write(bob, TEXT, '!')
  await expectLines(pages, CODE, ['ok();'])
  await expectLines(pages, TEXT, ['Good text.!'])

  await ann.click('#versions')
  await ann.goBack()
  await waitFor(ann, 'nav [aria-current] span', { text: 'Welcome' })
  assert.equal(await ann.isVisible('dialog'), false)

  await goOffline(bob)
  await bob.tap('#versions')
  await bob.waitForSelector('#timeline [role=alert]:not(:empty)')
  await screenshots(bob, 'workspace-history-offline')
})

it('History: a restore keeps what another user types during its round trip', async (t) => {
  const pages = await twoUsers(t)
  const [ann, bob] = pages
  await addDocument(pages, 'Round trip', 'Good text.')
  await write(bob, TEXT, '!')
  await expectLines(pages, TEXT, ['Good text.!'])
  await status(bob, 'Saved')
  await ann.click('#versions')
  await ann.locator('#timeline li button').nth(1).click()
  await waitFor(ann, '#past p', { text: 'Good text.' })
  ann.link.delay = 1500
  await ann.click('.now button')
  await write(bob, CODE, 'mine')
  await waitFor(ann, 'dialog[open]', { isGone: true })
  await status(ann, 'Saved')
  await expectLines(pages, TEXT, ['Good text.'])
  await expectLines(pages, CODE, ['mine'])
})

it('a deleted document says so, and hands back the text that was not saved', async (t) => {
  const pages = await twoUsers(t)
  const [ann, bob] = pages
  const offers = async (text) => {
    await notice(bob, 'This document was deleted.')
    await bob.waitForSelector('textarea')
    assert.equal(await valueOf(bob, 'textarea'), text)
    assert.equal(await bob.isVisible(TEXT), false)
    await status(bob, 'Not saved')
  }
  const meanwhile = {
    'it is open': () => {},
    'another one is open': () => visit(bob, 'Welcome'),
    'the page has reloaded': () => visit(bob, 'Welcome').then(() => bob.reload()),
  }
  for (const [title, leave] of Object.entries(meanwhile)) {
    await addDocument(pages, title, 'Saved text.')
    await goOffline(bob)
    await write(bob, TEXT, ' Precious wordz')
    await bob.keyboard.press('Backspace')
    await bob.keyboard.type('s\nand more')
    await leave()
    await deleteDocument(ann)
    bob.link.isDown = false
    await status(bob, 'Not saved')
    await visit(bob, 'Deleted document')
    await offers('Precious words\nand more')
    await bob.reload()
    await offers('Precious words\nand more')
    await screenshots(bob, 'workspace-deleted')
    await bob.tap('#dismiss')
    await visit(bob, 'Welcome')
    await status(bob, 'Saved')
  }

  await bob.evaluate("location.hash = 'mistyped'")
  await notice(bob, 'This document was deleted, or its link is wrong.')
  assert.deepEqual([await bob.isVisible(TEXT), await bob.textContent('output')], [false, ''])
})

it('a rejected change is "Not saved" until the user has undone it and tried again', async (t) => {
  const pages = await twoUsers(t)
  const [ann] = pages
  await addDocument(pages, 'Rejected', 'Before')
  await ann.locator(TEXT).evaluate(({ editor }) => {
    editor
      .chain()
      .selectAll()
      .setLink({ href: `https://example.com/${'x'.repeat(13e6)}` })
      .run()
  })
  await status(ann, 'Not saved')
  await ann.locator(TEXT).evaluate(({ editor }) => void editor.commands.unsetLink())
  await ann.click('#retry')
  await write(ann, TEXT, ' and after')
  await expectLines(pages, TEXT, ['Before and after'])
  await status(ann, 'Saved')
  assert.equal(await ann.isVisible('[role=alert]'), false)
})

it('a build reloads without its server, and saves when that is back', async (t) => {
  const port = await freePort()
  const first = await serve(t, port)
  const open = async (options) =>
    load(await (await newProfile(t, options)).firstPage(), `http://127.0.0.1:${port}/`)
  const [ann, bob] = [await open(), await open(PHONE)]
  await addDocument([ann], 'Never opened', 'Only Ann has seen this.')
  await addDocument([ann, bob], 'Train', 'Online.')
  await bob.waitForFunction('navigator.serviceWorker.controller')

  await first.stop()
  for (const page of [ann, bob]) await status(page, 'Offline')
  await write(bob, TEXT, ' Offline.')
  await bob.reload()
  await expectLines([bob], TEXT, ['Online. Offline.'])
  await visit(bob, 'Never opened')
  await notice(bob, 'This document is not on this device yet. It loads when you are online.')
  await screenshots(bob, 'workspace-offline')
  await bob.reload()
  await status(bob, 'Offline')

  await serve(t, port)
  await expectLines([bob], TEXT, ['Only Ann has seen this.'])
  await expectLines([ann], TEXT, ['Online. Offline.'])
  await status(bob, 'Saved')
  assert.equal(await bob.textContent('[role=status]'), '')
})
