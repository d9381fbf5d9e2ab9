// Starts a server and its users in two processes, and reads what the server uses.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { commitsIn, relaysOf } from '../relay/app-server.mjs'
import { postgres } from '../relay/servers.mjs'
import { folderWith } from '../relay/support.mjs'

export const PEER = 'Hocuspocus'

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
 * and returns what the server has used for each.
 */
export const startTestbed = async (t, { folder, relay, app, storage = 'SQLite' }) => {
  const data = folderWith()
  const { options, commits } = folder ? await STORAGES[storage](t, data) : {}
  const settings = { folder, app, options: { ...options, data } }
  const server = await startProcess(t, settings, { CONFLUX_RELAY: relay })
  const users = await startProcess(t, { folder, app, port: server.first })
  const [pid] = relaysOf(data)
  const read = async () => ({
    ...(await server.ask('usage')),
    time: performance.now(),
    ...(folder && { relay: cpuOf(pid), commits: await commits() }),
  })
  const measure = async (work) => {
    const [before, count, after] = [await read(), await work(), await read()]
    const each = (name) => [name, (after[name] - before[name]) / count]
    return Object.fromEntries(Object.keys(after).map(each))
  }
  return { users: users.ask, measure }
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

/** The label, the unit, and the baseline if that is not zero. */
const FIGURES = {
  cpu: ['Node.js CPU', 'µs', PEER],
  relay: ['relay CPU', 'µs'],
  writes: ['socket writes', 'writes', PEER],
  commits: ['commits', 'commits'],
  requests: ['HTTP requests', 'requests'],
  sockets: ['sockets', 'sockets', PEER],
}

/** Adds these figures of `measure` to the results, as rows such as "a stream: commits per change". */
export const addFigures = (results, { what, per, who }, used, names) => {
  for (const name of names.filter((name) => name in used)) {
    const [label, unit, baseline] = FIGURES[name]
    results.add(`${what}: ${label} per ${per}`, who, unit, used[name], baseline)
  }
}
