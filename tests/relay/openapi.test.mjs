// The OpenAPI file. `call` checks every response against it, here and in the other tests.
import assert from 'node:assert/strict'
import { readFileSync, rmSync } from 'node:fs'
import { it } from 'node:test'
import { Validator } from '@seriousme/openapi-schema-validator'
import { needsUnix } from '../needs.mjs'
import { call, conforms, judge, judgeToken, openapi, schemas, secured } from './backend.mjs'

const PERFORM = 'POST /api/rooms/{room}/perform'

it('is valid OpenAPI, and has every HTTP route of the relay', async () => {
  assert.deepEqual(await new Validator().validate(structuredClone(openapi)), { valid: true })
  const source = ['http', 'api/mod']
    .map((name) => readFileSync(`relay/src/${name}.rs`, 'utf8'))
    .join('')
  const routes = [...source.matchAll(/\("([^"]+)", (?:get|post)\(/g)].map(([, path]) =>
    path.startsWith('/') ? path : `/api/${path}`,
  )
  assert.deepEqual(
    Object.keys(openapi.paths).sort(),
    routes.filter((path) => !path.startsWith('/ws')).sort(),
  )
})

it('describes the outcomes of a perform, events and storage failures', async (t) => {
  const [server, token] = [await secured(t, ['--max-message', '4096']), judgeToken()]
  await judge(t, server, 'doc-1')
  const headers = { 'Idempotency-Key': 'k' }
  for (const [request, status] of [
    [{ body: { method: 'append', args: [{ a: 1 }], timeout: 60_000 }, headers }, 200],
    [{ body: { method: 'noop' } }, 200],
    [{ body: {} }, 400],
    [{ body: { method: 'x'.repeat(5000) } }, 413],
    [{ body: { method: 'noop' }, headers }, 422],
    [{ body: { method: 'bonk' } }, 422],
    [{ body: { method: 'noop', timeout: 1 }, room: 'no judge' }, 503],
  ])
    assert.equal((await call(server, PERFORM, { token, ...request })).status, status)
  assert.equal((await call(server, 'GET /api/rooms/{room}', { token })).body.actions.length, 1)

  const stream = await call(server, 'GET /api/rooms/{room}/actions', {
    token,
    query: { after: '0.0' },
  })
  const action = /data: (.*"action".*)\n/
  let events = ''
  for await (const chunk of stream.body.body) if (action.test((events += Buffer.from(chunk)))) break
  conforms(schemas.Action, JSON.parse(action.exec(events)[1]))

  // Windows cannot delete a database that is open.
  await t.test('after the database was deleted', { skip: needsUnix }, async () => {
    rmSync(`${server.cwd}/conflux-data/rooms.sqlite`)
    for (const path of [
      '/healthz',
      '/readyz',
      '/api/rooms',
      '/api/rooms/{room}',
      '/api/rooms/{room}/info',
      '/api/rooms/{room}/state',
      '/api/rooms/{room}/actions',
    ]) {
      assert.equal((await call(server, `GET ${path}`, { token })).status, 503, path)
    }
    assert.equal(
      (await call(server, 'POST /api/revocations', { token, body: { sub: 'ada' } })).code,
      'STORAGE_FAILED',
    )
  })
})
