// `withArgs` with the three best-known schema libraries, and `serverOnly` in a memory room.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { type } from 'arktype'
import * as v from 'valibot'
import { z } from 'zod'
import { imported as conflux, packageDir, reduce, until } from './support.mjs'

const { serverOnly, withArgs } = await import(
  pathToFileURL(path.join(packageDir, 'methods.js')).href
)

const join = (t, methods, channel, options) => {
  const node = conflux({
    channel: { name: 'memory', room: randomUUID(), ...channel },
    methods,
    reduce,
    ...options,
  })
  t.after(() => node.close())
  return node
}

/** A card whose title is trimmed, and an optional number. */
const SCHEMAS = {
  zod: [z.object({ title: z.string().trim(), tags: z.array(z.string()) }), z.number().optional()],
  Valibot: [
    v.object({ title: v.pipe(v.string(), v.trim()), tags: v.array(v.string()) }),
    v.optional(v.number()),
  ],
  ArkType: [type({ title: 'string.trim', tags: 'string[]' }), type('number | undefined')],
}

for (const [library, schemas] of Object.entries(SCHEMAS)) {
  describe(`withArgs with ${library}`, () => {
    const add = withArgs(schemas, function (card, position = -1, ...more) {
      return { title: card.title, position, more, hasId: Boolean(this.performId) }
    })

    it("passes the schemas' output, and nothing else", async (t) => {
      const [node, card] = [join(t, { add }), { title: ' milk ', tags: [] }]
      const action = { title: 'milk', position: -1, more: [], hasId: true }
      for (const args of [[card], [card, undefined]])
        assert.deepEqual(await node.perform('add', args), action)
      assert.deepEqual(await node.perform('add', [card, 2, 'extra']), { ...action, position: 2 })
    })

    it('rejects with one short line that names the place', async (t) => {
      const node = join(t, { add }, {}, { optimistic: true })
      await assert.rejects(node.perform('add', [{ title: 1, tags: [] }]), {
        code: 'INVALID_ARGUMENT',
        applied: 'no',
        message: /^title:? (?!title).*string.*$/,
      })
      await assert.rejects(node.perform('add', [{ title: '', tags: Array(5000).fill(1) }]), {
        message: /^.{30,400}; and \d+ more$/,
      })
      await assert.rejects(
        node.perform('add', [{ title: '', tags: '😀'.repeat(9999) }]),
        (error) => {
          assert.ok(error.message.length <= 200 && error.message.isWellFormed(), error.message)
          return true
        },
      )
      await assert.rejects(node.perform('add'), { code: 'INVALID_ARGUMENT' })
      assert.deepEqual(node.getProvisionalState(), [])
    })
  })
}

it('withArgs keeps `null` for a schema that takes it, and refuses what it cannot use', async (t) => {
  const node = join(t, {
    set: withArgs([z.string().nullish()], (value) => [String(value)]),
    slow: withArgs([z.string().refine(async () => true)], () => 1),
  })
  assert.deepEqual(await node.perform('set', [null]), ['null'])
  await assert.rejects(node.perform('slow', ['x']), { code: 'ASYNC_METHOD' })
  for (const args of [[z.string(), () => {}], [[String], () => {}], [[z.string()]]])
    assert.throws(() => withArgs(...args), { code: 'INVALID_ARGUMENT' })
})

describe('an `undefined` argument', () => {
  const show = (...values) => values.map(String)
  const optional = z.coerce.number().optional()
  const methods = {
    plan: withArgs([z.coerce.date().optional(), z.coerce.number().default(10), optional], show),
    pair: withArgs([optional, optional], show),
    strict: withArgs([z.string().nullable(), z.string().optional()], show),
    plain: show,
    doubled(first, second) {
      return methods.pair.call(this, first, 2 * second)
    },
    cleared() {
      return methods.pair.call(this, null, null)
    },
  }

  it('reaches the schema, in the optimistic run and on the judge', async (t) => {
    const room = randomUUID()
    await join(t, methods, { room, role: 'judge' }).ready
    const page = join(t, methods, { room }, { optimistic: true })
    await page.ready
    const performing = page.perform('plan', [undefined, undefined, null])
    assert.deepEqual(page.getProvisionalState(), [['undefined', '10', '0']])
    assert.deepEqual(await performing, ['undefined', '10', '0'])
  })

  it('is `null` for other methods, and for a schema that takes only that', async (t) => {
    const node = join(t, methods)
    assert.deepEqual(await node.perform('plain', [undefined, 1, undefined]), ['null', '1', 'null'])
    assert.deepEqual(await node.perform('strict', [undefined, null]), ['null', 'undefined'])
  })

  it('passes through a wrapper, unless that has a `null` of its own', async (t) => {
    const node = join(t, methods)
    assert.deepEqual(await node.perform('doubled', [undefined, 2]), ['undefined', '4'])
    assert.deepEqual(await node.perform('cleared', [undefined, 2]), ['0', '0'])
    assert.deepEqual(methods.pair.call(undefined, null, undefined), ['0', 'undefined'])
  })

  it('survives `combine` and `sendAs`', async (t) => {
    const node = join(t, methods)
    const combine = t.mock.fn((earlier, later) => [earlier[0], later[1]])
    node.perform('pair', [undefined, undefined], { latest: 'key', combine })
    const combined = await node.perform('pair', [1, null], { latest: 'key', combine })
    assert.deepEqual(combined, ['undefined', '0'])
    assert.deepEqual(combine.mock.calls[0].arguments[0], [null, null])
    const sendAs = Promise.resolve(['pair', [undefined, 2]])
    assert.deepEqual(await node.perform('pair', [1, 1], { sendAs }), ['undefined', '2'])
  })
})

it('serverOnly admits the `judge` role, and no writer even while it judges', async (t) => {
  const [methods, room] = [{ clear: serverOnly(() => 'cleared') }, randomUUID()]
  const writer = join(t, methods, { room, claims: { sub: 'conflux-service' } })
  await assert.rejects(writer.perform('clear'), { code: 'FORBIDDEN' })
  assert.equal(writer.status().role, 'judge')
  const server = join(t, methods, { room, role: 'judge' })
  await until([server], () => server.status().role === 'judge')
  await assert.rejects(writer.perform('clear'), { code: 'FORBIDDEN' })
  assert.equal(await server.perform('clear'), 'cleared')
})
