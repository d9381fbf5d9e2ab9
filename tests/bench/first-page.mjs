// Page loads on a slow connection: a shared board (first-visit.mjs), and a counter without a bundler.
import { once } from 'node:events'
import { readFileSync, readdirSync } from 'node:fs'
import { createServer } from 'node:http'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { launch } from '../browser/support.mjs'
import { packageDir } from '../node/support.mjs'
import { prepareVisits } from './first-visit.mjs'

export const compares =
  'A visit opens a React board with 30 stored cards in a room of `createServer`, or with Yjs, Hocuspocus and y-indexeddb, and adds a card ' +
  'as soon as they are painted. The pages are Vite production builds, served with gzip over HTTP/1.1. A return visit has the cache and the storage of the first. ' +
  'Times are from navigation, in Chromium with a CPU four times slower. A proxy limits requests and WebSockets to 1.6 Mbit/s and 150 ms, without TCP or TLS handshakes. ' +
  'Another proxy counts round trips, by passing on what the page has sent one round at a time. It also counts the bytes of bodies and messages ' +
  'until the content shows, and holds back the engine of a first view until then. Hocuspocus has no authentication, and confirms an edit before storing it. ' +
  'The other rows are a page with a shared counter and no bundler, from navigation until its first action is committed, against downloading only the `.wasm` file. ' +
  'Chromium with an empty cache, throttled to 1.6 Mbit/s and 150 ms, gzip. Requests include the page itself. Without a ' +
  'preload link, the page, `browser.js`, `conflux.js` and the `.wasm` file load in sequence: “downloads only” is that floor.'

const NETWORK = {
  offline: false,
  latency: 150,
  downloadThroughput: 200_000,
  uploadThroughput: 200_000,
}
const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.wasm': 'application/wasm' }
const PACKAGE = '/node_modules/conflux-wasm/'
const WASM = 'the .wasm file alone'
const PRELOAD = `<link rel="preload" href=".${PACKAGE}conflux_bg.wasm" as="fetch" crossorigin>`
const CLICK = 'button.onclick().then(() => console.log("committed", performance.now()))'

/** Serves the page, which clicks its own button, and the package. */
const serve = async () => {
  const page = readFileSync(new URL('page/counter.html', import.meta.url), 'utf8')
  const files = new Map(
    readdirSync(packageDir).map((name) => [
      PACKAGE + name,
      gzipSync(readFileSync(path.join(packageDir, name))),
    ]),
  )
  const plain = page.replace('</script>', `${CLICK}</script>`)
  files.set('/plain.html', gzipSync(plain))
  files.set('/preload.html', gzipSync(plain.replace('<script', `${PRELOAD}<script`)))
  const server = createServer(({ url }, response) => {
    if (!files.has(url)) return response.writeHead(404).end()
    return response
      .writeHead(200, { 'Content-Type': TYPES[path.extname(url)], 'Content-Encoding': 'gzip' })
      .end(files.get(url))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server
}

const download = async (urls) => {
  const start = performance.now()
  for (const url of urls) await (await fetch(url, { cache: 'no-store' })).arrayBuffer()
  return performance.now() - start
}

export default async ({ results, rounds }) => {
  const [server, browser] = await Promise.all([serve(), launch()])
  let requests = 0
  server.on('request', ({ url }) => url === '/favicon.ico' || requests++)
  const open = async (file, who) => {
    requests = 0
    const page = await browser.newPage()
    const session = await page.context().newCDPSession(page)
    await session.send('Network.enable')
    await session.send('Network.emulateNetworkConditions', NETWORK)
    const committed = page.waitForEvent('console', (message) =>
      message.text().startsWith('committed'),
    )
    await page.goto(`http://127.0.0.1:${server.address().port}/${file}`)
    results.add('load time', who, 'ms', Number((await committed).text().split(' ')[1]), WASM)
    // The workers may load after the first action.
    await page.waitForTimeout(3 * NETWORK.latency)
    results.add('requests', who, 'requests', requests, 'first page')
    return page
  }
  const visits = await prepareVisits(browser, results)
  for (const round of rounds()) {
    await visits.measure(round)
    await (await open('preload.html', 'first page with preload link')).close()
    const page = await open('plain.html', 'first page')
    const chain = [
      '/plain.html',
      ...['browser.js', 'conflux.js', 'conflux_bg.wasm'].map((name) => PACKAGE + name),
    ]
    results.add('load time', 'downloads only', 'ms', await page.evaluate(download, chain), WASM)
    results.add('load time', WASM, 'ms', await page.evaluate(download, chain.slice(-1)), WASM)
    await page.close()
  }
  await browser.close()
  await visits.close()
  server.close()
}
