import conflux from 'conflux-wasm'
import { expect, onTestFinished, test } from 'vitest'
import { methods } from './methods'
import { reduce } from './reducer'

function join(sub: string, role: 'write' | 'judge' = 'write') {
  const node = conflux({
    channel: { name: 'memory', room: 'test', role, claims: { sub } },
    methods,
    reduce,
  })
  onTestFinished(() => node.close())
  return node
}

test('only its author can remove a card', async () => {
  const [ann, bob] = [join('ann'), join('bob')]
  await ann.perform('add', ['Actions', 'Ship it'])
  const [{ id }] = ann.getState().cards

  await expect(bob.perform('remove', [id])).rejects.toThrow('Only ann can remove this card.')
  await ann.perform('remove', [id])
  expect(ann.getState().cards).toEqual([])
})

test('only the server ends the timer and writes the summary', async () => {
  const [server, ann] = [join('server', 'judge'), join('ann')]
  await ann.perform('startTimer', [60])
  const id = ann.getState().timer?.id ?? ''

  await expect(ann.perform('endTimer', [id])).rejects.toMatchObject({ code: 'FORBIDDEN' })
  await server.perform('endTimer', [id])
  await server.perform('beginSummary', [id, 'second'])
  await expect(server.perform('writeSummary', ['first', 'Old'])).rejects.toThrow('is over')
  await server.perform('writeSummary', ['second', 'New'])
  await server.perform('finishSummary', [id])
  expect(server.getState()).toMatchObject({ timer: null, summary: { text: 'New', status: 'done' } })
})
