// The command `conflux`, in projects as people have them: without `"type": "module"`.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { it } from 'node:test'
import { needsUnix } from '../needs.mjs'
import { freePort, packageDir } from '../node/support.mjs'
import { project, relaysOf, requestToken, visitor } from './app-server.mjs'
import { eventually, start } from './support.mjs'

const { bin } = JSON.parse(readFileSync(path.join(packageDir, 'package.json'), 'utf8'))

const RULES = `enum Kind { Old = 'old', New = 'new' }
  export const methods = { add: (text: string) => Kind.Old + ' ' + text }`
const SERVER = `import { reduce } from './app.js'
  import { methods } from '@/rules'
  const data: string = await Promise.resolve('stored')
  const authorize = ({ headers }, room, devUser) => ({ sub: headers.cookie ?? devUser, role: 'write' })
  export default { methods, reduce, authorize, data }
  export const routes = () => async ({ url }, response, next) => {
    if (url === '/fail') throw new Error('the secret cause')
    if (url === '/env') response.end(JSON.stringify([process.env.NODE_ENV, process.env.NAME]))
    else next()
  }`
const FILES = {
  'package.json': '{}',
  'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } } // a comment',
  'src/rules.ts': RULES,
  'server.ts': SERVER,
}

const launch = (t, cwd, args, env) =>
  start(t, process.execPath, [path.join(packageDir, bin.conflux), ...args], {
    cwd,
    env: { ...process.env, NODE_ENV: undefined, ...env },
    killSignal: 'SIGTERM',
  })

const serve = async (t, command, files, env) => {
  const [cwd, port] = [project({ ...FILES, ...files }), await freePort()]
  const it = launch(t, cwd, [command, '--port', port], env)
  const site = `http://127.0.0.1:${port}`
  /** Saves a file as Vim does, and waits for what the command then prints. */
  const save = (name, text, expected = /listening/) => {
    const file = path.join(cwd, name)
    it.log = ''
    writeFileSync(`${cwd}.saved`, text)
    renameSync(`${cwd}.saved`, file)
    return it.logged(expected)
  }
  await it.logged(/listening|has stopped/)
  const get = async (route) => (await fetch(`${site}${route}`)).text()
  return Object.assign(it, { cwd, port, site, save, get })
}

it('`dev` runs TypeScript, restarts after an edit, and keeps the rooms', async (t) => {
  const dev = await serve(t, 'dev')
  const ann = visitor(t, dev.site)
  await ann.perform('add', ['milk'])
  await dev.save('src/rules.ts', RULES.replace('Kind.Old +', 'Kind.New +'))
  await ann.perform('add', ['tea'])
  assert.deepEqual(ann.getState(), ['old milk', 'new tea'])

  await dev.save('src/rules.ts', 'export const methods = {', /rules\.ts:1:24[^]*has stopped/)
  const pending = ann.perform('add', ['jam'])
  await dev.save('src/rules.ts', "export { methods } from './more'", /\.\/more[^]*has stopped/)
  await dev.save('src/more.ts', RULES)
  await pending
  assert.deepEqual(ann.getState(), ['old milk', 'new tea', 'old jam'])
})

it('`dev` also follows ES modules, JSON and .env files', async (t) => {
  const dev = await serve(t, 'dev', {
    'package.json': '{ "type": "module" }',
    'word.js': "export { default } from './word.json' with { type: 'json' }",
    'word.json': '"one"',
    'src/rules.ts': "import word from '../word.js'; export const methods = { add: () => word }",
  })
  const ann = visitor(t, dev.site)
  await ann.perform('add')
  await dev.save('word.json', '"two"')
  await ann.perform('add')
  await dev.save('word.js', "export default 'three'")
  await ann.perform('add')
  assert.deepEqual(ann.getState(), ['one', 'two', 'three'])
  await dev.save('.env.local', '\uFEFFNAME="Ann"\r\n')
  assert.equal(await dev.get('/env'), '["development","Ann"]')
})

it('`dev` waits for a fix after an uncaught error', async (t) => {
  const dev = await serve(t, 'dev', {
    'server.ts': SERVER.replace(
      "throw new Error('the",
      "void Promise.reject(new Error('the",
    ).replace("cause')", "cause'))"),
  })
  await dev.get('/fail')
  await dev.logged(/the secret cause[^]*has stopped\. Save server\.ts/)
  await dev.save('server.ts', SERVER)
  assert.equal(await visitor(t, dev.site).perform('add', ['milk']), 'old milk')
})

it('a signal ends `dev` while the module loops', { skip: needsUnix }, async (t) => {
  const cwd = project({
    'server.js': "require('fs').writeSync(1, `in ${process.pid}.`); for (;;);",
  })
  const dev = launch(t, cwd, ['dev'])
  const [, pid] = await dev.logged(/in (\d+)\./)
  await dev.stop()
  assert.throws(() => process.kill(Number(pid), 0), { code: 'ESRCH' })
})

for (const config of ['jsconfig.json', 'tsconfig.app.json']) {
  it(`the module can use the aliases of ${config}, and what its bundler provides`, async (t) => {
    const { site } = await serve(t, 'start', {
      'tsconfig.json': '{}',
      [config]: FILES['tsconfig.json'],
      'src/rules.ts': `import 'server-only'
        import '@fastify/cookie'
        const { DEV, PROD, MODE } = import.meta.env
        export const methods = { add: () => [Boolean(DEV), Boolean(PROD), MODE] }`,
    })
    assert.deepEqual(await visitor(t, site, 'ann').perform('add'), [false, true, 'production'])
  })
}

const statusOf = async (port, headers) => {
  const options = { host: '127.0.0.1', port, path: '/conflux/token?room=r', method: 'POST' }
  const [response] = await once(http.request({ ...options, headers }).end(), 'response')
  return response.resume().statusCode
}

it("`dev` admits this machine's pages, and no other site", async (t) => {
  const allowed = SERVER.replace('data }', "data, allowOrigins: ['https://my.example'] }")
  const { port } = await serve(t, 'dev', { 'server.ts': allowed })
  for (const [host, origin, status] of [
    ['127.0.0.1:4000', 'http://localhost:3000', 200],
    ['localhost:4000', 'http://[::1]:3001', 200],
    ['192.168.1.5:4000', 'http://192.168.1.5:3000', 200],
    ['my.example', 'https://my.example', 200],
    ['127.0.0.1:4000', 'http://192.168.1.6:3000', 403],
    ['127.0.0.1:4000', 'http://localhost.other.example', 403],
    ['127.0.0.1:4000', 'null', 403],
    ['other.example:4000', 'http://other.example:4000', 403],
  ])
    assert.equal(await statusOf(port, { host, origin }), status, `${origin} at ${host}`)
})

it('`start` has no made-up users, other origins or development secrets', async (t) => {
  const files = { '.env': 'NODE_ENV=development\nNAME=all', '.env.development': 'NAME=public' }
  const { site, port, get } = await serve(t, 'start', files, { NODE_ENV: 'development' })
  assert.equal(await get('/env'), '["production","all"]')
  assert.equal((await requestToken(site)).status, 401)
  assert.equal((await requestToken(site, {}, 'room=r&user=ann')).status, 403)
  assert.equal(await statusOf(port, { cookie: 'ann', origin: 'http://localhost:3000' }), 403)
  assert.equal(await statusOf(port, { cookie: 'ann', host: 'rooms.example' }), 200)
})

it('a failing route is logged, and no file is served', async (t) => {
  const server = await serve(t, 'start')
  assert.match(await server.get('/fail'), /^conflux: the route has failed/)
  await server.logged(/the secret cause/)
  for (const route of ['/', '/server.ts', '/stored/auth.key'])
    assert.match(await server.get(route), /this is the room server/)
})

it("`authorize` gets the request of the module's Express app", async (t) => {
  const { site } = await serve(t, 'start', {
    'server.ts': `import express from 'express'
      import { methods, reduce } from './app'
      export default { methods, reduce, authorize: ({ user }) => ({ sub: user, role: 'write' }) }
      export const routes = (server) =>
        express().use((request, _, next) => ((request.user = 'ann'), next()), server.express())`,
  })
  assert.equal(await visitor(t, site).perform('add', ['milk']), 'milk')
})

for (const command of ['dev', 'start']) {
  it(`\`${command}\` has the data folder of createServer()`, async (t) => {
    const { cwd, log } = await serve(t, command, { 'server.ts': SERVER.replace(', data }', ' }') })
    assert.match(log, /listening at http:\/\/127\.0\.0\.1:\d+\/conflux/)
    assert.equal(existsSync(path.join(cwd, 'conflux-data')), command === 'start')
  })

  for (const signal of ['SIGINT', 'SIGTERM', 'SIGKILL']) {
    it(`\`${command}\` leaves no process after ${signal}`, { skip: needsUnix }, async (t) => {
      const server = await serve(t, command)
      const relays = () => relaysOf(path.join(server.cwd, 'stored'))
      assert.equal(relays().length, 1)
      await server.stop(signal)
      assert.equal(server.child.exitCode, signal === 'SIGKILL' ? null : 0)
      await eventually(() => relays().length === 0)
      await assert.rejects(fetch(server.site))
    })
  }
}

it('a mistake gets its cause, and the exit code 1', async (t) => {
  const taken = http.createServer().listen(0, '127.0.0.1')
  await once(taken, 'listening')
  t.after(() => taken.close())
  const cwd = project({
    ...FILES,
    'named.ts': 'export const authorize = () => null',
    'open.js': "export default { shared: { initial: {} }, data: 'stored' }",
    'public.ts': SERVER.replace('stored', './public/rooms'),
    'throws.ts': "\n\nthrow new Error('Set DATABASE_URL')",
  })
  for (const [args, message, env, folder = cwd] of [
    [[], /expected dev or start.*\n\nUsage/],
    [['serve'], /but got "serve"/],
    [['dev', '--prot', '1'], /'--prot'/],
    [['dev', 'rooms.ts'], /there is no rooms\.ts in /],
    [['dev'], /there is no server\.ts or server\.js in /, {}, project()],
    [['dev', '--port', '80a'], /must be a number up to 65535, and is "80a"/],
    [['dev'], /NODE_ENV is production: use `start`/, { NODE_ENV: 'production' }],
    [['start', 'named.ts'], /^INVALID_OPTIONS: .* as its default export\n$/],
    [['start', 'public.ts'], /`data` must not be in public/],
    [['start', 'open.js'], /`authorize` is required/],
    [['start', 'throws.ts'], /Set DATABASE_URL\n.*throws\.ts:3:/],
    [['start'], /EADDRINUSE.*--port/, { CONFLUX_PORT: taken.address().port }],
  ]) {
    const it = launch(t, folder, args, env)
    await eventually(() => it.hasExited)
    assert.match(it.log, message)
    assert.equal(it.child.exitCode, 1, it.log)
  }
})
