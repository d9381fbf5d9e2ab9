// A perform through `createServer`, beside one through a separate relay.
import { fileURLToPath } from 'node:url'
import { secured, sign } from '../relay/backend.mjs'
import { folderWith, join, secret as key, start } from '../relay/support.mjs'
import { measureLoad } from './server-load.mjs'
import { inTurn } from './table.mjs'

export const compares =
  "Time until a user's perform is committed and applied, on loopback. With `createServer`, the user's socket passes through the app's " +
  'process. The baseline connects to a separate relay, whose rooms a `serveRooms` process judges. Both verify a token and store each ' +
  'action in SQLite. Under load, each room has a user who sets a number and one who watches. Hocuspocus 3 has no authentication, and ' +
  'stores nothing. At full speed, each writer waits only for its last acknowledgement, and rooms take turns of 20 changes. The 2,000 users run in one process on the ' +
  'same cores, and take a part of them. Socket writes are those of the Node.js server.'

const BASELINE = 'separate relay'
const PROCESS = fileURLToPath(new URL('server-process.mjs', import.meta.url))

const timed = async (work) => {
  const begin = performance.now()
  await work()
  return performance.now() - begin
}

export default async ({ results, rounds, quick }) => {
  const cleanUps = []
  const t = { after: (cleanUp) => cleanUps.unshift(cleanUp) }
  const connect = async (options) => {
    const server = start(t, process.execPath, [PROCESS, JSON.stringify({ ...options, key })])
    const [, url] = await server.logged(/ready at (\S+)/)
    const reduce = (sum = 0, n) => sum + (n ?? 0)
    const node = join(t, { url }, { token: sign({ room: 'r' }) }, { methods: {}, reduce })
    return () => node.perform('add', [1])
  }
  const subjects = [
    [BASELINE, await connect({ url: (await secured(t)).url })],
    ['createServer', await connect({ data: folderWith() })],
  ]
  for (const [, perform] of subjects) for (let i = 0; i < 2_000; i++) await perform()
  for (const round of rounds()) {
    // Short turns, so that a slow moment of the machine hits both.
    for (let turn = 0; turn < (quick ? 3 : 10); turn++) {
      for (const [who, perform] of inTurn(subjects, round + turn)) {
        for (let i = 0; i < 100; i++)
          results.add('1 in flight', who, 'ms', await timed(perform), BASELINE)
        const burst = () => Promise.all(Array.from({ length: 100 }, perform))
        results.add('100 at once', who, 'ms', await timed(burst), BASELINE)
      }
    }
  }
  for (const cleanUp of cleanUps) await cleanUp()
  await measureLoad({ results, rounds, quick })
}
