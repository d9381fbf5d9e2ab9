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
  // `logout` empties this browser's cached copies of the documents.
  return (
    <button className="quiet" onClick={() => logout().then(() => logOut())}>
      Log out {name}
    </button>
  )
}
