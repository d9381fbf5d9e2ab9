// Runs the docs' examples that need no browser, as they are written.
import assert from 'node:assert/strict'
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { execFile } from 'node:child_process'
import WebSocket from 'ws'
import { imported as conflux, packageDir, reduce, snippets, startRelay } from './support.mjs'

/** The first code block of a page that has this text. */
const block = async (page, text) => (await snippets(`docs/${page}.md`, 'jsx?|tsx?')).find(({ code }) => code.includes(text)).code

const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-guide-'))
await cp(packageDir, path.join(folder, 'node_modules/conflux-wasm'), { recursive: true })
for (const name of ['react', 'react-dom', 'redux']) await symlink(path.resolve('node_modules', name), path.join(folder, 'node_modules', name), 'junction')
after(() => rm(folder, { recursive: true }))

/** Runs a module in a folder in which the package is installed; returns what it prints. */
const run = async (name, code) => {
  await writeFile(path.join(folder, name), code)
  const { stdout } = await promisify(execFile)(process.execPath, [name], { cwd: folder, timeout: 20_000 })
  return stdout.trim()
}

const alone = (more) => conflux({ id: 'guide', clusterSize: 1, channel: { name: 'memory', channel: 'guide' }, methods: {}, reduce: (state = null) => state, ...more })
const options = (code) => new Function(`return { ${code.trim().replace(/,$/, '')} }`)()

const app = 'export const methods = { add: (x) => x }\nexport const reduce = (s = [], a) => (a === null ? s : [...s, a])\n'
await writeFile(path.join(folder, 'app.js'), app)
await writeFile(path.join(folder, 'package.json'), '{"type": "module"}')

describe('the guide', () => {
  it('shows how to put times and ids into actions', async () => {
    const node = alone({ ...options(await block('reducers', 'at: this.now')), reduce: (state = [], action) => (action ? [...state, action] : state) })
    await node.perform('add', ['milk'])
    const [{ type, text, at, id }] = node.getState()
    assert.ok(type === 'ADD' && text === 'milk' && Math.abs(at - Date.now()) < 10_000 && id.length === 16)
    await node.close()
  })

  it('shows how to test a method that reads its user', async () => {
    await writeFile(path.join(folder, 'users.js'), app.replace('add: (x) => x', 'add(x) { console.log(this.performer.claims.sub); return x }'))
    assert.equal(await run('user.mjs', (await block('reducer-features', 'node:assert')).replace('app.js', 'users.js')), 'ann')
  })

  it('is right that a memory room has a judge, writers and readers', async () => {
    const join = (role) => conflux({ methods: { add: (x) => x }, reduce, channel: { name: 'memory', room: 'board', role } })
    const [server, ann, viewer] = ['judge', 'write', 'read'].map(join)
    await ann.perform('add', ['milk'])
    await viewer.read()
    assert.deepEqual(viewer.getState(), ['milk'])
    await assert.rejects(viewer.perform('add', ['spam']), { code: 'FORBIDDEN' })
    await Promise.all([server, ann, viewer].map((node) => node.close()))
  })

  it('shows how snapshots carry a Map', async () => {
    const { serialize, deserialize } = options(await block('reducers', 'deserialize:'))
    const reduce = (state = new Map()) => state
    assert.throws(() => alone({ reduce }), { code: 'NOT_JSON' })
    await alone({ reduce, serialize, deserialize }).close()
    const map = new Map([['a', 1]])
    assert.deepEqual(deserialize(JSON.parse(JSON.stringify(serialize(map)))), map)
  })

  it('shows how to enter a room, which needs none of its guests to keep its state', async () => {
    const relay = await startRelay({ args: ['--memory'] })
    const url = `ws://${relay.address}/ws`
    const code = (await block('reducers', 'import.meta.hot')).replace(/^import .*|^export /gm, '').replace('{ room:', "{ name: 'websocket', url, WebSocket, room:").replace('import.meta.hot', 'undefined')
    const enter = new Function('conflux', 'url', 'WebSocket', 'methods', 'reduce', `${code}; return node`)
    const join = () => enter(conflux, url, WebSocket, { add: (x) => x }, reduce)
    for (const word of ['one', 'two', 'three']) {
      const node = join()
      await node.perform('add', [word])
      await node.close()
    }
    const last = join()
    await last.ready
    assert.deepEqual(last.getState(), ['one', 'two', 'three'])
    await last.close()
    await relay.stop()
  })

  it('shows how to test an app and watch a node', async () => {
    const test = (await block('reducer-features', 'node:assert')).replace(/channel: .* } }/, "id: 'test', clusterSize: 1, channel: { name: 'memory' }")
    const watch = `node.on('commit', ({ index, term, nodeId, action }) => console.log(index, term, nodeId, action))
      node.on('leader', (id) => console.log(id, 'leads'))
      `
    const [before, rest] = test.split("await node.perform('add'")
    const out = await run('test.js', `${before}${watch}await node.perform('add'${rest}`)
    assert.match(out, /^test leads\n\d+ 1 test milk$/)
  })

  it('shows a React component', async () => {
    const esbuild = await import('esbuild')
    const { code } = await esbuild.transform(await block('reducers', 'const Total'), { loader: 'jsx', jsx: 'automatic' })
    const out = await run('component.js', `
      import { createElement } from 'react'
      import { renderToString } from 'react-dom/server'
      import conflux from 'conflux-wasm'
      const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, methods: {}, reduce: (s = { items: [1, 2, 3] }) => s })
      ${code}
      console.log(renderToString(createElement(Total)))
      await node.close()`)
    assert.equal(out, '<b>3</b>')
  })

  it('is right that the status says why there is no connection', async () => {
    const out = await run('offline.js', `
      import { createElement } from 'react'
      import { renderToString } from 'react-dom/server'
      import conflux from 'conflux-wasm'
      class WebSocket {}
      const node = conflux({ channel: { name: 'websocket', url: 'ws://nobody/ws', room: 'r', WebSocket }, methods: {}, reduce: (s = 0) => s })
      import { useStatus } from 'conflux-wasm/react'
      const Connection = () => createElement('p', null, useStatus(node).connected ? 'Online' : 'Offline')
      console.log(renderToString(createElement(Connection)), node.status().reason)
      process.exit()`)
    assert.equal(out, '<p>Offline</p> the connection is not open yet')
  })

  it('shows a React component that has a node of its own, of which a server renders nothing yet', async () => {
    const esbuild = await import('esbuild')
    const [board] = await snippets('docs/reducers.md', 'tsx')
    const { code } = await esbuild.transform(board.code, { loader: 'tsx', jsx: 'automatic' })
    const out = await run('board.js', `
      import { createElement } from 'react'
      import { renderToString } from 'react-dom/server'
      ${code}
      console.log(renderToString(createElement(Board, { room: 'kitchen' })))`)
    assert.equal(out, '<b>Loading…</b>')
  })

  it('shows how to load a WebAssembly module of one’s own', async () => {
    const out = await run('slim.js', `
      import { readFile } from 'node:fs/promises'
      const fetch = () => readFile('node_modules/conflux-wasm/conflux_bg.wasm').then((bytes) => new Response(bytes, { headers: { 'content-type': 'application/wasm' } }))
      ${await block('reference/bundlers', 'conflux-wasm/slim')}
      const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, methods: { add: (n) => n }, reduce: (s = 0, a) => s + (a ?? 0) })
      await node.perform('add', [7])
      console.log(node.getState())
      await node.close()
      try { await load() } catch ({ code, message }) { console.log(code, message) }`)
    assert.match(out, /^7\nINVALID_ARGUMENT load\(\) expects the WebAssembly module/)
  })

  it('is right that load() rejects a source that is not a module, and can be called again', async () => {
    const { load } = await import(pathToFileURL(path.join(folder, 'node_modules/conflux-wasm/slim.js')).href)
    await assert.rejects(load(new Uint8Array(8)), { code: 'CANNOT_LOAD', message: /cannot be loaded: .*magic/ })
    await assert.rejects(load(Promise.reject(new Error('no network'))), { code: 'CANNOT_LOAD', message: /no network/ })
    const loaded = await load(await readFile(path.join(packageDir, 'conflux_bg.wasm')))
    assert.equal(typeof loaded, 'function')
  })
})
