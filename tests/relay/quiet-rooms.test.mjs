// What a server stores for a room with few edits, and what a crash before the save leaves.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { edit, openStore, redux, settle } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { commitsIn } from './app-server.mjs'
import { call, judgeToken, secured, sign } from './backend.mjs'
import { deploy, ignoreSlowCode, openPage } from './builds.mjs'
import { idle } from './service.mjs'
import { eventually, folderWith } from './support.mjs'

const PAUSE = 10_000

ignoreSlowCode()

const board = {
  initial: { cards: [], votes: 0 },
  methods: {
    nothing() {},
    vote() {
      return { votes: this.getProvisionalState().votes + 1 }
    },
  },
}
const ofDocument = { shared: board, methods: undefined, reduce: undefined, migrate: undefined }

const channelOf = ({ url }) => ({
  name: 'websocket',
  url,
  room: 'doc-1',
  token: sign({ room: 'doc-1', role: 'write' }),
  WebSocket,
})

const openBoard = async (t, relay, options) => {
  const channel = channelOf(relay)
  const page = createShared({ ...board, conflux, room: 'doc-1', channel, ...options })
  t.after(page.close)
  await page.ready()
  const add = (id) => {
    page.set('cards', (cards) => [...cards, { id }])
    return page.settled()
  }
  return Object.assign(page, { add })
}

const unsaved = async (relay) => {
  const request = { token: judgeToken(), query: { latest: true, save: false } }
  return (await call(relay, 'GET /api/rooms/{room}', request)).body.actions.length
}
const saved = (relay) => eventually(async () => (await unsaved(relay)) === 0)

/** The time from the start of an edit until the state is saved, in ms. */
const timeToSave = async (relay, work) => {
  const begin = performance.now()
  await work()
  await saved(relay)
  return performance.now() - begin
}

/** `commitsOf` counts the transactions of the relay's database during a step. */
const countingRelay = async (t) => {
  const data = folderWith()
  const commitsOf = async (step) => {
    const before = commitsIn(data)
    await step()
    return commitsIn(data) - before
  }
  return Object.assign(await secured(t, ['--data', data]), { commitsOf })
}

describe('a quiet room', { timeout: 120_000, concurrency: true }, () => {
  it('stores each edit of a document in one commit, and saves them all in two', async (t) => {
    const relay = await countingRelay(t)
    await deploy(t, relay, {}, ofDocument)
    const page = await openBoard(t, relay)
    await page.perform('vote')
    await saved(relay)
    const edits = [() => page.add('a'), () => page.perform('vote'), () => page.add('b')]
    const commits = []
    const time = await timeToSave(relay, async () => {
      for (const step of [...edits, () => saved(relay)]) commits.push(await relay.commitsOf(step))
    })
    assert.deepEqual(commits, [1, 1, 1, 2])
    assert.ok(time >= PAUSE - 1, `saved after ${time} ms`)
  })

  it('needs three commits for an action of a reducer, which is saved sooner', async (t) => {
    const relay = await countingRelay(t)
    await deploy(t, relay)
    const page = openPage(t, relay)
    await timeToSave(relay, () => page.add(1))
    for (const id of [2, 3]) {
      const step = async () => assert.ok((await timeToSave(relay, () => page.add(id))) < PAUSE)
      assert.equal(await relay.commitsOf(step), 3)
    }
  })

  it("opens a user's session in the commit of their first edit", async (t) => {
    const relay = await countingRelay(t)
    await deploy(t, relay, {}, ofDocument)
    await (await openBoard(t, relay)).add('a')
    const page = await openBoard(t, relay)
    assert.equal(await relay.commitsOf(() => page.add('b')), 1)
  })

  it('needs four commits for a visit with an edit, and none for a visit without', async (t) => {
    const relay = await countingRelay(t)
    const service = await deploy(t, relay, {}, { ...ofDocument, idleTimeout: 0 })
    const visit = async (use) => {
      const page = await openBoard(t, relay)
      await eventually(() => page.node.status().leaderId)
      await use(page)
      await page.close()
      await idle(service)
    }
    const visits = [(page) => page.add('a'), (page) => page.add('b'), () => {}]
    const commits = []
    for (const use of visits) commits.push(await relay.commitsOf(() => visit(use)))
    assert.deepEqual(commits.slice(1), [4, 0])
  })

  it("leaves an idle user's deleted card out of the next snapshot", async (t) => {
    const relay = await secured(t)
    const service = await deploy(t, relay, {}, ofDocument)
    const [ann, bob] = [await openBoard(t, relay), await openBoard(t, relay)]
    ann.set('cards', [{ id: 'a', text: 'a private note' }])
    await ann.settled()
    await service.saveRooms()
    await Promise.all([ann.node.read(), bob.node.read()])
    // Its verdict shows that the server has Ann's acknowledgement, which came first.
    await ann.perform('nothing')
    bob.set('cards', [])
    await bob.settled()
    await service.saveRooms()
    const path = folderWith()
    const newcomer = await openBoard(t, relay, { storage: { name: 'file', path } })
    await newcomer.close()
    const copy = readdirSync(path).map((name) => readFileSync(`${path}/${name}`, 'latin1'))
    assert.match(copy.join(), /"cards":\[\]/)
    assert.doesNotMatch(copy.join(), /private note/)
  })

  it("waits for a store's `sync` changes, but not for its shared actions", async (t) => {
    const relay = await secured(t)
    const count = (state = 0, { type }) => (type === 'count/add' ? state + 1 : state)
    const options = { sync: ['notes'], shared: { count } }
    await deploy(t, relay, {}, { migrate: undefined, ...redux.sharedOptions(options) })
    const store = openStore(t, 'redux', { notes: [] }, { ...options, channel: channelOf(relay) })
    await store.node.ready
    const change = () => (edit(store, (it) => it.notes.push('a')), settle(store))
    const act = () => store.node.perform('dispatch', [{ type: 'count/add' }])
    assert.ok((await timeToSave(relay, change)) >= PAUSE - 1)
    assert.ok((await timeToSave(relay, () => act().then(change))) < PAUSE)
  })

  it('does not wait where a page judges', async (t) => {
    const relay = await secured(t)
    const channel = { ...channelOf(relay), token: judgeToken() }
    const page = createShared({ ...board, conflux, room: 'doc-1', channel })
    t.after(page.close)
    await page.ready()
    assert.ok((await timeToSave(relay, () => page.perform('vote'))) < PAUSE)
  })

  for (const [when, save] of Object.entries({
    'the server leaves it': ({ page, service }) => page.close().then(() => idle(service)),
    'the server closes': ({ service }) => service.close(),
    '`saveRooms` asks': async ({ service }) =>
      assert.deepEqual(await service.saveRooms(), { saved: ['doc-1'], skipped: [] }),
  })) {
    it(`saves a document at once when ${when}`, async (t) => {
      const relay = await secured(t)
      const service = await deploy(t, relay, {}, { ...ofDocument, idleTimeout: 0 })
      const page = await openBoard(t, relay)
      await page.add('a')
      await save({ page, service })
      assert.equal(await unsaved(relay), 0)
    })
  }
})

describe('a document whose server has stopped', { timeout: 120_000 }, () => {
  const editAndStop = async (t, how) => {
    const relay = await secured(t)
    const service = await deploy(t, relay, {}, ofDocument)
    const page = await openBoard(t, relay)
    await page.add('a')
    await page.perform('vote')
    await service.stop(how)
    await page.close()
    assert.equal(await unsaved(relay), how === 'kill' ? 2 : 0)
    return relay
  }

  it('is replayed without a warning', async (t) => {
    const warn = t.mock.method(console, 'warn', () => {})
    const relay = await editAndStop(t, 'kill')
    const service = await deploy(t, relay, {}, ofDocument)
    const page = await openBoard(t, relay)
    await page.add('b')
    assert.deepEqual(page.get(), { cards: [{ id: 'a' }, { id: 'b' }], votes: 1 })
    assert.deepEqual([service.reports, warn.mock.calls], [[], []])
  })

  const reducers = {
    ignores: (state) => state,
    rejects: () => assert.fail('an unknown action'),
  }
  for (const [how, unknown] of [
    ['close', 'ignores'],
    ['kill', 'ignores'],
    ['kill', 'rejects'],
  ]) {
    it(`keeps its edits after a ${how}, under a reducer that ${unknown} changes`, async (t) => {
      const relay = await editAndStop(t, how)
      const app = {
        version: 2,
        migrate: ({ doc }) => ({ ids: doc.cards.map(({ id }) => id), votes: doc.votes }),
        reduce(state = { ids: [], votes: 0 }, action) {
          if (action?.type) return reducers[unknown](state)
          return action ? { ...state, ids: [...state.ids, action.id] } : state
        },
      }
      const service = await deploy(t, relay, {}, app)
      const page = openPage(t, relay, {}, app)
      await page.add('b')
      assert.deepEqual(page.getState(), { ids: ['a', 'b'], votes: 1 })
      assert.deepEqual([service.reports, page.events], [[], []])
    })
  }

  it('is not replayed silently by a reducer with the same version', async (t) => {
    const warn = t.mock.method(console, 'warn', () => {})
    const relay = await editAndStop(t, 'kill')
    await deploy(t, relay, {}, { reduce: (state = {}) => state })
    await openPage(t, relay, {}, { reduce: (state = {}) => state }).perform('send', [])
    assert.match(`${warn.mock.calls.map((it) => it.arguments[0])}`, /actions were replayed/)
  })
})
