// An application's module as a page imports it, and nodes that a test can use.
import conflux from 'conflux-wasm'

const methods = { add: (thing) => thing }
const reduce = (list, thing) => (list ? [...list, thing] : [])

export const node = conflux({ cluster: 'list', channel: { name: 'broadcast' }, methods, reduce })

export const two = (channel) =>
  ['a', 'b'].map((id) =>
    conflux({
      id,
      clusterSize: 2,
      channel: { name: channel, channel: 'runners' },
      methods,
      reduce,
    }),
  )
