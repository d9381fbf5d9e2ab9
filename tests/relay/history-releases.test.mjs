// A room's history after releases. The oracle is what a page showed after each change, migrated.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { createShared, entry } from '../node/documents.mjs'
import { edit, openStore, redux, settle } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { secured, sign } from './backend.mjs'
import { serve } from './service.mjs'
import { eventually, join, relay } from './support.mjs'

const { openHistory } = await entry('history')

const v1 = { initial: { notes: [] }, methods: { clear: () => ({ notes: [] }) } }
const v2 = {
  initial: { cards: [] },
  version: 2,
  migrate: ({ notes = [] }) => ({ cards: notes }),
}
/** Its `migrate` mutates its argument. */
const v3 = {
  initial: { cards: [] },
  version: 3,
  migrate(stored, from) {
    const { cards = [] } = from < 2 ? v2.migrate(stored) : stored
    for (const card of cards) card.text = `${card.text}!`
    return { cards }
  },
}

const token = sign({ room: 'doc-1', history: true })
const channelOf = ({ url }) => ({ name: 'websocket', url, room: 'doc-1', token, WebSocket })

/** A room with a history. `release` replaces its server, and opens a page. */
const openRoom = async (t) => {
  t.mock.method(console, 'warn', () => {})
  const server = await secured(t, ['--history', '7'])
  let service
  const deploy = async (options) => {
    await service?.close()
    service = await serve(t, server, { methods: undefined, reduce: undefined, ...options })
    await service.ready
  }
  const release = async (shared, onPage = shared) => {
    await deploy({ shared })
    const page = createShared({ ...onPage, conflux, room: 'doc-1', channel: channelOf(server) })
    t.after(page.close)
    await page.ready()
    return page
  }
  /** Releases a version, and opens the history of the server's document. */
  const openOnServer = async (shared) => {
    let document
    await release(shared)
    await deploy({ shared, onOpen: (room) => void (document = room.document) })
    await eventually(() => document)
    return openHistory(document)
  }
  return { server, deploy, release, openOnServer }
}

const card = (id, text = id) => ({ id, text })
const add = async (page, key, ids) => {
  for (const id of ids) {
    page.set(key, (items) => [...items, card(id)])
    await page.settled()
  }
}
const indexesOf = async (history) =>
  (await history.entries({ limit: Infinity })).map(({ index }) => index)

/** What `read` returns at each entry, or the code of its error. A second pass goes backwards. */
const shown = async (history, read) => {
  const visit = (index) =>
    history.goTo(index).then(
      () => read(history.getState(), history.moment),
      ({ code }) => code,
    )
  const [indexes, forwards, backwards] = [await indexesOf(history), [], []]
  for (const index of indexes) forwards.push(await visit(index))
  for (const index of indexes.toReversed()) backwards.unshift(await visit(index))
  assert.deepEqual(backwards, forwards)
  return forwards
}
const texts = ({ cards }) => cards.map(({ text }) => text).join(' ')

describe("a document's history after a release", () => {
  it('shows every moment of an app without `migrate`', async (t) => {
    const { release } = await openRoom(t)
    const initial = { cards: [] }
    await add(await release({ initial }), 'cards', 'ab')
    await add(await release({ initial, version: 2 }), 'cards', 'c')
    const history = await openHistory(await release({ initial, version: 3 }))
    assert.deepEqual(await shown(history, texts), ['a', 'a b', 'a b c'])
  })

  it('shows the edits and methods of two earlier versions through `migrate`', async (t) => {
    const { release } = await openRoom(t)
    const first = await release(v1)
    await add(first, 'notes', 'ab')
    await first.perform('clear')
    await add(first, 'notes', 'c')
    const entries = await (await openHistory(first)).entries()
    await add(await release(v2), 'cards', 'd')
    const third = await release(v3)
    await add(third, 'cards', 'e')

    const history = await openHistory(third)
    assert.deepEqual(await shown(history, texts), ['a!', 'a! b!', '', 'c!', 'c! d!', 'c! d! e'])
    assert.deepEqual((await history.entries()).slice(0, 4), entries)
    assert.deepEqual(
      await shown(history, (_, moment) => moment),
      (await history.entries()).map(({ index, time }, i) => ({
        index,
        time,
        isMigrated: i < 5,
        isInexact: false,
        isSubstitute: false,
      })),
    )
  })

  it('restores an old moment in the new shape, from a page and from an export', async (t) => {
    const { server, release } = await openRoom(t)
    const first = await release(v1)
    await add(first, 'notes', 'a')
    const time = new Date(Date.now() + 1)
    await eventually(() => Date.now() > time)
    await add(first, 'notes', 'bc')
    await first.close()
    const page = await release(v2)
    const history = await openHistory(page)
    await history.goTo((await indexesOf(history))[1])
    page.set(history.getState())
    await page.settled()
    assert.deepEqual(page.get(), { cards: [card('a'), card('b')] })

    const file = path.join(server.cwd, 'old.room')
    await server.command('room', 'export', '--at', time.toISOString(), 'doc-1', file)
    await server.command('room', 'import', '--replace', file)
    await eventually(() => texts(page.get()) === 'a')
    assert.deepEqual(page.get(), { cards: [card('a')] })
    await history.goTo(time)
    assert.deepEqual(history.getState(), page.get())
  })

  it('replays with the `merge` rules of each version', async (t) => {
    const { release } = await openRoom(t)
    const initial = { title: '', people: [], seen: null }
    const first = await release({ initial, merge: { title: { kind: 'text' }, people: 'name' } })
    const truth = []
    const step = async (page, change) => {
      change()
      await page.settled()
      truth.push(page.get())
    }
    const [ann, bob] = [
      { name: 'Ann', mail: 'a' },
      { name: 'Bob', mail: 'b' },
    ]
    await step(first, () => first.set('people', [ann, bob]))
    await step(first, () => first.set('people', [bob, { ...ann, mail: 'c' }]))
    await step(first, () => first.set('title', 'Plan'))
    await step(first, () => first.set('title', 'A plan'))
    await step(first, () => first.set('seen', '2025-01-31T12:00:00.000Z'))
    const merge = { people: 'mail', seen: { kind: 'date' } }
    const history = await openHistory(await release({ initial, merge, version: 2 }))
    assert.deepEqual(
      await shown(history, (state) => state),
      truth.map((state) => ({ ...state, seen: state.seen && new Date(state.seen) })),
    )
  })

  it('rejects the moments for which `migrate` throws, and stays where it was', async (t) => {
    const { openOnServer, release } = await openRoom(t)
    await add(await release(v1), 'notes', 'abc')
    const migrate = (stored) => {
      if (stored.notes?.length === 2) throw new Error('two notes')
      return v2.migrate(stored)
    }
    const history = await openOnServer({ ...v2, migrate })
    assert.deepEqual(await shown(history, texts), ['a', 'MIGRATION_FAILED', 'a b c'])
    const [first, second] = await indexesOf(history)
    await assert.rejects(history.goTo(second), /from version 1: two notes/)
    assert.deepEqual([history.moment.index, texts(history.getState())], [first, 'a'])

    await history.forget(second)
    assert.equal(texts(history.getState()), 'a b c')
    assert.deepEqual(await shown(history, texts), ['MIGRATION_FAILED', 'a b c'])
  })

  it('rejects the moments that need a `migrate` which only the server has', async (t) => {
    const { release } = await openRoom(t)
    await add(await release(v1), 'notes', 'a')
    await add(await release(v2), 'cards', 'b')
    const onPage = { initial: v2.initial, version: 3 }
    const migrate = (stored, from) => (from < 2 ? v2.migrate(stored) : stored)
    const history = await openHistory(await release({ ...onPage, migrate }, onPage))
    assert.deepEqual(await shown(history, texts), ['MIGRATION_FAILED', 'a b'])
  })

  it('rejects the moments of a newer version, and shows the others', async (t) => {
    const { release } = await openRoom(t)
    const initial = { cards: [] }
    await add(await release({ initial }), 'cards', 'a')
    const second = await release({ initial, version: 2 })
    await add(second, 'cards', 'b')
    const history = await openHistory(second)
    await add(
      await release({ ...v3, migrate: ({ cards }) => ({ cards: cards.slice(1) }) }),
      'cards',
      'c',
    )
    assert.deepEqual(await shown(history, texts), ['a', 'a b', 'OUTDATED'])
  })

  it('can be read and cut on the server, and keeps the later moments of the old version', async (t) => {
    const { openOnServer, release } = await openRoom(t)
    await add(await release(v1), 'notes', 'abc')
    const history = await openOnServer(v3)
    assert.deepEqual(await shown(history, texts), ['a!', 'a! b!', 'a! b! c!'])
    await history.forget((await indexesOf(history))[1])
    assert.deepEqual(await shown(await openHistory(await release(v3)), texts), [
      'a! b!',
      'a! b! c!',
    ])
  })

  it('migrates once for each moment that it shows, and does not replay from the start', async (t) => {
    const { release } = await openRoom(t)
    const count = 300
    await add(
      await release(v1),
      'notes',
      Array.from({ length: count }, (_, i) => `${i}`),
    )
    const migrate = t.mock.fn(v2.migrate)
    const page = await release(v2, { ...v2, migrate })
    const history = await openHistory(page)
    const indexes = await indexesOf(history)
    const replay = t.mock.method(page.node[Symbol.for('conflux.context')].machine, 'replay')
    const costOf = async (...moments) => {
      for (const { mock } of [migrate, replay]) mock.resetCalls()
      for (const index of moments) await history.goTo(index)
      return [migrate.mock.callCount(), replay.mock.callCount()]
    }
    assert.equal((await costOf(indexes.at(-1)))[0], 1)
    assert.equal(history.getState().cards.length, count)
    const [, backwards] = await costOf(indexes.at(-2))
    assert.ok(backwards < count / 2, `${backwards} changes`)
    await history.goTo(indexes[0])
    const [migrations, replayed] = await costOf(...indexes.slice(1))
    assert.equal(migrations, count - 1)
    assert.ok(replayed < count, `${replayed} changes`)
  })
})

for (const library of ['redux', 'zustand'])
  it(`a ${library} store with \`sync\` keeps its history`, async (t) => {
    const { server, deploy } = await openRoom(t)
    const release = async (initial, given) => {
      const options = { sync: Object.keys(initial), ...given }
      await deploy(redux.sharedOptions(options))
      const store = openStore(t, library, initial, { ...options, channel: channelOf(server) })
      await store.node.ready
      return store
    }
    const first = await release({ notes: [] })
    for (const id of 'ab') {
      edit(first, ({ notes }) => notes.push(card(id)))
      await settle(first)
    }
    const history = await openHistory(
      (await release(v3.initial, { version: 3, migrate: v3.migrate })).node,
    )
    assert.deepEqual((await shown(history, (state) => state)).slice(-2), [
      { cards: [card('a', 'a!')] },
      { cards: [card('a', 'a!'), card('b', 'b!')] },
    ])
  })

it("an older reducer's actions give way to the last saved state, which is marked", async (t) => {
  const server = await relay(t, ['--history', '7'])
  const first = join(t, server)
  for (const value of 'ab') await first.perform('append', [value])
  await first.close()
  const second = join(t, server, {}, { version: 2, migrate: (state) => ['old', ...state] })
  await second.perform('append', ['c'])
  const history = await openHistory(second)
  const read = (state, { isMigrated, isSubstitute }) => [state.join(), isMigrated, isSubstitute]
  assert.deepEqual(await shown(history, read), [
    ['old', true, true],
    ['old', true, true],
    ['old,a,b,c', false, false],
  ])
  await history.goTo((await history.range()).first.index)
  assert.deepEqual(read(history.getState(), history.moment), ['old', true, false])
})
