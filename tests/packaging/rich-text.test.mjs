// The recipe "Rich text in a shared document" of docs/editors.md, as it is written, with a server.
// `CONFLUX_SHOTS=FOLDER` saves a screenshot.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import http from 'node:http'
import path from 'node:path'
import { after, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { startConnection } from '../browser/connection.mjs'
import { launch } from '../browser/support.mjs'
import { appServer, block, siteOf } from '../relay/app-server.mjs'
import { click, insert, load, openProfile, type, waitFor } from './pages.mjs'

const folder = process.env.CONFLUX_PACKAGING
const app = (name) => path.join(folder, 'editor-guides', name)
for (const name of ['board.js', 'Description.jsx'])
  await writeFile(app(name), await block('editors', `// ${name}`, 'jsx'))
const { board } = await import(pathToFileURL(app('board.js')))
const { outputFiles } = await build({
  entryPoints: [app('cards.jsx')],
  outdir: app('dist'),
  bundle: true,
  splitting: true,
  format: 'esm',
  jsx: 'automatic',
  conditions: ['development'],
  write: false,
})
const files = {
  ...Object.fromEntries(outputFiles.map((file) => [`/${path.basename(file.path)}`, file.text])),
  '/conflux_bg.wasm': await readFile(
    path.join(folder, 'node_modules/conflux-wasm/conflux_bg.wasm'),
  ),
  '/': `<!doctype html><meta charset="utf-8"><style>${await block('editors', 'caret', 'css')}</style>
    <main></main><script type="module" src="/cards.js"></script>`,
}
/** esbuild names static imports `chunk-HASH.js`, and dynamic ones after their file. */
const LAZY_SCRIPT = /\/(?!chunk-\w+\.js|cards\.js)[^/]+\.js$/
const TYPES = { '.js': 'text/javascript', '.wasm': 'application/wasm' }
const browser = await launch()
after(() => browser.close())

/** Waits until the editor of a card has these paragraphs. */
const shows = async (pages, text, id = 'a') => {
  const read = `document.querySelector('#${id} .tiptap')?.editor.getText({ blockSeparator: '\\n' })`
  for (const page of pages)
    await page
      .waitForFunction(`${read} === ${JSON.stringify(text)}`)
      .catch(async () => assert.equal(await page.evaluate(read), text))
}
const focus = async (page, position = 'end', id = 'a') => {
  await waitFor(page, `#${id} .tiptap`)
  const editor = `document.querySelector('#${id} .tiptap').editor`
  await page.evaluate(`void ${editor}.commands.focus('${position}')`)
  await page.waitForFunction(`${editor}.isFocused`)
}
const write = (page, text, position, id) => focus(page, position, id).then(() => type(page, text))
const stored = (page) =>
  page.evaluate(
    'board.settled().then(() => board.node.read()).then(() => board.getState().descriptions)',
  )

/** Two devices with the cards `a`, `b` and `c`. The description of `a` is "middle". */
const start = async (t) => {
  const server = await appServer(t, {
    shared: board,
    methods: undefined,
    reduce: undefined,
    authorize: () => ({ sub: 'guest', role: 'write' }),
  })
  const web = http.createServer(({ url }, response) => {
    response.setHeader('content-type', TYPES[path.extname(url)] ?? 'text/html').end(files[url])
  })
  server.attach(web)
  await once(web.listen(0, '127.0.0.1'), 'listening')
  t.after(() => web.close().closeAllConnections())
  const open = async (name, prepare) => {
    const link = await startConnection(t, siteOf(web))
    const { context } = await openProfile(t, browser, { viewport: { width: 600, height: 300 } })
    const page = Object.assign(await context.newPage(), { link, sockets: 0, warnings: [] })
    page.on('websocket', () => page.sockets++)
    page.on('console', (it) => /warning|error/.test(it.type()) && page.warnings.push(it.text()))
    await prepare?.(page)
    await load(page, `${link.origin}/#${name}`)
    await page.waitForFunction("'board' in globalThis")
    return page
  }
  const [ann, bob] = [await open('Ann'), await open('Bob')]
  await ann.evaluate("board.set('cards', [...'abc'].map((id) => ({ id, title: `Card ${id}` })))")
  await write(ann, 'middle')
  await shows([bob], 'middle')
  return { ann, bob, open }
}

it('two users type at once, on one socket each, and no other card renders', async (t) => {
  const { ann, bob } = await start(t)
  const pages = [ann, bob]
  await focus(bob, 'start')
  await bob.keyboard.press('Control+b')
  for (const page of pages) assert.ok(await page.evaluate("renders.splice(0).includes('b')"))
  await Promise.all([type(ann, ' and Ann writes the end'), type(bob, 'Bob writes the start, ')])
  const text = 'Bob writes the start, middle and Ann writes the end'
  await shows(pages, text)
  await waitFor(bob, '#a .collaboration-carets__label', { text: 'Ann' })
  for (const page of pages) {
    assert.deepEqual(await page.evaluate('renders'), [])
    assert.deepEqual([page.sockets, page.warnings], [1, []])
  }
  if (process.env.CONFLUX_SHOTS)
    await bob.screenshot({ path: path.join(process.env.CONFLUX_SHOTS, 'cards.png') })

  const before = await stored(ann)
  await ann.reload()
  await shows([ann], text)
  await click(ann, '#a [name=toggle]')
  await waitFor(ann, '#a .tiptap', { isGone: true })
  await click(ann, '#a [name=toggle]')
  await shows([ann], text)
  assert.deepEqual(await stored(ann), { a: before.a }, 'opening an editor stores nothing')
})

it('offline typing survives a reload, and merges', async (t) => {
  const { ann, bob } = await start(t)
  ann.link.set('down')
  await write(ann, ' offline')
  await write(bob, 'online ', 'start')
  await ann.reload()
  await shows([ann], 'middle offline')
  await write(ann, ' again')
  ann.link.set('up')
  await shows([ann, bob], 'online middle offline again')
})

it('typing from before the engine has loaded is saved, also if the editor has closed', async (t) => {
  const { bob, open } = await start(t)
  let release
  const released = new Promise((resolve) => (release = resolve))
  const cat = await open('Cat', (page) =>
    page.route(LAZY_SCRIPT, (route) => released.then(() => route.continue())),
  )
  await cat.evaluate("board.set('cards', [{ id: 'd' }, { id: 'e' }])")
  await write(cat, 'closed', 'end', 'd')
  await click(cat, '#d [name=toggle]')
  await write(cat, 'early', 'end', 'e')
  assert.equal(await cat.evaluate('Boolean(board.node)'), false)
  release()
  await shows([bob], 'closed', 'd')
  await waitFor(bob, '#e .collaboration-carets__label', { text: 'Cat' })
  await type(cat, ' and late')
  await shows([bob, cat], 'early and late', 'e')
})

it('`set` cannot change a description', async (t) => {
  const { ann, bob } = await start(t)
  const before = await stored(ann)
  const reported = await ann.evaluate(`new Promise((resolve) => {
    addEventListener('error', (event) => resolve((event.preventDefault(), event.message)), true)
    board.set('descriptions', {})
  })`)
  assert.deepEqual(await stored(ann), before)
  assert.match(reported, /only a method can change `descriptions`/)
  await write(ann, '!')
  await shows([ann, bob], 'middle!')
})

it('deleting a card removes its description, and a late update is dropped', async (t) => {
  const { ann, bob } = await start(t)
  ann.link.set('down')
  await write(ann, ' late')
  await click(bob, '#a [name=delete]')
  assert.deepEqual(await stored(bob), {})
  assert.ok(await ann.evaluate('board.status().pending'))
  ann.link.set('up')
  await waitFor(ann, '#a', { isGone: true })
  assert.deepEqual(await stored(ann), {})

  // A retry loop would perform again while Bob's typing arrives.
  await ann.evaluate("globalThis.performs = 0; void board.node.on('pending', () => performs++)")
  await write(bob, 'next card', 'end', 'b')
  await shows([ann], 'next card', 'b')
  assert.deepEqual(await ann.evaluate('[performs, board.status().pending]'), [0, 0])
  assert.deepEqual(Object.keys(await stored(bob)), ['b'])
})

it('a keystroke commits a small change at any length, and updates are compacted', async (t) => {
  const { ann, bob } = await start(t)
  await ann.evaluate(`globalThis.sizes = []
    void board.node.on('commit', ({ action }) => action && sizes.push(JSON.stringify(action).length))`)
  let text = 'middle'
  /** Returns the size of each key's commit. */
  const press = async (count) => {
    await ann.evaluate('board.settled().then(() => (sizes.length = 0))')
    for (let key = 0; key < count; key++) {
      await ann.keyboard.press('x')
      await ann.waitForFunction(`sizes.length > ${key}`)
    }
    text += 'x'.repeat(count)
    return ann.evaluate('sizes')
  }
  for (const words of [0, 2000, 40_000]) {
    const pasted = ' word'.repeat(words)
    if (pasted) await insert(ann, pasted)
    text += pasted
    await shows([bob], text)
    // These include a compaction, which stores the whole description.
    await press(pasted ? 1 : 80)
    const { count, updates } = (await stored(ann)).a
    assert.ok(updates.length < count / 2, `${updates.length} of ${count} updates are left`)
    const largest = Math.max(...(await press(10)))
    t.diagnostic(`${text.length} characters: at most ${largest} bytes for a key`)
    assert.ok(largest < 450, `${largest} bytes`)
  }
  await ann.keyboard.press('Control+a')
  await type(ann, 'short')
  await bob.waitForFunction('JSON.stringify(board.node.getState()).length < 2000')
  await bob.reload()
  await shows([ann, bob], 'short')
})

it('a paste above the limit shows an error, and the card opens again without it', async (t) => {
  const { ann, bob } = await start(t)
  await insert(ann, ' word'.repeat(1_000_000))
  await waitFor(ann, '#a [role=alert]')
  assert.match(await ann.innerText('[role=alert]'), /maxActionBytes/)
  await click(ann, '#a [name=toggle]')
  await click(ann, '#a [name=toggle]')
  await shows([ann], 'middle')
  assert.deepEqual(Object.keys((await stored(ann)).a.uploads), [])
  await write(ann, '!')
  await shows([ann, bob], 'middle!')
})
