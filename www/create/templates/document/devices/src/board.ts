import { devtools } from 'conflux-wasm/devtools'
import { createShared } from 'conflux-wasm/shared'
import { showError } from './feedback'
import { showNoLogin } from './no-login'
import { rules } from './rules'

export const board = createShared({
  // Pages in the same room share one document. src/server.ts decides who may enter.
  room: '__NAME__',
  // A new visitor sees the stored list as early as possible, while Conflux is still loading.
  firstView: true,
  ...rules,
  onRejected: showError,
})

// A method's result appears only once Conflux has loaded, so the page says that it is on its way.
board.subscribe(() => {
  const { pending, connected, denial } = board.status()
  document.body.classList.toggle('waiting', pending > 0 && !connected)
  if (denial === 'login') showNoLogin()
})

// Alt+Shift+D opens the devtools, which can also start over with the initial state.
if (import.meta.env.DEV) {
  document.querySelector('conflux-devtools')?.remove() // hot reloading runs this file again
  document.body.append(devtools(board, { open: false }))
}
