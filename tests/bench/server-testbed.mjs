// Starts a server and its users in two processes, and reads what the server uses.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { commitsIn, relaysOf } from '../relay/app-server.mjs'
import { postgres } from '../relay/servers.mjs'
import { folderWith } from '../relay/support.mjs'

export const PEER = 'Hocuspocus'

/** By then a server has saved its rooms, and has left the empty ones. */
export const untilIdle = () => sleep(12_000)

const startProcess = async (t, options, env) => {
  const file = new URL('server-load-process.mjs', import.meta.url)
  const child = fork(file, [JSON.stringify(options)], {
    env: { ...process.env, ...env, NODE_ENV: 'production' },
  })
  const exited = once(child, 'exit')
  t.after(() => (child.connected && child.disconnect(), exited))
  const waiting = []
  const nextAnswer = () =>
    Promise.race([
      new Promise((resolve) => waiting.push(resolve)),
      exited.then(() => Promise.reject(new Error('a process has exited'))),
    ])
  child.on('message', ([id, answer]) => waiting[id](answer))
  return {
    pid: child.pid,
    first: await nextAnswer(),
    ask: (...command) => (child.send([waiting.length, ...command]), nextAnswer()),
  }
}

/** In µs. */
const cpuOf = (pid) => {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')
  return (Number(fields[13]) + Number(fields[14])) * 10_000
}

/** Each returns options for `createServer`, and counts the transactions that have written. */
const STORAGES = {
  SQLite: (_, data) => ({ commits: () => commitsIn(data) }),
  // Transaction ids are shared by all databases of a PostgreSQL server, so each subject has its own.
  async PostgreSQL(t) {
    const { url, sql } = await (await postgres(t)).database()
    const commits = async () => Number(await sql('SELECT pg_snapshot_xmax(pg_current_snapshot())'))
    return { options: { database: url }, commits }
  },
}

/**
 * `users` runs a command of server-load-process.mjs. `measure` runs a function that returns a count,
 * and returns what the server has used for each. `saturate` gives each open room so many edits.
 */
export const startTestbed = async (t, { folder, relay, app, storage = 'SQLite', options: own }) => {
  const data = folderWith()
  const { options, commits } = folder ? await STORAGES[storage](t, data) : {}
  const settings = { folder, app, options: { ...options, ...own, data } }
  const server = await startProcess(t, settings, { CONFLUX_RELAY: relay })
  const users = await startProcess(t, { folder, app, port: server.first })
  const [pid] = relaysOf(data)
  const read = async () => {
    const usage = await server.ask('usage')
    if (!folder) return usage
    const relay = cpuOf(pid)
    return { ...usage, cpu: usage.cpu + relay, relay, commits: await commits() }
  }
  const measure = async (work) => {
    const [before, count, after] = [await read(), await work(), await read()]
    const each = (name) => [name, (after[name] - before[name]) / count]
    return Object.fromEntries(Object.keys(after).map(each))
  }
  const pids = folder ? [server.pid, pid] : [server.pid]
  const saturate = (count) => users.ask('saturate', pids, count)
  return { users: users.ask, measure, saturate, pids }
}

/** Runs a function with a stand-in for a test, whose `after` hooks run at the end. */
export const withCleanUp = async (work) => {
  const cleanUps = []
  try {
    return await work({ after: (cleanUp) => cleanUps.unshift(cleanUp) })
  } finally {
    for (const cleanUp of cleanUps) await cleanUp()
  }
}

/** The label, the unit, and whether the figure is compared with the reference. */
const FIGURES = {
  cpu: ['CPU', 'µs', true],
  relay: ["the relay's part of the CPU", 'µs'],
  writes: ['socket writes', 'writes', true],
  commits: ['commits', 'commits'],
  sockets: ['sockets', 'sockets', true],
}

/** Adds these figures of `measure` to the results, as rows such as "a stream: commits per edit". */
export const addFigures = (results, { what, per, who, reference }, used, names) => {
  for (const name of names.filter((name) => name in used)) {
    const [label, unit, isCompared] = FIGURES[name]
    results.add(`${what}: ${label} per ${per}`, who, unit, used[name], isCompared && reference)
  }
}
