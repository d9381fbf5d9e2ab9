// A page of thumbnails on a slow link: `files.show` beside plain <img> elements.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import http2 from 'node:http2'
import path from 'node:path'
import { launch, openPage } from '../browser/support.mjs'
import { limitedLink } from '../network.mjs'
import { createServer } from '../relay/app-server.mjs'
import { idOf } from '../relay/files.mjs'
import { certificate } from '../relay/servers.mjs'
import { folderWith } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { SLOW } from './network/testbed.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'A Chromium page shows 300 JPEG thumbnails of about 6 KB, from `createServer` on a link of 1/5 Mbit/s with a round trip of 150 ms. ' +
  'The time runs from creating the elements until all have loaded, with the room already open. Plain elements load the same bytes from ' +
  'the same server, and from the browser’s HTTP cache the second time. On another origin, each of Conflux’s downloads needs a CORS preflight.'

const COUNT = 300
const PLAIN = 'plain elements'
const TYPES = { '.js': 'text/javascript', '.wasm': 'application/wasm' }

/** Runs in a page. */
const paint = (count) =>
  Array.from({ length: count }, (_, i) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 160, height: 120 })
    const context = canvas.getContext('2d')
    for (let dot = 0; dot < 70; dot++) {
      context.fillStyle = `hsl(${i + dot * 37} 60% ${20 + (dot % 60)}%)`
      context.fillRect((dot * 53 + i) % 150, (dot * dot + 7 * i) % 110, 24, 18)
    }
    return canvas.toDataURL('image/jpeg', 0.8).split(',')[1]
  })

/** Runs in a page. Returns the time in s. Without a `build`, the elements get URLs. */
const showAll = async ({ build, server, images }) => {
  let show = (element, { id }) => (element.src = `${server}/plain/${id}`)
  if (build) {
    const { default: conflux } = await import(`${build}/browser.js`)
    const { openFiles } = await import(`${build}/files.js`)
    const channel = { room: 'gallery', url: `${server}/conflux` }
    const node = conflux({ channel, methods: {}, reduce: () => null })
    await node.ready
    show = (element, image) => openFiles(node).show(element, image)
  }
  const begin = performance.now()
  const load = (image) =>
    new Promise((onload, onerror) =>
      show(document.body.appendChild(Object.assign(new Image(), { onload, onerror })), image),
    )
  await Promise.all(images.map(load))
  return (performance.now() - begin) / 1000
}

const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server.address().port
}

export default async ({ results, rounds }) => {
  // With `ignoreHTTPSErrors`, each request that waits for a connection makes a handshake of its own.
  const browser = await launch('chromium', ['--ignore-certificate-errors'])
  const painted = await (await browser.newPage()).evaluate(paint, COUNT)
  const bytesOf = new Map(
    painted.map((text) => Buffer.from(text, 'base64')).map((bytes) => [idOf(bytes), bytes]),
  )
  const images = [...bytesOf].map(([id, { length }]) => ({ id, type: 'image/jpeg', size: length }))

  const site = ({ url }, response) => {
    const build = BUILDS.find((build) => url.startsWith(`${build.path}/`))
    const [type, body] = build
      ? [TYPES[path.extname(url)], readFileSync(build.folder + url.slice(build.path.length))]
      : url.startsWith('/plain/')
        ? ['image/jpeg', bytesOf.get(path.basename(url))]
        : ['text/html', '<!doctype html><body>']
    response.writeHead(200, { 'content-type': type, 'cache-control': 'max-age=3600' }).end(body)
  }
  const elsewhere = `http://127.0.0.1:${await listen(http.createServer(site))}`
  const rooms = await createServer({
    methods: {},
    reduce: () => null,
    authorize: () => ({ sub: 'ann', role: 'read' }),
    allowOrigins: [elsewhere],
    data: path.join(folderWith(), 'data'),
    files: '1GB',
  })
  await rooms.read('gallery')
  for (const [id, body] of bytesOf)
    await rooms.fetch(`/api/rooms/gallery/files/${id}`, { method: 'PUT', body })

  const behindLink = async (scheme, server) => {
    rooms.attach(server)
    return `${scheme}://127.0.0.1:${(await limitedLink(await listen(server), SLOW.limits)).port}`
  }
  const one = await behindLink('http', http.createServer(site))
  const { key, crt } = await certificate()
  const secure = { key: readFileSync(key), cert: readFileSync(crt), allowHTTP1: true }
  const two = await behindLink('https', http2.createSecureServer(secure, site))
  const cases = [
    ['HTTP/1.1', one, one],
    ['HTTP/2', two, two],
    ['HTTP/1.1, another origin', elsewhere, one],
    ['HTTP/2, another origin', elsewhere, two],
  ]

  for (const round of rounds(3))
    for (const [name, origin, server] of cases)
      for (const { name: who, path: build } of inTurn([{ name: PLAIN }, ...BUILDS], round)) {
        const context = await browser.newContext()
        for (const visit of name === 'HTTP/1.1' ? ['first visit', 'cached'] : ['first visit']) {
          const page = await openPage(context, origin)
          const time = await page.evaluate(showAll, { build, server, images })
          results.add(`${visit}, ${name}`, who, 's', time, PLAIN)
          await page.close()
        }
        await context.close()
      }
  const size = images.reduce((sum, { size }) => sum + size, 0) / images.length
  results.add('a thumbnail’s mean size', PLAIN, 'KB', size / 1000)
  await Promise.all([browser.close(), rooms.close()])
}
