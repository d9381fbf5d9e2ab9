// `authorize` behind real login libraries, in Express and Fastify.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { createRequire } from 'node:module'
import { it } from 'node:test'
import cookie from '@fastify/cookie'
import express from 'express'
import fastify from 'fastify'
import { SignJWT } from 'jose'
import { appServer, entry, requestToken, siteOf, visitor } from '../relay/app-server.mjs'
import { eventually, secret } from '../relay/support.mjs'

const require = createRequire(`${process.env.CONFLUX_PACKAGING}/`)
const { openFiles } = await entry('files.js')

const listen = async (t, handler) => {
  const web = http.createServer(handler)
  await once(web.listen(0, '127.0.0.1'), 'listening')
  t.after(() => web.close().closeAllConnections())
  return web
}

/** `sub` finds the user in the request. With `asOption`, the steps are in `middleware`. */
const inExpress = async (t, steps, sub, { asOption, ...options } = {}) => {
  const authorize = (request) => ({ sub: sub(request), role: 'write' })
  const server = await appServer(t, { authorize, middleware: asOption ? steps : [], ...options })
  const app = express().set('env', 'test').set('trust proxy', 1)
  if (!asOption) app.use('/conflux', steps, server.express())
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

for (const asOption of [false, true]) {
  const where = asOption ? 'in `middleware`' : 'before `server.express()`'

  it(`express-jwt ${where} refuses an expired token with 401`, async (t) => {
    const check = require('express-jwt').expressjwt({ secret, algorithms: ['HS256'] })
    const { site, errors } = await inExpress(t, [check], (it) => it.auth.sub, { asOption })
    assert.equal((await requestToken(site, await bearer(600))).status, 200)
    assert.deepEqual(
      [await refusalOf(t, site, await bearer(-600)), errors],
      ['UNAUTHORIZED 401', []],
    )
  })

  for (const name of ['cookie-session', 'express-session']) {
    it(`${name} ${where} keeps its cookie secure behind HTTPS`, async (t) => {
      const session = require(name)({
        secret,
        resave: false,
        saveUninitialized: false,
        cookie: { secure: 'auto' },
      })
      const { site } = await inExpress(t, [session], (it) => (it.session.user = 'ann'), {
        asOption,
      })
      for (const protocol of ['https', 'http']) {
        const { headers } = await requestToken(site, { 'x-forwarded-proto': protocol })
        const areSecure = new Set(headers.getSetCookie().map((it) => /; secure/i.test(it)))
        assert.deepEqual([...areSecure], [protocol === 'https'])
      }
    })
  }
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
