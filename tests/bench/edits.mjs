// The CPU time of one edit of a document as the document grows.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { folderWith } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'The CPU time of a writer, a watcher and their server together, for one edit of a `createShared` document. Each is a Node.js process with ' +
  '`NODE_ENV=production`, and the server stores in SQLite. The relay is not counted. A record is 60 bytes of JSON. The writer makes an immutable ' +
  'update with `set`, which is counted, and waits for each acknowledgement. 1,000 edits come first, or as many as fit into 10 s, so that V8 has ' +
  'compiled the code. With `local`, each record has local properties, as in React Flow. Yjs has a minimal server without storage. With plain ' +
  'copies, there is no library, and each process spreads the map once. Memory is the heap and the buffers of each process after two edits. ' +
  'A method runs in the writer and on the server. Function calls are those of the library’s JavaScript, as V8’s precise coverage counts them.'

const PROCESS = fileURLToPath(new URL('edits-process.mjs', import.meta.url))
const [YJS, COPIES] = ['Yjs', 'Plain copies']
const WARM_UP = { turns: 10, ms: 10_000 }
const TURN = { most: 100, ms: 1500 }

/**
 * The edits of a group take turns on the same document. There are as many removals as appends. A
 * `variant` is other data, which is compared with `data`.
 */
const GROUPS = [
  { data: 'list', sizes: [100, 20_000], edits: ['one field'], peer: YJS },
  { data: 'map', sizes: [10_000], edits: ['one field'], peer: COPIES },
  { data: 'list', sizes: [100, 10_000], edits: ['append', 'remove', 'move within a list'] },
  { data: 'local', sizes: [100, 10_000], edits: ['one field with `local`'] },
  { data: 'columns', sizes: [100, 10_000], edits: ['move between lists'] },
  { data: 'list', sizes: [5000], edits: ['a method'], variant: 'dates' },
]

const startProcess = async (setup) => {
  const child = fork(PROCESS, [JSON.stringify(setup)], { execArgv: ['--expose-gc'] })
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
  const writer = await startProcess({ ...setup, role: 'writer', port: server.port })
  const watcher = await startProcess({ ...setup, role: 'watcher', port: server.port })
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

const BUILD_SUBJECTS = BUILDS.map(({ name, folder }) => ({ who: name, library: 'conflux', folder }))

const measureGroup = async ({ results, rounds, quick }, { data, sizes, edits, peer, variant }) => {
  const subjects = [...BUILD_SUBJECTS, ...(peer ? [{ who: peer, library: peer }] : [])]
  const hasMethod = edits.includes('a method')
  const rooms = []
  for (const subject of subjects)
    for (const size of sizes) {
      rooms.push(await openRoom({ ...subject, data, size, hasMethod }))
      if (variant) rooms.push(await openRoom({ ...subject, data: variant, size, hasMethod }))
    }
  // In short turns, because appends would otherwise make the small list large.
  for (const room of rooms) {
    const end = performance.now() + WARM_UP.ms * edits.length
    for (let turn = 0; turn < WARM_UP.turns && performance.now() < end; turn++)
      for (const edit of edits) await room.turn(edit, TURN)
  }
  for (const round of rounds(quick ? 3 : 9)) {
    for (const edit of edits) {
      const times = new Map()
      for (const room of inTurn(rooms, round)) times.set(room, await room.turn(edit, TURN))
      for (const [{ who, size, data }, ms] of times) {
        const count = size.toLocaleString('en')
        const suffix = data === variant ? ` with ${variant}` : ''
        const what = `${edit}, ${data === 'map' ? 'map' : 'list'} of ${count}${suffix}`
        results.add(what, who, 'ms', ms, peer)
        const small = rooms.find((room) => room.who === who && room.size < size)
        if (small) results.add(`${what} vs. 100`, who, '×', ms / times.get(small))
        const plain = data === variant && rooms.find((room) => room.who === who)
        if (plain) results.add(`${what} vs. without`, who, '×', ms / times.get(plain))
      }
    }
  }
  for (const room of rooms) await room.close()
}

const measureMemory = async ({ results }, subject) => {
  const room = await openRoom({ ...subject, data: 'list', size: 100_000 })
  await room.turn('one field', { most: 2, ms: 60_000 })
  for (const [role, process] of Object.entries(room.processes))
    results.add(`memory of the ${role}, list of 100,000`, room.who, 'MB', await process.ask('heap'))
  await room.close()
}

const countCalls = async ({ results }, subject) => {
  const room = await openRoom({ ...subject, data: 'list', size: 100, countsCalls: true })
  const { writer } = room.processes
  const edit = () => writer.ask('edit', 'one field', { most: 100, ms: 60_000 })
  await edit()
  await writer.ask('calls')
  const count = await edit()
  const calls = (await writer.ask('calls')) / count
  results.add('function calls of the writer, list of 100', subject.who, 'calls', calls, YJS)
  await room.close()
}

export default async (bench) => {
  const only = new RegExp(process.env.CONFLUX_ONLY ?? '')
  for (const group of GROUPS)
    if (only.test(`${group.edits}, ${group.data}`)) await measureGroup(bench, group)
  if (only.test('calls'))
    for (const subject of [...BUILD_SUBJECTS, { who: YJS, library: YJS }])
      await countCalls(bench, subject)
  if (only.test('memory')) for (const subject of BUILD_SUBJECTS) await measureMemory(bench, subject)
}
