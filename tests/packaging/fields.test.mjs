// Text fields that are bound to the state, as docs/instant.md has them, with each framework in a Vite app and on a slow line.
import assert from 'node:assert/strict'
import { mkdir, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { launch } from '../browser/support.mjs'
import { docSnippets } from '../node/support.mjs'

const folder = path.join(process.env.CONFLUX_PACKAGING, 'fields')
const require = createRequire(path.join(folder, 'package.json'))
const tool = (name) => import(pathToFileURL(require.resolve(name)).href)

const all = (await docSnippets(['instant', 'undo', 'collaborative-text'], 'jsx?|vue|svelte')).map(({ code }) => code)
const [store, react, vue, svelte, solid, plain, undo, letter] = all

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
  solid: `import { createComponent, render } from 'solid-js/web'
    import { Title } from './field.jsx'
    render(() => createComponent(Title, {}), document.getElementById('app'))`,
  plain: `import './field.js'`,
  undo: `import { undo } from './undo.js'
    globalThis.undo = undo`,
  letter: `import * as Y from 'yjs'
    import { doc as letter } from './field.js'
    Object.assign(globalThis, { letter, Y })`,
}
const files = {
  react: { 'field.jsx': react },
  vue: { 'Title.vue': vue },
  svelte: { 'Title.svelte': svelte },
  solid: { 'field.jsx': solid },
  plain: { 'field.js': plain },
  undo: { 'undo.js': undo },
  letter: { 'field.js': letter.replace("'conflux-wasm'", "'../slow.js'") },
}
const plugins = {
  vue: async () => [(await tool('@vitejs/plugin-vue')).default()],
  svelte: async () => [(await tool('@sveltejs/vite-plugin-svelte')).svelte()],
  solid: async () => [(await tool('vite-plugin-solid')).default()],
}

describe('a text field on a slow line', { concurrency: true }, () => {
  let browser
  before(async () => {
    browser = await launch()
  })
  after(() => browser.close())

  /** Serves one of the programs with Vite, and opens it. */
  const open = async (test, name) => {
    const root = path.join(folder, name)
    await mkdir(root, { recursive: true })
    const page = `<!doctype html><div id="app">${name === 'plain' ? '<input>' : ''}</div><script type="module" src="main.js"></script>`
    const all = { ...files[name], 'index.html': page, 'main.js': mount[name], 'store.js': store.replace("'conflux-wasm'", "'../slow.js'") }
    for (const [file, text] of Object.entries(all)) await writeFile(path.join(root, file), text)
    const { createServer } = await tool('vite')
    const server = await createServer({
      root, configFile: false, logLevel: 'error', plugins: await plugins[name]?.(), cacheDir: path.join(root, '.cache'),
      server: { port: 0, host: '127.0.0.1', fs: { allow: [path.dirname(folder)] } },
    })
    await server.listen()
    test.after(() => server.close())
    const tab = await browser.newPage()
    // The examples do not catch rejections.
    tab.on('pageerror', (error) => assert.equal(error.message, 'no exclamation marks', `the page threw: ${error.stack}`))
    await tab.goto(`http://127.0.0.1:${server.httpServer.address().port}/`)
    await tab.waitForFunction(() => globalThis.cluster)
    await tab.evaluate(() => globalThis.cluster.node.ready)
    return tab
  }

  for (const name of ['react', 'vue', 'svelte', 'solid', 'plain']) {
    it(`${name}: keeps every letter and the cursor, while others change something else`, async (test) => {
      const tab = await open(test, name)
      const field = tab.locator('input')
      await field.click()
      const busy = tab.evaluate(async () => {
        const [other] = globalThis.cluster.others
        for (let i = 0; i < 8; i++) await other.perform('write', ['note', `note ${i}`])
      })
      await tab.keyboard.type('hello world', { delay: 20 })
      for (let i = 0; i < 5; i++) await tab.keyboard.press('ArrowLeft')
      await tab.keyboard.type('big ', { delay: 20 })
      const seen = () => field.evaluate((input) => [input.value, input.selectionStart])
      assert.deepEqual(await seen(), ['hello big world', 10])
      // With an input method, the text changes several times before it is there.
      const session = await tab.context().newCDPSession(tab)
      for (const text of ['k', 'か', 'かn', 'かん']) {
        await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
      }
      await busy
      await session.send('Input.insertText', { text: '漢' })
      assert.deepEqual(await seen(), ['hello big 漢world', 11])
      await tab.evaluate(() => globalThis.cluster.node.read())
      const states = await tab.evaluate(() => [globalThis.cluster.node.getState(), globalThis.cluster.node.getProvisionalState()])
      assert.deepEqual(states, Array(2).fill({ title: 'hello big 漢world', note: 'note 7' }))
      assert.deepEqual(await seen(), ['hello big 漢world', 11])
      // What others write into the field shows, too.
      await tab.evaluate(() => globalThis.cluster.others[0].perform('write', ['title', 'theirs']))
      await tab.waitForFunction(() => document.querySelector('input').value === 'theirs')
      // A rejected character disappears, although the state has not changed.
      await tab.keyboard.type('!')
      await tab.waitForFunction(() => document.querySelector('input').value === 'theirs')
    })
  }

  it('undo: Ctrl+Z takes back what was done here', async (test) => {
    const tab = await open(test, 'undo')
    const title = () => tab.evaluate(() => globalThis.cluster.node.getProvisionalState().title)
    for (const text of ['one', 'two']) await tab.evaluate((text) => globalThis.undo.perform('write', ['title', text]), text)
    await tab.keyboard.press('Control+z')
    assert.equal(await title(), 'one')
    await tab.keyboard.press('Control+z')
    assert.equal(await title(), '')
    await tab.evaluate(() => globalThis.cluster.node.read())
    await tab.keyboard.press('Control+Shift+z')
    assert.equal(await title(), 'one')
  })

  it('Yjs: two people type into one letter at the same time, and nothing is lost', async (test) => {
    const tab = await open(test, 'letter')
    const texts = await tab.evaluate(async () => {
      const { node, others } = globalThis.cluster
      const text = globalThis.letter.getText()
      for (const letter of 'hello') text.insert(text.length, letter)
      const shown = text.toString()
      await node.read()
      // Somebody else goes on from there, while this person does.
      const { Doc, applyUpdate, encodeStateAsUpdate } = globalThis.Y
      const other = new Doc()
      applyUpdate(other, encodeStateAsUpdate(globalThis.letter))
      const sent = new Promise((resolve) => {
        other.on('update', (update) => resolve(others[0].perform('edit', [btoa(String.fromCharCode(...update))])))
      })
      other.getText().insert(0, 'Oh, ')
      text.insert(text.length, ' you')
      await sent
      await node.read()
      return [shown, text.toString()]
    })
    assert.deepEqual(texts, ['hello', 'Oh, hello you'])
  })
})
