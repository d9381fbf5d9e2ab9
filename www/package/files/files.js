// The entry `conflux-wasm/files`: images and other files beside a node's state.
import { call, fail } from '../common/errors.js'
import { hostOf } from '../common/host-of.js'
import { badArgument } from '../common/options.js'
import { isShared } from '../common/source.js'
import { checkReference, idOf, toBlob } from './content.js'
import { documentFiles } from './document-files.js'
import { showImage } from './images.js'
import { memoryFiles, tabFiles } from './local-files.js'
import { roomFiles } from './room-files.js'
import { onAbort, orAbort } from './waiting.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import * as api from '../types/files.js' */
/** @import { Downloads, Wait } from './downloads.js' */
/** @import { FileCache } from './file-cache.js' */
/** @import { Uploads } from './uploads.js' */
/**
 * Where a kind of cluster keeps its files.
 * @typedef {object} Backend
 * @property {(file: api.FileReference, bytes: Uint8Array) => Promise<void>} add
 * @property {(file: api.FileReference, wait: Wait) => Promise<Uint8Array>} get
 * @property {(file: api.FileReference, source: api.CopyOptions) => Promise<void>} copy
 * @property {(id: string) => Promise<void>} remove
 * @property {Pick<FileCache, 'read'> & Pick<Downloads, 'confirm'>} [cached]
 * @property {Uploads} [uploads]
 */

/** The default of the relay's `--max-file`. */
const MAX_FILE_BYTES = 25 << 20
const MAX_CACHE_BYTES = 200 << 20

/**
 * Aborts when the node has stopped, with the error that calls then reject with.
 * @param {NodeHost} host
 */
const watchStop = (host) => {
  const stop = new AbortController()
  const check = () => {
    const isRefused = host.status.phase === 'refused'
    if (isRefused && host.ending.wasDeleted)
      stop.abort(fail('ROOM_DELETED', 'the room was deleted'))
    else if (isRefused || host.ending.isClosing)
      stop.abort(fail('CLOSED', 'this instance has closed or stopped'))
  }
  host.node.on('status', check)
  check()
  return stop.signal
}

/**
 * @param {NodeHost} host
 * @param {Parameters<typeof roomFiles>[1]} options
 * @returns {Backend}
 */
const backendFor = (host, options) => {
  const { kind, channel, cluster = '' } = host.options
  if (kind === 'elastic') return tabFiles(cluster)
  if (kind === 'room')
    return channel.name === 'websocket' ? roomFiles(host, options) : memoryFiles(host)
  const why = 'a fixed cluster cannot store files: use a room, or tabs without `clusterSize`'
  throw fail('UNSUPPORTED', why)
}

/** @implements {api.Files} */
class Files {
  #host
  #maxFileBytes
  #stopped
  #backend
  /** @type {readonly api.Upload[]} */
  #uploads = []
  /** @type {Set<{ callback: () => void }>} */
  #subscribers = new Set()
  /** Vue must not wrap it. */
  __v_skip = true

  /**
   * @param {NodeHost} host
   * @param {Required<api.FilesOptions>} options
   */
  constructor(host, { maxFileBytes, maxCacheBytes }) {
    this.#host = host
    this.#maxFileBytes = maxFileBytes
    const stopped = (this.#stopped = watchStop(host))
    this.#backend = backendFor(host, { maxCacheBytes, stopped, onChange: () => this.#notify() })
    host.uploads = this.#backend.uploads
  }

  #notify() {
    this.#uploads = this.#backend.uploads?.list() ?? []
    for (const subscriber of [...this.#subscribers])
      if (this.#subscribers.has(subscriber)) call(subscriber.callback)
  }

  #checkMayWrite() {
    this.#stopped.throwIfAborted()
    if (this.#host.status.access === 'read') throw fail('FORBIDDEN', "the token's role is `read`")
  }

  /** @param {number} size */
  #checkSize(size) {
    if (size <= this.#maxFileBytes) return
    const why = `the file is ${size} bytes, and the limit is ${this.#maxFileBytes}`
    throw fail('TOO_LARGE', `${why}: see \`maxFileBytes\``)
  }

  /** @param {Blob} blob */
  async add(blob) {
    if (typeof blob?.arrayBuffer !== 'function' || typeof blob.size !== 'number')
      throw badArgument('add', 'a Blob or a File', blob)
    this.#checkMayWrite()
    this.#checkSize(blob.size)
    const buffer = await blob.arrayBuffer().catch((cause) => {
      const error = fail('INVALID_ARGUMENT', `the file cannot be read: ${cause?.message}`)
      throw Object.assign(error, { cause })
    })
    const bytes = new Uint8Array(buffer)
    const type = blob.type || 'application/octet-stream'
    const file = { id: await idOf(bytes), type, size: bytes.length }
    this.#stopped.throwIfAborted()
    await this.#backend.add(file, bytes)
    return file
  }

  /**
   * Runs a task until `signal` aborts or the node stops.
   * @type {<T>(signal: AbortSignal | undefined, task: (signal: AbortSignal) => Promise<T>) => Promise<T>}
   */
  async #run(signal, task) {
    const either = new AbortController()
    const unlisten = onAbort([signal, this.#stopped], (reason) => either.abort(reason))
    try {
      either.signal.throwIfAborted()
      return await orAbort(task(either.signal), either.signal)
    } finally {
      unlisten()
    }
  }

  /**
   * @param {api.FileReference} file
   * @param {{ signal?: AbortSignal }} [options]
   */
  async get(file, { signal } = {}) {
    checkReference('get', file)
    return toBlob(file, await this.#run(signal, (signal) => this.#backend.get(file, { signal })))
  }

  /**
   * @param {api.FileReference} file
   * @param {api.CopyOptions} source
   */
  async copy(file, source) {
    checkReference('copy', file)
    if (typeof source?.from !== 'string' || source.from === '')
      throw badArgument('copy', "`from` to be a room's name", source?.from)
    this.#checkMayWrite()
    const { id, type, size } = file
    if (typeof type !== 'string' || !(Number.isInteger(size) && size >= 0))
      throw badArgument('copy', 'a file reference returned by `add`', file)
    this.#checkSize(size)
    await this.#backend.copy({ id, type, size }, source)
    return { id, type, size }
  }

  /** @param {api.FileReference} file */
  async remove(file) {
    checkReference('remove', file)
    this.#checkMayWrite()
    await this.#backend.remove(file.id)
  }

  /**
   * @param {HTMLImageElement} image
   * @param {api.FileReference} file
   */
  show(image, file) {
    if (!image?.dataset) throw badArgument('show', 'an <img> element', image)
    const backend = this.#backend
    return showImage(image, file, {
      readCached: async () => {
        checkReference('show', file)
        return this.#stopped.aborted ? undefined : backend.cached?.read(file.id)
      },
      confirm: async (signal) => Boolean(await backend.cached?.confirm(file.id, signal)),
      get: (wait) => this.#run(wait.signal, (signal) => backend.get(file, { ...wait, signal })),
    })
  }

  uploads = () => this.#uploads

  subscribe = (/** @type {() => void} */ callback) => {
    if (typeof callback !== 'function') throw badArgument('subscribe', 'a function', callback)
    const subscriber = { callback }
    this.#subscribers.add(subscriber)
    return () => void this.#subscribers.delete(subscriber)
  }
}

/** @type {typeof api.openFiles} */
export const openFiles = (source, options) => {
  // A server has many rooms, and no disk for their caches.
  const cacheByDefault = globalThis.document ? MAX_CACHE_BYTES : 0
  const { maxFileBytes = MAX_FILE_BYTES, maxCacheBytes = cacheByDefault } = options ?? {}
  for (const [name, bytes] of Object.entries({ maxFileBytes, maxCacheBytes }))
    if (typeof bytes !== 'number' || !(bytes >= 0))
      throw badArgument('openFiles', `\`${name}\` to be a number of bytes`, bytes)
  if (isShared(source)) return documentFiles(source, (node) => openFiles(node, options))
  const host = hostOf(source)
  if (!host) throw badArgument('openFiles', 'the result of createShared() or conflux()', source)
  return (host.files ??= new Files(host, { maxFileBytes, maxCacheBytes }))
}
