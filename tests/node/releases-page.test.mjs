// The examples of docs/migrations.md and reducer-features.md. upgrades.test.mjs runs the one with
// `migrateAction`.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { it } from 'node:test'
import WebSocket from 'ws'
import { listening } from '../relay/app-server.mjs'
import { folderWith } from '../relay/support.mjs'
import { example, openBoard, optionsIn, when } from './deploy-pages.mjs'
import { imported as conflux } from './support.mjs'

const [second, rollback, renaming] = await Promise.all(
  [
    example('migrations', '# Releasing a new version'),
    example('migrations', 'Rolling back'),
    example('migrations', 'Renaming a method'),
  ].map(async (code) => optionsIn(await code)),
)
const first = { initial: { title: '', notes: [] } }

/** A room in which a page of version 1 has written a note. */
const setUp = async (t) => {
  const room = randomUUID()
  // Each page has its own user, because calls for the same user share one connection.
  const open = (release) =>
    openBoard(t, { ...release, room, channel: { name: 'memory', claims: { sub: randomUUID() } } })
  const old = open(first)
  await old.ready()
  old.set({ title: 'Plan', notes: ['milk'] })
  await old.settled()
  return { open, old }
}

it('a new version renames a key, and a rollback keeps the edits of both', async (t) => {
  const { open, old } = await setUp(t)
  const bad = open(second)
  await bad.ready()
  assert.deepEqual(bad.get(), { title: 'Plan', cards: ['milk'] })
  await when(old, ({ outdated }) => outdated)
  assert.deepEqual(old.get(), { title: 'Plan', notes: ['milk'] })
  bad.set('cards', ['milk', 'eggs'])
  await bad.settled()

  await when(open(first), ({ outdated }) => outdated)
  const restored = open({ ...first, ...rollback })
  await restored.ready()
  assert.deepEqual(restored.get(), { title: 'Plan', notes: ['milk', 'eggs'] })
  await when(bad, ({ outdated }) => outdated)
})

it('the rollback keeps data that the bad version has never opened', async (t) => {
  const { open } = await setUp(t)
  const restored = open({ ...first, ...rollback })
  await restored.ready()
  assert.deepEqual(restored.get(), { title: 'Plan', notes: ['milk'] })
})

it('a `migrate` that throws leaves the data as it is', async (t) => {
  const { open, old } = await setUp(t)
  const node = await open({ ...second, migrate: () => assert.fail('a bug') }).loaded()
  const { code } = await new Promise((resolve) => node.on('error', resolve))
  assert.equal(code, 'MIGRATION_FAILED')
  await old.node.read()
  assert.deepEqual([old.get().notes, old.status().outdated], [['milk'], false])
})

it('a server takes `version` and `migrate` from `shared`', async (t) => {
  const data = folderWith()
  const deploy = async (release) => {
    const options = { data, shared: release, methods: {}, reduce: undefined }
    const server = await listening(t, options)
    const channel = { url: `${server.site}/conflux`, headers: { cookie: 'ann' }, WebSocket }
    const board = openBoard(t, { ...release, room: 'r', channel })
    await board.ready()
    return { board, server }
  }
  const old = await deploy(first)
  old.board.set('notes', ['milk'])
  await old.board.settled()
  await old.board.close()
  await old.server.close()
  assert.deepEqual((await deploy(second)).board.get(), { title: '', cards: ['milk'] })
})

// browser/document-work.test.mjs shows that a document calls this function for its unsent work.
it('`migratePerform` renames one method, and leaves edits alone', () => {
  assert.deepEqual(renaming.migratePerform('add', ['milk'], 2), ['create', ['milk']])
  assert.deepEqual(renaming.migratePerform('dispatch', [{}], 2), ['dispatch', [{}]])
})

it('a reducer gets its new shape, and an outdated page asks for a reload', async (t) => {
  const channel = { name: 'memory', room: randomUUID() }
  const join = ({ cluster: _, ...options }) => {
    const node = conflux({ ...options, channel })
    t.after(() => node.close())
    return node
  }
  const code = (await example('reducer-features', 'Releasing a new version')).replace(
    /^import .*|^export /gm,
    '',
  )
  const release = (conflux, prepend) =>
    new Function('conflux', 'document', `${code}return node`)(conflux, { body: { prepend } })

  const reduce = (state = [], action) => (action ? [...state, action.text] : state)
  const old = join({ methods: { add: (text) => ({ type: 'ADD', text }) }, reduce })
  await old.perform('add', ['milk'])
  let show
  const shown = new Promise((resolve) => (show = resolve))
  const node = release(join, show)
  await node.perform('add', ['eggs'])
  assert.deepEqual(node.getState(), { title: 'My board', texts: ['milk', 'eggs'] })
  release((options) => join({ ...options, version: 3 }))
  assert.match(await shown, /Please reload/)
})
