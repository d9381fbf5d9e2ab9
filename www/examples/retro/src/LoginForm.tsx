import { logout } from 'conflux-wasm/background'
import { type SubmitEvent, useState } from 'react'
import { toast } from './rejected'

export function Login() {
  const [problem, setProblem] = useState('')
  async function logIn(event: SubmitEvent<HTMLFormElement>) {
    event.preventDefault()
    const response = await fetch('/login', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(Object.fromEntries(new FormData(event.currentTarget))),
    }).catch(() => null)
    // The form is shown at the URL that the user has asked for.
    if (response?.ok) location.reload()
    else if (response?.status === 401) setProblem('Wrong name or password')
    else setProblem('The server does not answer. Please try again.')
  }
  return (
    <form className="panel login" onSubmit={logIn}>
      <title>Sprint retro</title>
      <h1>Sprint retro</h1>
      <label>
        Name <input name="user" autoComplete="username" required />
      </label>
      <label>
        Password <input name="password" type="password" autoComplete="current-password" required />
      </label>
      {problem && <p role="alert">{problem}</p>}
      <button className="primary">Log in</button>
      {import.meta.hot && <small>Try Ann, Ben or Cleo, with the password “demo”.</small>}
    </form>
  )
}

async function logOut() {
  const response = await fetch('/logout', { method: 'POST' }).catch(() => null)
  if (!response?.ok) return toast('You are still logged in, because the server does not answer.')
  await logout() // empties the boards in every window, and keeps unsent edits for their author
  location.reload()
}

export function Logout() {
  return <button onClick={logOut}>Log out</button>
}
