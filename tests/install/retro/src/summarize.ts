import { setTimeout } from 'node:timers/promises'
import { type Card, Column } from './board'

// Stands in for a language model.
export async function* summarize(cards: Card[], signal: AbortSignal) {
  for (const column of Column.options) {
    const texts = cards.filter((card) => card.column === column).map(({ text }) => text)
    for (const word of `${column}: ${texts.join(', ') || 'nothing'}.`.split(' ')) {
      await setTimeout(150, undefined, { signal })
      yield `${word} `
    }
  }
}
