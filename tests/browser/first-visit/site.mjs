// Builds the board's page for production, and serves it with its rooms on one port.
import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, readdirSync, symlinkSync } from 'node:fs'
import http from 'node:http'
import { createRequire } from 'node:module'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { build } from 'vite'
import WebSocket from 'ws'
import { packageDir } from '../../node/support.mjs'
import { folderWith, program, secret } from '../../relay/support.mjs'

/**
 * @typedef {object} Site
 * @property {number} port
 * @property {(room: string) => Promise<void>} fill Stores `CARDS` in a room, and leaves it.
 * @property {(room: string) => Promise<{ id: string }[]>} read The cards that the server has.
 * @property {() => Promise<void>} close
 */

const TASKS = ['Review', 'Test', 'Translate', 'Measure', 'Document', 'Simplify']
const TOPICS = ['checkout', 'search filters', 'welcome email', 'billing settings', 'mobile menu']
export const CARDS = Array.from({ length: 30 }, (_, i) => ({
  id: crypto.randomUUID(),
  title: `${TASKS[i % 6]} the ${TOPICS[i % 5]} before the next release`,
  column: ['To do', 'Doing', 'Done'][i % 3],
  votes: i % 7,
}))

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.wasm': 'application/wasm' }
const REACT = ['react', 'react-dom', 'scheduler']

/**
 * Builds a page with Vite's defaults. Returns a request handler for its gzipped files.
 * @param {string} script Its path in tests/.
 * @param {Record<string, string>} packages The folders of its packages besides React, by name.
 */
export const buildPage = async (script, packages) => {
  const root = folderWith({
    'index.html': `<!doctype html><head><link rel="icon" href="data:,"></head>
      <div id="app"></div><script type="module" src="/${script}"></script>`,
  })
  for (const file of [script, 'browser/first-visit/board.js'])
    cpSync(path.join('tests', file), path.join(root, file))
  const react = REACT.map((name) => [name, path.resolve('node_modules', name)])
  mkdirSync(path.join(root, 'node_modules'))
  for (const [name, folder] of [...react, ...Object.entries(packages)])
    symlinkSync(path.resolve(folder), path.join(root, 'node_modules', name), 'junction')
  await build({ root, configFile: false, logLevel: 'error', resolve: { preserveSymlinks: true } })

  const dist = path.join(root, 'dist')
  const files = new Map(
    readdirSync(dist, { recursive: true })
      .filter((name) => path.extname(name) in TYPES)
      .map((name) => [pathToFileURL(`/${name}`).pathname, readFileSync(path.join(dist, name))])
      .map(([name, content]) => [name, gzipSync(content)]),
  )
  return (request, response) => {
    const name = request.url.split('?')[0].replace(/\/$/, '/index.html')
    if (!files.has(name)) return response.writeHead(404).end()
    const headers = {
      'content-type': TYPES[path.extname(name)],
      'content-encoding': 'gzip',
      'content-length': files.get(name).length,
      'cache-control': name.endsWith('.html') ? 'no-cache' : 'max-age=31536000, immutable',
    }
    return response.writeHead(200, headers).end(files.get(name))
  }
}

/** Listens on a free port, and returns it. */
export const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server.address().port
}

/**
 * The board on `createServer`. `/login/token` is the app's own route for tokens.
 * @returns {Promise<Site>}
 */
export const serveBoard = async ({ folder = packageDir, relay = program } = {}) => {
  const load = (file) => import(pathToFileURL(path.join(folder, file)).href)
  const { createServer, signToken } = await load('server.js')
  const { createShared } = await load('sharednode.js')
  const conflux = createRequire(path.resolve(folder, 'package.json'))('conflux-wasm')
  const sendFile = await buildPage('browser/first-visit/conflux.js', { 'conflux-wasm': folder })

  const [initial, user] = [{ cards: [] }, { sub: 'ann', role: 'write' }]
  process.env.CONFLUX_RELAY = relay
  const rooms = await createServer({
    shared: { initial },
    authorize: () => user,
    key: secret,
    data: folderWith(),
  })
  const server = http.createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, 'http://127.0.0.1')
    if (pathname !== '/login/token') return sendFile(request, response)
    const room = searchParams.get('room')
    return response.end(await signToken({ key: secret, room, ...user }))
  })
  rooms.attach(server)
  const port = await listen(server)
  return {
    port,
    async fill(room) {
      const channel = { url: `http://127.0.0.1:${port}/conflux`, WebSocket }
      const board = createShared({ room, initial, channel, conflux })
      await (
        await board.loaded()
      ).ready
      board.set('cards', CARDS)
      await board.settled()
      await board.close()
    },
    read: async (room) => (await rooms.read(room)).state.cards,
    async close() {
      server.close().closeAllConnections()
      await rooms.close()
    },
  }
}
