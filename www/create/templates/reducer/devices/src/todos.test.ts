import conflux from 'conflux-wasm'
import { expect, onTestFinished, test } from 'vitest'
import { methods } from './methods'
import { reduce } from './reducer'

const join = (sub: string) => {
  const node = conflux({
    channel: { name: 'memory', room: 'test', claims: { sub } },
    methods,
    reduce,
  })
  onTestFinished(() => node.close())
  return node
}

test('only its author can remove a to-do', async () => {
  const [ann, bob] = [join('ann'), join('bob')]
  await ann.perform('add', ['milk'])
  const [{ id }] = ann.getState()

  await expect(bob.perform('remove', [id])).rejects.toThrow('Only ann can remove this.')
  await ann.perform('remove', [id])
  expect(ann.getState()).toEqual([])
})
