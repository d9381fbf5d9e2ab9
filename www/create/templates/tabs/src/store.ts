import conflux from 'conflux-wasm'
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

node.on('rejected', ({ error }) => alert(error.message))
