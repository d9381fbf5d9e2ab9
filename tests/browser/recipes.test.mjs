// Pages and processes with a reducer. document-recipes.test.mjs runs the guides' recipes for a document.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { after, afterEach, before, beforeEach, describe, it } from 'node:test'
import * as esbuild from 'esbuild'
import { packageDir, snippets, startRelay } from '../node/support.mjs'
import { HTML, MAIN, STORE as store } from './list-page.mjs'
import { launch, openPage, startSite } from './support.mjs'

/** The first code block of this section of a page. */
const recipe = async (page, section) => (await snippets(`docs/${page}.md`)).find(({ name }) => name === section).code

const REACT = {
  App: `const App = () => {
    const [{ hasState, phase }, texts] = [useStatus(node), useConflux(node)]
    if (phase === 'refused') return <p>This board cannot be opened.</p>
    return hasState ? <ul>{texts.map((text, i) => <li key={i}>{text}</li>)}</ul> : <p>Loading …</p>
  }`,
  Editors: `const Editors = () => {
    const names = usePresence(node, (everybody) =>
      everybody.filter(({ isOwn, value }) => !isOwn && value.card === 'a').map(({ value }) => value.name).join())
    globalThis.renders = (globalThis.renders ?? 0) + 1
    return <small>Editing: {names}</small>
  }`,
  Saved: `const Saved = () => {
    const pending = usePending(node)
    return <output>{pending > 0 ? pending + ' unsaved' : 'Saved'}</output>
  }`,
}

let browser
before(async () => {
  browser = await launch()
})
after(() => browser.close())

describe('recipes for pages', () => {
  let site, context
  before(async () => {
    site = await startSite()
  })
  after(() => site.stop())
  beforeEach(async () => {
    context = await browser.newContext()
  })
  afterEach(() => context.close())

  const imports = JSON.stringify({ imports: { 'conflux-wasm': '/conflux-wasm/browser.js' } })

  /** Gives a tab, or all tabs of a context, a page that consists of these files. */
  const serve = (tabs, files) =>
    tabs.route(`${site.origin}/recipe/*`, (route) => {
      const name = path.basename(new URL(route.request().url()).pathname)
      const isPage = name === 'index.html'
      const body = isPage ? `<!doctype html><script type="importmap">${imports}</script>${files[name]}` : files[name]
      return route.fulfill({ contentType: isPage ? 'text/html' : 'text/javascript', body })
    })
  const open = async (files) => {
    const tab = await context.newPage()
    tab.on('pageerror', (error) => assert.fail(`the page threw: ${error.stack}`))
    await serve(tab, files)
    await tab.goto(`${site.origin}/recipe/index.html`)
    return tab
  }
  const add = (tab, text) =>
    tab.evaluate(async (text) => (await import('./store.js')).node.perform('add', [text]), text)
  const shows = (tab, text) => tab.waitForFunction((text) => document.body.innerText.includes(text), text)

  /** Counts how often the page shows an empty list. */
  const countEmpty = (tab) =>
    tab.addInitScript(() => {
      globalThis.empty = 0
      const look = () => {
        const list = document.querySelector('ul')
        if (list && !list.closest('[hidden]') && list.children.length === 0) globalThis.empty++
      }
      new MutationObserver(look).observe(document, { subtree: true, childList: true, attributes: true })
    })

  const keepsTheList = async (files) => {
    const tab = await open(files)
    await add(tab, 'milk')
    await shows(tab, 'milk')
    await countEmpty(tab)
    for (let i = 0; i < 3; i++) {
      await tab.reload()
      await shows(tab, 'milk')
      assert.equal(await tab.evaluate('empty'), 0)
      assert.ok(!(await tab.innerText('body')).includes('Loading'))
    }
  }

  it('the loading screen stays until the state is there, so that a reload never shows an empty list', () =>
    keepsTheList({ 'index.html': HTML, 'store.js': store, 'main.js': MAIN }))

  it('the loading screen gives way to a message if the node is refused', async () => {
    const plain = { 'index.html': HTML, 'store.js': store, 'main.js': MAIN }
    for (const files of [plain, await bundle('App')]) {
      const [tab, other] = [await open(files), await open(files)]
      await add(tab, 'milk')
      await shows(tab, 'milk')
      await other.evaluate(async () => (await import('./store.js')).node.destroy())
      await shows(tab, 'This board cannot be opened.')
      assert.ok(!(await tab.innerText('body')).includes('milk'))
      for (const each of [tab, other]) await each.close()
    }
  })

  /** Bundles one of the React components, and renders it. */
  const bundle = async (component) => {
    const contents = `${REACT[component]}
      import { useConflux, usePending, usePresence, useStatus } from 'conflux-wasm/react'
      import { node } from './store.js'
      import { createRoot } from 'react-dom/client'
      createRoot(document.querySelector('div')).render(<${component} />)`
    const { outputFiles: [{ text }] } = await esbuild.build({
      stdin: { contents, loader: 'jsx', resolveDir: path.resolve('.') },
      alias: { 'conflux-wasm/react': path.join(packageDir, 'react.js') },
      external: ['./store.js'],
      nodePaths: [path.resolve('node_modules')],
      jsx: 'automatic',
      bundle: true,
      format: 'esm',
      write: false,
    })
    return { 'index.html': '<div></div><script type="module" src="main.js"></script>', 'store.js': store, 'main.js': text }
  }

  it('so it does in React', async () => keepsTheList(await bundle('App')))

  it('a selector keeps a badge from rendering while a pointer moves', async () => {
    const files = await bundle('Editors')
    const [tab, other] = [await open(files), await open(files)]
    const update = (changes) => other.evaluate(async (changes) => (await import('./store.js')).node.presence.update(changes), changes)
    await update({ name: 'Ann', card: 'a' })
    await shows(tab, 'Editing: Ann')
    const renders = await tab.evaluate('renders')
    await tab.evaluate(async () => (globalThis.node = (await import('./store.js')).node))
    for (let x = 1; x <= 10; x++) {
      await update({ x })
      await tab.waitForFunction((x) => globalThis.node.presence.all().some(({ value }) => value.x === x), x)
    }
    assert.equal(await tab.evaluate('renders'), renders)
  })

  it('a page shows what is unsaved, and one message for nine rejections', async () => {
    const files = await bundle('Saved')
    const tab = await open({ ...files, 'errors.js': "import { node } from './store.js'; node.on('rejected', ({ error }) => alert(error.message))" })
    await add(tab, 'milk')
    await shows(tab, 'Saved')
    await tab.evaluate(async () => {
      const [{ node }] = await Promise.all([import('./store.js'), import('./errors.js')])
      Object.assign(globalThis, { node, messages: [], alert: (message) => globalThis.messages.push(message) })
      node.simulate({ paused: true })
      for (let i = 0; i < 9; i++) node.perform('unknown')
    })
    await shows(tab, '9 unsaved')
    await tab.evaluate('node.simulate({ paused: false })')
    await shows(tab, 'Saved')
    assert.deepEqual(await tab.evaluate('messages'), ['unknown is not a registered method'])
  })

  it('a tab has an id of its own, which survives a reload and which a tab opened by it does not get', async () => {
    const code = `${await recipe('reference/reducers', 'Identifying tabs')}\nglobalThis.node = node`
    await serve(context, { 'index.html': '<script type="module" src="main.js"></script>', 'main.js': code })
    const said = async (tab, count) => {
      await tab.waitForFunction((count) => globalThis.node?.getState().length === count, count)
      return tab.evaluate('node.getState().map(({ by }) => by)')
    }
    const one = await openPage(context, `${site.origin}/recipe/index.html`)
    await said(one, 1)
    await one.reload()
    await said(one, 2)
    const [two] = await Promise.all([context.waitForEvent('page'), one.evaluate(() => void open(location.href))])
    await said(two, 3)
    await two.reload()
    const [first, ...others] = await said(two, 4)
    assert.notEqual(others[1], first)
    assert.deepEqual(others, [first, others[1], others[1]])
  })

  it('the state gets its new shape, and tabs with an older release ask for a reload', async () => {
    const release = (code) => open({ 'index.html': '<script type="module" src="store.js"></script>', 'store.js': code })
    await add(await release(store), 'milk')
    const code = await recipe('reducer-features', 'Releasing a new version')
    const next = await release(code)
    const state = (tab) => tab.evaluate(async () => {
      const { node } = await import('./store.js')
      await node.ready
      return node.getState()
    })
    assert.deepEqual(await state(next), { title: 'My board', texts: ['milk'] })
    await add(next, 'eggs')
    assert.deepEqual(await state(next), { title: 'My board', texts: ['milk', 'eggs'] })
    await release(code.replace('version: 2', 'version: 3'))
    await shows(next, 'Please reload')
  })

  it('a page says when it has no connection, and asks before it is closed with something that waits', async () => {
    // The page does not come from the relay, so to the browser it is a page of the internet.
    await context.grantPermissions(['local-network-access'])
    let socket
    let isCut = false
    await context.routeWebSocket(/./, (opened) => {
      socket = opened
      return isCut ? socket.close() : socket.connectToServer()
    })
    const tab = await open({
      'index.html': '<p hidden>You are offline.</p><script type="module" src="main.js"></script>',
      'store.js': store.replace(/cluster:[^}]*}/, "channel: { name: 'websocket', url: '/ws', room: 'board' }"),
      'main.js': `import { node } from './store.js'
        const show = ({ connected }) => (document.querySelector('p').hidden = connected)
        node.on('status', show)
        show(node.status())
        onbeforeunload = (event) => { if (node.status().pending) event.preventDefault() }`,
    })
    await add(tab, 'milk')
    assert.ok(await tab.isHidden('p'))
    isCut = true
    socket.close()
    await tab.waitForSelector('p:visible')
    await tab.evaluate(async () => {
      const { node } = await import('./store.js')
      globalThis.waits = node.perform('add', ['eggs'])
    })
    const asks = () => new Promise((resolve) => {
      tab.once('dialog', (dialog) => dialog.dismiss().then(() => resolve(true)))
      tab.once('close', () => resolve(false))
      tab.close({ runBeforeUnload: true })
    })
    assert.equal(await asks(), true)
    isCut = false
    await tab.evaluate('waits')
    await tab.waitForSelector('p', { state: 'hidden' })
    assert.equal(await asks(), false)
  })
})

describe('recipes for servers', () => {
  let folder, relay
  const running = new Set()
  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-recipes-'))
    await cp(packageDir, path.join(folder, 'node_modules/conflux-wasm'), { recursive: true })
    await writeFile(path.join(folder, 'package.json'), '{"type": "module"}')
    await writeFile(path.join(folder, 'app.js'), `
      export const methods = { add: (text) => text }
      export const reduce = (state = [], action) => (action === null ? state : [...state, action])`)
    relay = await startRelay()
  })
  const stopAll = async () => {
    await Promise.all([...running].map((stop) => stop()))
    running.clear()
  }
  afterEach(stopAll)
  after(async () => {
    await relay.stop()
    await rm(folder, { recursive: true })
  })

  /** Starts a program in the folder. `line()` resolves with the next line that it prints. */
  const start = (...args) => {
    const options = { cwd: folder, env: { ...process.env, PORT: '0' }, stdio: ['pipe', 'pipe', 'inherit'] }
    const child = spawn(process.execPath, args, options)
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
    const end = (signal) => {
      running.delete(kill)
      child.kill(signal)
      return once(child, 'exit')
    }
    const kill = () => end('SIGKILL')
    running.add(kill)
    return { line: async () => (await lines.next()).value, kill, say: (text) => child.stdin.write(`${text}\n`) }
  }

  /** What the programs do: they perform each line that they read, `TEXT [TIMEOUT]`, and print the state. */
  const use = `
    import { createInterface } from 'node:readline'
    await node.ready
    console.log(node.getState().join())
    for await (const line of createInterface({ input: process.stdin })) {
      const [text, timeout] = line.split(' ')
      await node.perform('add', [text], Number(timeout ?? 20_000)).catch(({ code }) => console.log(code))
      console.log(node.getState().join())
    }`

  it('a process with a name and a folder goes on after it was killed; of two, both are needed', async () => {
    for (const ids of [['a', 'b', 'c'], ['a', 'b']]) {
      const code = `import conflux from 'conflux-wasm'
        import { methods, reduce } from './app.js'
        const id = process.argv[2]
        const node = conflux({
          id,
          members: ${JSON.stringify(ids)},
          storage: { name: 'file', path: '${ids.length}/' + id },
          channel: { name: 'websocket', url: 'ws://${relay.address}/ws', room: '${ids.length}' },
          methods,
          reduce,
        })`
      await writeFile(path.join(folder, 'named.mjs'), code + use)
      const nodes = ids.map((id) => start('named.mjs', id))
      for (const node of nodes) assert.equal(await node.line(), '')
      const [one, two] = nodes
      one.say('milk')
      assert.equal(await one.line(), 'milk')
      await two.kill()
      one.say(ids.length === 3 ? 'eggs' : 'eggs 500')
      assert.equal(await one.line(), ids.length === 3 ? 'milk,eggs' : 'TIMEOUT')
      const again = start('named.mjs', 'b')
      assert.match(await again.line(), /^milk(,eggs)?$/)
      again.say('tea')
      assert.match(await again.line(), /^milk(,eggs)?,tea$/)
      await stopAll()
    }
  })
})
