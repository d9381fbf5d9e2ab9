// Text that users choose stays text in what an operator reads.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { judgeToken, secured } from './backend.mjs'
import { postgres } from './servers.mjs'
import { serve } from './service.mjs'
import { eventually, join, relay } from './support.mjs'

const TEXT = 'doc-\nforged \x1b[31m'

it('escapes line breaks and control characters in `room list` and in the log of a service', async (t) => {
  const [server, logged] = [await secured(t), t.mock.method(console, 'error', () => {})]
  await serve(t, server, { methods: { parse: (text) => BigInt(text) }, onError: undefined })
  const options = { room: encodeURIComponent(TEXT), token: judgeToken() }
  await server.perform({ method: 'parse', args: [TEXT] }, options)
  const [, line] = (await eventually(() => logged.mock.calls[0])).arguments
  for (const output of [line, await server.command('room', 'list')]) {
    assert.match(output, /forged/)
    assert.ok(!/^forged/m.test(output) && !output.includes('\x1b'), output)
  }
})

it(
  'refuses a room name that PostgreSQL cannot store',
  { skip: needs('postgres', 'openssl') },
  async (t) => {
    const server = await relay(t, ['--database', (await (await postgres(t)).database()).url])
    const answer = await server.perform({ method: 'append' }, { room: 'a%00b' })
    assert.deepEqual(answer, [400, 'INVALID_ARGUMENT'])
    await assert.rejects(join(t, server, { room: 'a\0b' }).ready, { message: /NUL/ })
  },
)
