// A room's unsent files. The rule: a file stays in the browser, under its owner, until the relay
// has it or the app has been told that it was refused.
//
// Any of the owner's pages may upload it, because the relay stores each byte once. A stored upload
// needs only a token, so it goes on when its node closes. A copy from another room is stored the same
// way before its bytes are there, because its reference may already be in the state.
import { fail, withApplied } from '../common/errors.js'
import { memoryStore } from './file-stores.js'
import { outage } from './relay-files.js'
import { transfer } from './transfer.js'
import { onAbort, orAbort } from './waiting.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { FileInfo, FileStore, Listed } from '../storage/file-database.js' */
/** @import { CopyOptions, FileReference } from '../types/files.js' */
/** @import { FileCache } from './file-cache.js' */
/** @import { OtherRooms } from './other-rooms.js' */
/** @import { RelayFiles } from './relay-files.js' */
/** @import { Receipt } from './transfer.js' */
/**
 * @typedef {object} Upload
 * @property {string[]} key
 * @property {FileStore} store
 * @property {boolean} isStored It is in the browser's storage. Otherwise `add` waits for it.
 * @property {FileReference} file
 * @property {number} sent
 * @property {'added' | 'resumed' | 'ending'} phase It is `added` until its first request, in the page
 *   that has added it. Only that request may undo an earlier removal.
 * @property {number} [journal] The journal of the node that has added it, at that time.
 * @property {Promise<unknown>} [after] An earlier removal of the same file.
 * @property {CopyOptions} [source] The room of a copy whose bytes are not in the store yet.
 * @property {AbortController} abort
 * @property {Promise<void>} fetched Resolves when the bytes are in the store.
 * @property {Promise<void>} done
 */

/** Ends an upload whose file has left the store, or is not this user's any more. */
const withdrawn = () => fail('CLOSED', 'the upload was cancelled by a removal or a logout')

export class Uploads {
  #host
  #room
  #onChange
  /** @type {Map<string, Upload>} */
  #running = new Map()
  /** @type {Promise<unknown>} */
  #scanned = Promise.resolve()

  /**
   * @param {NodeHost} host
   * @param {object} room
   * @param {RelayFiles} room.relay
   * @param {FileCache} room.cache
   * @param {OtherRooms} room.others
   * @param {FileStore} room.store
   * @param {string} room.place
   * @param {AbortSignal} room.stopped The node has stopped.
   * @param {() => void} onChange
   */
  constructor(host, room, onChange) {
    this.#host = host
    this.#room = room
    this.#onChange = onChange
  }

  get place() {
    return this.#room.place
  }

  get size() {
    return this.#running.size
  }

  /** Whether a file is only in this page's memory. */
  get hasUnstored() {
    return [...this.#running.values()].some(({ isStored }) => !isStored)
  }

  list() {
    return [...this.#running.values()].map(({ file, sent }) => ({ ...file, sent }))
  }

  async idle() {
    await this.#scanned
    while (this.size > 0) await Promise.allSettled([...this.#running.values()].map((it) => it.done))
  }

  /**
   * After a logout, only a connected node finishes as the old user.
   * @param {FileInfo} about
   */
  #maySend({ stamp }) {
    const { journals, status, ending } = this.#host
    if (!journals) return true
    return (
      journals.owns(stamp) && (journals.user.isLoggedIn || (status.connected && !ending.isClosing))
    )
  }

  /** Starts the uploads that this user's other pages have stored. */
  scan() {
    const { store, place } = this.#room
    const start = async () => {
      for (const found of await store.list(['unsent', place]))
        if (this.#maySend(found.about)) this.#start(found, store, { phase: 'resumed' })
    }
    // If storage fails, the journals report it.
    this.#scanned = this.#host.journals ? start().catch(() => {}) : Promise.resolve()
  }

  /**
   * `content` is the bytes, or where to get them. Resolves when they are safe from a reload.
   * @type {(file: FileReference, content: Uint8Array | CopyOptions, after?: Promise<unknown>) => Promise<void>}
   */
  async add({ id, type, size: claimed }, content, after) {
    const [bytes, source] = 'from' in content ? [undefined, content] : [content, undefined]
    const [size, from] = [bytes?.length ?? claimed, source?.from]
    const { journals, channelOptions, status } = this.#host
    const { url, room } = /** @type {{ url: string, room: string }} */ (channelOptions)
    const stamp = journals?.user.stamp
    const key = ['unsent', this.#room.place, id, JSON.stringify(stamp ?? null)]
    const entry = { key, about: { type, size, stamp, url, room, epoch: status.term, from } }
    const own = /** @type {const} */ ({ phase: 'added', journal: journals?.ownId, after, source })
    // An upload of this file that is ending would delete the new record.
    const earlier = [...this.#running.values()].filter((it) => it.file.id === id)
    await Promise.allSettled(earlier.filter((it) => it.phase === 'ending').map((it) => it.done))
    const { store, stopped } = this.#room
    const write = () =>
      store.write({ ...entry, bytes }).then(
        () => true,
        () => false,
      )
    if (journals && (await write())) {
      // An earlier upload of the same file may just have been withdrawn.
      const restart = () => stopped.aborted || this.scan()
      const { done, fetched } = this.#start(entry, store, own)
      done.catch(restart)
      return source && orAbort(fetched, stopped)
    }
    const memory = memoryStore()
    await memory.write({ ...entry, bytes })
    return this.#start(entry, memory, own).done
  }

  /**
   * The bytes of a file that this user has not uploaded yet, to this room or to the one at `place`.
   * @param {string} id
   */
  async read(id, place = this.place) {
    for (const { file, key, store, isStored } of this.#running.values())
      if (file.id === id && !isStored && place === this.place) return store.read(key)
    const [found] = await this.#stored(id, place)
    return found && this.#room.store.read(found.key)
  }

  /** @param {string} id */
  async #stored(id, place = this.place) {
    const found = await this.#room.store.list(['unsent', place, id]).catch(() => [])
    return found.filter(({ about }) => this.#host.journals?.owns(about.stamp))
  }

  /**
   * Ends a file's upload, and deletes it.
   * @param {string} id
   */
  async cancel(id) {
    for (const { key } of await this.#stored(id)) await this.#room.store.write({ key })
    await this.#stop(({ file }) => file.id === id)
  }

  /** Leaves the stored uploads to a newer node of the room. */
  handOver() {
    return this.#stop(({ isStored }) => isStored)
  }

  /** @param {(upload: Upload) => boolean} accepts */
  #stop(accepts) {
    const uploads = [...this.#running.values()].filter(accepts)
    for (const { abort } of uploads) abort.abort(withdrawn())
    return Promise.allSettled(uploads.map(({ done }) => done))
  }

  /**
   * @param {Listed} entry
   * @param {FileStore} store
   * @param {Pick<Upload, 'phase' | 'journal' | 'after' | 'source'>} origin
   * @returns {Upload}
   */
  #start({ key, about: { type, size, from } }, store, origin) {
    const isStored = store === this.#room.store
    const name = String([isStored, key])
    const known = this.#running.get(name)
    if (known) return known
    const abort = new AbortController()
    const unlisten = onAbort(isStored ? [] : [this.#room.stopped], (why) => abort.abort(why))
    const file = { id: key[2], type, size }
    const upload = {
      source: from === undefined ? undefined : { from },
      ...origin,
      key,
      store,
      isStored,
      file,
      sent: 0,
      abort,
      fetched: Promise.resolve(),
      done: Promise.resolve(),
    }
    if (upload.source) upload.fetched = this.#fetch(upload, upload.source)
    upload.done = this.#run(upload).finally(() => {
      unlisten()
      this.#running.delete(name)
      this.#emitChange()
    })
    upload.done.catch(() => {})
    this.#running.set(name, upload)
    this.#emitChange()
    return upload
  }

  #emitChange() {
    this.#host.emitPending()
    this.#onChange()
  }

  /**
   * Downloads a copy's bytes into the store.
   * @type {(upload: Upload, source: CopyOptions) => Promise<void>}
   */
  async #fetch(upload, source) {
    const { key, store, file, abort } = upload
    const { others } = this.#room
    // Another tab may fetch the file, or the user may add it.
    const readUnsent = async () => {
      await this.#about(upload)
      return (await store.read(key)) ?? this.read(file.id, others.get(source).place)
    }
    const bytes = await others
      .download(file, source, { signal: abort.signal, readUnsent })
      .catch(async (error) => (await readUnsent()) ?? Promise.reject(error))
    const about = { ...(await this.#about(upload)), size: bytes.length, from: undefined }
    await store.write({ key, about, bytes })
    Object.assign(upload, { file: { ...file, size: bytes.length }, source: undefined })
  }

  /** @param {Upload} upload */
  async #run(upload) {
    const { signal } = upload.abort
    const refusal = await upload.fetched.then(
      () => this.#retry(upload),
      (error) => (error.code === 'CLOSED' || signal.aborted ? Promise.reject(error) : error),
    )
    // Then `copy` rejects with it.
    const isAwaited = upload.source && upload.phase === 'added' && !this.#room.stopped.aborted
    upload.phase = 'ending'
    const isGone = ['NOT_FOUND', 'ROOM_DELETED'].includes(refusal?.code ?? '')
    const isUnheard = this.#room.stopped.aborted && this.#host.listenerCount('rejected') === 0
    // The room's next node is refused too, and can tell the app.
    if (refusal && isUnheard && !isGone) throw refusal
    // First, because the page may die once the file is deleted.
    if (refusal && upload.isStored && !isAwaited) this.#reportRefusal(upload.file, refusal)
    // After a refusal the author still has the file, so that the app can offer to add it again.
    const bytes = !isGone && (await this.#readOwn(upload).catch(() => undefined))
    if (bytes && !signal.aborted) await this.#room.cache.keep(upload.file.id, bytes)
    await upload.store.write({ key: upload.key })
    if (refusal) throw refusal
  }

  /**
   * Resolves when the relay has the file, or with its refusal.
   * @param {Upload} upload
   * @returns {Promise<Error & { code: string } | undefined>}
   */
  async #retry(upload) {
    const [{ relay }, { signal }] = [this.#room, upload.abort]
    if (upload.after) await orAbort(upload.after, signal)
    for (let retry = relay.retrier('uploaded', signal); ;) {
      const before = upload.sent
      try {
        await relay.reachable(signal)
        const put = this.#put.bind(this, upload)
        await transfer({ size: upload.file.size, read: () => this.#readOwn(upload), put, signal })
        return undefined
      } catch (/** @type {any} */ error) {
        signal.throwIfAborted()
        if (error.code === 'CLOSED') throw error
        if (error.status && !(error.isRetryable && upload.isStored)) return error
        if (upload.sent > before) retry = relay.retrier('uploaded', signal)
        await retry(error)
      }
    }
  }

  /**
   * What the store has now, because another tab may have finished, destroyed or logged out.
   * @param {Upload} upload
   */
  async #about({ store, key, journal }) {
    const [found] = await store.list(key)
    if (!found) throw withdrawn()
    const { journals, status } = this.#host
    const about = { ...found.about, epoch: found.about.epoch || status.term }
    // It follows its journal, whose user is only presumed until the first token has arrived.
    const stamp = journals?.ownId === journal && journals?.user.stamp
    if (stamp && stamp.login === about.stamp?.login) about.stamp = stamp
    if (!this.#maySend(about)) throw withdrawn()
    if (JSON.stringify(about) !== JSON.stringify(found.about)) await store.write({ key, about })
    return about
  }

  /** @param {Upload} upload */
  async #readOwn(upload) {
    await this.#about(upload)
    const bytes = await upload.store.read(upload.key)
    if (bytes) return bytes
    // A page has written its record again just after another had deleted the file.
    await upload.store.write({ key: upload.key })
    throw withdrawn()
  }

  /** @type {(upload: Upload, offset: number, body: Uint8Array) => Promise<Receipt>} */
  async #put(upload, offset, body) {
    const about = await this.#about(upload)
    const isFirst = upload.phase === 'added'
    if (isFirst) upload.phase = 'resumed'
    upload.abort.signal.throwIfAborted()
    const answer = await this.#room.relay.request(upload.file.id, {
      method: 'PUT',
      headers: { 'upload-offset': String(offset), 'upload-length': String(about.size) },
      seen: { epoch: about.epoch, resume: !isFirst },
      body,
      // The first request would undo a removal, so `cancel` lets it finish.
      signal: isFirst && upload.isStored ? new AbortController().signal : upload.abort.signal,
    })
    /** @type {Receipt} */
    const receipt = JSON.parse(new TextDecoder().decode(answer))
    if (!Number.isInteger(receipt?.received))
      throw outage('something other than the relay has responded: does its proxy forward /api?')
    if (receipt.received > upload.sent) {
      upload.sent = receipt.received
      this.#onChange()
    }
    return receipt
  }

  /** @type {(file: FileReference, refusal: Error & { code: string }) => void} */
  #reportRefusal(file, { code, message }) {
    const host = this.#host
    const why = `a file was not uploaded: ${message}`
    const error = withApplied(fail(code, why))
    if (host.listenerCount('rejected') === 0) console.warn(`conflux: ${why} (${code})`)
    const version = host.options.version ?? 1
    host.emitRejected({ name: 'files.add', args: [file], version, error })
  }
}
