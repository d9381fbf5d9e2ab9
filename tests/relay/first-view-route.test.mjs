// The token route of `createServer` adds a document's state for a page that asks for a first view.
// `start=false` is what a page sends by default.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { cpSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import fastify from 'fastify'
import { imported as conflux } from '../node/support.mjs'
import { appServer, entry, listening, relaysOf, requestToken, siteOf } from './app-server.mjs'
import { eventually, folderWith } from './support.mjs'

const { createShared } = await entry('sharednode.js')

const ANN = { cookie: 'ann' }
const TOKEN = /^[\w-]+\.[\w-]+\.[\w-]+$/
const DOCUMENT = {
  methods: undefined,
  reduce: undefined,
  shared: {
    initial: { title: '', due: null, unwritten: 'default' },
    merge: { title: { kind: 'text' }, due: { kind: 'date' } },
    methods: { put: (changes) => changes },
  },
  seed: () => ({ title: 'The plan', due: new Date(0) }),
  authorize: ({ headers: { cookie } }) => ({ sub: cookie, role: cookie !== 'eve' && 'read' }),
}

const withRoom = async (t, options) => {
  const server = await listening(t, { ...DOCUMENT, ...options })
  await server.read('r')
  return server
}
const ask = ({ site }, headers = ANN, query = 'firstView=1&room=r') =>
  requestToken(site, headers, query)
/** A document in the room `r`, with a token that may write. */
const editor = async (t, server) => {
  const token = await server.token('r', { sub: 'bob', role: 'write' })
  const channel = { url: `${server.site}/conflux`, token }
  const page = createShared({ ...DOCUMENT.shared, conflux, room: 'r', channel })
  t.after(page.close)
  await page.ready()
  return page
}
const roomsOf = async (server) => (await (await server.fetch('/api/rooms')).json()).rooms

it('responds with the token and the stored values, which no proxy may cache', async (t) => {
  const server = await withRoom(t)
  const { text, headers } = await ask(server)
  const [token, view] = text.split('\n')
  assert.match(token, TOKEN)
  const { index, state } = JSON.parse(view)
  assert.deepEqual(state.doc, { title: 'The plan', due: '1970-01-01T00:00:00.000Z' })
  assert.ok(index > 0 && index <= (await server.read('r')).index)
  assert.equal(headers.get('cache-control'), 'no-store')
  assert.equal(headers.get('content-encoding'), 'gzip')
})

it('does so as a plugin of Fastify', async (t) => {
  const [server, app] = [await appServer(t, DOCUMENT), fastify({ forceCloseConnections: true })]
  await app.register(server.fastify())
  await app.listen({ port: 0, host: '127.0.0.1' })
  t.after(() => app.close())
  await server.read('r')
  assert.match((await ask({ site: siteOf(app.server) })).text, /\n.*The plan/)
})

it('responds to other pages with the token alone', async (t) => {
  const server = await withRoom(t)
  const { text, headers } = await ask(server, ANN, 'room=r')
  assert.match(text, TOKEN)
  assert.equal(headers.get('content-encoding'), null)
  assert.match((await ask(server, { ...ANN, 'accept-encoding': 'identity' })).text, TOKEN)
})

it('refuses whom `authorize` refuses and other origins, and creates no room for anybody', async (t) => {
  const server = await withRoom(t)
  const users = [{}, { cookie: 'eve' }, { ...ANN, origin: 'http://other.test' }]
  for (const room of ['r', 'new']) {
    const answers = await Promise.all(
      users.map((it) => ask(server, it, `firstView=1&room=${room}`)),
    )
    assert.deepEqual(
      answers.map(({ status }) => status),
      [401, 403, 403],
    )
    for (const { text } of answers) assert.doesNotMatch(text, /plan/)
  }
  assert.match((await ask(server, ANN, 'firstView=1&room=new')).text, TOKEN)
  assert.equal((await roomsOf(server)).length, 1)
})

it('has no state for a token that the relay refuses, or a room that is deleted', async (t) => {
  const server = await withRoom(t)
  // A token that is signed with this clock is older than the revocation.
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() - 5000 })
  const body = JSON.stringify({ sub: 'ann', room: 'r' })
  assert.ok((await server.fetch('/api/revocations', { method: 'POST', body })).ok)
  assert.match((await ask(server)).text, TOKEN)
  assert.match((await ask(server, { cookie: 'bob' })).text, /The plan/)
  t.mock.timers.reset()

  assert.ok((await server.fetch('/api/rooms/r', { method: 'DELETE' })).ok)
  assert.match((await ask(server, { cookie: 'bob' })).text, TOKEN)
})

it('has no state for another version, or a room that is no document', async (t) => {
  const server = await withRoom(t)
  for (const version of ['2', '', 'x'])
    assert.match((await ask(server, ANN, `firstView=${version}&room=r`)).text, TOKEN)
  const withReducer = await listening(t, { reduce: (state = { doc: { a: 1 } }) => state })
  await withReducer.read('r')
  assert.match((await ask(withReducer)).text, TOKEN)
})

it('has no state that is large, compressed or not', async (t) => {
  const server = await withRoom(t)
  await server.perform('r', 'put', [{ image: randomBytes(60_000).toString('base64') }])
  assert.match((await ask(server)).text, TOKEN)
  await server.perform('r', 'put', [{ image: '', a: 'a'.repeat(600_000) }])
  assert.match((await ask(server)).text, /The plan/)
  await server.perform('r', 'put', [{ b: 'b'.repeat(600_000) }])
  assert.match((await ask(server)).text, TOKEN)
})

it('does not wait for a relay that hangs', async (t) => {
  const data = path.join(folderWith(), 'data')
  const server = await withRoom(t, { data })
  const [relay] = relaysOf(data)
  process.kill(relay, 'SIGSTOP')
  const { text } = await ask(server).finally(() => process.kill(relay, 'SIGCONT'))
  assert.match(text, TOKEN)
  assert.deepEqual(server.errors, [])
})

describe('by default', () => {
  const askByDefault = (server, headers = ANN, room = 'r', version = 1) =>
    ask(server, headers, `firstView=${version}&start=false&room=${room}`)
  const viewOf = ({ text }) => JSON.parse(text.split('\n')[1])
  const storedOf = async (server) =>
    (await server.fetch('/api/rooms/r?latest=true&save=false')).json()

  /** A server whose `opened` counts the judges that it has started. */
  const counting = async (t, options) => {
    const opened = []
    const onOpen = () => void opened.push(true)
    return Object.assign(await listening(t, { ...DOCUMENT, onOpen, ...options }), { opened })
  }

  it('has the saved state of a room that is not open, and does not open it', async (t) => {
    const data = path.join(folderWith(), 'data')
    const first = await withRoom(t, { data })
    await first.perform('r', 'put', [{ title: 'Saved' }])
    const explicit = viewOf(await ask(first))
    await first.close()
    const server = await counting(t, { data })
    const { state, epoch, index } = viewOf(await askByDefault(server))
    assert.deepEqual([state, epoch], [explicit.state, explicit.epoch])
    assert.ok(index >= explicit.index)
    assert.deepEqual(server.opened, [])
  })

  it('has the unsaved changes of a running judge, and causes no save', async (t) => {
    const server = await withRoom(t, { idleTimeout: 600_000 })
    const page = await editor(t, server)
    await page.settled(page.set('title', 'Unsaved'))
    assert.equal(viewOf(await askByDefault(server)).state.doc.title, 'Unsaved')
    assert.equal((await storedOf(server)).actions.length, 1)
  })

  it('has no state if the saved one is stale, and starts no judge, unlike the option', async (t) => {
    const data = path.join(folderWith(), 'data')
    const first = await withRoom(t, { data })
    const page = await editor(t, first)
    await page.settled(page.set('title', 'Unsaved'))
    // A copy of the files is what a crash would leave.
    const copy = path.join(folderWith(), 'data')
    cpSync(data, copy, { recursive: true })
    const server = await counting(t, { data: copy })
    assert.equal((await storedOf(server)).actions.length, 1)
    assert.match((await askByDefault(server)).text, TOKEN)
    assert.deepEqual(server.opened, [])
    assert.equal(viewOf(await ask(server)).state.doc.title, 'Unsaved')
    await eventually(() => server.opened.length === 1)
  })

  it('has no state for an outdated page, although the room is not migrated yet', async (t) => {
    const data = path.join(folderWith(), 'data')
    await (await withRoom(t, { data })).close()
    const shared = { ...DOCUMENT.shared, version: 2, migrate: (stored) => stored }
    const server = await counting(t, { data, shared })
    assert.match((await askByDefault(server)).text, TOKEN)
    assert.equal((await storedOf(server)).version, 1)
  })

  it('lets the relay refuse a large room, saved or not', async (t) => {
    const server = await withRoom(t, { idleTimeout: 600_000 })
    const statusOf = async (route, max) => (await server.fetch(`${route}maxBytes=${max}`)).status
    const check = async (route) =>
      assert.deepEqual([await statusOf(route, 9_000), await statusOf(route, 50_000)], [413, 200])
    await server.perform('r', 'put', [{ a: 'a'.repeat(10_000) }])
    await check('/api/rooms/r?latest=true&save=false&')
    await check('/api/rooms/r/state?')
    await eventually(async () => {
      const { actions } = await (await server.fetch('/api/rooms/r?latest=true')).json()
      return actions.length === 0
    })
    await check('/api/rooms/r?latest=true&')
  })

  it('has only the ciphertext of a sealed value', async (t) => {
    const seed = ({ seal }) => ({ title: 'The plan', hand: seal('ace of spades', 'hand') })
    const server = await withRoom(t, { seed, sealKeys: [randomBytes(32).toString('base64url')] })
    const answer = await askByDefault(server)
    assert.equal(viewOf(answer).state.doc.hand, (await server.read('r')).state.hand)
    assert.doesNotMatch(answer.text, /spades/)
  })

  it('has no state for a stranger, another version, or a new, large or deleted room', async (t) => {
    const server = await withRoom(t)
    assert.equal((await askByDefault(server, { cookie: 'eve' })).status, 403)
    assert.match((await askByDefault(server, ANN, 'r', 2)).text, TOKEN)
    assert.match((await askByDefault(server, ANN, 'new')).text, TOKEN)
    assert.equal((await roomsOf(server)).length, 1)
    await server.perform('r', 'put', [{ a: 'a'.repeat(1_200_000) }])
    assert.match((await askByDefault(server)).text, TOKEN)
    assert.ok((await server.fetch('/api/rooms/r', { method: 'DELETE' })).ok)
    assert.match((await askByDefault(server)).text, TOKEN)
  })
})
