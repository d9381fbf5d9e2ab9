// The user's boards. The browser keeps a copy, so that titles and roles show at once and offline.
import { useSyncExternalStore } from 'react'
import { api } from './api'
import type { Member, Role } from './directory'
import { toast } from './rejected'
import { user } from './user'

export type Listed = { id: string; title: string; role: Role; members: Member[] }
type List = { boards?: Listed[]; problem?: 'login' | 'offline' }

const stored = JSON.parse(localStorage.getItem('boards') ?? '{}')
if (stored.user !== user) localStorage.removeItem('boards') // after a logout

let list: List = stored.user === user ? { boards: stored.boards } : {}
let requests = 0
let timer: ReturnType<typeof setTimeout>
const listeners = new Set<() => void>()

export async function refresh() {
  if (!user) return
  const request = ++requests
  const response = await fetch('/api/boards').catch(() => null)
  const boards: Listed[] | null = response?.ok ? await response.json().catch(() => null) : null
  if (request !== requests) return
  if (boards) localStorage.setItem('boards', JSON.stringify({ user, boards }))
  list = boards ? { boards } : { ...list, problem: response?.status === 401 ? 'login' : 'offline' }
  for (const listener of listeners) listener()
  // Nothing tells the page of a new title or member, or that the server is back.
  clearTimeout(timer)
  if (!document.hidden) timer = setTimeout(refresh, 5000)
}
for (const event of ['visibilitychange', 'online']) addEventListener(event, refresh)
refresh()

export const showFailure = (error: Error) =>
  toast(error instanceof TypeError ? 'The server does not answer' : error.message)

/** Calls the API, and updates the list. After a failure, it tells the user and returns nothing. */
export async function manage(...request: Parameters<typeof api>) {
  const result = await api(...request).catch(showFailure)
  await refresh()
  return result
}

function subscribe(listener: () => void) {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const useList = () => useSyncExternalStore(subscribe, () => list)

/** The entry of the board in the URL. */
export const useListed = () =>
  useList().boards?.find(({ id }) => id === location.pathname.split('/')[2])
