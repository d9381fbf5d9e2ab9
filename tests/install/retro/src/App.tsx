import { useProvisional, usePresence, useStatus } from 'conflux-wasm/react'
import { useEffect, useState } from 'react'
import { Column } from './board'
import { CardColumn } from './Cards'
import { Reactions } from './Reactions'
import { logOut } from './session'
import { node, user } from './store'
import { Timer } from './Timer'

function Online() {
  const names = new Set(usePresence(node).map(({ name }) => name))
  return <p className="online">Online: {[...names].sort().join(', ')}</p>
}

function Summary() {
  const { summary } = useProvisional(node)
  if (!summary) return null
  return (
    <section className="summary" data-status={summary.status}>
      <h2>Summary</h2>
      <p>{summary.status === 'failed' ? 'The summary could not be written.' : summary.text}</p>
    </section>
  )
}

export function App() {
  const { hasState, phase } = useStatus(node)
  const [error, setError] = useState<Error>()
  useEffect(() => node.on('rejected', (event) => setError(event.error)), [])

  if (phase === 'refused') return <p className="screen">This board cannot be opened.</p>
  if (phase === 'outdated') return <p className="screen">There is a new version. Please reload.</p>
  if (!hasState) return <p className="screen">Loading the board …</p>

  return (
    <>
      <header>
        <h1>Retro</h1>
        <Online />
        <Timer />
        <Reactions />
        <button onClick={logOut}>Log out {user}</button>
      </header>
      {error && (
        <p role="alert">
          {error.message}
          <button className="quiet" aria-label="Dismiss" onClick={() => setError(undefined)}>
            ×
          </button>
        </p>
      )}
      <div className="columns">
        {Column.options.map((column) => (
          <CardColumn key={column} column={column} onError={setError} />
        ))}
      </div>
      <Summary />
    </>
  )
}
