import { type History as Past, openHistory, timeline } from 'conflux-wasm/history'
import { useShared } from 'conflux-wasm/react'
import { useEffect, useRef, useState, useTransition } from 'react'
import { useBoard, useCanEdit } from './board'
import { StoredImage } from './Picture'
import { toast } from './rejected'
import type { initial } from './state'

type Versions = Past<typeof initial>

export function History() {
  const board = useBoard()
  const [history, setHistory] = useState<Versions>()
  const [isOpening, startOpening] = useTransition()
  const open = () =>
    openHistory(board).then(setHistory, (error) => {
      console.warn(error)
      toast('The history cannot be loaded. Please try again later.')
    })
  const close = () => {
    history?.close()
    setHistory(undefined)
  }
  return (
    <>
      <button disabled={isOpening} onClick={() => startOpening(open)}>
        History
      </button>
      {history && <HistoryDialog history={history} onClose={close} />}
    </>
  )
}

function HistoryDialog({ history, onClose }: { history: Versions; onClose: () => void }) {
  const board = useBoard()
  const canEdit = useCanEdit()
  // A history is read like the document, and has the moment that the timeline shows.
  const [columns] = useShared(history, 'columns')
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    // Restoring is an ordinary edit, so the user can undo it.
    const onRestore = () => {
      board.set('columns', history.getState().columns)
      dialog.current?.close()
    }
    const element = timeline(history, canEdit ? { onRestore } : {})
    dialog.current?.append(element)
    dialog.current?.showModal()
    return () => element.remove()
  }, [board, canEdit, history])

  return (
    <dialog ref={dialog} aria-label="History" onClose={onClose}>
      <form method="dialog">
        <h2>History</h2>
        <button>Close</button>
      </form>
      <div className="columns">
        {Object.entries(columns).map(([name, cards]) => (
          <section key={name}>
            <h2>{name}</h2>
            <ul>
              {cards.map(({ id, text, image }) => (
                <li key={id}>
                  <p>{text}</p>
                  {image && <StoredImage image={image} />}
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </dialog>
  )
}
