import { logout } from 'conflux-wasm/background'
import { board } from './board'

export function Login() {
  return (
    <form className="login" method="post" action="/login">
      <h1>Sprint retro</h1>
      <label>
        Name <input name="user" autoComplete="username" required />
      </label>
      <label>
        Password <input name="password" type="password" autoComplete="current-password" required />
      </label>
      {location.search === '?failed' && <p role="alert">Wrong name or password</p>}
      <button>Log in</button>
      {import.meta.hot && <p>Try Ann, Ben or Cleo, with the password “demo”.</p>}
    </form>
  )
}

async function logOut() {
  await board.settled()
  await logout() // removes this browser's cached copy of the board
  await fetch('/logout', { method: 'POST' })
  location.reload()
}

export function Logout() {
  return <button onClick={logOut}>Log out</button>
}
