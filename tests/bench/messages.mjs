// What crosses the channel for a perform.
import { closeAll, imported as conflux, leaderOf } from '../node/support.mjs'
import { count, countingChannel } from './counting.mjs'

export const compares =
  'Frames sent, frames delivered and bytes delivered per perform, for three Node.js nodes. A broadcast counts as two ' +
  'deliveries. Heartbeats are included.'

export default async ({ results, rounds, quick }) => {
  for (const _ of rounds(quick ? 2 : 5)) {
    const room = new Map()
    const nodes = ['a', 'b', 'c'].map((id) =>
      conflux({
        id,
        clusterSize: 3,
        channel: countingChannel(room),
        methods: { add: (n) => n },
        reduce: (state = 0, action) => state + (action ?? 0),
      }),
    )
    const leader = await leaderOf(nodes)
    const follower = nodes.find((node) => node !== leader)
    for (const [role, node] of Object.entries({ leader, follower })) {
      for (const flight of [1, 100]) {
        for (let batch = 0; batch < 12; batch++) {
          const before = { ...count }
          for (let i = 0; i < 100 / flight; i++) {
            await Promise.all(Array.from({ length: flight }, () => node.perform('add', [1])))
          }
          // The first batches find a cluster that is still settling.
          if (batch < 2) continue
          for (const what of ['sent', 'delivered', 'bytes']) {
            results.add(`${role}, ${flight} in flight`, what, 'per perform', (count[what] - before[what]) / 100)
          }
        }
      }
    }
    await closeAll(nodes)
  }
}
