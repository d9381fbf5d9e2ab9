// Programs that read rooms and perform in them by HTTP, as docs/http-api.md says.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import http from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { after, afterEach, before, beforeEach, describe, it } from 'node:test'
import WebSocket from 'ws'
import { signWith as sign } from './tokens.mjs'
import { closeAll, imported as conflux, reduce, startRelay } from './support.mjs'

const key = 'a key for tests, of more than 32 bytes'
const program = path.resolve(process.env.CONFLUX_RELAY ?? 'target/debug/conflux-relay')

describe('a program without Conflux', () => {
  let folder, relay, node
  const methods = {
    add: (text) => (text === 'no' ? new Error('not that') : text),
    look: () => undefined,
  }
  const join = (room = 'r') => {
    const token = sign(key, { room, sub: 'page', role: 'write' })
    const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room, token, WebSocket }
    return conflux({ channel, methods, reduce })
  }
  const request = async (address, { body, claims, headers } = {}) => {
    const token = sign(key, { room: 'r', sub: 'backend', role: 'write', ...claims })
    const init = body && { method: 'POST', body: JSON.stringify(body) }
    const response = await fetch(`http://${relay.address}/api/rooms/${address}`, {
      ...init,
      headers: { authorization: `Bearer ${token}`, ...headers },
    })
    return [response.status, await response.json()]
  }
  const state = async () => {
    await node.read()
    return node.getState()
  }
  const perform = (method, args, headers) =>
    request('r/perform', { body: { method, args }, headers })

  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-backend-'))
    await writeFile(path.join(folder, 'key'), key)
  })
  after(() => rm(folder, { recursive: true }))
  beforeEach(async () => {
    relay = await startRelay({
      args: ['--memory', '--judges', 'all', '--auth-key', path.join(folder, 'key')],
    })
    node = join()
    await node.ready
  })
  afterEach(async () => {
    await closeAll([node])
    await relay.stop()
  })

  it('performs, and the answer comes when the action is committed', async () => {
    assert.deepEqual(await perform('add', ['one']), [200, { action: 'one' }])
    assert.deepEqual(await state(), ['one'])
    assert.deepEqual(await perform('look'), [200, {}])
    const [status, { error }] = await perform('add', ['no'])
    assert.deepEqual([status, error.message], [422, 'not that'])
    assert.deepEqual(await state(), ['one'])
  })

  it('repeats a request with the same Idempotency-Key, and nothing happens twice', async () => {
    const headers = { 'idempotency-key': 'order 7' }
    // Nobody judges until one of them was refused.
    node.simulate({ isolated: true })
    const both = [perform('add', ['once'], headers), perform('add', ['once'], headers)]
    await Promise.race(both)
    node.simulate({ isolated: false })
    assert.deepEqual((await Promise.all(both)).map(([status]) => status).sort(), [200, 409])
    assert.deepEqual(await perform('add', ['once'], headers), [200, { action: 'once' }])
    assert.deepEqual(
      await perform('add', ['no'], { 'idempotency-key': 'order 8' }),
      await perform('add', ['no'], { 'idempotency-key': 'order 8' }),
    )
    assert.deepEqual(await state(), ['once'])
  })

  it('reads the last stored state and what came since', async () => {
    await node.perform('add', ['one'])
    await node.perform('add', ['two'])
    const [status, { state: first, version, actions, at }] = await request('r')
    assert.deepEqual([status, first, version], [200, [], 1])
    assert.deepEqual(
      actions.map(({ action }) => action),
      ['one', 'two'],
    )
    assert.equal(at, actions[1].at)
  })

  it('hears of each action, and goes on where it was', async () => {
    const listen = async (after) => {
      const token = sign(key, { room: 'r', sub: 'listener', role: 'read' })
      const response = await fetch(`http://${relay.address}/api/rooms/r/actions`, {
        headers: { authorization: `Bearer ${token}`, ...after },
      })
      assert.equal(response.headers.get('content-type'), 'text/event-stream')
      const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
      let text = ''
      return {
        async next() {
          while (!text.includes('\n\n')) text += (await reader.read()).value
          const [event, ...rest] = text.split('\n\n')
          text = rest.join('\n\n')
          const fields = Object.fromEntries(event.split('\n').map((line) => line.split(/: ?(.*)/)))
          // The first page in a room also gives it its first state.
          return fields.event === 'state'
            ? this.next()
            : { id: fields.id, action: JSON.parse(fields.data).action }
        },
        end: () => reader.cancel(),
      }
    }
    const first = await listen()
    await node.perform('add', ['one'])
    const one = await first.next()
    assert.equal(one.action, 'one')
    await first.end()
    await node.perform('add', ['two'])
    const second = await listen({ 'last-event-id': one.id })
    await node.perform('add', ['three'])
    assert.deepEqual([(await second.next()).action, (await second.next()).action], ['two', 'three'])
    await second.end()
  })

  it('is told when nobody is there to run the methods', async () => {
    const claims = { room: 'empty' }
    const [status, { error }] = await request('empty/perform', {
      body: { method: 'add', args: ['one'], timeout: 300 },
      claims,
    })
    assert.deepEqual([status, error.code], [503, 'NO_JUDGE'])
    const other = join('empty')
    assert.deepEqual(
      await request('empty/perform', { body: { method: 'add', args: ['two'] }, claims }),
      [200, { action: 'two' }],
    )
    await other.read()
    assert.deepEqual(other.getState(), ['two'])
    await closeAll([other])
  })

  it('goes on in a room that has lost its history', async () => {
    const data = path.join(folder, 'data')
    const other = await startRelay({ args: ['--data', data] })
    const channel = { name: 'websocket', url: `ws://${other.address}/ws`, room: 'r', WebSocket }
    const judge = conflux({ channel, methods, reduce })
    judge.on('error', () => {})
    await judge.ready
    const post = async (text) => {
      const body = JSON.stringify({ method: 'add', args: [text] })
      return (
        await fetch(`http://${other.address}/api/rooms/r/perform`, { method: 'POST', body })
      ).json()
    }
    assert.deepEqual(await post('one'), { action: 'one' })
    execFileSync(program, ['room', 'delete', 'r', '--data', data])
    // The first action after that finds it out, and nobody knows what has become of it.
    assert.equal((await post('two')).error.code, 'OUTCOME_UNKNOWN')
    assert.deepEqual(await post('three'), { action: 'three' })
    await judge.read()
    assert.deepEqual(judge.getState(), ['three'])
    await closeAll([judge])
    await other.stop()
  })

  it('can do no more than its token says', async () => {
    const codes = async (...args) => {
      const [status, { error }] = await request(...args)
      return [status, error.code]
    }
    const body = { method: 'add', args: ['x'] }
    assert.deepEqual(await codes('r', { headers: { authorization: 'Bearer x' } }), [
      401,
      'UNAUTHORIZED',
    ])
    assert.deepEqual(await codes('other'), [403, 'FORBIDDEN'])
    assert.deepEqual(await codes('r/perform', { body, claims: { role: 'read' } }), [
      403,
      'READ_ONLY',
    ])
    assert.deepEqual(
      await codes('r/perform', { body, headers: { origin: 'https://elsewhere.example' } }),
      [403, 'FORBIDDEN'],
    )
    assert.deepEqual(await codes('r/perform', { body: 'x' }), [400, 'INVALID_ARGUMENT'])
    assert.deepEqual(await state(), [])
  })
})

describe('a relay without tokens', () => {
  it('lets only programs read that know it by a name of this machine', async () => {
    const relay = await startRelay({ args: ['--memory', '--allow-origin', 'http://relay.example'] })
    const ask = (host) =>
      new Promise((resolve, reject) => {
        const [hostname, port] = relay.address.split(':')
        http
          .get({ hostname, port, path: '/api/rooms/r', headers: { host } }, (response) =>
            resolve(response.resume().statusCode),
          )
          .on('error', reject)
      })
    // A page can give its own name the address of this machine.
    assert.deepEqual(
      await Promise.all(['localhost:8080', '127.0.0.1', 'relay.example', 'page.example'].map(ask)),
      [200, 200, 200, 403],
    )
    await relay.stop()
  })
})
