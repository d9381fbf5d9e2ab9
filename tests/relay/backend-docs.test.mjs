// Runs docs/production.md, server.md and backend.md as written, with Express, Fastify, Caddy and
// PostgreSQL.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { Signer } from '@fastify/cookie'
import { buildSync } from 'esbuild'
import { needs } from '../needs.mjs'
import { freePort } from '../node/support.mjs'
import { answers, block, project, requestToken, visitor } from './app-server.mjs'
import { postgres, redis } from './servers.mjs'
import { eventually, join, run, secret, start } from './support.mjs'
import { filesOf, templateApp } from './template-app.mjs'

const methods = { add: (text) => text }
const reduce = (state = [], action) => (action ? [...state, action] : state)

const [production, more, hooks] = await Promise.all(
  ['production', 'server', 'backend'].map(filesOf),
)
const { 'src/start.ts': severalServers, ...extras } = more

/** Runs the app of docs/production.md on a free port, with a list of texts and these files. */
const startServer = async (t, files, variables) => {
  const port = await freePort()
  const cwd = await templateApp({
    'src/methods.ts': `export const methods = { add: ${methods.add} }`,
    'src/reducer.ts': `export const reduce = ${reduce}`,
    ...files,
  })
  buildSync({
    absWorkingDir: cwd,
    entryPoints: ['src/start.ts'],
    outfile: 'start.js',
    bundle: true,
    format: 'esm',
    packages: 'external',
  })
  const env = { ...process.env, PORT: port, SESSION_SECRET: secret, ...variables }
  const server = start(t, process.execPath, ['start.js'], { cwd, env })
  const site = `http://127.0.0.1:${port}`
  await answers(site)
  return Object.assign(server, { cwd, port, site })
}

const postLogin = (site, fields, headers) => {
  const body = new URLSearchParams(fields)
  return fetch(`${site}/api/login`, { method: 'POST', body, headers, redirect: 'manual' })
}

/** Resolves with the user's cookies, as a browser sends them. */
const logIn = async (site, user) => {
  const { headers } = await postLogin(site, { user, password: `${user}-demo` })
  return headers
    .getSetCookie()
    .map((it) => it.split(';')[0])
    .join('; ')
}

/** The files of a page, with a `src/users.ts` that lets every user write in every room. */
const forEverybody = (files) => ({
  ...files,
  'src/users.ts': "export const checkPassword = () => true, roleOf = () => 'write'",
})

for (const [page, files] of Object.entries({ production, server: more, backend: hooks })) {
  it(`the files of docs/${page}.md compile in the template, without a cast`, async () => {
    for (const code of Object.values(files)) assert.doesNotMatch(code, /^[^/]* as [\w{]/m)
    const config = JSON.parse(readFileSync('www/create/templates/shared/tsconfig.json', 'utf8'))
    config.compilerOptions.types.push('node')
    config.compilerOptions.noUncheckedIndexedAccess = true
    const cwd = await templateApp({ ...files, 'tsconfig.json': JSON.stringify(config) })
    await run(process.execPath, ['node_modules/typescript/bin/tsc', '--project', cwd]).catch(
      ({ stdout }) => assert.fail(stdout),
    )
  })
}

it(
  'docs/production.md gives each user exactly their documents',
  { skip: needs('caddy'), timeout: 120_000 },
  async (t) => {
    const files = { ...extras, 'dist/index.html': 'the app' }
    const server = await startServer(t, files, { NODE_ENV: 'production' })
    let output = ''
    server.child.stdout.on('data', (text) => (output += text))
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

    const cookies = {}
    for (const user of ['ann', 'bob', 'carl']) cookies[user] = await logIn(site, user)
    // tests/browser/production.test.mjs runs the page's own code.
    const open = (user, room) => visitor(t, site, cookies[user], { room }, { methods, reduce })
    await Promise.all(['doc-1', 'doc-2'].map((room) => open('ann', room).perform('add', [room])))
    const reader = open('carl', 'doc-1')
    await reader.ready
    assert.deepEqual(reader.getState(), ['doc-1'])
    await assert.rejects(reader.perform('add', ['x']), { code: 'FORBIDDEN' })
    const refusal = await new Promise((resolve) => open('bob', 'doc-2').on('error', resolve))
    assert.equal(refusal.cause.status, 403)
    assert.equal((await requestToken(site, {}, 'room=doc-1&user=ann')).status, 403)
    for (const hidden of ['/metrics', '/api/rooms', '/conflux-data/relay.key'])
      assert.equal((await fetch(site + hidden)).status, 404, hidden)

    assert.equal((await fetch(`${site}/api/health`)).status, 200)
    await eventually(() => output.includes('doc-1 has 1 to-dos'))

    const remove = async (user, route = '') => {
      const request = { method: 'DELETE', headers: { cookie: cookies[user] } }
      return (await fetch(`${site}/api/documents/doc-1${route}`, request)).status
    }
    const bob = open('bob', 'doc-1')
    await bob.ready
    assert.deepEqual(
      [await remove('carl', '/users/bob'), await remove('ann', '/users/bob')],
      [403, 204],
    )
    await eventually(() => bob.errors.some(({ message }) => message.includes('revoked')))

    const commands = await block('server', 'backup', 'sh')
    const inApp = `cd "${server.cwd}"\n${commands.replace('../backup', 'backup')}`
    const rooms = await run('sh', [
      '-ec',
      inApp.replaceAll('npx conflux-relay', `"${path.resolve(process.env.CONFLUX_RELAY)}"`),
    ])
    assert.match(rooms, /doc-1[^]*doc-2/)

    // `RELAY` only reports the closed connection.
    const stopped = new Promise((resolve) =>
      reader.on('error', (error) => error.code !== 'RELAY' && resolve(error)),
    )
    assert.deepEqual(
      [await remove('carl'), await remove('ann'), (await stopped).code],
      [403, 204, 'ROOM_DELETED'],
    )
    await server.stop('SIGTERM')
    assert.equal(server.child.exitCode, 0, server.log)
  },
)

it('docs/production.md refuses a wrong login, and marks its cookie as secure behind HTTPS', async (t) => {
  const { site } = await startServer(t)
  for (const fields of [
    { user: 'ann', password: 'wrong' },
    { user: 'ann' },
    { user: 'nobody' },
    {},
  ])
    assert.equal((await postLogin(site, fields)).status, 401)
  const https = { 'x-forwarded-proto': 'https' }
  const { headers } = await postLogin(site, { user: 'ann', password: 'ann-demo' }, https)
  assert.match(headers.get('set-cookie'), /; secure/)
})

it("docs/server.md validates arguments, and reads Express's session", async (t) => {
  const { site } = await startServer(t, { 'src/methods.ts': more['notes.ts'] })
  const cookie = await logIn(site, 'ann')
  const node = visitor(t, site, cookie, { room: 'doc-1' })
  const { text, author } = (await node.perform('add', [' milk '])).note
  assert.deepEqual([text, author], ['milk', 'ann'])
  await assert.rejects(node.perform('add', [' ']), {
    code: 'INVALID_ARGUMENT',
    message: 'Write something',
  })
  await assert.rejects(node.perform('clear'), { code: 'FORBIDDEN' })
  const [unsigned] = cookie.split('; ')
  assert.equal((await requestToken(site, { cookie: unsigned }, 'room=doc-1')).status, 401)
})

it("docs/server.md reads Fastify's signed cookie", async (t) => {
  const code = `${await block('server', 'fastify()')}\nprocess.once('SIGTERM', () => app.close())`
  const server = await startServer(t, {
    'src/start.ts': code
      .replace('3000', 'Number(process.env.PORT)')
      .replace('./app.js', '../app.js'),
  })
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
    const files = { 'src/start.ts': severalServers }
    const [one, two] = [await startServer(t, files, env), await startServer(t, files, env)]
    const [room, cookie] = ['doc-1', await logIn(two.site, 'ann')]
    await visitor(t, one.site, cookie, { room }).perform('add', ['one'])
    // A load balancer may send the socket to another server than the request for its token.
    const { text: token } = await requestToken(one.site, { cookie }, `room=${room}`)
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
  { skip: needs('postgres'), timeout: 120_000 },
  async (t) => {
    const database = await (await postgres(t)).database()
    const table = await block('backend', 'CREATE TABLE', 'sql')
    await database.sql(table, `INSERT INTO documents VALUES ('doc-old', '["imported"]')`)
    const files = forEverybody({
      ...hooks,
      'src/routes.ts': more['src/routes.ts'],
      'src/server.ts': hooks['src/server.ts'].replace(
        /const routes.*/,
        "{ routes } from './routes'",
      ),
    })
    const service = await startServer(t, files, { DATABASE_URL: database.url })
    const cookie = await logIn(service.site, 'ann')
    const nodes = ['doc-old', 'doc-new'].map((room) =>
      visitor(t, service.site, cookie, { room }, { methods, reduce }),
    )
    for (const node of nodes) await node.perform('add', ["it's \0 \ud83d"])
    await fetch(`${service.site}/api/documents/doc-gone`, { method: 'DELETE', headers: { cookie } })
    await eventually(() => database.sql("SELECT room FROM documents WHERE room = 'doc-gone'"))
    await service.stop('SIGTERM')
    assert.equal(service.child.exitCode, 0, service.log)
    assert.equal(
      await database.sql('SELECT room, state FROM documents ORDER BY room'),
      `doc-gone|\ndoc-new|["it's \\u0000 \\ud83d"]\ndoc-old|["imported","it's \\u0000 \\ud83d"]`,
    )
  },
)
