// A relay process with a wall clock of its own.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { renameSync, rmSync, writeFileSync } from 'node:fs'
import { eventually, request } from './support.mjs'

// The `faketime` command would not pass signals on to the relay, so it only says where its library
// is.
const LD_PRELOAD = execFileSync('faketime', ['-m', '-f', '+0', 'printenv', 'LD_PRELOAD'], {
  encoding: 'utf8',
}).trim()

/** Whether this build of the relay has a flag. */
export const hasFlag = (program, flag) =>
  execFileSync(program, ['--help'], { encoding: 'utf8' }).includes(flag)

export class Relay {
  /** The standard error output of all its starts. */
  log = ''
  /** Its port while it runs. */
  port
  #args
  #clockFile
  #process
  #exited

  constructor(program, args, clockFile) {
    this.program = program
    this.#args = args
    this.#clockFile = clockFile
    this.setClock(0)
  }

  /** Sets its wall clock this many days ahead, or behind. */
  setClock(days) {
    writeFileSync(`${this.#clockFile}.new`, `${days < 0 ? '' : '+'}${days}d\n`)
    renameSync(`${this.#clockFile}.new`, this.#clockFile)
  }

  async start() {
    const forget = hasFlag(this.program, '--forget-after') ? ['--forget-after', '90'] : []
    const clock = {
      LD_PRELOAD,
      FAKETIME_TIMESTAMP_FILE: this.#clockFile,
      FAKETIME_NO_CACHE: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
    }
    const child = spawn(
      this.program,
      ['--host', '127.0.0.1', '--port', '0', ...forget, ...this.#args],
      { env: { ...process.env, ...clock } },
    )
    this.#process = child
    this.#exited = once(child, 'close')
    child.stderr.on('data', (text) => (this.log += text))
    child.stdout.once('data', (text) => (this.port = Number(/127\.0\.0\.1:(\d+)/.exec(text)[1])))
    child.once('exit', (code, signal) => {
      this.port = undefined
      // libfaketime leaves these behind when its process is killed.
      for (const name of ['faketime_shm', 'sem.faketime_sem'])
        rmSync(`/dev/shm/${name}_${child.pid}`, { force: true })
      assert.ok(child.killed, `a relay exited by itself (${signal ?? code})`)
    })
    await eventually('the relay to listen', () => this.port)
  }

  async stop(signal = 'SIGKILL') {
    this.#process?.kill(signal)
    await this.#exited
  }

  async restart(signal) {
    await this.stop(signal)
    await this.start()
  }

  get(path) {
    return request(this.port, path)
  }
}
