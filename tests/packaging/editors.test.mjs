// Tiptap and CodeMirror with the Yjs provider: the examples of docs/editors.md, and the workspace
// example with 200 ms of latency. `CONFLUX_SHOTS=FOLDER` saves screenshots.
// `CONFLUX_ENGINE` selects the browser.
import assert from 'node:assert/strict'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { pasteImage } from '../browser/paste.mjs'
import { snippets, startRelay } from '../node/support.mjs'
import { eventually, folderWith, program, run } from '../relay/support.mjs'
import {
  CODE,
  TEXT,
  expectLines,
  folder,
  moveTo,
  newProfile,
  openDevice,
  preview,
  throughLink,
} from './editor-pages.mjs'
import { acceptDialogs, activate, click, load, type, valueOf, waitFor } from './pages.mjs'

/** A Vite plugin that sets a page's `globalThis.relay` to the `relay` in its query. */
const relayFromQuery = {
  name: 'relay-from-query',
  transformIndexHtml: () => [
    {
      tag: 'script',
      children: "globalThis.relay = new URLSearchParams(location.search).get('relay') ?? undefined",
    },
  ],
}

const commandIn =
  (data) =>
  (...args) =>
    run(program, [...args, '--data', data], { cwd: data })

/** Serves an app beside a relay. */
const serve = async (t, root) => {
  const port = await preview(t, { root, plugins: [relayFromQuery], configFile: false })
  const [address, data] = [`http://127.0.0.1:${port}`, folderWith()]
  const relay = await startRelay({
    args: ['--data', data, '--history', '1', '--allow-origin', address],
  })
  t.after(() => relay.stop())
  const newDevice = () =>
    openDevice(t, relay.port, (link) => `${address}/?relay=ws://127.0.0.1:${link.port}/ws`)
  return { address, newDevice, command: commandIn(data) }
}

/** Serves the workspace with its own server, and at `address` without one. */
const serveWorkspace = async (t) => {
  const root = path.join(folder, 'examples/workspace')
  // A preview has no development users.
  const server = path.join(root, 'server.js')
  await writeFile(server, (await readFile(server, 'utf8')).replace('devUser,', "devUser ?? 'ann',"))
  const build = { outDir: 'dist-tabs' }
  const tabs = await preview(t, { root, mode: 'tabs', build, configFile: false })
  const port = await preview(t, { root })
  return {
    address: `http://127.0.0.1:${tabs}`,
    newDevice: () => openDevice(t, port, (link) => throughLink(t, port, link)),
    command: commandIn(path.join(root, 'conflux-data')),
  }
}

const shot = (page, name) =>
  process.env.CONFLUX_SHOTS &&
  page.screenshot({ path: path.join(process.env.CONFLUX_SHOTS, `workspace-${name}.png`) })

/** Writes the first three examples as an app, and serves it. `adapt` gets the text of `doc.js`. */
const serveDocs = async (t, name, adapt = (code) => code) => {
  const root = path.join(folder, name)
  const [doc, tiptap, codemirror] = (await snippets('docs/editors.md', 'jsx')).map(
    ({ code }) => code,
  )
  const files = {
    'index.html':
      '<!doctype html><div id="text"></div><div id="code"></div><script type="module" src="main.js"></script>',
    'main.js':
      "import { provider } from './doc.js'; import { editor } from './tiptap.js'; import { view } from './codemirror.js'; globalThis.app = { provider, editor, view }",
    'doc.js': adapt(doc),
    'tiptap.js': tiptap,
    'codemirror.js': codemirror,
  }
  await mkdir(root, { recursive: true })
  for (const [name, text] of Object.entries(files)) await writeFile(path.join(root, name), text)
  return serve(t, root)
}

it('docs: as they are written, the examples share Tiptap and CodeMirror between tabs', async (t) => {
  const { address } = await serveDocs(t, 'editors-tabs')
  const { context, firstPage } = await newProfile(t)
  const tabs = [
    await load(await firstPage(), address),
    await load(await context.newPage(), address),
  ]
  await click(tabs[1], TEXT)
  await type(tabs[1], 'text')
  await click(tabs[1], '.cm-line')
  await type(tabs[1], 'code')
  await expectLines(tabs, TEXT, ['text'])
  await expectLines(tabs, CODE, ['code'])
})

it('docs: two devices share Tiptap and CodeMirror, also after a large paste, a rejected one, a reload while offline and a restore', async (t) => {
  const channel = "{ name: 'websocket', url: globalThis.relay, room: 'document' }"
  const { newDevice, command } = await serveDocs(t, 'editors', (code) =>
    code.replace(/cluster: .*\n.*/, `channel: ${channel}, offline: true`),
  )
  const pages = [await newDevice(), await newDevice()]
  const [ann, ben] = pages

  await click(ann, TEXT)
  await type(ann, 'before')
  await expectLines(pages, TEXT, ['before'])
  await waitFor(ben, '.collaboration-carets__label', { text: 'Ann' })

  // In base64 this is more than `maxActionBytes`.
  await ben.evaluate(
    "app.view.dispatch({ changes: { from: 0, insert: 'a line\\n'.repeat(720_000) } })",
  )
  await ann.waitForFunction('app.view.state.doc.length === 5_040_000')
  await click(ben, '.cm-line')
  await ben.keyboard.press('Control+z')
  await type(ben, 'a day of work')
  await expectLines(pages, CODE, ['a day of work'])

  await acceptDialogs(ann)
  await ann.evaluate(
    "void app.editor.chain().selectAll().setLink({ href: 'https://example.com/' + 'x'.repeat(13e6) }).run()",
  )
  await ann.waitForFunction('dialogs.length === 1')
  await ann.waitForFunction('app.editor.isEditable && !app.provider.error')
  await moveTo(ann, 'end')
  await type(ann, ' and after')
  await expectLines(pages, TEXT, ['before and after'])
  assert.equal(await ben.evaluate(`document.querySelectorAll('${TEXT} a').length`), 0)

  await ann.evaluate('app.provider.node.simulate({ isolated: true })')
  await type(ann, ' and offline')
  await click(ann, '.cm-line')
  await type(ann, ' offline')
  await ann.reload()
  await expectLines(pages, TEXT, ['before and after and offline'])
  await expectLines(pages, CODE, ['a day of work offline'])

  await command('room', 'export', 'document', 'good.room')
  await ben.evaluate("void app.editor.commands.setContent('<p>vandalized</p>')")
  await expectLines(pages, TEXT, ['vandalized'])
  for (const page of pages) await page.evaluate('globalThis.isOld = true')
  await command('room', 'import', '--replace', 'good.room')
  // A call fails while its page reloads.
  const hasReloaded = (page) =>
    page.evaluate('!globalThis.isOld && globalThis.app?.provider.synced').catch(() => false)
  for (const page of pages) await eventually(() => hasReloaded(page))
  await expectLines(pages, TEXT, ['before and after and offline'])
})

it('workspace', async (t) => {
  const DELETED = 'This document was deleted.'
  const { address, newDevice, command } = await serveWorkspace(t)
  const status = (page, text) => waitFor(page, 'output', { text })
  const welcome = (page) =>
    page.waitForFunction("location.hash === '#welcome'", null, { polling: 50 })
  const showsImage = (page, editor = TEXT) =>
    page.waitForFunction(
      `document.querySelector('${editor} img[src]')?.naturalWidth === 480`,
      null,
      { polling: 50 },
    )
  const rename = async (page, name) => {
    // The app starts after the page has loaded, and then sets the name.
    await waitFor(page, TEXT)
    await click(page, '#name')
    await page.evaluate("document.querySelector('#name').select()")
    await type(page, name)
  }
  const deleteDocument = async (page, viewers, title) => {
    await acceptDialogs(page)
    await click(page, '#delete')
    await welcome(page)
    for (const viewer of viewers) {
      if (viewer !== page) await waitFor(viewer, '[role=status]', { text: DELETED })
      await waitFor(viewer, 'nav span', { text: title, isGone: true })
    }
  }

  const addDocument = async (page, title) => {
    await click(page, '#add')
    await type(page, title)
    await status(page, 'Saved')
    await click(page, TEXT)
  }
  /** Cuts the open document's image, pastes it into a new document, and deletes the first one. */
  const moveImage = async (page, from, to) => {
    await click(page, `${TEXT} img[src]`)
    await waitFor(page, 'img.ProseMirror-selectednode')
    await page.keyboard.press('Control+x')
    await waitFor(page, `${TEXT} img[src]`, { isGone: true })
    await addDocument(page, to)
    await page.keyboard.press('Control+v')
    await showsImage(page)
    await activate(page, 'nav span', from)
    await waitFor(page, 'nav [aria-current] span', { text: from })
    await deleteDocument(page, [page], from)
  }

  await t.test('tabs share it without a server, and it outlives them', async (t) => {
    const { context } = await newProfile(t)
    const openTab = async () => load(await context.newPage(), address)
    const tabs = [await openTab(), await openTab()]
    await status(tabs[0], 'Saved')
    await shot(tabs[0], 'empty')
    await click(tabs[0], TEXT)
    await type(tabs[0], 'No server')
    await expectLines(tabs, TEXT, ['No server'])
    await tabs[0].evaluate(pasteImage, [TEXT, 480])
    await showsImage(tabs[1])
    await Promise.all(tabs.map((tab) => tab.close()))
    const tab = await openTab()
    await expectLines([tab], TEXT, ['No server', ''])
    await showsImage(tab)
    await addDocument(tab, 'Draft')
    await tab.evaluate(pasteImage, [TEXT, 480])
    const draft = await tab.evaluate('location.hash')
    await moveImage(tab, 'Draft', 'Final')
    await activate(tab, 'nav span', 'Final')
    await showsImage(tab)
    await tab.evaluate(`location.hash = '${draft}'`)
    await waitFor(tab, '[role=status]', {
      text: 'This document was deleted, or its link is wrong.',
    })
    await waitFor(tab, 'article[hidden]')
  })

  // CodeMirror shares a caret only from a window with the focus. In WebKit that is the last one.
  const [ben, ann] = [await newDevice(), await newDevice()]
  const pages = [ann, ben]

  await t.test(
    'two users type at once, see each other’s carets, and undo only their own typing',
    async () => {
      await rename(ann, 'Ann')
      await rename(ben, 'Ben')
      await click(ann, '#add')
      await type(ann, 'Launch plan')
      await click(ann, TEXT)
      await type(ann, 'we ship on Friday.\n## Still open\n- Write the announcement')
      await activate(ben, 'nav span', 'Launch plan')
      await expectLines(pages, TEXT, ['we ship on Friday.', 'Still open', 'Write the announcement'])
      await moveTo(ben, 'start')
      await Promise.all([type(ann, '\nRecord the demo'), type(ben, 'If all tests pass, ')])
      const rest = ['Still open', 'Write the announcement', 'Record the demo']
      await expectLines(pages, TEXT, ['If all tests pass, we ship on Friday.', ...rest])
      await waitFor(ann, '.collaboration-carets__label', { text: 'Ben' })

      await click(ann, CODE)
      await type(ann, "const day = 'Friday'\nship(day)")
      await expectLines(pages, CODE, ["const day = 'Friday'", 'ship(day)'])
      await waitFor(ben, '.cm-ySelectionInfo', { text: 'Ann' })
      await waitFor(ben, 'nav [aria-current] abbr[title=Ann]')
      await shot(ann, 'ann')
      await shot(ben, 'ben')

      // A slow machine may have paused between keys, which ends a step.
      for (let i = 0; i < 20; i++) await ben.keyboard.press('Control+z')
      await expectLines(pages, TEXT, ['we ship on Friday.', ...rest])
      await click(ben, CODE)
      await ben.keyboard.press('Control+End')
      await type(ben, ' // soon')
      await expectLines(pages, CODE, ["const day = 'Friday'", 'ship(day) // soon'])
      for (let i = 0; i < 30; i++) await ann.keyboard.press('Control+z')
      await expectLines(pages, CODE, [' // soon'])
    },
  )

  await t.test('what is typed offline survives a reload, and merges', async () => {
    const rest = ['Still open', 'Write the announcement']
    await status(ann, 'Saved')
    ann.link.isDown = true
    ann.link.cut()
    await status(ann, 'Offline')
    await moveTo(ann, 'end')
    await type(ann, ' on the train')
    await ann.reload()
    await expectLines([ann], TEXT, ['we ship on Friday.', ...rest, 'Record the demo on the train'])
    await moveTo(ann, 'end')
    await type(ann, ' home')
    await ann.setViewportSize?.({ width: 390, height: 760 })
    await shot(ann, 'offline')
    await moveTo(ben, 'start')
    await type(ben, 'Good news: ')
    ann.link.isDown = false
    await expectLines(pages, TEXT, [
      'Good news: we ship on Friday.',
      ...rest,
      'Record the demo on the train home',
    ])
  })

  const lines = [
    'Good news: we ship on Friday.',
    'Still open',
    'Write the announcement',
    'Record the demo on the train home',
  ]

  await t.test('an earlier version is restored as an edit, for everybody', async () => {
    await status(ann, 'Saved')
    await ben.evaluate(
      `void document.querySelector('${TEXT}').editor.commands.setContent('<p>vandalized</p>')`,
    )
    await expectLines(pages, TEXT, ['vandalized'])
    await status(ben, 'Saved')
    await click(ben, '#versions')
    await expectLines([ben], '#past .tiptap', ['vandalized'])
    const timeline = "document.querySelector('#timeline > *').shadowRoot"
    await ben.waitForFunction(`${timeline}.querySelector('[type=range]').max > 0`)
    await ben.evaluate(`${timeline}.querySelector('[type=range]').focus()`)
    await ben.keyboard.press('ArrowLeft')
    await expectLines([ben], '#past .tiptap', lines)
    const names = `[...${timeline}.querySelectorAll('li b')].map((name) => name.textContent)`
    await ben.waitForFunction(`${names}.length > 0`)
    assert.deepEqual([...new Set(await ben.evaluate(names))].sort(), ['Ann', 'Ben'])
    await shot(ben, 'history')
    await ben.evaluate(`${timeline}.querySelector('.now button').focus()`)
    await ben.keyboard.press('Enter')
    await expectLines(pages, TEXT, lines)
    await moveTo(ben, 'start')
  })

  await t.test('open pages follow a restore by the operator', async () => {
    const room = `workspace-document-${(await ann.evaluate('location.hash')).slice(1)}`
    for (const page of pages) await status(page, 'Saved')
    await command('room', 'export', room, 'good.room')
    await ben.evaluate(
      `void document.querySelector('${TEXT}').editor.commands.setContent('<p>vandalized</p>')`,
    )
    await expectLines(pages, TEXT, ['vandalized'])
    await command('room', 'import', '--replace', 'good.room')
    await expectLines(pages, TEXT, lines)
    for (const page of pages) await status(page, 'Saved')
    await moveTo(ben, 'start')
  })

  await t.test('an image that is pasted offline reaches everybody, and the history', async () => {
    ann.link.isDown = true
    ann.link.cut()
    await status(ann, 'Offline')
    await moveTo(ann, 'end')
    await ann.evaluate(pasteImage, [TEXT, 480])
    await showsImage(ann)
    ann.link.isDown = false
    await showsImage(ben)
    await status(ann, 'Saved')
    await shot(ben, 'image')
    await click(ben, '#versions')
    await showsImage(ben, '#past')
    await activate(ben, 'dialog form button', 'Close')
    await moveTo(ben, 'start')
  })

  await t.test('a caret disappears when its user opens another document', async () => {
    await waitFor(ann, '.collaboration-carets__label', { text: 'Ben' })
    await activate(ben, 'nav span', 'Welcome')
    await waitFor(ann, '.collaboration-carets__label', { isGone: true })
    await expectLines([ben], TEXT, [''])
    assert.equal(await valueOf(ben, '#title'), 'Welcome')
  })

  await t.test('a deleted document closes for everybody, and its link leads nowhere', async () => {
    const link = await ann.evaluate('location.href')
    await activate(ben, 'nav span', 'Launch plan')
    await deleteDocument(ben, pages, 'Launch plan')
    await ann.goto('about:blank')
    await ann.goto(link)
    await waitFor(ann, '[role=status]', { text: DELETED })
    await waitFor(ann, 'article[hidden]')
  })

  await t.test('an image that is moved to another document outlives the first one', async () => {
    await addDocument(ann, 'Sketches')
    await ann.evaluate(pasteImage, [TEXT, 480])
    await showsImage(ann)
    await status(ann, 'Saved')
    await moveImage(ann, 'Sketches', 'Gallery')
    await activate(ben, 'nav span', 'Gallery')
    await waitFor(ben, 'nav [aria-current] span', { text: 'Gallery' })
    await ben.reload()
    await showsImage(ben)
    await shot(ben, 'moved')
  })

  await t.test('an image without a file, and one that cannot be decoded, say so', async () => {
    await ben.evaluate(async (selector) => {
      const file = { id: '0'.repeat(64), type: 'image/png', size: 1 }
      const { editor } = document.querySelector(selector)
      editor.commands.setContent({
        type: 'doc',
        content: [{ type: 'picture', attrs: { file } }, { type: 'paragraph' }],
      })
      editor.commands.focus('end')
      const clipboardData = new DataTransfer()
      clipboardData.items.add(new File(['no pixels'], 'photo.heic', { type: 'image/heic' }))
      editor.view.dom.dispatchEvent(Object.assign(new Event('paste'), { clipboardData }))
    }, TEXT)
    for (const state of ['[data-state=loading][data-missing]', '[data-state=failed]']) {
      await waitFor(ben, `img${state}`)
      const label = `getComputedStyle(document.querySelector('img${state}')).backgroundImage`
      assert.match(await ben.evaluate(label), /This image/)
    }
    await shot(ben, 'missing')
  })

  await t.test('no document says "Saved" while another has unsent edits', async () => {
    await click(ann, '#add')
    await type(ann, 'Train')
    await click(ann, TEXT)
    await waitFor(ben, 'nav span', { text: 'Train' })
    await status(ann, 'Saved')
    ann.link.isDown = true
    ann.link.cut()
    await status(ann, 'Offline')
    await type(ann, 'Unsent')
    await activate(ann, 'nav span', 'Welcome')
    await welcome(ann)
    await ann.reload()
    await status(ann, 'Offline')
    await activate(ben, 'nav span', 'Train')
    await waitFor(ben, 'nav [aria-current] span', { text: 'Train' })
    ann.link.isDown = false
    await status(ann, 'Saved')
    // Whatever she has not sent by now never arrives.
    ann.link.isDown = true
    ann.link.cut()
    await expectLines([ben], TEXT, ['Unsent'])
  })
})
