// In place of the package: a cluster whose messages take 100 ms, and a perform 200 ms. What is made is one of three nodes, and
// never the leader.
import conflux from 'conflux-wasm'

const receivers = new Map()
const later = (to, frame) => setTimeout(() => receivers.get(to)?.(frame), 100)
const channel = (id) => ({
  name: 'custom',
  connect: (_, receive) => receivers.set(id, receive),
  disconnect: () => receivers.delete(id),
  send: later,
  broadcast: (frame) => [...receivers.keys()].filter((other) => other !== id).forEach((other) => later(other, frame)),
})

export default (options) => {
  const { write } = options.methods
  if (write) options.methods.write = (field, text) => (text.includes('!') ? new Error('no exclamation marks') : write(field, text))
  const make = (id, election) =>
    conflux({ ...options, id, clusterSize: 3, channel: channel(id), heartbeatInterval: 100, electionTimeout: { min: election, max: election + 500 } })
  const others = ['b', 'c'].map((id) => make(id, 1000))
  const node = make('a', 60_000)
  globalThis.cluster = { node, others }
  return node
}
