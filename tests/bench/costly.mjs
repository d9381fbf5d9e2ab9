// How long one change can hold a server's thread, and so delay all other rooms.
import { HEAVY, ORDINARY, seed } from '../relay/heavy-changes.mjs'
import { serveInProcess } from '../relay/server-process.mjs'

export const compares =
  "One `createServer` for each document. The figure is the CPU time of the server's longest turn while it judges and applies one change of up to 1 MB. " +
  'The heavy changes are written by hand so that each of their edits reads the whole document, and are refused.'

const OWN = 'conflux-wasm'
const only = new RegExp(process.env.CONFLUX_ONLY ?? '')

/** Returns the outcome of a call in a new room, and the longest turn. */
const measure = async (room, call) => {
  const stops = []
  try {
    const server = await serveInProcess({ after: (stop) => stops.push(stop) })
    await server.ask('read', room, { timeout: 60_000 })
    await server.ask('longestTurn')
    const outcome = await server.ask('perform', room, ...call).then(
      () => 'accepted',
      ({ code }) => `refused with ${code}`,
    )
    return [outcome, await server.ask('longestTurn')]
  } finally {
    for (const stop of stops) stop()
  }
}

export default async ({ results, rounds, quick }) => {
  for (const _ of rounds(3)) {
    for (const size of quick ? [1] : [1, 30]) {
      for (const [name, [kind, make]] of Object.entries({ ...ORDINARY, ...HEAVY })) {
        // The keys of a longer keyed list do not fit into a room.
        const megabytes = kind === 'tags' ? Math.min(size, 8) : size
        const bytes = megabytes * 1e6
        const scenario = `in ${megabytes} MB, a change that ${name}`
        if (!only.test(scenario)) continue
        const room = `${kind}:${bytes}`
        const [outcome, ms] = await measure(room, make(name in HEAVY ? 1e6 : bytes, seed({ room })))
        results.add(`${scenario}, ${outcome}`, OWN, 'ms', ms)
      }
    }
  }
}
