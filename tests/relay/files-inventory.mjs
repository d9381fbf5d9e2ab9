// Listing a room's files and cleaning them up, over HTTP. It runs on SQLite and on PostgreSQL.
import assert from 'node:assert/strict'
import { call, judge, judgeToken, secured } from './backend.mjs'
import { routes, routesOf } from './files-api.mjs'
import { COUNT_CHUNKS, FILES, content, idOf, passDays } from './files.mjs'
import { eventually, program, run } from './support.mjs'

const [LIST, STATES, CLEANUP] = [
  'GET /api/rooms/{room}/files',
  'POST /api/rooms/{room}/files/states',
  'POST /api/rooms/{room}/files/cleanup',
]
const [A, B, C] = [1, 2, 3].map((seed) => content(seed, 100_000))
const idsOf = (files) => files.map((it) => it.id ?? idOf(it)).sort()

/** `it` defines a test. `storage()` returns the `flags` of an empty storage, and its `sql()`. */
export const testInventory = async (it, storage) => {
  const start = async (t, args = []) => {
    const { flags, sql } = await storage()
    const server = await secured(t, [...FILES, ...flags, ...args])
    const ask = (route, options) => call(server, route, { token: judgeToken(), ...options })
    return {
      server,
      ask,
      sql,
      room: await routes(t, server),
      pass: (days) => sql(passDays(days)),
      command: (...args) => run(program, [...args, ...flags]),
      /** Checks which files a cleanup removes, and which it keeps for now. */
      async cleanUp(used, expected, more) {
        const { body } = await ask(CLEANUP, { body: { used: idsOf(used), ...more } })
        assert.deepEqual([body.removed, body.unused].map(idsOf), expected.map(idsOf))
        return body
      },
    }
  }

  await it('lists files and their total, for the app, the operator and Prometheus', async (t) => {
    const { server, ask, room, command } = await start(t)
    const began = Date.now() - 1_000
    for (const bytes of [A, B]) await room.put(bytes)
    await room.remove(B)
    await room.part(C, 0, 16_384)
    await (await routes(t, server, 'doc-2')).put(B)
    await ask(CLEANUP, { body: { used: [] } })

    const { files, bytes } = (await ask(LIST)).body
    assert.deepEqual([files.map(({ id }) => id), bytes], [idsOf([A, C]), 200_000 + 3 * 1024])
    const [whole, partial] = [A, C].map((it) => files.find(({ id }) => id === idOf(it)))
    for (const time of [whole.uploadedAt, whole.unusedSince])
      assert.ok(time >= began && time <= Date.now())
    assert.deepEqual(partial, { id: idOf(C), size: 100_000, uploadedAt: null, unusedSince: null })

    const utc = (ms) => new Date(ms).toISOString().replace('.000', '')
    const lines = [
      [whole.id, 100_000, utc(whole.uploadedAt), utc(whole.unusedSince)],
      [partial.id, 100_000, 'uploading', '-'],
    ].map((columns) => columns.join('\t'))
    assert.equal(
      await command('room', 'files', 'doc-1'),
      [...lines.sort(), `total\t${bytes}`].join('\n'),
    )
    await assert.rejects(command('room', 'files', 'typo'), /there is no room "typo"/)
    const total = new RegExp(`^conflux_file_bytes ${bytes + 101_024}$`, 'm')
    assert.match((await server.request('/metrics')).text, total)

    const ids = [A, B, C, 'never'].map(idOf)
    const { states } = (await ask(STATES, { body: { ids } })).body
    assert.deepEqual(
      ids.map((id) => states[id]),
      ['ready', 'removed', 'uploading', 'missing'],
    )
    assert.deepEqual((await ask(STATES, { body: { ids: [] } })).body, { states: {} })
  })

  await it('removes a file 30 days after its first omission, which frees its space', async (t) => {
    const { server, room, cleanUp, pass, sql } = await start(t, ['--max-room-files', '250000'])
    const other = await routes(t, server, 'doc-2')
    for (const bytes of [A, B]) await room.put(bytes)
    await other.put(B)
    await pass(100)
    await cleanUp([A], [[], [B]])
    await pass(29)
    await cleanUp([A], [[], [B]])
    assert.equal((await room.put(C)).code, 'QUOTA_EXCEEDED')
    await pass(2)
    await cleanUp([A], [[B], []])
    assert.deepEqual(await Promise.all([room.has(A), room.has(B), other.has(B)]), [
      true,
      'FILE_REMOVED',
      true,
    ])
    await eventually(async () => (await sql(COUNT_CHUNKS)) === '2')
    assert.equal((await room.put(C)).status, 200)
    await cleanUp([A, C], [[], []])
  })

  await it('starts that time over if a call names the file, or it is added again', async (t) => {
    const { server, room, cleanUp, pass, command } = await start(t)
    for (const bytes of [A, B, C]) await room.put(bytes)
    await cleanUp([], [[], [A, B, C]])
    await pass(29)
    await cleanUp([A], [[], [B, C]])
    // A page asks with an empty part, and sends nothing more.
    await room.part(B, 0, 0)
    await pass(2)
    await cleanUp([], [[C], [A, B]])
    await pass(29)
    await cleanUp([], [[], [A, B]])
    await pass(2)
    await cleanUp([], [[A, B], []])
    await command('room', 'export', 'doc-1', `${server.cwd}/moved.room`)
    await command('room', 'import', '--name', 'doc-2', `${server.cwd}/moved.room`)
    // A user has added it offline, and reloaded the page.
    for (const it of [room, routesOf(server, 'doc-2')])
      assert.equal((await it.put(A, { query: { resume: true } })).status, 200)
    await cleanUp([], [[], [A]])
  })

  await it('changes nothing in a dry run', async (t) => {
    const { ask, room, cleanUp, pass } = await start(t)
    for (const bytes of [A, B, C]) await room.put(bytes)
    await cleanUp([C], [[], [A, B]])
    await pass(31)
    const before = (await ask(LIST)).body
    await cleanUp([A], [[B], [C]], { dryRun: true })
    assert.deepEqual([(await ask(LIST)).body, await room.has(B)], [before, true])
    await cleanUp([A], [[B], [C]])
  })

  for (const [history, days] of [
    [1, 30],
    [90, 90],
  ])
    await it(`keeps an unused file for ${days} days with --history ${history}`, async (t) => {
      const { room, cleanUp, pass } = await start(t, ['--history', String(history)])
      await room.put(A)
      await cleanUp([], [[], [A]])
      await pass(days - 1)
      await cleanUp([], [[], [A]])
      await pass(2)
      await cleanUp([], [[A], []])
    })

  await it('removes nothing just after the clock has jumped', async (t) => {
    const { room, cleanUp, pass, sql } = await start(t)
    await room.put(A)
    await cleanUp([], [[], [A]])
    await pass(31)
    await sql("UPDATE conflux_about SET value = value - 31 * 86400 WHERE what = 'clock'")
    await cleanUp([], [[], [A]])
  })

  await it('cleans up more files than one transaction takes', async (t) => {
    const { room, cleanUp, pass } = await start(t)
    const all = Array.from({ length: 150 }, (_, seed) => content(seed, 10))
    await Promise.all(all.map((bytes) => room.put(bytes)))
    await cleanUp([], [[], all])
    await pass(31)
    await cleanUp(all.slice(0, 70), [all.slice(70), []])
    await cleanUp([], [[], all.slice(0, 70)])
  })

  await it('forgets omissions when the room is restored or deleted', async (t) => {
    const { server, ask, room, cleanUp, pass, command, sql } = await start(t)
    await room.put(A)
    await command('room', 'export', 'doc-1', `${server.cwd}/good.room`)
    await cleanUp([], [[], [A]])
    await pass(31)
    await command('room', 'import', '--replace', `${server.cwd}/good.room`)
    await cleanUp([], [[], [A]])
    await ask('DELETE /api/rooms/{room}')
    assert.equal(await sql("SELECT what FROM conflux_about WHERE what LIKE 'files unused%'"), '')
    assert.equal((await ask(LIST)).code, 'ROOM_DELETED')
    await ask('PUT /api/rooms/{room}')
    await judge(t, server, 'doc-1')
    await routesOf(server, 'doc-1').put(A)
    assert.equal((await ask(LIST)).body.files[0].unusedSince, null)
  })

  await it('keeps the total right if the room is deleted during a cleanup', async (t) => {
    const { server, ask, room, cleanUp, pass } = await start(t)
    const all = Array.from({ length: 200 }, (_, seed) => content(seed, 10))
    await Promise.all(all.map((bytes) => room.put(bytes)))
    await cleanUp([], [[], all])
    await pass(31)
    const [cleanup, deletion] = await Promise.all([
      ask(CLEANUP, { body: { used: [] } }),
      ask('DELETE /api/rooms/{room}'),
    ])
    assert.match(`${cleanup.status} ${deletion.status}`, /^(200|410) 200$/)
    assert.match((await server.request('/metrics')).text, /^conflux_file_bytes 0$/m)
  })

  await it('refuses a cleanup that it might misread', async (t) => {
    const { ask, room, cleanUp, pass } = await start(t)
    await room.put(A)
    await cleanUp([], [[], [A]])
    await pass(31)
    for (const [body, message] of [
      [{}, /missing field `used`/],
      [{ used: [], dry_run: true }, /unknown field `dry_run`/],
      [{ used: [], dryRun: 'yes' }, /expected a boolean/],
      [{ used: [{ id: idOf(A) }] }, /expected a string/],
      [{ used: [idOf(A).toUpperCase()] }, /lower-case hexadecimal digits, got "/],
    ])
      assert.match((await ask(CLEANUP, { body })).body.error.message, message)
    assert.equal(await room.has(A), true)
    assert.equal((await ask(CLEANUP, { room: 'typo', body: { used: [] } })).code, 'ROOM_NOT_FOUND')
    const ids = Array.from({ length: 1001 }, (_, i) => idOf(String(i)))
    assert.equal((await ask(STATES, { body: { ids } })).code, 'INVALID_ARGUMENT')
    assert.equal((await ask(STATES, { body: { ids: ids.slice(1) } })).status, 200)
  })
}
