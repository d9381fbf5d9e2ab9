import { useShared, useView } from 'conflux-wasm/react'
import { useBoard, useCanEdit } from './board'

export function Vote({ id }: { id: string }) {
  const board = useBoard()
  const canEdit = useCanEdit()
  const [timer] = useShared(board, 'timer')
  const [totals] = useShared(board, 'totals')
  // The server's `view` opens the ballot. The selector says when to ask for it again.
  const ballot = useView<string[]>(board, ({ ballots }, { sub }) => ballots[sub])
  if (!timer) return totals[id] ? <output>★ {totals[id]}</output> : null
  if (!canEdit) return null
  return (
    <button
      disabled={!ballot}
      aria-pressed={ballot?.includes(id) ?? false}
      onClick={() => board.perform('vote', [id])}
    >
      Vote
    </button>
  )
}

export function Reveal() {
  const board = useBoard()
  const canEdit = useCanEdit()
  const [timer] = useShared(board, 'timer')
  if (!timer || !canEdit) return null
  return <button onClick={() => board.perform('reveal', [timer.id])}>Reveal now</button>
}
