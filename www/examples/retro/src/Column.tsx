import { textRef } from 'conflux-wasm/text'
import type { SubmitEvent } from 'react'
import { useBoard, useCanEdit } from './board'
import { DragItem, DropList } from './Drag'
import { Picture } from './Picture'
import type { Card } from './state'
import { Vote } from './Vote'

type Props = { name: string; cards: Card[]; setCards: (cards: Card[]) => void }

export function Column({ name, cards, setCards }: Props) {
  const board = useBoard()
  const canEdit = useCanEdit()
  function add(event: SubmitEvent<HTMLFormElement>) {
    event.preventDefault()
    const text = String(new FormData(event.currentTarget).get('text')).trim()
    // `<form action>` would reset the field later, and erase the next card's first letters.
    event.currentTarget.reset()
    if (text) setCards([...cards, { id: crypto.randomUUID(), text }])
  }
  const remove = (id: string) => setCards(cards.filter((card) => card.id !== id))
  return (
    <section aria-label={name}>
      <h2>{name}</h2>
      <DropList id={name}>
        {cards.map((card, index) => (
          <DragItem key={card.id} id={card.id} index={index}>
            <textarea
              aria-label="Card"
              maxLength={2000}
              readOnly={!canEdit}
              ref={textRef(board, ['columns', name, card.id, 'text'])}
            />
            <Vote id={card.id} />
            <Picture card={card} />
            {canEdit && <button onClick={() => remove(card.id)}>Delete</button>}
          </DragItem>
        ))}
      </DropList>
      <form onSubmit={add} hidden={!canEdit}>
        <input name="text" placeholder="Add a card" autoComplete="off" maxLength={2000} />
      </form>
    </section>
  )
}
