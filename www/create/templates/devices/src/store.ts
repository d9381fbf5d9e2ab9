import conflux from 'conflux-wasm'
import { methods } from './methods'
import { reduce } from './reducer'

export const node = conflux({
  // Pages in the same room share one state, which the relay stores.
  channel: {
    name: 'websocket',
    url: `${location.origin.replace('http', 'ws')}/ws`,
    room: '__NAME__',
  },
  // Shows changes before they are committed.
  optimistic: true,
  hot: import.meta.hot,
  methods,
  reduce,
})

node.on('rejected', ({ error }) => alert(error.message))
