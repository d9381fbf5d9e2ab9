// Text that users choose stays text in what an operator reads.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { judgeToken, secured } from './backend.mjs'
import { postgres } from './servers.mjs'
import { serve } from './service.mjs'
import { eventually, join, relay } from './support.mjs'

const CONTROLS = [
  ...'\n\x1b\x85\u2028\u2029\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069\u200e\u200f\u061c',
]
const ORDINARY = '👩‍💻 مَرحبا é'
const TEXT = `doc-${CONTROLS.join('')}forged ${ORDINARY}`

/** Returns the lines of an output that quote `TEXT`. */
const checked = (output) => {
  const lines = output.split('\n').filter((line) => line.includes('forged'))
  assert.ok(lines.length > 0, output)
  for (const line of lines) {
    assert.match(line, /doc-.*forged/)
    assert.ok(!CONTROLS.some((it) => line.includes(it)), line)
  }
  return lines
}

it('escapes control characters, line separators and direction marks', async (t) => {
  const [server, logged] = [await secured(t), t.mock.method(console, 'error', () => {})]
  const methods = { append: (text) => text, parse: (text) => BigInt(text) }
  await serve(t, server, { methods, onError: undefined })
  const options = { room: encodeURIComponent(TEXT), token: judgeToken() }
  for (const method in methods) await server.perform({ method, args: [TEXT] }, options)
  await server.command('room', 'export', TEXT, 'r.room')
  for (const output of [
    // The lines of an error's cause are indented.
    (await eventually(() => logged.mock.calls[0])).arguments[1].replaceAll('\n  ', ' '),
    await server.command('room', 'list'),
    await server.command('room', 'log', TEXT),
    await server.command('room', 'import', 'r.room', '--data', 'other'),
    await server.command('room', 'import', TEXT).catch(({ stderr }) => stderr),
  ])
    assert.ok(checked(output)[0].includes(ORDINARY), output)
})

for (const format of ['text', 'json'])
  it(`escapes them in the relay's ${format} log`, async (t) => {
    const server = await secured(t, ['--log-format', format, '--static-dir', TEXT])
    const headers = { authorization: `Bearer ${judgeToken()}` }
    await server.request(`/api/rooms/${encodeURIComponent(TEXT)}`, { method: 'DELETE', headers })
    await server.logged(/deleted[^]*forged.*\n/)
    const [inMessage, inField] = checked(server.log)
    assert.ok(inMessage.includes(ORDINARY), inMessage)
    if (format === 'text') return
    assert.ok(JSON.parse(inMessage).message.includes(TEXT), inMessage)
    assert.equal(JSON.parse(inField).room, TEXT)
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
