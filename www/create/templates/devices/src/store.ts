import conflux from 'conflux-wasm'
import { methods } from './methods'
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

node.on('rejected', ({ error }) => alert(error.message))
