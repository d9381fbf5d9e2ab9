// Runs the docs' examples that need no browser, as they are written.
import assert from 'node:assert/strict'
import { cp, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { execFile, spawn } from 'node:child_process'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { docSnippets, imported as conflux, packageDir, reduce, snippets, startRelay } from './support.mjs'

const all = await docSnippets(['concepts', 'choosing-a-cluster', 'authentication', 'testing', 'frameworks', 'bundlers'])
// recipes.test.mjs and redux-page.test.mjs run the other examples of these pages.
const others = await docSnippets(['rooms', 'upgrading'])
const snippet = (name) => [...all, ...others].find((one) => one.name === name).code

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
  it('has only snippets that are run here', () => {
    // reconnect.test.mjs runs "Connect the page, 2".
    assert.deepEqual(all.map(({ name }) => name), [
      'Reducers', 'Serialization',
      'Identifying tabs', // tests/browser/recipes.test.mjs
      'Sign tokens', 'Run the judge', 'Connect the page', 'Connect the page, 2', 'Methods and reducers', 'Multiple nodes', 'Rooms',
      'Devtools', // not run, because it needs Vite's `import.meta.env`
      'React', 'Loading the module yourself',
      'Hot module replacement', 'Hot module replacement, 2', // tests/packaging/packaging.test.mjs
      'Server-side rendering', // tests/engines/sveltekit.test.mjs
    ])
  })

  it('shows how to put times and ids into actions', async () => {
    const node = alone({ ...options(snippet('Reducers')), reduce: (state = [], action) => (action ? [...state, action] : state) })
    await node.perform('add', ['milk'])
    const [{ type, text, at, id }] = node.getState()
    assert.ok(type === 'ADD' && text === 'milk' && Math.abs(at - Date.now()) < 10_000 && id.length === 16)
    await node.close()
  })

  it('shows how to test a method that reads its user', async () => {
    await writeFile(path.join(folder, 'users.js'), app.replace('add: (x) => x', 'add(x) { console.log(this.performer.claims.sub); return x }'))
    assert.equal(await run('user.mjs', snippet('Methods and reducers').replace('app.js', 'users.js')), 'ann')
  })

  it('shows how to test a room', async () => {
    assert.equal(await run('room.mjs', snippet('Rooms')), '')
  })

  it('shows how snapshots carry a Map', async () => {
    const { serialize, deserialize } = options(snippet('Serialization'))
    const reduce = (state = new Map()) => state
    assert.throws(() => alone({ reduce }), { code: 'NOT_JSON' })
    await alone({ reduce, serialize, deserialize }).close()
    const map = new Map([['a', 1]])
    assert.deepEqual(deserialize(JSON.parse(JSON.stringify(serialize(map)))), map)
  })

  it('shows how to enter a room, which needs none of its guests to keep its state', async () => {
    const relay = await startRelay({ args: ['--memory'] })
    const url = `ws://${relay.address}/ws`
    const code = snippet('Joining a room').replace(/^import .*|^export /gm, '').replace('{ room:', "{ name: 'websocket', url, WebSocket, room:").replace('import.meta.hot', 'undefined')
    const enter = new Function('conflux', 'url', 'WebSocket', `${code}; return node`)
    const join = () => enter(conflux, url, WebSocket)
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

  it('shows a judge whom pages cannot cheat', { skip: needs('openssl') }, async () => {
    const [{ code: commands }] = await snippets('docs/authentication.md', 'sh')
    const [make, start] = commands.trim().split('\n')
    await promisify(execFile)('sh', ['-c', make], { cwd: folder })
    const [, options] = /^conflux-relay (.*)$/.exec(start)
    const file = path.join(folder, 'relay.key')
    const relay = await startRelay({ args: [...options.replace('relay.key', file).split(' '), '--memory'] })
    const url = `ws://${relay.address}/ws`

    const sign = (user, role) => {
      const code = snippet('Sign tokens').replace(/import { user }.*/, `const user = '${user}'`).replace("'write'", `'${role}'`)
      return run(`token-${user}.mjs`, `${code}console.log(token)`)
    }
    const tokens = { ann: await sign('ann', 'write'), eve: await sign('eve', 'write'), bob: await sign('bob', 'read') }
    const code = snippet('Run the judge').replace('ws://127.0.0.1:8080/ws', url)
    await writeFile(path.join(folder, 'judge.mjs'), code)
    const startJudge = () => spawn(process.execPath, ['--experimental-websocket', '--no-warnings', 'judge.mjs'], { cwd: folder })

    const page = snippet('Connect the page').replace("'wss://example.org/ws'", 'url, WebSocket')
    const enter = (user, methods = {}) => {
      const fetch = async () => new Response(tokens[user])
      const code = page.replace('methods: {}', 'methods')
      return new Function('conflux', 'url', 'WebSocket', 'fetch', 'methods', 'reduce', `${code}; return node`)(conflux, url, WebSocket, fetch, methods, reduce)
    }
    const ann = enter('ann')
    // This page has other methods than the judge.
    const eve = enter('eve', { add: (text) => ({ type: 'ADD', text }) })
    await assert.rejects(eve.perform('add', ['ann: I owe you money'], 300), { code: 'TIMEOUT' })
    assert.deepEqual([ann, eve].map((node) => node.status().role), ['guest', 'guest'], 'nobody else judges')

    const judges = [startJudge()]
    await ann.perform('add', ['hello'])
    await eve.perform('add', ['ann: I owe you money'])
    await assert.rejects(eve.perform('add', [{}]), { message: 'Write something' })
    const reader = enter('bob')
    await assert.rejects(reader.perform('add', ['me too']), { code: 'FORBIDDEN' })
    judges.push(startJudge())
    judges[0].kill()
    await ann.perform('add', ['still here'])
    const texts = ann.getState().map(({ text }) => text).filter((text) => !/^eve: ann: /.test(text))
    assert.deepEqual(texts, ['ann: hello', 'ann: still here'])
    await Promise.all([ann, eve, reader].map((node) => node.close()))
    judges[1].kill()
    await relay.stop()
  })

  it('shows how to test an app and watch a node', async () => {
    const test = snippet('Methods and reducers').replace(/channel: .* } }/, "id: 'test', clusterSize: 1, channel: { name: 'memory' }")
    const watch = snippet('Multiple nodes')
    const [before, rest] = test.split("await node.perform('add'")
    const out = await run('test.js', `${before}${watch}await node.perform('add'${rest}`)
    assert.match(out, /^test leads\n\d+ 1 test milk$/)
  })

  it('shows a React component', async () => {
    const esbuild = await import('esbuild')
    const { code } = await esbuild.transform(snippet('React'), { loader: 'jsx', jsx: 'automatic' })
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

  it('shows that there is no connection', async () => {
    const esbuild = await import('esbuild')
    const { code } = await esbuild.transform(snippet('Showing connection status, 2'), { loader: 'jsx', jsx: 'automatic' })
    const out = await run('offline.js', `
      import { createElement } from 'react'
      import { renderToString } from 'react-dom/server'
      import conflux from 'conflux-wasm'
      class WebSocket {}
      const node = conflux({ channel: { name: 'websocket', url: 'ws://nobody/ws', room: 'r', WebSocket }, methods: {}, reduce: (s = 0) => s })
      ${code}
      console.log(renderToString(createElement(Connection)), node.status().reason)
      process.exit()`)
    assert.equal(out, '<p>Offline: changes will be sent later</p> the connection is not open yet')
  })

  it('shows a React component that has a node of its own, of which a server renders nothing yet', async () => {
    const esbuild = await import('esbuild')
    const [board] = await snippets('docs/frameworks.md', 'tsx')
    const { code } = await esbuild.transform(board.code, { loader: 'tsx', jsx: 'automatic' })
    const out = await run('board.js', `
      import { createElement } from 'react'
      import { renderToString } from 'react-dom/server'
      ${code}
      console.log(renderToString(createElement(Board, { room: 'kitchen' })))`)
    assert.equal(out, '<b>Loading…</b>')
  })

  it('shows a Redux store', async () => {
    const out = await run('redux.js', `
      const notify = () => {}
      const reducer = (state = 0, action) => (action.type === 'add' ? state + 1 : state)
      ${snippet('Deprecated APIs').replace("cluster: 'my-app', channel: { name: 'broadcast' }", "id: 'a', clusterSize: 1, channel: { name: 'memory' }")}
      await store.perform({ type: 'add' })
      console.log(store.getState())
      await node.close()`)
    assert.equal(out, '1')
  })

  it('shows how to load a WebAssembly module of one’s own', async () => {
    const out = await run('slim.js', `
      import { readFile } from 'node:fs/promises'
      const fetch = () => readFile('node_modules/conflux-wasm/conflux_bg.wasm').then((bytes) => new Response(bytes, { headers: { 'content-type': 'application/wasm' } }))
      ${snippet('Loading the module yourself')}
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
