// Runs docs/production.md, server.md and backend.md as written, with Express, Fastify, Caddy and
// PostgreSQL.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { it } from 'node:test'
import { Signer } from '@fastify/cookie'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { freePort, imported as conflux, snippets } from '../node/support.mjs'
import { answers, block, project, requestToken, toJs, visitor } from './app-server.mjs'
import { call, judgeToken, secured, sign } from './backend.mjs'
import { postgres, redis } from './servers.mjs'
import { eventually, join, secret, start } from './support.mjs'

const methods = { add: (text) => text }
const reduce = (state = [], action) => (action ? [...state, action] : state)
const blocks = async (page, language) =>
  (await snippets(`docs/${page}.md`, language)).map(({ code }) => code)

const PERMISSIONS = `export const userOf = (request) => request.headers.cookie
  export const roleOf = (sub, room) => ({ 'ann doc-1': 'write', 'ann doc-2': 'write', 'bob doc-1': 'read' })[sub + ' ' + room]`

/** Runs a server of the docs on a free port, beside the `server.js` of docs/production.md. */
const startServer = async (t, code, { env, files } = {}) => {
  const port = await freePort()
  const cwd = project({
    'start.js': toJs(code.replaceAll('3000', port)),
    'server.js': await block('production', 'authorize'),
    'permissions.js': PERMISSIONS,
    ...files,
  })
  const server = start(t, process.execPath, ['start.js'], { cwd, env: { ...process.env, ...env } })
  const site = `http://127.0.0.1:${port}`
  await answers(site)
  return Object.assign(server, { cwd, port, site })
}

it(
  'docs/production.md gives each user exactly their documents',
  { skip: needs('caddy'), timeout: 120_000 },
  async (t) => {
    const server = await startServer(t, await block('production', 'createServer'), {
      env: { NODE_ENV: 'production' },
      files: { 'dist/index.html': 'the app' },
    })
    const site = `http://127.0.0.1:${await freePort()}`
    const caddyfile = (await block('production', 'reverse_proxy', 'Caddyfile'))
      .replace('3000', server.port)
      .replace('example.org', site)
    const cwd = project({ Caddyfile: `{\n\tadmin off\n\tdefault_bind 127.0.0.1\n}\n${caddyfile}` })
    start(t, 'caddy', ['run'], {
      cwd,
      env: { ...process.env, HOME: cwd, XDG_CONFIG_HOME: cwd, XDG_DATA_HOME: cwd },
    })
    await answers(site)
    assert.equal(await (await fetch(site)).text(), 'the app')

    const page = (await block('production', 'openDocument')).replace(/^import .*|^export /gm, '')
    const open = (cookie, room) => {
      // What a browser adds.
      const more = { url: `${site}/conflux`, headers: { cookie }, WebSocket }
      const create = (options) => conflux({ ...options, channel: { ...options.channel, ...more } })
      const load = new Function('conflux', 'methods', 'reduce', `${page}; return openDocument`)
      const node = load(create, methods, reduce)(room)
      t.after(() => node.close())
      return node
    }
    await Promise.all(['doc-1', 'doc-2'].map((room) => open('ann', room).perform('add', [room])))
    const reader = open('bob', 'doc-1')
    await reader.ready
    assert.deepEqual(reader.getState(), ['doc-1'])
    await assert.rejects(reader.perform('add', ['x']), { code: 'FORBIDDEN' })
    const refusal = await new Promise((resolve) => open('bob', 'doc-2').on('error', resolve))
    assert.equal(refusal.cause.status, 403)
    assert.equal((await requestToken(site, {}, 'room=doc-1&user=ann')).status, 403)
    for (const hidden of ['/metrics', '/api/rooms', '/conflux-data/relay.key'])
      assert.equal((await fetch(site + hidden)).status, 404, hidden)

    const remove = async (cookie) =>
      (await fetch(`${site}/documents/doc-1`, { method: 'DELETE', headers: { cookie } })).status
    // `RELAY` only reports the closed connection.
    const stopped = new Promise((resolve) =>
      reader.on('error', (error) => error.code !== 'RELAY' && resolve(error)),
    )
    assert.deepEqual(
      [await remove('bob'), await remove('ann'), (await stopped).code],
      [403, 204, 'ROOM_DELETED'],
    )
    await server.stop('SIGTERM')
    assert.equal(server.child.exitCode, 0, server.log)
  },
)

it("docs/server.md validates arguments, and reads Express's session", async (t) => {
  const notes = toJs(await block('server', 'notes.ts'))
  const login = ".use(session).get('/', (q, r) => r.json((q.session.user = 'ann')))"
  const code = (await block('server', 'cookieSession')).replace('.use(session)', login)
  const { site } = await startServer(t, code, {
    env: { SESSION_SECRET: secret },
    files: { 'app.js': `${notes}\nexport const reduce = ${reduce}` },
  })
  const cookies = (await fetch(site)).headers.getSetCookie().map((it) => it.split(';')[0])
  const node = visitor(t, site, cookies.join('; '))
  const { text, author } = (await node.perform('add', [' milk '])).note
  assert.deepEqual([text, author], ['milk', 'ann'])
  await assert.rejects(node.perform('add', [' ']), {
    code: 'INVALID_ARGUMENT',
    message: 'Write something',
  })
  await assert.rejects(node.perform('clear'), { code: 'FORBIDDEN' })
  assert.equal((await requestToken(site, { cookie: cookies[0] })).status, 401)
})

it("docs/server.md reads Fastify's signed cookie", async (t) => {
  const code = `${await block('server', 'fastify()')}\nprocess.once('SIGTERM', () => app.close())`
  const server = await startServer(t, code, { env: { SESSION_SECRET: secret } })
  const cookie = `user=${encodeURIComponent(new Signer(secret).sign('ann'))}`
  assert.equal(await visitor(t, server.site, cookie).perform('add', ['milk']), 'milk')
  for (const cookie of ['user=ann', 'user=ann.forged', ''])
    assert.equal((await requestToken(server.site, { cookie })).status, 401, cookie)
  // It ends by itself, so nothing of the server is left running.
  await server.stop('SIGTERM')
  assert.equal(server.child.exitCode, 0, server.log)
})

it(
  'docs/server.md runs two servers, of which one is killed',
  { skip: needs('postgres', 'redis'), timeout: 120_000 },
  async (t) => {
    const env = {
      DATABASE_URL: (await (await postgres(t)).database()).url,
      REDIS_URL: (await redis(t)).url,
      CONFLUX_KEY: randomBytes(32).toString('hex'),
    }
    const code = await block('server', 'REDIS_URL')
    const [one, two] = [await startServer(t, code, { env }), await startServer(t, code, { env })]
    const room = 'doc-1'
    await visitor(t, one.site, 'ann', { room }).perform('add', ['one'])
    // A load balancer may send the socket to another server than the request for its token.
    const { text: token } = await requestToken(one.site, { cookie: 'ann' }, `room=${room}`)
    const node = join(
      t,
      { url: `ws://127.0.0.1:${two.port}/conflux/ws` },
      { room, token },
      { reduce },
    )
    await node.perform('add', ['two'])
    await one.stop('SIGKILL')
    await node.perform('add', ['three'])
    assert.deepEqual(node.getState(), ['one', 'two', 'three'])
  },
)

it(
  'docs/backend.md seeds rooms from PostgreSQL, and mirrors them until it is stopped',
  { skip: needs('postgres', 'openssl'), timeout: 120_000 },
  async (t) => {
    const [[table], [code]] = await Promise.all(
      ['sql', 'js'].map((language) => blocks('backend', language)),
    )
    const [database, server] = [
      await (await postgres(t)).database(),
      await secured(t, ['--memory']),
    ]
    await database.sql(table, `INSERT INTO documents VALUES ('doc-old', '["imported"]')`)
    const cwd = project({
      'relay.key': secret,
      'server.js': code.replace('ws://127.0.0.1:8080/ws', server.url),
    })
    const service = start(t, process.execPath, ['server.js'], {
      cwd,
      env: { ...process.env, DATABASE_URL: database.url },
    })
    const nodes = ['doc-old', 'doc-new'].map((room) =>
      join(t, server, { room, token: sign({ room }) }, { methods, reduce }),
    )
    for (const node of nodes) await node.perform('add', ["it's \0 \ud83d"])
    await call(server, 'DELETE /api/rooms/{room}', { room: 'doc-gone', token: judgeToken() })
    await eventually(() => database.sql("SELECT room FROM documents WHERE room = 'doc-gone'"))
    await service.stop('SIGTERM')
    assert.equal(service.child.exitCode, 0, service.log)
    assert.equal(
      await database.sql('SELECT room, state FROM documents ORDER BY room'),
      `doc-gone|\ndoc-new|["it's \\u0000 \\ud83d"]\ndoc-old|["imported","it's \\u0000 \\ud83d"]`,
    )
  },
)
