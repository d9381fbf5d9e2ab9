import type { ConfluxError } from 'conflux-wasm'
import { type FileReference, openFiles } from 'conflux-wasm/files'
import { useEffect, useRef } from 'react'
import { type openBoard, useBoard, useCanEdit } from './board'
import { toast } from './rejected'
import type { Card } from './state'

type Board = ReturnType<typeof openBoard>

// Somebody may have moved or edited the card during an upload, so this looks it up again.
function setImage(board: Board, id: string, image?: FileReference) {
  const change = ({ image: _old, ...card }: Card) => (image ? { ...card, image } : card)
  board.set('columns', (columns) =>
    Object.fromEntries(
      Object.entries(columns).map(([name, cards]) => [
        name,
        cards.map((card) => (card.id === id ? change(card) : card)),
      ]),
    ),
  )
}

function canShow(file: File) {
  const src = URL.createObjectURL(file)
  return new Promise<boolean>((resolve) => {
    Object.assign(new Image(), { src, onload: () => resolve(true), onerror: () => resolve(false) })
  }).finally(() => URL.revokeObjectURL(src))
}

async function attach(board: Board, id: string, file: File) {
  if (!(await canShow(file)))
    return toast(`${file.name} is not an image that this browser can show`)
  try {
    setImage(board, id, await openFiles(board).add(file))
  } catch (error) {
    console.warn(error)
    const isTooLarge = (error as ConfluxError).code === 'TOO_LARGE'
    toast(isTooLarge ? 'That image is too large' : 'That image could not be added')
  }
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
  if (card.image)
    return (
      <>
        <StoredImage image={card.image} />
        {canEdit && <button onClick={() => setImage(board, card.id)}>Remove image</button>}
      </>
    )
  if (!canEdit) return null
  return (
    <label className="upload">
      Add image
      <input
        type="file"
        accept="image/*"
        onChange={({ target }) => {
          const file = target.files?.[0]
          if (file) attach(board, card.id, file)
          target.value = '' // or choosing the same file again would do nothing
        }}
      />
    </label>
  )
}
