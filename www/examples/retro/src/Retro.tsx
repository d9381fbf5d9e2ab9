import { Avatars, Cursors, useShared, useStatus } from 'conflux-wasm/react'
import { useBoard, useCanEdit } from './board'
import { Column } from './Column'
import { DragArea } from './Drag'
import { History } from './History'
import { Logout } from './LoginForm'
import { Share, Title } from './Share'
import { Timer } from './Timer'
import { Reveal } from './Vote'

export function Retro() {
  const board = useBoard()
  const canEdit = useCanEdit()
  const { canUndo } = useStatus(board)
  const [columns, setColumns] = useShared(board, 'columns')
  const [timer] = useShared(board, 'timer')
  return (
    <Cursors of={timer ? null : board}>
      <header>
        <Title />
        <Timer />
        <Reveal />
        <Avatars of={board} />
        <button hidden={!canEdit} disabled={!canUndo} onClick={board.undo} data-repeats>
          Undo
        </button>
        <History />
        <Share />
        <Logout />
      </header>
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
