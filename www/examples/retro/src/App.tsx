import { useDocument, useStatus } from 'conflux-wasm/react'
import { BoardContext, openBoard } from './board'
import './clicks'
import { Home } from './Home'
import { Login } from './LoginForm'
import { Retro } from './Retro'
import { Join } from './Share'
import { Status } from './Status'
import { Unsaved } from './Unsaved'
import { user } from './user'

export default function App() {
  if (!user) return <Login />
  const [, page, id] = location.pathname.split('/')
  if (page === 'boards' && id) return <BoardPage id={id} />
  return page === 'join' && id ? <Join id={id} /> : <Home />
}

function BoardPage({ id }: { id: string }) {
  const board = useDocument(() => openBoard(id), [id])
  if (useStatus(board).denial === 'login') return <Login />
  return (
    <BoardContext value={board}>
      <Status>
        <Retro />
      </Status>
      <Unsaved />
    </BoardContext>
  )
}
