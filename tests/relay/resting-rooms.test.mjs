// A saved room gets no judge until it needs one.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { until } from '../node/support.mjs'
import * as privateApp from '../private-app.mjs'
import { commitsIn, entry, listening, visitor } from './app-server.mjs'
import { call, judgeToken, revoke, secured, sign } from './backend.mjs'
import { processSockets } from './builds.mjs'
import { postgres, redis } from './servers.mjs'
import { idle, serve, serveInChild, user } from './service.mjs'
import { eventually, folderWith, join, numbers } from './support.mjs'

/** Leaves `doc-1` saved with the state `[1]`, and returns the service that has judged it. */
const saveRoom = async (t, relay, options) => {
  const service = await serve(t, relay, options)
  const author = user(t, relay)
  await author.perform('append', [1])
  await author.close()
  await idle(service)
  return service
}

const read = async (t, relay, channel) => {
  const node = join(t, relay, { room: 'doc-1', token: sign({ room: 'doc-1' }), ...channel })
  await node.ready
  return node
}

/** Announcements keep their order, so a service has had those of all earlier visitors after this. */
const awaitAnnouncements = async (t, relay, service, options) => {
  await user(t, relay, 'doc-new', options).perform('pid')
  return service.rooms.filter((room) => room !== 'doc-new')
}

const stateOf = async (relay) =>
  (await call(relay, 'GET /api/rooms/{room}/state', { token: judgeToken() })).body.state

const lacksJudge = async (server) =>
  (await server.fetch('/api/rooms/r/state?start=false')).status === 503

describe('a room at rest', { timeout: 120_000, concurrency: 4 }, () => {
  it('is read without a judge or a commit, until somebody edits', async (t) => {
    const data = folderWith()
    const relay = await secured(t, ['--data', data])
    const service = await saveRoom(t, relay)
    const commits = commitsIn(data)
    const [ann, bob] = [await read(t, relay), await read(t, relay)]
    ann.presence.set({ x: 1 })
    await eventually(() => bob.presence.all().length === 1)
    await bob.read()
    assert.deepEqual([bob.getState(), bob.status().waitingForJudge], [[1], false])
    assert.equal(commitsIn(data), commits)
    assert.deepEqual(await awaitAnnouncements(t, relay, service), [])

    await Promise.all(numbers(2, 5).map((n) => ann.perform('append', [n])))
    await bob.read()
    assert.deepEqual([bob.getState(), service.errors], [numbers(1, 5), []])
  })

  it('is seeded by a judge, and then read without one', async (t) => {
    const relay = await secured(t)
    const service = await serve(t, relay, { seed: () => ['seeded'] })
    await (await read(t, relay)).close()
    await idle(service)
    assert.deepEqual((await read(t, relay)).getState(), ['seeded'])
    assert.deepEqual(await awaitAnnouncements(t, relay, service), [])
  })

  it('keeps the first edit of a page that is gone in the same click', async (t) => {
    const relay = await secured(t)
    await (await saveRoom(t, relay)).close()
    const { Socket, stop } = processSockets()
    const [leaver, watcher] = [await read(t, relay, { WebSocket: Socket }), await read(t, relay)]
    leaver.perform('append', [2]).catch(() => {})
    await until([watcher], () => watcher.status().waitingForJudge)
    await stop('kill', () => leaver.close())
    await watcher.close()
    const { promise, resolve } = Promise.withResolvers()
    const service = await serve(t, relay, { onPerform: resolve })
    assert.equal((await promise).user, 'ada')
    await idle(service)
    assert.deepEqual(await stateOf(relay), [1, 2])
  })

  it('drops what waits of a user who is revoked meanwhile', async (t) => {
    const relay = await secured(t)
    await (await saveRoom(t, relay)).close()
    const eve = await read(t, relay, { token: sign({ room: 'doc-1', sub: 'eve' }) })
    const ann = await read(t, relay)
    eve.on('error', () => {})
    const refused = assert.rejects(eve.perform('append', ['eve']))
    await until([eve], () => eve.status().waitingForJudge)
    await revoke(relay, { sub: 'eve' })
    await refused
    await ann.read()
    await serve(t, relay)
    await ann.perform('append', [2])
    assert.deepEqual(ann.getState(), [1, 2])
  })

  it('gets the bytes of a large first edit once', async (t) => {
    const relay = await secured(t)
    await saveRoom(t, relay)
    let sent = 0
    class Counting extends WebSocket {
      send(data) {
        sent += data.length
        super.send(data)
      }
    }
    const text = numbers(1, 20_000)
      .map(() => crypto.randomUUID())
      .join('')
    await (await read(t, relay, { WebSocket: Counting })).perform('append', [text])
    assert.ok(sent < 1.05 * text.length, `${sent} bytes for ${text.length}`)
  })

  const hooks = {
    '`onOpen`': (done) => ({ onOpen: done }),
    'an unfinished `mirror`': (done) => ({ mirror: done }),
    'a migration': (done) => ({ version: 2, migrate: (state) => (done(), state) }),
  }
  for (const [name, optionsFor] of Object.entries(hooks)) {
    it(`gets a judge for ${name}, also if the reader was there first`, async (t) => {
      const relay = await secured(t)
      await (await saveRoom(t, relay)).close()
      const reader = await read(t, relay)
      const { promise, resolve } = Promise.withResolvers()
      const { version = 1, ...options } = optionsFor(resolve)
      const service = await serve(t, relay, { version, ...options })
      await promise
      if (version > 1) await until([reader], () => reader.status().phase === 'outdated')
      await reader.close()
      await idle(service)
      // Only `onOpen` has work again.
      await user(t, relay, 'doc-1', { version }).ready
      const expected = name === '`onOpen`' ? ['doc-1'] : []
      assert.deepEqual(await awaitAnnouncements(t, relay, service, { version }), expected)
    })
  }

  it('gets a judge if the last one has not saved it', async (t) => {
    const relay = await secured(t)
    const { Socket, stop } = processSockets()
    const first = await serve(t, relay, { WebSocket: Socket, idleTimeout: 60_000 })
    const author = user(t, relay)
    await author.perform('append', [1])
    await stop('kill', () => first.close())
    await author.close()
    const service = await serve(t, relay)
    await read(t, relay)
    assert.deepEqual(await awaitAnnouncements(t, relay, service), ['doc-1'])
  })

  it("is current for a server's `read` and `perform`, whose result its readers get", async (t) => {
    const server = await listening(t, { idleTimeout: 0 })
    await server.perform('r', 'append', [1])
    await eventually(() => lacksJudge(server))
    const reader = visitor(t, server.site, 'ann')
    await reader.ready
    assert.ok(await lacksJudge(server))
    assert.deepEqual((await server.read('r')).state, [1])
    await server.perform('r', 'append', [2])
    await reader.read()
    assert.deepEqual([reader.getState(), server.errors], [[1, 2], []])
  })

  it('shows a private view to a user who only reads', async (t) => {
    const { methods, reduce, view, recordView } = privateApp
    const sealKeys = ['a key for sealing, which only this test uses']
    const server = await listening(t, { methods, reduce, view, sealKeys, idleTimeout: 0 })
    const author = visitor(t, server.site, 'ann', {}, { reduce })
    await author.perform('hide', ['mine'])
    await author.close()
    await eventually(() => lacksJudge(server))
    const reader = visitor(t, server.site, 'ann', {}, { reduce })
    await reader.ready
    assert.ok(await lacksJudge(server))
    await recordView((await entry('view.js')).watchView, reader).shows('mine')
    assert.deepEqual(server.errors, [])
  })

  const skip = needs('postgres', 'openssl', 'redis')
  it('rests and wakes across two relays', { skip }, async (t) => {
    const { url } = await (await postgres(t)).database()
    const args = ['--database', url, '--bus', (await redis(t)).url]
    const relays = [await secured(t, args), await secured(t, args)]
    await (await saveRoom(t, relays[0])).close()
    await serveInChild(t, relays[1])
    const readers = [await read(t, relays[1]), await read(t, relays[0])]
    await Promise.all(readers.map((node, i) => node.perform('append', [i + 2])))
    assert.deepEqual((await stateOf(relays[0])).toSorted(), [1, 2, 3])
  })
})
