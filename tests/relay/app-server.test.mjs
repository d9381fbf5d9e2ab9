// `createServer`: its options, its relay, and what reaches its users.
import assert from 'node:assert/strict'
import { linkSync, readFileSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import * as Y from 'yjs'
import WebSocket from 'ws'
import { z } from 'zod'
import { needsUnix } from '../needs.mjs'
import { freePort, imported as conflux, reduce, useNodeEnv } from '../node/support.mjs'
import {
  appServer,
  entry,
  listening,
  methods,
  project,
  relaysOf,
  requestToken,
  visitor,
} from './app-server.mjs'
import { secured } from './backend.mjs'
import { eventually, folderWith, run, secret } from './support.mjs'

const { serverOnly, withArgs } = await entry('methods.js')

describe('createServer', { timeout: 180_000 }, () => {
  it('judges the rooms of pages that name only their room, and keeps its key and rooms', async (t) => {
    const data = path.join(folderWith(), 'new/data')
    const authorize = ({ headers }) => ({ sub: 7, name: headers.cookie, role: 'write', age: 30 })
    const first = await listening(t, { data, authorize })
    const ann = visitor(t, first.site, 'Ann', { room: 'a/b ü&?' })
    const action = { sub: '7', name: 'Ann', room: 'a/b ü&?' }
    assert.deepEqual(await ann.perform('whoami'), action)
    const key = readFileSync(path.join(data, 'relay.key'))
    if (!needsUnix) assert.equal(statSync(path.join(data, 'relay.key')).mode & 0o77, 0)
    await first.close()

    const second = await listening(t, { data })
    const bob = visitor(t, second.site, 'bob', { room: 'a/b ü&?' })
    await bob.ready
    assert.deepEqual([bob.getState(), readFileSync(path.join(data, 'relay.key'))], [[action], key])
    assert.deepEqual([...first.errors, ...second.errors], [])
  })

  it('starts after a full disk has stopped its first start', { skip: needsUnix }, async (t) => {
    const cwd = project({
      'start.js': `import { createServer } from 'conflux-wasm/server'
        await createServer({ shared: {}, authorize() {}, data: '.' }).catch(({ message }) => console.log(message))`,
    })
    const limited = ['-c', 'ulimit -f 0; exec "$0" start.js', process.execPath]
    assert.match(await run('sh', limited, { cwd }), /cannot write/)
    assert.doesNotMatch(readdirSync(cwd).join(), /key/)
    await appServer(t, { data: cwd })
  })

  it('replaces the empty keys that an earlier release has left', async (t) => {
    useNodeEnv(t, 'development')
    const data = folderWith({ 'relay.key': '', 'seal.key': '' })
    const hide = function (value) {
      return this.unseal(this.seal(value, 'place'), 'place')
    }
    const server = await appServer(t, { data, methods: { hide } })
    assert.equal(await server.perform('r', 'hide', ['ace']), 'ace')
  })

  it("gives a page's `undefined` argument to the schema", async (t) => {
    const plan = withArgs([z.coerce.date().optional()], (due) => `due: ${due}`)
    const { site } = await listening(t, { methods: { plan } })
    assert.equal(await visitor(t, site, 'ann').perform('plan', [undefined]), 'due: undefined')
  })

  it('gives methods a frozen state in production, unless `productionGuards` is off', async (t) => {
    useNodeEnv(t, 'production')
    function inspect() {
      return { isFrozen: Object.isFrozen(this.getState()) }
    }
    for (const productionGuards of [undefined, false]) {
      const { site } = await listening(t, { methods: { inspect }, productionGuards })
      const { isFrozen } = await visitor(t, site, 'ann').perform('inspect')
      assert.equal(isFrozen, productionGuards !== false)
    }
  })

  it('gives a token only to whom `authorize` admits, and never the `judge` role', async (t) => {
    const users = {
      reader: { sub: 'reader', role: 'read' },
      stranger: { sub: 'stranger' },
      nobody: { sub: '', role: 'write' },
      judge: { sub: 'judge', role: 'judge' },
      forger: { sub: 'forger', role: 'write', claims: { role: 'judge' } },
    }
    const { site, errors } = await listening(t, {
      rooms: 'r',
      async authorize({ headers }) {
        if (headers.cookie === 'bug') throw new Error('password=hunter2')
        return users[headers.cookie]
      },
    })
    const statuses = {
      reader: 200,
      stranger: 403,
      nobody: 401,
      other: 401,
      judge: 500,
      forger: 500,
      bug: 500,
    }
    for (const [cookie, status] of Object.entries(statuses)) {
      const answer = await requestToken(site, { cookie })
      assert.deepEqual([answer.status, /hunter2/.test(answer.text)], [status, false], cookie)
    }
    assert.deepEqual(
      errors.map(({ code, room }) => `${code} ${room}`),
      Array(3).fill('HOOK_FAILED r'),
    )
    for (const [query, status] of [
      ['room=other', 404],
      ['', 404],
      ['room=r&user=ann', 403],
    ])
      assert.equal((await requestToken(site, { cookie: 'reader' }, query)).status, status, query)
    await assert.rejects(visitor(t, site, 'reader').perform('append', [1]), { code: 'FORBIDDEN' })
    const anonymous = visitor(t, site)
    const { code, cause } = await eventually(() => anonymous.errors[0])
    assert.deepEqual([code, cause.status], ['UNAUTHORIZED', 401])
  })

  it("sends users a rejection's message, but not a bug's", async (t) => {
    const bugs = {
      type: () => null.hunter2,
      thrown: () => {
        throw 'hunter2'
      },
      file: () => readFileSync('/hunter2'),
      assertion: () => assert.fail('hunter2'),
      clone: () => structuredClone(function hunter2() {}),
      reducer: () => 'bug',
    }
    const { site, errors } = await listening(t, {
      methods: { ...bugs, refuse: () => new Error('not your turn') },
      reduce(state, action) {
        if (action === 'bug') throw new Error('hunter2')
        return reduce(state, action)
      },
    })
    const node = visitor(t, site, 'ann')
    await assert.rejects(node.perform('refuse'), { message: 'not your turn' })
    for (const name of Object.keys(bugs))
      await assert.rejects(node.perform(name), {
        message: /^the [\w `]+ failed on the server: see its log$/,
      })
    assert.deepEqual(
      errors.map(({ room, message }) => [room, message.includes('hunter2')]),
      Array(6).fill(['r', true]),
    )
  })

  it('runs a `serverOnly` method for its own node and for `fetch`, but for no user', async (t) => {
    const server = await listening(t, {
      methods: { mark: serverOnly((who) => who) },
      onOpen: ({ node }) => node.perform('mark', ['node']),
    })
    const node = visitor(t, server.site, 'conflux-service')
    await assert.rejects(node.perform('mark', ['user']), { code: 'FORBIDDEN' })
    const body = JSON.stringify({ method: 'mark', args: ['fetch'] })
    assert.equal((await server.fetch('/api/rooms/r/perform', { method: 'POST', body })).status, 200)
    await eventually(() => node.getState().length === 2)
    assert.deepEqual(node.getState().toSorted(), ['fetch', 'node'])
    await assert.rejects(server.fetch('https://example.invalid/'), { code: 'INVALID_ARGUMENT' })
  })

  it('serves several kinds of rooms, each with its hooks', async (t) => {
    const mirrored = []
    const { yjsOptions, ConfluxProvider } = await entry('yjs.js')
    const server = await listening(t, {
      methods: undefined,
      reduce: undefined,
      rooms: {
        list: {
          methods,
          reduce,
          seed: () => ['seeded'],
          mirror: ({ state }) => mirrored.push(state),
        },
        'text/*': yjsOptions(),
      },
    })
    await visitor(t, server.site, 'ann', { room: 'list' }).perform('append', [1])
    const channel = {
      room: 'text/1',
      url: `${server.site}/conflux`,
      headers: { cookie: 'ann' },
      WebSocket,
    }
    const [one, two] = [1, 2].map(() => new ConfluxProvider(conflux, new Y.Doc(), { channel }))
    t.after(() => [one, two].forEach((provider) => provider.destroy()))
    one.doc.getText().insert(0, 'hello')
    await eventually(() => two.doc.getText().toString() === 'hello')
    two.disconnect()
    await eventually(() => !two.node.status().connected)
    await server.close()
    assert.deepEqual(mirrored.at(-1), ['seeded', 1])
  })

  it('restarts a relay that dies, and stops it on `close`', { skip: needsUnix }, async (t) => {
    const data = folderWith()
    const server = await listening(t, { data })
    const node = visitor(t, server.site, 'ann')
    for (const [i, signal] of ['SIGKILL', 'SIGTERM'].entries()) {
      await node.perform('append', [i])
      process.kill(relaysOf(data)[0], signal)
      await eventually(() => server.errors.filter(({ message }) => /Restarting/.test(message))[i])
    }
    await node.perform('append', [2])
    assert.deepEqual([node.getState(), relaysOf(data).length], [[0, 1, 2], 1])
    await server.close()
    assert.deepEqual(relaysOf(data), [])
  })

  it('is an outage for its pages while it is down, and no refusal', async (t) => {
    const [port, server] = [await freePort(), await appServer(t)]
    const node = visitor(t, `http://127.0.0.1:${port}`, 'ann')
    const performed = node.perform('append', [1])
    await eventually(() => /cannot be reached/.test(node.status().reason))
    await server.listen(port)
    await performed
    assert.deepEqual(
      node.errors.filter(({ code }) => code !== 'RELAY'),
      [],
    )
  })

  it('uses a relay that runs elsewhere', async (t) => {
    const { url } = await secured(t, ['--auth-audience', 'app'])
    const { site } = await listening(t, { url, key: () => secret, audience: 'app' })
    assert.equal((await visitor(t, site, 'ann').perform('whoami')).sub, 'ann')
    await assert.rejects(appServer(t, { url, key: secret }), { code: 'UNAUTHORIZED' })
  })

  it('waits a limited time for its data folder, on request', { skip: needsUnix }, async (t) => {
    const data = folderWith()
    const old = await listening(t, { data })
    await visitor(t, old.site, 'ann').perform('append', [1])
    const impatient = await appServer(t, { data, waitForData: 200 })
    await eventually(() => impatient.errors.some(({ message }) => /another relay/.test(message)))
    await (await appServer(t, { data, waitForData: 600_000 })).close()
    await assert.rejects(
      appServer(t, { data, waitForData: 600_000, idleTimeout: -1 }),
      /idleTimeout/,
    )
    assert.equal(relaysOf(data).length, 1)

    const next = await listening(t, { data, waitForData: 600_000 })
    const bob = visitor(t, next.site, 'bob')
    await Promise.all([bob.perform('append', [2]), old.close()])
    assert.deepEqual([bob.getState(), next.errors], [[1, 2], []])
  })

  it('says why its relay cannot start, and leaves no process', { skip: needsUnix }, async (t) => {
    const [data, taken] = [folderWith({ file: '' }), folderWith()]
    await appServer(t, { data: taken })
    // Locked, but without a database yet: the relay reports that in a response, and does not exit.
    const starting = folderWith()
    linkSync(path.join(taken, 'relay.lock'), path.join(starting, 'relay.lock'))
    for (const [options, message] of [
      [{ relayArgs: ['--nonsense'] }, /unexpected argument '--nonsense'/],
      [{ data: path.join(data, 'file/data') }, /cannot write to .*file.data/],
      [{ data: taken }, /another relay uses.*`waitForData`.*`database`/],
      [{ data: starting }, /another relay uses.*`waitForData`.*`database`/],
      [
        { database: `postgres://ann:hunter2@127.0.0.1:${await freePort()}/app` },
        /^(?!.*hunter2).*cannot use the database/,
      ],
      [{ key: 'short' }, /32 bytes/],
    ])
      await assert.rejects(appServer(t, { data, ...options }), { code: 'RELAY', message })
    assert.deepEqual([relaysOf(data), relaysOf(starting), relaysOf(taken).length], [[], [], 1])
    // None of this has damaged the folder's own key.
    await appServer(t, { data })
  })

  it('explains bad options', { skip: needsUnix }, async (t) => {
    const data = folderWith()
    for (const [options, message] of [
      [{ authorize: undefined }, /`authorize` is required/],
      [{ reduce: undefined }, /`reduce` is required/],
      [{ port: 3000 }, /createServer\(\) has no option `port`/],
      [{ middleware: [() => {}] }, /no option `middleware`: .* `server.express\(\)`/],
      [{ rooms: { a: { middleware: [() => {}] } } }, /no option `middleware`/],
      [{ allowOrigins: ['https://example.org/'] }, /`allowOrigins` must be a list of origins/],
      [{ bus: 'redis://127.0.0.1' }, /`bus` needs `key`/],
      [{ url: 'ws://127.0.0.1/ws', key: secret }, /`data` is for the server's own relay/],
      [{ rooms: { 'a*': {}, ab: {} } }, /`rooms` overlap: "a\*" and "ab"/],
      [{ rooms: { a: { authorize() {} } } }, /`authorize` applies to all rooms/],
    ])
      await assert.rejects(appServer(t, { data, ...options }), { code: 'INVALID_OPTIONS', message })
    assert.deepEqual(relaysOf(data), [])
    const server = await appServer(t)
    assert.throws(() => server.attach(() => {}), {
      code: 'INVALID_ARGUMENT',
      message: /app\.listen/,
    })
    assert.throws(() => conflux({ channel: { room: 'r' }, methods, reduce }), {
      code: 'INVALID_OPTIONS',
      message: /must be a full URL outside a page/,
    })
  })
})
