// The command `conflux`: its restarts, environment, routes and signals.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { utimesSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import http from 'node:http'
import path from 'node:path'
import { it } from 'node:test'
import { needsUnix } from '../needs.mjs'
import { freePort } from '../node/support.mjs'
import { project, relaysOf, requestToken, visitor } from './app-server.mjs'
import { FILES, RULES, SERVER, launch, serve } from './command.mjs'
import { eventually, run } from './support.mjs'

it('`dev` runs TypeScript, restarts after an edit, and keeps the rooms', async (t) => {
  const dev = await serve(t, 'dev')
  const ann = visitor(t, dev.site)
  await ann.perform('add', ['milk'])
  await dev.save('src/rules.ts', RULES.replace('Kind.Old +', 'Kind.New +'))
  await ann.perform('add', ['tea'])
  assert.deepEqual(ann.getState(), ['old milk', 'new tea'])

  await dev.save('src/rules.ts', 'export const methods = {', /rules\.ts:1:25[^]*has stopped/)
  const pending = ann.perform('add', ['jam'])
  await dev.save('src/rules.ts', "export { methods } from './more'", /src.more[^]*has stopped/)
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

it('`dev` follows the configs that an alias needs, also a broken one', async (t) => {
  const aliasTo = (folder) => FILES['tsconfig.json'].replace('src', folder)
  const dev = await serve(t, 'dev', {
    'tsconfig.json': '{ "extends": "./config/base.json" }',
    'config/base.json': aliasTo('../src'),
    'other/rules.ts': RULES.replace('Kind.Old +', 'Kind.New +'),
  })
  await dev.save('config/base.json', aliasTo('../other'))
  assert.equal(await visitor(t, dev.site).perform('add', ['milk']), 'new milk')
  await dev.save('tsconfig.json', '{ "compilerOptions": ', /tsconfig\.json[^]*has stopped/)
  dev.log = ''
  await writeFile(path.join(dev.cwd, 'tsconfig.json'), aliasTo('src'))
  await dev.logged(/listening/)
})

it('`dev` waits for a missing file in any folder, and for a valid .env', async (t) => {
  const dev = await serve(t, 'dev', {
    'server.ts': SERVER.replace('@/rules', '@/deep/rules'),
    'src/deep/other.ts': '',
  })
  await dev.save('src/deep/rules.ts', RULES)
  await dev.save('.env', 'NAME=$NAME', /load env from .*\.env: [^]*has stopped/)
  await dev.save('.env', 'NAME=Ann')
  assert.equal(await dev.get('/env'), '["development","Ann"]')
})

it('`dev` reads a .env that is a pipe, and does not watch it', { skip: needsUnix }, async (t) => {
  const cwd = project({ ...FILES, 'server.ts': `${SERVER}\nconsole.log('NAME', process.env.NAME)` })
  const pipe = path.join(cwd, '.env')
  await run('mkfifo', [pipe])
  const dev = launch(t, cwd, ['dev', '--port', '0'])
  await writeFile(pipe, 'NAME=Ann')
  await dev.logged(/NAME Ann[^]*listening/)
  const [relay] = relaysOf(path.join(cwd, 'stored'))
  // A restart would wait at the pipe. These requests outlast several rounds of polling.
  const [site] = await dev.logged(/http:\S+\d/)
  for (const began = Date.now(); Date.now() - began < 1000;) {
    utimesSync(pipe, new Date(), new Date())
    assert.equal((await fetch(`${site}/conflux/readyz`)).status, 200)
  }
  assert.deepEqual(relaysOf(path.join(cwd, 'stored')), [relay])
})

it('`dev` waits for a fix after an uncaught error at its start', async (t) => {
  const failing = `${SERVER}\nPromise.reject(new Error('no database'))`
  const dev = await serve(t, 'dev', { 'server.ts': failing })
  await dev.logged(/no database[^]*has stopped\. Save server\.ts/)
  await dev.save('server.ts', SERVER)
  assert.equal(await visitor(t, dev.site).perform('add', ['milk']), 'old milk')
})

it('a signal ends `dev` while the module loops', { skip: needsUnix }, async (t) => {
  const cwd = project({
    'package.json': '{}',
    'server.js': "require('fs').writeSync(1, `in ${process.pid}.`); for (;;);",
  })
  const dev = launch(t, cwd, ['dev'])
  const [, pid] = await dev.logged(/in (\d+)\./)
  await dev.stop()
  assert.throws(() => process.kill(Number(pid), 0), { code: 'ESRCH' })
})

it('.env files are read as in Next.js, and replace no variable', async (t) => {
  const expected = {
    EMPTY: '',
    AFTER: 'libsql://db.example.org',
    PASSWORDS: '{"ann":"pw"}',
    JOINED: 'Ann/Ann',
    PRICE: '$five',
    SECRET: 'a$b',
    MODE: 'sandbox',
    DEV: 'false',
    PROD: undefined,
  }
  const { get } = await serve(
    t,
    'start',
    {
      // A Python environment.
      '.env/pyvenv.cfg': '',
      '.env.production': 'SECRET=public\nDEV=false\nPASSWORDS="{"ann":"pw"}"',
      '.env.local':
        'EMPTY= \nAFTER=libsql://db.example.org\nNAME=Ann\nJOINED=$NAME/${NAME}\nPRICE=\\$five',
      'server.ts': SERVER.replace(/\[process.*?\]/, '[process.env, import.meta.env]'),
    },
    { MODE: 'sandbox', SECRET: 'a$b' },
  )
  const [env, meta] = JSON.parse(await get('/env'))
  for (const [name, value] of Object.entries(expected)) assert.equal(env[name], value, name)
  const { MODE, DEV, PROD, SSR, NAME } = meta
  assert.deepEqual([MODE, DEV, PROD, SSR, NAME], ['production', false, true, true, 'Ann'])
})

it('only `start` follows PORT and HOST, and only those of the real environment', async (t) => {
  const [PORT, own] = [await freePort(), await freePort()]
  const addressOf = async (args, env, dotenv = '') => {
    const server = launch(t, project({ ...FILES, '.env': dotenv }), args, env)
    const [, address] = await server.logged(/listening at http:\/\/(.+)\/conflux/)
    await server.stop()
    return address
  }
  const assigned = { PORT, HOST: 'localhost' }
  assert.equal(await addressOf(['start'], assigned), `localhost:${PORT}`)
  assert.equal(await addressOf(['start'], { PORT }, 'HOST=localhost'), `127.0.0.1:${PORT}`)
  assert.equal(await addressOf(['start'], assigned, `CONFLUX_PORT=${own}`), `127.0.0.1:${own}`)
  assert.equal(await addressOf(['start', '--port', own], assigned), `127.0.0.1:${own}`)
  // The default port may be taken, so these fail before they listen.
  for (const [command, env, dotenv] of [
    ['start', {}, 'PORT=app'],
    ['dev', { PORT: 'app' }, ''],
  ]) {
    const files = { 'server.js': "throw new Error('the port is fine')", '.env': dotenv }
    const server = launch(t, project(files), [command], env)
    assert.equal((await server.logged(/the port (is fine|must)/))[1], 'is fine', command)
  }
})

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

const FAILURES = {
  thrown: 'throw failure()',
  // As Better Auth and execFileSync report theirs.
  named: "throw failure({ status: 'UNAUTHORIZED', statusCode: 401 })",
  exited: 'next(failure({ status: 1 }))',
  nothing: 'throw undefined',
  upstream: "throw failure({ status: 429, headers: { 'retry-after': undefined } })",
  late: 'response.end(); setTimeout(() => { throw failure() })',
  floating: 'response.end(); void Promise.reject(failure())',
  inListener: "request.on('end', () => { response.end(); throw failure() }).resume()",
}
for (const command of ['dev', 'start']) {
  it(`no error in a route ends \`${command}\``, async (t) => {
    const cases = Object.entries(FAILURES).map(([name, code]) => `case '/${name}': ${code}; return`)
    const server = await serve(t, command, {
      'server.ts': `${SERVER.replace('export const routes', 'const unused')}
        let count = 0
        const failure = (more) => Object.assign(new Error('the secret\\nforged ' + count++), more)
        export const routes = () => async (request, response, next) => {
          switch (request.url) { ${cases.join('\n')} }
        }`,
    })
    const statuses = []
    for (const name of Object.keys(FAILURES)) {
      server.log = ''
      const response = await fetch(`${server.site}/${name}`)
      statuses.push(response.status)
      if (command === 'start') assert.doesNotMatch(await response.text(), /secret/)
      await server.logged(/the app's code has thrown: (the secret[^]* at |undefined)/)
      assert.doesNotMatch(server.log, /^forged/m)
    }
    assert.deepEqual(statuses, [500, 401, 500, 500, 429, 200, 200, 200])
    assert.equal(await visitor(t, server.site, 'ann').perform('add', ['milk']), 'old milk')
  })
}

it('a repeated error is logged once, and a log without a reader ends nothing', async (t) => {
  const failing = SERVER.replace("url === '/fail'", "url.startsWith('/fail')")
  const server = await serve(t, 'start', {
    'server.ts': failing.replace("'the secret cause'", 'url'),
  })
  for (const route of ['/fail', '/fail', '/fail', '/fail-last']) await server.get(route)
  await server.logged(/thrown: \/fail-last \(2 earlier errors/)
  server.child.stderr.destroy()
  for (const n of [1, 2, 3, 4]) await server.get(`/fail${n}`)
  await server.stop()
  assert.equal(server.child.exitCode, 0)
})

it('no file is served, and any page can read why', async (t) => {
  const { site } = await serve(t, 'start')
  for (const route of ['/', '/server.ts', '/stored/relay.key', '/ws']) {
    const response = await fetch(`${site}${route}`)
    assert.match(await response.text(), /this is the room server.* ends with \/conflux\n/)
    assert.equal(response.headers.get('access-control-allow-origin'), '*')
  }
})

it(
  'the health check needs no login, and fails without the relay',
  { skip: needsUnix },
  async (t) => {
    const { site, cwd } = await serve(t, 'start')
    const check = async (method) => (await fetch(`${site}/conflux/readyz`, { method })).status
    assert.deepEqual([await check('GET'), await check('HEAD')], [200, 200])
    process.kill(relaysOf(path.join(cwd, 'stored'))[0], 'SIGKILL')
    assert.equal(await check('GET'), 502)
    await eventually(async () => (await check('GET')) === 200)
  },
)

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
