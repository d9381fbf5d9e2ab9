// How many changes one server takes, beside Hocuspocus.
import { BUILDS } from './builds.mjs'
import { PEER, addFigures, startTestbed, withCleanUp } from './server-testbed.mjs'
import { inTurn } from './table.mjs'

const ROOMS = 1_000
const LOADS = { '1,000 rooms, 50 at full speed': 50, '1,000 rooms, all at full speed': ROOMS }

export const measureLoad = async ({ results, rounds, quick }) => {
  const ms = quick ? 3_000 : 5_000
  for (const round of rounds(2)) {
    for (const subject of inTurn([{ name: PEER }, ...BUILDS], round)) {
      await withCleanUp(async (t) => {
        const { users, measure } = await startTestbed(t, { ...subject, app: 'reducer' })
        await users('occupy', ROOMS)
        for (const [what, writers] of Object.entries(LOADS)) {
          await users('race', writers, ms)
          const used = await measure(() => users('race', writers, ms))
          const row = { what, per: 'change', who: subject.name }
          results.add(`${what}: changes`, subject.name, 'per s', 1000 / used.time, PEER)
          addFigures(results, row, used, ['cpu', 'writes', 'relay'])
        }
      })
    }
  }
}
