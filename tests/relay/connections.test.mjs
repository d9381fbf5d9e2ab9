// Connections in Node.js name their fault, end with `close()`, and take any spelling of their URL.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import net from 'node:net'
import { describe, it } from 'node:test'
import { contextOf } from '../../www/package/common/host-of.js'
import { needs } from '../needs.mjs'
import { freePort, imported as conflux, methods, reduce } from '../node/support.mjs'
import { entry, listening, project, siteOf, visitor } from './app-server.mjs'
import { secured, sign } from './backend.mjs'
import { certificate } from './servers.mjs'
import { serve } from './service.mjs'
import { join, relay, secret, start } from './support.mjs'

const { connectServer } = await entry('backend.js')

const listen = async (t, server) => {
  const sockets = []
  server.on('connection', (socket) => sockets.push(socket.on('error', () => {})))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  return server.address().port
}

/** Runs a script in an app's folder. */
const runScript = (t, code, env) => {
  const cwd = project({
    'job.js': `import { once } from 'node:events'
      import conflux from 'conflux-wasm'
      import { connectServer } from 'conflux-wasm/backend'
      import { createServer, serveRooms } from 'conflux-wasm/server'
      import { createShared } from 'conflux-wasm/shared'
      import * as app from './app.js'
      const key = '${secret}'
      ${code}`,
  })
  return start(t, process.execPath, ['job.js'], { cwd, env: { ...process.env, ...env } })
}

describe('a connection that fails', { concurrency: true }, () => {
  /** Checks that each kind of client names this fault of the connection to `host`. */
  const allName = async (t, fault, host, env) => {
    const code = `const [url, site] = ['wss://${host}/ws', 'https://${host}/conflux']
      const say = (who) => ({ message }) => console.log(who + ': ' + message)
      conflux({ ...app, channel: { name: 'websocket', url, room: 'r' } }).on('error', say('node'))
      const channel = { name: 'websocket', url, room: 'r', WebSocket }
      conflux({ ...app, channel }).on('error', say('own class'))
      const board = createShared({ conflux, room: 'r', channel: { url: site }, initial: {} })
      board.subscribe(() => {})
      setInterval(() => say('document')({ message: board.node?.status().reason }), 100)
      serveRooms({ ...app, url, key, rooms: '*', onError: say('serveRooms') })
      createServer({ ...app, url, key, authorize() {}, onError: say('createServer') })
      connectServer({ url: site, key }).read('r', { timeout: 1 }).catch(say('connectServer'))`
    const job = runScript(t, code, env)
    const clients = ['node', 'own class', 'document', 'serveRooms', 'createServer', 'connectServer']
    for (const who of clients) {
      const [line] = await job.logged(new RegExp(`^${who}: .*(${fault}).*\n`, 'm'))
      assert.equal(line.split(new RegExp(fault)).length, 2, line)
    }
    assert.doesNotMatch(job.log, /Content-Security-Policy/)
  }
  const withTls = async (t) => {
    const files = await certificate()
    const [key, cert] = [files.key, files.crt].map((file) => readFileSync(file))
    return { host: `127.0.0.1:${await listen(t, https.createServer({ key, cert }))}`, ...files }
  }

  it('names an untrusted certificate', { skip: needs('openssl') }, async (t) => {
    await allName(t, 'self-signed certificate', (await withTls(t)).host)
  })

  it('names a certificate for another host', { skip: needs('openssl') }, async (t) => {
    const { host, crt } = await withTls(t)
    await allName(t, "does not match certificate's", host, { NODE_EXTRA_CA_CERTS: crt })
  })

  it('names a refusal', async (t) => {
    await allName(t, 'ECONNREFUSED', `127.0.0.1:${await freePort()}`)
  })

  const LOOKUPS = {
    'a host that is not found': ['ENOTFOUND', "new Error('getaddrinfo ENOTFOUND')"],
    // Node.js gives this error no message.
    "the failure of all of a host's addresses": ['EHOSTUNREACH', 'new AggregateError([])'],
  }
  for (const [name, [code, error]] of Object.entries(LOOKUPS)) {
    it(`names ${name}`, async (t) => {
      const mock = `import dns from 'node:dns'
        const error = () => Object.assign(${error}, { code: '${code}' })
        dns.lookup = (_host, _options, done) => setImmediate(done, error())`
      const NODE_OPTIONS = `--import="data:text/javascript,${encodeURIComponent(mock)}"`
      await allName(t, code, `localhost:${await freePort()}`, { NODE_OPTIONS })
    })
  }
})

describe('after close(), a process ends although the link is silent', { concurrency: true }, () => {
  /** A server waits 5 s to save, and a socket 2 s. Without its own timeout, `ws` waits 30 s. */
  const LIMIT = 20_000

  /** A TCP proxy that swallows everything after `silence()`, even the end of a connection. */
  const linkTo = async (t, port) => {
    let isSilent = false
    const swallowed = Promise.withResolvers()
    const proxy = net.createServer({ allowHalfOpen: true }, (near) => {
      const far = net.connect(port, '127.0.0.1').on('error', () => {})
      t.after(() => far.destroy())
      near.on('data', (data) => (isSilent ? swallowed.resolve() : far.write(data)))
      far.on('data', (data) => isSilent || near.write(data))
    })
    const host = `127.0.0.1:${await listen(t, proxy)}`
    return { host, silence: () => (isSilent = true), swallowed: swallowed.promise }
  }

  /** `code` opens `it`. With `isLate`, that is closed only when it has sent something in vain. */
  const ends = async (t, link, code, isLate) => {
    const job = runScript(
      t,
      `${code}
      console.log('open')
      await once(process.stdin.resume(), 'end')
      await it.close()`,
    )
    await job.logged(/open/)
    link.silence()
    if (isLate) await link.swallowed
    const exited = once(job.child, 'exit', { signal: AbortSignal.timeout(LIMIT) })
    job.child.stdin.end()
    assert.deepEqual(await exited, [0, null], job.log)
  }

  const CLIENTS = {
    'a node': `const it = conflux({ ...app, channel: { name: 'websocket', url, room: 'r' } })
      await it.perform('add', ['milk'])`,
    'a document': `const channel = { name: 'websocket', url }
      const it = createShared({ conflux, room: 'r', channel, initial: {} })
      await it.ready()`,
  }
  for (const [name, code] of Object.entries(CLIENTS)) {
    it(`with ${name}`, async (t) => {
      const link = await linkTo(t, (await relay(t)).port)
      await ends(t, link, `const url = 'ws://${link.host}/ws'\n${code}`)
    })
  }

  const SERVERS = {
    serveRooms: 'serveRooms(options)',
    createServer: 'await createServer({ ...options, authorize() {} })',
  }
  for (const [name, code] of Object.entries(SERVERS)) {
    it(`with ${name} and an open room`, async (t) => {
      const server = await secured(t)
      const link = await linkTo(t, server.port)
      join(t, server, { token: sign({ sub: 'ann', role: 'write', room: 'r' }) })
      const opens = `const { promise, resolve: onOpen } = Promise.withResolvers()
        const options = { ...app, url: 'ws://${link.host}/ws', key, rooms: '*', onOpen }
        const it = ${code}
        await promise`
      await ends(t, link, opens)
    })
  }

  it('while a node waits for its token', async (t) => {
    const link = await linkTo(t, (await relay(t)).port)
    link.silence()
    const channel = `{ url: 'http://${link.host}/conflux', room: 'r' }`
    await ends(t, link, `const it = conflux({ ...app, channel: ${channel} })`, true)
  })
})

it("connects through the proxy that Node's environment names", async (t) => {
  const proxy = http.createServer()
  await listen(t, proxy)
  const host = `127.0.0.1:${await freePort()}`
  const [HTTPS_PROXY, NO_PROXY] = [siteOf(proxy), '']
  const env = { HTTPS_PROXY, https_proxy: HTTPS_PROXY, NO_PROXY, no_proxy: NO_PROXY }
  const code = `serveRooms({ ...app, url: 'wss://${host}/ws', key, rooms: '*' })`
  runScript(t, code, { ...env, NODE_USE_ENV_PROXY: '1' })
  const [{ url }] = await once(proxy, 'connect')
  assert.equal(url, host)
})

describe('the spelling of a URL', () => {
  const spellings = (url) => [
    `${url}/`,
    `${url}//`,
    ` ${url} \n`,
    url.replace(/^\w+/, (scheme) => scheme.toUpperCase()),
  ]

  it('does not matter to createServer, its pages and its backend', async (t) => {
    const { url } = await secured(t)
    for (const [index, spelled] of spellings(url).entries()) {
      const server = await listening(t, { url: spelled, key: secret, allowBackend: true })
      const site = spellings(`${server.site}/conflux`)[index]
      const node = visitor(t, '', 'ann', { url: site })
      await node.perform('append', [index])
      const { state } = await connectServer({ url: site, key: secret }).read('r')
      assert.equal(state.at(-1), index)
      await node.close()
      await server.close()
    }
  })

  it("does not matter to serveRooms and a relay's nodes", async (t) => {
    const server = await secured(t)
    const token = sign({ sub: 'ann', role: 'write', room: 'doc-1' })
    for (const url of [...spellings(server.url), `${server.url}/?tenant=a/`]) {
      const service = await serve(t, { url })
      const node = join(t, { url }, { room: 'doc-1', token })
      await node.read()
      await node.close()
      await service.close()
    }
  })

  it('is kept in a URL that connects, because it names the stored data', async () => {
    class WebSocket {
      close() {}
    }
    for (const url of ['wss://Relay:443/ws', 'wss://relay/', 'wss://relay/socket/?a=/']) {
      const channel = { name: 'websocket', url, room: 'r', WebSocket }
      const node = conflux({ channel, methods, reduce })
      const used = contextOf(node).options.channel.url
      await node.close()
      assert.equal(used, url)
    }
  })
})
