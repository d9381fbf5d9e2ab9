// What a key costs in a real editor, as the document grows.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { openPage } from '../browser/support.mjs'
import { freePort, packageDir, startRelay } from '../node/support.mjs'
import { measureFields } from './field.mjs'
import { waitFor } from './profile.mjs'
import { openSite } from './site.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'Tiptap in two Chromium profiles, with the Yjs provider (`offline`, a local relay) and with y-websocket and y-indexeddb. One user types ' +
  '20,000 keys (3,000 with `--quick`), each in a message of its own; a tenth delete, and the caret jumps every 100. The other page is the judge. CPU is that of both ' +
  'pages’ processes, including the editor and painting, over 500 keys at 40 ms each. The upload is that of both pages, with snapshots and ' +
  'without awareness. The state is compared with `Y.encodeStateAsUpdate` every 250 keys of the second half, and the largest ratio counts. ' +
  'The rows for a field use a `<textarea>` on a document, whose judge is another profile. An own key is the CPU time of the typist’s ' +
  'scripts until it is saved, without layout. A remote key is typed above the visible part of 30,000 characters.'

const [CONFLUX, PEER] = ['Conflux', 'y-websocket + y-indexeddb']
const [WINDOW, PAUSE, BATCH] = [500, 40, 250]
const COMPETITORS = process.env.CONFLUX_COMPETITORS

/** Not part of the site, because earlier builds have no provider. */
const bundle = () =>
  build({
    entryPoints: [fileURLToPath(new URL('page/editor.js', import.meta.url))],
    outdir: path.resolve(process.env.CONFLUX_BENCH, 'site'),
    bundle: true,
    format: 'esm',
    minify: true,
    external: ['./conflux-wasm/*'],
    nodePaths: [COMPETITORS],
    // Everything must use one copy of Yjs.
    absWorkingDir: path.dirname(COMPETITORS),
    alias: {
      'conflux-wasm/yjs': path.join(packageDir, 'yjs.js'),
      yjs: 'yjs',
      'y-protocols': 'y-protocols',
    },
  })

const startPeerServer = async () => {
  const port = await freePort()
  const child = spawn(
    process.execPath,
    [path.join(COMPETITORS, '@y/websocket-server/src/server.js')],
    { env: { HOST: '127.0.0.1', PORT: port } },
  )
  await once(child.stdout, 'data')
  return { address: `127.0.0.1:${port}`, stop: () => child.kill() }
}

const openEditor = async ({ browser, origin }) => {
  const context = await browser.newContext()
  const page = await openPage(context, `${origin}/app.html`)
  const session = await context.newCDPSession(page)
  await session.send('Performance.enable')
  return {
    call: (name, ...args) =>
      page.evaluate(
        async ([name, args]) => (await import('/editor.js'))[name](...args),
        [name, args],
      ),
    cpu: async () =>
      1000 *
      (await session.send('Performance.getMetrics')).metrics.find(
        ({ name }) => name === 'ProcessTime',
      ).value,
    close: () => context.close(),
  }
}

const measure = async (results, site, who, url, keys) => {
  const pages = [await openEditor(site), await openEditor(site)]
  for (const page of pages)
    await page.call('start', who === CONFLUX, url, `editor-${results.round}`)
  const [, writer] = pages
  const all = (read) => Promise.all(pages.map(read))
  const total = async (read) => (await all(read)).reduce((sum, value) => sum + value)
  const agree = () =>
    waitFor(async () => new Set(await all((page) => page.call('content'))).size === 1)
  const cpuPerKey = async () => {
    await agree()
    const before = await total((page) => page.cpu())
    await writer.call('type', WINDOW, PAUSE)
    return ((await total((page) => page.cpu())) - before) / WINDOW
  }

  // The first keys warm up the JavaScript engine.
  await writer.call('type', WINDOW, 0)
  const first = await cpuPerKey()
  const overheads = []
  for (let typed = 2 * WINDOW; typed < keys - WINDOW; typed += BATCH) {
    await writer.call('type', BATCH, 0)
    if (who === CONFLUX && typed >= keys / 2) overheads.push(await writer.call('overhead'))
  }
  const last = await cpuPerKey()
  await agree()
  results.add('CPU per key, after 500 keys', who, 'ms', first, PEER)
  results.add('CPU per key, last 500 keys', who, 'ms', last, PEER)
  results.add(
    'upload per key',
    who,
    'bytes',
    (await total((page) => page.call('upload'))) / keys,
    PEER,
  )
  if (who === CONFLUX)
    results.add('state, vs. the encoded document', who, '×', Math.max(...overheads))
  await all((page) => page.close())
}

export default async ({ results, rounds, quick }) => {
  const only = new RegExp(process.env.CONFLUX_ONLY ?? '')
  const site = await openSite()
  await bundle()
  const servers = {
    [CONFLUX]: await startRelay({ args: ['--memory', '--allow-origin', site.origin] }),
    [PEER]: await startPeerServer(),
  }
  for (const round of rounds(quick ? 1 : 3)) {
    if (only.test('field'))
      await measureFields(results, site, `ws://${servers[CONFLUX].address}/ws`)
    if (!only.test('Tiptap')) continue
    for (const who of inTurn([CONFLUX, PEER], round))
      await measure(results, site, who, `ws://${servers[who].address}/ws`, quick ? 3_000 : 20_000)
  }
  await Promise.all([site, ...Object.values(servers)].map((one) => (one.close ?? one.stop)()))
}
