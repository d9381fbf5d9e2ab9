// A document's status says `denied` only if the server has denied the user, and says why.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { listening } from './app-server.mjs'
import { eventually } from './support.mjs'

const shared = { initial: { title: '' } }

const serve = (t, authorize = () => null) => {
  t.mock.method(console, 'warn', () => {})
  return listening(t, { methods: undefined, reduce: undefined, shared, authorize })
}

/** `seen` has each combination of `user`, `access` and `denial` that the page has shown, in order. */
const visit = (t, { site }, more) => {
  const channel = { url: `${site}/conflux`, WebSocket, ...more }
  const page = createShared({ ...shared, conflux, room: 'r', channel })
  const seen = []
  page.subscribe(() => {
    const { user, access, denial } = page.status()
    const now = `${user} ${access}${'denial' in page.status() ? ` ${denial}` : ''}`
    if (now !== seen.at(-1) && (access || seen.length > 0)) seen.push(now)
  })
  t.after(page.close)
  const shows = (last) =>
    eventually(
      () => seen.at(-1) === last,
      () => `${seen}`,
    )
  return Object.assign(page, { seen, shows })
}

const revoke = (server) =>
  server.fetch('/api/revocations', { method: 'POST', body: '{"sub":"ann"}' })

it('a change of role is no denial, and a removal is one', async (t) => {
  let role = 'write'
  const server = await serve(t, () => ({ sub: 'ann', role }))
  const ann = visit(t, server)
  await ann.shows('ann write')
  role = 'read'
  await revoke(server)
  await ann.shows('ann read')
  role = undefined
  await revoke(server)
  await ann.shows('null denied forbidden')
  assert.deepEqual(ann.seen, ['ann write', 'ann read', 'null denied forbidden'])
})

it('`denial` follows the answers of `authorize`, and ends with the denial', async (t) => {
  let authorize = () => null
  const page = visit(t, await serve(t, () => authorize()))
  await page.shows('null denied login')
  for (const [next, expected] of [
    [() => ({ sub: 'ann' }), 'null denied forbidden'],
    [() => assert.fail('a bug'), 'null denied null'],
    [() => ({ sub: 'ann', role: 'read' }), 'ann read'],
  ]) {
    authorize = next
    page.node.reconnect()
    await page.shows(expected)
  }
})

it('`denial` says why the relay refuses a token, from a function or not', async (t) => {
  const server = await serve(t)
  const user = { sub: 'ann', role: 'write' }
  const [valid, foreign] = await Promise.all(['r', 'other'].map((it) => server.token(it, user)))
  const visitBoth = (token) => [token, () => token].map((token) => visit(t, server, { token }))
  for (const page of visitBoth(foreign)) await page.shows('null denied forbidden')
  for (const page of visitBoth('a.b.c')) await page.shows('null denied login')
  const pages = visitBoth(valid)
  for (const page of pages) await page.shows('ann write')
  await revoke(server)
  for (const page of pages) {
    await page.shows('null denied login')
    assert.deepEqual(page.seen, ['ann write', 'null denied login'])
  }
})

it('a token function that fails because of the network leaves the user and the role', async (t) => {
  const server = await serve(t)
  const failures = []
  const token = () =>
    failures.length > 0
      ? Promise.reject(failures.shift())
      : server.token('r', { sub: 'ann', role: 'write' })
  const ann = visit(t, server, { token })
  await ann.ready()
  for (const failure of [
    new TypeError('Failed to fetch'),
    new DOMException('signal timed out', 'TimeoutError'),
    Object.assign(new Error('Gateway Timeout'), { status: 504 }),
  ]) {
    failures.push(failure)
    ann.node.reconnect()
    await eventually(() => failures.length === 0 && ann.status().connected)
  }
  assert.deepEqual(ann.seen, ['ann write'])
})
