// What a small change costs one server, beside Hocuspocus.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { relaysOf } from '../relay/app-server.mjs'
import { folderWith } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { inTurn } from './table.mjs'

const PEER = 'Hocuspocus'
const UNGUARDED = { ...BUILDS[0], name: 'Conflux, methodTimeout: 0', options: { methodTimeout: 0 } }
/** `pause` is the time between a writer's changes, in ms. */
const LOADS = [
  { name: '50 rooms, 400 changes per second', rooms: 50, writers: 50, pause: 125 },
  { name: '1,000 rooms, 50 at full speed', rooms: 1_000, writers: 50, pause: 0 },
  { name: '1,000 rooms, all at full speed', rooms: 1_000, writers: 1_000, pause: 0 },
]

const startProcess = async (options) => {
  const file = new URL('server-load-process.mjs', import.meta.url)
  const child = fork(file, [JSON.stringify(options)], {
    env: { ...process.env, NODE_ENV: 'production' },
  })
  const exited = once(child, 'exit')
  const next = () =>
    Promise.race([
      once(child, 'message').then(([message]) => message),
      exited.then(() => Promise.reject(new Error('a process has exited'))),
    ])
  return {
    first: await next(),
    ask: (message) => (child.send(message), next()),
    stop: () => (child.disconnect(), exited),
  }
}

/** In µs. */
const cpuOf = (pid) => {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')
  return (Number(fields[13]) + Number(fields[14])) * 10_000
}

const measure = async ({ folder, options }, load, seconds) => {
  const data = folderWith()
  const server = await startProcess({ folder, data, options })
  const users = await startProcess({ folder, port: server.first, ...load })
  const [relay] = relaysOf(data)
  const read = async () => ({
    ...(await server.ask('usage')),
    relay: relay && cpuOf(relay),
    time: performance.now(),
  })
  await users.ask(seconds)
  const before = await read()
  const changes = await users.ask(seconds)
  const after = await read()
  await users.stop()
  await server.stop()
  return (field) => (after[field] - before[field]) / changes
}

export const measureLoad = async ({ results, rounds, quick }) => {
  for (const load of LOADS) {
    for (const round of rounds(load.pause ? 3 : 2)) {
      for (const subject of inTurn(
        [{ name: PEER }, ...BUILDS, ...(load.pause ? [UNGUARDED] : [])],
        round,
      )) {
        const perChange = await measure(subject, load, quick ? 3 : 5)
        const add = (what, unit, value, baseline) =>
          results.add(`${load.name}: ${what}`, subject.name, unit, value, baseline)
        if (load.pause === 0) add('changes', 'per s', 1000 / perChange('time'), PEER)
        add('Node.js CPU per change', 'µs', perChange('cpu'), PEER)
        add('socket writes per change', 'writes', perChange('writes'), PEER)
        if (subject.folder) add('relay CPU per change', 'µs', perChange('relay'))
      }
    }
  }
}
