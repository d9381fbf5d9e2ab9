import { useEffect, useRef, useState } from 'react'
import { api } from './api'
import { type Listed, manage, refresh, showFailure, useList, useListed } from './list'
import { Login } from './LoginForm'
import { toast } from './rejected'
import { Notice } from './Status'
import { user } from './user'

export function Title() {
  const title = useListed()?.title
  return (
    <h1>
      {title && <title>{title}</title>}
      <a href="/" aria-label="Your boards" />
      {title}
    </h1>
  )
}

export function Share() {
  const board = useListed()
  const dialog = useRef<HTMLDialogElement>(null)
  if (!board) return null
  const label = board.role === 'owner' ? 'Share' : 'Members'
  function open() {
    refresh()
    dialog.current?.showModal()
  }
  return (
    <>
      <button onClick={open}>{label}</button>
      <dialog ref={dialog} className="share" aria-label={label}>
        <form method="dialog">
          <h2>{label}</h2>
          <button>Close</button>
        </form>
        <Sharing board={board} />
      </dialog>
    </>
  )
}

const roles = (
  <>
    <option value="editor">Editor</option>
    <option value="viewer">Viewer</option>
  </>
)

function Sharing({ board }: { board: Listed }) {
  const [role, setRole] = useState('editor')
  const [link, setLink] = useState('')
  const isOwner = board.role === 'owner'
  async function invite() {
    const invitation = await manage('POST', `/${board.id}/invitations`, { role })
    if (invitation) setLink(location.origin + invitation.link)
  }
  function choose(role: string) {
    setRole(role)
    setLink('')
  }
  function change(user: string, role: string | null) {
    setLink('') // the server cancels all links
    manage('PATCH', `/${board.id}/members`, { user, role })
  }
  const copy = () => navigator.clipboard.writeText(link).then(() => toast('Link copied'))
  return (
    <>
      {isOwner && (
        <>
          <div className="row">
            <label>
              Invite as{' '}
              <select value={role} onChange={({ target }) => choose(target.value)}>
                {roles}
              </select>
            </label>
            <button className="primary" onClick={invite}>
              Create link
            </button>
          </div>
          {link && (
            <div className="row">
              <input aria-label="Invitation link" value={link} readOnly />
              <button onClick={copy}>Copy</button>
            </div>
          )}
          <small>A link works for a week, or until you change or remove a member.</small>
        </>
      )}
      <ul>
        {board.members.map(({ id, role }) => (
          <li key={id}>
            <strong>{id === user ? `${id} (you)` : id}</strong>
            {isOwner && role !== 'owner' ? (
              <>
                <select
                  aria-label={`Role of ${id}`}
                  value={role}
                  onChange={({ target }) => change(id, target.value)}
                >
                  {roles}
                </select>
                <button onClick={() => change(id, null)}>Remove</button>
              </>
            ) : (
              <small>{role}</small>
            )}
          </li>
        ))}
      </ul>
    </>
  )
}

/** The page of an invitation link. Only the button joins, so that a link preview does not. */
export function Join({ id }: { id: string }) {
  const [hasExpired, setExpired] = useState(false)
  const [isJoining, setJoining] = useState(false)
  const listed = useListed()
  // A new link to the same board differs only in its hash, so it does not reload the page.
  useEffect(() => {
    const reset = () => setExpired(false)
    addEventListener('hashchange', reset)
    return () => removeEventListener('hashchange', reset)
  }, [])
  if (useList().problem === 'login') return <Login />
  if (listed && !isJoining)
    return (
      <Notice title={listed.title}>
        You are already this board’s {listed.role}. A link does not change your role.{' '}
        <a href={`/boards/${id}`}>Open the board</a>
      </Notice>
    )
  if (hasExpired) return <Notice title="This link has expired">Ask for a new one.</Notice>
  async function join() {
    setJoining(true)
    const board = await api('POST', `/${id}/join`, { token: location.hash.slice(1) }).catch(
      (error) => (error.cause === 404 ? setExpired(true) : showFailure(error)),
    )
    await refresh()
    if (board) location.replace(`/boards/${id}`)
    else setJoining(false)
  }
  return (
    <div className="panel">
      <h1>You are invited to a board</h1>
      <p>Its members will see that you have joined as {user}.</p>
      <button className="primary" disabled={isJoining} onClick={join}>
        Join the board
      </button>
      <a href="/">Go to your boards</a>
    </div>
  )
}
