// Runs the recipe of docs/many-documents.md as written, with the retro example's rules.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { buildSync } from 'esbuild'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { createServer, entry, project, requestToken, siteOf } from './app-server.mjs'
import { hashOf, openFiles, photo, sqlite } from './files.mjs'
import { eventually, numbers, run, secret } from './support.mjs'
import { filesOf } from './template-app.mjs'

const { openHistory } = await entry('history.js')
const ofExample = (name) => readFileSync(`www/examples/retro/${name}`, 'utf8')
const FILES = {
  ...(await filesOf('many-documents')),
  'tsconfig.json': ofExample('tsconfig.json'),
  'src/state.ts': ofExample('src/state.ts'),
  'src/methods.ts': ofExample('src/methods.ts'),
  'src/rules.ts': `import { methods } from './methods'
    import { initial } from './state'
    export const rules = { initial, methods, merge: { 'columns.*.*.text': { kind: 'text' as const } } }`,
  'src/session.ts': `import expressSession from 'express-session'
    declare module 'express-session' { interface SessionData { user: string } }
    export const session = expressSession({ secret: '${secret}', resave: false, saveUninitialized: false })`,
  // Like many apps, this one also parses forms.
  'src/login.ts': `import express from 'express'
    export const login = express.Router().use(express.urlencoded()).post('/login', (request, response) => {
      request.session.user = request.body.user
      response.end()
    })`,
  'index.ts': `export { default as options, routes } from './src/server'
    export { rules } from './src/rules'`,
}
const COLUMN = 'Actions'

const build = (cwd, source) => {
  const outfile = path.join(cwd, `built/${path.basename(source, '.ts')}.js`)
  const settings = { bundle: true, format: 'esm', packages: 'external' }
  buildSync({ entryPoints: [path.join(cwd, source)], outfile, ...settings })
  return outfile
}

/** The guide's `api` function, in a page of this site that has these cookies. */
const apiOf = (site, cookie) => {
  const source = FILES['src/api.ts']
    .replace('export', 'return')
    .replace(/\??: (string|object)/g, '')
  return new Function('fetch', source)((route, { headers, ...init }) =>
    fetch(site + route, { ...init, headers: { ...headers, cookie } }),
  )
}

/** A user who has logged in. `open` gives a page of theirs, with its node's error `codes`. */
const logIn = async (t, { site, rules }, name) => {
  const body = new URLSearchParams({ user: name })
  const { headers } = await fetch(`${site}/login`, { method: 'POST', body })
  const pairs = headers.getSetCookie().map((it) => it.split(';')[0])
  const cookie = pairs.join('; ')
  const api = apiOf(site, cookie)
  const open = async (id) => {
    const [codes, rejected] = [[], []]
    const channel = { url: `${site}/conflux`, headers: { cookie }, WebSocket }
    const onRejected = ({ code }) => rejected.push(code)
    const page = createShared({ ...rules, conflux, room: `retro-${id}`, channel, onRejected })
    t.after(page.close)
    const node = await page.loaded()
    node.on('error', ({ code }) => codes.push(code))
    await eventually(() => page.status().access || page.status().error)
    if (['read', 'write'].includes(page.status().access)) await page.ready()
    return Object.assign(page, { codes, rejected })
  }
  return {
    name,
    cookie,
    api,
    open,
    list: () => api('GET', '/'),
    create: async (title = 'Retro') => (await api('POST', '/', { title })).id,
    invite: async (id, role) => (await api('POST', `/${id}/invitations`, { role })).link,
    setRole: (id, user, role) => api('PATCH', `/${id}/members`, { user, role }),
    join: (link) => {
      const { pathname, hash } = new URL(link, site)
      return api('POST', `/${pathname.split('/')[2]}/join`, { token: hash.slice(1) })
    },
    token: (room, more) => requestToken(site, { cookie }, new URLSearchParams({ room, ...more })),
  }
}

/** Runs the app until the test ends. Ann owns the board `id`, and Ben and Cleo have no boards. */
const startApp = async (t, cwd = project(FILES), more = {}) => {
  const { options, routes, rules } = await import(pathToFileURL(build(cwd, 'index.ts')))
  const view = ({ ballots }, { sub }, { unseal }) => (ballots[sub] ? unseal(ballots[sub], sub) : [])
  const rooms = { ...options.rooms, 'retro-*': { ...options.rooms['retro-*'], view } }
  const own = { rooms, sealKeys: [secret], data: path.join(cwd, 'data') }
  const server = await createServer({ ...options, ...more, ...own })
  const listener = routes(server).set('env', 'test').listen(0, '127.0.0.1')
  server.attach(listener)
  await once(listener, 'listening')
  t.after(() => server.close().then(() => listener.close().closeAllConnections()))
  const app = { cwd, server, rules, site: siteOf(listener) }
  const user = (name) => logIn(t, app, name)
  const [ann, ben, cleo] = await Promise.all(['Ann', 'Ben', 'Cleo'].map(user))
  return { ...app, user, ann, ben, cleo, id: await ann.create() }
}

const addCard = (page, text, more) => {
  const card = { id: crypto.randomUUID(), text, ...more }
  page.set('columns', (all) => ({ ...all, [COLUMN]: [...all[COLUMN], card] }))
  return page.settled()
}
const textsOf = ({ columns }) => columns[COLUMN].map(({ text }) => text)
const membersOf = async (user) => (await user.list())[0].members.map((it) => [it.id, it.role])
const roomsOf = async (server) =>
  (await (await server.fetch('/api/rooms')).json()).rooms.map(({ name }) => name)
const NO_ACCESS = /no access/

/** Makes the server's next request to a route of the relay fail, as if it had crashed there. */
const failAt = (t, server, route) => {
  const { fetch } = server
  const { mock } = t.mock.method(server, 'fetch', (path, init) => {
    if (!route.test(`${init?.method} ${path}`)) return fetch.call(server, path, init)
    mock.restore()
    return Promise.resolve(Response.json({ error: { code: 'CRASHED' } }, { status: 400 }))
  })
}

it('the files compile with the settings of the retro example', async () => {
  const cwd = project(FILES)
  await run(process.execPath, ['node_modules/typescript/bin/tsc', '--project', cwd]).catch(
    ({ stdout }) => assert.fail(stdout),
  )
})

it('lists, creates and renames boards, which outlive the server', async (t) => {
  const { cwd, server, ann, ben, id } = await startApp(t)
  const bens = await ben.create('  Mine ')
  await ann.api('PATCH', `/${id}`, { title: '__proto__' })
  const anns = { id, title: '__proto__', role: 'owner', members: [{ id: 'Ann', role: 'owner' }] }
  assert.deepEqual(await ann.list(), [anns])
  assert.deepEqual(
    (await ben.list()).map(({ id, title }) => [id, title]),
    [[bens, 'Mine']],
  )
  await assert.rejects(ann.create(' '), /Enter a title/)
  await assert.rejects(ann.api('PATCH', `/${id}`, { title: 'x'.repeat(101) }), /too long/)
  for (const body of [undefined, [], { title: 1 }])
    await assert.rejects(ann.api('PATCH', `/${id}`, body), /expected string/)
  await server.close()
  assert.deepEqual((await (await startApp(t, cwd)).ann.list())[0], anns)
})

it('each role can do its part, and no more', async (t) => {
  const { site, ann, ben, cleo, user, id } = await startApp(t)
  assert.equal((await ben.join(await ann.invite(id, 'editor'))).role, 'editor')
  assert.equal((await cleo.join(await ann.invite(id, 'viewer'))).role, 'viewer')
  const pages = []
  for (const member of [ann, ben, cleo]) {
    pages.push(await member.open(id))
    await addCard(pages.at(-1), member.name)
  }
  assert.deepEqual([textsOf(pages[2].get()), pages[2].rejected], [['Ann', 'Ben'], ['FORBIDDEN']])
  await assert.rejects(pages[1].perform('fill', [{}]), { code: 'FORBIDDEN' })

  const before = await ann.list()
  const others = [
    [ben.api, /Only the owner/],
    [cleo.api, /Only the owner/],
    [(await user('Eve')).api, NO_ACCESS],
    [apiOf(site, ''), /Log in/],
  ]
  for (const [api, message] of others) {
    await assert.rejects(api('PATCH', `/${id}`, { title: 'Mine' }), message)
    await assert.rejects(api('DELETE', `/${id}`), message)
    await assert.rejects(api('POST', `/${id}/invitations`, { role: 'editor' }), message)
    await assert.rejects(api('PATCH', `/${id}/members`, { user: 'Cleo', role: 'editor' }), message)
  }
  await assert.rejects(ann.invite(id, 'owner'), /editor/)
  for (const role of ['owner', undefined])
    await assert.rejects(ann.setRole(id, 'Ben', role), /editor/)
  for (const role of ['viewer', null]) await assert.rejects(ann.setRole(id, 'Ann', role), /owner/)
  await ann.setRole(id, 'Eve', 'editor')
  assert.deepEqual(await ann.list(), before)
})

it("nobody sees another user's board or the directory, by any route", async (t) => {
  const { server, site, ann, ben, id } = await startApp(t)
  const [room, bens] = [`retro-${id}`, await ben.create()]
  const page = await ann.open(id)
  const image = await openFiles(page).add(photo(1, 10))
  await addCard(page, 'secret', { image })
  await eventually(async () => (await server.listFiles(room)).files[0]?.uploadedAt)
  const link = await ann.invite(id, 'editor')
  assert.ok(!JSON.stringify(await ann.list()).includes(link.split('#')[1]))

  assert.match((await ann.token(room, { firstView: 1 })).text, /secret/)
  const strangers = await ben.open(id)
  assert.deepEqual([strangers.status().denial, textsOf(strangers.get())], ['forbidden', []])
  assert.equal((await requestToken(site, {}, `room=${room}&firstView=1`)).status, 401)
  for (const name of [room, 'directory', 'retro-', 'retro-__proto__', 'retro-unknown'])
    assert.equal((await ben.token(name, { firstView: 1 })).status, 403, name)
  assert.equal((await ann.token('directory')).status, 403)

  const [own, other] = [await ann.token(room), await ben.token(`retro-${bens}`)]
  const routes = { [`files/${image.id}`]: 'GET', 'history/actions': 'GET', view: 'POST' }
  for (const [route, method] of Object.entries(routes)) {
    const ask = async ({ text }, name) => {
      const init = { method, headers: { authorization: `Bearer ${text}` } }
      return (await fetch(`${site}/conflux/api/rooms/-/${route}?name=${name}`, init)).status
    }
    assert.deepEqual([await ask(own, room), await ask(other, room)], [200, 403], route)
    assert.equal(await ask(own, 'directory'), route === 'view' ? 404 : 403, route)
  }

  for (const board of [id, 'unknown', '__proto__', '..%2Fdirectory']) {
    await assert.rejects(ben.api('POST', `/${board}/duplicate`, { title: 'Mine' }), NO_ACCESS)
    for (const token of ['', '__proto__', crypto.randomUUID()])
      await assert.rejects(ben.api('POST', `/${board}/join`, { token }), NO_ACCESS)
  }
  await assert.rejects(ben.api('POST', `/${id}/join`, {}), /expected string/)
  await assert.rejects(ben.join((await ben.invite(bens, 'editor')).replace(bens, id)), NO_ACCESS)
  assert.equal((await ben.list()).length, 1)
  const used = ['directory', room, `retro-${bens}`]
  for (const name of await roomsOf(server)) assert.ok(used.includes(name), `${name} was created`)
})

it("a link's preview and a form on another site change nothing", async (t) => {
  const { site, ann, ben, id } = await startApp(t)
  const link = await ann.invite(id, 'editor')
  const [token, headers] = [link.split('#')[1], { cookie: ben.cookie }]
  for (const route of [link, `/api/boards/${id}/join?token=${token}`])
    assert.equal((await fetch(site + route, { headers })).status, 404)
  const fields = { token, title: 'Forged' }
  for (const route of ['', `/${id}/join`]) {
    for (const body of [new URLSearchParams(fields), JSON.stringify(fields), undefined]) {
      const answer = await fetch(`${site}/api/boards${route}`, { method: 'POST', headers, body })
      assert.equal(answer.status, 415)
    }
  }
  assert.deepEqual(await ben.list(), [])
})

it("an invitation keeps a member's role, and expires", async (t) => {
  const { ann, ben, cleo, id } = await startApp(t)
  const [forViewers, forEditors] = [await ann.invite(id, 'viewer'), await ann.invite(id, 'editor')]
  assert.equal((await ann.join(forViewers)).role, 'owner')
  for (const link of [forViewers, forEditors]) assert.equal((await ben.join(link)).role, 'viewer')
  assert.deepEqual((await membersOf(ann)).flat(), ['Ann', 'owner', 'Ben', 'viewer'])
  await Promise.all(numbers(1, 19).map(() => ann.invite(id, 'viewer')))
  await assert.rejects(cleo.join(forViewers), NO_ACCESS)
  assert.equal((await cleo.join(forEditors)).role, 'editor')

  const source = FILES['src/directory.ts'].replace('7 * 24 * 60 * 60 * 1000', '0')
  const later = await startApp(t, project({ ...FILES, 'src/directory.ts': source }))
  await assert.rejects(later.ben.join(await later.ann.invite(later.id, 'viewer')), NO_ACCESS)
})

it('an open page gets its new role, loses access, and comes back only by a new link', async (t) => {
  const { site, ann, ben, id } = await startApp(t)
  const first = await ann.invite(id, 'editor')
  await ben.join(first)
  const [anns, bens] = [await ann.open(id), await ben.open(id)]
  const seen = new Set()
  bens.subscribe(() => seen.add(bens.status().access))
  await ann.setRole(id, 'Ben', 'viewer')
  await eventually(() => bens.status().access === 'read')
  assert.ok(!seen.has('denied'))

  const [second, { text }] = [await ann.invite(id, 'viewer'), await ben.token(`retro-${id}`)]
  await ann.setRole(id, 'Ben', null)
  await addCard(anns, 'after')
  await eventually(() => bens.status().denial === 'forbidden')
  const headers = { authorization: `Bearer ${text}` }
  const history = await fetch(`${site}/conflux/api/rooms/-/history?name=retro-${id}`, { headers })
  assert.deepEqual([history.status, textsOf(bens.get()), await ben.list()], [401, [], []])
  for (const link of [first, second]) await assert.rejects(ben.join(link), NO_ACCESS)

  await ben.join(await ann.invite(id, 'editor'))
  await eventually(() => bens.status().connected)
  await addCard(bens, 'back')
  assert.deepEqual(textsOf(bens.getState()), ['after', 'back'])
})

it('removes the member before it revokes, and can repeat that after a failure', async (t) => {
  const { server, ann, ben, id } = await startApp(t)
  await ben.join(await ann.invite(id, 'editor'))
  const page = await ben.open(id)
  failAt(t, server, /revocations/)
  await assert.rejects(ann.setRole(id, 'Ben', null), /Try again/)
  assert.deepEqual([(await ben.token(`retro-${id}`)).status, page.status().access], [403, 'write'])
  await ann.setRole(id, 'Ben', null)
  await eventually(() => page.status().denial === 'forbidden')
})

it('concurrent requests and unusual names lose nothing', async (t) => {
  const { ann, ben, user, id } = await startApp(t)
  const names = ['__proto__', 'constructor', '..', 'a/b %', 'Юля', 'conflux-service']
  const [users, link] = [await Promise.all(names.map(user)), await ann.invite(id, 'viewer')]
  await Promise.all([
    ...[...users, ...users].map((it) => it.join(link)),
    ...numbers(1, 5).map(() => ben.create()),
    ann.api('PATCH', `/${id}`, { title: 'New' }),
  ])
  const expected = [['Ann', 'owner'], ...names.map((name) => [name, 'viewer'])]
  assert.deepEqual((await membersOf(ann)).sort(), expected.sort())
  assert.deepEqual([(await ann.list())[0].title, (await ben.list()).length], ['New', 5])
  assert.equal((await users[0].open(id)).status().access, 'read')

  // Whichever request is first, the user ends up outside.
  const removals = users.flatMap((it) => [ann.setRole(id, it.name, null), it.join(link)])
  await Promise.allSettled(removals)
  assert.deepEqual(await membersOf(ann), [['Ann', 'owner']])
  await addCard(await ann.open(id), 'still works')
})

it('a deleted board stays deleted, whatever its open and offline pages do', async (t) => {
  const { server, ann, ben, cleo, id } = await startApp(t)
  const link = await ann.invite(id, 'editor')
  await ben.join(link)
  const [open, offline] = [await ann.open(id), await ben.open(id)]
  offline.node.simulate({ isolated: true })
  addCard(offline, 'offline')

  failAt(t, server, /POST .*perform/)
  await assert.rejects(ann.api('DELETE', `/${id}`), /Try again/)
  await eventually(() => open.status().error?.code === 'ROOM_DELETED')
  assert.equal((await ann.list()).length, 1)
  await ann.api('DELETE', `/${id}`)

  offline.node.simulate({ isolated: false })
  offline.node.reconnect()
  await eventually(() => offline.status().error || offline.status().denial)
  assert.deepEqual([await ann.list(), await ben.list()], [[], []])
  assert.equal((await ann.open(id)).status().denial, 'forbidden')
  await assert.rejects(cleo.join(link), NO_ACCESS)
  await assert.rejects(server.read(`retro-${id}`), { code: 'ROOM_DELETED' })
  assert.deepEqual(await roomsOf(server), ['directory'])
})

it('a duplicate has the cards and their files, and nothing else', async (t) => {
  const { server, ann, ben, id } = await startApp(t)
  const page = await ann.open(id)
  const [kept, dropped] = await Promise.all([1, 2].map((n) => openFiles(page).add(photo(n, 9000))))
  await addCard(page, 'dropped', { image: dropped })
  page.set('columns', (all) => ({ ...all, [COLUMN]: [] }))
  for (const image of [kept, kept]) await addCard(page, 'kept', { image })
  await page.perform('startTimer', [0])
  await page.perform('vote', [page.get().columns[COLUMN][0].id])
  const isUploaded = ({ uploadedAt }) => uploadedAt
  const filesOf = async (id) => (await server.listFiles(`retro-${id}`)).files.filter(isUploaded)
  await eventually(async () => (await filesOf(id)).length === 2)
  await ben.join(await ann.invite(id, 'viewer'))

  const copy = await ben.api('POST', `/${id}/duplicate`, { title: 'Copy' })
  const { columns, timer, ballots } = page.getState()
  assert.ok(timer && ballots.Ann)
  await ann.api('DELETE', `/${id}`)
  const bens = await ben.open(copy.id)
  assert.deepEqual(bens.get(), { columns, round: 0, timer: null, ballots: {}, totals: {} })
  assert.deepEqual(
    (await filesOf(copy.id)).map(({ id }) => id),
    [kept.id],
  )
  assert.equal(await hashOf(await openFiles(bens).get(kept)), kept.id)
  const history = JSON.stringify(await (await openHistory(bens)).entries())
  assert.deepEqual([history.includes('kept'), history.includes('dropped')], [true, false])
  assert.match(history, /"name":"Ben"/)
  assert.deepEqual([await membersOf(ben), await ann.list()], [[['Ben', 'owner']], []])

  failAt(t, server, /PUT .*files/)
  await assert.rejects(ben.api('POST', `/${copy.id}/duplicate`, { title: 'Half' }), /Try again/)
  assert.equal((await ben.list()).length, 1)
  assert.deepEqual(await roomsOf(server), ['directory', `retro-${copy.id}`])
})

it('a board cannot be duplicated until its images are uploaded', async (t) => {
  const { server, ann, id } = await startApp(t)
  const [page, blob] = [await ann.open(id), photo(1, 9000)]
  const image = { id: await hashOf(blob), type: blob.type, size: blob.size }
  await addCard(page, 'uploading', { image })
  const duplicate = () => ann.api('POST', `/${id}/duplicate`, { title: 'Copy' })
  await assert.rejects(duplicate(), /not finished uploading/)
  assert.equal((await ann.list()).length, 1)
  assert.deepEqual(await roomsOf(server), ['directory', `retro-${id}`])

  await openFiles(page).add(blob)
  await eventually(async () => (await server.listFiles(`retro-${id}`)).files[0]?.uploadedAt)
  const copy = await ann.open((await duplicate()).id)
  assert.equal(await hashOf(await openFiles(copy).get(image)), image.id)
})

it('the largest board that the example allows can be duplicated', async (t) => {
  const { ann, id } = await startApp(t)
  const page = await ann.open(id)
  const card = () => ({ id: crypto.randomUUID(), text: '語'.repeat(2000) })
  for (const name of Object.keys(page.get().columns))
    page.set('columns', (all) => ({ ...all, [name]: numbers(1, 100).map(card) }))
  await page.settled()
  assert.deepEqual(page.rejected, [])
  const copy = await ann.api('POST', `/${id}/duplicate`, { title: 'Copy' })
  assert.deepEqual((await ann.open(copy.id)).get().columns, page.get().columns)
})

it('`server.read` creates a room, as the guide warns', async (t) => {
  const { server } = await startApp(t)
  await server.read('retro-typo')
  assert.deepEqual(await roomsOf(server), ['directory', 'retro-typo'])
})

it(
  '`--forget-after` empties a listed board, as it warns',
  { skip: needs('sqlite3') },
  async (t) => {
    const { cwd, server, ann, id } = await startApp(t)
    const page = await ann.open(id)
    await addCard(page, 'old')
    await page.close()
    await server.close()
    await sqlite(path.join(cwd, 'data'))(`
      UPDATE conflux_rooms SET used = used - 100 * 86400 WHERE name != 'directory';
      REPLACE INTO conflux_about (what, value) VALUES ('clock', unixepoch())`)
    const later = await startApp(t, cwd, { relayArgs: ['--forget-after', '90'] })
    await eventually(async () => !(await roomsOf(later.server)).includes(`retro-${id}`))
    assert.deepEqual(textsOf((await later.ann.open(id)).getState()), [])
    assert.equal((await later.ann.list())[0].id, id)
  },
)

it('a board with three members takes about 200 bytes of the directory', async (t) => {
  const { server, ann, ben, cleo, id } = await startApp(t)
  const link = await ann.invite(id, 'editor')
  await Promise.all([ben.join(link), cleo.join(link)])
  await ann.setRole(id, 'Cleo', 'viewer')
  const { length } = JSON.stringify((await server.read('directory')).state.boards[0])
  assert.ok(length > 150 && length < 250, `${length} bytes`)
})
