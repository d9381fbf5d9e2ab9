// The CPU time of one edit of a document as the document grows.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { folderWith } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { SIZES, ofSize } from './summary.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'The CPU time of a writer, a watcher and their server together, for one edit of a `createShared` document. Each is a Node.js process with ' +
  '`NODE_ENV=production`, and the server stores in SQLite. The relay is not counted. A record is 60 bytes of JSON. The writer waits for each ' +
  'acknowledgement. Unless a row names another call, it makes an immutable update with `set`, which is counted, and both users read the new ' +
  'value. With `update`, nobody reads it, and a build without `update` spreads the object. `validate` accepts each edit, which is made with ' +
  '`update`. A method spreads the object, in the writer and on the server. With `local`, each record has local properties, as in React Flow. In ' +
  'Vue, both users have read every record, and the writer assigns a field. 1,000 edits come first, or as many as fit into 2 s, so that V8 has ' +
  'compiled the code. Memory is the heap and the buffers of each process after its edits.'

const PROCESS = fileURLToPath(new URL('edits-process.mjs', import.meta.url))
const WARM_UP = { turns: 10, ms: 2000 }
const TURN = { most: 100, ms: 250 }

/**
 * The edits of a group take turns on the same document. There are as many removals as appends. A
 * `variant` is another app, which is compared with `app`.
 */
const GROUPS = [
  {
    app: 'list',
    sizes: [100, 20_000],
    edits: ['one field', 'append', 'remove', 'move within a list'],
  },
  { app: 'local', sizes: [100, 10_000], edits: ['one field with `local`'] },
  { app: 'columns', sizes: [100, 10_000], edits: ['move between lists'] },
  { app: 'object', holder: 'object', sizes: SIZES, edits: ['`update`', 'a spread'] },
  { app: 'validate', holder: 'object', sizes: SIZES, edits: ['`update` with `validate`'] },
  { app: 'method', holder: 'object', sizes: SIZES, edits: ['a method'] },
  { app: 'map', holder: '`Map`', sizes: SIZES, edits: ['one field'] },
  { app: 'Vue', variant: 'Pinia', sizes: [10_000], edits: ['an assignment'] },
]

const startProcess = async (setup) => {
  const env = { ...process.env, CONFLUX_RELAY: setup.relay }
  const execArgv = ['--expose-gc', '--disable-warning=ExperimentalWarning']
  const child = fork(PROCESS, [JSON.stringify(setup)], { execArgv, env })
  const exited = once(child, 'exit')
  const failed = exited.then(() => Promise.reject(new Error(`the ${setup.role} has exited`)))
  failed.catch(() => {})
  const answer = async () => (await Promise.race([once(child, 'message'), failed]))[0]
  const { port } = await answer()
  return {
    port,
    ask: (name, ...args) => (child.send([name, args]), answer()),
    stop: () => (child.disconnect(), exited),
  }
}

const openRoom = async (setup) => {
  const server = await startProcess({ ...setup, role: 'server', storage: folderWith() })
  const [writer, watcher] = await Promise.all(
    ['writer', 'watcher'].map((role) => startProcess({ ...setup, role, port: server.port })),
  )
  const processes = { writer, watcher, server }
  const cpu = async () => {
    const times = await Promise.all(Object.values(processes).map((it) => it.ask('cpu')))
    return times.reduce((sum, ms) => sum + ms)
  }
  return {
    ...setup,
    processes,
    /** Returns the CPU time per edit, in ms. */
    async turn(edit, limits) {
      for (const user of [writer, watcher]) await user.ask('watch', edit)
      const before = await cpu()
      const count = await writer.ask('edit', edit, limits)
      await watcher.ask('catchUp')
      return ((await cpu()) - before) / count
    },
    async close() {
      for (const process of Object.values(processes)) await process.stop()
    },
  }
}

const measureGroup = async ({ results, rounds, quick }, group) => {
  const { holder = 'list', sizes, edits, variant } = group
  const rooms = []
  for (const build of BUILDS)
    for (const size of sizes)
      for (const app of variant ? [group.app, variant] : [group.app])
        rooms.push(await openRoom({ ...build, app, size }))
  // In short turns, because appends would otherwise make the small list large.
  for (const room of rooms) {
    // The first edit also indexes the data.
    await room.turn(edits[0], { ...TURN, most: 1 })
    const end = performance.now() + WARM_UP.ms
    for (let turn = 0; turn < WARM_UP.turns && performance.now() < end; turn++)
      for (const edit of edits) await room.turn(edit, TURN)
  }
  for (const round of rounds(quick ? 1 : 5)) {
    for (const edit of edits) {
      const times = new Map()
      for (const room of inTurn(rooms, round)) times.set(room, await room.turn(edit, TURN))
      for (const [room, ms] of times) {
        const what = ofSize(variant ? `${edit} in ${room.app}` : edit, holder, room.size)
        const first = rooms.find(({ name }) => name === room.name)
        results.add(what, room.name, 'ms', ms)
        if (room === first) continue
        const baseline = variant ? '`useShared`' : first.size
        results.add(`${what} vs. ${baseline}`, room.name, '×', ms / times.get(first))
      }
    }
  }
  for (const { name, app, size, processes } of rooms)
    if (app === 'object' && size === SIZES.at(-1))
      for (const [role, process] of Object.entries(processes))
        results.add(
          ofSize(`memory of the ${role}`, holder, size),
          name,
          'MB',
          await process.ask('heap'),
        )
  await Promise.all(rooms.map((room) => room.close()))
}

export default async (bench) => {
  const only = new RegExp(process.env.CONFLUX_ONLY ?? '')
  for (const group of GROUPS)
    if (only.test(`${group.edits}, ${group.app}`)) await measureGroup(bench, group)
}
