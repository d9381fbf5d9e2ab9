// The events `pending` and `rejected`, `presence.update` and the option `hot`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { imported as conflux, methods, reduce } from './support.mjs'

const join = (t, options) => {
  const node = conflux({ channel: { name: 'memory', room: t.name }, methods, reduce, ...options })
  t.after(() => node.close())
  return node
}

it('`pending` counts up, and returns to 0 after an action, a rejection, no action and closing', async (t) => {
  const [judge, node] = [
    join(t, { channel: { name: 'memory', room: t.name, role: 'judge' } }),
    join(t),
  ]
  await Promise.all([judge.ready, node.ready])
  let onPending
  node.on('pending', (count) => onPending(count))
  const next = () => new Promise((resolve) => (onPending = resolve))
  for (const name of ['append', 'bonk', 'noop', 'close']) {
    node.simulate({ isolated: true })
    node.perform(name, ['a']).catch(() => {})
    assert.equal(await next(), 1, name)
    if (name === 'close') node.close()
    else node.simulate({ isolated: false })
    assert.equal(await next(), 0, name)
  }
})

it('`rejected` reports each cause once, and handles the promises', async (t) => {
  const node = join(t)
  const causes = []
  node.on('rejected', ({ name, args, error }) => causes.push([name, args, error.code]))
  const fail = async () => {
    for (let i = 0; i < 9; i++) for (const name of ['bonk', 'explode']) node.perform(name, [i])
    await node.perform('noop')
  }
  await fail()
  await fail()
  assert.deepEqual(causes, [
    ['bonk', [0], 'METHOD_FAILED'],
    ['explode', [0], 'METHOD_FAILED'],
  ])
  const later = Date.now() + 3001
  t.mock.method(Date, 'now', () => later)
  await fail()
  assert.equal(causes.length, 4)
})

it('`presence.update` keeps the other fields, and `undefined` removes one', (t) => {
  const { presence } = join(t)
  presence.update({ name: 'Ann', card: 'a' })
  presence.update({ x: 1 })
  presence.update({ card: undefined })
  assert.deepEqual(presence.all()[0].value, { name: 'Ann', x: 1 })
  for (const bad of [null, 'Ann', [1]])
    assert.throws(() => presence.update(bad), { code: 'INVALID_ARGUMENT' })
})

it('`hot` closes all nodes of the earlier run, and none of this one', async (t) => {
  const data = {}
  const run = (hot = { data }) => [join(t, { hot }), join(t, { hot })]
  const [first, second] = [run(), run()]
  await Promise.all(second.map((node) => node.perform('noop')))
  assert.deepEqual(
    [...first, ...second].map((node) => node.status().phase),
    ['closed', 'closed', 'member', 'member'],
  )
})
