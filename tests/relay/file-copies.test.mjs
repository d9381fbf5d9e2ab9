// Files of an app with several rooms: copies, files that are late, and the backend's calls.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import path from 'node:path'
import { describe, it } from 'node:test'
import { Window } from 'happy-dom'
import { needs } from '../needs.mjs'
import { closeAll, imported as conflux, methods, reduce } from '../node/support.mjs'
import { appServer, entry, siteOf, visitor } from './app-server.mjs'
import { importRecipe, openRecipe, recipeFiles } from './document-recipes.mjs'
import { content, hashOf, idOf, openFiles, passDays, photo, sqlite } from './files.mjs'
import { eventually, folderWith, secret as key } from './support.mjs'

const { connectServer } = await entry('backend.js')

/** Only Ann may read the room `private`, and Cat writes nowhere. */
const authorize = ({ headers: { cookie } }, room) => ({
  sub: cookie,
  role: room === 'private' && cookie !== 'ann' ? null : cookie === 'cat' ? 'read' : 'write',
})

/** `requests` has the last part of each path. `server.lacks` names one that it answers with 404. */
const start = async (t, options) => {
  const data = path.join(folderWith(), 'data')
  const server = await appServer(t, { authorize, data, key, files: '1GB', ...options })
  const requests = []
  const listener = http.createServer((request, response) => {
    requests.push(path.basename(request.url.split('?')[0]))
    if (requests.at(-1) === server.lacks || !server.gateway.serve(request, response))
      response.writeHead(404).end()
  })
  listener.on('upgrade', (...args) => server.gateway.handleUpgrade(...args))
  await once(listener.listen(0, '127.0.0.1'), 'listening')
  t.after(() => listener.close().closeAllConnections())
  const site = siteOf(listener)
  const open = async (user, room, channel, app) => {
    const node = visitor(t, site, user, { room, ...channel }, app)
    await node.ready
    return { node, files: openFiles(node) }
  }
  const count = (name) => requests.filter((it) => it === name).length
  return Object.assign(server, { site, open, requests, count, sql: sqlite(data) })
}

const referenceTo = (seed) => ({ id: idOf(content(seed, 10)), type: 'image/jpeg', size: 10 })

describe('files.copy', { concurrency: 2 }, () => {
  it('adds the files of another room, which then outlive it', async (t) => {
    const server = await start(t)
    const [first, second] = [await server.open('ann', 'a/ü &'), await server.open('bob', 'b')]
    const images = await Promise.all([1, 2, 3].map((seed) => first.files.add(photo(seed, 50_000))))
    const [pending, tokens] = [[], server.count('token')]
    second.node.on('pending', (count) => pending.push(count))
    const copies = images.map((image) => second.files.copy(image, { from: 'a/ü &' }))
    assert.deepEqual(await Promise.all(copies), images)
    assert.equal(Math.max(...pending), 3)
    assert.equal(pending.indexOf(0), pending.length - 1, 'it is never saved in between')
    assert.equal(server.count('token') - tokens, 2, 'one token for each room')
    await server.fetch(`/api/rooms/${encodeURIComponent('a/ü &')}`, { method: 'DELETE' })
    const { files } = await server.open('cat', 'b')
    for (const image of images) assert.equal(await hashOf(await files.get(image)), image.id)
    await assert.rejects(second.files.copy(referenceTo(4), { from: 'a/ü &' }), {
      code: 'ROOM_DELETED',
    })
  })

  it('needs access to both rooms, and says what is wrong', async (t) => {
    const server = await start(t, {
      rooms: { 'p*': { methods, reduce } },
      methods: undefined,
      reduce: undefined,
    })
    const ann = await server.open('ann', 'private')
    const [image, removed] = [await ann.files.add(photo(1, 10)), await ann.files.add(photo(2, 10))]
    await server.fetch(`/api/rooms/private/files/${removed.id}`, { method: 'DELETE' })
    for (const [user, file, from, code, message] of [
      ['bob', image, 'private', 'FORBIDDEN', /cannot read the room "private"/],
      ['cat', image, 'private', 'FORBIDDEN', /role is `read`/],
      ['ann', image, 'not served', 'FORBIDDEN', /not in the option `rooms`/],
      ['ann', image, 'private 2', 'NOT_FOUND', /there is no room "private 2"/],
      ['ann', referenceTo(3), 'private', 'NOT_FOUND', /"private" has no file/],
      ['ann', removed, 'private', 'NOT_FOUND', /was removed/],
      ['ann', image, undefined, 'INVALID_ARGUMENT', /`from`/],
      ['ann', { id: image.id }, 'private', 'INVALID_ARGUMENT', /reference/],
      ['ann', { ...image, size: 1e9 }, 'private', 'TOO_LARGE', /maxFileBytes/],
      ['ann', image.id, 'private', 'INVALID_ARGUMENT', /reference/],
    ]) {
      const { node, files } = await server.open(user, 'public')
      await assert.rejects(files.copy(file, { from }), { code, message })
      assert.equal(node.status().pending, 0)
    }
    assert.deepEqual(await server.listFiles('public'), { files: [], bytes: 0 })
  })

  it('takes a token for the other room, if the channel has its own', async (t) => {
    const server = await start(t)
    const image = await (await server.open('ann', 'a')).files.add(photo(1, 10))
    const tokenFor = (room) => () => server.token(room, { sub: 'ann', role: 'write' })
    const { files } = await server.open(null, 'b', { token: tokenFor('b') })
    await assert.rejects(files.copy(image, { from: 'a' }), { code: 'FORBIDDEN' })
    assert.deepEqual(await files.copy(image, { from: 'a', token: tokenFor('a') }), image)
  })

  it('waits for an upload that has begun, unless its node closes', async (t) => {
    const server = await start(t)
    await server.read('a')
    const [file, { node, files }] = [referenceTo(1), await server.open('ann', 'b')]
    const put = (init) => server.fetch(`/api/rooms/a/files/${file.id}`, { method: 'PUT', ...init })
    await put({ headers: { 'upload-length': '10' } })
    const other = await server.open('ann', 'c')
    const ended = assert.rejects(other.files.copy(file, { from: 'a' }), { code: 'CLOSED' })
    const copied = files.copy(file, { from: 'a' })
    await eventually(() => server.count('states') > 3)
    await Promise.all([ended, other.node.close()])
    assert.equal(node.status().pending, 1)
    await put({ body: content(1, 10) })
    assert.deepEqual(await copied, file)
  })

  it('works between rooms in memory', async (t) => {
    const open = (room) => conflux({ channel: { name: 'memory', room }, methods, reduce })
    const nodes = [open('from'), open('to')]
    t.after(() => closeAll(nodes))
    const [from, to] = nodes.map((node) => openFiles(node))
    const image = await from.add(photo(1, 10))
    await assert.rejects(to.copy(image, { from: 'other' }), { code: 'NOT_FOUND' })
    await Promise.all([to.copy(image, { from: 'from' }), to.get(image)])
    await from.remove(image)
    assert.equal(await hashOf(await to.get(image)), image.id)
  })
})

it('`show` works in a DOM that loads no images', async (t) => {
  const node = conflux({ channel: { name: 'memory', room: 'dom' }, methods, reduce })
  const { Image, happyDOM } = new Window()
  Object.assign(globalThis, { Image })
  t.after(() => Promise.all([node.close(), happyDOM.close(), delete globalThis.Image]))
  const [files, image] = [openFiles(node), new Image()]
  t.after(files.show(image, await files.add(photo(1, 10))))
  await eventually(() => image.dataset.state !== 'loading')
  assert.deepEqual([image.dataset.state, image.src.split(':')[0]], ['ready', 'blob'])
})

describe('files that are late', { concurrency: 2 }, () => {
  const seeds = Array.from({ length: 30 }, (_, seed) => seed)
  const upload = async (server, downloads) => {
    const { files } = await server.open('ann', 'r')
    for (const seed of seeds) await files.add(photo(seed, 10))
    for (const [seed, blob] of (await Promise.all(downloads)).entries())
      assert.equal(await hashOf(blob), referenceTo(seed).id)
  }

  it('share one poll', async (t) => {
    const server = await start(t)
    const { files } = await server.open('bob', 'r')
    const downloads = seeds.map((seed) => files.get(referenceTo(seed)))
    await eventually(() => server.count('states') > 0)
    await eventually(() => seeds.every((seed) => server.count(referenceTo(seed).id) > 0))
    const [began, before] = [performance.now(), server.count('states')]
    await eventually(() => server.count('states') >= before + 6)
    assert.ok(performance.now() - began > 1_000, 'there is a pause after each poll')
    for (const seed of seeds) assert.equal(server.count(referenceTo(seed).id), 1)
    await upload(server, downloads)
  })

  it('ask for themselves if the request for all states fails', async (t) => {
    const server = Object.assign(await start(t), { lacks: 'states' })
    const { files } = await server.open('bob', 'r')
    const downloads = seeds.map((seed) => files.get(referenceTo(seed)))
    await eventually(() => server.count(referenceTo(0).id) > 1)
    await upload(server, downloads)
  })
})

describe('a backend', async () => {
  const recipes = await recipeFiles('files', ['photos', 'cleanup'])
  const { board: shared } = await importRecipe(recipes, 'photos.js')
  const gallery = { shared, methods: undefined, reduce: undefined }
  const open = async (t, { site }, user, room) =>
    (await openRecipe(t, recipes, 'photos.js', { site, user, room })).board
  const place = (board, image) => {
    board.set('photos', (photos) => [...photos, { id: crypto.randomUUID(), image }])
    return board.settled()
  }
  /** Ann places three photos, and drops the second. */
  const fillAlbum = async (t, server) => {
    const board = await open(t, server, 'ann', 'doc-1')
    const files = openFiles(board)
    const images = await Promise.all([1, 2, 3].map((seed) => files.add(photo(seed, 300_000))))
    for (const image of images) await place(board, image)
    board.set('photos', (photos) => photos.toSpliced(1, 1))
    await board.settled()
    return { board, images }
  }

  for (const name of ['Server', 'connectServer'])
    it(
      `lists and cleans up as in docs/files.md, with ${name}`,
      { skip: needs('sqlite3') },
      async (t) => {
        const { cleanUp } = await importRecipe(recipes, 'cleanup.js')
        const server = await start(t, { ...gallery, allowBackend: name !== 'Server' })
        const url = `${server.site}/conflux`
        const rooms = name === 'Server' ? server : connectServer({ url, key, shared })
        const { images } = await fillAlbum(t, server)
        const idsOf = (files) => files.map(({ id }) => id).sort()
        const outcome = async (dryRun) =>
          Object.values(await cleanUp(rooms, 'doc-1', dryRun)).map(idsOf)
        assert.deepEqual(await outcome(), [[], [images[1].id]])
        await server.sql(passDays(31))
        for (const dryRun of [true, false])
          assert.deepEqual(await outcome(dryRun), [[images[1].id], []])
        const { files, bytes } = await rooms.listFiles('doc-1')
        assert.deepEqual([idsOf(files), bytes], [idsOf([images[0], images[2]]), 600_000 + 3 * 1024])

        for (const args of [[], [images[0].id], [images], [[undefined]], [[], { dryrun: true }]])
          await assert.rejects(rooms.removeUnusedFiles('doc-1', ...args), {
            code: 'INVALID_ARGUMENT',
          })
        const { unused } = await rooms.removeUnusedFiles('doc-1', new Set([images[0].id]))
        assert.deepEqual(idsOf(unused), [images[2].id])
        await assert.rejects(rooms.listFiles('typo'), { code: 'ROOM_NOT_FOUND' })

        const token = await server.token('doc-1', { sub: 'ann', role: 'write' })
        for (const [route, method] of [
          ['files', 'GET'],
          ['files/cleanup', 'POST'],
        ]) {
          const { status } = await fetch(`${server.site}/conflux/api/rooms/-/${route}?name=doc-1`, {
            method,
            headers: { authorization: `Bearer ${token}` },
          })
          assert.equal(status, name === 'Server' ? 404 : 403, 'users cannot do that')
        }
      },
    )
})
