import { type FileReference, openFiles } from 'conflux-wasm/files'
import { useEffect, useRef } from 'react'
import { type openBoard, useBoard, useCanEdit } from './board'
import { toast } from './rejected'
import type { Card } from './state'

async function attach(board: ReturnType<typeof openBoard>, id: string, file: File) {
  if (!file.type.startsWith('image/')) throw new Error(`${file.name} is not an image`)
  const image = await openFiles(board).add(file)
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
  const board = useBoard()
  const ref = useRef<HTMLImageElement>(null)
  useEffect(() => openFiles(board).show(ref.current!, image), [board, image])
  return <img ref={ref} alt="The card's image" />
}

export function Picture({ card }: { card: Card }) {
  const board = useBoard()
  const canEdit = useCanEdit()
  if (card.image) return <StoredImage image={card.image} />
  if (!canEdit) return null
  return (
    <label className="upload">
      Add image
      <input
        type="file"
        accept="image/*"
        onChange={({ target }) => {
          const file = target.files?.[0]
          if (file) attach(board, card.id, file).catch((error) => toast(error.message))
        }}
      />
    </label>
  )
}
