// What each further node costs.
import { setTimeout as sleep } from 'node:timers/promises'
import { closeAll, imported as conflux } from '../node/support.mjs'
import { count, countingChannel } from './counting.mjs'

export const compares =
  'Performs on the leader of a fixed cluster of 3 to 63 nodes (the maximum). All nodes share one Node.js thread and ' +
  'the memory channel. Frames and bytes are deliveries per sequential perform, including heartbeats.'

const REFERENCE = '3 nodes'

/** Starts a cluster and waits until every node shows a first action. */
const start = async (size, channelOf) => {
  const nodes = Array.from({ length: size }, (_, i) =>
    conflux({
      id: `node-${i}`,
      clusterSize: size,
      channel: channelOf(),
      // One process does the work of all nodes, and none of them must take that for a silent leader.
      electionTimeout: { min: 2_000, max: 3_000 },
      methods: { add: (n) => n },
      reduce: (state = 0, action) => state + (action ?? 0),
    }),
  )
  const leads = (node) => node.status().role === 'leader'
  // Not by events: while 63 nodes find each other there are thousands, and each would ask every node.
  while (!nodes.some(leads)) await sleep(20)
  const cluster = { nodes, leader: nodes.find(leads) }
  await perform(cluster)
  return cluster
}

/** Resolves when the node's committed state is at least `goal`. */
const reaches = (node, goal) =>
  new Promise((resolve) => {
    const look = () => {
      if (node.getState() < goal) return
      stop()
      resolve()
    }
    const stop = node.subscribe(look)
    look()
  })

/** Performs one action; returns the milliseconds until it is committed on the leader, and until every node shows it. */
const perform = async ({ nodes, leader }) => {
  const goal = leader.getState() + 1
  const everywhere = Promise.all(nodes.map((node) => reaches(node, goal)))
  const begin = performance.now()
  await leader.perform('add', [1])
  const committed = performance.now() - begin
  await everywhere
  return [committed, performance.now() - begin]
}

/** How many actions a second are committed if `flight` are under way all the time, of `total` actions. */
const rate = async ({ leader }, total, flight) => {
  const begin = performance.now()
  let left = total
  const lane = async () => {
    while (left-- > 0) await leader.perform('add', [1])
  }
  await Promise.all(Array.from({ length: flight }, lane))
  return (total / (performance.now() - begin)) * 1000
}

const times = async (add, size) => {
  const cluster = await start(size, () => ({ name: 'memory', channel: `fan-out-${size}` }))
  for (let i = 0; i < 100; i++) await perform(cluster)
  const samples = []
  for (let i = 0; i < 200; i++) samples.push(await perform(cluster))
  add('until committed', 'ms', samples.map(([committed]) => committed))
  add('until applied on every node', 'ms', samples.map(([, everywhere]) => everywhere))
  // The first one is the warm-up.
  const rates = []
  for (let i = 0; i < 4; i++) rates.push(await rate(cluster, 1_000, 100))
  add('100 in flight', 'actions/s', rates.slice(1))
  await closeAll(cluster.nodes)
}

const messages = async (add, size) => {
  const room = new Map()
  const cluster = await start(size, () => countingChannel(room))
  for (let batch = 0; batch < 6; batch++) {
    const before = { ...count }
    for (let i = 0; i < 20; i++) await perform(cluster)
    // The first batch finds a cluster that is still settling.
    if (batch === 0) continue
    add('frames', 'per perform', (count.delivered - before.delivered) / 20)
    add('bytes', 'per perform', (count.bytes - before.bytes) / 20)
  }
  await closeAll(cluster.nodes)
}

export default async ({ results, rounds, quick }) => {
  for (const round of rounds(5)) {
    const sizes = quick ? [3, 10] : [3, 10, 30, 63]
    for (const size of round % 2 ? sizes.toReversed() : sizes) {
      const add = (what, unit, samples) => results.add(what, `${size} nodes`, unit, samples, REFERENCE)
      await times(add, size)
      await messages(add, size)
    }
  }
}
