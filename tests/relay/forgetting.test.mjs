// What a room's history deletes, by age and on request, and what ends with a room.
import assert from 'node:assert/strict'
import { readFile, rename, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { needs } from '../needs.mjs'
import { packageDir } from '../node/support.mjs'
import { call, judgeToken, secured } from './backend.mjs'
import { postgres } from './servers.mjs'
import { eventually, folderWith, join, numbers, relay, run } from './support.mjs'

const { openHistory } = await import(pathToFileURL(path.join(packageDir, 'history.js')).href)
const DAY = 86_400_000
const token = judgeToken({ history: true })

/** The state is the last value, so every earlier one is deleted content. */
const enter = (t, server) =>
  join(t, server, { room: 'doc-1', token }, { reduce: (last = null, value) => value ?? last })
const append = async (node, ...values) => {
  for (const value of values) await node.perform('append', [value])
}
const get = async (server, route) =>
  (await call(server, `GET /api/rooms/{room}${route}`, { token })).body
const listed = async (server) => (await get(server, '/history/actions')).map(({ action }) => action)
/** The state at each listed action. */
const shown = async (node) => {
  const [history, states] = [await openHistory(node), []]
  for (const { index } of await history.entries())
    states.push(
      await history.goTo(index).then(
        () => history.getState(),
        ({ code }) => code,
      ),
    )
  return states
}
const now = async () => {
  const time = Date.now() + 1
  await eventually(() => Date.now() > time)
  return new Date(time)
}

/** A relay with `--history 30`, whose `pass(days)` restarts it with all its times that much older. */
const aging = async (t, kind) => {
  const [cwd, database] = [
    folderWith(),
    kind === 'postgres' && (await (await postgres(t)).database()),
  ]
  const args = ['--history', '30', ...(database ? ['--database', database.url] : [])]
  const sql = (statement) =>
    database
      ? database.sql(statement)
      : run('sqlite3', ['conflux-data/rooms.sqlite', statement], { cwd })
  const self = await secured(t, args, { cwd })
  return Object.assign(self, {
    async pass(days) {
      await self.stop('SIGTERM')
      for (const table of ['times', 'history_actions', 'history_states'])
        await sql(`UPDATE conflux_${table} SET at_time = at_time - ${days * DAY}`)
      Object.assign(self, await secured(t, args, { cwd }))
    },
  })
}

for (const [kind, skip] of [
  ['sqlite', needs('sqlite3')],
  ['postgres', needs('postgres', 'openssl')],
]) {
  describe(`a quiet room's history in ${kind}`, { skip, concurrency: 2 }, () => {
    /** Its first perform is made before it connects, as after working offline. */
    const visit = async (t, server, values) => {
      const node = enter(t, server)
      await append(node, ...values)
      const earlier = (await get(server, '/history/actions')).at(-values.length - 1)?.index ?? 0
      const isSaved = ({ states }) => states.some(({ index }) => index > earlier)
      await eventually(async () => isSaved(await get(server, '/history')))
      await node.close()
    }

    it('expires day by day, and keeps every later moment', async (t) => {
      const server = await aging(t, kind)
      await visit(t, server, ['day 0', 'end of day 0'])
      await server.pass(10)
      await visit(t, server, ['day 10', 'end of day 10'])
      await server.pass(10)
      await visit(t, server, ['day 20'])
      await server.pass(11)
      await eventually(async () => (await listed(server)).length === 3)
      const node = enter(t, server)
      assert.deepEqual(await shown(node), ['day 10', 'end of day 10', 'day 20'])
      await node.close()
      await server.pass(10)
      await eventually(async () => (await listed(server)).length === 1)
      assert.deepEqual(await shown(enter(t, server)), ['day 20'])
    })

    it('expires if nobody comes back, and begins again when somebody does', async (t) => {
      const server = await aging(t, kind)
      const node = enter(t, server)
      await append(node, 'secret', 'public')
      await node.close()
      assert.deepEqual(await listed(server), ['secret', 'public'])
      await server.pass(31)
      await eventually(async () => (await get(server, '/history')).last === null)
      await visit(t, server, ['later', 'last'])
      assert.deepEqual(await shown(enter(t, server)), ['later', 'last'])
    })

    it('keeps expired actions for as long as a later moment needs them', async (t) => {
      const server = await aging(t, kind)
      // This later room shows when the relay has been through all of them.
      const other = join(t, server, { room: 'doc-2', token })
      await append(other, 'old')
      await other.close()
      await visit(t, server, ['first'])
      await server.pass(0.5)
      const node = enter(t, server)
      await append(node, 'half a day later')
      await node.close()
      await server.pass(29.75)
      const route = ['GET /api/rooms/{room}/history', { token, room: 'doc-2' }]
      await eventually(async () => (await call(server, ...route)).body.last === null)
      assert.deepEqual(await shown(enter(t, server)), ['first', 'half a day later'])
    })
  })
}

it(
  'a judge that stays connected saves a state each day',
  { skip: needs('faketime') },
  async (t) => {
    const clock = path.join(folderWith(), 'clock')
    const setClock = (time) =>
      writeFile(`${clock}.new`, time).then(() => rename(`${clock}.new`, clock))
    await setClock('+0')
    const env = {
      LD_PRELOAD: await run('faketime', ['-m', '-f', '+0', 'printenv', 'LD_PRELOAD']),
      FAKETIME_TIMESTAMP_FILE: clock,
      FAKETIME_NO_CACHE: '1',
    }
    const server = await relay(t, ['--history', '30', '--idle-timeout', '200000'], { env })
    const states = async () =>
      JSON.parse((await server.request('/api/rooms/r/history')).text).states
    const node = join(t, server)
    await append(node, 1, 2)
    assert.equal((await states()).length, 1)
    let hasReconnected = false
    node.on('status', () => (hasReconnected ||= !node.status().connected))
    await setClock('+25h')
    await eventually(async () => (await states()).length === 2)
    assert.equal(hasReconnected, false)
    await node.close()
    await server.stop('SIGTERM')
  },
)

describe('forgetting', { concurrency: 3 }, () => {
  /** A room with the actions 1 to 6, and the time after the third. */
  const start = async (t) => {
    const server = await secured(t, ['--history', '30'])
    const node = enter(t, server)
    await append(node, 1, 2, 3)
    const time = await now()
    await append(node, 4, 5, 6)
    const forget = (...args) => server.command('room', 'forget', ...args)
    return { server, node, time, forget, history: await openHistory(node) }
  }

  it('keeps all later moments, which can also be exported', async (t) => {
    const { server, node, time, history } = await start(t)
    const later = await now()
    await history.forget(time)
    assert.deepEqual(await shown(node), [4, 5, 6])
    await history.forget(await now())
    await append(node, 7)
    assert.deepEqual([await listed(server), await shown(node)], [[7], [7]])
    await server.command('room', 'export', '--at', later.toISOString(), 'doc-1', 'doc.room')
    await server.command('room', 'import', '--replace', 'doc.room')
    await eventually(() => node.getState() === 6)
  })

  it('by the command says what it would cost, and what it has deleted', async (t) => {
    const { server, node, time, forget } = await start(t)
    const args = ['doc-1', '--before', time.toISOString()]
    await assert.rejects(forget(...args), /nothing was deleted.* 3 later actions.*--force/)
    assert.deepEqual(await listed(server), numbers(1, 6))
    assert.match(await forget(...args, '--force'), /^deleted 3 actions and 1 saved.*\n.* 3 later/)
    assert.deepEqual(await shown(node), Array(3).fill('NOT_FOUND'))
    await assert.rejects((await openHistory(node)).goTo(time), { code: 'NOT_FOUND' })
    // The state that is saved when edits pause must not pass for that time's.
    await eventually(async () => (await get(server, '/history')).states.length > 0)
    await assert.rejects((await openHistory(node)).goTo(time), { code: 'NOT_FOUND' })
  })

  it('over HTTP says what it has cost, which is nothing once the state is saved', async (t) => {
    const { server, node, history } = await start(t)
    const indexes = (await history.entries()).map(({ index }) => index)
    const save = (index, body) =>
      call(server, 'PUT /api/rooms/{room}/history/state', { token, query: { index }, body })
    const forget = async (before) =>
      (await call(server, 'DELETE /api/rooms/{room}/history', { token, query: { before } })).body
    assert.deepEqual([(await save(indexes[1], 2)).status, (await save(999, 2)).status], [200, 404])
    assert.deepEqual(await forget(indexes[1]), { actions: 1, states: 1, unavailable: 0 })
    assert.deepEqual(await shown(node), numbers(2, 6))
    assert.deepEqual(await forget(indexes[4]), { actions: 3, states: 1, unavailable: 2 })
  })

  it(
    'that was interrupted leaves nothing wrong to export',
    { skip: needs('sqlite3') },
    async (t) => {
      const { server, time } = await start(t)
      const firstStep = "DELETE FROM conflux_history_actions WHERE CAST(content AS TEXT) = '1'"
      const args = ['-cmd', '.timeout 10000', 'conflux-data/rooms.sqlite', firstStep]
      await run('sqlite3', args, { cwd: server.cwd })
      const exported = server.command(
        'room',
        'export',
        '--at',
        time.toISOString(),
        'doc-1',
        'doc.room',
      )
      await assert.rejects(exported, /history/)
    },
  )

  it('refuses a time in ms, a time in the future and a mistyped room', async (t) => {
    const { server, forget, history } = await start(t)
    const [monthAgo, tomorrow] = [Date.now() - 30 * DAY, new Date(Date.now() + DAY)]
    for (const before of [monthAgo, Math.floor(monthAgo / 1000), tomorrow])
      await assert.rejects(history.forget(before), { code: 'INVALID_ARGUMENT' })
    const query = { before: monthAgo }
    const { code } = await call(server, 'DELETE /api/rooms/{room}/history', { token, query })
    await assert.rejects(forget('doc-1', '--before', tomorrow.toISOString()), /in the future/)
    await assert.rejects(forget('doc-l', '--before', '2025-01-31 12:00 +0100'), /there is no room/)
    assert.deepEqual([code, await listed(server)], ['INVALID_ARGUMENT', numbers(1, 6)])
  })
})

for (const [what, cut] of [
  ['up to now', now],
  ['everything', () => Infinity],
]) {
  it(`forgetting ${what} keeps the moments that are added meanwhile`, async (t) => {
    const server = await secured(t, ['--history', '30'])
    const node = enter(t, server)
    await append(node, 1, 2)
    const [history, before, { fetch }] = [await openHistory(node), await cut(), globalThis]
    // Once the page has seen that no action follows the cut, two do.
    const { mock } = t.mock.method(globalThis, 'fetch', async (address, options) => {
      const response = await fetch(address, options)
      if (address.pathname.endsWith('/actions')) {
        mock.restore()
        await append(node, 3, 4)
      }
      return response
    })
    await history.forget(before)
    assert.deepEqual(await shown(node), [3, 4])
  })
}

it("a snapshot lacks an idle author's last action", async (t) => {
  const server = await secured(t, [])
  const [ann, bob] = [enter(t, server), enter(t, server)]
  await append(ann, 'a private note')
  const { lastApplied } = ann.status()
  await append(bob, 'deleted')
  // A check, its result, and an acknowledgement from each author.
  await eventually(() => ann.status().lastApplied >= lastApplied + 2 + 4)
  const snapshots = new Set([0])
  while (snapshots.size < 4) {
    await append(bob, 'x'.repeat(50_000))
    snapshots.add(Number((await server.command('room', 'list')).split('\t')[1]))
  }
  await server.command('room', 'export', 'doc-1', 'doc.room')
  assert.doesNotMatch(await readFile(path.join(server.cwd, 'doc.room'), 'latin1'), /private note/)
})
