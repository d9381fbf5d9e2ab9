// The CPU time of one action as the state grows. Unlike paint times, it varies little between
// rounds.
import { createRequire } from 'node:module'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { imported as conflux, packageDir } from '../node/support.mjs'

export const compares =
  'The CPU time of a Node.js process with three replicas, for one move of a shape at 60 moves per second. Each replica reads its state after ' +
  'each move. The Conflux nodes are an optimistic cluster in memory, with `NODE_ENV=production`. The Yjs documents pass updates to each other directly.'

const Y = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)('yjs')
const { empty, setMany, update } = await import(
  pathToFileURL(path.join(packageDir, 'collection.js')).href
)

const shapesOf = (count) =>
  Array.from({ length: count }, (_, i) => [`shape-${i}`, { x: i, y: i, color: 'teal' }])
let clusters = 0

const withReducer = (fill, move, more) => async (count) => {
  const reduce = (shapes = null, action) =>
    !action ? shapes : action.count ? fill(shapesOf(action.count)) : move(shapes, action)
  const options = {
    clusterSize: 3,
    channel: { name: 'memory', channel: `actions-${++clusters}` },
    optimistic: true,
    methods: { run: (action) => action },
    reduce,
    ...more,
  }
  const nodes = ['a', 'b', 'c'].map((id) => conflux({ ...options, id }))
  for (const node of nodes) node.subscribe(() => node.getProvisionalState())
  await nodes[0].perform('run', [{ count }])
  await Promise.all(nodes.map((node) => node.read()))
  const follower = nodes.find((node) => node.status().role !== 'leader')
  return {
    move: (id, x) => follower.perform('run', [{ id, x }]),
    close: () => Promise.all(nodes.map((node) => node.close())),
  }
}

const spread = (shapes, { id, x }) => ({ ...shapes, [id]: { ...shapes[id], x } })

const SUBJECTS = {
  'conflux-wasm, collection': withReducer(
    (shapes) => setMany(empty, shapes),
    (shapes, { id, x }) => update(shapes, id, (shape) => ({ ...shape, x })),
  ),
  'conflux-wasm, spread': withReducer(Object.fromEntries, spread),
  'conflux-wasm, spread, no guards': withReducer(Object.fromEntries, spread, {
    productionGuards: false,
  }),
  Yjs(count) {
    const [doc, ...others] = [1, 2, 3].map(() => new Y.Doc())
    doc.on('update', (bytes) => others.forEach((other) => Y.applyUpdate(other, bytes)))
    const shapes = doc.getMap()
    doc.transact(() => shapesOf(count).forEach(([id, shape]) => shapes.set(id, shape)))
    return { move: (id, x) => shapes.set(id, { ...shapes.get(id), x }), close() {} }
  },
}

/** The CPU time per move, in ms. It stops early for a subject that cannot keep up. */
const measure = async ({ move }, count, moves) => {
  const [before, end] = [process.cpuUsage(), performance.now() + moves * 25]
  let done = 0
  while (done < moves && performance.now() < end)
    await Promise.all([move(`shape-${(done * 7919) % count}`, Math.random()), sleep(16, done++)])
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000 / done
}

export default async ({ results, rounds, quick }) => {
  for (const _ of rounds(3)) {
    for (const count of quick ? [100, 10_000] : [100, 1_000, 10_000, 100_000]) {
      for (const [name, start] of Object.entries(SUBJECTS)) {
        // Such a reducer blocks the one thread for longer than an election timeout.
        if (count > 10_000 && name.includes('spread')) continue
        const subject = await start(count)
        await measure(subject, count, 60)
        results.add(
          `CPU per move, ${count.toLocaleString('en')} shapes`,
          name,
          'ms',
          await measure(subject, count, 120),
          'Yjs',
        )
        await subject.close()
      }
    }
  }
}
