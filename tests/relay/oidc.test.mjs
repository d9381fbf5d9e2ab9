// Runs the recipe in docs/oidc.md against a local mock provider and a real relay.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { symlinkSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { transform } from 'esbuild'
import { SignJWT } from 'jose'
import { packageDir, snippets } from '../node/support.mjs'
import { jwk, jwks, newPair, pairs, relayWithKeys } from './signing.mjs'
import { folderWith, join, secret } from './support.mjs'

it("exchanges a provider's token for a room token", async (t) => {
  const provider = http.createServer((_, response) => response.end(jwks(jwk(pairs.RS256.publicKey, { kid: 'one' })))).listen(0, '127.0.0.1')
  await once(provider, 'listening')
  t.after(() => provider.close())
  const iss = `http://127.0.0.1:${provider.address().port}`
  const login = (claims, key = pairs.RS256.privateKey) =>
    new SignJWT({ iss, aud: 'my-app', sub: 'ann', exp: Date.now() / 1000 + 600, ...claims }).setProtectedHeader({ alg: 'RS256', kid: 'one' }).sign(key)

  const server = await relayWithKeys(t, { 'relay.key': `${secret}\n` })
  const { code } = await transform((await snippets('docs/oidc.md', 'ts'))[0].code, { loader: 'ts' })
  const app = folderWith({
    'package.json': '{"type": "module"}',
    'node_modules/.keep': '',
    'permissions.js': "export const roleOf = async (sub, room) => ({ r: { ann: 'write', bob: 'read' } })[room]?.[sub]",
    'exchange.js': code.replaceAll('https://login.example.org', iss).replace('relay.key', path.join(server.cwd, 'relay.key')),
  })
  symlinkSync(packageDir, path.join(app, 'node_modules/conflux-wasm'))
  symlinkSync(path.resolve('node_modules/jose'), path.join(app, 'node_modules/jose'))
  const { exchange } = await import(pathToFileURL(path.join(app, 'exchange.js')).href)
  const request = async (bearer, query = 'room=r') =>
    exchange(new Request(`http://127.0.0.1/token?${query}`, { headers: bearer && { authorization: `Bearer ${await bearer}` } }))

  const [ann, bob] = ['ann', 'bob'].map((sub) => join(t, server, { token: async () => (await request(login({ sub, role: 'judge' }))).text() }))
  await ann.perform('append', ['hello'])
  await bob.read()
  assert.deepEqual([bob.getState(), ann.status().access, bob.status().access], [['hello'], 'write', 'read'])
  await Promise.all([ann.close(), bob.close()])

  t.mock.method(console, 'warn', () => {})
  const invalid = [{ aud: 'other-app' }, { iss: 'other' }, { exp: 1 }, { exp: undefined }, { sub: undefined }].map((claims) => login(claims))
  for (const bearer of [undefined, 'opaque', login({}, newPair('rsa', { modulusLength: 2048 }).privateKey), ...invalid]) {
    assert.equal((await request(bearer)).status, 401)
  }
  for (const [sub, query] of [['eve'], ['ann', 'room=other'], ['ann', '']]) assert.equal((await request(login({ sub }), query)).status, 403)
  assert.equal(await server.statusOf(await login({ room: 'r', role: 'write' })), 401, "the provider's token opens no room")
})
