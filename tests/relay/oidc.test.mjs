// Runs the recipe in docs/authentication.md against a local mock provider and a real relay.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync, symlinkSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { transform } from 'esbuild'
import { SignJWT } from 'jose'
import { packageDir, snippets } from '../node/support.mjs'
import { jwk, jwks, newPair, pairs, relayWithKeys } from './signing.mjs'
import { folderWith, join, secret } from './support.mjs'

/** Serves a provider's keys, and loads the recipe with this `isForThisApp`. */
const setUp = async (t, check) => {
  const provider = http
    .createServer((_, response) => provider.respond(response))
    .listen(0, '127.0.0.1')
  provider.respond = (response) => response.end(jwks(jwk(pairs.RS256.publicKey, { kid: 'one' })))
  await once(provider, 'listening')
  t.after(() => provider.close())
  const iss = `http://127.0.0.1:${provider.address().port}`
  const login = (claims, key = pairs.RS256.privateKey, kid = 'one') =>
    new SignJWT({ iss, aud: 'my-app', sub: 'ann', exp: Date.now() / 1000 + 600, ...claims })
      .setProtectedHeader({ alg: 'RS256', kid })
      .sign(key)

  const [{ code: recipe }] = await snippets('docs/authentication.md', 'ts')
  const { code } = await transform(
    check ? recipe.replace(/(?<=const isForThisApp = .*=> ).*/, check) : recipe,
    { loader: 'ts' },
  )
  const app = folderWith({
    'package.json': '{"type": "module"}',
    'node_modules/.keep': '',
    'permissions.js':
      "export const roleOf = async (sub, room) => ({ r: { ann: 'write', bob: 'read' } })[room]?.[sub]",
    'exchange.js': code
      .replaceAll('https://login.example.org', iss)
      .replace('relay.key', path.join(folderWith({ key: `${secret}\n` }), 'key')),
  })
  symlinkSync(packageDir, path.join(app, 'node_modules/conflux-wasm'), 'junction')
  symlinkSync(path.resolve('node_modules/jose'), path.join(app, 'node_modules/jose'), 'junction')
  const { exchange } = await import(pathToFileURL(path.join(app, 'exchange.js')).href)
  const request = async (bearer, query = 'room=r') =>
    exchange(
      new Request(`http://127.0.0.1/token?${query}`, {
        headers: bearer && { authorization: `Bearer ${await bearer}` },
      }),
    )
  t.mock.method(console, 'warn', () => {})
  return { provider, login, request }
}

/**
 * The claims that each provider documents for its access tokens, and changes that make them another
 * app's, or no login.
 */
const PROVIDERS = {
  Auth0: [
    { aud: ['https://api.example.org', 'https://tenant.auth0.com/userinfo'], azp: 'CLIENT_ID' },
    { aud: ['https://other.example.org'] },
  ],
  Clerk: [
    { aud: undefined, azp: 'https://app.example.org', sid: 'sess_1' },
    { azp: 'https://other.example.org' },
    { azp: undefined },
  ],
  Cognito: [
    { aud: undefined, token_use: 'access', client_id: 'CLIENT_ID' },
    { client_id: 'other' },
    { token_use: 'id' },
  ],
  'Entra ID': [
    { aud: 'CLIENT_ID', azp: 'page', scp: 'access', ver: '2.0' },
    { aud: '00000003-0000-0000-c000-000000000000' },
  ],
  Keycloak: [{ aud: 'account', typ: 'Bearer', azp: 'CLIENT_ID' }, { azp: 'other' }, { typ: 'ID' }],
  Supabase: [
    { aud: 'authenticated', role: 'authenticated', is_anonymous: false },
    { iss: 'https://other.supabase.co/auth/v1' },
    { is_anonymous: true },
  ],
}
for (const [name, [claims, ...others]] of Object.entries(PROVIDERS)) {
  it(`accepts the tokens of ${name}, only for this app`, async (t) => {
    const { login, request } = await setUp(
      t,
      new RegExp(`^\\| ${name} \\| \`(.*?)\``, 'm').exec(
        readFileSync('docs/authentication.md', 'utf8'),
      )[1],
    )
    assert.equal((await request(login(claims))).status, 200)
    for (const other of others)
      assert.equal((await request(login({ ...claims, ...other }))).status, 401)
  })
}

it("answers 503 during the provider's outage, and recovers", async (t) => {
  const { provider, login, request } = await setUp(t)
  const { respond } = provider
  for (const outage of [
    (response) => response.destroy(),
    (response) => response.writeHead(502).end(),
    (response) => response.end('<html>'),
    (response) => response.end('{}'),
  ]) {
    provider.respond = outage
    assert.equal((await request(login())).status, 503)
  }
  provider.respond = respond
  assert.deepEqual(
    [(await request(login())).status, (await request(login({}, undefined, 'unknown'))).status],
    [200, 401],
  )
})

it("exchanges a provider's token for a room token", async (t) => {
  const { login, request } = await setUp(t)
  const server = await relayWithKeys(t, { 'relay.key': `${secret}\n` })
  const [ann, bob] = ['ann', 'bob'].map((sub) =>
    join(t, server, { token: async () => (await request(login({ sub, role: 'judge' }))).text() }),
  )
  await ann.perform('append', ['hello'])
  await bob.read()
  assert.deepEqual(
    [bob.getState(), ann.status().access, bob.status().access],
    [['hello'], 'write', 'read'],
  )
  await Promise.all([ann.close(), bob.close()])

  const invalid = [
    { aud: 'other-app' },
    { iss: 'other' },
    { exp: 1 },
    { exp: undefined },
    { sub: undefined },
  ].map((claims) => login(claims))
  for (const bearer of [
    undefined,
    'opaque',
    login({}, newPair('rsa', { modulusLength: 2048 }).privateKey),
    ...invalid,
  ]) {
    assert.equal((await request(bearer)).status, 401)
  }
  for (const [sub, query] of [['eve'], ['ann', 'room=other'], ['ann', '']])
    assert.equal((await request(login({ sub }), query)).status, 403)
  assert.equal(
    await server.statusOf(await login({ room: 'r', role: 'write' })),
    401,
    "the provider's token opens no room",
  )
})
