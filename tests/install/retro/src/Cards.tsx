import type { FileReference } from 'conflux-wasm/files'
import { useProvisional } from 'conflux-wasm/react'
import { type ChangeEvent, useEffect, useRef } from 'react'
import type { Card, Column } from './board'
import { files, node } from './store'

type OnError = (error: Error) => void

function Picture({ image, alt }: { image: FileReference; alt: string }) {
  const ref = useRef<HTMLImageElement>(null)
  useEffect(() => {
    if (ref.current) return files.show(ref.current, image)
  }, [image.id])
  return <img ref={ref} alt={alt} />
}

function CardItem({ card, onError }: { card: Card; onError: OnError }) {
  function attach({ target }: ChangeEvent<HTMLInputElement>) {
    const file = target.files?.[0]
    target.value = ''
    if (!file) return
    files.add(file).then((image) => {
      node.perform('attach', [card.id, image])
    }, onError)
  }

  return (
    <li>
      <p>{card.text}</p>
      {card.images.map((image) => (
        <Picture key={image.id} image={image} alt={`Attached to ${card.text}`} />
      ))}
      <footer>
        <span>{card.author}</span>
        <label>
          Attach image
          <input type="file" accept="image/*" onChange={attach} />
        </label>
        <button className="quiet" onClick={() => node.perform('remove', [card.id])}>
          Remove
        </button>
      </footer>
    </li>
  )
}

export function CardColumn({ column, onError }: { column: Column; onError: OnError }) {
  const cards = useProvisional(node).cards.filter((card) => card.column === column)

  function add(form: FormData) {
    node.perform('add', [column, String(form.get('text'))])
  }

  return (
    <section aria-label={column}>
      <h2>{column}</h2>
      <form action={add}>
        <input name="text" aria-label="New card" placeholder="New card" required />
        <button>Add</button>
      </form>
      <ul>
        {cards.map((card) => (
          <CardItem key={card.id} card={card} onError={onError} />
        ))}
      </ul>
    </section>
  )
}
