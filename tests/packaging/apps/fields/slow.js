// In place of the package: a cluster whose messages take 100 ms, and a perform 200 ms. What is made
// is one of three nodes, and never the leader.
import conflux from 'conflux-wasm'
import { createEdit, plainText } from 'conflux-wasm/text'

const receivers = new Map()
const later = (to, frame) => setTimeout(() => receivers.get(to)?.(frame), 100)
const channel = (id) => ({
  name: 'custom',
  connect: (_, receive) => receivers.set(id, receive),
  disconnect: () => receivers.delete(id),
  send: later,
  broadcast: (frame) =>
    [...receivers.keys()].filter((other) => other !== id).forEach((other) => later(other, frame)),
})

export default (options) => {
  const { write } = options.methods
  options.methods.write = function (...args) {
    return args[1]?.includes?.('!') ? new Error('no exclamation marks') : write.apply(this, args)
  }
  const make = (id, election) =>
    conflux({
      ...options,
      id,
      clusterSize: 3,
      channel: channel(id),
      heartbeatInterval: 100,
      electionTimeout: { min: election, max: election + 500 },
    })
  const others = ['b', 'c'].map((id) => make(id, 1000))
  const node = make('a', 60_000)
  /**
   * Another user types at the start of the title. `field` is the method's first argument, if it has
   * one.
   */
  const prepend = async (field, characters) => {
    await others[0].read()
    const title = plainText(others[0].getState().title)
    await others[0].perform('write', [field ?? [], createEdit(title, characters + title)].flat())
    await node.read()
  }
  globalThis.cluster = { node, others, prepend }
  return node
}
