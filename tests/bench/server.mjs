// A perform through `createServer`, beside one through a separate relay.
import { fileURLToPath } from 'node:url'
import { secured, sign } from '../relay/backend.mjs'
import { folderWith, join, secret as key, start } from '../relay/support.mjs'
import { measureQuiet } from './server-quiet.mjs'
import { withCleanUp } from './server-testbed.mjs'
import { inTurn } from './table.mjs'

export const compares =
  "The first rows are the time until a user's perform is committed and applied, on loopback. With `createServer`, the user's socket " +
  "passes through the app's process. The baseline connects to a separate relay, whose rooms a `serveRooms` process judges. In the other " +
  'rows, each room has ten records, a user who changes a number, and one who watches. Conflux verifies a token and stores each edit. ' +
  'Hocuspocus has no authentication, and stores nothing. No app has a `validate`, and the document with a method makes its edits through ' +
  'it. In a stream, 20 rooms get 133 edits a second, and the servers take turns. Isolated edits are 1.5 s apart in each of 20 rooms, ' +
  'and all servers run at the same time. CPU time is that of Node.js and the relay. Commits are the transactions that write, including the ' +
  "relay's heartbeat on PostgreSQL. Writes are those of the Node.js server."

const BASELINE = 'separate relay'
const PROCESS = fileURLToPath(new URL('server-process.mjs', import.meta.url))

const timed = async (work) => {
  const begin = performance.now()
  await work()
  return performance.now() - begin
}

const measureLatency = async (t, { results, rounds, quick }) => {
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
}

export default async (contest) => {
  await withCleanUp((t) => measureLatency(t, contest))
  await measureQuiet(contest)
}
