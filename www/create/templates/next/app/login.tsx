'use client'
import { logout } from 'conflux-wasm/background'
import { NO_LOGIN, hasLogin } from '@/lib/login'
import { logIn, logOut } from './actions'

export function LogIn() {
  if (!hasLogin) return <p>{NO_LOGIN}</p>
  return (
    <form action={logIn}>
      <input name="name" aria-label="Your name" placeholder="Your name" maxLength={40} required />
      <button>Log in</button>
    </form>
  )
}

export function LogOut({ name }: { name: string }) {
  // Once the session has ended, `logout` empties the documents in every window.
  return (
    <button className="quiet" onClick={() => logOut().then(() => logout())}>
      Log out {name}
    </button>
  )
}
