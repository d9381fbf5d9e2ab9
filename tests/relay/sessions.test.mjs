// The logins of docs/production.md and of the retro example, with both ways to start their servers.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { buildSync } from 'esbuild'
import { freePort, packageDir } from '../node/support.mjs'
import { answers, project, requestToken } from './app-server.mjs'
import { secret, start } from './support.mjs'
import { SECRETS, templateApp, templateFiles } from './template-app.mjs'

const { bin } = JSON.parse(readFileSync(path.join(packageDir, 'package.json'), 'utf8'))
const RETRO = 'www/examples/retro'
const HTTPS = { 'x-forwarded-proto': 'https' }
const NEXT_YEAR = 'data:text/javascript,const {now} = Date; Date.now = () => now() + 366 * 864e5'

/** Each returns the arguments for Node.js. */
const WAYS = {
  'src/start.ts': (cwd) => {
    const build = { bundle: true, format: 'esm', packages: 'external' }
    buildSync({ ...build, absWorkingDir: cwd, entryPoints: ['src/start.ts'], outfile: 'start.js' })
    return ['start.js']
  },
  'conflux start': () => [path.join(packageDir, bin.conflux), 'start', 'src/server.ts'],
}

const serve = async (t, cwd, args) => {
  const PORT = await freePort()
  const secrets = { ...SECRETS, USERS: SECRETS.PASSWORDS, SEAL_KEY: secret }
  const env = { ...process.env, ...secrets, NODE_ENV: 'production', PORT, CONFLUX_PORT: PORT }
  const server = start(t, process.execPath, args, { cwd, env, killSignal: 'SIGTERM' })
  const site = `http://127.0.0.1:${PORT}`
  await answers(site)
  return Object.assign(server, { site })
}

const APPS = {
  'docs/production.md': {
    create: templateApp,
    routes: { login: '/api/login', logout: '/api/logout', private: '/api/me' },
    form: ['application/x-www-form-urlencoded', (fields) => new URLSearchParams(fields)],
  },
  retro: {
    create() {
      const names = readdirSync(`${RETRO}/src`).map((name) => `src/${name}`)
      return project(Object.fromEntries(names.map((it) => [it, readFileSync(`${RETRO}/${it}`)])))
    },
    routes: { login: '/login', logout: '/logout', private: '/api/boards' },
    form: ['application/json', JSON.stringify],
  },
}

for (const [name, { create, routes, form }] of Object.entries(APPS)) {
  const [type, encode] = form
  const logIn = async ({ site }, user, headers) => {
    const response = await fetch(site + routes.login, {
      method: 'POST',
      headers: { 'content-type': type, ...headers },
      body: encode({ user, password: `${user}-secret` }),
      redirect: 'manual',
    })
    const all = response.headers.getSetCookie()
    return { all, cookie: all.map((it) => it.split(';')[0]).join('; ') }
  }
  const statusOf = async ({ site }, { cookie }) =>
    (await fetch(site + routes.private, { headers: { cookie } })).status

  for (const [way, argsOf] of Object.entries(WAYS)) {
    it(`${name} keeps its sessions on the server, with ${way}`, async (t) => {
      const cwd = await create()
      const args = argsOf(cwd)
      let server = await serve(t, cwd, args)
      const restart = async (...flags) => {
        await server.stop('SIGTERM')
        server = await serve(t, cwd, [...flags, ...args])
      }

      await t.test('cookies are secure behind an HTTPS proxy, and only there', async () => {
        for (const headers of [HTTPS, undefined]) {
          const { all } = await logIn(server, 'ann', headers)
          const areSecure = new Set(all.map((it) => /; secure/i.test(it)))
          assert.deepEqual([...areSecure], [headers === HTTPS])
        }
      })

      await t.test("a login ends the browser's earlier session", async () => {
        const earlier = await logIn(server, 'bob')
        const later = await logIn(server, 'ann', { cookie: earlier.cookie })
        assert.equal(await statusOf(server, earlier), 401)
        assert.equal(await statusOf(server, later), 200)
      })

      const [laptop, phone] = [await logIn(server, 'ann'), await logIn(server, 'ann')]
      await t.test('a copy of the cookie does not work after a logout', async () => {
        const headers = { cookie: laptop.cookie }
        await fetch(server.site + routes.logout, { method: 'POST', headers })
        assert.equal(await statusOf(server, laptop), 401)
        const room = name === 'retro' ? 'retro-1' : 'doc-1'
        assert.equal((await requestToken(server.site, headers, `room=${room}`)).status, 401)
      })

      await t.test('a restart neither ends a session nor revives one', async () => {
        await restart()
        assert.equal(await statusOf(server, phone), 200)
        assert.equal(await statusOf(server, laptop), 401)
      })

      await t.test('a session expires', async () => {
        await restart('--import', NEXT_YEAR)
        assert.equal(await statusOf(server, phone), 401)
      })

      await t.test('the file is private', { skip: process.platform === 'win32' }, () => {
        for (const file of ['conflux-data', 'conflux-data/sessions.sqlite'])
          assert.equal(statSync(path.join(cwd, file)).mode & 0o077, 0, file)
        assert.equal(readFileSync(path.join(cwd, 'conflux-data/.gitignore'), 'utf8'), '*\n')
      })
    })
  }
}

for (const api of ['document', 'reducer']) {
  for (const [way, argsOf] of Object.entries(WAYS)) {
    it(`a login in the template with a ${api} sees the proxy's HTTPS, with ${way}`, async (t) => {
      const files = templateFiles('devices', api)
      const login = "app.get('/secure', (request, response) => response.json(request.secure))"
      const code = files['src/server.ts'].replace('app.use(server.express())', `${login}\n$&`)
      const cwd = project({ ...files, 'src/server.ts': code })
      const { site } = await serve(t, cwd, argsOf(cwd))
      assert.equal(await (await fetch(`${site}/secure`, { headers: HTTPS })).json(), true)
    })
  }
}
