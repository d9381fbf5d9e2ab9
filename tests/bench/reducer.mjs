// What a node adds to the CPU time of an app's reducer: the JSON check and the frozen copy.
import { createRequire } from 'node:module'
import { BUILDS } from './builds.mjs'
import { inTurn, median } from './table.mjs'

export const compares =
  'The CPU time of the main thread of Node.js, for one node in memory whose subscriber reads each state. An edit of 100,000 records is compared with the ' +
  'same reducer without a node. The edit is in a list, unless the row names 10,000 records by id. A number beside 100,000 records is compared with one ' +
  'beside 10, as the median and as the mean of 2,048 actions. Only the mean includes the consistency checks, which serialize the state. ' +
  'An import is 5,000 optimistic performs that each append a row, with a listener for the provisional state. Its ' +
  'baseline is the same performs with a reducer that keeps one row, plus the appends without a node. Each case has a warm-up.'

const RECORDS = 100_000
const RECORDS_BY_ID = 10_000
const FEW_RECORDS = 10
const IMPORTED_ROWS = 5000
const [EDITS_PER_ROUND, NUMBERS_PER_ROUND] = [10, 2048]
/** Short actions are timed in groups of this many. */
const GROUP = 16
/** A build that is slow gets fewer groups: as many as fit into this CPU time, in ms. */
const MAX_CPU = 2000
/** A prime, which scatters the edits over the list. */
const STRIDE = 7919

/** @typedef {{ id: string, x: number, title: string, done: boolean }} Item */
/** @typedef {{ type: string, n: number }} Action */
/** @typedef {(state: any, action: any) => any} Reducer */
/** @typedef {import('./table.mjs').Results} Results */
/** @typedef {{ name: string, folder: string }} Build */

/** @type {(n: number) => Item} */
const record = (n) => ({ id: `item-${n}`, x: (n * STRIDE) % 997, title: `Item ${n}`, done: false })
/** @param {number} length */
const records = (length) => Array.from({ length }, (_, n) => record(n))

/** @type {Record<string, (items: Item[], at: number, n: number) => Item[]>} */
const LIST_EDITS = {
  'one item': (items, at, x) => items.map((it, i) => (i === at ? { ...it, x } : it)),
  'one item by `with`': (items, at, x) => items.with(at, { ...items[at], x }),
  'an insertion': (items, at, n) => items.toSpliced(at, 0, record(-n)),
  'scattered removals': (items, at) => items.filter((_, i) => (i + at) % 10_000 > 2),
  'a move': (items, at) => items.toSpliced(at, 1).toSpliced(at >> 3, 0, items[at]),
  'a sort': (items, _, n) => items.toSorted((a, b) => ((a.x * n) % 997) - ((b.x * n) % 997)),
}
const BY_ID = 'one of 10,000 by id'

/** @type {(state: any, action: Action | null) => any} */
const reduce = (state = {}, action) => {
  if (!action) return state
  const { type, n } = action
  if (type === 'list') return { items: records(n) }
  if (type === 'object') return { byId: Object.fromEntries(records(n).map((it) => [it.id, it])) }
  if (type === 'number') return { ...state, n }
  if (type !== BY_ID)
    return { items: LIST_EDITS[type](state.items, (n * STRIDE) % state.items.length, n) }
  const id = `item-${(n * STRIDE) % RECORDS_BY_ID}`
  return { byId: { ...state.byId, [id]: { ...state.byId[id], x: n } } }
}

let serial = 0

/** @type {(build: Build, reduce: Reducer, optimistic?: boolean) => Promise<any>} */
const open = async ({ folder }, reduce, optimistic = false) => {
  const conflux = createRequire(import.meta.url)(`${folder}/node.cjs`)
  const channel = { name: 'memory', channel: `reducer-${++serial}` }
  const methods = { run: (/** @type {unknown} */ action) => action }
  const node = conflux({ id: 'a', clusterSize: 1, channel, methods, reduce, optimistic })
  if (optimistic) node.on('provisional', () => node.getProvisionalState())
  else node.subscribe(() => node.getState())
  await node.ready
  return node
}

/** @type {(run: () => unknown) => Promise<number>} In ms. */
const cpuOf = async (run) => {
  // Linux updates a thread's time only at a tick, or when the process's is read.
  const now = () => (process.cpuUsage(), process.threadCpuUsage())
  const before = now()
  await run()
  const after = now()
  return (after.user + after.system - before.user - before.system) / 1000
}

/**
 * The CPU time per action of each group, after as many actions to warm up.
 * @type {(run: (action: Action) => unknown, first: Action, type: string, count: number) => Promise<number[]>}
 */
const cpuPerAction = async (run, first, type, count) => {
  const size = Math.min(count, GROUP)
  const group = async () => {
    for (let i = 0; i < size; i++) await run({ type, n: ++serial })
  }
  await run(first)
  const times = []
  for (let done = 0, spent = 0; done < 2 * count && spent < MAX_CPU; done += size) {
    const ms = await cpuOf(group)
    times.push(ms / size)
    spent += ms
  }
  return times.slice(times.length / 2)
}

/** @type {(build: Build, first: Action, type: string, count: number) => Promise<number[]>} */
const cpuInNode = async (build, ...work) => {
  const node = await open(build, reduce)
  const times = await cpuPerAction((action) => node.perform('run', [action]), ...work)
  await node.close()
  return times
}

/** @param {number[]} times */
const mean = (times) => times.reduce((sum, ms) => sum + ms) / times.length

/** @type {Reducer} */
const append = (state = { rows: [] }, row) => (row ? { rows: [...state.rows, row] } : state)
/** @type {Reducer} */
const keepLast = (state = { rows: [] }, row) => (row ? { rows: [row] } : state)

/** @type {(build: Build, reduce: Reducer, rows: Item[]) => Promise<number>} */
const cpuOfImport = async (build, reduce, rows) => {
  const node = await open(build, reduce, true)
  const ms = await cpuOf(() => Promise.all(rows.map((row) => node.perform('run', [row]))))
  await node.close()
  return ms
}

/** @type {(results: Results, mode: string, builds: Build[], types: string[]) => Promise<void>} */
const measure = async (results, mode, builds, types) => {
  process.env.NODE_ENV = mode
  for (const type of types) {
    const first =
      type === BY_ID ? { type: 'object', n: RECORDS_BY_ID } : { type: 'list', n: RECORDS }
    const [what, baseline] = [`${type}, ${mode}`, 'bare reducer']
    /** @type {unknown} */
    let state
    const work = /** @type {const} */ ([first, type, EDITS_PER_ROUND])
    const bare = await cpuPerAction((action) => (state = reduce(state, action)), ...work)
    results.add(what, baseline, 'ms', bare, baseline)
    for (const build of builds)
      results.add(what, build.name, 'ms', await cpuInNode(build, ...work), baseline)
  }
  for (const build of builds) {
    /** @type {(what: string, ms: number, baseline: string, floor: number) => void} */
    const add = (what, ms, baseline, floor) => {
      results.add(`${what}, ${mode}`, baseline, 'ms', floor, baseline)
      results.add(`${what}, ${mode}`, build.name, 'ms', ms, baseline)
    }
    /** @param {number} n */
    const beside = (n) => cpuInNode(build, { type: 'list', n }, 'number', NUMBERS_PER_ROUND)
    const [large, small] = [await beside(RECORDS), await beside(FEW_RECORDS)]
    add('a number', median(large), `${build.name}, small state`, median(small))
    add('a number, mean', mean(large), `${build.name}, small state`, mean(small))
    const rows = records(IMPORTED_ROWS)
    for (const reducer of [append, keepLast]) await cpuOfImport(build, reducer, rows.slice(-500))
    const bare = await cpuOf(() => rows.reduce(append, undefined))
    const floor = bare + (await cpuOfImport(build, keepLast, rows))
    add('an import', await cpuOfImport(build, append, rows), `${build.name}, floor`, floor)
  }
}

/** @param {{ results: Results, rounds: (most: number) => Iterable<number> }} bench */
export default async ({ results, rounds }) => {
  for (const round of rounds(5)) {
    const builds = inTurn(BUILDS, round)
    await measure(results, 'production', builds, [...Object.keys(LIST_EDITS), BY_ID])
    await measure(results, 'development', builds, ['one item'])
  }
}
