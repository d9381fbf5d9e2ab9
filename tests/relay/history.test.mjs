// The history of rooms, with real relays. The oracle is the state that a node had after each
// action.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { configureStore, createSlice } from '@reduxjs/toolkit'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { imported as conflux, packageDir, snippets } from '../node/support.mjs'
import { Random } from '../package-sim/random.mjs'
import { redux } from '../node/stores.mjs'
import { call, judgeToken, secured, sign } from './backend.mjs'
import { postgres, redis } from './servers.mjs'
import { serve } from './service.mjs'
import { eventually, folderWith, join, relay } from './support.mjs'

const { openHistory } = await import(pathToFileURL(path.join(packageDir, 'history.js')).href)
const HISTORY = ['--history', '7']

/** The hash depends on every action and their order. */
const reduce = (state = { hash: 0, count: 0 }, action) =>
  action ? { ...state, hash: (state.hash * 31 + action.id) % 1e9, count: state.count + 1 } : state
const migrate = (state) => ({ ...state, migrated: true })

/** Performs numbered actions, and remembers the state after each. */
const world = (t) => {
  const [truth, self] = [new Map(), { id: 0, version: 1 }]
  return Object.assign(self, {
    truth,
    enter(server, { room = 'doc-1', claims } = {}) {
      const token = server.isSecured
        ? judgeToken({ history: true, name: 'Ann', ...claims })
        : undefined
      const node = join(t, server, { room, token }, { reduce, migrate, version: self.version })
      node.on(
        'commit',
        ({ action }) => action && !truth.has(action.id) && truth.set(action.id, node.getState()),
      )
      return node
    },
    /** The padding makes nodes take snapshots often. */
    async add(node, count) {
      // Actions that are committed before `ready` have one `commit` event for all.
      await node.ready
      for (let left = count; left > 0; left -= 25) {
        await Promise.all(
          Array.from({ length: Math.min(25, left) }, () =>
            node.perform('append', [{ id: ++self.id, padding: 'x'.repeat(1000) }]),
          ),
        )
      }
    },
    async check(history, entries) {
      for (const { index, action } of entries) {
        await history.goTo(index)
        assert.deepEqual([history.moment.index, history.getState()], [index, truth.get(action.id)])
      }
    },
  })
}
const start = async (t, args, options) =>
  Object.assign(await secured(t, args, options), { isSecured: true })
/** A time after everything so far, and before everything that follows. */
const between = async () => {
  const time = Date.now() + 1
  await eventually(() => Date.now() > time)
  return new Date(time)
}
const all = (history) => history.entries({ limit: Infinity })
const ids = async (history) => (await all(history)).map(({ action }) => action.id)
const upTo = (last, first = 1) => Array.from({ length: last - first + 1 }, (_, i) => first + i)

describe('the history of a room', { concurrency: 2, timeout: 300_000 }, () => {
  for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 2); seed++) {
    it(
      `has the state that the nodes had at any moment (seed ${seed}, ${seed % 2 ? 'SQLite' : 'two relays with PostgreSQL'})`,
      { skip: seed % 2 === 0 && needs('postgres', 'openssl', 'redis') },
      async (t) => {
        const [random, room, cwd] = [new Random(seed), world(t), folderWith()]
        const storage = seed % 2 ? [] : ['--database', (await (await postgres(t)).database()).url]
        const args = [...HISTORY, ...storage, ...(seed % 2 ? [] : ['--bus', (await redis(t)).url])]
        const servers = [await start(t, args, { cwd })]
        if (storage.length > 0) servers.push(await start(t, args, { cwd }))
        let node = room.enter(servers[0])
        /** Times, with the state then and its app version. */
        const moments = []
        const reenter = async (meanwhile) => {
          await node.close()
          await meanwhile?.()
          await (node = room.enter(random.pick(servers))).ready
        }
        const steps = {
          leave: () => reenter(),
          read: async () => (await openHistory(node)).close(),
          kill: () =>
            reenter(async () => {
              await servers[0].stop()
              servers[0] = await start(t, args, { cwd })
            }),
          upgrade: () => reenter(() => room.version++),
          async restore() {
            const [{ time, state }, file] = [
              random.pick(moments.filter(({ version }) => version === room.version)),
              `${room.id}.room`,
            ]
            await servers[0].command(
              'room',
              'export',
              ...storage,
              '--at',
              time.toISOString(),
              'doc-1',
              file,
            )
            await reenter(() => servers[0].command('room', 'import', ...storage, '--replace', file))
            assert.deepEqual(node.getState(), state)
          },
        }
        const deck = [...Object.keys(steps), 'restore', 'leave', 'read']
        while (true) {
          await room.add(node, 1 + random.below(250))
          moments.push({ time: await between(), state: node.getState(), version: room.version })
          if (deck.length === 0) break
          await steps[deck.splice(random.below(deck.length), 1)[0]]()
        }

        const history = await openHistory(node)
        const entries = (await all(history)).filter(({ performer }) => performer.name === 'Ann')
        assert.deepEqual(
          [entries.map(({ action }) => action.id), (await history.range()).gaps],
          [upTo(room.id), []],
        )
        const isCurrent = ({ action }) => room.truth.get(action.id).migrated
        await room.check(
          history,
          Array.from({ length: 40 }, () => random.pick(entries.filter(isCurrent))),
        )
        for (const { time, state, version } of moments) {
          await history.goTo(time)
          assert.equal(history.moment.isMigrated, version < room.version)
          const saved = [reduce(), ...room.truth.values()].find(
            ({ hash }) => hash === history.getState().hash,
          )
          assert.deepEqual(history.getState(), version < room.version ? migrate(saved) : state)
        }
      },
    )
  }

  it('is read-only, and needs its claim and a relay that keeps it', async (t) => {
    const [server, room] = [await start(t, HISTORY), world(t)]
    const node = room.enter(server)
    await room.add(node, 3)
    const [history, seen] = [await openHistory(node), []]
    history.subscribe(() => seen.push(history.getState().count))
    const [first, second] = await history.entries()
    assert.deepEqual(
      [first.performer, Math.abs(first.time - Date.now()) < 120_000],
      [{ id: node.status().id, name: 'Ann' }, true],
    )
    await Promise.all([history.goTo(first.index), history.goTo(second.index)])
    await history.goTo(0)
    assert.deepEqual([seen, node.getState().count], [[2, 0], 3])
    await assert.rejects(history.perform('append', [1]), { code: 'FORBIDDEN' })
    await assert.rejects(history.goTo('yesterday'), { code: 'INVALID_ARGUMENT' })
    await assert.rejects(openHistory(room.enter(server, { claims: { history: 'yes' } })), {
      code: 'FORBIDDEN',
    })
    await assert.rejects(
      (await openHistory(room.enter(server, { claims: { role: 'write' } }))).forget(new Date()),
      { code: 'FORBIDDEN' },
    )
    await assert.rejects(openHistory(room.enter(await relay(t))), {
      code: 'UNSUPPORTED',
      message: /--history/,
    })

    const token = sign({ room: 'doc-1', role: 'read', history: true })
    const {
      body: {
        states: [{ index }],
      },
    } = await call(server, 'GET /api/rooms/{room}/history', { token })
    assert.deepEqual(
      (await call(server, 'GET /api/rooms/{room}/history/state', { token, query: { index } })).body,
      reduce(),
    )
    assert.equal(
      (
        await call(server, 'GET /api/rooms/{room}/history/actions', {
          token,
          query: { after: index, limit: 2 },
        })
      ).body[1].previous,
      first.index,
    )
  })

  it('blames the connection, and not the set-up, while the node is offline', async (t) => {
    const [server, room] = [await start(t, HISTORY), world(t)]
    const node = room.enter(server)
    await room.add(node, 1)
    await server.stop()
    await eventually(() => !node.status().connected)
    await assert.rejects(openHistory(node), {
      code: 'RELAY',
      message: /The history needs a connection\.$/,
    })
  })

  it('can be used like its node, and leaves that node alone', async (t) => {
    const node = world(t).enter(await relay(t, HISTORY))
    await node.perform('append', [{ id: 1 }])
    const history = await openHistory(node)
    const members = [node, Object.getPrototypeOf(node)].flatMap(Object.getOwnPropertyNames)
    assert.deepEqual(
      members.filter((name) => !(name in history)),
      [],
    )
    const { room, performer, performId, optimistic, now } = history
    assert.deepEqual(
      [room, performer, performId, optimistic, now()],
      ['doc-1', null, null, false, history.moment.time],
    )

    history.presence.update({ card: 'a' })
    history.simulate({ isolated: true })
    assert.throws(() => history.destroy(), { code: 'UNSUPPORTED' })
    for (const method of ['read', 'close']) {
      const calls = []
      assert.equal(
        history[method]((...args) => calls.push(args)),
        undefined,
      )
      assert.deepEqual(calls, [])
      await history[method]()
      assert.deepEqual(calls, [[null]])
    }
    const { phase, isolated } = node.status()
    assert.deepEqual([phase, isolated, node.presence.all()], ['member', false, []])
  })

  it('forgets its oldest part at its limit or on request, is in backups, and goes with its room', async (t) => {
    const [server, room] = [await start(t, [...HISTORY, '--max-history', '800000']), world(t)]
    const node = room.enter(server)
    await room.add(node, 1500)
    const history = await openHistory(node)
    const kept = await all(history)
    assert.deepEqual(
      kept.map(({ action }) => action.id),
      upTo(1500, 1501 - kept.length),
    )
    assert.ok(kept.length > 150 && kept.length < 1300, `${kept.length} actions`)
    await room.check(history, [kept[1], kept.at(-1)])

    await history.forget(kept.at(-120).index)
    assert.deepEqual(await ids(history), upTo(1500, 1381))
    const time = await between()
    await room.add(node, 100)
    await server.command('room', 'forget', 'doc-1', '--before', time.toISOString(), '--force')
    assert.deepEqual(await ids(history), upTo(1600, 1501))
    await room.add(node, 700)
    await room.check(await openHistory(node), (await all(history)).slice(-1))
    // The state at `time` itself is kept if the node happened to take a snapshot of it.
    const forgotten = new Date(kept.at(-1).time - 1)
    await assert.rejects(
      server.command('room', 'export', '--at', forgotten.toISOString(), 'doc-1', 'old.room'),
      /no history that far back/,
    )
    await assert.rejects(
      server.command('room', 'export', '--at', 'noon', 'doc-1', 'old.room'),
      /expected a time/,
    )

    await node.close()
    await server.command('backup', 'copy')
    const restored = await openHistory(
      room.enter(await start(t, [...HISTORY, '--data', path.join(server.cwd, 'copy')])),
    )
    await room.check(restored, (await all(restored)).slice(-1))
    assert.equal((await ids(restored)).at(-1), 2300)
    for (const method of ['DELETE', 'PUT'])
      await call(server, `${method} /api/rooms/{room}`, { token: judgeToken() })
    assert.deepEqual(await ids(await openHistory(room.enter(server))), [])
  })

  it('keeps states of at most three times the size of its actions', async (t) => {
    const [server, room] = [await start(t, HISTORY), world(t)]
    const node = join(
      t,
      server,
      { room: 'doc-1', token: judgeToken() },
      { reduce: (state = { ballast: 'x'.repeat(3e6) }) => state },
    )
    await room.add(node, 8000)
    const {
      body: {
        states: [, ...states],
      },
    } = await call(server, 'GET /api/rooms/{room}/history', {
      token: judgeToken({ history: true }),
    })
    const actionBytes = room.id * JSON.stringify({ id: room.id, padding: 'x'.repeat(1000) }).length
    assert.ok(
      states.length > 0 && states.reduce((sum, { size }) => sum + size, 0) <= 3 * actionBytes,
      JSON.stringify(states),
    )
  })

  it('normalizes exactly the results that the judge has normalized', async (t) => {
    const server = await relay(t, HISTORY)
    const node = join(
      t,
      server,
      { room: 'doc-1' },
      {
        reduce: (state = {}, key) =>
          key ? { ...state, [key]: state[key] ? undefined : 1 } : state,
      },
    )
    for (const key of 'aba') await node.perform('append', [key])
    assert.deepEqual(
      (await call(server, 'GET /api/rooms/{room}/history/actions')).body.map(
        ({ isExact }) => isExact,
      ),
      [true, true, false],
    )
    assert.deepEqual((await openHistory(node)).getState(), { b: 1 })
  })

  it('has the indexes that a mirror gets, also after the room was replaced', async (t) => {
    const [server, room, mirrored] = [await start(t, HISTORY), world(t), []]
    await serve(t, server, {
      reduce,
      mirror: ({ index, state }) => void mirrored.push({ index, state }),
    })
    const add = async () => {
      const node = room.enter(server, { claims: { role: 'write' } })
      await room.add(node, 5)
      await eventually(() => mirrored.at(-1)?.state.hash === node.getState().hash)
      return node
    }
    await add()
    await server.command('room', 'export', 'doc-1', 'early.room')
    await add()
    await server.command('room', 'import', '--replace', 'early.room')
    const history = await openHistory(await add())
    for (const { index, state } of mirrored)
      assert.deepEqual(await history.goTo(index).then(() => history.getState()), state)
  })

  it('restores a version with the reducer of the docs, and with a store', async (t) => {
    const { code } = (await snippets('docs/reducer-features.md', 'js')).find(({ code }) =>
      code.startsWith('// restore.js'),
    )
    const [recipe, server] = [
      await import(`data:text/javascript,${encodeURIComponent(code)}`),
      await relay(t, HISTORY),
    ]
    const node = join(
      t,
      server,
      {},
      {
        methods: { ...recipe.methods, add: (item) => ({ item }) },
        reduce: (state, action) =>
          action?.item ? { items: [...state.items, action.item] } : recipe.reduce(state, action),
      },
    )
    const list = createSlice({
      name: 'list',
      initialState: [],
      reducers: {
        added: (items, { payload }) => [...items, payload],
        restored: (_, action) => action.payload,
      },
    })
    const enhancer = redux.confluxEnhancer(conflux, {
      shared: { list: list.reducer },
      channel: { name: 'websocket', url: server.url, room: 'store', WebSocket },
    })
    const store = configureStore({
      reducer: { list: list.reducer },
      enhancers: (defaults) => defaults().concat(enhancer),
    })
    t.after(() => store.node.close())
    for (const item of 'ab')
      await Promise.all([
        node.perform('add', [item]),
        store.dispatch(list.actions.added(item)),
        store.node.settled(),
      ])
    for (const [one, restore] of [
      [node, (past) => recipe.restore(node, past)],
      [store.node, (past) => store.dispatch(list.actions.restored(past.getState().list))],
    ]) {
      const history = await openHistory(one)
      await history.goTo((await history.entries())[0].index)
      await Promise.all([restore(history), one.settled()])
      assert.equal((await history.entries()).length, 3)
    }
    assert.deepEqual([node.getState().items, store.node.getState().list], [['a'], ['a']])
  })

  it('starts when it is turned on, and has a gap where the relay has run without it', async (t) => {
    const [room, cwd] = [world(t), folderWith()]
    let history
    for (const isOff of [true, false, true, false]) {
      const server = await relay(t, isOff ? [] : HISTORY, { cwd })
      const node = room.enter(server)
      await room.add(node, isOff ? 1200 : 100)
      if (!isOff) history = await openHistory(node)
      await node.close()
      if (room.id < 2600) await server.stop('SIGTERM')
    }
    const [{ gaps }, entries] = [await history.range(), await all(history)]
    assert.equal(gaps.length, 1)
    assert.ok(entries[0].action.id > 1 && entries.length < 2600 - entries[0].action.id)
    await room.check(
      history,
      entries.filter((_, i) => i % 20 === 0),
    )
    await history.goTo(gaps[0].before - 1)
    assert.deepEqual(
      [history.moment.index, history.getState()],
      [gaps[0].after, room.truth.get(1300)],
    )
  })
})
