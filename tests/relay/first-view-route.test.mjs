// The token route of `createServer` adds a document's state for a page with the option `firstView`.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { it } from 'node:test'
import fastify from 'fastify'
import { appServer, listening, relaysOf, requestToken, siteOf } from './app-server.mjs'
import { folderWith } from './support.mjs'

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
