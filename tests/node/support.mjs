// Helpers that the Node.js tests share.
import { createRequire } from 'node:module'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import net from 'node:net'
import { pathToFileURL } from 'node:url'
import path from 'node:path'

export const packageDir = process.env.CONFLUX_PACKAGE ?? path.resolve('target/npm/conflux-wasm')
const require = createRequire(pathToFileURL(path.join(packageDir, 'package.json')))

/** The package, loaded through `require` and through `import`. */
export const required = require('conflux-wasm')
export const imported = (await import(pathToFileURL(require.resolve('conflux-wasm').replace(/node\.cjs$/, 'node.js')).href)).default

/** Waits until `check` returns something truthy; checks again whenever one of the nodes changes. Fails after a minute. */
export const until = (nodes, check, what = 'the condition') =>
  new Promise((resolve, reject) => {
    const stops = []
    const look = () => {
      const found = check()
      if (!found) return
      stops.forEach((stop) => stop())
      clearTimeout(timer)
      resolve(found)
    }
    const timer = setTimeout(() => {
      stops.forEach((stop) => stop())
      reject(new Error(`${what} was not met within a minute`))
    }, 60_000)
    for (const node of nodes) stops.push(node.subscribe(look), node.on('status', look))
    look()
  })

/** The code blocks of a Markdown page in these languages, named after their sections: `React`, `React, 2`. */
export const snippets = async (page, languages = 'jsx?') => {
  const text = await readFile(page, 'utf8')
  return text.split(/^## /m).flatMap((section) => {
    const [heading] = section.split('\n')
    const blocks = [...section.matchAll(new RegExp(`^\`\`\`(?:${languages})\\n([\\s\\S]*?)^\`\`\``, 'gm'))]
    return blocks.map(([, code], i) => ({ name: i ? `${heading}, ${i + 1}` : heading, code }))
  })
}

/** The code blocks of several pages in docs/, which are given without their extension. */
export const docSnippets = async (pages, languages) => (await Promise.all(pages.map((page) => snippets(`docs/${page}.md`, languages)))).flat()

let channels = 0

/** The methods of the original's README, and some more. */
export const methods = {
  append(thing) {
    return thing
  },
  foobar(foo, bar) {
    return { type: 'FOOBAR', foo, bar }
  },
  bonk() {
    return new Error('Whoops')
  },
  noop() {
    return null
  },
  nothing() {},
  explode() {
    throw new TypeError('Bang')
  },
  later() {
    return Promise.resolve('never')
  },
  cycle() {
    const list = []
    list.push({ list })
    return { list }
  },
  map() {
    return { deep: [{ table: new Map() }] }
  },
  nan() {
    return { number: NaN }
  },
  poison() {
    return { type: 'POISON' }
  },
  once(thing) {
    return this.getProvisionalState().includes(thing) ? new Error('again') : thing
  },
}

export const reduce = (state, action) => {
  state = state ?? []
  if (action === null) return state
  if (action.type === 'POISON') throw new Error('the reducer does not like it')
  return [...state, action]
}

/** For clusters whose leader is cut off: another one follows soon. */
export const brisk = { electionTimeout: { min: 300, max: 500 } }

/** Makes a cluster of `size` nodes on a memory channel of its own. The leader stays if this process stands still for a while. */
export const cluster = (conflux, size, options = {}) => {
  const channel = { name: 'memory', channel: `test-${++channels}` }
  const electionTimeout = { min: 3_000, max: 5_000 }
  return Array.from({ length: size }, (_, i) =>
    conflux({ id: `n${i + 1}`, clusterSize: size, channel, electionTimeout, methods, reduce, ...options }),
  )
}

export const leaderOf = (nodes) =>
  until(nodes, () => nodes.find((node) => node.status().role === 'leader'), 'a leader')

/** Sets `NODE_ENV` for the nodes and stores that a test creates from now on. */
export const useNodeEnv = (t, NODE_ENV) => {
  const { env } = process
  t.after(() => (process.env = env))
  process.env = { ...env, NODE_ENV }
}

export const closeAll = (nodes) => Promise.all(nodes.map((node) => node.close()))

/** Resolves with a server that does not keep the process alive, or with nothing if the port is in use. */
const occupy = (port) => {
  const server = net.createServer().listen(port, '127.0.0.1')
  return once(server, 'listening').then(
    () => server.unref(),
    () => undefined,
  )
}

const ownPorts = []

/**
 * Returns a port on which nobody listens, and which no other call returns while this process runs:
 * a process owns a block of 100 ports by listening on the first. The blocks lie above 10080, which
 * browsers and `fetch` refuse, and below the ports that systems give to outgoing connections.
 */
export const freePort = async () => {
  while (ownPorts.length === 0) {
    const first = 10_100 + 100 * Math.floor(Math.random() * 139)
    if (await occupy(first)) for (let i = 1; i < 100; i++) ownPorts.push(first + i)
  }
  const port = ownPorts.shift()
  const server = await occupy(port)
  if (!server) return freePort()
  await once(server.ref().close(), 'close')
  return port
}

/** Starts the relay. Returns its address, its port and a function that stops it. */
export const startRelay = async ({ port = 0, args = [], binary = process.env.CONFLUX_RELAY } = {}) => {
  const { spawn } = await import('node:child_process')
  const process_ = spawn(
    binary ?? 'target/debug/conflux-relay',
    ['--port', String(port), ...args],
    { stdio: ['ignore', 'pipe', 'ignore'] },
  )
  const [chunk] = await Promise.race([
    once(process_.stdout, 'data'),
    once(process_, 'exit').then(([code]) => {
      throw new Error(`the relay ended with code ${code}`)
    }),
  ])
  const address = /http:\/\/([^/]+)\//.exec(String(chunk))[1]
  const stop = async (signal = 'SIGTERM') => {
    if (process_.exitCode !== null || process_.signalCode !== null) return
    process_.kill(signal)
    await once(process_, 'exit')
  }
  return { address, port: Number(address.split(':')[1]), pid: process_.pid, stop }
}
