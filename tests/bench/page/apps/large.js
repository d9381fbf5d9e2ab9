// A tab whose state is a large map of shapes. The reducer copies the map to move one.
import { shape } from './workloads.js'

export { longestTask } from './tasks.js'

const WARM_UP = 4

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const fill = (count) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`shape-${i}`, shape(i)]))

/** How long the reducer took for the last move, in ms. */
let reducerTime

const reduce = (state = { count: 0, shapes: {} }, action) => {
  if (action?.fill) return { ...state, shapes: fill(action.fill) }
  if (!action?.id) return action ? { ...state, count: state.count + 1 } : state
  const begin = performance.now()
  const shapes = { ...state.shapes, [action.id]: { ...state.shapes[action.id], x: action.x } }
  reducerTime = performance.now() - begin
  return { ...state, shapes }
}

const move = (i) => ({ id: `shape-${(i * 7919) % 10_000}`, x: i })

const time = async (work) => {
  const begin = performance.now()
  await work()
  return performance.now() - begin
}

let conflux, node

export const load = async (path) => void (conflux = (await import(`${path}/browser.js`)).default)

/** Starts a node, and returns the ms until it has the cluster's state. */
export const join = (cluster) =>
  time(() => {
    node = conflux({
      cluster,
      channel: { name: 'broadcast', channel: cluster },
      methods: { dispatch: (action) => action },
      reduce,
    })
    return node.read()
  })

export const status = () => node.status()
export const read = () => node.read()
export const close = () => node.close()
export const perform = (action) => time(() => node.perform('dispatch', [action]))
export const moveOne = async (i) => ({ performTime: await perform(move(i)), reducerTime })

/** The ms of each of `count` performs in a row. */
export const performs = async (count, isMove) => {
  const times = []
  for (let i = 1; i <= count; i++) times.push(await perform(isMove ? move(i) : {}))
  return times
}

/** The ms of each of `count` runs of the reducer alone, in tasks of their own. */
export const reducer = async (shapes, count) => {
  let state = reduce(undefined, { fill: shapes })
  const times = []
  for (let i = 0; i < count + WARM_UP; i++) {
    state = reduce(state, move(i))
    times.push(reducerTime)
    await pause(0)
  }
  return times.slice(WARM_UP)
}
