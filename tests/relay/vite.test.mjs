// `conflux-wasm/vite` in Vite's own command line, with the config of docs/production.md.
import assert from 'node:assert/strict'
import { readFileSync, realpathSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { once } from 'node:events'
import path from 'node:path'
import { describe, it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { needsUnix } from '../needs.mjs'
import { freePort } from '../node/support.mjs'
import { block, listening, project, relaysOf, requestToken, visitor } from './app-server.mjs'
import { eventually, start } from './support.mjs'

const SERVER = `import { deleteRoom } from 'conflux-wasm/server'
  import { methods, reduce } from './app.js'
  const authorize = ({ headers }, room, devUser) => ({ sub: headers.cookie ?? devUser, role: 'write' })
  export default { methods, reduce, authorize, data: 'stored' }
  export const routes = (server) => async ({ url }, response, next) =>
    url === '/ready' ? response.end(await (await server.fetch('/readyz')).text())
    : url === '/delete' ? response.end(await deleteRoom(server, 'gone')) : next()`

const startVite = async (t, command, files) => {
  const cwd = realpathSync(
    project({
      'vite.config.js': (await block('production', 'conflux-wasm/vite')).replace(
        'src/server.ts',
        'server.js',
      ),
      'server.js': SERVER,
      'index.html': 'the page',
      'dist/index.html': 'the built page',
      '.env': 'SECRET=1',
      ...files,
    }),
  )
  const port = await freePort()
  const args = ['node_modules/vite/bin/vite.js', command, '--host', '127.0.0.1', '--port', port]
  const vite = start(t, process.execPath, args, { cwd, env: { ...process.env, NO_COLOR: '1' } })
  await vite.logged(/Local:/)
  const edit = async (name, from, to) => {
    // Vite's watcher drops a change that follows another within 50 ms.
    await sleep(100)
    const file = path.join(cwd, name)
    writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
  }
  return Object.assign(vite, {
    cwd,
    edit,
    site: `http://127.0.0.1:${port}`,
    data: path.join(cwd, 'stored'),
  })
}

const subjectOf = ({ text }) => JSON.parse(Buffer.from(text.split('.')[1], 'base64url')).sub

describe('the Vite plugin', { skip: needsUnix, timeout: 180_000 }, () => {
  it('reloads methods, the reducer and the config, and keeps the rooms', async (t) => {
    const vite = await startVite(t, 'dev')
    const node = visitor(t, vite.site, 'ann')
    const added = []
    const add = async () => added[added.push(await node.perform('add', ['a'])) - 1]
    await add()
    await vite.edit('app.js', '=> text', '=> text.toUpperCase()')
    await eventually(async () => (await add()) === 'A')

    await vite.edit('app.js', 'toUpperCase()', 'toUpperCase(')
    await vite.logged(/conflux: .*pars/i)
    assert.equal(await add(), 'A')
    await vite.edit('app.js', 'toUpperCase(', 'repeat(2)')
    await eventually(async () => (await add()) === 'aa')

    const [before] = relaysOf(vite.data)
    await vite.edit('vite.config.js', /$/, '\n')
    await vite.logged(/server restarted/)
    await add()
    assert.deepEqual(node.getState(), added)
    assert.deepEqual(
      relaysOf(vite.data).map((id) => id === before),
      [false],
    )
    await node.close()

    const reduce = (state = [], action) => (action ? [action, ...state] : state)
    const [old] = relaysOf(vite.data)
    await vite.edit('app.js', '[...state, action]', '[action, ...state]')
    await eventually(() => !relaysOf(vite.data).includes(old))
    const next = visitor(t, vite.site, 'ann', {}, { reduce })
    await next.perform('add', ['b'])
    assert.deepEqual([next.getState()[0], next.getState().length], ['bb', added.length + 1])

    await vite.stop('SIGKILL')
    await eventually(() => relaysOf(vite.data).length === 0)
  })

  it('loads a file that an editor first truncates and then writes', async (t) => {
    // The watcher misses the write, as it does right after another change. Vite waits up to 100 ms
    // for an empty file, in the same process, so the editor's timer always fires first.
    const config = `import { readFileSync, writeFileSync } from 'node:fs'
      import { conflux } from 'conflux-wasm/vite'
      const code = readFileSync('app.js', 'utf8').replace('=> text', '=> text.toUpperCase()')
      const editor = {
        name: 'editor',
        configureServer({ watcher }) {
          watcher.once('change', (file) => {
            watcher.unwatch(file)
            setTimeout(() => writeFileSync(file, code), 80)
          })
        },
      }
      export default { plugins: [editor, conflux({ server: 'server.js' })] }`
    const vite = await startVite(t, 'dev', { 'vite.config.js': config })
    const node = visitor(t, vite.site, 'ann')
    assert.equal(await node.perform('add', ['a']), 'a')
    await vite.edit('app.js', /.*/s, '')
    await eventually(async () => {
      const added = await node.perform('add', ['a'], 30_000).catch(() => assert.fail(vite.log))
      return added === 'A'
    })
    assert.doesNotMatch(vite.log, /conflux: /)
  })

  it('has made-up users and the routes of the app, and serves neither data nor key', async (t) => {
    const vite = await startVite(t, 'dev')
    await vite.logged(/Users: .*\?conflux-user=ann .*\?conflux-user=bob/)
    assert.equal(subjectOf(await requestToken(vite.site, {}, 'room=r&user=bob')), 'bob')
    assert.equal(subjectOf(await requestToken(vite.site)), 'guest')
    assert.equal(await (await fetch(`${vite.site}/ready`)).text(), 'ok\n')
    await fetch(`${vite.site}/delete`)
    await assert.rejects(visitor(t, vite.site, 'ann', { room: 'gone' }).ready, {
      code: 'ROOM_DELETED',
    })
    await visitor(t, vite.site, 'ann').perform('add', ['PRIVATE'])
    const key = readFileSync(path.join(vite.data, 'relay.key'), 'utf8')
    for (const name of [
      '.env',
      'stored/relay.key',
      'stored/rooms.sqlite',
      'stored/rooms.sqlite-wal',
    ]) {
      for (const url of [
        `/${name}`,
        `/${name}?raw`,
        `/${name}?import&raw`,
        `/@fs${vite.cwd}/${name}`,
      ]) {
        const text = await (await fetch(vite.site + url)).text()
        assert.ok(![key, 'PRIVATE', 'SQLite', 'SECRET'].some((it) => text.includes(it)), url)
      }
    }
    // A site whose own name leads to this machine.
    const headers = { host: 'rebound.example.org', origin: 'http://rebound.example.org' }
    const request = http.request(`${vite.site}/conflux/token?room=r&user=ann`, {
      method: 'POST',
      headers,
      agent: false,
    })
    assert.equal((await once(request.end(), 'response'))[0].statusCode, 403)
  })

  it('starts over only for a user whom `authorize` lets write, after the login', async (t) => {
    const code = `import express from 'express'
      import { methods, reduce } from './app.js'
      const roles = { ann: 'write', bob: 'read' }
      const authorize = ({ user }) => ({ sub: user, role: roles[user] })
      export default { methods, reduce, authorize }
      const login = (request, response, next) => next(void (request.user = request.headers.cookie))
      export const routes = (server) => express().use(login, server.express())`
    const { site } = await startVite(t, 'dev', { 'server.js': code })
    const startOver = async (headers) =>
      (await fetch(`${site}/conflux/start-over?name=r`, { method: 'POST', headers })).status
    const read = async () => {
      const node = visitor(t, site, 'bob')
      await node.ready
      return node.getState()
    }
    await visitor(t, site, 'ann').perform('add', ['a'])
    assert.equal(await startOver({}), 401)
    assert.equal(await startOver({ cookie: 'eve' }), 403)
    assert.equal(await startOver({ cookie: 'bob' }), 403)
    assert.equal(await startOver({ cookie: 'ann', origin: 'https://other.example' }), 403)
    assert.deepEqual(await read(), ['a'])
    assert.equal(await startOver({ cookie: 'ann' }), 204)
    assert.deepEqual(await read(), [])
  })

  it('refuses a `data` that is present but empty', async (t) => {
    for (const empty of ['undefined', "''"]) {
      const vite = await startVite(t, 'dev', { 'server.js': SERVER.replace("'stored'", empty) })
      await vite.logged(/Invalid options: `data`/)
    }
  })

  it('reports bad options, and starts once they are fixed', async (t) => {
    const vite = await startVite(t, 'dev', { 'server.js': SERVER.replace('stored', 'public/data') })
    await vite.logged(/`data` must not be in .*public/)
    assert.equal((await requestToken(vite.site, { cookie: 'ann' })).status, 503)
    const performed = visitor(t, vite.site, 'ann').perform('add', ['a'])
    await vite.edit('server.js', 'public/data', 'stored')
    assert.equal(await performed, 'a')
  })

  it('runs in `vite preview`, without made-up users', async (t) => {
    const vite = await startVite(t, 'preview')
    assert.equal(await visitor(t, vite.site, 'ann').perform('add', ['a']), 'a')
    assert.equal((await requestToken(vite.site, {}, 'room=r&user=bob')).status, 403)
    const asAnn = { method: 'POST', headers: { cookie: 'ann' } }
    assert.equal((await fetch(`${vite.site}/conflux/start-over?name=r`, asAnn)).status, 404)
    assert.equal(await (await fetch(vite.site)).text(), 'the built page')
    await vite.stop('SIGTERM')
    await eventually(() => relaysOf(vite.data).length === 0)
  })
})

it("answers an allowed origin's preflight before Vite does", { skip: needsUnix }, async (t) => {
  const origin = 'http://localhost:1234'
  const code = SERVER.replace("data: 'stored'", `allowOrigins: ['${origin}']`)
  const { site } = await startVite(t, 'dev', { 'server.js': code })
  await requestToken(site)
  const request = {
    method: 'OPTIONS',
    headers: { origin, 'access-control-request-method': 'POST' },
  }
  const { headers } = await fetch(`${site}/conflux/token?room=r`, request)
  assert.equal(headers.get('access-control-allow-credentials'), 'true')
})

for (const command of ['dev', 'preview']) {
  const name = `\`vite ${command}\` answers preflights as production does, also while it starts`
  it(name, { skip: needsUnix }, async (t) => {
    const options = { path: '/rooms', allowOrigins: ['http://localhost:1234', 'https://app.test'] }
    // The server's module loads until Vite has received a request.
    const code = `import { subscribe } from 'node:diagnostics_channel'
      ${SERVER.replace("data: 'stored'", `...${JSON.stringify(options)}`)}
      await new Promise((resolve) => {
        subscribe('http.server.request.start', resolve)
        console.log('waiting for a request')
      })`
    const vite = await startVite(t, command, { 'server.js': code })
    const production = await listening(t, options)
    const preflight = async ({ site }, route, origin) => {
      const { status, headers } = await fetch(site + route, {
        method: 'OPTIONS',
        headers: {
          origin,
          'access-control-request-method': 'POST',
          'access-control-request-headers': 'authorization',
        },
      })
      return { status, ...Object.fromEntries(headers), date: undefined }
    }
    await vite.logged(/waiting for a request/)
    // Vite itself allows the last origin.
    for (const origin of [...options.allowOrigins, 'http://localhost:5678']) {
      for (const route of ['/rooms/token?room=r', '/rooms/api/rooms/-/files/states']) {
        const expected = await preflight(production, route, origin)
        assert.deepEqual(await preflight(vite, route, origin), expected)
      }
    }
    assert.equal((await preflight(vite, '/app.js', 'http://localhost:5678')).status, 204)
  })
}
