import { useProvisional } from 'conflux-wasm/react'
import { useEffect, useState } from 'react'
import { node } from './store'

function Countdown({ endsAt }: { endsAt: number }) {
  const [now, setNow] = useState(() => node.now())
  useEffect(() => {
    const interval = setInterval(() => setNow(node.now()), 250)
    return () => clearInterval(interval)
  }, [])
  return <b role="timer">{Math.max(0, Math.ceil((endsAt - now) / 1000))} s</b>
}

function start(form: FormData) {
  node.perform('startTimer', [Number(form.get('seconds'))])
}

export function Timer() {
  const { timer } = useProvisional(node)
  if (timer) return <Countdown endsAt={timer.endsAt} />
  return (
    <form action={start}>
      <input name="seconds" type="number" aria-label="Seconds" defaultValue={60} required />
      <button>Start timer</button>
    </form>
  )
}
