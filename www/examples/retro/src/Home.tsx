import { listUnsent } from 'conflux-wasm/background'
import { openFiles } from 'conflux-wasm/files'
import { type MouseEvent, useEffect, useState, useTransition } from 'react'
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
  const [title, setTitle] = useState('')
  const [isCreating, startCreating] = useTransition()
  useEffect(() => void sendUnsent(boards ?? []).catch(console.error), [boards])
  if (problem === 'login') return <Login />

  async function create() {
    const board = await manage('POST', '/', { title })
    if (board) location.assign(`/boards/${board.id}`)
  }
  return (
    <div className="home">
      <title>Your boards</title>
      <header>
        <h1>Your boards</h1>
        <small>{user}</small>
        <Logout />
      </header>
      <form className="row" action={() => startCreating(create)}>
        <input
          placeholder="Title of a new board"
          value={title}
          onChange={({ target }) => setTitle(target.value)}
          maxLength={100}
          required
        />
        <button className="primary" disabled={isCreating}>
          Create
        </button>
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
  const [isCopying, startCopying] = useTransition()
  async function rename(form: FormData) {
    if (await manage('PATCH', `/${id}`, { title: form.get('title') })) setRenaming(false)
  }
  function duplicate({ detail: clicks }: MouseEvent) {
    if (clicks > 1) return // the copy may be ready before a double click ends
    startCopying(() =>
      manage('POST', `/${id}/duplicate`, { title: `Copy of ${title}`.slice(0, 100) }),
    )
  }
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
      <button disabled={isCopying} onClick={duplicate}>
        Duplicate
      </button>
      {role === 'owner' && <button onClick={remove}>Delete</button>}
    </li>
  )
}
