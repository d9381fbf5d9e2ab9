// What the relay does with files, over HTTP. It runs on SQLite and on PostgreSQL.
import assert from 'node:assert/strict'
import { call, judge, judgeToken, secured } from './backend.mjs'
import { COUNT_CHUNKS, FILES, content, idOf } from './files.mjs'
import { folderWith, program, run } from './support.mjs'

const UNIT = 16_384

/** The file routes of one room, which is created first. */
export const routes = async (t, server, room = 'doc-1') => {
  await (await judge(t, server, room)).close()
  return routesOf(server, room)
}
export const routesOf = (server, room) => {
  const send = (method, bytes, options) =>
    call(server, `${method} /api/rooms/{room}/files/{id}`, {
      token: judgeToken(),
      room,
      id: idOf(bytes),
      ...options,
    })
  return {
    put: (bytes, options) => send('PUT', bytes, { body: bytes, ...options }),
    part: (bytes, first, end, options) =>
      send('PUT', bytes, {
        body: bytes.subarray(first, end),
        headers: { 'Upload-Offset': first, 'Upload-Length': bytes.length },
        ...options,
      }),
    get: (bytes, options) => send('GET', bytes, options),
    /** `true` if exactly these bytes are served, or else the error's code. */
    has: async (bytes) => send('GET', bytes).then(({ code, body }) => code ?? bytes.equals(body)),
    remove: (bytes) => send('DELETE', bytes),
  }
}

/** `it` defines a test. `storage()` returns the `flags` of an empty storage, and its `sql()`. */
export const testFileRoutes = async (it, storage) => {
  const start = async (t, args = []) => {
    const { flags, sql } = await storage()
    const server = await secured(t, [...FILES, '--history', '1', ...flags, ...args])
    return Object.assign(server, {
      chunks: async () => Number(await sql(COUNT_CHUNKS)),
      command: (...args) => run(program, [...args, ...flags]),
    })
  }

  await it('serves a file only in its room, and never in a way that a browser renders', async (t) => {
    const server = await start(t)
    const [room, other] = [await routes(t, server), await routes(t, server, 'doc-2')]
    const page = Buffer.from('<!doctype html><script>alert(1)</script>')
    for (const bytes of [page, Buffer.alloc(0), content(1, 700_001)]) {
      const size = bytes.length
      assert.deepEqual((await room.put(bytes)).body, { received: size, added: size })
      assert.deepEqual([await room.has(bytes), (await room.put(bytes)).body.added], [true, 0])
    }
    assert.equal(await other.has(page), 'FILE_NOT_FOUND')
    assert.equal((await other.part(page, 0, 0)).body.received, 0, 'a hash proves nothing')
    const { headers } = await room.get(page)
    const names = ['content-disposition', 'x-content-type-options', 'content-security-policy']
    assert.deepEqual(
      names.map((name) => headers.get(name)),
      ['attachment', 'nosniff', "sandbox; default-src 'none'"],
    )
    const large = content(1, 700_001)
    const rest = await room.get(large, { headers: { Range: 'bytes=300000-' } })
    assert.deepEqual([rest.status, rest.body.equals(large.subarray(300_000))], [206, true])
    assert.equal((await routesOf(server, 'nobody was here').put(page)).code, 'ROOM_NOT_FOUND')
  })

  await it('takes parts in any order, stores each byte once, and serves no partial file', async (t) => {
    const room = await routes(t, await start(t))
    const bytes = content(2, 40 * UNIT + 5)
    const send = async (first, end) => {
      const { received, added } = (await room.part(bytes, first * UNIT, end * UNIT)).body
      return [received / UNIT, added / UNIT, await room.has(bytes)]
    }
    assert.deepEqual(await send(3, 5), [0, 2, 'FILE_NOT_FOUND'])
    assert.deepEqual(await send(0, 2), [2, 2, 'FILE_NOT_FOUND'])
    assert.deepEqual(await send(1, 40), [40, 36, 'FILE_NOT_FOUND'])
    assert.deepEqual(await send(39, 41), [bytes.length / UNIT, 5 / UNIT, true])
    for (const [first, end] of [
      [1, UNIT],
      [0, UNIT + 1],
    ])
      assert.equal((await room.part(content(3, 3 * UNIT), first, end)).code, 'INVALID_ARGUMENT')
  })

  await it('discards content that does not have its hash, and then takes the right one', async (t) => {
    const server = await start(t)
    const room = await routes(t, server)
    const bytes = content(4, 300_000)
    const { code, body } = await room.put(bytes, { body: content(5, 300_000) })
    assert.deepEqual([code, await room.has(bytes)], ['INVALID_ARGUMENT', 'FILE_NOT_FOUND'])
    assert.match(body.error.message, /SHA-256/)
    assert.equal(await server.chunks(), 0)
    await room.put(bytes)
    await room.put(bytes, { body: content(5, 300_000) })
    assert.equal(await room.has(bytes), true)
  })

  await it('keeps no pieces of an upload that another size has replaced', async (t) => {
    const server = await start(t)
    const [room, bytes] = [await routes(t, server), content(13, 10 * UNIT)]
    for (const size of [5, 6, 7, 8])
      await room.part(bytes, 0, UNIT, { headers: { 'Upload-Length': size * UNIT } })
    assert.equal(await server.chunks(), 1)
    await room.put(bytes)
    assert.equal(await room.has(bytes), true)
  })

  await it('frees a removed file, which a late retry does not bring back and a new upload does', async (t) => {
    const server = await start(t, ['--max-room-files', '1000000'])
    const room = await routes(t, server)
    const [first, second] = [content(6, 900_000), content(7, 900_000)]
    await room.put(first)
    assert.equal(
      (await room.put(second, { body: undefined, headers: { 'Upload-Length': 900_000 } })).code,
      'QUOTA_EXCEEDED',
    )
    await room.remove(first)
    assert.deepEqual([await room.has(first), await server.chunks()], ['FILE_REMOVED', 0])
    assert.equal(
      (await room.part(first, 0, UNIT, { query: { resume: true } })).code,
      'FILE_REMOVED',
    )
    assert.equal((await room.put(second)).status, 200)
    await room.remove(second)
    assert.deepEqual([(await room.put(first)).status, await room.has(first)], [200, true])
  })

  await it('deletes files with their room, and keeps them out of a new room of that name', async (t) => {
    const server = await start(t, ['--files', '7000000'])
    const [bytes, token] = [content(8, 6_000_000), judgeToken()]
    const node = await judge(t, server, 'doc-1')
    const epoch = node.status().term
    await node.close()
    const room = routesOf(server, 'doc-1')
    await room.put(bytes)
    await call(server, 'DELETE /api/rooms/{room}', { token })
    assert.deepEqual([await room.has(bytes), await server.chunks()], ['ROOM_DELETED', 0])
    await call(server, 'PUT /api/rooms/{room}', { token })
    await routes(t, server)
    assert.equal(await room.has(bytes), 'FILE_NOT_FOUND')
    assert.equal((await room.part(bytes, 0, 0, { query: { epoch } })).code, 'ROOM_DELETED')
    assert.equal((await room.put(bytes)).status, 200, "the relay's quota is free again")
    await server.command('room', 'delete', 'doc-1')
    assert.equal(await server.chunks(), 0)
  })

  await it('exports and restores files with their room, also at an earlier moment', async (t) => {
    const server = await start(t)
    const node = await judge(t, server, 'doc-1')
    await node.perform('append', ['a'])
    const [room, folder] = [routesOf(server, 'doc-1'), folderWith()]
    const [kept, removed, partial, later] = [9, 10, 11, 12].map((seed) => content(seed, 600_000))
    for (const bytes of [kept, removed]) await room.put(bytes)
    await room.part(partial, 0, UNIT)
    await room.remove(removed)
    await server.command('room', 'export', 'doc-1', `${folder}/now.room`)
    const at = new Date(Date.now() + 1_000).toISOString()
    await server.command('room', 'export', '--at', at, 'doc-1', `${folder}/then.room`)
    const all = (room) => Promise.all([kept, removed, partial, later].map(room.has))

    await room.put(later)
    await room.remove(kept)
    await server.command('room', 'import', '--replace', `${folder}/then.room`)
    assert.deepEqual(await all(room), [true, 'FILE_REMOVED', 'FILE_NOT_FOUND', true])

    // This storage has never had files.
    const { flags } = await storage()
    await run(program, ['room', 'import', '--name', 'doc-2', `${folder}/now.room`, ...flags])
    const moved = routesOf(await secured(t, [...FILES, ...flags]), 'doc-2')
    assert.deepEqual(await all(moved), [true, 'FILE_REMOVED', 'FILE_NOT_FOUND', 'FILE_NOT_FOUND'])
  })
}
