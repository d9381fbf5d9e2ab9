// A tab that runs a workload on a store, and records when each input is painted. Times are in ms
// since 1970.
import { STORES, reductions } from './stores.js'
import { WORKLOADS } from './workloads.js'

export { longestTask } from './tasks.js'

const FRAME = 1000 / 60
const now = () => performance.timeOrigin + performance.now()
const until = (time) => new Promise((resolve) => setTimeout(resolve, Math.max(0, time - now())))

let workload, setup, store

/** Each paint, as the progress that it shows and its time. */
const paints = []
let onPaint
let isDirty = false
// A message that is sent in an animation frame arrives after the paint.
const { port1: afterPaint, port2: beforePaint } = new MessageChannel()
afterPaint.onmessage = ({ data: progress }) => {
  paints.push([progress, now()])
  onPaint?.()
}

const draw = () => {
  isDirty = false
  const [progress, text] = [store.progress(), store.text?.()]
  document.querySelector('output').value = progress
  const field = document.querySelector('textarea')
  if (text !== undefined && text !== field.value) field.value = text
  beforePaint.postMessage(progress)
}

const changed = () => {
  if (!isDirty) requestAnimationFrame(draw)
  isDirty = true
}

/** Loads the code, which is not measured. */
export const load = async (given) => {
  const entries = given.entries.map(async (name) => [
    name,
    await import(`${given.path}/${name}.js`),
  ])
  const { browser, ...others } = Object.fromEntries(await Promise.all(entries))
  setup = { ...given, ...others, conflux: browser?.default }
  workload = WORKLOADS[setup.workloadName]
}

/** When the first paint with this input happened. Waits for it. */
export const painted = async (input) => {
  while (!(paints.at(-1)?.[0] >= input)) await new Promise((resolve) => (onPaint = resolve))
  return paints.find(([progress]) => progress >= input)[1]
}

export const paintTimes = async (count) => {
  await painted(count)
  return Array.from({ length: count }, (_, i) => paints.find(([progress]) => progress > i)[1])
}

/** Starts the store. The first tab creates the document. */
export const start = async () => {
  store = STORES[setup.store](workload, setup, changed)
  await store.loading
  if (!setup.isFirst) return
  await store.node?.ready
  for (const payload of workload.seed()) store.apply(payload)
}

/** Whether nothing is pending, and three tabs vote if they are a cluster. */
export const isSettled = () => {
  const { pending, role, members, learners } = store.node?.status() ?? {}
  return !pending && (!/leader|follower/.test(role) || members.length - learners.length === 3)
}

/**
 * When the user makes each input. The jitter keeps them from falling at one point of each frame.
 */
export const schedule = (begin) =>
  Array.from(
    { length: workload.inputs },
    (_, i) => begin + i * workload.interval + (workload.interval && Math.random() * FRAME),
  )

/**
 * Makes the inputs. They wait if the page is busy, and that counts. Returns how many were not
 * skipped.
 */
export const run = async (times) => {
  let made = 0
  for (let i = 0; i < times.length; i++, made++) {
    if (i === 0 || workload.interval) await until(times[i])
    if (workload.isCoalesced) while (times[i + 1] <= now()) i++
    store.apply(workload.input(i + 1))
  }
  return made
}

export const reducerCalls = () => reductions.count

/** Bytes in use, with WebAssembly and the DOM, after a garbage collection. */
export const memory = async () => (await performance.measureUserAgentSpecificMemory()).bytes
