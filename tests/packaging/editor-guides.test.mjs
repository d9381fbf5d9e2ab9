// Editors that are set up from their own guides (apps/editor-guides), in React's StrictMode, and
// y-indexeddb beside the provider. `CONFLUX_SHOTS=FOLDER` saves screenshots.
import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { build } from 'esbuild'
import { startConnection } from '../browser/connection.mjs'
import { serve } from '../browser/static.mjs'
import { closePage, launch } from '../browser/support.mjs'
import { snippets } from '../node/support.mjs'
import { eventually, relay, run } from '../relay/support.mjs'
import { click, load, openProfile, type } from './pages.mjs'

const folder = process.env.CONFLUX_PACKAGING
const apps = path.join(folder, 'editor-guides')
const docs = await snippets('docs/editors.md', 'jsx')
const { code } = docs.find(({ name }) => name.startsWith('Lexical'))
await writeFile(
  path.join(apps, 'docs.js'),
  code.replace('{ room }', "{ name: 'websocket', url: globalThis.relay, room }"),
)
const browser = await launch()
after(() => browser.close())

const started = (page) =>
  page.waitForFunction(() => 'show' in globalThis || 'text' in globalThis).then(() => page)

/** Serves an app with React's development build. `newDevice()` has its own link to the relay. */
const start = async (t, name) => {
  const { outputFiles } = await build({
    entryPoints: [path.join(apps, `${name}.jsx`)],
    outfile: 'app.js',
    bundle: true,
    format: 'esm',
    jsx: 'automatic',
    conditions: ['development', 'style'],
    // y-monaco imports a path that Monaco no longer exports.
    alias: { 'monaco-editor/esm/vs': 'monaco-editor' },
    absWorkingDir: folder,
    loader: { '.ttf': 'empty' },
    write: false,
  })
  const [script, style] = outputFiles.map(({ text }) => text)
  const origin = await serve(t, path.join(folder, 'node_modules/conflux-wasm'), {
    '/app.js': script,
    '/': `<!doctype html><meta charset="utf-8"><style>${style ?? ''}</style><main></main>
      <script>relay = location.hash.slice(1)</script><script type="module" src="/app.js"></script>`,
  })
  const server = await relay(t, ['--memory', '--allow-origin', origin])
  const newDevice = async () => {
    const link = await startConnection(t, `http://${server.address}`)
    const { context } = await openProfile(t, browser, { viewport: { width: 700, height: 260 } })
    const address = `${origin}/#${link.origin.replace('http', 'ws')}/ws`
    return { link, open: async () => started(await load(await context.newPage(), address)) }
  }
  const guests = (count) => eventually(async () => (await server.metric('guests')) === count)
  return { newDevice, guests }
}

const EDITORS = {
  lexical: '[contenteditable]',
  blocknote: '.bn-editor',
  quill: '.ql-editor',
  monaco: '.view-lines',
}

for (const [name, editor] of Object.entries(EDITORS)) {
  it(`${name} shares text and carets, works offline, and leaves no connection behind`, async (t) => {
    const { newDevice, guests } = await start(t, name)
    const shows = (page, text) =>
      page.waitForFunction(
        ([editor, text]) => document.querySelector(editor)?.innerText.replace(/\W/g, '') === text,
        [editor, text],
      )
    const write = async (page, text) => {
      await click(page, editor)
      await page.keyboard.press('Control+End')
      await type(page, text)
    }
    const synced = (page) => page.waitForFunction('globalThis.provider?.synced').then(() => page)
    const device = await newDevice()
    const ann = await synced(await device.open())
    await write(ann, 'one')
    const bob = await synced(await (await newDevice()).open())
    await shows(bob, 'one')
    await write(bob, 'two')
    await shows(ann, 'onetwo')
    await ann.waitForFunction('provider.awareness.getStates().size === 2')
    await guests(2)
    if (process.env.CONFLUX_SHOTS)
      await ann.screenshot({ path: path.join(process.env.CONFLUX_SHOTS, `${name}.png`) })

    for (let mounts = 0; mounts < 3; mounts++) {
      await bob.evaluate('show(false)')
      await guests(1)
      await ann.waitForFunction('provider.awareness.getStates().size === 1')
      await bob.evaluate('show(true)')
      await shows(await synced(bob), 'onetwo')
    }

    device.link.set('down')
    await write(ann, 'three')
    await ann.reload()
    await shows(ann, 'onetwothree')
    device.link.set('up')
    await shows(bob, 'onetwothree')
    await guests(2)
  })
}

// Lexical's type for `awareness` rejects that of y-protocols, and so every provider's.
it("the provider has the type of Lexical's, apart from its awareness", async () => {
  await writeFile(
    path.join(apps, 'types.ts'),
    `import type { Provider } from '@lexical/yjs'
    import type { ConfluxProvider } from 'conflux-wasm/yjs'
    export const accept = (provider: ConfluxProvider): Omit<Provider, 'awareness'> => provider`,
  )
  const tsc = path.join(folder, 'node_modules/.bin/tsc')
  const options = '--noEmit --strict --skipLibCheck --module nodenext --types react'.split(' ')
  await run(tsc, [...options, 'types.ts'], { cwd: apps }).catch(({ stdout }) => assert.fail(stdout))
})

it('y-indexeddb uploads a document once, however often it is opened', async (t) => {
  const { open } = await (await start(t, 'indexeddb')).newDevice()
  const old = await open()
  await old.evaluate("cache().then(() => text.insert(0, 'word '.repeat(1000))).then(cache)")
  await closePage(old)
  for (let visit = 0; visit < 3; visit++) {
    const page = await open()
    await page.evaluate("Promise.all([cache(), connect('doc')])")
    await page.waitForFunction('provider.synced')
    const stored =
      'provider.node.settled().then(() => [text.length, provider.node.getState().count])'
    assert.deepEqual(await page.evaluate(stored), [5000, 1])
    await closePage(page)
  }
})

for (const [what, script, expected] of [
  ['a template', '', 'Notes:'],
  ['typing after a template', "text.insert(6, ' offline')", 'Notes: offline'],
  ['typing after `disconnect()`', "provider.disconnect(); text.insert(6, '!')", 'Notes:!'],
]) {
  it(`${what} survives a page that has never connected`, async (t) => {
    const { link, open } = await (await start(t, 'indexeddb')).newDevice()
    link.set('down')
    const page = await open()
    await page.evaluate(`loadTemplate(); connect('doc'); ${script}`)
    await page.reload()
    await started(page)
    link.set('up')
    await page.evaluate("connect('doc')")
    await page.waitForFunction('provider.synced')
    const stored = 'provider.node.settled().then(() => [`${text}`, provider.error])'
    assert.deepEqual(await page.evaluate(stored), [expected, null])
  })
}
