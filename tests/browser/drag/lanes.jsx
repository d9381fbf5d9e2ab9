// A dnd-kit board without a gesture, which reorders one list in every `onDragOver`. dnd-kit calls
// that from an effect, and loops unless the list renders together with its own state.
import { DndContext, DragOverlay, MouseSensor, useSensor, useSensors } from '@dnd-kit/core'
import { SortableContext, arrayMove, useSortable } from '@dnd-kit/sortable'
import { CSS } from '@dnd-kit/utilities'
import { useShared, useStatus } from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'
import { useState } from 'react'
import { createRoot } from 'react-dom/client'

const LOOK = { height: 100, width: 300, marginBottom: 8, background: 'silver' }
const inLane = (lane, ids) => [...ids].map((id) => ({ id, lane }))

export const board = createShared({
  name: 'lanes',
  initial: {
    cards: [...inLane('hidden', 'pq'), ...inLane('right', 'xy'), ...inLane('left', 'abcd')],
  },
})

const Card = ({ id }) => {
  const { setNodeRef, listeners, transform, transition } = useSortable({ id })
  const style = { ...LOOK, transition, transform: CSS.Translate.toString(transform) }
  return (
    <li ref={setNodeRef} style={style} {...listeners}>
      {id}
    </li>
  )
}

const Lane = ({ cards }) => (
  <ul>
    <SortableContext items={cards}>
      {cards.map(({ id }) => (
        <Card key={id} id={id} />
      ))}
    </SortableContext>
  </ul>
)

const move = (cards, active, over) => {
  const [from, to] = [active, over].map(({ id }) => cards.findIndex((card) => card.id === id))
  const { lane } = cards[to]
  const index = cards[from].lane === lane ? to : to - 1
  return arrayMove(cards.with(from, { ...cards[from], lane }), from, index)
}

const Board = ({ hasStatus }) => {
  const [cards, setCards] = useShared(board, 'cards')
  const pending = hasStatus && useStatus(board).pending
  const [isDragging, setDragging] = useState(false)
  const onDragOver = ({ active, over }) => {
    if (over && over.id !== active.id) setCards((all) => move(all, active, over))
  }
  return (
    <DndContext
      sensors={useSensors(useSensor(MouseSensor))}
      onDragStart={() => setDragging(true)}
      onDragOver={onDragOver}
      onDragEnd={() => setDragging(false)}
    >
      <div style={{ display: 'flex', gap: 16 }}>
        {['left', 'right'].map((lane) => (
          <Lane key={lane} cards={cards.filter((card) => card.lane === lane)} />
        ))}
      </div>
      {pending}
      <DragOverlay>{isDragging && <div style={LOOK} />}</DragOverlay>
    </DndContext>
  )
}

export const mount = (target, props) => createRoot(target).render(<Board {...props} />)
