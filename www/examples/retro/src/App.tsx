import { Avatars, Cursors, useShared, useStatus } from 'conflux-wasm/react'
import { board } from './board'
import { Column } from './Column'
import { Countdown } from './Countdown'
import { DragArea } from './Drag'
import { History } from './History'
import { Login, Logout } from './LoginForm'

export default function App() {
  const [columns, setColumns] = useShared(board, 'columns')
  const status = useStatus(board)
  const [timer] = useShared(board, 'timer')
  if (status.access === 'denied') return <Login />
  return (
    <Cursors of={board}>
      <header>
        <h1>Sprint retro</h1>
        {timer && <Countdown endsAt={timer.endsAt} />}
        {!timer && <button onClick={() => board.perform('startTimer')}>Start voting</button>}
        {timer && <button onClick={() => board.perform('reveal', [timer.id])}>Reveal now</button>}
        <Avatars of={board} />
        <button onClick={board.undo} disabled={!status.canUndo}>
          Undo
        </button>
        <History />
        <Logout />
      </header>
      {status.outdated && (
        <p className="outdated" role="alert">
          There is a new version. Please reload the page, and check your last changes.
        </p>
      )}
      <DragArea>
        {Object.entries(columns).map(([name, cards]) => (
          <Column
            key={name}
            name={name}
            cards={cards}
            setCards={(cards) => setColumns({ ...columns, [name]: cards })}
          />
        ))}
      </DragArea>
    </Cursors>
  )
}
