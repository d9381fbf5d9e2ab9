// A board around the recipe in docs/editors.md, from which the test writes the two imported files.
import { useSharedIds, useSharedItem } from 'conflux-wasm/react'
import { Profiler, StrictMode, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { Description } from './Description.jsx'
import { board } from './board.js'

const user = { name: location.hash.slice(1), color: '#d9480f' }
/** The id of a card for each render of anything inside it. */
const renders = []
Object.assign(globalThis, { board, renders })

const Card = ({ id }) => {
  const [card] = useSharedItem(board, 'cards', id)
  const [isOpen, setOpen] = useState(true)
  return (
    <article id={id}>
      <b>{card.title}</b>{' '}
      <button name="toggle" onClick={() => setOpen(!isOpen)}>
        {isOpen ? 'Close' : 'Open'}
      </button>
      <button name="delete" onClick={() => board.perform('removeCard', [id])}>
        Delete
      </button>
      {isOpen && <Description key={id} id={id} user={user} />}
    </article>
  )
}

const Board = () =>
  useSharedIds(board, 'cards').map((id) => (
    <Profiler key={id} id={id} onRender={() => renders.push(id)}>
      <Card id={id} />
    </Profiler>
  ))

createRoot(document.querySelector('main')).render(
  <StrictMode>
    <Board />
  </StrictMode>,
)
