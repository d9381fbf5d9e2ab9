import { devtools } from 'conflux-wasm/devtools'
import { createShared } from 'conflux-wasm/shared'
import { showError } from './feedback'
import { rules } from './rules'

export const board = createShared({
  // Tabs with the same name share one document, which the browser stores.
  name: '__NAME__',
  ...rules,
  onRejected: showError,
})

// Alt+Shift+D opens the devtools, which can also start over with the initial state.
if (import.meta.env.DEV) {
  document.querySelector('conflux-devtools')?.remove() // hot reloading runs this file again
  document.body.append(devtools(board, { open: false }))
}
