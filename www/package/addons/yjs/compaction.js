// Replaces a document's stored updates by one, which drops deleted content.
//
// The judge does that along with an edit whenever the log has grown by a third. A method returns one
// action, so a document that is larger than an action takes many: the page that has edited it keeps
// asking (`NO_CHANGE`), and each answer is the next part. That page also asks after a large
// deletion, whose size the judge cannot see without loading the document.
import * as Y from 'yjs'
import { contextOf, hostOf } from '../../common/host-of.js'
import { maxActionBytes } from '../../common/limits.js'
import { MAX_PART, NO_CHANGE, fromDoc, keepsDeleted, load, sizeOf } from './stored.js'

/** @import { Judge } from '../../api/context.js' */
/** @import { YjsChange } from '../../types/yjs.js' */
/** @import { Log } from './stored.js' */

/**
 * The log is compacted when the later updates are this large in proportion to the document, so the
 * cost per update is constant.
 */
const GROWTH = 0.35
/** And at least this large, in characters. */
const MIN_TAIL = 2000
/** Deleted content is dropped when it takes this share of the log, and so many characters. */
const [DELETED_SHARE, MIN_DELETED] = [0.25, 16_000]
/** A requested compaction must save this share of the log. */
const MIN_GAIN = 0.15
/**
 * So many small updates stay as they are. A page that has seen one of them need not apply the
 * compacted ones again.
 */
const RECENT = 10
/** An unfinished upload is dropped after this time, in ms. Its session has been closed by then. */
const MAX_UPLOAD_TIME = 8 * 86_400_000
/** What an action needs besides its updates, in bytes. */
const OVERHEAD = 2000
/** The same with `createShared`, whose action repeats the recent updates, each with its path. */
const SHARED_OVERHEAD = 6000
/** That action also names each update that it removes, in about this many bytes at most. */
const REMOVAL_SIZE = 20
/** The id of a compaction's upload is this and the number of updates that it replaces. */
const PREFIX = 'compact-'

/**
 * The compaction that each judge is sending in parts, so that it is computed only once.
 * @type {WeakMap<object, { updates: string[], text: string }>}
 */
const sending = new WeakMap()

/** @type {(updates: string[], keeps: boolean) => string} */
const merge = (updates, keeps) => fromDoc(load(updates, new Y.Doc({ gc: !keeps })))

/**
 * Whether this is a method of `createShared`. Its action is the difference between two states, so
 * the one for an upload's last part contains all parts.
 * @param {Judge} node
 */
const isInShared = (node) => Boolean(hostOf(node)?.machine.hooks.isDocument)

/** @type {(node: Judge, log: Log, change: YjsChange) => number} */
const overheadOf = (node, { updates, uploads }, { part }) => {
  if (!isInShared(node)) return OVERHEAD
  const earlierParts = uploads[part?.id ?? '']?.parts ?? []
  return SHARED_OVERHEAD + REMOVAL_SIZE * updates.length + sizeOf(earlierParts)
}

/**
 * The id of a compaction that is under way.
 * @param {Log} log
 */
export const unfinished = ({ uploads }) => Object.keys(uploads).find((id) => id.startsWith(PREFIX))

/** @type {(node: Judge, log: Log) => string[]} */
const expiredOf = (node, { uploads }) =>
  Object.keys(uploads).filter((id) => node.now - uploads[id].time > MAX_UPLOAD_TIME)

/**
 * Newcomers download the last snapshot, which has the deleted content. The next one would take long,
 * because a large state is rarely checked.
 * @type {(node: Judge, replaced: string[], text: string) => void}
 */
const snapshotIfShrunk = (node, replaced, text) => {
  if (sizeOf(replaced) > 2 * text.length + MAX_PART)
    queueMicrotask(() => contextOf(node)?.core.wantSnapshot())
}

/**
 * The change that only removes an upload.
 * @type {(log: Log, id: string) => YjsChange}
 */
export const dropUpload = (log, id) => ({
  update: NO_CHANGE,
  compact: { count: 0, size: log.size ?? sizeOf(log.updates), expired: [id] },
})

/**
 * Adds a compaction to an edit's change, if the log has grown enough. Of a document that does not
 * fit into the action, it notes the size.
 * @type {(node: Judge, log: Log, change: YjsChange) => YjsChange}
 */
export const compactIfDue = (node, log, change) => {
  const { updates, tail, size = updates[0]?.length ?? 0 } = log
  if (tail <= Math.max(MIN_TAIL, GROWTH * size)) return change
  const isSmall = sizeOf(updates.slice(-RECENT)) < MIN_TAIL / 2
  const count = isSmall ? Math.max(1, updates.length - RECENT) : updates.length
  const keeps = keepsDeleted(log) || keepsDeleted({ ...log, clocks: change.clocks })
  const [update, expired] = [merge(updates.slice(0, count), keeps), expiredOf(node, log)]
  const room = maxActionBytes(node) - JSON.stringify(change).length - overheadOf(node, log, change)
  const compact =
    update.length < room
      ? { count, update, expired: expired.concat(unfinished(log) ?? []) }
      : { count: 0, size: update.length + sizeOf(updates.slice(count)), expired }
  return { ...change, compact }
}

/**
 * The next part of a compaction. The last one appends it, and removes the updates that it replaces.
 * @type {(node: Judge, log: Log, id: string) => YjsChange}
 */
const nextPart = (node, log, id) => {
  const count = Number(id.slice(PREFIX.length))
  const [updates, parts] = [log.updates.slice(0, count), log.uploads[id]?.parts ?? []]
  const known = sending.get(node)
  const isKnown =
    known?.updates.length === count && updates.every((it, i) => it === known.updates[i])
  const text = isKnown ? known.text : merge(updates, keepsDeleted(log))
  let at = 0
  for (const part of parts) {
    // Another judge has begun it, with another version of Yjs.
    if (!text.startsWith(part, at)) return dropUpload(log, id)
    at += part.length
  }
  const end = at + Math.min(MAX_PART, Math.floor(maxActionBytes(node) / 2))
  const part = { id, data: text.slice(at, end), isLast: end >= text.length, time: node.now }
  if (!part.isLast) {
    sending.set(node, { updates, text })
    return { part }
  }
  sending.delete(node)
  snapshotIfShrunk(node, updates, text)
  return { part, compact: { count, update: NO_CHANGE, expired: expiredOf(node, log) } }
}

/** @type {(node: Judge, log: Log) => YjsChange} */
export const compactOnRequest = (node, log) => {
  const id = unfinished(log)
  if (id) return nextPart(node, log, id)
  const { updates } = log
  const [text, expired] = [merge(updates, keepsDeleted(log)), expiredOf(node, log)]
  if (text.length > (1 - MIN_GAIN) * sizeOf(updates))
    return { update: NO_CHANGE, compact: { count: 0, size: text.length, expired } }
  if (text.length < maxActionBytes(node) - overheadOf(node, log, {})) {
    snapshotIfShrunk(node, updates, text)
    return { update: NO_CHANGE, compact: { count: updates.length, update: text, expired } }
  }
  // The last part would be rejected, and the others would stay in the state.
  if (isInShared(node))
    return { update: NO_CHANGE, compact: { count: 0, size: sizeOf(updates), expired } }
  sending.set(node, { updates, text })
  return nextPart(node, log, PREFIX + updates.length)
}

/**
 * About how many characters of a log the content takes that a transaction has deleted. Call it
 * before Yjs collects that content.
 * @param {Y.Transaction} transaction
 */
export const deletedBy = (transaction) => {
  if (transaction.deleteSet.clients.size === 0) return 0
  const encoder = new Y.UpdateEncoderV1()
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (struct) => {
    if (struct instanceof Y.Item && !(struct.content instanceof Y.ContentDeleted))
      struct.write(encoder, 0)
  })
  return (4 / 3) * encoder.toUint8Array().length
}

/**
 * Whether a page should ask for a compaction.
 * @param {Log} log
 * @param {number} deleted The sum of `deletedBy` since it has last asked.
 */
export const needsCompaction = (log, deleted) => {
  const { updates, size } = log
  const hasGrown = size !== undefined && sizeOf(updates) > (1 + GROWTH) * size + MIN_DELETED
  const hasShrunk = deleted > MIN_DELETED && deleted > DELETED_SHARE * sizeOf(updates)
  return unfinished(log) !== undefined || hasGrown || (hasShrunk && !keepsDeleted(log))
}

/**
 * Changes whenever a judge has worked on a request.
 * @param {Log} log
 */
export const progressOf = (log) =>
  `${log.count - log.updates.length} ${log.size} ${log.uploads[unfinished(log) ?? '']?.parts.length}`
