// Runs docs/production.md, server.md and backend.md as written, with Express, Fastify, Caddy and
// PostgreSQL.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { Signer } from '@fastify/cookie'
import { buildSync } from 'esbuild'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { createShared } from '../node/documents.mjs'
import { freePort, imported as conflux } from '../node/support.mjs'
import { answers, block, project, requestToken, visitor } from './app-server.mjs'
import { postgres, redis } from './servers.mjs'
import { eventually, run, secret, start } from './support.mjs'
import { SECRETS, compile, filesOf, reducerApp, templateApp } from './template-app.mjs'

const [production, more, hooks] = await Promise.all(
  ['production', 'server', 'backend'].map(filesOf),
)

/** Adds options to the code of a `src/server.ts`. */
const withOptions = (code, options) => code.replace('  authorize,\n', `$&${options},\n`)

/** A user's document, until the test ends. `errors` has its node's, and `rejected` its own. */
const openBoard = async (t, site, cookie, room = 'doc-1', channel = {}) => {
  const [errors, rejected] = [[], []]
  const board = createShared({
    conflux,
    room,
    channel: { url: `${site}/conflux`, headers: { cookie }, WebSocket, ...channel },
    initial: { todos: [], notes: '' },
    merge: { notes: { kind: 'text' } },
    onRejected: (error) => rejected.push(error),
  })
  t.after(board.close)
  const node = await board.loaded()
  node.on('error', (error) => errors.push(error))
  return Object.assign(board, { errors, rejected })
}
const add = (board, text) => board.perform('add', [text, text])
const textsOf = (board) => board.getState().todos.map(({ text }) => text)

/** Runs the app of docs/production.md on a free port, with these files. */
const startServer = async (t, files, variables, createApp = templateApp) => {
  const port = await freePort()
  const cwd = await createApp(files)
  buildSync({
    absWorkingDir: cwd,
    entryPoints: ['src/start.ts'],
    outfile: 'start.js',
    bundle: true,
    format: 'esm',
    packages: 'external',
  })
  const env = { ...process.env, PORT: port, ...SECRETS, ...variables }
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
  const { headers } = await postLogin(site, { user, password: `${user}-secret` })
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

/** A `src/server.ts` with the hooks of docs/backend.md. */
const withHooks = (code) => `import { hooks } from './database'\n${withOptions(code, '...hooks')}`
const backend = { ...hooks, 'src/server.ts': withHooks(production['src/server.ts']) }

for (const [page, files] of Object.entries({ production, server: more, backend })) {
  it(`the files of docs/${page}.md compile in the template, without a cast`, async () => {
    for (const code of Object.values(files)) assert.doesNotMatch(code, /^[^/]* as [\w{]/m)
    await compile(templateApp, files)
  })
}

it('the files of docs/production.md compile with a reducer', () => compile(reducerApp))

it(
  'docs/production.md gives each user exactly their documents',
  { skip: needs('caddy'), timeout: 120_000 },
  async (t) => {
    const options = `files: '5GB', history: '30d', onOpen({ room, document }) {
      document.subscribe(() => console.log(room, 'has', document.getState().todos.length, 'to-dos'))
    }`
    const files = {
      ...more,
      'src/server.ts': withOptions(more['src/server.ts'], options),
      'dist/index.html': 'the app',
    }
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
    const open = (user, room) => openBoard(t, site, cookies[user] ?? '', room)
    for (const room of ['doc-1', 'doc-2']) {
      const ann = await open('ann', room)
      await add(ann, room)
      assert.equal(ann.status().access, 'write')
    }
    const reader = await open('carl', 'doc-1')
    await reader.ready()
    assert.deepEqual([textsOf(reader), reader.status().access], [['doc-1'], 'read'])
    await assert.rejects(add(reader, 'x'), { code: 'FORBIDDEN' })
    reader.set('todos', [])
    await reader.settled()
    assert.deepEqual(
      reader.rejected.map(({ code }) => code),
      ['FORBIDDEN', 'FORBIDDEN'],
    )
    for (const [user, status] of [
      ['bob', 403],
      ['nobody', 401],
    ]) {
      const refused = await open(user, 'doc-2')
      await eventually(() => refused.errors.length > 0 && refused.status().access === 'denied')
      const [{ code, cause }] = refused.errors
      assert.deepEqual([code, cause.status], ['UNAUTHORIZED', status])
    }
    assert.equal((await requestToken(site, {}, 'room=doc-1&user=ann')).status, 403)
    for (const hidden of ['/metrics', '/api/rooms', '/conflux-data/relay.key'])
      assert.equal((await fetch(site + hidden)).status, 404, hidden)

    assert.equal((await fetch(`${site}/conflux/readyz`)).status, 200)
    assert.equal((await fetch(`${site}/api/metrics`)).status, 403)
    await eventually(() => output.includes('doc-1 has 1 to-dos'))

    const commands = await block('operations', 'backup', 'sh')
    const inApp = `cd "${server.cwd}"\n${commands.replace('../backup', 'backup')}`
    const rooms = await run('sh', [
      '-ec',
      inApp.replaceAll('npx conflux-relay', `"${path.resolve(process.env.CONFLUX_RELAY)}"`),
    ])
    assert.match(rooms, /doc-1[^]*doc-2/)

    await server.stop('SIGTERM')
    assert.equal(server.child.exitCode, 0, server.log)
  },
)

it('docs/production.md refuses a wrong login', async (t) => {
  const { site } = await startServer(t)
  for (const fields of [
    { user: 'ann', password: 'wrong' },
    { user: 'ann', password: 'ann-demo' },
    { user: 'ann' },
    { user: 'nobody' },
    {},
  ])
    assert.equal((await postLogin(site, fields)).status, 401)
})

it('docs/server.md validates edits and arguments, which `onPerform` reports', async (t) => {
  const log = 'onPerform: ({ user, method, error }) => console.error(user, method, Boolean(error))'
  const server = await startServer(t, {
    ...more,
    'src/server.ts': withOptions(more['src/server.ts'], log),
  })
  const board = await openBoard(t, server.site, await logIn(server.site, 'ann'))
  await board.perform('add', ['a', ' milk '])
  await assert.rejects(add(board, ' '), { code: 'INVALID_ARGUMENT', message: 'Write something' })
  await assert.rejects(add(board, 'milk'), /already on the list/)
  await assert.rejects(board.perform('clear'), { code: 'FORBIDDEN' })
  for (const done of [true, 'yes']) {
    board.set('todos', ([todo]) => [{ ...todo, done }])
    await board.settled()
  }
  assert.deepEqual(board.get().todos, [{ id: 'a', text: 'milk', done: true, author: 'ann' }])
  await eventually(() => server.log.includes('ann dispatch false\nann dispatch true'))
})

it('docs/server.md serves several kinds of rooms, to users with a bearer token', async (t) => {
  const page = readFileSync('docs/server.md', 'utf8')
  const [, rooms] = /`(rooms: \{.*?)`/.exec(page)
  const { site } = await startServer(t, {
    'src/server.ts': `import { rules } from './rules'
      const lobby = { ...rules, methods: { add: () => new Error('Not here') } }
      const authorize = ({ headers }) => ({ sub: headers.authorization, role: 'write' })
      export default { ${rooms}, authorize }
      export const routes = (server) => server.express()`,
  })
  const [, headers] = /`channel: (\{ headers.*?)`/.exec(page)
  const channel = new Function('getHeader', `return ${headers}`)(() => 'ann')
  const open = (room) => openBoard(t, site, '', room, channel)
  const board = await open('doc-1')
  await add(board, 'milk')
  assert.equal(board.getState().todos[0].author, 'ann')
  await assert.rejects(add(await open('lobby'), 'milk'), /Not here/)
  assert.notEqual((await requestToken(site, { authorization: 'ann' }, 'room=other')).status, 200)
})

it("a reducer's server validates arguments, and reads Express's session", async (t) => {
  const methods = `import { serverOnly, withArgs } from 'conflux-wasm/methods'
    import { z } from 'zod'
    export const methods = {
      add: withArgs([z.string().trim().min(1, 'Write something')], function (text) {
        return { type: 'ADD', note: { text, author: this.performer.claims.sub } }
      }),
      clear: serverOnly(() => ({ type: 'CLEAR' })),
    }`
  const files = {
    'src/methods.ts': methods,
    'src/reducer.ts':
      'export const reduce = (state = [], action) => (action ? [...state, action] : state)',
  }
  const { site } = await startServer(t, files, {}, reducerApp)
  const cookie = await logIn(site, 'ann')
  const node = visitor(t, site, cookie, { room: 'doc-1' })
  const { text, author } = (await node.perform('add', [' milk '])).note
  assert.deepEqual([text, author], ['milk', 'ann'])
  await assert.rejects(node.perform('add', [' ']), {
    code: 'INVALID_ARGUMENT',
    message: 'Write something',
  })
  await assert.rejects(node.perform('clear'), { code: 'FORBIDDEN' })
})

it("docs/server.md reads Fastify's signed cookie", async (t) => {
  const code = `${more['src/fastify.ts']}\nprocess.once('SIGTERM', () => app.close())`
  const server = await startServer(t, {
    'src/start.ts': code.replace('3000', 'Number(process.env.PORT)'),
  })
  const cookie = `user=${encodeURIComponent(new Signer(secret).sign('ann'))}`
  const board = await openBoard(t, server.site, cookie)
  await add(board, 'milk')
  assert.equal(board.getState().todos[0].author, 'ann')
  for (const cookie of ['user=ann', 'user=ann.forged', ''])
    assert.equal((await requestToken(server.site, { cookie })).status, 401, cookie)
  // It ends by itself, so nothing of the server is left running.
  await server.stop('SIGTERM')
  assert.equal(server.child.exitCode, 0, server.log)
})

it(
  'docs/operations.md runs two servers, of which one is killed',
  { skip: needs('postgres', 'redis'), timeout: 120_000 },
  async (t) => {
    const env = {
      DATABASE_URL: (await (await postgres(t)).database()).url,
      REDIS_URL: (await redis(t)).url,
      CONFLUX_KEY: randomBytes(32).toString('hex'),
    }
    const lines = await block('operations', 'REDIS_URL')
    const files = {
      'src/start.ts': production['src/start.ts'].replace(/const server = .*/, lines),
      'src/session-store.ts': `import connect from 'connect-pg-simple'
        import session from 'express-session'
        export const store = new (connect(session))({ createTableIfMissing: true })`,
    }
    const [one, two] = [await startServer(t, files, env), await startServer(t, files, env)]
    const [room, cookie] = ['doc-1', await logIn(two.site, 'ann')]
    await add(await openBoard(t, one.site, cookie), 'one')
    // A load balancer may send the socket to another server than the request for its token.
    const { text: token } = await requestToken(one.site, { cookie }, `room=${room}`)
    const channel = {
      name: 'websocket',
      url: `ws://127.0.0.1:${two.port}/conflux/ws`,
      token,
      headers: undefined,
    }
    const board = await openBoard(t, two.site, cookie, room, channel)
    await add(board, 'two')
    await one.stop('SIGKILL')
    await add(board, 'three')
    assert.deepEqual(textsOf(board), ['one', 'two', 'three'])
  },
)

it('docs/backend.md reads a document, and adds a to-do to an empty one', async (t) => {
  const route = `.post('/remind', (_, response) => remind(server, 'doc-1').then(() => response.end()))`
  const { site } = await startServer(t, {
    'src/remind.ts': hooks['src/remind.ts'],
    'src/server.ts': `import { remind } from './remind'\n${production['src/server.ts'].trim()}${route}`,
  })
  for (const _ of [1, 2])
    assert.equal((await fetch(`${site}/remind`, { method: 'POST' })).status, 200)
  const board = await openBoard(t, site, await logIn(site, 'ann'))
  await board.ready()
  assert.deepEqual(textsOf(board), ['Plan the week'])
})

it(
  'docs/backend.md seeds rooms from PostgreSQL, and mirrors them until it is stopped',
  { skip: needs('postgres'), timeout: 120_000 },
  async (t) => {
    const database = await (await postgres(t)).database()
    const table = await block('backend', 'CREATE TABLE', 'sql')
    const imported = { id: 'a', text: 'imported', done: true, author: 'bob' }
    const row = `('doc-old', '${JSON.stringify({ todos: [imported] })}')`
    await database.sql(table, `INSERT INTO documents VALUES ${row}`)
    const files = forEverybody({
      ...hooks,
      ...more,
      'src/server.ts': withHooks(more['src/server.ts']),
      'src/routes.ts': `${more['src/routes.ts']}.delete('/api/documents/:room', ({ params }, response) =>
        server.fetch('/api/rooms/' + params.room, { method: 'DELETE' }).then(() => response.end()))`,
    })
    const service = await startServer(t, files, { DATABASE_URL: database.url })
    const cookie = await logIn(service.site, 'ann')
    const added = { id: 'b', text: "it's \0 \ud83d", done: false, author: 'ann' }
    for (const room of ['doc-old', 'doc-new'])
      await (await openBoard(t, service.site, cookie, room)).perform('add', [added.id, added.text])
    await fetch(`${service.site}/api/documents/doc-gone`, { method: 'DELETE', headers: { cookie } })
    await eventually(() => database.sql("SELECT room FROM documents WHERE room = 'doc-gone'"))
    await service.stop('SIGTERM')
    assert.equal(service.child.exitCode, 0, service.log)
    const rows = (await database.sql('SELECT room, state FROM documents ORDER BY room')).split('\n')
    assert.deepEqual(
      rows.map((row) => row.split('|')).map(([room, state]) => [room, state && JSON.parse(state)]),
      [
        ['doc-gone', ''],
        ['doc-new', { todos: [added], notes: '' }],
        ['doc-old', { todos: [imported, added], notes: '' }],
      ],
    )
  },
)
