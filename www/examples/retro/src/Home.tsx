import { listUnsent } from 'conflux-wasm/background'
import { openFiles } from 'conflux-wasm/files'
import { type SubmitEvent, useEffect, useState, useTransition } from 'react'
import { openBoard } from './board'
import { type Listed, manage, useList } from './list'
import { Login, Logout } from './LoginForm'
import { user } from './user'

/** The ids of the boards for which this browser has the user's unsent edits. */
async function unsentBoards() {
  const { default: conflux } = await import('conflux-wasm')
  const unsent = await listUnsent(conflux, { user })
  return unsent.map(({ room }) => room.replace('retro-', ''))
}

/** Sends the edits that were unsaved when the user left a board, and again after an outage. */
function useUnsent(boards: Listed[] | undefined, isOnline: boolean) {
  const [unsent, setUnsent] = useState<string[]>([])
  const [rejected, setRejected] = useState<string[]>([])
  const listed = boards?.map(({ id }) => id).join() ?? ''
  useEffect(() => {
    async function send() {
      const ids = await unsentBoards()
      setUnsent(ids)
      for (const id of ids.filter((id) => listed.split(',').includes(id))) {
        const board = openBoard(id)
        openFiles(board)
        const node = await board.loaded()
        await board.close()
        if (node.status().handedBack.length > 0) setRejected((others) => [...others, id])
        setUnsent(await unsentBoards())
      }
    }
    send().catch(console.error)
  }, [listed, isOnline])
  return { unsent, rejected }
}

async function discard(id: string) {
  if (!confirm('Discard your changes to that board?')) return
  await (await openBoard(id).loaded()).destroy()
  location.reload()
}

export function Home() {
  const { boards, problem } = useList()
  const [title, setTitle] = useState('')
  const [isCreating, startCreating] = useTransition()
  const { unsent, rejected } = useUnsent(boards, !problem)
  if (problem === 'login') return <Login />

  const unreachable = unsent.filter((id) => boards?.every((board) => board.id !== id))
  function noteOf(id: string) {
    if (unsent.includes(id)) return 'unsent changes'
    if (rejected.includes(id)) return 'a change was not saved'
  }

  async function create() {
    const board = await manage('POST', '/', { title })
    if (!board) return
    setTitle('') // or another Enter would create it again while the board's page loads
    location.assign(`/boards/${board.id}`)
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
          <Row key={board.id} board={board} note={noteOf(board.id)} />
        ))}
        {unreachable.map((id) => (
          <li key={id}>
            <a href={`/boards/${id}`}>
              <strong>A board that you can no longer open</strong>
              <small>unsent changes</small>
            </a>
            <button onClick={() => discard(id)}>Discard</button>
          </li>
        ))}
      </ul>
      {boards?.length === 0 && <p>No boards yet. Create one, or ask for an invitation.</p>}
      <p className="status" role="status">
        {problem && 'Offline. This list may be out of date.'}
      </p>
    </div>
  )
}

function Row({ board: { id, title, role, members }, note }: { board: Listed; note?: string }) {
  const [isRenaming, setRenaming] = useState(false)
  const [isCopying, startCopying] = useTransition()
  async function rename(event: SubmitEvent<HTMLFormElement>) {
    event.preventDefault()
    const title = new FormData(event.currentTarget).get('title')
    if (await manage('PATCH', `/${id}`, { title })) setRenaming(false)
  }
  const duplicate = () =>
    manage('POST', `/${id}/duplicate`, { title: `Copy of ${title}`.slice(0, 100) })
  const remove = () => confirm(`Delete “${title}” for everybody?`) && manage('DELETE', `/${id}`)

  if (isRenaming)
    return (
      <li>
        <form className="row" onSubmit={rename}>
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
          {note && <b> · {note}</b>}
        </small>
      </a>
      {role === 'owner' && <button onClick={() => setRenaming(true)}>Rename</button>}
      <button disabled={isCopying} onClick={() => startCopying(duplicate)}>
        Duplicate
      </button>
      {role === 'owner' && <button onClick={remove}>Delete</button>}
    </li>
  )
}
