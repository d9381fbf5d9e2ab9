import { useShared, useStatus, useView } from 'conflux-wasm/react'
import { useBoard, useCanEdit } from './board'

export function Vote({ id }: { id: string }) {
  const board = useBoard()
  const canEdit = useCanEdit()
  const [timer] = useShared(board, 'timer')
  const { connected } = useStatus(board)
  const [totals] = useShared(board, 'totals')
  // The server's `view` opens the ballot. The selector says when to ask for it again.
  const ballot = useView<string[]>(board, ({ ballots }, { sub }) => ballots[sub])
  if (!timer) return totals[id] ? <output>★ {totals[id]}</output> : null
  if (!canEdit) return null
  const hasVoted = ballot?.includes(id) ?? false
  return (
    <button
      // Only the server can change a sealed ballot, so a vote would not show until it answers.
      disabled={!ballot || !connected}
      aria-pressed={hasVoted}
      onClick={() => board.perform('vote', [id])}
    >
      {hasVoted ? 'Voted' : 'Vote'}
    </button>
  )
}

export function Reveal() {
  const board = useBoard()
  const canEdit = useCanEdit()
  const [timer] = useShared(board, 'timer')
  const { connected } = useStatus(board)
  if (!timer || !canEdit) return null
  return (
    <button disabled={!connected} onClick={() => board.perform('reveal', [timer.id])}>
      Reveal now
    </button>
  )
}
