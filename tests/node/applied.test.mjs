// Every error of a perform says whether its action was applied.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { call, judgeToken, secured, sign } from '../relay/backend.mjs'
import { join } from '../relay/support.mjs'

const methods = {
  append: (value) => value,
  refuse: (code) => Object.assign(new Error('refused'), { code }),
}

it('is `no` for what was refused, and `unknown` for what was pending when it timed out or its node stopped', async (t) => {
  const server = await secured(t)
  const enter = async (token = judgeToken()) => {
    const node = join(t, server, { room: 'doc-1', token }, { methods })
    await node.ready
    return node
  }
  const node = await enter()
  const refusals = [
    ['refuse', []],
    ['refuse', ['SEAT_TAKEN']],
    ['missing', []],
    ['append', 'x'],
    ['append', [1n]],
    ['append', ['x'.repeat(6 * 2 ** 20)]],
    ['append', [1], { sendAs: Promise.reject(new Error('own')) }],
  ]
  await Promise.all(
    refusals.map((call) => assert.rejects(node.perform(...call), { applied: 'no' })),
  )
  await assert.rejects(
    (await enter(sign({ room: 'doc-1', role: 'read' }))).perform('append', [1]),
    { code: 'FORBIDDEN', applied: 'no' },
  )
  assert.deepEqual(node.getState(), [])

  const [closing, revoked] = [await enter(), await enter(judgeToken({ sub: 'gone' }))]
  // Its frames leave, and never arrive.
  closing.simulate({ latency: 60_000 })
  revoked.simulate({ isolated: true })
  await assert.rejects(closing.perform('append', [1], 1), { code: 'TIMEOUT', applied: 'unknown' })
  const sent = assert.rejects(closing.perform('append', [1]), {
    code: 'CLOSED',
    applied: 'unknown',
  })
  await setImmediate()
  await Promise.all([sent, closing.close()])
  await assert.rejects(closing.perform('append', [1]), { code: 'CLOSED', applied: 'no' })
  const pending = assert.rejects(revoked.perform('append', [1]), { applied: 'no' })
  await call(server, 'POST /api/revocations', { token: judgeToken(), body: { sub: 'gone' } })
  await pending
})
