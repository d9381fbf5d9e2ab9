// Runs docs/production.md and docs/backend.md as written, with Express, Caddy and PostgreSQL.
import assert from 'node:assert/strict'
import { mkdirSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { freePort, imported as conflux, packageDir, snippets } from '../node/support.mjs'
import { call, judgeToken, secured, sign } from './backend.mjs'
import { postgres } from './servers.mjs'
import { eventually, folderWith, join, relay, run, secret, start } from './support.mjs'

const methods = { add: (text) => text }
const reduce = (state = [], action) => (action ? [...state, action] : state)
const blocks = async (page, language) =>
  (await snippets(`docs/${page}.md`, language)).map(({ code }) => code)

const project = (files) => {
  const cwd = folderWith({
    'package.json': '{"type": "module"}',
    'app.js': `export const methods = { add: ${methods.add} }, reduce = ${reduce}`,
    ...files,
  })
  mkdirSync(path.join(cwd, 'node_modules'))
  symlinkSync(packageDir, path.join(cwd, 'node_modules/conflux-wasm'), 'junction')
  for (const name of ['express', 'pg', 'ws'])
    symlinkSync(
      path.resolve('node_modules', name),
      path.join(cwd, 'node_modules', name),
      'junction',
    )
  return cwd
}

it(
  'docs/production.md gives each user exactly their documents',
  { skip: needs('caddy', 'openssl'), timeout: 120_000 },
  async (t) => {
    const [[commands], [server, page, deleting], [caddyfile]] = await Promise.all(
      ['sh', 'js', 'Caddyfile'].map((language) => blocks('production', language)),
    )
    const [relayPort, appPort, port] = [await freePort(), await freePort(), await freePort()]
    const site = `127.0.0.1:${port}`
    const local = (text) =>
      text
        .replaceAll('8080', relayPort)
        .replaceAll('3000', appPort)
        .replace(/^example\.org/, `http://${site}`)
        .replace(/s:\/\/example\.org/, `://${site}`)
    const cwd = project({
      'server.js': local(server + deleting),
      'dist/index.html': 'the app',
      Caddyfile: `{\n\tadmin off\n\tdefault_bind 127.0.0.1\n}\n${local(caddyfile)}`,
      'permissions.js': `export const userOf = (request) => request.get('cookie')
      export const roleOf = (sub, room) => ({ 'ann doc-1': 'write', 'ann doc-2': 'write', 'bob doc-1': 'read' })[sub + ' ' + room]`,
    })
    const [makeKey, startRelay] = local(commands).trim().split('\n')
    await run('sh', ['-c', makeKey], { cwd })
    await relay(t, startRelay.split(' ').slice(1), { cwd, port: relayPort })
    start(t, process.execPath, ['server.js'], { cwd })
    start(t, 'caddy', ['run'], {
      cwd,
      env: { ...process.env, HOME: cwd, XDG_CONFIG_HOME: cwd, XDG_DATA_HOME: cwd },
    })
    await eventually(() =>
      fetch(`http://${site}/`).then(
        async (response) => (await response.text()) === 'the app',
        () => false,
      ),
    )

    const open = (user, room) => {
      const create = ({ channel, ...options }) =>
        conflux({ ...options, channel: { ...channel, WebSocket } })
      const request = (url, options) =>
        fetch(`http://${site}${url}`, { ...options, headers: { cookie: user } })
      const node = new Function(
        'conflux',
        'fetch',
        'methods',
        'reduce',
        `${local(page)}; return openDocument`,
      )(
        create,
        request,
        methods,
        reduce,
      )(room)
      t.after(() => node.close())
      return node
    }
    await Promise.all(['doc-1', 'doc-2'].map((room) => open('ann', room).perform('add', [room])))
    const reader = open('bob', 'doc-1')
    await reader.ready
    assert.deepEqual(reader.getState(), ['doc-1'])
    await assert.rejects(reader.perform('add', ['x']), { code: 'FORBIDDEN' })
    assert.match(
      (await new Promise((resolve) => open('bob', 'doc-2').on('error', resolve))).message,
      /no access to doc-2: 403/,
    )
    for (const hidden of ['/metrics', '/api/rooms', '/relay.key'])
      assert.equal((await fetch(`http://${site}${hidden}`)).status, 404, hidden)

    const remove = async (cookie) =>
      (await fetch(`http://${site}/documents/doc-1`, { method: 'DELETE', headers: { cookie } }))
        .status
    // `RELAY` only reports the closed connection.
    const stopped = new Promise((resolve) =>
      reader.on('error', (error) => error.code !== 'RELAY' && resolve(error)),
    )
    assert.deepEqual(
      [await remove('bob'), await remove('ann'), (await stopped).code],
      [403, 204, 'ROOM_DELETED'],
    )
  },
)

it(
  'docs/backend.md seeds rooms from PostgreSQL, and mirrors them until it is stopped',
  { skip: needs('postgres', 'openssl'), timeout: 120_000 },
  async (t) => {
    const [[table], [code]] = await Promise.all(
      ['sql', 'js'].map((language) => blocks('backend', language)),
    )
    const [database, server] = [
      await (await postgres(t)).database(),
      await secured(t, ['--memory']),
    ]
    await database.sql(table, `INSERT INTO documents VALUES ('doc-old', '["imported"]')`)
    const cwd = project({
      'relay.key': secret,
      'server.js': code.replace('ws://127.0.0.1:8080/ws', server.url),
    })
    const service = start(t, process.execPath, ['server.js'], {
      cwd,
      env: { ...process.env, DATABASE_URL: database.url },
    })
    const nodes = ['doc-old', 'doc-new'].map((room) =>
      join(t, server, { room, token: sign({ room }) }, { methods, reduce }),
    )
    for (const node of nodes) await node.perform('add', ["it's \0 \ud83d"])
    await call(server, 'DELETE /api/rooms/{room}', { room: 'doc-gone', token: judgeToken() })
    await eventually(() => database.sql("SELECT room FROM documents WHERE room = 'doc-gone'"))
    await service.stop('SIGTERM')
    assert.equal(service.child.exitCode, 0, service.log)
    assert.equal(
      await database.sql('SELECT room, state FROM documents ORDER BY room'),
      `doc-gone|\ndoc-new|["it's \\u0000 \\ud83d"]\ndoc-old|["imported","it's \\u0000 \\ud83d"]`,
    )
  },
)
