// Rooms whose app changes: what is stored at rest, and what follows a stop without that.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { cpSync, readdirSync, statSync } from 'node:fs'
import { describe, it } from 'node:test'
import { createStore } from 'zustand/vanilla'
import { appOf } from '../app-life.mjs'
import { needs } from '../needs.mjs'
import { imported as conflux, snippets, until } from '../node/support.mjs'
import * as words from '../released/app.mjs'
import { entry } from './app-server.mjs'
import { call, judgeToken, secured } from './backend.mjs'
import { deploy, openPage, processSockets } from './builds.mjs'
import { postgres } from './servers.mjs'
import { idle } from './service.mjs'
import { eventually, folderWith, relay } from './support.mjs'

const { openHistory } = await entry('history.js')
const { shared } = await entry('zustand.js')

const api = (server, route, more) =>
  call(server, route, { token: server.hasKey && judgeToken(), ...more })
const stored = async (server, room) =>
  (await api(server, 'GET /api/rooms/{room}', { room, query: { latest: true, save: false } })).body
const atRest = (server) => eventually(async () => (await stored(server)).actions.length === 0)
const codes = ({ reports }) => reports.map(({ code }) => code)
const snapshotIndex = async (server) => (await server.command('room', 'list')).split('\t')[1]

/** Leaves a room with an action and its hash after the last state, as older releases do too. */
const crash = async (t, server, build, room) => {
  const judge = openPage(t, server, build, { room, role: 'judge' })
  await judge.perform('send', [])
  judge.dieAtNextState()
  await judge.add(1)
  // Unlike `close()`, this waits for the hash however slow the machine is.
  await until([judge], () => !judge.status().connected)
  await judge.close()
}

describe('a room at rest', { timeout: 120_000, concurrency: 2 }, () => {
  for (const [when, rest] of Object.entries({
    'it goes quiet': ({ server }) => atRest(server),
    'the server leaves it': ({ page, service }) => page.close().then(() => idle(service)),
    'the server shuts down': ({ service }) => service.close(),
  })) {
    it(`gives migrate its whole state once, after ${when}`, async (t) => {
      const server = await secured(t)
      const [service, page] = [await deploy(t, server, {}, { idleTimeout: 0 }), openPage(t, server)]
      await page.add(1)
      await rest({ server, service, page })
      await service.stop('kill')
      const build = { version: 2, price: 2 }
      const migrate = t.mock.fn(appOf(build).migrate)
      const next = await deploy(t, server, build, { migrate })
      await openPage(t, server, build).add(2)
      const calls = migrate.mock.calls.map((it) => it.arguments)
      assert.deepEqual([calls, codes(next)], [[[page.getState(), 1]], []])
    })
  }

  it('gets no new snapshot from a visit without an edit', async (t) => {
    const [server, storage] = [await relay(t), { name: 'file', path: folderWith() }]
    const snapshots = []
    for (const action of [{ id: 1 }, null, null]) {
      const page = openPage(t, server, {}, { storage })
      await page.perform('send', [action])
      await page.close()
      snapshots.push(await snapshotIndex(server))
    }
    assert.ok(snapshots[0] > 0)
    assert.equal(new Set(snapshots).size, 1)
  })

  it('does not store the result of a large perform twice', async (t) => {
    for (const count of [1, 2, 3]) {
      for (const closes of [true, false]) {
        const server = await relay(t)
        const page = openPage(t, server)
        for (let i = 0; i < count; i++) await page.add(randomBytes(150_000).toString('hex'))
        await (closes ? page.close() : atRest(server))
        const folder = folderWith()
        const newcomer = openPage(t, server, {}, { storage: { name: 'file', path: folder } })
        await newcomer.ready
        await newcomer.close()
        const sizes = readdirSync(folder).map((name) => statSync(`${folder}/${name}`).size)
        assert.equal(Math.round(Math.max(...sizes) / 300_000), count, `closes: ${closes}`)
      }
    }
  })

  it('keeps its log for listeners that return, and no state for each pause', async (t) => {
    const server = await relay(t, ['--history', '1'])
    let after
    for (const id of [1, 2, 3, 4]) {
      const page = openPage(t, server)
      await page.add(id)
      await page.close()
      after ??= (await stored(server)).at
    }
    const { body } = await api(server, 'GET /api/rooms/{room}/actions', { query: { after } })
    let text = ''
    for await (const chunk of body.body) if ((text += Buffer.from(chunk)).includes('"id":4')) break
    assert.deepEqual(text.match(/event: state|"id":\d/g), ['"id":2', '"id":3', '"id":4'])
    assert.equal((await api(server, 'GET /api/rooms/{room}/history')).body.states.length, 1)
  })

  it('is closed although its relay does not answer', async (t) => {
    const server = await relay(t)
    const page = openPage(t, server)
    await page.add(1)
    server.child.kill('SIGSTOP')
    await page.close()
    assert.equal(page.status().phase, 'closed')
  })

  it("is not needed while the old version's judge is there", async (t) => {
    const server = await relay(t)
    const old = openPage(t, server)
    // So large that it is not stored for half a minute.
    await old.add('x'.repeat(900_000))
    await atRest(server)
    await old.add(2)
    const next = openPage(t, server, { version: 2, price: 2 })
    await next.add(3)
    assert.deepEqual([next.prices(), next.events], [[1, 1, 2], []])
  })
})

describe('a replay with a changed reducer', { timeout: 120_000, concurrency: 2 }, () => {
  const recover = async (t, server, build) => {
    const [service, page] = [await deploy(t, server, build), openPage(t, server, build)]
    await page.add(2)
    await page.close()
    await service.close()
    return { service, page, copy: /--copy (\d+)/.exec(service.reports[0]?.message)?.[1] }
  }

  for (const build of [{ price: 2 }, { price: 2, version: 2 }]) {
    it(`is reported once, with a copy that restores the room: ${JSON.stringify(build)}`, async (t) => {
      const server = await secured(t)
      await crash(t, server)
      const { service, page, copy } = await recover(t, server, build)
      assert.deepEqual(
        [codes(service), service.reports[0].room, page.prices()],
        [['REPLAYED'], 'doc-1', [2, 2]],
      )
      assert.deepEqual(codes((await recover(t, server, build)).service), [])

      await server.command('room', 'export', 'doc-1', 'old.room', '--copy', copy)
      await server.command('room', 'import', 'old.room', '--replace')
      const restored = await recover(t, server, {})
      assert.deepEqual([restored.page.prices(), codes(restored.service)], [[1, 1], []])
    })
  }

  it('is found before the server opens a state that is slow to load', async (t) => {
    const server = await secured(t)
    await recover(t, server, {})
    await crash(t, server)
    const deserialize = (state) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)
      return state
    }
    const service = await deploy(t, server, { price: 2 }, { serialize: (it) => it, deserialize })
    await openPage(t, server, { price: 2 }).add(2)
    assert.deepEqual(codes(service), ['REPLAYED'])
  })

  const forget = (server) =>
    server.command('room', 'forget', 'doc-1', '--before', new Date().toISOString())
  for (const [how, args, remove] of [
    ['deleting', [], (server) => api(server, 'DELETE /api/rooms/{room}')],
    ['forgetting', [], forget],
    ['forgetting its history', ['--history', '1'], forget],
  ]) {
    it(`leaves no copy after ${how}`, async (t) => {
      const server = await secured(t, args)
      await crash(t, server)
      const { copy } = await recover(t, server, { price: 2 })
      await remove(server)
      const exported = server.command('room', 'export', 'doc-1', 'old.room', '--copy', copy)
      await assert.rejects(exported, /its copies are \[\]/)
    })
  }

  it('changes nothing on a relay in memory, which keeps no copy, and says so', async (t) => {
    const server = await secured(t, ['--memory'])
    await crash(t, server)
    const [service, page] = [await deploy(t, server, { price: 2 }), openPage(t, server)]
    const added = page.add(2)
    await eventually(() => page.events.includes('NO_JUDGE'))
    assert.match(`${codes(service)} ${service.reports[0].message}`, /^DIVERGED.*`version`/)
    assert.ok((await server.metric('judge_failures_total')) > 0)
    await service.close()
    await deploy(t, server)
    await added
    assert.deepEqual(page.prices(), [1, 1])
  })

  it('keeps its copy in PostgreSQL too', { skip: needs('postgres', 'openssl') }, async (t) => {
    const database = ['--database', (await (await postgres(t)).database()).url]
    const server = await secured(t, database)
    const room = (...args) => server.command('room', ...args, ...database)
    await crash(t, server)
    const { copy } = await recover(t, server, { price: 2 })
    assert.deepEqual((await recover(t, server, { price: 3 })).page.prices(), [2, 2, 3])
    await room('export', 'doc-1', 'old.room', '--copy', copy)
    await room('import', 'old.room', '--replace')
    assert.deepEqual((await recover(t, server, {})).page.prices(), [1, 1])
    await room('delete', 'doc-1')
    await assert.rejects(room('export', 'doc-1', 'gone.room', '--copy', copy), /copies are \[\]/)
  })

  it('changes nothing if the migration fails', async (t) => {
    const server = await secured(t)
    await crash(t, server)
    const { at: _, ...before } = await stored(server)
    const service = await deploy(t, server, { version: 2 }, { migrate: () => assert.fail() })
    const page = openPage(t, server)
    await eventually(() => page.events.includes('MIGRATION_FAILED'))
    await service.close()
    const { at: __, ...after } = await stored(server)
    assert.deepEqual([after, codes(service)[0]], [before, 'MIGRATION_FAILED'])
  })

  it("applies a store's changes before its migrate, and reports nothing", async (t) => {
    const [{ url }, errors] = [await relay(t), []]
    const open = async (options) => {
      const sockets = processSockets()
      const channel = { name: 'websocket', url, room: 'r', WebSocket: sockets.Socket }
      const store = createStore(
        shared(() => ({ cards: [] }), { conflux, channel, sync: ['cards'], ...options }),
      )
      const { node } = store.conflux
      t.after(() => node.close())
      node.on('error', ({ code }) => errors.push(code))
      await node.ready
      return { store, node, sockets }
    }
    const old = await open()
    old.store.setState({ cards: ['a'] })
    await old.node.settled()
    await old.sockets.stop('kill', () => old.node.close())
    const migrate = ({ cards }) => ({ cards: cards.map((text) => ({ text })) })
    const { store } = await open({ version: 2, migrate })
    assert.deepEqual([store.getState().cards, errors], [[{ text: 'a' }], []])
  })

  it('is not needed after saveRooms, which skips what it cannot confirm', async (t) => {
    const server = await secured(t)
    await crash(t, server, { version: 2 }, 'doc-1')
    await crash(t, server, { version: 2, price: 2 }, 'doc-hash')
    await crash(t, server, { version: 1 }, 'doc-version')
    const others = () =>
      Promise.all(['doc-hash', 'doc-version'].map((room) => stored(server, room)))
    const [service, before] = [await deploy(t, server, { version: 2 }), await others()]
    const { saved, skipped } = await service.saveRooms()
    const reasons = Object.fromEntries(skipped.map(({ room, reason }) => [room, reason]))
    assert.deepEqual([saved, await others(), codes(service)], [['doc-1'], before, []])
    assert.match(reasons['doc-hash'], /another state/)
    assert.match(reasons['doc-version'], /version 1/)
    assert.deepEqual((await service.saveRooms()).saved, [])
    await service.close()
    assert.deepEqual((await recover(t, server, { version: 2, price: 3 })).page.prices(), [1, 3])
  })

  /** A relay with the rooms that 4dcc88e has stored. Both end with actions. */
  const withOldRooms = (t) => {
    const data = folderWith()
    cpSync(`${import.meta.dirname}/../released/4dcc88e/relay-data/data`, data, { recursive: true })
    return secured(t, ['--data', data])
  }
  const oldApp = { methods: words.methods, reduce: words.reduce, migrate: (state) => state }

  /** Deploys a version that writes new words in capitals. Returns the rooms' last two words. */
  const addCapitals = async (t, server) => {
    const reduce = (state, action) =>
      words.reduce(state, action && { ...action, word: action.word.toUpperCase() })
    const app = { ...oldApp, version: 2, reduce }
    const [service, ends] = [await deploy(t, server, {}, { ...app, rooms: '*' }), []]
    for (const room of ['board', 'small']) {
      const page = openPage(t, server, {}, { ...app, room })
      await page.perform('add', ['new'])
      ends.push(page.getState().words.slice(-2).join())
    }
    return [ends, codes(service)]
  }

  it('changes the rooms of 4dcc88e, whose last states were not saved', async (t) => {
    assert.deepEqual(await addCapitals(t, await withOldRooms(t)), [
      ['FROM-A-PAGE,NEW', 'ONE,NEW'],
      ['REPLAYED', 'REPLAYED'],
    ])
  })

  it('is not needed for those rooms after the step in the changelog', async (t) => {
    const server = await withOldRooms(t)
    const [service, lines] = [await deploy(t, server, {}, { ...oldApp, rooms: '*' }), []]
    const { code } = (await snippets('CHANGELOG.md')).find((it) => it.code.includes('saveRooms'))
    const step = new Function('server', 'console', `return (async () => {${code}})()`)
    await step(service, { log: (line) => lines.push(line) })
    await service.close()
    assert.deepEqual(
      [lines, await addCapitals(t, server)],
      [['Saved 2 rooms'], [['from-a-page,NEW', 'one,NEW'], []]],
    )
  })

  it(
    'is avoided without postponing the expiry of a room',
    { skip: needs('postgres', 'openssl') },
    async (t) => {
      const database = await (await postgres(t)).database()
      const first = await secured(t, ['--database', database.url])
      await crash(t, first)
      await first.stop('SIGTERM')
      await database.sql('UPDATE conflux_rooms SET used = used - 10 * 86400')
      const used = () => database.sql('SELECT used FROM conflux_rooms')
      const before = await used()
      const server = await secured(t, ['--database', database.url])
      const service = await deploy(t, server)
      assert.deepEqual([(await service.saveRooms()).saved, await used()], [['doc-1'], before])
      await openPage(t, server).ready
      assert.notEqual(await used(), before)
    },
  )
})

describe('an open page', { timeout: 120_000, concurrency: 2 }, () => {
  it('with another reducer is told to reload once, and loses no perform', async (t) => {
    const server = await secured(t)
    await deploy(t, server, { price: 2 })
    const pages = [openPage(t, server), openPage(t, server, {}, { role: 'read' })]
    await Promise.all(pages.map((page) => page.ready))
    for (const prices of ['2', '2,2', '2,2,2']) {
      await pages[0].add(prices)
      await until(pages, () => pages.every((page) => `${page.prices()}` === prices))
    }
    for (const page of pages) assert.deepEqual(page.events, ['DIVERGED', 1])
  })

  it('is told to reload although it judges, if the other one is newer', async (t) => {
    const server = await relay(t)
    const old = openPage(t, server)
    await old.add(1)
    await atRest(server)
    const next = openPage(t, server, { price: 2 })
    await next.add(2)
    await eventually(() => old.events.length > 0)
    assert.deepEqual([old.events, next.events], [[1], ['DIVERGED']])
  })

  it('whose reducer is not deterministic is stopped instead', async (t) => {
    const server = await secured(t)
    const reduce = (state = 0, action) => (action ? Math.random() : state)
    await deploy(t, server, {}, { reduce })
    const page = openPage(t, server, {}, { reduce })
    for (const count of [1, 3]) {
      await page.add(count)
      await eventually(() => page.events.length >= count)
    }
    await assert.rejects(page.add(4), { code: 'DIVERGED' })
    assert.deepEqual(page.events, ['DIVERGED', 'DIVERGED', 'DIVERGED'])
  })

  it('whose reducer has repeated a result by chance is still stopped', async (t) => {
    const server = await secured(t)
    await deploy(t, server, {}, { reduce: (state = 0, action) => (action ? action.id : state) })
    const reduce = (state = 0, action) => (action?.id === 1 ? -1 : action ? Math.random() : state)
    const page = openPage(t, server, {}, { reduce })
    await page.add(1)
    await until([page], () => page.getState() === 1)
    await page.add(2)
    await eventually(() => page.events.length === 4)
    await assert.rejects(page.add(3), { code: 'DIVERGED' })
  })

  it('does not give its state to a new guest after a reset', async (t) => {
    const server = await relay(t)
    await openPage(t, server).add(1)
    await server.command('room', 'delete', 'doc-1')
    const reduce = t.mock.fn(appOf().reduce)
    const guest = openPage(t, server, {}, { reduce })
    await guest.ready
    const actions = reduce.mock.calls.flatMap((it) => it.arguments[1] ?? [])
    assert.deepEqual([guest.prices(), actions], [[], []])
  })
})

it('a history marks the moments that a changed reducer cannot reproduce', async (t) => {
  const [server, judge] = [await secured(t, ['--history', '1']), { role: 'judge' }]
  // The history has a state after the first visit, and none after the second.
  for (const price of [1, 2]) {
    const page = openPage(t, server, { price }, judge)
    let index
    page.on('commit', (commit) => (index = commit.index))
    for (const id of [1, 2, 3]) await page.add(id)
    const request = {
      token: judgeToken({ history: true }),
      query: { index },
      body: page.getState(),
    }
    await atRest(server)
    if (price === 1) await call(server, 'PUT /api/rooms/{room}/history/state', request)
    await page.close()
  }
  for (const [build, expected] of [
    [{ isReordered: true }, [false, true]],
    [{ price: 2, isReordered: true }, [true, false]],
  ]) {
    const history = await openHistory(openPage(t, server, build, judge))
    const [entries, marks] = [await history.entries(), []]
    for (const nth of [1, 4]) {
      await history.goTo(entries[nth].index)
      assert.equal(history.getState().items.length, nth + 1)
      marks.push(history.moment.isInexact)
    }
    assert.deepEqual(marks, expected)
  }
})
