// Runs the packaged relay as a child process on loopback, and restarts it if it exits.
import { spawn } from 'node:child_process'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { backoff } from '../common/backoff.js'
import { fail } from '../common/errors.js'
import { parseJson } from '../common/relay-http.js'
import { createDataFolder } from './data-folder.js'
import { ensureKeyFile, writeKeyFile } from './key-file.js'
import { RETRIES } from './run-hook.js'

/** @import { ChildProcess } from 'node:child_process' */
/** @import { Report } from './reporting.js' */
/**
 * @typedef {object} RelaySettings
 * @property {string} program
 * @property {string} data
 * @property {string} keyFile
 * @property {string[]} args
 * @property {Record<string, string | undefined>} env
 * @property {Report} report
 * @property {() => void} onWait Another relay still has the data folder.
 */

export const KEY_FILE = 'relay.key'
/** After a relay has run for so long, its next restart is quick again, in ms. */
const STABLE = 30_000
/** A relay shuts down within five seconds. One that takes this long is killed, in ms. */
const LONGEST_SHUTDOWN = 10_000
/** pm2 and systemd signal the relay too. It then waits so long for the server to close, in ms. */
const SIGNAL_DELAY = 20_000
/**
 * The server's stream to each open room counts as a connection. These limits hold 1,000 rooms with four
 * users each, besides the rooms that are open for hooks and effects or have just been left. One
 * address, such as an office, can use 1,000 rooms, but cannot fill the server.
 */
const LIMITS = ['--max-connections', '6000', '--max-rooms', '2000', '--max-per-address', '1500']
/** All its traffic passes through this process's one thread, so more threads would only wake each other. */
const DEFAULT_ENV = { TOKIO_WORKER_THREADS: '1', CONFLUX_QUIET: 'true' }
const WAYS_OUT =
  '. If your deployment starts the new server before it stops the old one, set `waitForData`. Servers that run side by side need `database`, `bus` and `key`'

/**
 * An error for a reason that the relay gave, at its exit or in a response. The relay does not know
 * the server's options, so this adds those that help.
 * @param {string} message
 */
export const relayError = (message) =>
  fail('RELAY', message.includes('another relay uses') ? message + WAYS_OUT : message)

/**
 * Returns the path of a file in the data folder with this key, for the relay. Without a key, the
 * file has the folder's own, which is created once.
 * @param {string} data
 * @param {string | Uint8Array} [key]
 */
export const storeKey = (data, key) => {
  const file = path.join(data, key === undefined ? KEY_FILE : `${KEY_FILE}.given`)
  try {
    createDataFolder(data)
    if (key === undefined) ensureKeyFile(file)
    else writeKeyFile(file, key)
  } catch (/** @type {any} */ cause) {
    const message = `cannot write to ${data} (${cause.message}): check its owner, or set \`data\``
    throw Object.assign(fail('RELAY', message), { cause })
  }
  return file
}

/**
 * A line of the relay's log as an object, or nothing for the text of a fatal error.
 * @param {string} line
 * @returns {{ level: string, message: string, timestamp: string } | undefined}
 */
const parseLog = (line) => (line.startsWith('{') ? parseJson(line) : undefined)

export class ChildRelay {
  #settings
  /** @type {ChildProcess | undefined} */ #child
  /**
   * Resolves with why the current process has exited.
   * @type {Promise<Error>}
   */
  exited = Promise.resolve(fail('RELAY', 'the relay has not been started'))
  #stop = new AbortController()
  /** Its WebSocket URL. The port is a free one, so it changes with each restart. */
  url = ''

  /** @param {RelaySettings} settings */
  constructor(settings) {
    this.#settings = settings
  }

  /** Resolves when the relay listens, and rejects if it exits first. */
  async start() {
    const { program, data, keyFile, args, env, report, onWait } = this.#settings
    // The last of two equal flags counts, so the app's cannot replace those after them.
    const flags = [
      ...['--port', '0', '--data', data, ...LIMITS, ...args],
      ...['--host', '127.0.0.1', '--judges', 'role'],
      ...['--auth-key', keyFile, '--log-format', 'json', '--exit-with-stdin'],
    ]
    // Detached, so that Ctrl-C reaches only this process, which may still need the relay.
    const child = spawn(program, flags, {
      env: { ...DEFAULT_ENV, ...env, CONFLUX_SIGNAL_DELAY: `${SIGNAL_DELAY}` },
      detached: true,
      windowsHide: true,
    })
    this.#child = child
    /** @type {string[]} */
    const reasons = []
    child.on('error', ({ message }) => reasons.push(message))
    child.stdin?.on('error', () => {})
    this.exited = new Promise((resolve) =>
      child.on('close', (code, signal) => {
        const why = reasons.join(' ').trim() || (signal ?? `code ${code}`)
        resolve(relayError(`the relay has exited: ${why}`))
      }),
    )
    const listening = new Promise((resolve) => {
      // Without free file descriptors, a child has no streams.
      if (!child.stdout) return
      createInterface(child.stdout).on('line', (line) => {
        const [url] = /ws:\/\/[^\s)]+/.exec(line) ?? []
        if (url) resolve(void (this.url = url))
        if (line.includes('waiting for the data folder')) onWait()
      })
      createInterface(child.stderr).on('line', (line) => {
        const { level, message, timestamp: _, ...fields } = parseLog(line) ?? {}
        const details = Object.keys(fields).length > 0 ? ` ${JSON.stringify(fields)}` : ''
        if (!level) reasons.push(line)
        else if (/WARN|ERROR/.test(level)) report(fail('RELAY', `the relay: ${message}${details}`))
      })
    })
    const error = await Promise.race([listening, this.exited])
    if (error) throw error
  }

  /** Restarts the relay whenever it exits, until `stop`. */
  async keepRunning() {
    const { signal } = this.#stop
    for (let failures = 0; ; failures++) {
      const since = performance.now()
      const error = await this.exited
      if (signal.aborted) return
      if (performance.now() - since > STABLE) failures = 0
      this.#settings.report(fail('RELAY', `${error.message}. Restarting it`))
      await sleep(backoff(RETRIES, failures), undefined, { signal }).catch(() => {})
      if (signal.aborted) return
      // The next round reports a failure.
      await this.start().catch(() => {})
    }
  }

  async stop() {
    this.#stop.abort()
    this.#child?.stdin?.end()
    const timer = setTimeout(() => this.#child?.kill('SIGKILL'), LONGEST_SHUTDOWN)
    await this.exited
    clearTimeout(timer)
  }
}
