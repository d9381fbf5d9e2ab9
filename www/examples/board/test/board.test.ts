import conflux from 'conflux-wasm'
import { createEdit, plainText } from 'conflux-wasm/text'
import { createUndo } from 'conflux-wasm/undo'
import { expect, onTestFinished, test } from 'vitest'
import { empty } from '../src/board'
import { methods } from '../src/methods'
import { migrate, migrateAction, migratePerform } from '../src/migrations'
import { invert, reduce } from '../src/reducer'

const join = (room: string) => {
  const node = conflux({ channel: { name: 'memory', room }, optimistic: true, methods, reduce })
  onTestFinished(() => node.close())
  return node
}

test("undo leaves another user's later move alone", async () => {
  const [ann, ben] = [join('undo'), join('undo')]
  const undo = createUndo(ann, { invert })
  const id = (await ann.perform('addCard', ['To do', 'Trip']))?.card.id ?? ''
  await undo.perform('move', [id, 'Doing', null])
  await ben.perform('move', [id, 'Done', null])
  await expect(undo.undo()).rejects.toThrow('Somebody else has changed this card.')
  expect(ann.getState().columns.map(({ cards }) => cards)).toEqual([[], [], [id]])
})

test('the data of version 1 is converted', async () => {
  const card = { id: 'a', title: 'Trip', text: 'To Rome', label: null, owner: null }
  const board = reduce(
    migrate(empty),
    migrateAction({ type: 'CARD_PUT', card, column: 'Done', before: null }),
  )
  const node = join('migrations')
  await node.perform('replace', [board])
  const [, args] = migratePerform('write', ['a', 'text', 'To Rome', 'To Rome by train'])
  await node.perform('write', ['a', 'notes', createEdit('To Rome', 'In May: To Rome')])
  await node.perform('write', JSON.parse(JSON.stringify(args)))
  expect(plainText(node.getState().cards.a?.notes ?? '')).toBe('In May: To Rome by train')
})
