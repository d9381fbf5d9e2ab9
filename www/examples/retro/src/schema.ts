import { z } from 'zod'
import { initial } from './state'

const Image = z.strictObject({ id: z.hash('sha256'), type: z.string().max(255), size: z.int() })
const Card = z.strictObject({
  id: z.uuid(),
  text: z.string().max(2000, 'That text is too long'),
  image: Image.optional(),
})
const Cards = z.array(Card).max(100, 'That column is full')

export const Board = z.strictObject({
  columns: z.record(z.enum(Object.keys(initial.columns)), Cards).refine((columns) => {
    const ids = Object.values(columns).flatMap((cards) => cards.map(({ id }) => id))
    return new Set(ids).size === ids.length
  }, 'That card is already on the board'),
  // Only methods can change these.
  round: z.any(),
  timer: z.any(),
  ballots: z.any(),
  totals: z.any(),
})
