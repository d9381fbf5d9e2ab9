import { useShared, useView } from 'conflux-wasm/react'
import { board } from './board'

export function Vote({ id }: { id: string }) {
  const [timer] = useShared(board, 'timer')
  const [totals] = useShared(board, 'totals')
  const ballot = useView<string[]>(board, ({ ballots }, { sub }) => ballots[sub])
  if (!timer) return totals[id] ? <output>★ {totals[id]}</output> : null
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
