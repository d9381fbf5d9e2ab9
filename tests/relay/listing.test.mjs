// Which rooms exist, on every kind of storage.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { call, judge, revoke, secured, sign } from './backend.mjs'
import { postgres } from './servers.mjs'

// In byte order, with the wildcards of SQL and of globs.
const DOCS = ['doc-', 'doc-%', 'doc-*', 'doc-1', 'doc-10', 'doc-B', 'doc-a/b &+', 'doc-é', 'doc-😀']
const ROOMS = ['Doc-1', 'doc', ...DOCS, 'doc.', 'game']

const storages = {
  memory: (t) => secured(t, ['--memory']),
  SQLite: (t) => secured(t),
  async PostgreSQL(t) {
    const db = await (await postgres(t)).database()
    const server = await secured(t, ['--database', db.url])
    // As in the tables of an older relay that this one may not migrate.
    await db.sql('ALTER TABLE conflux_rooms ALTER name TYPE TEXT COLLATE "en-x-icu"')
    return server
  },
}

for (const [storage, start] of Object.entries(storages)) {
  it(
    `rooms in ${storage}`,
    { skip: storage === 'PostgreSQL' && needs('postgres', 'openssl') },
    async (t) => {
      const server = await start(t)
      await Promise.all(
        ROOMS.toReversed().map(async (room) => (await judge(t, server, room)).close()),
      )
      const [all, docs] = ['', 'doc-'].map((roomPrefix) => sign({ role: 'read', roomPrefix }))
      const pages = async (token, query) => {
        const { rooms, next } = (await call(server, 'GET /api/rooms', { token, query })).body
        return [
          rooms.map(({ name }) => name),
          ...(next ? await pages(token, { ...query, after: next }) : []),
        ]
      }

      await t.test('exist even without actions, and reading creates none', async () => {
        const get = (suffix, room) =>
          call(server, `GET /api/rooms/{room}${suffix}`, { token: all, room })
        assert.deepEqual((await get('', 'typo')).body, { at: '0.0', actions: [] })
        assert.equal((await get('/info', 'typo')).code, 'ROOM_NOT_FOUND')
        assert.deepEqual(
          [(await get('', 'game')).body.actions, (await get('/info', 'game')).body.name],
          [[], 'game'],
        )
      })

      await t.test('are listed in pages, as far as the token covers them', async () => {
        assert.deepEqual(await pages(all), [ROOMS])
        assert.deepEqual(
          await pages(docs, { limit: 1 }),
          DOCS.map((name) => [name]),
        )
        assert.deepEqual(await pages(docs, { limit: 5, after: 'A' }), [
          DOCS.slice(0, 5),
          DOCS.slice(5),
        ])
        assert.deepEqual(await pages(docs, { after: 'doc.' }), [[]])
        assert.deepEqual(await pages(docs, { prefix: 'doc-1' }), [['doc-1', 'doc-10']])
        assert.deepEqual(await pages(docs, { prefix: 'doc-%' }), [['doc-%']])
        for (const room of ['doc-1', 'doc-*'])
          assert.deepEqual(await pages(sign({ room })), [[room]])
        assert.deepEqual(await pages(sign({ room: 'do' })), [[]])
        for (const query of [{ limit: 0 }, { limit: 1001 }, { limit: 'all' }, { page: 2 }]) {
          assert.equal(
            (await call(server, 'GET /api/rooms', { token: all, query })).code,
            'INVALID_ARGUMENT',
          )
        }
      })

      await t.test('are hidden from a user who was removed from them', async () => {
        await revoke(server, { sub: 'ada', roomPrefix: 'doc-' })
        assert.deepEqual(await pages(all, { limit: 3 }), [['Doc-1', 'doc', 'doc.'], ['game']])
      })
    },
  )
}
