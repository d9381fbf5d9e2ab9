// `createServer` for the documents of heavy-changes.mjs, in a process of its own, so that it has its own
// heap and its turns can be timed.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { authorize, createServer, siteOf } from './app-server.mjs'
import { seed, shared } from './heavy-changes.mjs'
import { folderWith } from './support.mjs'

/**
 * Runs one until the test ends. `heap` is in MB. `errors` has what `onError` got, and `ask` calls one
 * of the commands below.
 */
export const serveInProcess = async (t, { heap, ...options } = {}) => {
  const data = (options.data ??= path.join(folderWith(), 'data'))
  const child = fork(import.meta.filename, [JSON.stringify(options)], {
    execArgv: heap ? [`--max-old-space-size=${heap}`] : [],
  })
  const exited = once(child, 'exit')
  t.after(() => child.kill('SIGKILL'))
  const [errors, waiting] = [[], []]
  child.on('message', ({ id, error, ...answer }) =>
    error ? errors.push(error) : waiting[id](answer),
  )
  const answer = async () => {
    const { value, failure } = await Promise.race([
      new Promise((resolve) => waiting.push(resolve)),
      exited.then((why) => ({ failure: { message: `the server has exited: ${why}` } })),
    ])
    if (failure) throw Object.assign(new Error(), failure)
    return value
  }
  const ask = (...command) => {
    child.send([waiting.length, ...command])
    return answer()
  }
  const stop = (signal) => child.kill(signal) && exited
  return { site: await answer(), data, errors, ask, stop }
}

const serve = async (options) => {
  const plain = ({ code, message }) => ({ code, message })
  const server = await createServer({
    shared,
    seed,
    authorize,
    waitForData: 60_000,
    onError: (error, room) => process.send({ error: { ...plain(error), room } }),
    ...options,
  })
  const cpuTime = () => Object.values(process.cpuUsage()).reduce((a, b) => a + b) / 1000
  let [last, longest, timer] = [0, 0]
  const tick = () => {
    const [cpu, time] = [cpuTime(), performance.now()]
    // The process's CPU time includes the garbage collector's threads.
    longest = Math.max(longest, Math.min(cpu - last.cpu, time - last.time) || 0)
    last = { cpu, time }
  }
  const commands = {
    /** Resolves with the length of the room's JSON. */
    read: async (room, options) => JSON.stringify((await server.read(room, options)).state).length,
    perform: async (room, ...call) =>
      void (await server.perform(room, ...call, { timeout: 60_000 })),
    /** In ms of CPU time, since the last call. */
    longestTurn() {
      timer ??= setInterval(tick, 1)
      tick()
      const result = longest
      longest = 0
      return result
    },
  }
  process.once('SIGTERM', () => server.close().then(() => process.exit()))
  process.on('disconnect', () => process.exit())
  process.on('message', async ([id, name, ...args]) => {
    try {
      process.send({ id, value: await commands[name](...args) })
    } catch (error) {
      process.send({ id, failure: plain(error) })
    }
  })
  process.send({ id: 0, value: siteOf(await server.listen(0)) })
}

if (import.meta.filename === process.argv[1]) await serve(JSON.parse(process.argv[2]))
