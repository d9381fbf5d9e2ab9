// Nodes in one Node.js process, on the memory channel, against the npm package conflux 1.1.8.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread, parentPort, Worker } from 'node:worker_threads'
import { imported } from '../node/support.mjs'

export const compares =
  'Time from `perform` until a subscriber on the same node sees the committed action, in Node.js. The baseline is ' +
  'the npm package conflux 1.1.8 with the same options. It delivers messages with `setTimeout(0)` and sends entries ' +
  'with its heartbeats, at least every 50 ms. With 20,000 in flight it is stopped after a minute, so its rate is an ' +
  'upper bound.'

export const OWN = 'conflux-wasm'
export const OLD = 'conflux 1.1.8'
const packages = { [OWN]: imported, [OLD]: createRequire(`${process.env.CONFLUX_COMPETITORS}/`)('conflux') }

const leads = (node) => (node.status ? node.status().role === 'leader' : node._gaggle.isLeader())
const turn = () => new Promise((resolve) => setTimeout(resolve, 1))

/** The argument with which this file runs as a program that has just started. */
const FIRST_BURST = 'first-burst'

let clusters = 0
/** What to call when a node's state has changed. */
const waits = new WeakMap()

/** Starts a cluster and waits for its leader. */
const start = async (who, size) => {
  const name = `bench-${++clusters}`
  const nodes = Array.from({ length: size }, (_, i) =>
    packages[who]({
      id: `${name}-${i}`,
      clusterSize: size,
      channel: who === OWN ? { name: 'memory', channel: name } : { name: 'memory' },
      // With its default of 300 to 500 ms the old package elects leaders, and loses performs, whenever the machine stalls.
      electionTimeout: { min: 1_000, max: 1_500 },
      methods: { add: (n) => n },
      // The state is a number, so that nothing but the packages is measured.
      reduce: (state, action) => (state ?? 0) + (action ?? 0),
    }),
  )
  // One subscriber for good: with the old package, `unsubscribe` calls all subscribers.
  for (const node of nodes) node.subscribe(() => waits.get(node)?.())
  while (!nodes.some(leads)) await turn()
  const leader = nodes.find(leads)
  return { leader, follower: nodes.find((node) => node !== leader), close: () => Promise.all(nodes.map((node) => node.close())) }
}

/** How long performs may take, in ms. The old package loses some when it elects a leader, as it does on a busy machine. */
const PATIENCE = 30_000

/** Performs `count` actions at once; returns the milliseconds until the node's committed state has them all. */
const burst = async (node, count, patience = PATIENCE) => {
  const goal = node.getState() + count
  const begin = performance.now()
  const reached = new Promise((resolve) => waits.set(node, () => node.getState() >= goal && resolve(performance.now() - begin)))
  const performs = Array.from({ length: count }, () => node.perform('add', [1]))
  let timer
  const lost = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${count} performs did not end within ${patience / 1000} s`)), patience)
  })
  const [took] = await Promise.race([Promise.all([reached, ...performs]), lost]).finally(() => clearTimeout(timer))
  return took
}

/** The milliseconds of `count` performs, one after the other. */
const latencies = async (node, count, warmUp) => {
  for (let i = 0; i < warmUp; i++) await burst(node, 1)
  const times = []
  for (let i = 0; i < count; i++) times.push(await burst(node, 1))
  return times
}

/** Latency and throughput of a new cluster. */
const measure = async ({ results, quick }, who, cluster, size) => {
  const add = (what, unit, samples) => results.add(`${size} nodes, ${what}`, who, unit, samples, OLD)
  const [count, warmUp] = who === OWN ? [400, 200] : [quick ? 8 : 15, 2]
  for (const role of ['leader', 'follower']) {
    add(`${role}, 1 in flight`, 'ms', await latencies(cluster[role], count, warmUp))
  }
  // V8 compiles the core while the first bursts run.
  const warmUps = who === OWN ? 10 : 1
  const times = []
  for (let i = 0; i < warmUps + 3; i++) times.push(await burst(cluster.leader, 2_000))
  add('2,000 in flight', 'actions/s', times.slice(warmUps).map((took) => 2_000_000 / took))
}

/** Latency and throughput when the log has had so many actions. */
const history = async ({ results, quick }, who, cluster) => {
  const goals = who === OWN && !quick ? [1_000, 10_000, 100_000] : [1_000, 10_000]
  for (const goal of goals) {
    while (cluster.leader.getState() < goal) await burst(cluster.leader, Math.min(500, goal - cluster.leader.getState()))
    const add = (what, unit, samples) =>
      results.add(`3 nodes, ${what}`, `${who} after ${goal.toLocaleString('en')} actions`, unit, samples, `${who} after 1,000 actions`)
    add('1 in flight', 'ms', await latencies(cluster.leader, who === OWN ? 300 : 5, 1))
    const times = []
    for (let i = 0; i < 3; i++) times.push(await burst(cluster.leader, 500))
    add('500 in flight', 'actions/s', times.map((took) => 500_000 / took))
  }
}

/** How many performs are under way in the contest with very many. */
const FLOOD = 20_000
/** How long the old package may take for them, in ms. On two quiet cores it takes about that long. */
const FLOOD_PATIENCE = 60_000

/** The milliseconds that the old package takes; `undefined` if it was stopped. */
const oldFlood = async () => {
  // It computes without a pause, so a timer of the same thread could not stop it.
  const thread = new Worker(new URL(import.meta.url))
  await once(thread, 'message')
  const timer = setTimeout(() => thread.terminate(), FLOOD_PATIENCE)
  const took = await new Promise((resolve) => thread.once('message', resolve).once('exit', () => resolve()))
  clearTimeout(timer)
  await thread.terminate()
  return took
}

// The thread that `oldFlood` starts.
if (!isMainThread) {
  process.removeAllListeners('warning')
  const { leader } = await start(OLD, 3)
  parentPort.postMessage('begins')
  parentPort.postMessage(await burst(leader, FLOOD, 2 * FLOOD_PATIENCE))
}

/** Throughput with very many actions in flight. The old package is measured once, and after the own one. */
const flood = async ({ results }, _, { leader }) => {
  const add = (who, took, unit) => results.add('3 nodes, 20,000 in flight', who, unit, (FLOOD * 1000) / took, OLD)
  // The first burst is the warm-up.
  await burst(leader, FLOOD)
  for (let i = 0; i < 3; i++) add(OWN, await burst(leader, FLOOD), 'actions/s')
  const took = await oldFlood()
  add(OLD, took ?? FLOOD_PATIENCE, took ? 'actions/s' : 'actions/s at most')
}

/**
 * What a program does that has just started: its first burst. Returns how many actions end in a second; `undefined` if not all
 * do.
 */
export const firstBurst = async (who, env) => {
  const child = fork(fileURLToPath(import.meta.url), [FIRST_BURST, who], { silent: true, env })
  const took = await new Promise((resolve) => child.once('message', resolve).once('exit', () => resolve()))
  child.kill()
  return took && 2_000_000 / took
}

// The process that `firstBurst` starts.
if (process.argv[2] === FIRST_BURST) {
  const { leader } = await start(process.argv[3], 3)
  // With an empty log, the old package's new leader would step back through the burst, one entry per heartbeat.
  await burst(leader, 1)
  process.send(await burst(leader, 2_000))
}

/** Measures something in a cluster of its own. What the old package does not get done is missing in the table. */
const within = async (bench, who, size, what) => {
  const cluster = await start(who, size)
  try {
    await what(bench, who, cluster, size)
  } catch (error) {
    if (who === OWN) throw error
    console.error(`${who}, ${size} nodes: ${error.message}`)
  } finally {
    await cluster.close()
  }
}

export default async (bench) => {
  // The old package adds a listener for each perform, and Node.js warns of that.
  process.removeAllListeners('warning')
  for (const round of bench.rounds()) {
    const order = round % 2 ? [OWN, OLD] : [OLD, OWN]
    for (const size of [3, 5]) for (const who of order) await within(bench, who, size, measure)
    // Two rounds show whether it grows, and the old package takes long.
    if (round < (bench.quick ? 1 : 2)) for (const who of order) await within(bench, who, 3, history)
  }
  if (!bench.quick) await within(bench, OWN, 3, flood)
}
