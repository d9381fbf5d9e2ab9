// A room that reaches its limit, or that of the relay.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { listening, visitor } from './app-server.mjs'
import { serve, text, visit } from './filling.mjs'
import { runEffects } from './service.mjs'
import { eventually, folderWith, join, numbers, relay } from './support.mjs'

const assertUsable = async (t, server, length) => {
  const bob = await visit(t, server)
  const { length: count } = bob.page.get().other
  assert.equal((await server.read('r')).state.other.length, count)
  assert.equal(await bob.change((all) => all.slice(count / 2)), undefined)
  assert.equal(await bob.add(text(length)(0)), undefined)
}

it('a full room hands a change back, stays full after a restart, and can be shrunk', async (t) => {
  const options = { data: path.join(folderWith(), 'data'), maxStateBytes: 1e6 }
  for (const _ of numbers(1, 2)) {
    const server = await serve(t, options)
    const ann = await visit(t, server)
    const { code, applied } = await ann.fill(text(50_000))
    assert.deepEqual([code, applied, ann.page.get().other.length], ['TOO_LARGE', 'no', 19])
    await ann.page.close()
    await server.close()
  }
  await assertUsable(t, await serve(t, options), 50_000)
})

it('a room at --max-room hands a change back, and can be read and shrunk', async (t) => {
  const server = await serve(t, { relayArgs: ['--max-room', '4MB'] })
  const ann = await visit(t, server)
  assert.match((await ann.fill(text(100_000))).message, /--max-room allows 1000000/)
  await assertUsable(t, server, 100_000)
  assert.deepEqual(server.errors, [])
})

it('so can a room that is far above --max-room', async (t) => {
  const data = path.join(folderWith(), 'data')
  const first = await serve(t, { data })
  const ann = await visit(t, first)
  for (const i of numbers(1, 8)) await ann.add(text(500_000)(i))
  await ann.page.close()
  await first.close()

  const server = await serve(t, { data, relayArgs: ['--max-room', '1MB'] })
  const bob = await visit(t, server)
  assert.equal((await server.read('r')).state.other.length, 8)
  assert.match((await bob.add('more')).message, /--max-room/)
  assert.equal(await bob.change([]), undefined)
  assert.equal(await bob.add('more'), undefined)
})

it('a page that judges keeps its room within --max-room too', async (t) => {
  const node = join(t, await relay(t, ['--memory', '--max-room', '1MB']), { room: 'r' })
  await node.perform('append', ['x'.repeat(200_000)])
  await assert.rejects(node.perform('append', ['y'.repeat(200_000)]), /--max-room/)
})

it('a room that starts above the limit gets space to work in, but only once', async (t) => {
  const seed = () => ({ text: 'x'.repeat(2e6) })
  const options = { data: path.join(folderWith(), 'data'), maxStateBytes: 1e6, seed }
  const sizes = []
  for (const _ of numbers(1, 3)) {
    const server = await serve(t, options)
    const ann = await visit(t, server)
    await ann.fill(text(50_000))
    sizes.push(ann.bytes())
    await ann.page.close()
    await server.close()
  }
  assert.ok(sizes[0] > 2.4e6 && sizes[1] < 3.2e6 && sizes[2] === sizes[1], `${sizes}`)
})

it('an effect in a full room can report its result, and runs once', async (t) => {
  let runs = 0
  const reduce = (state = { filler: 'x'.repeat(950) }, action) => ({ ...state, ...action })
  const server = await listening(t, {
    maxStateBytes: 1000,
    methods: {
      start: (job) => ({ job }),
      done: () => ({ job: null, result: `${runs}`.repeat(100) }),
    },
    reduce,
    onOpen: ({ node }) =>
      runEffects(node, {
        outbox: ({ job }) => (job ? [job] : []),
        run: () => runs++,
        done: 'done',
      }),
  })
  const ann = visitor(t, server.site, 'ann', {}, { reduce })
  await ann.perform('start', [{ id: 1 }])
  assert.equal(await eventually(() => ann.getState().result), '1'.repeat(100))
})
