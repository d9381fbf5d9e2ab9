// Only this file knows version 1, which called the notes `text` and sent whole strings.
import { createEdit } from 'conflux-wasm/text'
import type { Board } from './board'

const migrateCard = ({ text = '', ...card }: any) => ({ notes: text, ...card })
const migrateField = (field: string) => (field === 'text' ? 'notes' : field)

export const migrate = ({ columns, cards }: any): Board => ({
  columns,
  cards: Object.fromEntries(Object.entries(cards).map(([id, card]) => [id, migrateCard(card)])),
})

export const migrateAction = (action: any) => {
  if (action.type === 'CARD_WRITTEN')
    return {
      type: 'CARD_CHANGED',
      id: action.id,
      changes: { [migrateField(action.field)]: action.text },
    }
  return {
    ...action,
    ...(action.card && { card: migrateCard(action.card) }),
    ...(action.board && { board: migrate(action.board) }),
  }
}

export const migratePerform = (name: string, args: any[]): [string, unknown[]] => {
  if (name === 'write')
    return [name, [args[0], migrateField(args[1]), createEdit(args[2], args[3])]]
  if (name === 'restoreCard') return [name, args.with(0, migrateCard(args[0]))]
  return [name, name === 'replace' ? args.map(migrate) : args]
}
