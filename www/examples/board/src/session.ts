// The logged-in user. The page remembers them, so that it also opens without a connection.
export type User = { user: string; name: string; color: string; role: 'read' | 'write' }

export const currentUser = (): User | null => JSON.parse(localStorage.getItem('user') ?? 'null')

export const login = async (form: FormData) => {
  const response = await fetch('/api/login', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(Object.fromEntries(form)),
  })
  if (!response.ok) throw new Error(await response.text())
  localStorage.setItem('user', await response.text())
}

export const showLogin = () => {
  localStorage.removeItem('user')
  location.reload()
}
