// A tab under test. What tests ask of it is in `window.tab`.
import conflux from 'conflux-wasm/browser.js'
import core from 'conflux-wasm/conflux.js'

const parameters = new URL(location.href).searchParams
// This tab has no ports to others.
if (parameters.get('plain') === parameters.get('id')) delete window.SharedWorker
const channel =
  parameters.get('channel') === 'websocket'
    ? { name: 'websocket', url: `ws://${location.host}/ws`, room: parameters.get('name') }
    : { name: 'broadcast', channel: parameters.get('name') }
// The id marks the values of this tab. Without a size the cluster is elastic.
const id = parameters.get('id')
const size = parameters.get('size')
// With `version` the state is an object that says which release made it, and from what.
const version = Number(parameters.get('version') ?? 0)
const base = parameters.get('base')
const release = version && {
  version,
  reduce: (state = { release: version, list: base ? [base] : [] }, action) => {
    if (action === null) return state
    if (action === parameters.get('refuses')) throw new Error('not here')
    return { ...state, list: [...state.list, action] }
  },
  migrate: (state, from) => {
    if (parameters.has('stuck')) throw new Error('no way up')
    return { ...state, release: version, from, by: id }
  },
}
const node = conflux({
  ...(size && { id, clusterSize: Number(size) }),
  ...(!size && channel.name === 'broadcast' && { cluster: parameters.get('name') }),
  ...(parameters.has('follows') && { electionTimeout: { min: 60_000, max: 120_000 } }),
  channel,
  methods: { append: (thing) => thing },
  // With `count` the state is only the number of actions, so that benchmarks do not measure the
  // copying of a list.
  reduce: parameters.has('count')
    ? (state = 0, action) => (action === null ? state : state + 1)
    : (state = [], action) => (action === null ? state : [...state, action]),
  ...release,
})
const [outdated, divergences] = [[], []]
node.on('outdated', (newer) => outdated.push(newer))
node.on('divergence', (divergence) => divergences.push(divergence))
const errors = []
node.on('error', (error) => errors.push(error.code))

// The values of acknowledged performs, and the failures, for the test to read at any time.
const acknowledged = []
const failed = []
/** How long the acknowledged performs took, in ms. */
const times = []
const perform = (value) => {
  const begin = performance.now()
  return node.perform('append', [value]).then(
    () => {
      times.push(performance.now() - begin)
      acknowledged.push(value)
    },
    (error) => failed.push(`${value}: ${error.code}, ${error.message}`),
  )
}
let running = false
let count = 0
let load = Promise.resolve()

window.tab = {
  node,
  errors,
  acknowledged,
  failed,
  times,
  outdated,
  divergences,
  status: () => node.status(),
  /** The size of the core's memory, in bytes. */
  memory: async () => (await core()).memory.buffer.byteLength,
  state: () => node.getState(),
  first: () => node.perform('append', [`first-${id}`]),
  /** Performs `n` actions at once. */
  burst: (n) => Promise.all(Array.from({ length: n }, (_, i) => perform(`${id}-burst-${i}`))),
  /**
   * Performs again and again, four at a time, until `stop`. After a hundred, pauses (ms) after each
   * perform.
   */
  run(pause = 0) {
    running = true
    load = Promise.all(
      Array.from({ length: 4 }, async () => {
        while (running) {
          await perform(`${id}-load-${count++}`)
          if (pause && count > 100) await new Promise((done) => setTimeout(done, pause))
        }
      }),
    )
  },
  async stop() {
    running = false
    await load
    await node.read()
  },
}
