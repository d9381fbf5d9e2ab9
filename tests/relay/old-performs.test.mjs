// The judge runs no method for a page with an older app version, even before that page has seen the
// migration. tests/browser/old-pages.test.mjs has tabs and `offline`.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { members, openStore, redux } from '../node/stores.mjs'
import { brisk, imported as conflux, until } from '../node/support.mjs'
import { secured, sign } from './backend.mjs'
import { serve } from './service.mjs'
import { eventually } from './support.mjs'

const tagged = (cards = []) => cards.map((card) => ({ ...card, tags: [] }))
const V1 = { version: 1 }
const V2 = { version: 2, migrate: ({ cards }) => ({ cards: tagged(cards) }) }
const MIGRATED = tagged([{ id: 'before' }])

const reducer = {
  methods: { add: (card) => card },
  reduce: (state = { cards: [] }, card) => (card ? { cards: [...state.cards, card] } : state),
}

const SYNC = { sync: ['cards'] }

const store = (library) => ({
  onServer: (release) => redux.sharedOptions({ ...SYNC, ...release }),
  async open(t, options) {
    const page = openStore(t, library, { cards: [] }, { ...SYNC, ...options })
    await eventually(() => page.node)
    return {
      node: page.node,
      add: (id) => page.set(({ cards }) => ({ cards: [...cards, { id }] })),
      cards: () => page.get().cards,
      rejected: () => page.rejected.map(({ error }) => error.code),
      expected: ['OUTDATED'],
    }
  },
})

/** Each way to hold a list of cards. `expected` is what `rejected()` returns for an outdated card. */
const APPS = {
  document: {
    onServer: (release) => ({ methods: undefined, reduce: undefined, shared: release }),
    async open(t, options) {
      const rejected = []
      const onRejected = ({ code }, { dropped, unconfirmed }) =>
        rejected.push([code, dropped?.flatMap(({ value }) => value), unconfirmed])
      const { room, ...channel } = options.channel
      const address = room ? { room, channel } : { name: 'board' }
      const page = createShared({
        conflux,
        initial: { cards: [] },
        onRejected,
        ...options,
        ...address,
      })
      t.after(page.close)
      page.subscribe(() => {})
      await eventually(() => page.node)
      return {
        node: page.node,
        add: (id) => page.set('cards', (cards) => [...cards, { id }]),
        cards: () => page.get().cards,
        rejected: () => rejected,
        expected: [['OUTDATED', [{ id: 'during' }], undefined]],
      }
    },
  },
  'Redux store': store('redux'),
  'Zustand store': store('zustand'),
  reducer: {
    onServer: (release) => ({ ...reducer, ...release }),
    open(t, options) {
      const [node, rejected] = [conflux({ ...reducer, ...options }), []]
      t.after(() => node.close())
      node.on('error', () => {})
      return {
        node,
        add: (id) =>
          node
            .perform('add', [{ id }])
            .catch(({ code, applied }) => rejected.push([code, applied])),
        cards: () => node.getState().cards,
        rejected: () => rejected,
        expected: [['OUTDATED', 'no']],
      }
    },
  },
}

let rooms = 0

/** Each kind of judge. `old` is a page of version 1, and `release` returns a page of the release. */
const PLACES = {
  async 'a room with a server'(t, app) {
    const relay = await secured(t)
    const token = sign({ room: 'doc-1' })
    const channel = { name: 'websocket', url: relay.url, room: 'doc-1', token, WebSocket }
    const deploy = (release) => serve(t, relay, { ...app.onServer(release), idleTimeout: 60_000 })
    let server = await deploy(V1)
    return {
      old: await app.open(t, { channel }),
      perform: (body) => relay.perform(body, { room: 'doc-1', token }),
      async release(release) {
        await server.close()
        server = await deploy(release)
        return app.open(t, { channel, ...release })
      },
    }
  },
  async 'a room without a server'(t, app) {
    const room = `old-performs-${++rooms}`
    const as = (sub) => ({ channel: { name: 'memory', room, claims: { sub } } })
    const old = await app.open(t, as('ann'))
    return { old, release: (release) => app.open(t, { ...as('bob'), ...release }) }
  },
  async 'a fixed cluster'(t, app) {
    const [first, second, third] = members(3).map((member) => ({ ...member, ...brisk }))
    const [old, , replaced] = await Promise.all([first, second, third].map((it) => app.open(t, it)))
    return {
      old,
      async release(release) {
        await replaced.node.close()
        return app.open(t, { ...third, ...release })
      },
    }
  },
}

const start = async (t, place, app) => {
  const started = await place(t, app)
  await started.old.node.ready
  started.old.add('before')
  await eventually(() => started.old.cards().length === 1)
  await started.old.node.read()
  await started.old.node.settled()
  return started
}

/**
 * Resolves when the old page learns of the release's judge, which is before it sees the migration.
 * A fixed cluster may elect one of its old members first.
 */
const newJudge = ({ node }) => {
  const { term, leaderId: before } = node.status()
  const isNew = ({ leaderId, ...status }) =>
    status.id === 'n0' ? leaderId === 'n2' && status.term > term : leaderId && leaderId !== before
  return until([node], () => isNew(node.status()))
}

for (const [where, place] of Object.entries(PLACES)) {
  describe(`in ${where}`, { concurrency: true }, () => {
    for (const [name, app] of Object.entries(APPS)) {
      it(`a ${name} gets back what it adds during a release`, async (t) => {
        const { old, release } = await start(t, place, app)
        const [page] = await Promise.all([release(V2), newJudge(old).then(() => old.add('during'))])
        await page.node.ready
        await until([old.node], () => old.node.status().phase === 'outdated')
        await old.node.settled()
        await page.node.read()
        await eventually(() => page.cards().length > 0)
        assert.deepEqual(page.cards(), MIGRATED)
        await eventually(() => old.rejected().length > 0)
        assert.deepEqual(old.rejected(), old.expected)
      })
    }
  })
}

describe('a reducer', { concurrency: true }, () => {
  const [withServer, ...withoutServer] = Object.entries(PLACES)

  for (const [where, place] of withoutServer) {
    it(`in ${where} keeps working if the migration fails`, async (t) => {
      const { old, release } = await start(t, place, APPS.reducer)
      const broken = { version: 2, migrate: () => assert.fail('a bug') }
      const [page] = await Promise.all([
        release(broken),
        newJudge(old).then(() => old.add('during')),
      ])
      await assert.rejects(page.node.read(), { code: 'MIGRATION_FAILED' })
      assert.deepEqual([old.cards(), old.rejected()], [[{ id: 'before' }, { id: 'during' }], []])
    })
  }

  it('resolves a perform that committed before the migration', async (t) => {
    let old
    // The page is cut off between its request and the answer.
    const add = (card) => {
      if (card.id === 'last') old.node.simulate({ isolated: true })
      return card
    }
    const onServer = (release) => ({ ...reducer, ...release, methods: { add } })
    const started = await start(t, withServer[1], { ...APPS.reducer, onServer })
    old = started.old
    const performed = old.node.perform('add', [{ id: 'last' }])
    await eventually(() => old.node.status().isolated)
    const page = await started.release(V2)
    await page.node.read()
    assert.deepEqual(page.cards(), tagged([{ id: 'before' }, { id: 'last' }]))
    old.node.simulate({ isolated: false })
    assert.deepEqual(await performed, { id: 'last' })
  })

  it('takes HTTP performs after a release', async (t) => {
    const { perform, release } = await start(t, withServer[1], APPS.reducer)
    const add = (card) => perform({ method: 'add', args: [card] })
    assert.deepEqual(await add({ id: 'first' }), [200, { id: 'first' }])
    const page = await release(V2)
    assert.deepEqual(await add({ id: 'second', tags: [] }), [200, { id: 'second', tags: [] }])
    await page.node.read()
    assert.deepEqual(page.cards(), tagged([{ id: 'before' }, { id: 'first' }, { id: 'second' }]))
  })
})
