// The view of a small board, for any library. As soon as the stored cards are painted, the visitor
// adds one. `window.visit` gets the times at which they were painted and the new card was saved.
import { createElement as h } from 'react'
import { createRoot } from 'react-dom/client'

export const query = new URLSearchParams(location.search)

/** `useCards` is a hook. `add` resolves when the server has confirmed a new card. */
export const showBoard = (useCards, add) => {
  const visit = (window.visit = {})
  new PerformanceObserver(async (list, observer) => {
    observer.disconnect()
    visit.painted = list.getEntries()[0].renderTime
    await add({ id: query.get('card'), title: 'A new card', column: 'To do', votes: 0 })
    visit.saved = performance.now()
  }).observe({ type: 'element' })

  const Card = ({ title, column, votes }) =>
    h('li', { elementtiming: 'card' }, `${column}: ${title} (${votes} votes)`)
  const Board = () =>
    h(
      'ul',
      null,
      useCards().map((card) => h(Card, { key: card.id, ...card })),
    )
  createRoot(document.getElementById('app')).render(h(Board))
}
