// This page's node. The module is loaded once a user has logged in.
import conflux, { type Present } from 'conflux-wasm'
import { logout } from 'conflux-wasm/background'
import { usePresence } from 'conflux-wasm/react'
import { createUndo } from 'conflux-wasm/undo'
import type { Field } from './board'
import { invert } from './reducer'
import { rules } from './rules'
import { currentUser, showLogin, type User } from './session'

const user = currentUser()
if (!user) throw new Error('Log in first')
export const me = user
export const mayWrite = me.role === 'write'

export const node = conflux({
  channel: { room: 'board' },
  ...rules,
  optimistic: true,
  offline: me.user,
  hot: import.meta.hot,
})
node.on('error', (error) => {
  // The session has ended. Pending work is kept for this user's next login.
  if (Object(error.cause).status === 401) showLogin()
  else console.error(error)
})
export const undo = createUndo(node, { invert, pause: 1000 })

/** Unsaved changes stay in the browser, and are sent when this user logs in again. */
export const logOut = async () => {
  await logout()
  await fetch('/api/logout', { method: 'POST' }).finally(showLogin)
}

/**
 * What the others see of a user: their open card and the field that they type in.
 */
export type Here = User & {
  card?: string | null
  field?: Field | null
}
export const announce = (changes: Partial<Here>) => node.presence.update(changes)
announce(me)

/** The other users who match. A pointer move does not render the component. */
export const useOthers = (matches: (here: Here) => boolean) =>
  usePresence(
    node,
    (all: readonly Present<Here>[]) => all.filter(({ isOwn, value }) => !isOwn && matches(value)),
    (a, b) => `${a.map(({ id }) => id)}` === `${b.map(({ id }) => id)}`,
  )

// Add ?latency=200 to the address to try a slow connection, or ?devtools for the panel
// (Alt+Shift+D).
const query = new URLSearchParams(location.search)
node.simulate({ latency: Number(query.get('latency')) })
if (query.has('devtools'))
  import('conflux-wasm/devtools').then(({ devtools }) => document.body.append(devtools(node)))
