// A guest with a newer app version shows the room's state, migrated locally, until a judge upgrades
// the room.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { createShared, entry } from './documents.mjs'
import { imported as conflux, until } from './support.mjs'

const methods = { add: (text) => text }
const v1 = { methods, reduce: (state = [], text) => (text ? [...state, text] : state) }
const v2 = (by) => ({
  version: 2,
  methods,
  migrate: (texts) => ({ by, texts }),
  reduce: (state = { by: 'nobody', texts: [] }, text) => {
    if (text === 'unknown') throw new Error('no such action')
    return text ? { ...state, texts: [...state.texts, text] } : state
  },
})
const join = (t, role, options) => {
  const node = conflux({ channel: { name: 'memory', room: t.name, role }, ...options })
  t.after(() => node.close())
  return node
}
const oldRoom = async (t, ...texts) => {
  const judge = join(t, 'judge', v1)
  await Promise.all([judge.ready, ...texts.map((text) => judge.perform('add', [text]))])
  return judge
}
const event = (node, check) =>
  new Promise((resolve) => node.on('status', (status) => check(status) && resolve()))

it("a reader follows the old room, until the room's own migration replaces its state", async (t) => {
  const old = await oldRoom(t, 'a')
  const migrate = t.mock.fn(v2('reader').migrate)
  const reader = join(t, 'read', { ...v2(), migrate })
  assert.equal(reader.status().hasState, false)
  await event(reader, ({ hasState }) => hasState)
  assert.deepEqual(reader.getState(), { by: 'reader', texts: ['a'] })
  await Promise.all([
    new Promise((resolve) => reader.subscribe(resolve)),
    old.perform('add', ['b']),
  ])
  assert.deepEqual(
    [reader.getState().texts, migrate.mock.callCount(), old.status().phase],
    [['a', 'b'], 1, 'member'],
  )
  await join(t, 'judge', v2('judge')).perform('add', ['c'])
  await reader.read()
  assert.deepEqual(reader.getState(), { by: 'judge', texts: ['a', 'b', 'c'] })
})

it('optimistic performs run on the local state, and commit after the upgrade', async (t) => {
  await oldRoom(t, 'a')
  const writer = join(t, 'write', { ...v2('writer'), optimistic: true })
  await event(writer, ({ hasState }) => hasState)
  const pending = writer.perform('add', ['b'])
  assert.deepEqual(writer.getProvisionalState(), { by: 'writer', texts: ['a', 'b'] })
  join(t, 'judge', v2('judge'))
  await pending
  assert.deepEqual(writer.getState(), { by: 'judge', texts: ['a', 'b'] })
})

it('a reducer that handles old actions only on the old state gets that state', async (t) => {
  const old = await oldRoom(t)
  const reader = join(t, 'read', {
    ...v2('reader'),
    reduce: (state = { texts: [] }, text) => (Array.isArray(state) ? [...state, text] : state),
  })
  await event(reader, ({ hasState }) => hasState)
  for (const text of ['a', 'b'])
    await Promise.all([
      old.perform('add', [text]),
      until([reader], () => reader.getState().texts.includes(text)),
    ])
  assert.deepEqual(reader.getState(), { by: 'reader', texts: ['a', 'b'] })
})

it('the last state stays if an old action fails, and the status says why', async (t) => {
  const old = await oldRoom(t, 'a')
  const early = join(t, 'read', v2('reader'))
  await event(early, ({ hasState }) => hasState)
  await Promise.all([
    event(early, ({ migrationError }) => migrationError),
    old.perform('add', ['unknown']),
    old.perform('add', ['b']),
  ])
  const late = join(t, 'read', v2('reader'))
  await event(late, ({ migrationError }) => migrationError)
  for (const reader of [early, late]) {
    assert.match(reader.status().migrationError, /no such action/)
    assert.deepEqual([reader.getState().texts, reader.status().hasState], [['a'], true])
  }
  join(t, 'judge', {
    ...v2('judge'),
    reduce: (state = {}, text) => (text ? { ...state, texts: [...state.texts, text] } : state),
  })
  await early.read()
  assert.deepEqual(
    [early.getState().texts, early.status().migrationError],
    [['a', 'unknown', 'b'], null],
  )
})

it('a page without `migrate` has no state, and still works after the upgrade', async (t) => {
  await oldRoom(t, 'a')
  const writer = join(t, 'write', { ...v2(), migrate: undefined })
  await event(writer, ({ migrationError }) => migrationError)
  assert.equal(writer.status().hasState, false)
  join(t, 'judge', v2('judge'))
  await writer.perform('add', ['b'])
  assert.deepEqual([writer.getState().texts, writer.status().hasState], [['a', 'b'], true])
})

it('a document whose `migrate` fails has an error, until the room is migrated', async (t) => {
  const warn = t.mock.method(console, 'warn', () => {})
  const open = (role, options) => {
    const page = createShared({
      conflux,
      room: t.name,
      channel: { name: 'memory', role },
      ...options,
    })
    t.after(page.close)
    return page
  }
  const shows = (page, check) =>
    new Promise((resolve) => page.subscribe(() => check(page.status()) && resolve()))
  const old = open('judge', { initial: { title: '' } })
  await old.settled(old.set('title', 'a'))
  const migrate = () => assert.fail('no titles')
  const page = open('write', { initial: { name: '' }, version: 2, migrate })
  await shows(page, ({ error }) => error)
  assert.equal(page.status().error.code, 'MIGRATION_FAILED')
  assert.match(warn.mock.calls[0].arguments[0], /no titles/)

  open('judge', { initial: { name: '' }, version: 2, migrate: ({ title }) => ({ name: title }) })
  await shows(page, ({ hasState, error }) => hasState && !error)
  assert.equal(page.get().name, 'a')
})

it('a cluster node has a state once the cluster has formed', async (t) => {
  const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, ...v1 })
  t.after(() => node.close())
  assert.equal(node.status().hasState, false)
  await event(node, ({ hasState }) => hasState)
})

it('a new nested field without a new version logs a warning', async (t) => {
  const warn = t.mock.method(console, 'warn', () => {})
  const open = (settings) =>
    join(t, 'write', { methods, reduce: (state = { settings }) => state }).ready
  await open({ theme: 'dark' })
  await open({ theme: 'light' })
  assert.equal(warn.mock.callCount(), 0)
  await open({ theme: 'dark', language: 'en' })
  assert.match(warn.mock.calls[0].arguments[0], /lacks a field/)
})

it('a collection that has grown logs no such warning', async (t) => {
  const warn = t.mock.method(console, 'warn', () => {})
  const { empty, set } = await entry('collection')
  const reduce = (state = { shapes: empty }, count) => ({
    shapes: Array.from({ length: count }).reduce((all, _, i) => set(all, i, i), state.shapes),
  })
  const first = join(t, 'write', { methods, reduce })
  await first.perform('add', [100])
  await join(t, 'read', { methods, reduce }).ready
  // This saves the state, which the next node loads.
  await first.close()
  const second = join(t, 'write', { methods, reduce })
  await second.ready
  assert.deepEqual([second.getState().shapes.size, warn.mock.callCount()], [100, 0])
})

it("a reader converts the old room's actions as they arrive", async (t) => {
  const old = await oldRoom(t, 'a')
  const reader = join(t, 'read', {
    ...v2('reader'),
    migrateAction: (text, from) => `${text}${from}`,
  })
  await event(reader, ({ hasState }) => hasState)
  await Promise.all([
    new Promise((resolve) => reader.subscribe(resolve)),
    old.perform('add', ['b']),
  ])
  assert.deepEqual(reader.getState().texts, ['a1', 'b1'])
})

it("never shows the initial state between the local state and the room's migration", async (t) => {
  const old = await oldRoom(t, 'a')
  const writer = join(t, 'write', v2('writer'))
  await event(writer, ({ hasState }) => hasState)
  writer.simulate({ paused: true })
  await old.perform('add', ['b'])
  await join(t, 'judge', v2('judge')).ready
  const shown = new Set()
  writer.on('provisional', ({ by }) => shown.add(by))
  // The change uses up the turn, so loading the room's new state waits for the next one.
  writer.subscribe(() => {
    for (const end = performance.now() + 15; performance.now() < end;);
  })
  writer.simulate({ paused: false })
  await writer.ready
  assert.deepEqual([shown.has('nobody'), writer.getState().by], [false, 'judge'])
})
