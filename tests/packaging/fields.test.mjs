// The text fields of docs/collaborative-text.md and reducer-features.md, each in a Vite app and on
// a slow connection. `CONFLUX_ENGINE` selects the browser.
import assert from 'node:assert/strict'
import { mkdir, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { engine, launch, leftOut } from '../browser/support.mjs'
import { snippets } from '../node/support.mjs'
import { block } from '../relay/app-server.mjs'
import { acceptDialogs, click, insert, openProfile, valueOf } from './pages.mjs'

const folder = path.join(process.env.CONFLUX_PACKAGING, 'fields')
const require = createRequire(path.join(folder, 'package.json'))
const tool = (name) => import(pathToFileURL(require.resolve(name)).href)

const features = await snippets('docs/reducer-features.md')
const storeOf = (section) => features.find(({ name }) => name === section).code
const wholeStore = storeOf('Optimistic updates')
const whole = await block('reducer-features', "field.addEventListener('input'")
const undoStore = storeOf('Undo and redo')
const store = storeOf('Shared text')
const blocks = await snippets('docs/collaborative-text.md', 'jsx?|vue|svelte')
// The guide binds a document, and reducer-features.md says what to pass with a reducer instead.
const [react, vue, svelte, solid, plain] = blocks
  .map(({ code }) => code)
  .filter((code) => code.includes("'./board.js'"))
  .map((code) =>
    code
      .replace("{ board } from './board.js'", "{ title } from './store.js'")
      .replace(/board, (\[.*?\]|'title')/, 'title')
      .replace('default function CardText', 'function Title')
      .replace('<textarea', '<input')
      .replace('</textarea>', ''),
  )
const stores = { whole: wholeStore, undo: undoStore }

const mount = {
  react: `import { createElement } from 'react'
    import { createRoot } from 'react-dom/client'
    import { Title } from './field.jsx'
    createRoot(document.getElementById('app')).render(createElement(Title))`,
  vue: `import { createApp } from 'vue'
    import Title from './Title.vue'
    createApp(Title).mount('#app')`,
  svelte: `import { mount } from 'svelte'
    import Title from './Title.svelte'
    mount(Title, { target: document.getElementById('app') })`,
  solid: `import { createComponent, render } from '@solidjs/web'
    import { Title } from './field.jsx'
    render(() => createComponent(Title, {}), document.getElementById('app'))`,
  plain: `import './field.js'`,
  whole: `import './field.js'`,
  undo: `import { undo } from './store.js'
    import './field.js'
    globalThis.undo = undo`,
}
mount.action = mount.react.replace(
  'createElement(Title)',
  "createElement('form', { action: async () => {} }, createElement(Title))",
)
const files = {
  react: { 'field.jsx': react },
  action: { 'field.jsx': react },
  vue: { 'Title.vue': vue },
  svelte: { 'Title.svelte': svelte },
  solid: { 'field.jsx': solid },
  plain: { 'field.js': plain },
  whole: { 'field.js': whole },
  undo: { 'field.js': plain },
}
const plugins = {
  vue: async () => [(await tool('@vitejs/plugin-vue')).default()],
  svelte: async () => [(await tool('@sveltejs/vite-plugin-svelte')).svelte()],
  solid: async () => [(await tool('@solidjs/vite-plugin')).default()],
}

// Only Chromium's driver lets several pages have the focus at once.
describe('a text field on a slow line', { concurrency: engine === 'chromium' }, () => {
  let browser
  before(async () => {
    browser = await launch()
  })
  after(() => browser.close())

  /** Serves one of the programs with Vite, and opens it. */
  const open = async (test, name) => {
    const root = path.join(folder, name)
    await mkdir(root, { recursive: true })
    const page = `<!doctype html><div id="app">${['plain', 'whole', 'undo'].includes(name) ? '<input>' : ''}</div><script type="module" src="main.js"></script>`
    const all = {
      ...files[name],
      'index.html': page,
      'main.js': mount[name],
      // slow.js makes a fixed cluster, which has no name.
      'store.js': (stores[name] ?? store)
        .replace("'conflux-wasm'", "'../slow.js'")
        .replace(/cluster: '\w+',/, ''),
    }
    for (const [file, text] of Object.entries(all)) await writeFile(path.join(root, file), text)
    const { createServer } = await tool('vite')
    const server = await createServer({
      root,
      configFile: false,
      logLevel: 'error',
      plugins: await plugins[name]?.(),
      cacheDir: path.join(root, '.cache'),
      server: { port: 0, host: '127.0.0.1', fs: { allow: [path.dirname(folder)] } },
    })
    await server.listen()
    test.after(() => server.close())
    const tab = await (await openProfile(test, browser)).firstPage()
    // The examples do not catch rejections.
    tab.on('pageerror', (error) =>
      assert.equal(error.message, 'no exclamation marks', `the page threw: ${error.stack}`),
    )
    await tab.goto(`http://127.0.0.1:${server.httpServer.address().port}/`)
    await tab.waitForFunction(() => Boolean(globalThis.cluster))
    await tab.evaluate(() => globalThis.cluster.node.ready.then(() => {}))
    return tab
  }

  const shows = (tab, value) =>
    tab.waitForFunction((value) => document.querySelector('input').value === value, value)
  const seen = (tab) =>
    tab.evaluate(() => {
      const { value, selectionStart } = document.querySelector('input')
      return [value, selectionStart]
    })

  for (const name of ['react', 'vue', 'svelte', 'solid', 'plain']) {
    it(`${name}: keeps everybody's characters and the caret`, async (test) => {
      const tab = await open(test, name)
      await click(tab, 'input')
      await tab.keyboard.type('hello world', { delay: 20 })
      for (let i = 0; i < 5; i++) await tab.keyboard.press('ArrowLeft')
      await tab.evaluate(() => globalThis.cluster.node.settled())
      await tab.evaluate(() => void globalThis.cluster.prepend('title', 'Oh, '))
      await tab.keyboard.type('big ', { delay: 40 })
      await shows(tab, 'Oh, hello big world')
      assert.deepEqual(await seen(tab), ['Oh, hello big world', 14])
      for (const length of [5_000, 6_400_000]) {
        await insert(tab, 'x'.repeat(length))
        assert.deepEqual(
          await seen(tab),
          ['Oh, hello big world', 14],
          'a rejected paste disappears',
        )
      }

      const needsInputMethod = leftOut({ others: 'the driver cannot simulate an input method' })
      await test.test('a composition', needsInputMethod, async () => {
        // With an input method, the text changes several times before it is confirmed. An
        // interruption would leave 'か' behind.
        const session = await tab.context().newCDPSession(tab)
        for (const text of ['k', 'か', 'かn', 'かん']) {
          await session.send('Input.imeSetComposition', {
            text,
            selectionStart: text.length,
            selectionEnd: text.length,
          })
          if (text === 'か') await tab.evaluate(() => globalThis.cluster.prepend('title', '😀 '))
        }
        await session.send('Input.insertText', { text: '漢' })
        const expected = '😀 Oh, hello big 漢world'
        assert.deepEqual(await seen(tab), [expected, 18])
        await tab.evaluate(() => globalThis.cluster.node.settled())
        assert.equal(
          await tab.evaluate(() => globalThis.cluster.node.getState().title.text),
          expected,
        )
      })
    })
  }

  it('a control with a whole value keeps its caret, shows what others write, and drops a rejected character', async (test) => {
    const tab = await open(test, 'whole')
    await click(tab, 'input')
    await tab.keyboard.type('hello world', { delay: 20 })
    for (let i = 0; i < 5; i++) await tab.keyboard.press('ArrowLeft')
    await tab.keyboard.type('big ', { delay: 20 })
    await tab.evaluate(() => globalThis.cluster.node.settled())
    assert.deepEqual(await seen(tab), ['hello big world', 10])
    await tab.evaluate(() => globalThis.cluster.others[0].perform('write', ['title', 'theirs']))
    await shows(tab, 'theirs')
    await tab.keyboard.type('!')
    await shows(tab, 'theirs')
  })

  it("undo: Ctrl+Z acts at once, and leaves other people's later edits alone", async (test) => {
    const tab = await open(test, 'undo')
    await tab.evaluate(() => globalThis.undo.perform('paint', ['red']))
    await tab.evaluate(() => globalThis.cluster.others[0].perform('paint', ['blue']))
    await click(tab, 'input')
    await insert(tab, 'mine')
    await tab.keyboard.press('Control+z')
    assert.deepEqual(await seen(tab), ['', 0])
    await tab.keyboard.press('Control+Shift+z')
    assert.equal(await valueOf(tab, 'input'), 'mine')
    await tab.evaluate(() => globalThis.cluster.node.settled())
    await tab.evaluate(() => globalThis.cluster.prepend(undefined, 'theirs '))
    await tab.keyboard.press('Control+z')
    assert.equal(await valueOf(tab, 'input'), 'theirs ')
    await acceptDialogs(tab)
    await tab.keyboard.press('Control+z')
    await tab.waitForFunction('dialogs.length > 0')
    assert.deepEqual(await tab.evaluate('dialogs'), ['Somebody else has changed the color.'])
    assert.equal(await tab.evaluate(() => globalThis.cluster.node.getState().color), 'blue')
  })

  it('a form action of React, which resets the form, deletes nothing', async (test) => {
    const tab = await open(test, 'action')
    await click(tab, 'input')
    await tab.keyboard.type('kept')
    await tab.keyboard.press('ArrowLeft')
    await tab.evaluate("addEventListener('reset', () => (globalThis.wasReset = true))")
    await tab.keyboard.press('Enter')
    await tab.waitForFunction('globalThis.wasReset')
    await tab.keyboard.type('-')
    await tab.evaluate(() => globalThis.cluster.node.settled())
    assert.deepEqual(
      [await seen(tab), await tab.evaluate(() => globalThis.cluster.node.getState().title.text)],
      [['kep-t', 4], 'kep-t'],
    )
  })
})
