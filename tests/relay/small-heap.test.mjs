// A server whose heap is too small for a room keeps running.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { serve, text, visit } from './filling.mjs'
import { serveInProcess } from './server-process.mjs'
import { eventually, folderWith, numbers, program, run } from './support.mjs'

/** In MB. */
const HEAP = Number(process.env.CONFLUX_HEAP ?? 96)

const SHAPES = {
  texts: text(1e6),
  'texts with an emoji': (i) => `😀${text(990_000)(i)}`,
  records: (i) => [
    0,
    numbers(1, 14_000).map((n) => ({ id: `${i}-${n}`, x: n / 7, text: `row ${n}` })),
  ],
  'empty objects': () => [0, Array.from({ length: 300_000 }, () => ({}))],
  'objects with different keys': (i) => [
    0,
    numbers(1, 40_000).map((n) => ({
      [(i * 1e5 + n).toString(26).replace(/\d/g, (it) => 'qrstuvwxyz'[it])]: 0,
    })),
  ],
}

/** On a busy machine, a server that works through such a room may also miss the relay's heartbeat. */
const firstErrorOf = ({ errors }) =>
  eventually(() => errors.find(({ message }) => !/blocked or unreachable/.test(message)))

for (const [name, make] of Object.entries(SHAPES)) {
  it(`a server with a small heap refuses more ${name}, and opens that room again`, async (t) => {
    const first = await serveInProcess(t, { heap: HEAP, maxStateBytes: 1e9 })
    const ann = await visit(t, first)
    const { code, message } = await ann.fill(make)
    t.diagnostic(`${ann.bytes()} bytes: ${message}`)
    assert.match(`${code} ${message}`, /^TOO_LARGE .*--max-old-space-size/)
    assert.match((await firstErrorOf(first)).message, /--max-old-space-size/)
    assert.equal(await (await visit(t, first, 'small')).add('text'), undefined)
    await first.ask('read', 'r')
    await ann.page.close()
    await first.stop('SIGKILL')

    const second = await serveInProcess(t, { heap: HEAP, data: first.data })
    assert.equal(await (await visit(t, second)).change([]), undefined)
  })
}

for (const [name, make, count, signal] of [
  ['snapshot is larger than its heap', SHAPES.texts, 70, 'SIGTERM'],
  ['small snapshot would fill its heap', SHAPES['empty objects'], 3, 'SIGTERM'],
  ['log would fill its heap', SHAPES['empty objects'], 3, 'SIGKILL'],
]) {
  it(`a server does not open a room whose ${name}, and that can be exported`, async (t) => {
    const large = await serveInProcess(t, { maxStateBytes: 1e9 })
    const ann = await visit(t, large)
    for (const i of numbers(1, count)) assert.equal(await ann.add(make(i)), undefined)
    if (signal === 'SIGKILL') await large.stop(signal)
    await ann.page.close()
    await large.stop(signal)

    const small = await serveInProcess(t, { heap: 64, data: large.data })
    await assert.rejects(small.ask('read', 'r', { timeout: 1000 }), { code: 'NO_JUDGE' })
    const error = await firstErrorOf(small)
    assert.deepEqual([error.code, error.room], ['TOO_LARGE', 'r'])
    assert.match(error.message, /too small to open this room.*--max-old-space-size/)
    assert.equal((await visit(t, small)).page.get().other.length, count)
    assert.equal(await (await visit(t, small, 'other')).add('text'), undefined)
    const file = path.join(folderWith(), 'r.room')
    await run(program, ['room', 'export', '--data', large.data, 'r', file])
    const data = folderWith()
    await run(program, ['room', 'import', '--data', data, file])
    const { state } = await (await serve(t, { data })).read('r', { timeout: 60_000 })
    assert.equal(state.other.length, count)
  })
}
