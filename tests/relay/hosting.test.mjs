// `createServer` where apps really run: behind proxies, in slim images, and after a move to PostgreSQL.
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import http from 'node:http'
import net from 'node:net'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'
import { needs, needsLinux } from '../needs.mjs'
import {
  appServer,
  entry,
  listening,
  project,
  requestToken,
  siteOf,
  visitor,
} from './app-server.mjs'
import { postgres } from './servers.mjs'
import { folderWith, program, run, start } from './support.mjs'

const [{ openFiles }, { openHistory }] = await Promise.all(['files.js', 'history.js'].map(entry))

const startProgram = (t, code, env) => {
  const cwd = project({
    'start.js': `import { createServer } from 'conflux-wasm/server'
      import * as app from './app.js'
      const options = { ...app, authorize() {} }
      ${code}`,
  })
  return start(t, process.execPath, ['start.js'], { cwd, env: { ...process.env, ...env } })
}

it('makes Node.js print no warning', async (t) => {
  const code = `const server = await createServer(options)
    await server.perform('r', 'add', ['milk'])
    console.error((await server.read('r')).state[0])`
  const server = startProgram(t, code)
  await server.logged(/milk/)
  assert.doesNotMatch(server.log, /Warning/)
})

it('does not reach its relay through an outbound proxy', async (t) => {
  let connections = 0
  const proxy = http.createServer().on('connection', (socket) => (connections++, socket.destroy()))
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  t.after(() => proxy.close())
  const code = `import { openFiles } from 'conflux-wasm/files'
    let onOpen
    const opened = new Promise((resolve) => (onOpen = resolve))
    const server = await createServer({ ...options, files: '1MB', onOpen })
    await server.perform('r', 'add', ['milk'])
    const { node } = await opened
    await openFiles(node).add(new Blob(['photo']))
    await node.settled()
    await server.saveRooms()
    console.log((await server.read('r')).state[0])`
  const env = {
    NODE_USE_ENV_PROXY: '1',
    HTTP_PROXY: siteOf(proxy),
    http_proxy: siteOf(proxy),
    NO_PROXY: 'localhost',
    no_proxy: 'localhost',
  }
  await startProgram(t, code, env).logged(/milk/)
  assert.equal(connections, 0)
})

it(
  "verifies a database with Node's roots if the system has none",
  { skip: needsLinux || needs('postgres', 'openssl') },
  async (t) => {
    const server = await postgres(t)
    const url = (await server.database()).url.replace('127.0.0.1', 'localhost')
    const database = `${url}?sslmode=require&uselibpqcompat=true&statement_timeout=5000`
    const code = `console.log(await createServer({ ...options, database: '${database}' }).then(() => 'started', String))`
    const slim = { SSL_CERT_DIR: folderWith(), SSL_CERT_FILE: undefined }
    await startProgram(t, code, { ...slim, NODE_EXTRA_CA_CERTS: server.tls.crt }).logged(/started/)
    await startProgram(t, code, slim).logged(/UnknownIssuer/)
  },
)

it(
  '`backup` and commands that write refuse a folder whose rooms have moved to PostgreSQL',
  { skip: needs('postgres', 'openssl') },
  async (t) => {
    const { url: database } = await (await postgres(t)).database()
    const data = folderWith()
    const use = async (options) => {
      const server = await appServer(t, { data, ...options })
      await server.perform('old', 'append', [1])
      await server.close()
    }
    const backUp = () => run(program, ['backup', path.join(folderWith(), 'copy'), '--data', data])
    await use()
    await backUp()
    await use({ database })
    await assert.rejects(backUp(), /stale.*pg_dump/)
    const deleting = run(program, ['room', 'delete', 'old', '--data', data])
    await assert.rejects(deleting, /stale.*CONFLUX_DATABASE/)
    const list = start(t, program, ['room', 'list', '--data', data])
    for (const pattern of [/stale.*CONFLUX_DATABASE/, /\told$/m]) await list.logged(pattern)
    await use()
    await backUp()
  },
)

for (const announces of [true, false]) {
  it(`a page ${announces ? 'leaves' : 'uses'} \`Authorization\` if its server does ${announces ? '' : 'not '}announce another header`, async (t) => {
    const authorize = () => ({ sub: 'ann', role: 'write', claims: { history: true } })
    const server = await appServer(t, { authorize, files: '1MB', history: '1d' })
    const web = await server.listen(0)
    const [{ emit }, seen] = [web, new Set()]
    web.emit = (event, request, response, ...rest) => {
      if (event !== 'request') return emit(event, request, response, ...rest)
      const { url, headers } = request
      const names = ['authorization', 'conflux-token'].filter((name) => name in headers)
      if (url.includes('/api/')) seen.add(`${/files|history/.exec(url)} ${names}`)
      // As a browser does on a site with a password.
      headers.authorization ??= 'Basic dGVhbTpzdGFnaW5n'
      emit(event, request, response)
      return announces || response.removeHeader('conflux-token')
    }
    const node = visitor(t, siteOf(web))
    await node.perform('append', [1])
    await openFiles(node).add(new Blob(['photo']))
    await node.settled()
    assert.equal((await (await openHistory(node)).entries()).length, 1)
    const name = announces ? 'conflux-token' : 'authorization'
    assert.deepEqual([...seen].sort(), [`files ${name}`, `history ${name}`])
  })
}

it('an upload above the limit gets its 413', async (t) => {
  const server = await listening(t, { files: '5GB', relayArgs: ['--max-file', '1MiB'] })
  await server.read('r')
  const body = Buffer.alloc(26 << 20)
  const route = `/api/rooms/-/files/${createHash('sha256').update(body).digest('hex')}?name=r`
  const headers = { authorization: `Bearer ${await server.token('r', { sub: 1, role: 'write' })}` }
  for (const put of [
    server.fetch.bind(server),
    (route, init) => fetch(`${server.site}/conflux${route}`, init),
  ]) {
    for (let i = 0; i < 10; i++) {
      const response = await put(route, { method: 'PUT', body, headers })
      assert.match(`${response.status} ${await response.text()}`, /^413 .*1048576/)
    }
  }
})

it('a relay that closes during a refused upload does not end the process', async (t) => {
  const relay = net.createServer().listen(0, '127.0.0.1')
  t.after(() => relay.close())
  await once(relay, 'listening')
  const code = `import { fetchDirectly } from '${pathToFileURL(`${modulesDir}/loopback.js`)}'
    const init = { method: 'PUT', body: Buffer.alloc(26 << 20) }
    const response = await fetchDirectly(new URL('${siteOf(relay)}'), init)
    console.log(response.status, await response.text())
    process.on('beforeExit', () => console.log('survived'))`
  const app = start(t, process.execPath, ['--input-type=module', '--eval', code])
  const [socket] = await once(relay, 'connection', { signal: AbortSignal.timeout(60_000) })
  await once(socket, 'readable')
  socket.write('HTTP/1.1 413 Too Large\r\ncontent-length: 2\r\n\r\nno')
  await app.logged(/413.* no/)
  socket.end(() => socket.destroy())
  await app.logged(/survived/)
})

it('`server.fetch` streams, and can be aborted', async (t) => {
  const [server, stop] = [await appServer(t), new AbortController()]
  await server.read('r')
  const events = (
    await server.fetch('/api/rooms/r/actions', { signal: stop.signal })
  ).body.getReader()
  const body = new Blob(['{"method": "append", "args": ["milk"]}']).stream()
  await server.fetch('/api/rooms/r/perform', { method: 'POST', body, duplex: 'half' })
  assert.match(Buffer.from((await events.read()).value).toString(), /milk/)
  stop.abort()
  await assert.rejects(events.read(), { name: 'AbortError' })
})

it('an option works as people type it, or its error quotes it', async (t) => {
  const allowOrigins = ['https://app.test:443', 'https://bücher.test']
  const { site } = await listening(t, {
    allowOrigins,
    relayArgs: ['--files', 5e9],
    waitForData: '1m',
  })
  for (const { origin } of allowOrigins.map((it) => new URL(it)))
    assert.equal((await requestToken(site, { origin, cookie: 'ann' })).status, 200, origin)
  for (const [options, message] of [
    [{ allowOrigins: ['https://app.test/'] }, /final slash, and has "https:\/\/app.test\/"/],
    [{ history: 30 }, /"30d", and is 30/],
    [{ history: '6m' }, /'6m'.*days/],
    [{ files: '5 gigs' }, /'5 gigs'.*5GB/],
    [{ rooms: { r: { debounce: 'soon' } } }, /"30s", and is "soon"/],
  ])
    await assert.rejects(appServer(t, options), message)
})
