import conflux from 'conflux-wasm'
import { devtools } from 'conflux-wasm/devtools'
import { showError } from './feedback'
import { methods } from './methods'
import { reduce } from './reducer'

export const node = conflux({
  // Tabs with the same cluster name share one state, which the browser stores.
  cluster: '__NAME__',
  channel: { name: 'broadcast' },
  // Shows changes before they are committed.
  optimistic: true,
  hot: import.meta.hot,
  methods,
  reduce,
})

node.on('rejected', ({ error }) => showError(error))
node.on('outdated', () => confirm('The app has changed. Reload?') && location.reload())

// Alt+Shift+D opens the devtools, which can also start over with the initial state.
if (import.meta.env.DEV) document.body.append(devtools(node, { open: false }))
