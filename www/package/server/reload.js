// Restarts `conflux dev` when a file changes. Each run is a new process, so that none of the old
// code's modules, timers or connections remain.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { globSync, watchFile } from 'node:fs'
import path from 'node:path'

/** The exit code with which a run asks for the next one. */
const RESTART = 75
/** After so many ms, a run that does not stop is killed: the app's code may be in a loop. */
const PATIENCE = 5_000
const CONFIGS = ['package.json', 'tsconfig.json', 'jsconfig.json']

export const isSupervised = process.env.CONFLUX_SUPERVISOR === String(process.ppid)

/** Runs this command again and again, until it exits for another reason than a change. */
export const supervise = async () => {
  const env = { ...process.env, CONFLUX_SUPERVISOR: String(process.pid) }
  const start = () => fork(process.argv[1], process.argv.slice(2), { env })
  let child = start()
  let isStopping = false
  for (const signal of ['SIGINT', 'SIGTERM']) {
    process.on(signal, () => {
      isStopping = true
      // On Windows, a signal would end it without saving the rooms.
      if (child.connected) child.disconnect()
      setTimeout(() => child.kill('SIGKILL'), PATIENCE)
    })
  }
  for (;;) {
    const [code] = await once(child, 'exit')
    if (isStopping || code !== RESTART) return process.exit(isStopping ? 0 : (code ?? 1))
    child = start()
  }
}

/** The files of one run. */
export class Watcher {
  /** @type {Set<string>} */
  #files = new Set()
  #exit

  /** @param {(code: number) => void} exit Closes the server, and ends this process. */
  constructor(exit) {
    this.#exit = exit
    process.on('disconnect', () => exit(0))
    if (!process.connected) exit(0)
  }

  /**
   * Polling also notices a file that is new, that an editor replaces, or that a container mounts.
   * @param {string} file
   * @param {'isFile' | 'isDirectory'} [kind] Others do not count: reading a pipe changes its time.
   */
  add(file, kind = 'isFile') {
    if (this.#files.has(file)) return
    this.#files.add(file)
    watchFile(file, { interval: 200 }, (now, before) => {
      if ((now[kind]() || before[kind]()) && now.mtimeMs !== before.mtimeMs) this.#exit(RESTART)
    })
  }

  /** After a failure, the fix may be in a file that is new, or that could not be parsed. */
  addFolders() {
    const used = [...this.#files].map((file) => path.dirname(file))
    const near = globSync('{*,*/*,*/*/*,*/*/*/*}/', { exclude: ['**/node_modules'] })
    for (const folder of [...used, ...near]) this.add(path.resolve(folder), 'isDirectory')
    for (const folder of used) for (const name of CONFIGS) this.add(path.join(folder, name))
  }
}
