// Locks a node's folder. Node.js has no file locks, so the lock is a listening socket, which the
// operating system closes when the process exits. The lock only makes a second process wait: the
// claims in files.cjs rule out two writers.
'use strict'
const { createHash } = require('node:crypto')
const fs = require('node:fs/promises')
const net = require('node:net')
const os = require('node:os')
const path = require('node:path')
const { clearTimeout, setTimeout } = require('../common/idle.cjs')

/**
 * How file systems without sockets (exFAT, SMB, folders shared with a virtual machine) refuse to
 * create one.
 */
const NO_SOCKETS = ['EPERM', 'EACCES', 'ENOTSUP', 'ENOSYS', 'EINVAL', 'EIO']
/** The longest socket path that works on all systems, in bytes. */
const MAX_PATH = 99
/** How often one attempt removes a stale socket before it counts the folder as in use. */
const MAX_REMOVALS = 3
/** The first and the longest pause between two attempts, in ms. */
const [FIRST_PAUSE, LONGEST_PAUSE] = [10, 500]

/**
 * @param {string} address
 * @returns {Promise<net.Server | undefined>} `undefined` if the address is taken
 */
const listen = (address) =>
  new Promise((resolve, reject) => {
    const server = net.createServer((socket) => socket.destroy())
    server.once('error', (error) =>
      /** @type {NodeJS.ErrnoException} */ (error).code === 'EADDRINUSE'
        ? resolve(undefined)
        : reject(error),
    )
    // Without `exclusive`, the workers of `node:cluster` would share the socket. It must not keep
    // the process running.
    server.listen({ path: address, exclusive: true }, () => resolve(server.unref()))
  })

/**
 * Whether the socket was left behind by a process that died.
 * @param {string} address
 * @returns {Promise<boolean>}
 */
const isStale = (address) =>
  new Promise((resolve) => {
    const socket = net.connect(address, () => {
      socket.destroy()
      resolve(false)
    })
    // EAGAIN: the owner is too busy to accept. ENOENT: it has just left, and the next file may be
    // its successor's.
    /** @param {NodeJS.ErrnoException} error */
    const onError = ({ code }) => resolve(code !== 'EAGAIN' && code !== 'ENOENT')
    socket.on('error', onError)
  })

/** @param {string} address */
const tryAddress = async (address) => {
  for (let removals = 0; ; removals++) {
    const server = await listen(address)
    if (server || removals === MAX_REMOVALS || !(await isStale(address))) return server
    await fs.rm(address, { force: true })
  }
}

/**
 * Prefers a socket inside the folder, where other containers that mount the folder see it too.
 * @param {string} folder
 */
const tryLock = async (folder) => {
  const real = await fs.realpath(folder)
  const name = `conflux-${createHash('sha256').update(real).digest('hex').slice(0, 32)}`
  if (process.platform === 'win32') return tryAddress(`\\\\.\\pipe\\${name}`)
  const inside = path.join(real, 'lock')
  try {
    if (Buffer.byteLength(inside) <= MAX_PATH) return await tryAddress(inside)
  } catch (/** @type {any} */ error) {
    if (!NO_SOCKETS.includes(error.code)) throw error
  }
  return tryAddress(path.join(os.tmpdir(), `${name}.lock`))
}

class FolderLock {
  /** @type {net.Server | undefined} */
  #server
  #isCancelled = false
  #wake = () => {}

  /**
   * Waits until the folder is free and locks it. Returns false if the wait was cancelled.
   * @param {string} folder
   * @param {() => void} onWait called once if the folder is in use
   */
  async acquire(folder, onWait) {
    for (let attempt = 0; ; attempt++) {
      this.#server = await tryLock(folder)
      if (this.#server) return true
      if (attempt === 0 && !this.#isCancelled) onWait()
      if (!this.#isCancelled) await this.#pause(Math.min(FIRST_PAUSE * 2 ** attempt, LONGEST_PAUSE))
      if (this.#isCancelled) return false
    }
  }

  /** @param {number} ms */
  #pause(ms) {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.#wake(), ms)
      this.#wake = () => resolve(clearTimeout(timer))
    })
  }

  /** Stops waiting. A lock that is already held stays held. */
  cancel() {
    this.#isCancelled = true
    this.#wake()
  }

  async release() {
    const server = this.#server
    if (server) await new Promise((resolve) => server.close(resolve))
  }
}

module.exports = { FolderLock }
