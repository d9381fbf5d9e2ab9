// `authorize` behind real login libraries, in Express and Fastify.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { symlinkSync } from 'node:fs'
import http from 'node:http'
import { createRequire } from 'node:module'
import path from 'node:path'
import { it } from 'node:test'
import cookie from '@fastify/cookie'
import { buildSync } from 'esbuild'
import express from 'express'
import fastify from 'fastify'
import { SignJWT } from 'jose'
import WebSocket from 'ws'
import { openBoard, when } from '../node/deploy-pages.mjs'
import { appServer, block, entry, requestToken, siteOf, visitor } from '../relay/app-server.mjs'
import { load } from '../relay/document-recipes.mjs'
import { eventually, secret } from '../relay/support.mjs'
import { compile, templateApp } from '../relay/template-app.mjs'

const require = createRequire(`${process.env.CONFLUX_PACKAGING}/`)
const { openFiles } = await entry('files.js')

const listen = async (t, handler) => {
  const web = http.createServer(handler)
  await once(web.listen(0, '127.0.0.1'), 'listening')
  t.after(() => web.close().closeAllConnections())
  return web
}

/** `sub` finds the user in the request. */
const inExpress = async (t, steps, sub, options) => {
  const authorize = (request) => ({ sub: sub(request), role: 'write' })
  const server = await appServer(t, { authorize, ...options })
  const app = express().set('env', 'test').set('trust proxy', 1)
  app.use('/conflux', steps, server.express())
  const web = await listen(t, app)
  server.attach(web)
  return Object.assign(server, { site: siteOf(web) })
}

const bearer = async (seconds, scope = 'edit') => {
  const claims = {
    sub: 'ann',
    iss: 'me',
    aud: 'api',
    scope,
    exp: Math.round(Date.now() / 1000 + seconds),
  }
  const jwt = new SignJWT(claims).setProtectedHeader({ alg: 'HS256' }).setIssuedAt()
  return { authorization: `Bearer ${await jwt.sign(Buffer.from(secret))}` }
}

const refusalOf = async (t, site, headers) => {
  const { errors } = visitor(t, site, null, { headers })
  const { code, cause } = await eventually(() => errors[0])
  return `${code} ${cause.status}`
}

const works = async (node) => {
  assert.equal((await node.perform('whoami')).sub, 'ann')
  await openFiles(node).add(new Blob(['photo']))
  await node.settled()
  assert.deepEqual(node.errors, [])
}

it("Auth0's bearer library admits a user, and its 401 and 403 reach the page", async (t) => {
  const { auth, requiredScopes } = require('express-oauth2-jwt-bearer')
  const check = auth({ issuer: 'me', audience: 'api', secret, tokenSigningAlg: 'HS256' })
  const origin = 'https://app.test'
  const steps = [express.raw({ type: () => true }), check, requiredScopes('edit')]
  const { site } = await inExpress(t, steps, (it) => it.auth.payload.sub, {
    files: '1MB',
    allowOrigins: [origin],
  })
  await works(visitor(t, site, null, { headers: await bearer(600) }))
  assert.equal(await refusalOf(t, site, await bearer(-600)), 'UNAUTHORIZED 401')
  assert.equal(await refusalOf(t, site, await bearer(600, 'view')), 'UNAUTHORIZED 403')
  const headers = { origin, ...(await bearer(-600)) }
  for (const [method, status] of Object.entries({ OPTIONS: 204, POST: 401 })) {
    const answer = await fetch(`${site}/conflux/token?room=r`, { method, headers })
    assert.deepEqual(
      [answer.status, answer.headers.get('access-control-allow-origin')],
      [status, origin],
    )
  }
  const foreign = { ...(await bearer(600)), origin: 'https://other.test' }
  assert.equal((await requestToken(site, foreign)).status, 403)
})

it("Auth0's OpenID library says that nobody is logged in", async (t) => {
  const login = require('express-openid-connect').auth({
    authRequired: false,
    issuerBaseURL: 'https://127.0.0.1:1',
    baseURL: 'https://app.test',
    clientID: 'app',
    secret,
  })
  const { site, errors } = await inExpress(t, [login], ({ oidc }) => oidc.user?.sub)
  assert.deepEqual([await refusalOf(t, site), errors], ['UNAUTHORIZED 401', []])
})

it('express-jwt refuses an expired token with 401', async (t) => {
  const check = require('express-jwt').expressjwt({ secret, algorithms: ['HS256'] })
  const { site, errors } = await inExpress(t, [check], (it) => it.auth.sub)
  assert.equal((await requestToken(site, await bearer(600))).status, 200)
  assert.deepEqual([await refusalOf(t, site, await bearer(-600)), errors], ['UNAUTHORIZED 401', []])
})

for (const name of ['cookie-session', 'express-session']) {
  it(`${name} keeps its cookie secure behind HTTPS`, async (t) => {
    const session = require(name)({
      secret,
      resave: false,
      saveUninitialized: false,
      cookie: { secure: 'auto' },
    })
    const { site } = await inExpress(t, [session], (it) => (it.session.user = 'ann'))
    for (const protocol of ['https', 'http']) {
      const { headers } = await requestToken(site, { 'x-forwarded-proto': protocol })
      const areSecure = new Set(headers.getSetCookie().map((it) => /; secure/i.test(it)))
      assert.deepEqual([...areSecure], [protocol === 'https'])
    }
  })
}

it("Fastify's hooks run, on each of its servers", async (t) => {
  const server = await appServer(t, {
    files: '1MB',
    authorize: ({ cookies }) => ({ sub: cookies.user, role: 'write' }),
  })
  const app = fastify({ forceCloseConnections: true })
  await app.register(cookie)
  app.addHook('preHandler', async ({ cookies }, reply) => {
    reply.setCookie('seen', 'now')
    if (cookies.user === 'banned') await reply.code(403).send()
  })
  await app.register(server.fastify())
  app.post('/echo', ({ body }) => body)
  await app.listen({ port: 0, host: '127.0.0.1' })
  t.after(() => app.close())
  // As Fastify does for the second address of `localhost`.
  const second = (await listen(t, app.routing)).on(
    'upgrade',
    app.server.emit.bind(app.server, 'upgrade'),
  )
  for (const site of [second, app.server].map(siteOf)) {
    await works(visitor(t, site, 'user=ann'))
    assert.match(
      (await requestToken(site, { cookie: 'user=ann' })).headers.get('set-cookie'),
      /seen=now/,
    )
    assert.equal(await refusalOf(t, site, { cookie: 'user=banned' }), 'UNAUTHORIZED 403')
    assert.equal((await fetch(`${site}/conflux/metrics`)).status, 404)
    assert.equal(await (await fetch(`${site}/echo`, { method: 'POST', body: 'hi' })).text(), 'hi')
  }
})

it("Fastify's prefix must be a part of `path`", async (t) => {
  const inPrefix = async (options) => {
    const server = await appServer(t, options)
    return fastify().register(server.fastify(), { prefix: '/api' }).ready()
  }
  await assert.rejects(inPrefix(), /prefix "\/api", and is "\/conflux"/)
  const app = await inPrefix({ path: '/api/conflux' })
  const request = { method: 'POST', url: '/api/conflux/token?room=r', headers: { cookie: 'ann' } }
  assert.equal((await app.inject(request)).statusCode, 200)
})

/** Type-checks and imports the app of docs/production.md, with the login of docs/server.md. */
const betterAuthApp = async (site) => {
  const createApp = async (files) => {
    const cwd = await templateApp(files)
    const [from, to] = [process.env.CONFLUX_PACKAGING, cwd]
    symlinkSync(
      path.join(from, 'node_modules/better-auth'),
      path.join(to, 'node_modules/better-auth'),
      'junction',
    )
    return cwd
  }
  const cwd = await compile(createApp, {
    'src/login.ts': await block('server', 'better-auth/node'),
    'src/auth.ts': `import { betterAuth } from 'better-auth'
      import { memoryAdapter } from 'better-auth/adapters/memory'
      export const auth = betterAuth({
        baseURL: '${site}',
        secret: '${secret}',
        database: memoryAdapter({ user: [], session: [], account: [], verification: [] }),
        emailAndPassword: { enabled: true, autoSignIn: false },
        // Every use of a session renews it.
        session: { updateAge: 0 },
        telemetry: { enabled: false },
      })`,
    'src/users.ts': `export const roleOf = async (user: string, room: string) =>
      room === 'doc-' + user ? 'write' : undefined`,
    'src/app.ts': `export { createAuthClient } from 'better-auth/client'
      export { auth } from './auth'
      export { default as options, routes } from './server'`,
  })
  const build = { bundle: true, format: 'esm', packages: 'external' }
  buildSync({ ...build, absWorkingDir: cwd, entryPoints: ['src/app.ts'], outfile: 'built.js' })
  return load(cwd, 'built.js')
}

it('Better Auth admits a user from signing in until signing out', async (t) => {
  t.mock.method(console, 'warn', () => {})
  const app = express()
  const web = await listen(t, app)
  const site = siteOf(web)
  const { auth, createAuthClient, options, routes } = await betterAuthApp(site)
  const server = await appServer(t, { methods: undefined, reduce: undefined, ...options })
  app.use(routes(server))
  server.attach(web)

  // As a browser does, but it keeps a cookie that the server clears.
  let cookie = ''
  const customFetchImpl = async (url, init) => {
    const headers = { ...Object.fromEntries(new Headers(init.headers)), origin: site, cookie }
    const response = await fetch(url, { ...init, headers })
    cookie ||= response.headers.getSetCookie()[0]?.split(';')[0] ?? ''
    return response
  }
  const authClient = createAuthClient({
    baseURL: site,
    fetchOptions: { customFetchImpl, throw: true },
  })
  const open = (room) => {
    const channel = { url: `${site}/conflux`, headers: () => ({ cookie }), WebSocket }
    return openBoard(t, { ...options.shared, room, channel })
  }
  const account = { email: 'ann@example.org', password: 'a long password' }
  const { user } = await authClient.signUp.email({ ...account, name: 'Ann' })
  const board = open(`doc-${user.id}`)
  await when(board, ({ denial }) => denial === 'login')

  await authClient.signIn.email(account)
  const { internalAdapter } = await auth.$context
  const expiry = async () => Number((await internalAdapter.listSessions(user.id))[0].expiresAt)
  const first = await expiry()
  board.node.reconnect()
  await board.perform('add', ['a', 'Milk'])
  assert.equal(await expiry(), first, '`authorize` cannot send a renewed cookie')
  const session = await authClient.getSession()
  assert.ok((await expiry()) > first, "the app's own request renews the session")
  assert.deepEqual([board.status().user, board.get().todos[0].author], [session.user.id, user.id])
  await when(open('doc-other'), ({ denial }) => denial === 'forbidden')

  await authClient.signOut()
  assert.match(cookie, /session_token=./)
  await when(open(`doc-${user.id}`), ({ denial }) => denial === 'login')
  assert.deepEqual(server.errors, [])
})
