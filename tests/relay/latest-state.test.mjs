// `GET /api/rooms/NAME?latest=true`: a judge that is present saves the room on request.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { commitsIn } from './app-server.mjs'
import { call, judgeToken, secured, sign } from './backend.mjs'
import { deploy, ignoreSlowCode, openPage } from './builds.mjs'
import { postgres, redis } from './servers.mjs'
import { eventually, folderWith, numbers } from './support.mjs'

/** How long the relay waits for a judge to save, in ms. */
const SAVE_TIMEOUT = 3_000

ignoreSlowCode()

const shared = { initial: { title: '' } }
const ofDocument = { shared, methods: undefined, reduce: undefined, migrate: undefined }

/** Opens the document, and returns a function that edits its title. */
const openEditor = async (t, { url }) => {
  const token = sign({ room: 'doc-1', role: 'write' })
  const channel = { name: 'websocket', url, token, WebSocket }
  const page = createShared({ ...shared, conflux, room: 'doc-1', channel })
  t.after(page.close)
  await page.ready()
  const edit = (title) => {
    page.set('title', title)
    return page.settled()
  }
  return Object.assign(edit, { page })
}

/** Returns the saved title, and how many actions follow it. */
const readLatest = async (relay, query) => {
  const token = sign({ room: 'doc-1', role: 'read' })
  const request = { token, query: { latest: true, ...query } }
  const { body } = await call(relay, 'GET /api/rooms/{room}', request)
  return [body.state.doc?.title, body.actions.length]
}

/** Leaves the room with one unsaved edit, and without guests. */
const editAndCrash = async (t, relay) => {
  const service = await deploy(t, relay, {}, ofDocument)
  const edit = await openEditor(t, relay)
  await edit('Lunch')
  await service.stop('kill')
  await edit.page.close()
}

const startCluster = async (t) => {
  const [database, bus] = await Promise.all([postgres(t).then((it) => it.database()), redis(t)])
  const args = ['--database', database.url, '--bus', bus.url]
  return { database, start: () => secured(t, args) }
}
const needsCluster = needs('postgres', 'openssl', 'redis')

describe('the latest state', { timeout: 120_000 }, () => {
  it('has every edit of a quiet document', async (t) => {
    const relay = await secured(t)
    await deploy(t, relay, {}, ofDocument)
    const edit = await openEditor(t, relay)
    for (const title of ['Lunch', 'Dinner']) {
      await edit(title)
      assert.deepEqual(await readLatest(relay), [title, 0])
    }
  })

  it('has every action if a page judges', async (t) => {
    const relay = await secured(t)
    const page = openPage(t, relay, {}, { role: 'judge' })
    await page.add(1)
    const request = { token: judgeToken(), query: { latest: true } }
    const { body } = await call(relay, 'GET /api/rooms/{room}', request)
    assert.deepEqual([body.state, body.actions, page.events], [page.getState(), [], []])
  })

  it('costs one save for any number of requests, and none with `save=false`', async (t) => {
    const data = folderWith()
    const relay = await secured(t, ['--data', data])
    await deploy(t, relay, {}, ofDocument)
    const edit = await openEditor(t, relay)
    await edit('Lunch')
    const before = commitsIn(data)
    assert.deepEqual(await readLatest(relay, { save: false }), [undefined, 1])
    for (let round = 0; round < 3; round++) {
      const answers = await Promise.all(numbers(1, 20).map(() => readLatest(relay)))
      assert.deepEqual(answers, Array(20).fill(['Lunch', 0]))
    }
    assert.equal(commitsIn(data) - before, 2)
  })

  it('is the stored one if the judge does not answer', async (t) => {
    const relay = await secured(t)
    let isDeaf = false
    class Socket extends WebSocket {
      emit(event, ...args) {
        return isDeaf && event === 'message' ? false : super.emit(event, ...args)
      }
    }
    await deploy(t, relay, {}, { ...ofDocument, WebSocket: Socket })
    const edit = await openEditor(t, relay)
    await edit('Lunch')
    isDeaf = true
    const answers = await Promise.all(numbers(1, 5).map(() => readLatest(relay)))
    isDeaf = false
    assert.deepEqual(answers, Array(5).fill([undefined, 1]))
  })

  it('opens no room, although a service could judge it', async (t) => {
    const first = await secured(t)
    await editAndCrash(t, first)
    await first.stop('SIGTERM')
    const relay = await secured(t, [], { cwd: first.cwd })
    const service = await deploy(t, relay, {}, ofDocument)
    const before = await relay.metric('rooms')
    assert.deepEqual(await readLatest(relay), [undefined, 1])
    assert.deepEqual([await relay.metric('rooms'), service.rooms], [before, []])
  })

  it('does not wait in a room that has lost its judge, or keep it open', async (t) => {
    const relay = await secured(t)
    await editAndCrash(t, relay)
    await eventually(async () => {
      const start = performance.now()
      assert.deepEqual(await readLatest(relay), [undefined, 1])
      assert.ok(performance.now() - start < SAVE_TIMEOUT)
      return (await relay.metric('rooms')) === 0
    })
  })

  it('is 503 with `start=false` in a room that has lost its judge, which gets no other', async (t) => {
    const relay = await secured(t)
    const token = sign({ room: 'doc-1', role: 'write' })
    const read = (query) => call(relay, 'GET /api/rooms/{room}/state', { token, query })
    const first = await deploy(t, relay, {}, ofDocument)
    const edit = await openEditor(t, relay)
    await edit('Lunch')
    assert.equal((await read({ start: false })).body.state.doc.title, 'Lunch')
    await first.stop('kill')
    // The editor keeps the room open, and the timeout's message does not name the parameter.
    await eventually(async () =>
      /start=false/.test((await read({ start: false })).body.error?.message),
    )
    await edit.page.close()
    await eventually(async () => (await relay.metric('guests')) === 0)
    // A room stays open for a minute after a user, and for a second after a request.
    await read({ start: false })
    await eventually(async () => (await relay.metric('rooms')) === 0)
    const second = await deploy(t, relay, {}, ofDocument)
    assert.deepEqual([(await read({ start: false })).status, second.rooms], [503, []])
    assert.equal((await read({ start: false, create: true })).status, 400)
  })

  it('is saved if another relay has the room', { skip: needsCluster }, async (t) => {
    const { start } = await startCluster(t)
    const owner = await start()
    await deploy(t, owner, {}, ofDocument)
    const edit = await openEditor(t, owner)
    const other = await start()
    await edit('Lunch')
    assert.deepEqual(await readLatest(other), ['Lunch', 0])
  })

  it('takes no lease on a room that no relay has', { skip: needsCluster }, async (t) => {
    const { database, start } = await startCluster(t)
    const first = await start()
    await editAndCrash(t, first)
    await first.stop('SIGTERM')
    const relay = await start()
    const leases = () => database.sql('SELECT * FROM conflux_keepers')
    const before = await leases()
    assert.deepEqual(await readLatest(relay), [undefined, 1])
    assert.deepEqual([await leases(), await relay.metric('rooms')], [before, 0])
  })
})
