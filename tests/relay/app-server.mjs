// Starts `createServer` for tests, in this process or in a project folder of its own.
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, readdirSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import WebSocket from 'ws'
import { imported as conflux, packageDir, reduce, snippets } from '../node/support.mjs'
import { eventually, folderWith, program } from './support.mjs'

process.env.CONFLUX_RELAY = program

export const entry = (name) => import(pathToFileURL(path.join(packageDir, name)).href)
export const { createServer } = await entry('server.js')

export const methods = {
  append: (value) => value,
  whoami() {
    return { sub: this.performer.claims.sub, name: this.performer.name ?? null, room: this.room }
  },
}
/** The cookie is the user's id. */
export const authorize = ({ headers }) => ({ sub: headers.cookie, role: 'write' })

/** Runs a server until the test ends. `errors` has what `onError` got, with its `room`. */
export const appServer = async (t, options = {}) => {
  const errors = []
  const server = await createServer({
    methods,
    reduce,
    authorize,
    data: options.url ? undefined : path.join(folderWith(), 'data'),
    onError: (error, room) => errors.push(Object.assign(error, { room })),
    ...options,
  })
  t.after(() => server.close())
  return Object.assign(server, { errors })
}

export const siteOf = (httpServer) => `http://127.0.0.1:${httpServer.address().port}`

/** The same on a port of its own, with its address as `site`. */
export const listening = async (t, options) => {
  const server = await appServer(t, options)
  return Object.assign(server, { site: siteOf(await server.listen(0)) })
}

/** A user's node, until the test ends. `errors` has its `error` events. */
export const visitor = (t, site, cookie, channel, options) => {
  const node = conflux({
    channel: {
      room: 'r',
      url: `${site}/conflux`,
      headers: cookie && { cookie },
      WebSocket,
      ...channel,
    },
    methods: {},
    reduce,
    ...options,
  })
  const errors = []
  node.on('error', (error) => errors.push(error))
  t.after(() => node.close())
  return Object.assign(node, { errors })
}

export const requestToken = async (site, headers, query = 'room=r') => {
  const response = await fetch(`${site}/conflux/token?${query}`, { method: 'POST', headers })
  return { status: response.status, headers: response.headers, text: await response.text() }
}

/** Waits until something answers at an address. */
export const answers = (site) => eventually(() => fetch(site).then(Boolean, () => false))

/** The ids of the running relays that use this data folder. */
export const relaysOf = (data) =>
  execFileSync('ps', ['-A', '-ww', '-o', 'pid=,args='], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => line.includes(`--data ${data} `))
    .map((line) => parseInt(line))

/** How many transactions have written to the SQLite file in this folder: its WAL index counts them. */
export const commitsIn = (data) => {
  const index = readdirSync(data).find((name) => name.endsWith('-shm'))
  return readFileSync(path.join(data, index)).readUInt32LE(8)
}

/** The first code block of a docs page that contains this text. */
export const block = async (page, text, languages = 'js|ts') =>
  (await snippets(`docs/${page}.md`, languages)).find(({ code }) => code.includes(text)).code

export const toJs = (code) => transformSync(code, { loader: 'ts' }).code

const LIBRARIES = [
  '@fastify',
  '@types',
  'connect-pg-simple',
  'cookie-session',
  'express',
  'express-session',
  'fastify',
  'pg',
  'vite',
  'ws',
  'zod',
]

/** A folder with these files, an `app.js`, and the package and the libraries of the docs. */
export const project = (files) => {
  const cwd = folderWith({
    'package.json': '{"type": "module"}',
    'app.js': `export const methods = { add: (text) => text }
      export const reduce = (state = [], action) => (action ? [...state, action] : state)`,
    ...files,
  })
  const link = (target, name) =>
    symlinkSync(target, path.join(cwd, 'node_modules', name), 'junction')
  mkdirSync(path.join(cwd, 'node_modules'))
  link(packageDir, 'conflux-wasm')
  for (const name of LIBRARIES) link(path.resolve('node_modules', name), name)
  return cwd
}
