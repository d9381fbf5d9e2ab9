// Servers start closed: what a relay, `createServer` and a new project refuse by default.
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import { buildSync } from 'esbuild'
import { needsUnix } from '../needs.mjs'
import { imported as conflux, freePort, methods, reduce } from '../node/support.mjs'
import { appServer, project, requestToken } from './app-server.mjs'
import { call, enter, judge, judgeToken, secured, sign } from './backend.mjs'
import { FILES, hashOf, openFiles, photo } from './files.mjs'
import { serve, user } from './service.mjs'
import { eventually, folderWith, join, relay, secret, start, visit } from './support.mjs'
import { templateFiles } from './template-app.mjs'

const withKey = (t, args = []) =>
  relay(t, ['--auth-key', 'key', ...args], { cwd: folderWith({ key: secret }) })

describe('a relay', { concurrency: true, timeout: 60_000 }, () => {
  it('with a key lets no page judge, and tells those that wait how to allow it', async (t) => {
    const server = await withKey(t)
    const token = sign({ room: 'doc-1' })
    const page = join(t, server, { room: 'doc-1', token })
    const told = new Promise((resolve) => page.on('error', resolve))
    const performed = page.perform('append', ['waits'])
    const { code, message } = await Promise.race([told, performed])
    assert.equal(code, 'NO_JUDGE')
    assert.match(message, /--judges all/)
    for (const [route, options] of [
      ['GET /api/rooms/{room}/state', { query: { timeout: 1, create: true } }],
      ['POST /api/rooms/{room}/perform', { body: { method: 'append', timeout: 1 } }],
    ]) {
      const { code, body } = await call(server, route, { token, ...options })
      assert.equal(code, 'NO_JUDGE')
      assert.match(body.error.message, /--judges all/)
    }
    await serve(t, server)
    assert.equal(await performed, 'waits')
  })

  it('lets pages judge with --judges all', async (t) => {
    const page = join(t, await withKey(t, ['--judges', 'all']), { token: sign({ room: 'r' }) })
    assert.equal(await page.perform('append', ['mine']), 'mine')
  })

  it('without a key refuses tokens, whose limits it cannot enforce', async (t) => {
    const server = await relay(t)
    await visit(t, server, [1])
    const token = sign({ room: 'r', role: 'read' })
    assert.equal((await enter(t, server, token, 'r')).outcome, 4401)
    await assert.rejects(join(t, server, { token }).ready, {
      code: 'UNAUTHORIZED',
      message: /--auth-key/,
    })
    const body = { method: 'append', args: [2] }
    assert.deepEqual(await server.perform(body, { token }), [401, 'UNAUTHORIZED'])
    assert.deepEqual(await visit(t, server), [1])
  })

  it('without a key does not listen beyond this machine', async (t) => {
    // No machine has this address, so a relay that accepted it still could not listen.
    await assert.rejects(relay(t, ['--host', '192.0.2.1']), /--auth-key.*--open/)
  })
})

describe('an empty location of the rooms', () => {
  it('stops a relay, whatever its folder holds', async (t) => {
    const first = await relay(t)
    await visit(t, first, [1])
    await first.stop()
    for (const empty of ['', ' ', '""']) {
      for (const name of ['CONFLUX_DATABASE', 'CONFLUX_BUS']) {
        const options = { cwd: first.cwd, env: { [name]: empty } }
        await assert.rejects(relay(t, [], options), new RegExp(`${name} .* is empty`))
      }
      for (const flag of ['--database', '--bus', '--data'])
        await assert.rejects(relay(t, [flag, empty], first), new RegExp(`rror: .*${flag}`))
    }
  })

  it('stops `createServer`', async (t) => {
    for (const name of ['data', 'database', 'bus', 'url']) {
      for (const empty of [undefined, null, '', ' ']) {
        await assert.rejects(appServer(t, { key: secret, [name]: empty }), {
          code: 'INVALID_OPTIONS',
          message: new RegExp(`\`${name}\``),
        })
      }
    }
    process.env.CONFLUX_BUS = ''
    t.after(() => delete process.env.CONFLUX_BUS)
    await assert.rejects(appServer(t), { code: 'RELAY', message: /CONFLUX_BUS .* is empty/ })
  })
})

describe('with tokens, a writer cannot remove a file', () => {
  it('on a relay', async (t) => {
    const server = await secured(t, FILES)
    const own = openFiles(await judge(t, server, 'r'))
    const token = sign({ room: 'r' })
    const file = await own.add(photo(1, 100))
    const remove = (token) =>
      call(server, 'DELETE /api/rooms/{room}/files/{id}', { token, room: 'r', id: file.id })
    assert.equal((await remove(token)).code, 'FORBIDDEN')
    assert.equal(await hashOf(await own.get(file)), file.id)
    assert.equal((await remove(judgeToken())).status, 200)
    await assert.rejects(own.get(file), { code: 'NOT_FOUND' })
  })

  it('and an attempt does not cancel its upload', async (t) => {
    const server = await secured(t, FILES)
    const own = openFiles(await judge(t, server, 'r'))
    const files = openFiles(join(t, server, { token: () => sign({ room: 'r' }) }))
    const uploading = new Promise((resolve) => files.subscribe(() => resolve(files.uploads()[0])))
    const added = files.add(photo(2, 2e6))
    const file = { ...(await uploading), type: 'image/jpeg' }
    await assert.rejects(files.remove(file), { code: 'FORBIDDEN', message: /your server/ })
    assert.equal(await hashOf(await own.get(await added)), file.id)
  })

  it('nor in a memory room that has a judge', async (t) => {
    const [server, writer] = ['judge', 'write'].map((role) =>
      conflux({ channel: { name: 'memory', room: 'closed', role }, methods, reduce }),
    )
    t.after(() => Promise.all([server.close(), writer.close()]))
    await writer.ready
    const file = await openFiles(writer).add(photo(3, 100))
    await assert.rejects(openFiles(writer).remove(file), { code: 'FORBIDDEN' })
    await openFiles(server).get(file)
    await openFiles(server).remove(file)
    await assert.rejects(openFiles(writer).get(file), { code: 'NOT_FOUND' })
  })
})

it("`serveRooms` gives a bug's message only to `onError`", async (t) => {
  const server = await secured(t)
  const errors = []
  const bug = () => {
    throw new TypeError('the password is SECRET')
  }
  await serve(t, server, { methods: { bug }, onError: (error) => errors.push(error) })
  await assert.rejects(user(t, server).perform('bug'), { message: /^[^:]*server: see its log$/ })
  assert.match((await eventually(() => errors[0])).message, /SECRET/)
})

it('a fixed cluster with `members` needs `storage`, unless it is all in memory', async () => {
  const options = { id: 'a', members: ['a'], methods, reduce }
  const channel = { name: 'broadcast', channel: 'closed' }
  assert.throws(() => conflux({ ...options, channel }).close(), {
    code: 'INVALID_OPTIONS',
    message: /`storage` is required/,
  })
  for (const more of [
    { channel, storage: 'memory' },
    { channel: { ...channel, name: 'memory' } },
  ]) {
    const node = conflux({ ...options, ...more })
    assert.equal(await node.perform('append', [1]), 1)
    await node.close()
  }
})

for (const api of ['document', 'reducer']) {
  it(`a new ${api} project admits nobody in production`, { skip: needsUnix }, async (t) => {
    const cwd = project(templateFiles('devices', api))
    const entry = { entryPoints: ['src/start.ts'], outfile: 'start.js', absWorkingDir: cwd }
    buildSync({ ...entry, bundle: true, packages: 'external', platform: 'node', format: 'esm' })
    // Not even a careless environment opens it.
    const env = { ...process.env, PORT: await freePort(), NODE_ENV: 'development' }
    const server = start(t, process.execPath, ['start.js'], { cwd, env })
    const [site] = await server.logged(/http:[^\s]*\d/)
    assert.equal((await requestToken(site, {}, 'room=app')).status, 401)
    assert.equal((await requestToken(site, {}, 'room=app&user=guest')).status, 403)
    await server.logged(/no login yet/)
    assert.ok(existsSync(path.join(cwd, 'conflux-data/rooms.sqlite')))
  })
}
