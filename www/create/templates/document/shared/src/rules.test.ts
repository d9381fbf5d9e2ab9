import conflux from 'conflux-wasm'
import { createShared } from 'conflux-wasm/shared'
import { expect, onTestFinished, test } from 'vitest'
import { rules } from './rules'

// Opens the document as one user, in a room that exists only in memory.
const open = (sub: string) => {
  const board = createShared({
    conflux,
    room: 'test',
    channel: { name: 'memory', claims: { sub } },
    ...rules,
  })
  onTestFinished(() => board.close())
  return board
}

test('a to-do that two users add at the same time is on the list once', async () => {
  const [ann, bob] = [open('ann'), open('bob')]

  const results = await Promise.allSettled([
    ann.perform('add', ['a', 'milk']),
    bob.perform('add', ['b', 'milk']),
  ])

  expect(results.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  await expect.poll(() => bob.get().todos).toMatchObject([{ text: 'milk', done: false }])
})

test('a refusal names its field', async () => {
  const adding = open('ann').perform('add', ['a', 'x'.repeat(201)])

  await expect(adding).rejects.toThrow('todos.0.text: That is too long.')
})
