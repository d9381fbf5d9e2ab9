import { useEffect, useState } from 'react'
import { board } from './board'

// The room's clock is the same for everybody, even if a device's own clock is wrong.
const roomTime = () => board.node?.now() ?? Date.now()

export function Countdown({ endsAt }: { endsAt: number }) {
  const [now, setNow] = useState(roomTime)
  useEffect(() => {
    const interval = setInterval(() => setNow(roomTime()), 250)
    return () => clearInterval(interval)
  }, [])
  const seconds = Math.max(0, Math.round((endsAt - now) / 1000))
  return (
    <span role="timer">
      {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, '0')}
    </span>
  )
}
