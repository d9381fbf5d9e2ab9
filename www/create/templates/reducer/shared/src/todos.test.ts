import conflux from 'conflux-wasm'
import { expect, onTestFinished, test } from 'vitest'
import { methods } from './methods'
import { reduce } from './reducer'

test('a to-do that two users add at the same time is on the list once', async () => {
  const nodes = ['a', 'b', 'c'].map((id) =>
    conflux({ id, clusterSize: 3, channel: { name: 'memory' }, methods, reduce }),
  )
  for (const node of nodes) onTestFinished(() => node.close())
  const [a, b, c] = nodes

  const results = await Promise.allSettled([a.perform('add', ['milk']), b.perform('add', ['milk'])])

  expect(results.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  await c.read()
  expect(c.getState()).toMatchObject([{ text: 'milk', done: false }])
})
