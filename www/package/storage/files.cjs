// Storage for a node of a fixed cluster in Node.js: a folder, with which the node outlives its process.
//
//   N.log   the node's records; new ones are appended. The file with the highest N is the valid one
//   N.own   the claim of one process to N: the process that creates it may write N.log, and from then on no process
//           with a lower number may write
//   N.tmp   an N.log that is still being written
//   lock    a socket: see folderlock.cjs
//
// The lock makes a second process wait. The claim N.own is what makes two writers impossible: it is
// created exclusively, and a process reports nothing as written once there is a claim with a higher number. Node.js has no
// lock that would do alone.
'use strict'
const fs = require('node:fs/promises')
const { existsSync } = require('node:fs')
const path = require('node:path')
const { FolderLock } = require('./folderlock.cjs')

/** Codes of errors that may be temporary: the write is tried again after a pause. */
const TRANSIENT = ['ENOSPC', 'EDQUOT', 'EAGAIN', 'EINTR', 'EBUSY', 'EMFILE', 'ENFILE']
/** After so many attempts the node reports the error, and its pauses stop growing. */
const TRIES = 4

const pause = (attempt) => new Promise((resolve) => setTimeout(resolve, 10 * 4 ** attempt))
const fail = (code, message) => Object.assign(new Error(message), { code })

/** Some file systems, such as SMB, cannot sync a folder. */
const ignoreUnsupported = (error) => {
  if (!['EINVAL', 'ENOTSUP', 'ENOSYS'].includes(error.code)) throw error
}

class Files {
  #folder
  #strict
  #lock = new FolderLock()
  #report
  #closing = false
  #number = 0
  #file
  #length = 0

  /** `report(code, message)` is called if the node has to wait for the folder. */
  constructor({ storage, durability }, report) {
    this.#report = report
    this.#folder = path.resolve(storage.path)
    this.#strict = durability !== 'relaxed'
    /** Where the node is stored, for messages. */
    this.place = this.#folder
  }

  #name(number, kind) {
    return path.join(this.#folder, `${String(number).padStart(8, '0')}.${kind}`)
  }

  /** Repeats a step until its temporary error has passed, or the node closes. */
  async #retry(step) {
    for (let attempt = 1; ; attempt++) {
      try {
        return await step()
      } catch (error) {
        if (!TRANSIENT.includes(error.code) || (this.#closing && attempt >= TRIES)) throw error
        if (attempt === TRIES) this.#report('STORAGE_FAILED', `storage in ${this.#folder} cannot be written (${error.message}): Conflux waits and retries`)
        await pause(Math.min(attempt, TRIES))
      }
    }
  }

  #open(file, flags) {
    return this.#retry(() => fs.open(file, flags))
  }

  async #numbers() {
    const found = { own: [], log: [], tmp: [] }
    for (const file of await this.#retry(() => fs.readdir(this.#folder))) {
      const [, number, kind] = /^(\d{8,})\.(own|log|tmp)$/.exec(file) ?? []
      if (kind) found[kind].push(Number(number))
    }
    return found
  }

  /** Claims the next free number and returns it. */
  async #claim() {
    for (;;) {
      const { own, log } = await this.#numbers()
      const next = Math.max(0, this.#number, ...own, ...log) + 1
      try {
        await (await this.#open(this.#name(next, 'own'), 'wx')).close()
        return next
      } catch (error) {
        if (error.code !== 'EEXIST') throw error
      }
    }
  }

  /** Waits for the folder, locks it and returns the newest log's bytes, or `undefined` if there is none. */
  async read() {
    await this.#retry(() => fs.mkdir(this.#folder, { recursive: true }))
    const message = `another instance uses the folder ${this.#folder}, so this one waits until it is free: to run both, give each a folder of its own`
    if (!(await this.#lock.acquire(this.#folder, () => this.#report('STORAGE_LOCKED', message)))) return undefined
    this.#number = await this.#claim()
    const newest = Math.max(0, ...(await this.#numbers()).log)
    if (newest === 0) return undefined
    this.place = this.#name(newest, 'log')
    return fs.readFile(this.place)
  }

  async append(bytes) {
    await this.#write(bytes)
    this.#fence()
  }

  /**
   * Throws if the folder is not this node's any more. Called after each write, before the write is reported. The order
   * of the two checks matters: old claims are deleted in ascending order, so if the next claim was created and has
   * already been deleted again, this node's own claim is missing, too.
   */
  #fence() {
    if (existsSync(this.#name(this.#number + 1, 'own'))) {
      throw fail('STORAGE_TAKEN', `another process has taken over ${this.#folder}: this one can no longer write to it`)
    }
    if (!existsSync(this.#name(this.#number, 'own'))) {
      throw fail('STORAGE_LOST', `${this.#folder} was deleted while in use: restart the program`)
    }
  }

  async #write(bytes) {
    // When the disk is almost full, `write` may write only a part of the bytes without an error.
    for (let done = 0; done < bytes.length; ) {
      done += (await this.#retry(() => this.#file.write(bytes, done, bytes.length - done, this.#length + done))).bytesWritten
    }
    // A failed sync is not tried again: the system may have dropped the unwritten pages from its cache, and a second
    // sync would then succeed without having written them.
    if (this.#strict) await this.#file.datasync()
    this.#length += bytes.length
  }

  /** Begins a new file with this record. The older files are deleted once the new one is durable. */
  async replace(bytes) {
    if (this.#file) {
      const next = await this.#claim()
      if (next !== this.#number + 1) this.#fence()
      this.#number = next
    }
    const [tmp, log] = [this.#name(this.#number, 'tmp'), this.#name(this.#number, 'log')]
    const file = await this.#open(tmp, 'w')
    await this.#file?.close()
    ;[this.#file, this.#length] = [file, 0]
    await this.#write(bytes)
    await this.#retry(() => fs.rename(tmp, log))
    this.place = log
    if (this.#strict && process.platform !== 'win32') {
      const folder = await this.#open(this.#folder, 'r')
      await folder.sync().catch(ignoreUnsupported).finally(() => folder.close())
    }
    this.#fence()
    const found = await this.#numbers()
    for (const [kind, numbers] of Object.entries(found)) {
      const old = numbers.filter((number) => number < this.#number)
      for (const number of old.sort((a, b) => a - b)) {
        await fs.rm(this.#name(number, kind), { force: true })
      }
    }
    this.#fence()
  }

  /** Makes a `read` that is waiting for the folder return, and a write that keeps failing give up. */
  stopWaiting() {
    this.#closing = true
    this.#lock.cancel()
  }

  /** Releases the folder. */
  async close() {
    await this.#file?.close()
    await this.#lock.release()
  }
}

module.exports = { Files }
