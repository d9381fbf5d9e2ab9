import { type FileReference, openFiles } from 'conflux-wasm/files'
import { useEffect, useRef } from 'react'
import { board } from './board'
import type { Card } from './state'
import { toast } from './toast'

const files = openFiles(board)

async function attach(id: string, file: File) {
  if (!file.type.startsWith('image/')) throw new Error(`${file.name} is not an image`)
  const image = await files.add(file)
  // Somebody may have moved or edited the card meanwhile, so look it up again.
  board.set('columns', (columns) =>
    Object.fromEntries(
      Object.entries(columns).map(([name, cards]) => [
        name,
        cards.map((card) => (card.id === id ? { ...card, image } : card)),
      ]),
    ),
  )
}

export function StoredImage({ image }: { image: FileReference }) {
  const ref = useRef<HTMLImageElement>(null)
  useEffect(() => files.show(ref.current!, image), [image])
  return <img ref={ref} alt="The card's image" />
}

export function Picture({ card }: { card: Card }) {
  if (card.image) return <StoredImage image={card.image} />
  return (
    <label className="upload">
      Add image
      <input
        type="file"
        accept="image/*"
        onChange={({ target }) => {
          const file = target.files?.[0]
          if (file) attach(card.id, file).catch((error) => toast(error.message))
        }}
      />
    </label>
  )
}
