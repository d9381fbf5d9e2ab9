// A tab that runs a workload on a store, and records when each input is painted.
import { STORES, reductions } from './stores.js'
import { makeInputs, recordPaints, scheduleOf } from './timing.js'
import { WORKLOADS } from './workloads.js'

export { longestTask } from './tasks.js'

let workload, setup, store

const paints = recordPaints(() => {
  const [progress, text] = [store.progress(), store.text?.()]
  document.querySelector('output').value = progress
  const field = document.querySelector('textarea')
  if (text !== undefined && text !== field.value) field.value = text
  return progress
})
export const { painted, paintTimes } = paints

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

/** Starts the store. The first tab creates the document. */
export const start = async () => {
  store = STORES[setup.store](workload, setup, paints.changed)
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

export const schedule = (begin) => scheduleOf(workload, begin)

export const run = (times) => makeInputs(workload, times, (n) => store.apply(workload.input(n)))

export const reducerCalls = () => reductions.count

/** Bytes in use, with WebAssembly and the DOM, after a garbage collection. */
export const memory = async () => (await performance.measureUserAgentSpecificMemory()).bytes
