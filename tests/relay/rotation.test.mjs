// Several keys, and key files that change while the relay runs.
import assert from 'node:assert/strict'
import { readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import { needs, needsUnix } from '../needs.mjs'
import { snippets } from '../node/support.mjs'
import { jwk, jwks, newPair, newSecret, pairs, pem, relayWithKeys, token } from './signing.mjs'
import { eventually, folderWith, join, numbers, relay, run, secret } from './support.mjs'

const { EdDSA, RS256, ES256 } = pairs
const setOf = (...names) => jwks(...names.map((kid) => jwk(pairs[kid].publicKey, { kid })))

describe('keys', { concurrency: true }, () => {
  it('kid selects a key of a JWKS, and unusable keys are skipped', async (t) => {
    const other = newPair('ed25519')
    const server = await relayWithKeys(t, {
      set: jwks(
        jwk(EdDSA.publicKey, { kid: 'a', use: 'sig', alg: 'EdDSA' }),
        jwk(other.publicKey, { kid: 'b', key_ops: ['verify'] }),
        jwk(ES256.publicKey),
        ...[{ use: 'enc' }, { alg: 'PS256' }, { key_ops: ['encrypt'] }].map((more) =>
          jwk(RS256.publicKey, more),
        ),
        jwk(newPair('ec', { namedCurve: 'P-384' }).publicKey),
        jwk(newPair('rsa', { modulusLength: 1024 }).publicKey, { alg: 'PS256' }),
        { kty: 'RSA', kid: 'x5c\u202e', x5c: ['AAAA'] },
        null,
      ),
    })
    for (const [pair, kid, status] of [
      [EdDSA, 'a', 200],
      [other, 'b', 200],
      [other, undefined, 200],
      [other, 'a', 401],
      [other, 'c', 401],
      [ES256, 'c', 200],
      [RS256, undefined, 401],
    ]) {
      assert.equal(await server.statusOf(token(jwk(pair.privateKey, { kid }))), status, kid)
    }
    await server.logged(/no key matches its `alg` "EdDSA" and `kid` "c"/)
    assert.equal(server.log.match(/is skipped/g).length, 7)
    await server.statusOf(token(other.privateKey, { kid: 'turned\u202e' }))
    await server.logged(/turned/)
    assert.doesNotMatch(server.log, /\u202e/)
  })

  it('a single JWK for another purpose keeps working, with a warning', async (t) => {
    const warn = t.mock.method(console, 'warn', () => {})
    const server = await relayWithKeys(t, {
      key: JSON.stringify(jwk(RS256.publicKey, { alg: 'PS256' })),
    })
    await server.logged(/although its `alg` is "PS256"/)
    assert.equal(await server.statusOf(token(jwk(RS256.privateKey, { alg: 'PS256' }))), 200)
    assert.match(warn.mock.calls[0].arguments[0], /signs with RS256/)
  })

  it('a broken file keeps its old keys and logs why, once', async (t) => {
    const message = 'upstream connect error or disconnect/reset before headers'
    const cases = [
      ['', /bytes, got 0/],
      [rmSync, process.platform === 'win32' ? /os error 2\b/ : /No such file/],
      [setOf('ES256').slice(0, -9), /not valid JSON/],
      [jwks(), /has no key/],
      ['{"error": "not found"}', /no `kty`/],
      [`\`\`\`json\n${setOf('ES256')}\n\`\`\``, /other text before its JSON/],
      [Buffer.alloc(2 ** 20 + 1, 'k'), /too large for a key file/],
      [jwks(jwk(ES256.publicKey, { kid: 'bad', y: 'AAAA' })), /key 1 .*"bad".* not a point/],
      [jwks(jwk(EdDSA.publicKey, { x: 'A'.repeat(43) })), /weak/],
      [pem(newPair('rsa', { modulusLength: 1024 }).publicKey), /2048 bits, got 1024/],
      [pem(ES256.privateKey), /-pubout/],
      ['<html><body>502 Bad Gateway</body></html>', /a web page/],
      [secret, /would be read as a secret/],
      [message, /would be read as a secret/, newSecret()],
    ].map(([content, reason, oldSecret], index) => {
      const { publicKey, privateKey } = newPair('ed25519')
      return {
        name: `${index}.key`,
        content,
        reason,
        old: oldSecret ?? jwks(jwk(publicKey)),
        key: oldSecret ?? privateKey,
      }
    })
    const server = await relayWithKeys(
      t,
      Object.fromEntries(cases.map(({ name, old }) => [name, old])),
    )
    await Promise.all(
      cases.map(async ({ name, content, reason, key }) => {
        assert.match(await server.change(name, content), reason)
        assert.equal(await server.statusOf(token(key)), 200, name)
      }),
    )
    for (const key of [secret, message, ES256.privateKey])
      assert.equal(await server.statusOf(token(key)), 401)
    await server.change('1.key', RS256.publicKey.export({ type: 'pkcs1', format: 'pem' }))
    assert.deepEqual(
      [await server.statusOf(token(RS256.privateKey)), await server.statusOf(token(cases[1].key))],
      [200, 401],
    )
    assert.equal(server.log.match(/keeping the old keys/g).length, cases.length)
    await assert.rejects(
      relayWithKeys(t, { good: secret, 'jwks.json': message }),
      /jwks.json cannot be used/,
    )
  })

  it(
    'follows a replaced link, and serves no copy of an old or new key',
    { skip: needsUnix },
    async (t) => {
      const [old, next] = [newSecret(), newSecret()]
      const server = await relayWithKeys(t, { first: secret, second: old }, ['--static-dir', '.'])
      for (const [name, content] of Object.entries({ old, next, copy: next, page: 'hello' }))
        writeFileSync(path.join(server.cwd, name), content)
      const node = join(t, server, { token: token(old) })
      await node.ready
      await server.change('second', (file) => {
        symlinkSync('next', `${file}.tmp`)
        renameSync(`${file}.tmp`, file)
      })
      assert.deepEqual(
        await Promise.all([secret, next, old].map((key) => server.statusOf(token(key)))),
        [200, 200, 401],
      )
      for (const name of ['first', 'second', 'old', 'next', 'copy', 'page'])
        assert.equal(await server.status(`/${name}`), name === 'page' ? 200 : 404, name)
      assert.equal(await node.perform('append', ['still connected']), 'still connected')
      await node.close()
    },
  )

  it('a client retries its cached token until the relay has the key', async (t) => {
    const server = await relayWithKeys(t, { key: newSecret() })
    const cached = token(secret)
    const node = join(t, server, { token: () => cached })
    const performed = node.perform('append', [1])
    assert.equal((await new Promise((resolve) => node.on('error', resolve))).code, 'UNAUTHORIZED')
    await server.change('key', secret)
    assert.equal(await performed, 1)
    await node.close()
  })

  it("the docs' commands create a key pair that works", { skip: needs('openssl') }, async (t) => {
    const blocks = await snippets('docs/authentication.md', 'sh')
    const { code } = blocks.find(({ name }) => name === 'Key types')
    const [commands, flags] = code.trim().split('\nconflux-relay ')
    const cwd = folderWith()
    await run('sh', ['-ec', commands], { cwd })
    const server = await relay(t, flags.split(' '), { cwd })
    const headers = {
      authorization: `Bearer ${token(readFileSync(path.join(cwd, 'private.pem')))}`,
    }
    assert.equal((await server.request('/api/rooms/r', { headers })).status, 200)
  })

  it('a key is rotated under load with no failed perform', async (t) => {
    const server = await relayWithKeys(t, { set: setOf('ES256') }, [
      '--judges',
      'role',
      '--leeway',
      '0',
    ])
    const [used, errors] = [new Map(), []]
    let [kid, lastOldExpiry, isRunning] = ['ES256', 0, true]
    const sign = (sub, role = 'write') => {
      // The old tokens are short, so that the test sees them being renewed and outlives them.
      const expiresIn = kid === 'ES256' ? 6 : 600
      if (kid === 'ES256') lastOldExpiry = Date.now() + expiresIn * 1000
      used.set(sub, kid)
      return token(pairs[kid].privateKey, { sub, role, kid, expiresIn })
    }
    // Counts each writer's actions. One that is lost, doubled or out of order shows in the state.
    const reduce = (state = {}, action) =>
      action
        ? {
            ...state,
            [action.sub]: (state[action.sub] ?? 0) === action.count ? action.count + 1 : -1,
          }
        : state
    const enter = (sub, role) => {
      const node = join(t, server, { token: () => sign(sub, role) }, { reduce })
      node.on('error', (error) => errors.push(error))
      return node
    }
    const nodes = [
      enter('judge', 'judge'),
      ...numbers(1, 4).map((number) => enter(`user${number}`)),
    ]
    await Promise.all(nodes.map((node) => node.ready))
    const stops = nodes.map((node) =>
      node.on('status', ({ connected, reason }) => connected || errors.push(reason)),
    )
    const writers = {
      ...nodes.map((node) => (action) => node.perform('append', [action])),
      http: async (action) =>
        assert.deepEqual(
          await server.perform({ method: 'append', args: [action] }, { token: sign('http') }),
          [200, action],
        ),
      async visitor(action) {
        const node = enter('visitor')
        await node.perform('append', [action])
        await node.close()
      },
    }
    const counts = {}
    const load = Object.entries(writers).map(async ([sub, write]) => {
      for (counts[sub] = 0; isRunning; counts[sub]++) await write({ sub, count: counts[sub] })
    })
    const progress = (before = { ...counts }) =>
      eventually(() => Object.keys(counts).every((sub) => counts[sub] > before[sub] + 1))
    const rotate = async () => {
      await progress()
      await server.change('set', setOf('ES256', 'RS256'))
      kid = 'RS256'
      await eventually(() => Date.now() > lastOldExpiry)
      await server.change('set', setOf('RS256'))
      await progress()
    }
    await Promise.all([...load, rotate().finally(() => (isRunning = false))])
    await nodes[0].read()
    assert.deepEqual(
      [nodes[0].getState(), errors, new Set(used.values())],
      [counts, [], new Set(['RS256'])],
    )
    assert.doesNotMatch(server.log, /refused/)
    assert.equal(await server.statusOf(token(ES256.privateKey)), 401)
    t.diagnostic(`performs: ${JSON.stringify(counts)}`)
    for (const stop of stops) stop()
    await Promise.all(nodes.map((node) => node.close()))
  })
})
