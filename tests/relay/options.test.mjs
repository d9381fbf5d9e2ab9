// Flags and environment variables as people type them, and what the relay reports about itself.
import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, readdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import WebSocket from 'ws'
import { eventually, folderWith, relay, secret, visit } from './support.mjs'

it('understands each spelling of an origin', async (t) => {
  const app = 'https://app.example.org'
  for (const [typed, origin = app] of [
    [`${app}/`],
    ['HTTPS://App.Example.org'],
    [`${app}:443`],
    ['app.example.org'],
    [`${app}/board?x=1`],
    [` ${app}\n`],
    [`"${app}"`],
    [`https://other.example, ${app},`],
    [`"https://other.example,${app}"`],
    ['localhost:5173', 'http://localhost:5173'],
    ['https://bücher.example', 'https://xn--bcher-kva.example'],
    ['capacitor://localhost', 'capacitor://localhost'],
  ]) {
    const server = await relay(t, ['--memory', '--allow-origin', typed])
    const status = async (origin) =>
      (await server.request('/ws?room=r', { headers: { origin } })).status
    assert.equal(await status(origin), 200, typed)
    for (const other of ['http://app.example.org', `${app}:8443`, `${app}.example.com`, 'null'])
      assert.equal(await status(other), 403, typed)
  }
})

it('refuses a value that cannot work, and names its flag', async (t) => {
  for (const [flag, ...values] of [
    [
      '--allow-origin',
      'https://*.example.org',
      'https://a.example https://b.example',
      'https//a.example',
      'wss://a.example',
    ],
    ['--idle-timeout', '0', 'inf', 'NaN', '4,5'],
    ['--ping-interval', '0', 'inf'],
    ['--proxy', 'balancer', '10.0.0.0/33'],
    ['--data', 'postgres://127.0.0.1/rooms'],
    ['--bus', 'redis://127.0.0.1'],
    ...['connections', 'per-address', 'message', 'queue', 'ahead', 'guests', 'room', 'rooms'].map(
      (name) => [`--max-${name}`, '0', '1,000'],
    ),
  ])
    for (const value of values)
      await assert.rejects(
        relay(t, [flag, value]),
        new RegExp(`rror: .*${flag}`),
        `${flag} ${value}`,
      )
  assert.deepEqual(
    await visit(t, await relay(t, ['--idle-timeout', '1e300', '--log-format', 'JSON']), [1]),
    [1],
  )
})

it('pings before a short --idle-timeout is over', async (t) => {
  const server = await relay(t, ['--idle-timeout', '2'])
  const socket = new WebSocket(`${server.url}?room=r&id=a&notices=1`)
  assert.equal(
    await Promise.race(['ping', 'close'].map((name) => once(socket, name).then(() => name))),
    'ping',
  )
})

it('reads times in milliseconds as milliseconds', async (t) => {
  const server = await relay(t, ['--memory', '--auth-key', 'key'], {
    cwd: folderWith({ key: secret }),
  })
  for (const [times, status] of [
    [{ exp: Date.now() - 600e3 }, 401],
    [{ exp: Date.now() + 600e3, nbf: Date.now() }, 200],
    [{ exp: 253402300799 }, 200],
  ]) {
    const text = [{ alg: 'HS256' }, { room: 'r', sub: 'a', role: 'read', ...times }]
      .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.')
    const authorization = `Bearer ${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`
    assert.equal(
      (await server.request('/api/rooms/r', { headers: { authorization } })).status,
      status,
    )
  }
})

it('is not ready while its data folder cannot be written', async (t) => {
  // Permissions would not stop root, but a file in the way does.
  const server = await relay(t, ['--data', 'volume/rooms'], { cwd: folderWith({ volume: '' }) })
  for (const _ of [1, 2, 3]) assert.equal(await server.status('/readyz'), 503)
  assert.equal(await server.metric('dependency_up{dependency="storage"}'), 0)
  rmSync(path.join(server.cwd, 'volume'))
  await server.logged(/works again/)
  assert.equal(server.log.match(/cannot write to volume\/rooms/g).length, 1)
  assert.equal(await server.status('/readyz'), 200)
  assert.deepEqual(readdirSync(server.cwd), [])
})

it('is ready after a room was imported into its unused folder', async (t) => {
  const server = await relay(t)
  await server.command(
    'room',
    'import',
    path.resolve('tests/released/1e9ff57/relay-data/board.room'),
  )
  await eventually(async () => (await server.status('/readyz')) === 200)
})

it('counts every documented close code from zero', async (t) => {
  const server = await relay(t)
  const codes = readFileSync('docs/reference/relay.md', 'utf8').match(/(?<=^\| )\d{4}/gm)
  for (const code of codes) assert.equal(await server.metric(`closed_total{code="${code}"}`), 0)
})
