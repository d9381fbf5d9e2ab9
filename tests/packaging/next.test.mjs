// Next.js with Turbopack and no configuration: each documented way to use Conflux in a page, and the
// template.
import assert from 'node:assert/strict'
import { chmodSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { after, it } from 'node:test'
import { launch, openPage } from '../browser/support.mjs'
import { edit, startNpm, usesNextTemplate } from '../install/next-app.mjs'
import { linkTypeScript, npm } from '../install/project.mjs'
import { freePort } from '../node/support.mjs'
import { block, listening } from '../relay/app-server.mjs'
import { run, secret } from '../relay/support.mjs'

const browser = await launch()
after(() => browser.close())

const env = { ...process.env, NEXT_TELEMETRY_DISABLED: '1' }
const newFolder = () => mkdtempSync(path.join(process.env.CONFLUX_PACKAGING, 'next-'))
const rules = { methods: { add: () => 1 }, reduce: (sum = 0, n) => sum + (n ?? 0) }
const tabs = (name) => `cluster: '${name}', channel: { name: 'broadcast' }`
const room = (name) => `channel: { room: '${name}', url: process.env.NEXT_PUBLIC_ROOMS }`
const WITH_NODE = "const [count, add] = [useConflux(node), () => node.perform('add')]"

/** The code of a module, and that of its component, which defines `count` and `add`. */
const PATTERNS = {
  tabs: [`const node = conflux({ ${tabs('tabs')}, ...rules, hot: import.meta.hot })`, WITH_NODE],
  room: [
    `const node = typeof window === 'undefined' ? null : conflux({ ${room('a')}, ...rules, hot: import.meta.turbopackHot })
    const first = { state: 0, index: 0 }`,
    WITH_NODE.replace('(node)', '(withFirstView(node, first))'),
  ],
  hook: ['', `const node = useNode(() => conflux({ ${room('b')}, ...rules })); ${WITH_NODE}`],
  shared: [
    `import { createShared } from 'conflux-wasm/shared'
    const board = createShared({ name: 'board', initial: { count: 0 }, merge: { count: { kind: 'counter' } } })`,
    "const [count, set] = useShared(board, 'count'); const add = () => set((n) => n + 1)",
  ],
  zustand: [
    `import { shared } from 'conflux-wasm/zustand'
    import { create } from 'zustand'
    const useStore = create(shared(() => ({ n: 0 }), { conflux, ${tabs('zustand')}, sync: ['n'] }))`,
    'const count = useStore((it) => it.n); const add = () => useStore.setState({ n: count + 1 })',
  ],
  redux: [
    `import { configureStore } from '@reduxjs/toolkit'
    import { confluxEnhancer } from 'conflux-wasm/redux'
    const store = configureStore({
      reducer: { n: (n = 0, { type }) => n + Number(type === 'add') },
      enhancers: (get) => get().concat(confluxEnhancer(conflux, { ${tabs('redux')}, sync: ['n'] })),
    })`,
    `const count = useSyncExternalStore(store.subscribe, () => store.getState().n, () => 0)
    const add = () => store.dispatch({ type: 'add' })`,
  ],
  yjs: [
    `import { ConfluxProvider } from 'conflux-wasm/yjs'
    import * as Y from 'yjs'
    const list = new ConfluxProvider(conflux, new Y.Doc(), { ${tabs('yjs')} }).doc.getArray()
    const watch = (callback) => (list.observe(callback), () => list.unobserve(callback))`,
    'const count = useSyncExternalStore(watch, () => list.length, () => 0), add = () => list.push([1])',
  ],
  addons: [
    `${['background', 'collection', 'devtools', 'effects', 'files', 'history', 'methods', 'text', 'undo', 'view'].map((it) => `import * as ${it} from 'conflux-wasm/${it}'; globalThis.${it}Entry = ${it}`).join('\n')}
    const node = conflux({ ${tabs('addons')}, ...rules })
    undo.createUndo(node, { invert: () => null })
    files.openFiles(node)`,
    WITH_NODE,
  ],
}

const pageOf = ([inModule, inComponent]) => `'use client'
  import conflux from 'conflux-wasm'
  import { useConflux, useNode, useShared, withFirstView } from 'conflux-wasm/react'
  import { useEffect, useState, useSyncExternalStore } from 'react'
  const rules = { methods: { add: ${rules.methods.add} }, reduce: ${rules.reduce} }
  ${inModule}
  export default function Page() {
    ${inComponent}
    const [clicks, setClicks] = useState()
    useEffect(() => setClicks((n) => n ?? 0), [])
    return <button id="it" onClick={() => (add(), setClicks(clicks + 1))}>before {count} {clicks}</button>
  }`

const createApp = (files) => {
  const cwd = newFolder()
  Object.entries({
    'package.json': '{ "scripts": { "next": "next" } }',
    'app/layout.js': 'export default ({ children }) => <html><body>{children}</body></html>',
    ...files,
  }).forEach(([name, code]) => {
    mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true })
    writeFileSync(path.join(cwd, name), code)
  })
  return cwd
}

const serve = async (t, command, port, options) => {
  if (command === 'start') await npm(['run', 'next', 'build'], options)
  const next = startNpm(t, ['run', 'next', '--', command, '-H', '127.0.0.1', '-p', port], options)
  await next.logged(/Ready in/)
  return next
}

for (const command of ['dev', 'start']) {
  it(`next ${command} renders and shares with every pattern`, async (t) => {
    const pages = Object.entries(PATTERNS).map(([name, it]) => [`app/${name}/page.js`, pageOf(it)])
    const [cwd, port] = [createApp(Object.fromEntries(pages)), await freePort()]
    const site = `http://127.0.0.1:${port}`
    const authorize = () => ({ sub: 'ann', role: 'write' })
    const rooms = await listening(t, { ...rules, authorize, allowOrigins: [site] })
    const NEXT_PUBLIC_ROOMS = `${rooms.site}/conflux`
    const next = await serve(t, command, port, { cwd, env: { ...env, NEXT_PUBLIC_ROOMS } })
    for (const name of Object.keys(PATTERNS)) {
      await t.test(name, async (t) => {
        assert.equal((await fetch(`${site}/${name}`)).status, 200, next.log)
        const context = await browser.newContext()
        t.after(() => context.close())
        const open = () => openPage(context, `${site}/${name}`)
        const [one, two] = [await open(), await open()]
        await one.click('text=before 0 0')
        await two.waitForSelector('text=before 1 0')
        if (command !== 'dev') return
        edit(cwd, `app/${name}/page.js`, '>before', '>after')
        await one.click('text=after 1 1')
        await two.waitForSelector('text=after 2 0')
      })
    }
    assert.doesNotMatch(next.log, /full reload|Module not found|unhandled/i)
  })
}

it('a route still runs a node with `serverExternalPackages`', async (t) => {
  const cwd = createApp({
    'next.config.js': "module.exports = { serverExternalPackages: ['conflux-wasm'] }",
    'app/route.js': `import conflux from 'conflux-wasm'
      export async function GET() {
        const node = conflux({ channel: { name: 'memory', room: 'r' }, methods: { add: () => 7 }, reduce: ${rules.reduce} })
        return Response.json(await node.perform('add').finally(() => node.close()))
      }`,
  })
  const port = await freePort()
  await serve(t, 'start', port, { cwd, env })
  assert.equal(await (await fetch(`http://127.0.0.1:${port}/`)).json(), 7)
})

it('docs/nextjs.md: a public page reads its room for each request', async (t) => {
  const rooms = await listening(t, {
    key: secret,
    allowBackend: true,
    methods: { rename: (title) => ({ title }) },
    reduce: (state = { title: 'At build time' }, action) => action ?? state,
  })
  const cwd = createApp({
    'jsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
    'lib/rooms.js': `import { connectServer } from 'conflux-wasm/backend'
      export const rooms = connectServer(${JSON.stringify({ url: `${rooms.site}/conflux`, key: secret })})`,
    'app/board/page.jsx': await block('nextjs', 'connection()', 'jsx'),
  })
  const port = await freePort()
  await serve(t, 'start', port, { cwd, env })
  await rooms.perform('board', 'rename', ['Later'])
  assert.match(await (await fetch(`http://127.0.0.1:${port}/board`)).text(), /<h1>Later</)
})

/** Links the package's command, as npm does. */
const linkCommand = (cwd) => {
  const command = path.join(process.env.CONFLUX_PACKAGING, 'node_modules/conflux-wasm/cli.js')
  chmodSync(command, 0o755)
  mkdirSync(path.join(cwd, 'node_modules/.bin'), { recursive: true })
  symlinkSync(command, path.join(cwd, 'node_modules/.bin/conflux'))
}

it('docs/nextjs.md adds a room to an app without a `type`', async (t) => {
  const [port, CONFLUX_PORT] = [await freePort(), await freePort()]
  const files = ['app/board.ts', 'app/page.tsx', 'server.ts'].map(async (name) => [
    name,
    (await block('nextjs', `// ${name}`, 'tsx?')).replace('4000', CONFLUX_PORT),
  ])
  const cwd = createApp(Object.fromEntries(await Promise.all(files)))
  linkCommand(cwd)
  const options = { cwd, env: { ...env, CONFLUX_PORT } }
  await startNpm(t, ['exec', '--no', 'conflux', 'dev'], options).logged(/listening/)
  const next = await serve(t, 'dev', port, options)
  const open = async (user) => {
    const context = await browser.newContext()
    t.after(() => context.close())
    context.setDefaultTimeout(120_000)
    return openPage(context, `http://127.0.0.1:${port}/?conflux-user=${user}`)
  }
  const [ann, bob] = [await open('ann'), await open('bob')]
  for (const page of [ann, bob]) await page.locator('[part~=avatar]').nth(1).waitFor()
  const html = await (await fetch(`http://127.0.0.1:${port}/`)).text()
  assert.match(html, /<input[^>]* readonly=/i, 'hydration would erase typing')
  await ann.fill('input', 'Plans')
  await bob.click('text=0 likes')
  await ann.waitForSelector('text=1 likes')
  await bob.waitForFunction("document.querySelector('input').value === 'Plans'")
  await next.stop()
  // This also checks the types.
  await npm(['run', 'next', 'build'], options)
})

for (const api of ['document', 'reducer']) {
  it(`the template with a ${api}`, async (t) => {
    const cwd = path.join(newFolder(), 'notes')
    const flags = ['--framework', 'next', ...(api === 'reducer' ? ['--reducer'] : [])]
    await run(process.execPath, ['www/create/index.js', cwd, ...flags])
    linkCommand(cwd)
    linkTypeScript(cwd)
    await usesNextTemplate(t, browser, { cwd }, api)
  })
}
