// The files of a room on a relay: connects its uploads and downloads to the node's life cycle.
import { jobs } from '../common/finishing.js'
import { COPY_PREFIX } from '../storage/copy.js'
import { Downloads } from './downloads.js'
import { FileCache } from './file-cache.js'
import { browserStore, memoryStore } from './file-stores.js'
import { OtherRooms } from './other-rooms.js'
import { RelayFiles } from './relay-files.js'
import { Uploads } from './uploads.js'
import { onAbort } from './waiting.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { CopyOptions, FileReference } from '../types/files.js' */
/** @import { Backend } from './files.js' */
/** @import { Readable } from './other-rooms.js' */

/** How often to look for files that a closed tab has left, in ms. */
const SCAN_INTERVAL = 20_000

/**
 * @param {NodeHost} host
 * @param {{ maxCacheBytes: number, stopped: AbortSignal, onChange: () => void }} options
 * @returns {Backend}
 */
export const roomFiles = (host, { maxCacheBytes, stopped, onChange }) => {
  const { journals, node, options } = host
  const store = journals ? browserStore : memoryStore()
  /** @type {(room: string, relay: RelayFiles) => Readable} */
  const openRoom = (room, relay) => {
    const place = `${COPY_PREFIX}${options.channel.url}:${room}`
    const cache = new FileCache({ store, place, user: journals?.user }, maxCacheBytes)
    return { place, cache, downloads: new Downloads({ relay, cache, stopped }) }
  }
  const relay = new RelayFiles(host)
  const { place, cache, downloads } = openRoom(String(options.channel.room), relay)
  const others = new OtherRooms(({ from, token }) => openRoom(from, relay.forRoom(from, token)))
  const uploads = new Uploads(host, { relay, cache, others, store, place, stopped }, onChange)

  const uploading = (jobs().uploading ??= new Set())

  const resume = () => {
    relay.wake()
    if (stopped.aborted) return
    for (const earlier of uploading) if (earlier.place === place) earlier.handOver()
    uploads.scan()
  }
  let last = ''
  node.on('status', ({ connected, phase, hasState }) => {
    if (last !== (last = String([connected, phase, hasState]))) resume()
  })
  host.onAdmission(() => host.admission || relay.wake())
  const timer = journals && setInterval(() => uploads.scan(), SCAN_INTERVAL)
  onAbort([stopped], () => {
    clearInterval(timer)
    const wake = () => relay.wake()
    uploading.add(uploads)
    globalThis.addEventListener?.('online', wake)
    uploads.idle().then(() => {
      uploading.delete(uploads)
      globalThis.removeEventListener?.('online', wake)
    })
  })
  resume()

  /**
   * The removals that are under way: when each is done in the browser, and on the relay.
   * @type {Map<string, { local: Promise<unknown>, done: Promise<unknown> }>}
   */
  const removals = new Map()
  /** @type {(file: FileReference, content: Uint8Array | CopyOptions) => Promise<void>} */
  const add = async (file, content) => {
    const removal = removals.get(file.id)
    await removal?.local
    await uploads.add(file, content, removal?.done)
    // A `get` may be waiting for it.
    relay.wake()
  }
  return {
    uploads,
    add,
    get: (file, wait) => downloads.get(file, { ...wait, readUnsent: () => uploads.read(file.id) }),
    async copy(file, source) {
      // The relay is not asked about these. The user has seen them, and may delete their room next.
      const { place, cache } = others.get(source)
      const unsent = (await uploads.read(file.id)) ?? (await uploads.read(file.id, place))
      await add(file, unsent ?? (await cache.read(file.id)) ?? source)
    },
    cached: {
      read: (id) => cache.read(id),
      confirm: (id, signal) => downloads.confirm(id, signal),
    },
    remove(id) {
      // A refused removal must not cancel the upload.
      const cancelled = relay.checkMayRemove().then(() => uploads.cancel(id))
      const local = cancelled.then(() => cache.forget(id))
      const done = local.then(() => relay.remove(id, stopped))
      const removal = { local: local.catch(() => {}), done: done.catch(() => {}) }
      removals.set(id, removal)
      return done.finally(() => removals.get(id) === removal && removals.delete(id))
    },
  }
}
