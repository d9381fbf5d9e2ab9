// A document's messages quote the user's text unchanged, and never name what the app does not know:
// `doc`, `dispatch`, nodes, judges or clusters.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { listening } from '../relay/app-server.mjs'
import { eventually } from '../relay/support.mjs'
import { concurrently, createShared, entry, openDocuments } from './documents.mjs'
import { inDevelopment, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const RULES = { initial: { cards: [], doc: {} }, merge: { 'cards.*.text': { kind: 'text' } } }

it('a conflict quotes the text as it was typed', async (t) => {
  const { ann, bob } = await openDocuments(t, RULES)
  ann.set('cards', [{ id: 'a', text: '' }])
  await concurrently(ann, bob, () => {})
  await concurrently(ann, bob, () => {
    bob.set('cards', [{ id: 'a', text: "see 'doc.pdf' or `dispatch`" }])
    ann.set('cards', [])
  })
  assert.match(bob.messages[0], /^the change to `cards.a.text` \("see 'doc.pdf' or `dispatch`"\)/)
})

it("errors and warnings have the app's paths, also under its own key `doc`", async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann } = await openDocuments(t, RULES)
  for (const changes of [
    { doc: { size: NaN } },
    { cards: [{ id: 'a', text: 5 }] },
    { doc: { seats: [1, 2, 3, 4, 5] } },
    { doc: { seats: [1, 2, 0, 4, 5] } },
  ]) {
    ann.set(changes)
    await ann.settled()
  }
  const paths = [...ann.messages, ...warned].map((it) => /`(.*?)`/.exec(it)[1])
  assert.deepEqual(paths, ['doc.size', 'cards.a.text', 'doc.seats'])
})

it('an invalid rule is quoted as it was written', async () => {
  const { createShared } = await entry('sharednode')
  for (const [options, message] of [
    [{ merge: { 'a..b': false } }, /`merge` has "a..b"/],
    [{ local: ['cards.*'] }, /`local` has `cards.\*`/],
  ])
    assert.throws(() => createShared({ name: 'rules', ...options }), message)
})

it('the limits speak of a change', async (t) => {
  const warned = warnings(t)
  const { ann } = await openDocuments(t, { maxActionBytes: 2000 })
  for (const length of [1700, 3000]) {
    ann.set(`key${length}`, 'x'.repeat(length))
    await ann.settled()
  }
  assert.match(warned[0], /^conflux: a change is near the size limit/)
  assert.match(ann.messages[0], /^a change sends \d+ bytes, and maxActionBytes is 2000$/)
})

/** Names of the API, such as `board.node` and `clusterSize`, are not these words. */
const INTERNAL = /(?<![.-])\b(node(?!\.js)|judge|cluster|leader|guest|reducer|dispatch)s?\b/i

/** The error with which a function throws or rejects. */
const errorOf = (run) =>
  Promise.try(run).then(
    () => assert.fail(`no error from ${run}`),
    (error) => error,
  )

/** Takes pairs of an expected code and an error. */
const assertPlain = (pairs) => {
  assert.deepEqual(
    pairs.map(([, { code }]) => code),
    pairs.map(([code]) => code),
  )
  const internal = pairs.map(([, { message }]) => message).filter((it) => INTERNAL.test(it))
  assert.deepEqual(internal, [])
}

it('rejections do not speak of nodes, judges or clusters', async (t) => {
  const { open } = await openDocuments(t, {
    initial: { title: '', votes: [] },
    methodsOnly: ['votes'],
    methods: { fail: () => new Error('no'), later: async () => ({}), pass: () => ({}) },
    maxActionBytes: 2000,
  })
  /** What `onRejected` gets in a page with these options. */
  const rejection = async (options, edit = (page) => page.set('title', 'x')) => {
    const { promise, resolve } = Promise.withResolvers()
    edit(await open({ ...options, onRejected: resolve }))
    return promise
  }
  const long = (page) => page.set('title', 'x'.repeat(3000))
  const pass = (page, timeout) => page.perform('pass', [], timeout)
  const offline = (edit) =>
    rejection({}, (page) => (page.node.simulate({ isolated: true }), edit(page)))
  assertPlain([
    ['TOO_LARGE', await rejection({}, long)],
    ['TOO_LARGE', await rejection({ maxActionBytes: 9000 }, long)],
    ['NOT_JSON', await rejection({}, (page) => page.set('title', NaN))],
    ['REJECTED', await rejection({}, (page) => page.set('votes', [1]))],
    ['FORBIDDEN', await rejection({ channel: { name: 'memory', role: 'read' } })],
    ['INVALID_OPTIONS', await rejection({ validate: () => true })],
    ['INVALID_OPTIONS', await rejection({ methodsOnly: ['votes', 'title'] }, pass)],
    ['METHOD_FAILED', await rejection({}, (page) => page.perform('fail'))],
    ['ASYNC_METHOD', await rejection({}, (page) => page.perform('later'))],
    ['UNKNOWN_METHOD', await rejection({}, (page) => page.perform('other'))],
    ['TIMEOUT', await offline((page) => pass(page, 10))],
    ['CLOSED', await offline((page) => (pass(page), page.node.close()))],
    ['CLOSED', await rejection({}, (page) => page.node.close().then(() => void pass(page)))],
  ])
})

it('the errors of another version do not speak of them', async (t) => {
  warnings(t)
  const { ann, create } = await openDocuments(t, { merge: { title: { kind: 'text' } } })
  ann.set('title', 'old')
  await ann.settled()
  const tabs = (options) => {
    const channel = { name: 'memory' }
    const page = createShared({ conflux, name: 'versions', clusterSize: 2, channel, ...options })
    t.after(page.close)
    return page
  }
  const fail = () => assert.fail('a mistake')
  const [old] = [tabs({ id: 'a' }), tabs({ id: 'b' })]
  await old.ready()
  const broken = tabs({ id: 'c', version: 2, migrate: fail })
  assertPlain([
    ['MIGRATION_FAILED', await errorOf(() => broken.loaded().then((node) => node.read()))],
    ['CANNOT_LOAD', await errorOf(create({ merge: { title: { kind: 'counter' } } }).ready)],
    [
      'OUTDATED',
      await create({ version: 2, migrate: (stored) => stored })
        .ready()
        .then(() => errorOf(() => ann.node.read())),
    ],
  ])
})

it('the errors for wrong options and arguments do not speak of them', async (t) => {
  t.mock.method(console, 'error', () => {})
  const { ann, create } = await openDocuments(t, { initial: { title: '' } })
  const [{ openFiles }, { openHistory }, { watchView }, { adoptUnsent }] = await Promise.all(
    ['files', 'history', 'view', 'background'].map(entry),
  )
  assertPlain([
    ['UNSUPPORTED', await errorOf(() => createShared({ conflux, name: 'tabs' }).perform('any'))],
    ['INVALID_OPTIONS', await errorOf(() => create({ id: 'a' }).loaded())],
    ['INVALID_OPTIONS', await errorOf(() => listening(t, { shared: {}, methods: undefined }))],
    ['UNSUPPORTED', await errorOf(() => ann.node.destroy())],
    ['UNSUPPORTED', await errorOf(() => openHistory(ann))],
    ['INVALID_ARGUMENT', await errorOf(() => openHistory({}))],
    ['INVALID_ARGUMENT', await errorOf(() => openFiles({}))],
    ['INVALID_ARGUMENT', await errorOf(() => watchView())],
    ['INVALID_ARGUMENT', await errorOf(() => adoptUnsent(ann))],
    ['INVALID_ARGUMENT', await errorOf(() => adoptUnsent({}, 'ann'))],
  ])
})

it('the errors that come from a server do not speak of them', async (t) => {
  warnings(t)
  const methods = {
    crash: () => null.x,
    spin() {
      for (;;);
    },
  }
  const rules = { initial: { title: '' }, methods }
  const server = await listening(t, {
    methods: undefined,
    reduce: undefined,
    shared: rules,
    files: '1MB',
    methodTimeout: 100,
    authorize: ({ headers: { cookie } }) => ({ sub: cookie, role: cookie }),
  })
  const open = async (cookie) => {
    const channel = { url: `${server.site}/conflux`, headers: { cookie }, WebSocket }
    // The page's own prediction must return.
    const page = createShared({ ...rules, methods: {}, conflux, room: 'r', channel })
    t.after(page.close)
    await page.ready()
    return page
  }
  const [writer, reader] = [await open('write'), await open('read')]
  const files = (await entry('files')).openFiles(writer)
  const file = await files.add(new Blob(['a']))
  const pairs = [
    ['FORBIDDEN', await errorOf(() => reader.perform('crash'))],
    ['FORBIDDEN', await errorOf(() => files.remove(file))],
    ['UNKNOWN_METHOD', await errorOf(() => writer.perform('other'))],
    ['METHOD_FAILED', await errorOf(() => writer.perform('crash'))],
    ['METHOD_FAILED', await errorOf(() => writer.perform('spin'))],
  ]
  const reported = server.errors.map((error) => ['METHOD_FAILED', error])
  await server.fetch('/api/rooms/r', { method: 'DELETE' })
  await eventually(() => writer.status().error)
  assertPlain([...pairs, ...reported, ['ROOM_DELETED', writer.status().error]])
})
