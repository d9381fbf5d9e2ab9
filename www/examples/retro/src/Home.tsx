import { listUnsent } from 'conflux-wasm/background'
import { openFiles } from 'conflux-wasm/files'
import { useEffect, useState } from 'react'
import { openBoard } from './board'
import { type Listed, manage, useList } from './list'
import { Login, Logout } from './LoginForm'
import { user } from './user'

/** Sends the edits that were still unsaved when the user left a board. */
async function sendUnsent(boards: Listed[]) {
  const { default: conflux } = await import('conflux-wasm')
  const unsent = await listUnsent(conflux, { user: user! })
  for (const { id } of boards) {
    if (!unsent.some(({ room }) => room === `retro-${id}`)) continue
    const board = openBoard(id)
    openFiles(board)
    await board.loaded()
    await board.close()
  }
}

export function Home() {
  const { boards, problem } = useList()
  useEffect(() => void sendUnsent(boards ?? []).catch(console.error), [boards])
  if (problem === 'login') return <Login />

  async function create(form: FormData) {
    const board = await manage('POST', '/', { title: form.get('title') })
    if (board) location.assign(`/boards/${board.id}`)
  }
  return (
    <div className="home">
      <header>
        <h1>Your boards</h1>
        <small>{user}</small>
        <Logout />
      </header>
      <form className="row" action={create}>
        <input name="title" placeholder="Title of a new board" maxLength={100} required />
        <button className="primary">Create</button>
      </form>
      <ul>
        {boards?.toReversed().map((board) => (
          <Row key={board.id} board={board} />
        ))}
      </ul>
      {boards?.length === 0 && <p>No boards yet. Create one, or ask for an invitation.</p>}
      <p className="status" role="status">
        {problem && 'Offline. This list may be out of date.'}
      </p>
    </div>
  )
}

function Row({ board: { id, title, role, members } }: { board: Listed }) {
  const [isRenaming, setRenaming] = useState(false)
  async function rename(form: FormData) {
    if (await manage('PATCH', `/${id}`, { title: form.get('title') })) setRenaming(false)
  }
  const duplicate = () =>
    manage('POST', `/${id}/duplicate`, { title: `Copy of ${title}`.slice(0, 100) })
  const remove = () => confirm(`Delete “${title}” for everybody?`) && manage('DELETE', `/${id}`)

  if (isRenaming)
    return (
      <li>
        <form className="row" action={rename}>
          <input name="title" aria-label="Title" defaultValue={title} maxLength={100} autoFocus />
          <button>Save</button>
          <button type="button" onClick={() => setRenaming(false)}>
            Cancel
          </button>
        </form>
      </li>
    )
  return (
    <li>
      <a href={`/boards/${id}`}>
        <strong>{title}</strong>
        <small>
          {role} · {members.length === 1 ? 'only you' : `${members.length} members`}
        </small>
      </a>
      {role === 'owner' && <button onClick={() => setRenaming(true)}>Rename</button>}
      <button onClick={duplicate}>Duplicate</button>
      {role === 'owner' && <button onClick={remove}>Delete</button>}
    </li>
  )
}
