// The package's signer, and which tokens the relay accepts.
import assert from 'node:assert/strict'
import { createSecretKey } from 'node:crypto'
import { it } from 'node:test'
import { SignJWT, decodeJwt, jwtVerify } from 'jose'
import { until } from '../node/support.mjs'
import {
  claims,
  jwk,
  jwks,
  newPair,
  newSecret,
  pairs,
  pem,
  rawToken,
  relayWithKeys,
  signToken,
  token,
} from './signing.mjs'
import { join, relay, secret } from './support.mjs'

const HS256 = { alg: 'HS256' }
const methods = {
  who() {
    return this.performer.claims
  },
}

for (const [alg, { publicKey, privateKey }] of Object.entries(pairs)) {
  it(`the signer, the relay and jose agree on ${alg}`, async (t) => {
    const server = await relayWithKeys(t, { key: pem(publicKey) })
    for (const key of [
      privateKey,
      pem(privateKey),
      Buffer.from(pem(privateKey)),
      jwk(privateKey),
      JSON.stringify(jwk(privateKey)),
    ]) {
      assert.equal((await jwtVerify(token(key), publicKey)).protectedHeader.alg, alg)
      assert.equal(await server.statusOf(token(key)), 200)
    }
    const signed = await new SignJWT(claims)
      .setProtectedHeader({ alg })
      .setExpirationTime('10m')
      .sign(privateKey)
    assert.equal(await server.statusOf(signed), 200)
    const promoted = token(privateKey, { role: 'judge' }).split('.')[1]
    assert.equal(await server.statusOf(signed.split('.').with(1, promoted).join('.')), 401)
  })
}

it('the signer reads a secret file as the relay does', async (t) => {
  const files = {
    newline: `${newSecret()}\n`,
    windows: `\ufeff ${newSecret()}\r\n`,
    unicode: `\u00a0${newSecret()}é\u0085`,
    utf16le: Buffer.from(`\ufeff${newSecret()}\r\n`, 'utf16le'),
    utf16be: Buffer.from(`\ufeff${newSecret()}\r\n`, 'utf16le').swap16(),
    binary: Buffer.from(`200bff${newSecret()}a00a`, 'hex'),
    jwk: JSON.stringify(jwk(createSecretKey(newSecret()))),
    set: jwks(...['a', 'b'].map((kid) => jwk(createSecretKey(newSecret()), { kid }))),
  }
  const server = await relayWithKeys(t, files)
  for (const [name, content] of Object.entries(files)) {
    for (const key of [content, Buffer.from(content)])
      assert.equal(await server.statusOf(token(key, { kid: 'b' })), 200, name)
  }
  assert.equal(await server.statusOf(token(secret)), 401)
})

it('the signer sets every claim, and iat to the millisecond', async (t) => {
  t.mock.method(Date, 'now', () => 9_000_000_000_123)
  const signed = token(secret, {
    sub: 7,
    name: 'Ann',
    expiresIn: 5,
    kid: 'k',
    audience: 'relay',
    issuer: 'app',
    claims: { team: 1 },
  })
  const { payload, protectedHeader } = await jwtVerify(signed, Buffer.from(secret))
  const iat = 9_000_000_000.123
  assert.deepEqual(protectedHeader, { alg: 'HS256', typ: 'JWT', kid: 'k' })
  assert.deepEqual(payload, {
    ...claims,
    sub: '7',
    name: 'Ann',
    aud: 'relay',
    iss: 'app',
    team: 1,
    iat,
    exp: iat + 5,
  })
  assert.deepEqual(decodeJwt(token(secret)), { ...claims, iat, exp: iat + 600 })
})

it('the signer explains bad options, and never quotes the key', () => {
  const { publicKey, privateKey } = pairs.EdDSA
  const fails = (code, pattern) => (error) =>
    error.code === code &&
    pattern.test(error.message) &&
    !error.message.includes(secret.slice(0, 6))
  for (const [options, pattern] of [
    ...['key', 'sub', 'role', 'room'].map((name) => [
      { [name]: undefined },
      new RegExp(`\`${name}\`.* is required`),
    ]),
    ...[publicKey, pem(publicKey), jwk(publicKey)].map((key) => [{ key }, /a public key/]),
    [{ key: publicKey.export({ type: 'spki', format: 'der' }) }, /DER/],
    [{ key: privateKey.export({ type: 'pkcs8', format: 'der' }) }, /DER/],
    [{ key: 'relay.key' }, /not its name/],
    [{ key: `{"k": x${secret}}` }, /not valid JSON/],
    [{ key: Promise.resolve(secret) }, /neither a JWK/],
    [{ key: newPair('ec', { namedCurve: 'P-384' }).privateKey }, /secp384r1/],
    [{ key: jwks(jwk(privateKey), jwk(privateKey)) }, /`kid` must name/],
    [{ roomPrefix: '' }, /exactly one/],
    [{ role: 'admin' }, /is "admin"/],
    [{ sub: 1.5 }, /`sub` must be/],
    [{ expiresIn: '1h' }, /seconds/],
    [{ team: 1 }, /in `claims`/],
    [{ claims: { roomPrefix: '' } }, /must not contain `roomPrefix`/],
    [{ claims: { id: 1n } }, /`claims` must be JSON/],
  ])
    assert.throws(() => token(secret, options), fails('INVALID_OPTIONS', pattern), String(pattern))
  assert.throws(() => signToken(secret, claims), fails('INVALID_ARGUMENT', /one object/))
})

it('roomPrefix grants a literal prefix, and room exactly one room', async (t) => {
  const server = await relayWithKeys(t, { key: secret })
  const rooms = ['doc', 'doc-', 'doc-1', 'doc-*', 'Doc-1', 'my-doc-1', '*']
  for (const [scope, allowed] of [
    [{ roomPrefix: 'doc-' }, ['doc-', 'doc-1', 'doc-*']],
    [{ roomPrefix: 'doc-*' }, ['doc-*']],
    [{ roomPrefix: '' }, rooms],
    [{ room: 'doc-*' }, ['doc-*']],
    [{ room: '*' }, ['*']],
    [{ room: 'doc', roomPrefix: '' }, ['doc']],
    [{ room: null, roomPrefix: '' }, []],
    [{ roomPrefix: null }, []],
    [{}, []],
  ]) {
    const signed = rawToken(secret, HS256, { room: undefined, ...scope })
    for (const room of rooms)
      assert.equal(
        await server.statusOf(signed, room),
        allowed.includes(room) ? 200 : 403,
        `${JSON.stringify(scope)} in ${room}`,
      )
  }
  const enter = (room) =>
    join(
      t,
      server,
      { room, token: token(secret, { room: undefined, roomPrefix: 'doc-' }) },
      { methods },
    )
  assert.deepEqual(Object.keys(await enter('doc-1').perform('who')), ['iat', 'sub'])
  await assert.rejects(enter('other').perform('who'), { code: 'FORBIDDEN' })
})

it('the key decides the algorithm, also among keys of every type', async (t) => {
  const files = Object.fromEntries(
    Object.entries(pairs).map(([alg, { publicKey }]) => [alg, pem(publicKey)]),
  )
  const server = await relayWithKeys(t, { ...files, secret })
  for (const [own, { privateKey }] of Object.entries({ ...pairs, HS256: { privateKey: secret } })) {
    for (const alg of ['none', 'HS256', 'HS512', 'RS256', 'PS256', 'ES256', 'EdDSA']) {
      const signed = rawToken(privateKey, { alg })
      assert.equal(await server.statusOf(signed), alg === own ? 200 : 401, `${own} as ${alg}`)
      assert.equal(await server.statusOf(signed.replace(/[^.]+$/, '')), 401)
    }
  }
  for (const alg of ['PS256', 'RS512']) {
    assert.equal(
      await server.statusOf(
        await new SignJWT(claims)
          .setProtectedHeader({ alg })
          .setExpirationTime('10m')
          .sign(pairs.RS256.privateKey),
      ),
      401,
    )
  }
  for (const text of Object.values(files))
    assert.equal(await server.statusOf(rawToken(text.trim(), HS256)), 401)
  assert.equal(await server.statusOf(rawToken(secret, { ...HS256, crit: ['b64'] })), 401)
})

it('checks the audience and the issuer, and logs a mismatch', async (t) => {
  const server = await relayWithKeys(t, { key: secret }, [
    '--auth-audience',
    'relay',
    '--auth-audience',
    'old',
    '--auth-issuer',
    'app',
  ])
  for (const audience of ['relay', 'old', ['other', 'relay']])
    assert.equal(await server.statusOf(token(secret, { audience, issuer: 'app' })), 200)
  for (const aud of [undefined, 'relays', [], ['other'], 1])
    assert.equal(await server.statusOf(rawToken(secret, HS256, { aud, iss: 'app' })), 401)
  for (const iss of [undefined, 'app/', ['app']])
    assert.equal(await server.statusOf(rawToken(secret, HS256, { aud: 'relay', iss })), 401)
  await server.logged(/its `iss` is "app\/", and must be one of \["app"\]/)
  for (const flag of ['--auth-audience', '--auth-issuer']) {
    await assert.rejects(relay(t, [flag, 'app']), /--auth-key/)
    await assert.rejects(relayWithKeys(t, { key: secret }, [flag, '']), /a value is required/)
  }
})

it('an integer sub is the same user as its digits', async (t) => {
  const server = await relayWithKeys(t, { key: secret })
  for (const sub of [0, 42]) {
    assert.deepEqual(
      await join(t, server, { token: rawToken(secret, HS256, { sub }) }, { methods }).perform(
        'who',
      ),
      { sub: String(sub) },
    )
  }
  for (const sub of [1.5, 1e30, true, null])
    assert.equal(await server.statusOf(rawToken(secret, HS256, { sub })), 401)
})

it('accepts the unusual tokens that real providers sign', async (t) => {
  const { publicKey, privateKey } = pairs.EdDSA
  const now = Date.now() / 1000
  for (const [file, key, alg] of [
    [secret, secret, 'HS256'],
    [JSON.stringify(jwk(publicKey, { kid: 'mine' })), privateKey, 'Ed25519'],
  ]) {
    const server = await relayWithKeys(t, { key: file })
    for (const header of [
      { kid: 'unknown' },
      { kid: 1 },
      { kid: '\ud83d' },
      { typ: 'at+jwt', jwk: 1, crit: null },
    ]) {
      assert.equal(
        await server.statusOf(rawToken(key, { alg, ...header })),
        200,
        JSON.stringify(header),
      )
    }
    for (const more of [
      { name: 'a\ud83d', sub: '\ude00' },
      { exp: now * 1000 + 600_000 },
      { aud: 'other', iss: 1, iat: 'today', name: 1 },
      { iat: now + 9999 },
    ]) {
      assert.equal(await server.statusOf(rawToken(key, { alg }, more)), 200, JSON.stringify(more))
    }
    const node = join(
      t,
      server,
      { token: rawToken(key, { alg }, { roomPrefix: 'own', aud: 'app' }) },
      { methods },
    )
    const { roomPrefix, aud } = await node.perform('who')
    assert.deepEqual([roomPrefix, aud], ['own', 'app'])
    await node.close()
  }
})

it('the leeway applies to exp and nbf', async (t) => {
  for (const [args, seconds, status] of [
    [[], 30, 200],
    [[], 90, 401],
    [['--leeway', '0'], 30, 401],
  ]) {
    const server = await relayWithKeys(t, { key: secret }, args)
    const now = Date.now() / 1000
    for (const times of [{ exp: now - seconds }, { nbf: now + seconds }])
      assert.equal(await server.statusOf(rawToken(secret, HS256, times)), status)
  }
})

it('status().access follows a demotion, a removal and a readmission', async (t) => {
  const server = await relayWithKeys(t, { key: secret })
  let role = 'write'
  const node = join(t, server, { token: () => role && token(secret, { role }) }, { methods })
  assert.equal(node.status().access, null)
  await node.ready
  assert.equal(node.status().access, 'write')
  for (role of ['read', null]) {
    const headers = { authorization: `Bearer ${token(secret, { sub: 'server', role: 'judge' })}` }
    await Promise.all([
      until([node], () => node.status().access === role),
      server.request('/api/revocations', { headers, body: '{"sub":"ann"}' }),
    ])
  }
  role = 'judge'
  await until([node], () => node.status().access === 'judge')
  await node.read()
  await node.perform('who')
  await server.stop()
  await until([node], () => !node.status().connected)
  assert.equal(node.status().access, 'judge')
})

it('status().access is write on a relay without tokens', async (t) => {
  const node = join(t, await relay(t, ['--memory']))
  await node.ready
  assert.equal(node.status().access, 'write')
})
