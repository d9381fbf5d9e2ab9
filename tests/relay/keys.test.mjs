// Key files as people save them.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { SignJWT } from 'jose'
import { claims, pairs, rawToken, token } from './signing.mjs'
import { folderWith, relay, secret } from './support.mjs'

const sign = (key) => rawToken(key, { alg: 'HS256' })
const withKey = (t, content, name = 'key') =>
  relay(t, ['--memory', '--auth-key', name], { cwd: folderWith({ [name]: content }) })
const statusOf = async (server, token) =>
  (await server.request('/api/rooms/r', { headers: { authorization: `Bearer ${token}` } })).status

const forms = (key) => {
  const [pem, der] = ['pem', 'der'].map((format) =>
    key.export({ type: key.type === 'public' ? 'spki' : 'pkcs8', format }),
  )
  const jwk = key.export({ format: 'jwk' })
  const json = JSON.stringify(jwk)
  return {
    pem,
    der,
    json,
    base64: der.toString('base64'),
    hex: der.toString('hex'),
    'hex with colons': der.toString('hex').replace(/../g, '$&:'),
    'in a variable': `PUBLIC_KEY="${der.toString('base64url')}"`,
    'PEM without BEGIN': pem.replace(/.*\n/, ''),
    'PEM in Base64': btoa(pem),
    'PEM in a JSON string': JSON.stringify(pem),
    'PEM in UTF-16 without a BOM': Buffer.from(pem, 'utf16le'),
    'PEM after a Latin-1 comment': Buffer.from(`# Schlüssel\n${pem}`, 'latin1'),
    'Base64 twice': btoa(der.toString('base64')),
    'JWK in a list': `[${json}]`,
    'JWK after a comment': `// production\n${json}`,
    'JWK in a string': JSON.stringify(json),
    'JWK in YAML': Object.entries(jwk)
      .map((pair) => pair.join(': '))
      .join('\n'),
  }
}

for (const [alg, { publicKey, privateKey }] of Object.entries(pairs)) {
  it(`parses or refuses a public ${alg} key in every form`, async (t) => {
    for (const [form, content] of Object.entries(forms(publicKey))) {
      if (!['pem', 'der', 'json', 'base64'].includes(form)) {
        await assert.rejects(withKey(t, content), /the key key cannot be used/, form)
        continue
      }
      const server = await withKey(t, content)
      await server.logged(new RegExp(`public key \\(${alg}\\)`))
      assert.equal(await statusOf(server, token(privateKey)), 200, form)
      assert.equal(await statusOf(server, sign(content)), 401, form)
    }
  })

  it(`neither the signer nor the relay takes a ${alg} key for a secret`, async (t) => {
    for (const [form, content] of Object.entries(forms(publicKey)))
      assert.throws(() => token(content), { code: 'INVALID_OPTIONS' }, form)
    for (const [form, content] of Object.entries(forms(privateKey))) {
      const signed = await Promise.resolve(content)
        .then(token)
        .catch(({ code }) => assert.equal(code, 'INVALID_OPTIONS'))
      if (signed)
        assert.equal(JSON.parse(Buffer.from(signed.split('.')[0], 'base64url')).alg, alg, form)
      if (form !== 'json')
        await assert.rejects(withKey(t, content), /the key key cannot be used/, form)
    }
  })
}

it('refuses other public material', async (t) => {
  const ssh = 'AAAAC3NzaC1lZDI1NTE5AAAAINdamAGCsQq31Uv+08lkBzoO4XLz2qYjJa8CGmj3B1Ea'
  for (const [content, kind] of [
    ['https://login.example.org/.well-known/jwks.json', /a URL/],
    ['JWKS_URL=https://login.example.org/oauth2/v3/certs', /a URL/],
    ['/etc/conflux/keys/production/public.pem', /the path/],
    [ssh, /an SSH key/],
    [`example.org ssh-ed25519 ${ssh}`, /an SSH key/],
    [`---- BEGIN SSH2 PUBLIC KEY ----\n${ssh}\n---- END SSH2 PUBLIC KEY ----`, /an SSH key/],
    [sign(secret), /a token/],
  ])
    await assert.rejects(withKey(t, content), kind)
  await assert.rejects(withKey(t, secret, 'key.pub'), /its name says that it is public/)
})

it('keeps every secret working, and warns about what looks unintended', async (t) => {
  for (const [content, warning] of [
    [secret],
    [btoa(secret)],
    ['correct horse battery staple and more words'],
    [`"${secret}"`, 'quotes'],
    [`# see https://wiki.example.org\n${secret}`, 'a comment'],
    [`KEY=${secret}`, 'a variable name (KEY=)'],
  ]) {
    const server = await withKey(t, `${content}\n`)
    await server.logged(/verified with a shared secret \(HS256\)/)
    assert.equal(/the key file contains (.*?),/.exec(server.log)?.[1], warning)
    assert.ok(!server.log.includes(secret))
    assert.equal(await statusOf(server, sign(content)), 200)
  }
})

it('accepts tokens that another library signs with the secret file as it is', async (t) => {
  for (const content of [`${secret}\n`, `${secret}\r\n`]) {
    const server = await withKey(t, content)
    const signWith = (text) =>
      new SignJWT(claims)
        .setProtectedHeader({ alg: 'HS256' })
        .setExpirationTime('10m')
        .sign(Buffer.from(text))
    for (const [text, status] of [
      [content, 200],
      [secret, 200],
      [`${secret} `, 401],
    ])
      assert.equal(await statusOf(server, await signWith(text)), status)
  }
})

it('refuses a key file that is too large, or in the format of OpenSSH', async (t) => {
  await assert.rejects(
    process.platform === 'win32'
      ? withKey(t, 'k'.repeat(2 ** 20 + 1))
      : relay(t, ['--memory', '--auth-key', '/dev/zero']),
    /too large for a key file/,
  )
  assert.throws(() => token('k'.repeat(2 ** 20 + 1)), /too large for a key file/)
  assert.throws(
    () => token('-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----'),
    /openssl genpkey/,
  )
})
