// Files in Node.js, and on a relay with SQLite. postgres.test.mjs runs the routes on PostgreSQL.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { serve } from '../browser/static.mjs'
import { needs } from '../needs.mjs'
import { limitedLink } from '../network.mjs'
import { closeAll, cluster, imported as conflux, methods, reduce } from '../node/support.mjs'
import { listening, relaysOf, visitor } from './app-server.mjs'
import { judge, secured, sign } from './backend.mjs'
import { testFileRoutes } from './files-api.mjs'
import { testInventory } from './files-inventory.mjs'
import { FILES, content, hashOf, idOf, openFiles, photo, sqlite } from './files.mjs'
import { eventually, folderWith, join, relay } from './support.mjs'

it('the routes, on SQLite', { skip: needs('sqlite3') }, async (t) => {
  const storage = (data = folderWith()) => ({ flags: ['--data', data], sql: sqlite(data) })
  for (const test of [testFileRoutes, testInventory]) await test(t.test.bind(t), storage)
})

const referenceTo = (seed, size) => ({ id: idOf(content(seed, size)), type: 'image/jpeg', size })

/** A user behind a link. */
const linked = async (t, server, limits, channel) => {
  const link = await limitedLink(server.port, limits)
  const node = join(t, { url: `ws://127.0.0.1:${link.port}/ws` }, channel)
  t.after(link.stop)
  await node.ready
  return { link, node, files: openFiles(node) }
}

describe('openFiles in a room', { concurrency: 4 }, () => {
  it('`add` waits for the upload, with progress, and `get` waits for both', async (t) => {
    const server = await relay(t, FILES)
    const { link, node, files } = await linked(t, server, { rtt: 20, up: 20 })
    const expected = referenceTo(1, 2_000_000)
    const download = openFiles(join(t, server)).get(expected)
    const [progress, pending] = [[], []]
    files.subscribe(() => progress.push(files.uploads()[0]?.sent))
    node.on('pending', (count) => pending.push(count))
    assert.deepEqual(await files.add(photo(1, 2_000_000)), expected)
    assert.deepEqual([pending, progress.pop(), progress.at(-1)], [[1, 0], undefined, 2_000_000])
    assert.ok(progress.length > 4)
    const blob = await download
    assert.deepEqual([await hashOf(blob), blob.type], [expected.id, 'image/jpeg'])
    await files.add(photo(1, 2_000_000))
    assert.ok(link.bytes.up < 1.1 * 2_000_000, `${link.bytes.up} bytes for adding it twice`)
    assert.equal(openFiles(node), files)
  })

  it('calls no listener, so that a component can call it while it renders', async (t) => {
    const node = join(t, await relay(t, FILES))
    await node.ready
    const counts = []
    node.on('pending', (count) => counts.push(count))
    const performed = node.perform('append', ['a'])
    openFiles(node)
    assert.deepEqual(counts, [])
    await performed
  })

  it('two pages that add the same file send it about once', async (t) => {
    const server = await relay(t, FILES)
    const users = [await linked(t, server, { up: 8 }), await linked(t, server, { up: 8 })]
    await Promise.all(users.map(({ files }) => files.add(photo(2, 3_000_000))))
    const sent = users[0].link.bytes.up + users[1].link.bytes.up
    assert.ok(sent < 1.3 * 3_000_000, `${sent} bytes`)
  })

  it('a cut upload and a cut download continue where they were', async (t) => {
    const server = await relay(t, FILES)
    const { link, files } = await linked(t, server, { up: 8, down: 8 })
    const cutAtHalf = (direction) => eventually(() => link.bytes[direction] > 2e6).then(link.cut)
    const [file] = await Promise.all([files.add(photo(3, 4e6)), cutAtHalf('up')])
    const [blob] = await Promise.all([files.get(file), cutAtHalf('down')])
    assert.equal(await hashOf(blob), file.id)
    assert.ok(link.bytes.up < 5.2e6 && link.bytes.down < 5.2e6, JSON.stringify(link.bytes))
  })

  it('`get` takes a signal, and rejects for a removed file and a closed node', async (t) => {
    const server = await relay(t, FILES)
    const [node, other] = [join(t, server), join(t, server)]
    const [files, theirs] = [openFiles(node), openFiles(other, { maxCacheBytes: 1e6 })]
    const missing = referenceTo('missing', 10)
    await assert.rejects(files.get(missing, { signal: AbortSignal.timeout(50) }), {
      name: 'TimeoutError',
    })
    const file = await files.add(photo(4, 1000))
    await theirs.get(file)
    await files.remove(file)
    await Promise.all(
      [files, theirs].map((it) => assert.rejects(it.get(file), { code: 'NOT_FOUND' })),
    )
    await files.add(photo(4, 1000))
    assert.equal(await hashOf(await theirs.get(file)), file.id)
    const waiting = assert.rejects(files.get(missing), { code: 'CLOSED' })
    await node.close()
    await waiting
    await assert.rejects(files.add(photo(5, 10)), { code: 'CLOSED' })
  })

  it('refuses before any content is sent, and names the limit', async (t) => {
    const server = await relay(t, [
      '--files',
      '2500000',
      '--max-room-files',
      '1500000',
      '--max-file',
      '1000000',
    ])
    const [first, second, third] = await Promise.all(
      ['a', 'b', 'c'].map((room) => linked(t, server, {}, { room })),
    )
    const refused = async ({ link, files }, blob, code, message) => {
      const before = link.bytes.up
      await assert.rejects(files.add(blob), { code, message })
      assert.ok(link.bytes.up - before < 5_000)
    }
    await refused(first, photo(1, 27e6), 'TOO_LARGE', /maxFileBytes/)
    await refused(first, photo(1, 1_000_001), 'TOO_LARGE', /--max-file/)
    await first.files.add(photo(1, 1e6))
    await refused(first, photo(2, 1e6), 'QUOTA_EXCEEDED', /--max-room-files/)
    await second.files.add(photo(2, 1e6))
    await refused(third, photo(3, 1e6), 'QUOTA_EXCEEDED', /raise --files/)
  })

  it('a relay stores none unless its operator says so', async (t) => {
    const files = openFiles(join(t, await relay(t)))
    await assert.rejects(files.add(photo(1, 10)), { code: 'UNSUPPORTED', message: /--files/ })
    await assert.rejects(files.get(referenceTo(1, 10)), { code: 'UNSUPPORTED' })
  })

  it('a reader only gets files, with a token that is renewed when it expires', async (t) => {
    const server = await secured(t, [...FILES, '--leeway', '0'])
    const file = await openFiles(await judge(t, server, 'r')).add(photo(1, 10))
    let exp
    const token = () => sign({ room: 'r', role: 'read', exp: (exp = Date.now() / 1000 + 2) })
    const files = openFiles(join(t, server, { token }))
    await assert.rejects(files.add(photo(2, 10)), { code: 'FORBIDDEN' })
    await assert.rejects(files.remove(file), { code: 'FORBIDDEN' })
    await files.get(file)
    const expires = exp
    await eventually(() => Date.now() / 1000 > expires)
    assert.equal(await hashOf(await files.get(file)), file.id)
  })

  it('says so if a proxy forwards only the socket, and takes no other answer for the relay’s', async (t) => {
    const server = await relay(t, FILES)
    const site = await serve(t, '.', { [`/api/rooms/-/files/${referenceTo(1, 10).id}`]: '{}' })
    class Direct extends WebSocket {
      constructor(address) {
        super(address.replace(/:\d+/, `:${server.port}`))
      }
    }
    const node = join(t, { url: `${site.replace('http', 'ws')}/ws` }, { WebSocket: Direct })
    const [files, errors] = [openFiles(node), []]
    node.on('error', ({ code, message }) => errors.push(`${code}: ${message}`))
    const calls = [files.add(photo(1, 10)), files.get(referenceTo(2, 10))]
    const ended = Promise.all(calls.map((it) => assert.rejects(it, { code: 'CLOSED' })))
    await eventually(() => errors.length === 2)
    assert.match(errors.sort().join(), /^RELAY.*downloaded.*\/api\?,RELAY.*uploaded.*\/api\?$/)
    await node.close()
    await ended
  })

  it('a backup has the files', async (t) => {
    const server = await relay(t, FILES)
    const file = await openFiles(join(t, server)).add(photo(1, 500_000))
    await server.command('backup', 'copy')
    const restored = await relay(t, [...FILES, '--data', 'copy'], { cwd: server.cwd })
    assert.equal(await hashOf(await openFiles(join(t, restored)).get(file)), file.id)
  })
})

it('createServer has files behind `authorize`, also for its own nodes after a restart', async (t) => {
  const data = path.join(folderWith(), 'data')
  let own
  const { site } = await listening(t, {
    data,
    relayArgs: FILES,
    authorize: ({ headers }) => ({
      sub: headers.cookie,
      role: headers.cookie === 'ann' ? 'write' : 'read',
    }),
    onOpen: ({ node }) => void (own = openFiles(node)),
  })
  const [ann, bob] = [visitor(t, site, 'ann'), visitor(t, site, 'bob')]
  await assert.rejects(openFiles(bob).add(photo(1, 10)), { code: 'FORBIDDEN' })
  const file = await openFiles(ann).add(photo(1, 1_500_000))
  assert.equal(await hashOf(await openFiles(bob).get(file)), file.id)
  const address = `${site}/conflux/api/rooms/-/files/${file.id}?name=r`
  assert.equal((await fetch(address, { headers: { cookie: 'ann' } })).status, 401)
  const token = await fetch(`${site}/conflux/token?room=r`, {
    method: 'POST',
    headers: { cookie: 'bob' },
  })
  const { headers } = await fetch(address, {
    headers: { authorization: `Bearer ${await token.text()}`, range: 'bytes=0-9' },
  })
  assert.deepEqual(
    ['content-type', 'content-disposition', 'x-content-type-options', 'content-range'].map((name) =>
      headers.get(name),
    ),
    ['application/octet-stream', 'attachment', 'nosniff', 'bytes 0-9/1500000'],
  )

  await eventually(() => own)
  process.kill(relaysOf(data)[0], 'SIGKILL')
  const thumbnail = await own.add(photo(2, 1000))
  assert.equal(await hashOf(await openFiles(ann).get(thumbnail)), thumbnail.id)
  await assert.rejects(openFiles(ann).remove(file), { code: 'FORBIDDEN' })
  await own.remove(file)
  await assert.rejects(own.get(file), { code: 'NOT_FOUND' })
})

it('a room in memory has files, until its last node closes', async () => {
  const open = () => conflux({ channel: { name: 'memory', room: 'files' }, methods, reduce })
  const nodes = [open(), open()]
  const file = await openFiles(nodes[0]).add(photo(1, 100))
  assert.equal(await hashOf(await openFiles(nodes[1]).get(file)), file.id)
  await closeAll(nodes)
  const later = open()
  await assert.rejects(openFiles(later).get(file), { code: 'NOT_FOUND' })
  await later.close()
})

it('says what is wrong with a call, and that a fixed cluster has no files', async (t) => {
  const [fixed] = cluster(conflux, 1)
  const node = conflux({ channel: { name: 'memory', room: 'mistakes' }, methods, reduce })
  t.after(() => closeAll([fixed, node]))
  assert.throws(() => openFiles(fixed), { code: 'UNSUPPORTED', message: /fixed cluster/ })
  const code = 'INVALID_ARGUMENT'
  assert.throws(() => openFiles({}), { code })
  assert.throws(() => openFiles(node, { maxFileBytes: '1 MB' }), { code, message: /maxFileBytes/ })
  await assert.rejects(openFiles(node).add(Buffer.from('bytes')), { code, message: /a Blob/ })
  await assert.rejects(openFiles(node).get({ id: '../../history' }), { code })
})

it('gives a blob only a type in which no script runs', async (t) => {
  const node = conflux({ channel: { name: 'memory', room: 'types' }, methods, reduce })
  t.after(() => node.close())
  const file = await openFiles(node).add(photo(1, 10))
  const typeFor = async (type) => (await openFiles(node).get({ ...file, type })).type
  for (const type of [
    'text/html',
    'image/svg+xml',
    'Image/SVG+XML; a=b',
    'video/x+xml',
    'text/xml',
    'image/png,text/html',
    '',
    null,
  ])
    assert.equal(await typeFor(type), 'application/octet-stream', type)
  assert.equal(await typeFor('audio/webm;codecs=opus'), 'audio/webm')
  assert.equal(await typeFor('image/png;,text/html'), 'image/png')
  assert.equal(await typeFor('text/plain'), 'text/plain')
  assert.equal(await typeFor('Text/Plain; Charset="UTF-16"'), 'text/plain;charset=utf-16')
  assert.equal(await typeFor('text/plain;charset=utf-8,text/html'), 'text/plain;charset=utf-8')
})
