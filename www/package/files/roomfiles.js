// The files of a room on a relay: connects its uploads and downloads to the node's life cycle.
import { jobs } from '../common/finishing.js'
import { COPY_PREFIX } from '../storage/copy.js'
import { Downloads } from './downloads.js'
import { browserStore, memoryStore } from './filestores.js'
import { RelayFiles } from './relayfiles.js'
import { Uploads } from './uploads.js'
import { onAbort } from './waiting.js'

/** @import { Context } from '../api/context.js' */
/** @import { Backend } from './files.js' */

/** How often to look for files that a closed tab has left, in ms. */
const SCAN_INTERVAL = 20_000

/**
 * @param {Context} context
 * @param {{ maxCacheBytes: number, stopped: AbortSignal, onChange: () => void }} options
 * @returns {Backend}
 */
export const roomFiles = (context, { maxCacheBytes, stopped, onChange }) => {
  const { journals, node, options } = context
  const place = `${COPY_PREFIX}${options.channel.url}:${options.channel.room}`
  const relay = new RelayFiles(context)
  const store = journals ? browserStore : memoryStore()
  const downloads = new Downloads({ relay, store, place, user: journals?.user }, maxCacheBytes)
  const uploads = new Uploads(context, { relay, downloads, store, place, stopped }, onChange)

  const uploading = (jobs().uploading ??= new Set())

  const resume = () => {
    relay.wake()
    if (stopped.aborted) return
    for (const { attached } of uploading)
      if (attached?.uploads?.place === place) attached.uploads.handOver()
    uploads.scan()
  }
  let last = ''
  node.on('status', ({ connected, phase, hasState }) => {
    if (last !== (last = String([connected, phase, hasState]))) resume()
  })
  const timer = journals && setInterval(() => uploads.scan(), SCAN_INTERVAL)
  onAbort([stopped], () => {
    clearInterval(timer)
    const wake = () => relay.wake()
    uploading.add(context)
    globalThis.addEventListener?.('online', wake)
    uploads.idle().then(() => {
      uploading.delete(context)
      globalThis.removeEventListener?.('online', wake)
    })
  })
  resume()

  /**
   * The removals that are under way: when each is done in the browser, and on the relay.
   * @type {Map<string, { local: Promise<unknown>, done: Promise<unknown> }>}
   */
  const removals = new Map()
  return {
    uploads,
    async add(file, bytes) {
      const removal = removals.get(file.id)
      await removal?.local
      await uploads.add(file, bytes, removal?.done)
      // A `get` may be waiting for it.
      relay.wake()
    },
    get: (id, signal) => downloads.get(id, () => uploads.read(id), { signal, stopped }),
    remove(id) {
      const local = uploads.cancel(id).then(() => downloads.forget(id))
      const done = local.then(() => relay.remove(id, stopped))
      const removal = { local: local.catch(() => {}), done: done.catch(() => {}) }
      removals.set(id, removal)
      return done.finally(() => removals.get(id) === removal && removals.delete(id))
    },
  }
}
