// `token`, `read` and `perform`, on the server and from another process, and `onPerform`.
import assert from 'node:assert/strict'
import { copyFileSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { inspect } from 'node:util'
import { freePort, packageDir, reduce } from '../node/support.mjs'
import { appServer, entry, listening, methods, requestToken, visitor } from './app-server.mjs'
import { eventually, folderWith, program, run, secret as key } from './support.mjs'

const { connectServer } = await entry('backend.js')
const { serverOnly } = await entry('methods.js')
const { signToken } = await entry('server.js')

const ann = { sub: 'ann', name: 'Ann' }
const profile = ({ sub }) => ({ id: sub })
const app = {
  key,
  profile,
  rooms: 'r*',
  methods: { ...methods, grant: serverOnly(methods.whoami), refuse: () => new Error('no') },
  seed: ({ room }) => [room],
}

const CLIENTS = {
  Server: (server) => server,
  connectServer: ({ site }, more) =>
    connectServer({ url: `${site}/conflux/`, key, profile, ...more }),
}

for (const [name, connect] of Object.entries(CLIENTS)) {
  describe(name, () => {
    const open = async (t, options, more) => {
      const server = await listening(t, { ...app, allowBackend: name !== 'Server', ...options })
      return [connect(server, more), server]
    }

    it("issues a user's token for one room", async (t) => {
      const [rooms, server] = await open(t)
      const token = await rooms.token('r', { ...ann, role: 'write', roomPrefix: '' })
      const node = visitor(t, server.site, null, { token })
      assert.deepEqual(await node.perform('whoami'), { ...ann, room: 'r' })
      await assert.rejects(node.perform('grant'), { code: 'FORBIDDEN' })
      const headers = { authorization: `Bearer ${token}` }
      assert.equal((await server.fetch('/api/rooms/r2', { headers })).status, 403)
      for (const user of [{ ...ann, role: 'judge' }, ann, undefined])
        await assert.rejects(rooms.token('r', user), { code: 'INVALID_ARGUMENT' })
    })

    it('reads a new room from `seed`, while `/state` does not', async (t) => {
      const [rooms, server] = await open(t)
      assert.equal((await server.fetch('/api/rooms/r/state')).status, 404)
      const headers = {
        authorization: `Bearer ${await rooms.token('r', { ...ann, role: 'read' })}`,
      }
      assert.equal((await server.fetch('/api/rooms/r/state?create=true', { headers })).status, 403)
      for (const room of ['r', 'r/../ü &?']) {
        const [first] = await Promise.all([rooms.read(room), rooms.read(room)])
        await rooms.perform(room, 'append', [1, undefined])
        const next = await rooms.read(room)
        assert.deepEqual(
          [first.state, next.state, next.index > first.index],
          [[room], [room, 1], true],
        )
      }
      await assert.rejects(rooms.read('other'), /`rooms`/)
      await server.fetch('/api/rooms/r', { method: 'DELETE' })
      await assert.rejects(rooms.read('r'), { code: 'ROOM_DELETED' })
    })

    it('reads a document as its pages show it', async (t) => {
      const shared = { initial: { title: 'New' }, merge: { due: { kind: 'date' } } }
      const seed = () => ({ due: new Date(5) })
      const [rooms] = await open(
        t,
        { methods: undefined, reduce: undefined, shared, seed },
        { shared },
      )
      assert.deepEqual((await rooms.read('r')).state, { title: 'New', due: new Date(5) })
    })

    it('performs for a user, once for each key', async (t) => {
      const [rooms, server] = await open(t, { history: '1d' })
      const grant = () => rooms.perform('r', 'grant', [], { as: ann, idempotencyKey: '注文 1' })
      const actions = [...(await Promise.all([grant(), grant()])), await grant()]
      assert.deepEqual(actions, Array(3).fill({ ...ann, room: 'r' }))
      const history = await (await server.fetch('/api/rooms/r/history/actions')).json()
      assert.deepEqual(
        history.map(({ performer }) => [performer.name, performer.profile.id]),
        [['Ann', 'ann']],
      )
      await assert.rejects(rooms.perform('r', 'refuse'), { message: 'no', applied: 'no' })
      await assert.rejects(rooms.perform('r', 'append', [NaN]), { code: 'NOT_JSON' })
      for (const rest of [[[undefined, 1]], [[], { as: undefined }], [[], { user: ann }]])
        await assert.rejects(rooms.perform('r', 'grant', ...rest), { code: 'INVALID_ARGUMENT' })
    })
  })
}

it("the gateway forwards a backend's requests only on request, and only for a server's token", async (t) => {
  const [off, on] = [await listening(t, app), await listening(t, { ...app, allowBackend: true })]
  await assert.rejects(CLIENTS.connectServer(off).read('r'), /404.*`allowBackend`/)
  const { text: users } = await requestToken(on.site, { cookie: 'ann' })
  const forged = signToken({ key: `not ${key}`, sub: 'ann', role: 'judge', room: 'r' })
  for (const [headers, status] of [
    [{}, 403],
    [{ authorization: `Bearer ${users}` }, 403],
    [{ authorization: `Bearer ${forged}` }, 401],
    [{ authorization: `Bearer ${forged}`, 'conflux-token': `Bearer ${users}` }, 403],
    [{ authorization: `Bearer ${users}`, 'conflux-token': `Bearer ${forged}` }, 401],
  ]) {
    for (const [method, route] of Object.entries({ GET: 'state', POST: 'perform' })) {
      const url = `${on.site}/conflux/api/rooms/-/${route}?name=r`
      assert.equal((await fetch(url, { method, headers })).status, status)
    }
  }
})

it("connectServer names its key if that differs from the server's", async (t) => {
  const server = await listening(t, { ...app, allowBackend: true })
  const rooms = CLIENTS.connectServer(server, { key: `"${key}"` })
  for (const call of [() => rooms.read('r'), () => rooms.perform('r', 'whoami')])
    await assert.rejects(call, { code: 'UNAUTHORIZED', message: /`key` must be exactly/ })
})

it('read waits until a migration has finished or failed', async (t) => {
  const [data, rooms] = [path.join(folderWith(), 'data'), ['r1', 'r2', 'r3', 'r4']]
  const old = await appServer(t, { ...app, data })
  for (const room of rooms) await old.perform(room, 'append', ['milk'])
  await old.close()
  const migrate = (texts) => {
    if (texts[0] === 'r4') throw new Error('no')
    return { texts }
  }
  const next = { data, version: 2, migrate, seed: undefined, reduce: (state = {}) => state }
  const server = await appServer(t, { ...app, ...next })
  for (const room of rooms.slice(0, 3)) {
    const { state, version } = await server.read(room)
    assert.deepEqual([state, version], [{ texts: [room, 'milk'] }, 2])
  }
  for (let i = 0; i < 2; i++) {
    const { state, version } = await server.read('r4')
    assert.deepEqual([state, version], [['r4', 'milk'], 1])
  }
  await eventually(() => server.errors.some(({ code }) => code === 'MIGRATION_FAILED'))
})

it('connectServer needs no other file, and repeats only what is safe to repeat', async (t) => {
  const [port, file] = [await freePort(), path.join(folderWith(), 'alone.mjs')]
  copyFileSync(path.join(packageDir, 'backend.js'), file)
  const rooms = (await import(pathToFileURL(file))).connectServer({
    url: `http://127.0.0.1:${port}/conflux`,
    key,
  })
  const server = await appServer(t, { ...app, authorize: undefined, allowBackend: true })
  const waiting = [rooms.read('r'), rooms.perform('r', 'append', [1], { idempotencyKey: 'a' })]
  await assert.rejects(rooms.perform('r', 'append', [2]), { code: 'RELAY', applied: 'unknown' })
  await assert.rejects(rooms.read('r', { timeout: 100 }), /ECONNREFUSED/)
  await server.listen(port)
  await Promise.all(waiting)
  assert.deepEqual((await rooms.read('r')).state, ['r', 1])
})

it('`onPerform` sees every verdict, and `onError` the bugs, without arguments', async (t) => {
  const [verdicts, errors] = [[], []]
  const { site } = await listening(t, {
    maxActionBytes: 1_000,
    methodTimeout: '0.5s',
    onPerform: (verdict) => verdicts.push(verdict),
    onError: (...both) => errors.push(both),
    reduce: (state, action) => (action?.state ? [0 / 0] : reduce(state, action)),
    methods: {
      id() {
        return this.performId
      },
      nothing() {},
      refuse: () => Object.assign(new Error('no'), { code: 'TAKEN' }),
      large: () => 'x'.repeat(2_000),
      average: () => ({ average: 0 / 0 }),
      state: () => ({ state: true }),
      async late() {},
      bug: () => null.title,
      loop() {
        for (;;);
      },
    },
  })
  const bugs = {
    average: 'NOT_JSON',
    state: 'NOT_JSON',
    late: 'ASYNC_METHOD',
    bug: 'METHOD_FAILED',
    loop: 'METHOD_FAILED',
  }
  const all = {
    id: undefined,
    nothing: undefined,
    refuse: 'TAKEN',
    large: 'TOO_LARGE',
    missing: 'UNKNOWN_METHOD',
    ...bugs,
  }
  const node = visitor(t, site, 'ann')
  const [{ value: id }] = await Promise.allSettled(
    Object.keys(all).map((it) => node.perform(it, ['hunter2'])),
  )
  assert.deepEqual(verdicts[0], {
    room: 'r',
    user: 'ann',
    method: 'id',
    performId: id,
    error: undefined,
  })
  assert.deepEqual(
    verdicts.map(({ method, error }) => [method, error?.code]),
    Object.entries(all),
  )
  assert.deepEqual(
    errors.map(([{ method, code, room, user, performId }, second]) => [
      method,
      code,
      room,
      user,
      performId,
      second,
    ]),
    Object.entries(bugs).map((it, i) => [...it, 'r', 'ann', verdicts[5 + i].performId, 'r']),
  )
  assert.doesNotMatch(inspect([verdicts, errors], { depth: null }), /hunter2/)

  await assert.rejects(node.perform('id', ['x'.repeat(500_000)]), { code: 'TOO_LARGE' })
  assert.deepEqual([verdicts[10].method, verdicts[10].error.code], ['id', 'TOO_LARGE'])
})

it('a failure of `onPerform` is reported, and changes no verdict', async (t) => {
  const server = await appServer(t, { onPerform: async () => assert.fail() })
  assert.equal(await server.perform('r', 'append', [1]), 1)
  assert.equal((await eventually(() => server.errors[0])).code, 'HOOK_FAILED')
})

for (const history of [undefined, '30d']) {
  it(`\`room log\` prints the last actions ${history ? 'with' : 'without'} a history`, async (t) => {
    const data = folderWith()
    const server = await appServer(t, { data, history })
    const as = { sub: 7, name: 'Ann\n\x1b' }
    for (const n of [1, 2, 3]) await server.perform('r', 'append', [{ n }], { as })
    await server.close()
    const log = (room) => run(program, ['room', 'log', room, '--limit', '2', '--data', data])
    const rows = (await log('r'))
      .trim()
      .split('\n')
      .map((line) => line.split('\t'))
    assert.deepEqual(
      rows.map((row) => row.slice(2)),
      [2, 3].map((n) => ['Ann\\u000a\\u001b', `{"n":${n}}`]),
    )
    assert.match(rows[0][1], history ? /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/ : /^-$/)
    await assert.rejects(log('other'), /no room "other"/)
  })
}

it('`listen` serves tokens beside `express`, and a closed server says so', async (t) => {
  const server = await listening(t)
  server.express()
  assert.equal((await requestToken(server.site, { cookie: 'ann' })).status, 200)
  await server.close()
  await assert.rejects(server.read('r'), { code: 'CLOSED' })
})

it("a method reads the current status of the server's node", async (t) => {
  function status() {
    return this.status()
  }
  const server = await appServer(t, { methods: { status } })
  const [first, next] = [await server.perform('r', 'status'), await server.perform('r', 'status')]
  assert.deepEqual(
    [next.role, next.access, next.lastIndex > first.lastIndex],
    ['judge', 'judge', true],
  )
})
