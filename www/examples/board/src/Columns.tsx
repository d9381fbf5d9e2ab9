import { DragDropContext, Draggable, Droppable, type DropResult } from '@hello-pangea/dnd'
import { Cursors, useProvisional, useStatus } from 'conflux-wasm/react'
import { plainText } from 'conflux-wasm/text'
import { memo, useState } from 'react'
import type { Board, Card as CardState, Label } from './board'
import { Badges } from './parts'
import { mayWrite, me, node, undo } from './store'

export type Filter = { text: string; label: Label | null; mine: boolean }
type Open = (id: string) => void

const matches = (card: CardState | undefined, { text, label, mine }: Filter) =>
  card &&
  (!label || label === card.label) &&
  (!mine || card.owner === me.user) &&
  `${plainText(card.title)} ${plainText(card.notes)}`.toLowerCase().includes(text.toLowerCase())

const Card = memo(({ id, index, open }: { id: string; index: number; open: Open }) => {
  const card = useProvisional(node, (board) => board.cards[id])
  return (
    card && (
      <Draggable draggableId={id} index={index} isDragDisabled={!mayWrite}>
        {({ innerRef, draggableProps, dragHandleProps }) => (
          <article
            ref={innerRef}
            {...draggableProps}
            {...dragHandleProps}
            className={`card ${card.label ?? ''}`}
            onClick={() => open(id)}
          >
            <h3>{plainText(card.title) || 'Untitled'}</h3>
            {plainText(card.notes) && <p>{plainText(card.notes).slice(0, 200)}</p>}
            {card.owner && <small>{card.owner}</small>}
            <Badges when={(here) => here.card === id} doing="here" />
          </article>
        )}
      </Draggable>
    )
  )
})

const Column = ({ id, title, cards, open }: Board['columns'][number] & { open: Open }) => (
  <section className="column" aria-label={title}>
    <h2>
      {title} <small>{cards.length}</small>
    </h2>
    <Droppable droppableId={id}>
      {({ innerRef, droppableProps, placeholder }) => (
        <div ref={innerRef} {...droppableProps} className="cards">
          {cards.map((card, index) => (
            <Card key={card} id={card} index={index} open={open} />
          ))}
          {placeholder}
        </div>
      )}
    </Droppable>
    {mayWrite && (
      <form action={(form) => void undo.perform('addCard', [id, `${form.get('title')}`.trim()])}>
        <input
          name="title"
          placeholder="+ Add a card"
          aria-label="Add a card"
          autoComplete="off"
          required
        />
      </form>
    )}
  </section>
)

export const Columns = ({ filter, open }: { filter: Filter; open: Open }) => {
  const select = ({ columns, cards }: Board) =>
    columns.map((column) => ({
      ...column,
      cards: column.cards.filter((id) => matches(cards[id], filter)),
    }))
  const current = useProvisional(node, select, (a, b) => JSON.stringify(a) === JSON.stringify(b))
  // The drag-and-drop library needs the other cards to stay in place during a drag.
  const [held, hold] = useState<typeof current>()
  const columns = held ?? current
  const { hasState, connected } = useStatus(node)

  const drop = ({ draggableId, destination }: DropResult) => {
    hold(undefined)
    const others = columns
      .find(({ id }) => id === destination?.droppableId)
      ?.cards.filter((id) => id !== draggableId)
    if (destination && others)
      undo.perform('move', [
        draggableId,
        destination.droppableId,
        others[destination.index] ?? null,
      ])
  }

  if (!hasState)
    return <p className="loading">{connected ? 'Waiting for the board …' : 'Connecting …'}</p>
  return (
    <Cursors of={node} role="main" className="columns">
      <DragDropContext onBeforeCapture={() => hold(current)} onDragEnd={drop}>
        {columns.map((column) => (
          <Column key={column.id} {...column} open={open} />
        ))}
      </DragDropContext>
      {mayWrite && (
        <button onClick={() => undo.perform('addColumn', ['New column'])}>+ Column</button>
      )}
    </Cursors>
  )
}
