import { useShared, useStatus } from 'conflux-wasm/react'
import { useEffect, useReducer } from 'react'
import { useBoard, useCanEdit } from './board'

export function Timer() {
  const board = useBoard()
  const canEdit = useCanEdit()
  const { connected } = useStatus(board)
  const [round] = useShared(board, 'round')
  const [timer] = useShared(board, 'timer')
  const [, tick] = useReducer((ticks) => ticks + 1, 0)
  useEffect(() => {
    if (!timer) return
    const interval = setInterval(tick, 250)
    return () => clearInterval(interval)
  }, [timer])

  function start() {
    if (round > 0 && !confirm('Start a new round? It replaces the last result.')) return
    board.perform('startTimer', [round])
  }

  // The room's clock is the same for everybody, even if a device's own clock is wrong.
  const now = board.node?.now() ?? Date.now()
  if (!timer || timer.endsAt < now)
    return (
      <button hidden={!canEdit} disabled={!connected} onClick={start}>
        Start voting
      </button>
    )
  const seconds = Math.round((timer.endsAt - now) / 1000)
  return (
    <span role="timer">
      {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, '0')}
    </span>
  )
}
