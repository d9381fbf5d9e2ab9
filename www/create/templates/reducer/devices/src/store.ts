import conflux from 'conflux-wasm'
import { devtools } from 'conflux-wasm/devtools'
import { showError } from './feedback'
import { methods } from './methods'
import { showNoLogin } from './no-login'
import { reduce } from './reducer'

export const node = conflux({
  // Pages in the same room share one state. src/server.ts decides who may enter.
  channel: { room: '__NAME__' },
  // Shows changes before they are committed.
  optimistic: true,
  hot: import.meta.hot,
  methods,
  reduce,
})

node.on('rejected', ({ error }) => showError(error))
node.on('error', (error) =>
  Object(error.cause).status === 401 ? showNoLogin() : console.error(error),
)
node.on('outdated', () => confirm('The app has changed. Reload?') && location.reload())

// Alt+Shift+D opens the devtools, which can also start over with the initial state.
if (import.meta.env.DEV) document.body.append(devtools(node, { open: false }))
