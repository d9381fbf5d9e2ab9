// `deleteRoom` and `revokeAccess`, on the server and from another process.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { describe, it } from 'node:test'
import { needsUnix } from '../needs.mjs'
import { freePort, packageDir } from '../node/support.mjs'
import { appServer, entry, listening, relaysOf, requestToken, visitor } from './app-server.mjs'
import { eventually, folderWith, secret as key } from './support.mjs'

const backend = await entry('backend.js')
const serverEntry = await entry('server.js')
const required = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm/backend')
const { deleteRoom, revokeAccess, signToken } = serverEntry

const NAMES = ['.', '..', '-', 'a/b', 'a%2Fb', '100%', 'a/../c', ' a b+c ', 'доска 板', '?name=a&#']
const connect = ({ site }) => backend.connectServer({ url: `${site}/conflux`, key })
const tokenOf = (server, room, sub) => server.token(room, { sub, role: 'write' })
const hasError = (node, code) => eventually(() => node.errors.some((it) => it.code === code))

/** The HTTP status with which the relay answers this token. */
const statusOf = async (server, room, token) => {
  const route = `/api/rooms/-/state?${new URLSearchParams({ name: room, create: true })}`
  return (await server.fetch(route, { headers: { authorization: `Bearer ${token}` } })).status
}

for (const name of ['Server', 'connectServer']) {
  describe(name, () => {
    const open = async (t, options) => {
      const server = await listening(t, { key, allowBackend: name !== 'Server', ...options })
      return [name === 'Server' ? server : connect(server), server]
    }

    it('deletes a room for good, also one that is deleted or has never existed', async (t) => {
      const [rooms, server] = await open(t)
      const page = visitor(t, server.site, 'ann')
      await page.perform('append', [1])
      for (const room of ['r', 'r', 'unused']) {
        assert.equal(await deleteRoom(rooms, room), undefined)
        await assert.rejects(rooms.read(room), { code: 'ROOM_DELETED' })
      }
      await hasError(page, 'ROOM_DELETED')
    })

    it('removes one user from one room, who can be let in again at once', async (t) => {
      const members = new Set(['ann', 'bob'])
      const authorize = ({ headers: { cookie: sub } }) => ({
        sub,
        role: members.has(sub) && 'write',
      })
      const [rooms, server] = await open(t, { authorize })
      const page = visitor(t, server.site, 'ann')
      await page.perform('append', [1])
      const others = { r: await tokenOf(rooms, 'r', 'bob'), r2: await tokenOf(rooms, 'r2', 'ann') }
      members.delete('ann')
      assert.equal(await revokeAccess(rooms, 'r', 'ann'), undefined)
      await hasError(page, 'UNAUTHORIZED')
      for (const [room, token] of Object.entries(others))
        assert.equal(await statusOf(server, room, token), 200)
      members.add('ann')
      await page.perform('append', [2])

      for (const sub of ['ann', 0, 7, 'ann', 0, 7]) {
        const before = await tokenOf(rooms, 'r', sub)
        await revokeAccess(rooms, 'r', sub)
        const after = await tokenOf(rooms, 'r', sub)
        assert.equal(await statusOf(server, 'r', before), 401)
        assert.equal(await statusOf(server, 'r', after), 200)
      }
    })

    it('reaches exactly the named room', async (t) => {
      const [rooms, server] = await open(t)
      const all = [...NAMES, 'a', 'c']
      const tokens = await Promise.all(all.map((room) => tokenOf(rooms, room, 'ann')))
      for (const [i, room] of NAMES.entries()) {
        assert.equal(await statusOf(server, room, tokens[i]), 200, room)
        await revokeAccess(rooms, room, 'ann')
        assert.equal(await statusOf(server, room, tokens[i]), 401, room)
        await deleteRoom(rooms, room)
        await assert.rejects(rooms.read(room), { code: 'ROOM_DELETED' }, room)
      }
      for (const room of ['a', 'c'])
        assert.equal(await statusOf(server, room, tokens[all.indexOf(room)]), 200)
    })

    it('rejects bad arguments, and changes nothing', async (t) => {
      const [rooms, server] = await open(t, { rooms: 'r*' })
      const token = await tokenOf(rooms, 'r', 'ann')
      const refuses = (call, message) => assert.rejects(call, { code: 'INVALID_ARGUMENT', message })
      for (const sub of [undefined, null, '', 1.5, NaN, { sub: 'ann' }, ['ann']])
        await refuses(revokeAccess(rooms, 'r', sub), /revokeAccess\(\) expects a user's id/)
      for (const call of [deleteRoom, (on, room, more) => revokeAccess(on, room, 'ann', more)]) {
        for (const room of [undefined, null, '', 7, ['r']])
          await refuses(call(rooms, room), /a room's name/)
        for (const wrong of [undefined, 'r', {}, Promise.resolve(rooms)])
          await refuses(call(wrong, 'r'), /`await createServer\(\)` or `connectServer\(\)`/)
        await refuses(call(rooms, 'r', { timeout: 0 }), /`timeout`/)
        await refuses(call(rooms, 'r', { roomPrefix: '' }), /roomPrefix/)
        await assert.rejects(call(rooms, 'other'), /`rooms`/)
      }
      assert.equal(await statusOf(server, 'r', token), 200)
    })

    it('retries while the relay restarts', { skip: needsUnix }, async (t) => {
      const data = path.join(folderWith(), 'data')
      const [rooms, server] = await open(t, { data })
      const token = await tokenOf(rooms, 'r2', 'ann')
      process.kill(relaysOf(data)[0], 'SIGKILL')
      const patient = { timeout: 60_000 }
      await Promise.all([
        deleteRoom(rooms, 'r', patient),
        revokeAccess(rooms, 'r2', 'ann', patient),
      ])
      await assert.rejects(rooms.read('r'), { code: 'ROOM_DELETED' })
      assert.equal(await statusOf(server, 'r2', token), 401)
    })
  })
}

/** The relay's answer to a token whose user was revoked while `authorize` was running. */
const statusAfter = async (t, revoke) => {
  const authorize = async () => {
    const user = { sub: 'ann', role: 'write' }
    await revoke(server)
    return user
  }
  const server = await listening(t, { key, allowBackend: true, authorize })
  return statusOf(server, 'r', (await requestToken(server.site)).text)
}

it('revokeAccess covers a token that `authorize` was still deciding on', async (t) => {
  assert.equal(await statusAfter(t, (server) => revokeAccess(server, 'r', 'ann')), 401)
  assert.equal(await statusAfter(t, (server) => revokeAccess(connect(server), 'r', 'ann')), 401)
})

it("`authorize` can still end a user's earlier sessions with the HTTP route", async (t) => {
  const init = { method: 'POST', body: JSON.stringify({ sub: 'ann', room: 'r' }) }
  const revoke = async (server) => assert.ok((await server.fetch('/api/revocations', init)).ok)
  assert.equal(await statusAfter(t, revoke), 200)
})

it('the functions of each entry take both kinds of server', async (t) => {
  const server = await listening(t, { key, allowBackend: true })
  for (const [i, functions] of [serverEntry, backend, required].entries()) {
    for (const [j, rooms] of [server, connect(server)].entries()) {
      await functions.revokeAccess(rooms, `r${i}${j}`, 'ann')
      await functions.deleteRoom(rooms, `r${i}${j}`)
      await assert.rejects(server.read(`r${i}${j}`), { code: 'ROOM_DELETED' })
    }
  }
  await server.close()
  await assert.rejects(deleteRoom(server, 'r'), { code: 'CLOSED' })
})

it('connectServer waits for a server that is starting, until its timeout', async (t) => {
  const port = await freePort()
  const rooms = connect({ site: `http://127.0.0.1:${port}` })
  const server = await appServer(t, { key, allowBackend: true })
  const waiting = [deleteRoom(rooms, 'r'), revokeAccess(rooms, 'r2', 'ann')]
  const failure = { code: 'RELAY', applied: 'unknown' }
  await assert.rejects(deleteRoom(rooms, 'r3', { timeout: 100 }), failure)
  await server.listen(port)
  await Promise.all(waiting)
  await assert.rejects(rooms.read('r'), { code: 'ROOM_DELETED' })
})

it("the gateway needs `allowBackend`, a server's token and one of its rooms", async (t) => {
  const off = connect(await listening(t, { key }))
  for (const call of [deleteRoom, (...args) => revokeAccess(...args, 'ann')])
    await assert.rejects(call(off, 'r'), /404.*`allowBackend`/)

  const server = await listening(t, { key, rooms: 'r*', allowBackend: true })
  const send = async (method, route, token, body) => {
    const init = { method, headers: { authorization: `Bearer ${token}` }, body }
    return (await fetch(`${server.site}/conflux/api/${route}`, init)).status
  }
  const revoke = (token, body) => send('POST', 'revocations?name=r', token, JSON.stringify(body))
  const judge = (claims) => signToken({ key, sub: 'backend', role: 'judge', ...claims })
  const anns = signToken({ key, sub: 'ann', role: 'write', roomPrefix: '' })
  const { text: pages } = await requestToken(server.site, { cookie: 'bob' })
  const forged = judge({ key: `not ${key}`, room: 'r' })
  for (const [token, status] of Object.entries({ '': 403, [pages]: 403, [forged]: 401 })) {
    assert.equal(await send('DELETE', 'rooms/-?name=r', token), status)
    assert.equal(await revoke(token, { sub: 'ann', room: 'r' }), status)
  }
  const [forOne, forAll] = [judge({ room: 'r' }), judge({ roomPrefix: '' })]
  assert.equal(await send('DELETE', 'rooms/-?name=other', forAll), 404)
  assert.equal(await send('DELETE', 'rooms/-?name=r&name=other', forAll), 400)
  assert.equal(await send('PUT', 'rooms/-?name=r', forOne), 405)
  assert.equal(await revoke(forAll, { sub: 'ann' }), 404)
  assert.equal(await revoke(judge({ room: 'other' }), { sub: 'ann', room: 'other' }), 404)
  for (const rooms of [{ room: 'other' }, { roomPrefix: '' }])
    assert.equal(await revoke(forOne, { sub: 'ann', ...rooms }), 403)
  assert.equal(await statusOf(server, 'r', anns), 200)
  const headers = { authorization: `Bearer ${anns}` }
  assert.equal((await server.fetch('/api/rooms/other/info', { headers })).status, 404)
})
