import { logout } from 'conflux-wasm/background'

export const showLogin = () => location.assign('/login.html')

export async function currentUser(): Promise<string> {
  const response = await fetch('/api/me')
  if (response.status === 401) return new Promise(showLogin)
  if (!response.ok) throw new Error(`/api/me responded with ${response.status}`)
  return (await response.json()).user
}

export async function logOut() {
  await logout()
  await fetch('/api/logout', { method: 'POST' })
  showLogin()
}
