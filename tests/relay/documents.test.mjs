// The option `shared` of `createServer`.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { it } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import vm from 'node:vm'
import WebSocket from 'ws'
import { createShared, entry } from '../node/documents.mjs'
import { warnings } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { fieldAt } from '../node/text-field.mjs'
import { listening } from './app-server.mjs'
import { eventually, folderWith, program, run } from './support.mjs'

const board = { room: 'r', initial: { owner: 'ann', title: '' } }
const serve = (t, options) => listening(t, { methods: undefined, reduce: undefined, ...options })

it('validate sees the user and the defaults, and a deleted room shows in the status', async (t) => {
  t.mock.method(console, 'warn', () => {})
  const validate = ({ paths }, { owner }, { claims }) =>
    claims.sub === owner || `${paths} is locked`
  const server = await serve(t, { shared: createShared(board), validate })
  const rejected = []
  const [ann, bob] = ['ann', 'bob'].map((cookie) => {
    const channel = { url: `${server.site}/conflux`, headers: { cookie }, WebSocket }
    const page = createShared({
      ...board,
      conflux,
      channel,
      onRejected: (it) => rejected.push(it.message),
    })
    t.after(page.close)
    return page
  })
  ann.set('title', 'Plan')
  await eventually(() => bob.get().title === 'Plan')
  bob.set('title', 'Mine')
  await eventually(() => rejected.length > 0)
  assert.deepEqual([bob.get().title, rejected], ['Plan', ['title is locked']])
  await server.fetch('/api/rooms/r', { method: 'DELETE' })
  await eventually(() => ann.status().error?.code === 'ROOM_DELETED')
})

const visit = async (t, { site }, options) => {
  const rejected = []
  const channel = { url: `${site}/conflux`, headers: { cookie: 'ann' }, WebSocket }
  const onRejected = ({ message }) => rejected.push(message)
  const page = createShared({ ...board, conflux, channel, onRejected, ...options })
  t.after(page.close)
  await page.ready()
  return Object.assign(page, { rejected })
}

it("only a small change that runs none of the app's code skips the watchdog", async (t) => {
  const loop = () => {
    for (;;);
  }
  const methodTimeout = 500
  const page = await visit(
    t,
    await serve(t, { shared: { ...board, methods: { loop } }, methodTimeout }),
  )
  const timers = t.mock.method(vm.Script.prototype, 'runInContext').mock
  const timersFor = async (changes) => {
    timers.resetCalls()
    page.set(changes)
    await page.settled()
    return timers.callCount()
  }
  await timersFor({ title: 'First' })
  assert.equal(await timersFor({ title: 'Plan' }), 0)
  assert.notEqual(await timersFor({ title: 'x'.repeat(5000) }), 0)
  assert.notEqual(await timersFor(Object.fromEntries(Array.from('abcdefghi', (it) => [it, 1]))), 0)
  await assert.rejects(page.node.perform('loop'), /did not return within 500 ms/)

  const other = await visit(t, await serve(t, { shared: board, validate: loop, methodTimeout }))
  other.set('title', 'Plan')
  await other.settled()
  assert.match(other.rejected[0], /did not return within 500 ms/)
})

it("the record hooks find the ids of a document's history by its rules", async (t) => {
  const [{ openHistory }, { idsOf }] = await Promise.all(['history', 'bindings'].map(entry))
  const shared = { initial: { people: [] }, merge: { people: 'name' } }
  const authorize = () => ({ sub: 'ann', role: 'write', claims: { history: true } })
  const page = await visit(t, await serve(t, { shared, authorize, history: '1d' }), shared)
  page.set('people', [{ name: 'Ann' }])
  await page.settled()
  assert.deepEqual(idsOf('people').read(await openHistory(page)), ['Ann'])
})

it('outside a page, users with their own token or headers never share a connection', async (t) => {
  t.mock.method(console, 'warn', () => {})
  const authors = []
  const server = await serve(t, {
    shared: board,
    authorize: ({ headers: { cookie } }) => ({ sub: cookie, role: ROLES[cookie] }),
    onPerform: ({ user, error }) => error || authors.push(user),
  })
  const ROLES = { ann: 'write', bob: 'read' }
  // Without a function for the socket, the credentials are all that tells the calls apart.
  for (const [title, credentials] of Object.entries({
    first: (cookie) => ({ headers: () => ({ cookie }) }),
    second: (sub) => ({ token: () => server.token('r', { sub, role: ROLES[sub] }) }),
  })) {
    const rejected = []
    const [ann, bob] = ['ann', 'bob'].map((user) => {
      const channel = { url: `${server.site}/conflux`, ...credentials(user) }
      const onRejected = ({ code }) => rejected.push([user, code])
      return createShared({ ...board, conflux, channel, onRejected })
    })
    await Promise.all([ann.ready(), bob.ready()])
    ann.set('title', title)
    await ann.node.settled()
    bob.set('title', 'From the reader')
    await eventually(() => rejected.length > 0)
    assert.deepEqual(
      [rejected, (await server.read('r')).state.title],
      [[['bob', 'FORBIDDEN']], title],
    )
    await Promise.all([ann.close(), bob.close()])
  }
  assert.deepEqual(authors, ['ann', 'ann'])
})

it('a server does not start with a typo in a document, also in production', async (t) => {
  const { env } = process
  t.after(() => (process.env = env))
  process.env = { ...env, NODE_ENV: 'production' }
  const no = () => false
  for (const [options, expected] of [
    [{ shared: { ...board, validator: no } }, /no option `validator`.* mean `validate`/],
    [{ shared: createShared({ ...board, Validate: no }) }, /`Validate`.* mean `validate`/],
    [{ shared: board, validate: { parse: no } }, /`validate` must be a function, and is an object/],
    [{ shared: { initial: { likes: 0 }, merge: { likes: 'counter' } } }, /{ kind: 'counter' }/],
    [{ shared: { ...board, methodsOnly: ['titel'] } }, /`titel`, which `initial` lacks/],
  ]) {
    await assert.rejects(serve(t, options), { code: 'INVALID_OPTIONS', message: expected })
  }
})

it('refuses options that it would ignore', async (t) => {
  const copy = { ...createShared(board) }
  for (const options of [{ reduce() {} }, { validate() {} }, { shared: true }, { shared: copy }])
    await assert.rejects(serve(t, { shared: { validate() {} }, ...options }), {
      code: 'INVALID_OPTIONS',
    })
})

/** A page whose `measure` returns the bytes of binary messages that an edit causes. */
const countingPage = async (t, server, shared) => {
  let [socket, up, down] = [undefined, 0, 0]
  class Counting extends WebSocket {
    constructor(...args) {
      super(...args)
      socket = this.on('message', (data, isBinary) => (down += isBinary ? data.byteLength : 0))
    }

    send(data) {
      up += data.byteLength ?? 0
      super.send(data)
    }
  }
  const channel = { url: `${server.site}/conflux`, headers: { cookie: 'ann' }, WebSocket: Counting }
  const page = await visit(t, server, { ...shared, channel })
  const measure = async (edit) => {
    up = down = 0
    await edit()
    await page.settled()
    return { up, down }
  }
  return Object.assign(page, { measure, cut: () => socket.terminate() })
}

/** The first edit defines its path, and a slow machine may add a probe to any other. */
const usualBytes = async (page, edit) => {
  const sizes = []
  for (let i = 0; i < 11; i++) sizes.push(await page.measure(() => edit(i)))
  const median = (key) => sizes.map((it) => it[key]).sort((a, b) => a - b)[5]
  return { up: median('up'), down: median('down') }
}

it('a small edit takes few bytes in each direction, also after a reconnect', async (t) => {
  const shared = { ...board, merge: { title: { kind: 'text' } } }
  const server = await serve(t, { shared })
  const [ann, bob] = [await countingPage(t, server, shared), await countingPage(t, server, shared)]
  await ann.settled(ann.set('cards', [{ id: randomUUID(), x: 0, y: 0 }]))
  const field = fieldAt(ann, 'title')
  const edits = {
    key: () => field.type('a'),
    number: (i) => ann.set('count', i),
    drag: (i) => ann.set('cards', ([card]) => [{ ...card, x: i + 0.5, y: i + 100 }]),
  }
  for (const round of ['first', 'reconnected']) {
    for (const [name, edit] of Object.entries(edits)) {
      const { up, down } = await usualBytes(ann, edit)
      // Like the author's, each edit waits for the last: a key also names the unconfirmed ones.
      const watched = await usualBytes(bob, async (i) => {
        await ann.settled(edit(i))
        await eventually(() => isDeepStrictEqual(bob.get(), ann.get()))
      })
      const sizes = `${round} ${name}: ${up} up, ${down} back, ${watched.down} to a watcher`
      t.diagnostic(sizes)
      assert.ok(up > 0 && up <= 45 && down <= 32 && watched.down <= 45, sizes)
    }
    for (const page of [ann, bob]) page.cut()
  }
  await eventually(() => bob.get().title === 'a'.repeat(44))
  assert.deepEqual(bob.get(), ann.get())
})

it('a large change is not sent back to its author', async (t) => {
  const page = await countingPage(t, await serve(t, { shared: board }), board)
  await page.settled(page.set('title', 'Plan'))
  const cards = Array.from({ length: 1_000 }, () => ({ id: randomUUID(), done: false }))
  await page.settled(page.set('cards', cards))
  for (const edit of [
    () => page.set('title', cards.map(({ id }) => id).join()),
    () => page.set('cards', (all) => all.map((card) => ({ ...card, done: true }))),
  ]) {
    const { up, down } = await page.measure(edit)
    assert.ok(up > 15_000 && down < 500, `${up} up, ${down} back`)
  }
})

it('a key in a long text sends under 60 bytes, and the server has a string', async (t) => {
  const [column, id] = [randomUUID(), randomUUID()]
  const shared = { ...board, merge: { 'columns.*.cards.*.text': { kind: 'text' } } }
  const server = await serve(t, { shared })
  const page = await countingPage(t, server, shared)
  const field = fieldAt(page, ['columns', '*', 'cards', id, 'text'])
  for (const character of 'a字') {
    page.set('columns', [{ id: column, cards: [{ id, text: character.repeat(100_000) }] }])
    await page.settled()
    const { up } = await usualBytes(page, (i) =>
      field.setSelectionRange(50_000 + i).type(character),
    )
    // A WebSocket adds 6.
    assert.ok(up > 0 && up + 6 < 60, `${character}: ${up}`)
  }
  const { state } = await (await server.fetch('/api/rooms/r/state?latest=true')).json()
  for (const { columns } of [state.doc, (await server.read('r')).state])
    assert.equal(columns[0].cards[0].text, field.value)
})

it('an exported room has its text as a string, which still merges', async (t) => {
  // The room is exported before it has saved its state, so the copy warns about a replay.
  warnings(t)
  const shared = { ...board, merge: { title: { kind: 'text' } } }
  const cwd = folderWith()
  const server = await serve(t, { shared, data: `${cwd}/old` })
  const page = await visit(t, server, shared)
  fieldAt(page, 'title').type('Plan')
  await page.settled()
  await run(program, ['room', 'export', 'r', 'r.room', '--data', 'old'], { cwd })

  const copy = await serve(t, { shared, data: `${cwd}/new` })
  await run(program, ['room', 'import', 'r.room', '--data', 'new'], { cwd })
  const [ann, bob] = [await visit(t, copy, shared), await visit(t, copy, shared)]
  assert.equal(ann.get().title, 'Plan')
  ann.set('title', 'My Plan')
  bob.set('title', 'Plan B')
  await Promise.all([ann.settled(), bob.settled()])
  assert.equal((await copy.read('r')).state.title, 'My Plan B')
})

it('a room gets an added rule from its server, and not from a page', async (t) => {
  const [data, merge] = [path.join(folderWith(), 'data'), { title: { kind: 'text' } }]
  const type = async (ofServer, ofPage, letter) => {
    const server = await serve(t, { shared: { ...board, merge: ofServer }, data })
    const page = await visit(t, server, { merge: ofPage })
    page.set('title', (title) => title + letter)
    await page.settled()
    const result = [page.get().title, page.status().outdated, page.rejected.join()]
    await page.close()
    await server.close()
    return result
  }
  assert.deepEqual(await type({}, {}, 'a'), ['a', false, ''])
  assert.match(`${await type({}, merge, 'b')}`, /^a,false,.*the page has more rules in `merge`/)
  assert.deepEqual(await type(merge, merge, 'c'), ['ac', false, ''])
  assert.match(`${await type(merge, {}, 'd')}`, /^ac,true,the shared data has a rule for `title`/)
})
