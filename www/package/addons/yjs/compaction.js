// Decides when and how the judge compacts a document's stored updates, which drops deleted content.
//
// A small log becomes one update, along with an edit, whenever it has grown by a third. A large one
// takes many actions (compaction-steps.js), and a method returns only one, so a page keeps asking
// (compactor.js).
import { contextOf, hostOf, realNode } from '../../common/host-of.js'
import { maxActionBytes } from '../../common/limits.js'
import { RESERVE, useReserve } from '../../common/reserve.js'
import { toBase64 } from './base64.js'
import { MIN_GAIN, SLOT_SIZE, jobIdOf, stepsOf, uploadsOfCompaction } from './compaction-steps.js'
import { deletedIn, rewrite } from './rewrite.js'
import { MAX_PART, NO_CHANGE, keepsDeleted, sizeOf } from './stored.js'

/** @import { Judge } from '../../api/context.js' */
/** @import { YjsChange } from '../../types/yjs.js' */
/** @import { Job } from './compaction-steps.js' */
/** @import { Log } from './stored.js' */
/** @typedef {{ job: Job, steps: Generator<YjsChange>, size: number }} Running */

/**
 * The log is compacted when the later updates are this large in proportion to the document, so the
 * cost per update is constant.
 */
const GROWTH = 0.35
/** And at least this large, in characters. */
const MIN_TAIL = 2000
/** A page does not ask for a compaction that would save fewer characters. */
export const MIN_REQUESTED = 16_000
/** A larger log would hold a server's thread for too long, so it is compacted in steps. */
const MAX_AT_ONCE = 2 ** 20
/** The size of the action that merges the newest updates of a large log with `createShared`. */
const MAX_TAIL_ACTION = 64_000
/**
 * So many small updates stay as they are. A page that has seen one of them need not apply the
 * compacted ones again.
 */
const RECENT = 10
/** An unfinished upload is dropped after this time, in ms. Its session has been closed by then. */
const MAX_UPLOAD_TIME = 8 * 86_400_000
/** The judge forgets a compaction that no page has continued for this time, in ms. */
const MAX_PAUSE = 60_000
/** What an action needs besides its updates, in bytes. */
const OVERHEAD = 2000
/** The same with `createShared`, whose action repeats the recent updates, each with its path. */
const SHARED_OVERHEAD = 6000
/** That action also names each update that it removes, in about this many bytes at most. */
const REMOVAL_SIZE = 20

/**
 * The compactions of each judge, by their id.
 * @type {WeakMap<object, Map<string | undefined, Running>>}
 */
const running = new WeakMap()

/** @param {Judge} node */
const maxBytesOf = (node) => maxActionBytes(realNode(node))

/**
 * Whether this is a method of `createShared`. Its action is the difference between two states, so
 * the one for an upload's last part contains all parts.
 * @param {Judge} node
 */
const isInShared = (node) => Boolean(hostOf(realNode(node))?.machine.hooks.isDocument)

/**
 * The bytes that are left for a compaction in the action of a change.
 * @type {(node: Judge, log: Log, change: YjsChange) => number}
 */
const spaceBeside = (node, { uploads }, change) => {
  const earlierParts = uploads[change.part?.id ?? '']?.parts ?? []
  const overhead = isInShared(node) ? SHARED_OVERHEAD + sizeOf(earlierParts) : OVERHEAD
  return maxBytesOf(node) - JSON.stringify(change).length - overhead
}

/**
 * Whether an update that replaces the log fits beside a change.
 * @type {(node: Judge, log: Log, change: YjsChange, update: string) => boolean}
 */
const fits = (node, log, change, update) => {
  const removals = isInShared(node) ? REMOVAL_SIZE * log.updates.length : 0
  return update.length + removals < spaceBeside(node, log, change)
}

/** @type {(node: Judge, log: Log) => boolean} */
const isLarge = (node, { updates }) => sizeOf(updates) > Math.min(MAX_AT_ONCE, 2 * maxBytesOf(node))

/** @type {(updates: string[], keeps: boolean) => string} */
const merge = (updates, keeps) => toBase64(rewrite(updates, keeps ? undefined : deletedIn(updates)))

/** @param {Log} log */
export const isUnfinished = (log) => uploadsOfCompaction(log).length > 0

/**
 * Whether a log that the judge cannot compact along with an edit is due.
 * @param {Log} log
 */
export const hasGrown = ({ updates, size }) =>
  size !== undefined && sizeOf(updates) > (1 + GROWTH) * size + MIN_REQUESTED

/** @type {(node: Judge, log: Log) => string[]} */
const expiredOf = (node, { uploads }) =>
  Object.keys(uploads).filter((id) => node.now - uploads[id].time > MAX_UPLOAD_TIME)

/**
 * Lets a change exceed the limit of a full room. A compaction stores an update twice for a while, and
 * that update may be the whole document.
 * @type {(node: Judge, isCompacting: boolean) => void}
 */
export const allowRemoval = (node, isCompacting) =>
  useReserve(node, isCompacting ? 2 * RESERVE : RESERVE)

/**
 * Newcomers download the last snapshot, which has the deleted content. The next one would take long,
 * because a large state is rarely checked.
 * @type {(node: Judge, before: number, after: number) => void}
 */
const snapshotIfShrunk = (node, before, after) => {
  if (before > 2 * after + MAX_PART)
    queueMicrotask(() => contextOf(realNode(node))?.core.wantSnapshot())
}

/**
 * Merges the newest updates of a large log. Later, each keystroke would leave an empty update behind
 * (`replaceInPlace`).
 * @type {(updates: string[], space: number) => YjsChange}
 */
const mergeTail = (updates, space) => {
  let at = updates.length
  while (at > 0 && (space -= updates[at - 1].length + SLOT_SIZE) > 0) at--
  const merged = updates.slice(at, -RECENT)
  if (merged.length < 2) return {}
  return { replace: { at, count: merged.length, updates: [merge(merged, true)] } }
}

/**
 * Adds a compaction to an edit's change, if the log has grown enough. Of a document that is too large
 * for that, it notes the size.
 * @type {(node: Judge, log: Log, change: YjsChange) => YjsChange}
 */
export const compactIfDue = (node, log, change) => {
  const { updates, tail, size = updates[0]?.length ?? 0 } = log
  if (tail <= MIN_TAIL) return change
  const expired = expiredOf(node, log)
  const noted = { ...change, compact: { count: 0, size, expired } }
  if (isInShared(node) && isLarge(node, log)) {
    const space = Math.min(MAX_TAIL_ACTION, spaceBeside(node, log, change))
    // A keystroke's update is about a seventh of what it takes in that action.
    if (tail <= space / 8 || isUnfinished(log)) return change
    return { ...noted, ...mergeTail(updates, space) }
  }
  if (tail <= GROWTH * size) return change
  if (isLarge(node, log)) return noted
  const isSmall = sizeOf(updates.slice(-RECENT)) < MIN_TAIL / 2
  const count = isSmall ? Math.max(1, updates.length - RECENT) : updates.length
  const keeps = keepsDeleted(log) || keepsDeleted({ ...log, clocks: change.clocks })
  const update = merge(updates.slice(0, count), keeps)
  const compact = fits(node, log, change, update)
    ? { count, update, expired: expired.concat(uploadsOfCompaction(log)) }
    : { count: 0, size: update.length + sizeOf(updates.slice(count)), expired }
  return { ...change, compact }
}

/**
 * The change that ends a compaction.
 * @type {(node: Judge, log: Log, result: { count: number, update?: string, size?: number }) => YjsChange}
 */
const ending = (node, log, result) => ({
  update: NO_CHANGE,
  compact: { ...result, expired: expiredOf(node, log).concat(uploadsOfCompaction(log)) },
})

/**
 * Compacts a log in one action, if that is possible.
 * @type {(node: Judge, log: Log) => YjsChange | undefined}
 */
const compactAtOnce = (node, log) => {
  if (isLarge(node, log)) return undefined
  const [update, size] = [merge(log.updates, keepsDeleted(log)), sizeOf(log.updates)]
  if (update.length > (1 - MIN_GAIN) * size) return ending(node, log, { count: 0, size })
  if (!fits(node, log, {}, update)) return undefined
  snapshotIfShrunk(node, size, update.length)
  return ending(node, log, { count: log.updates.length, update })
}

/** @type {(node: Judge, log: Log) => Running} */
const start = (node, log) => {
  const { performId: id, now } = node
  const job = { id, maxBytes: maxBytesOf(node), isInShared: isInShared(node), log, now }
  return { job, steps: stepsOf(job), size: sizeOf(log.updates) }
}

/** @type {(node: Judge, log: Log, isNew: boolean) => YjsChange} */
const nextStep = (node, log, isNew) => {
  const host = hostOf(realNode(node)) ?? node
  /** @type {Map<string | undefined, Running>} */
  const jobs = running.get(host) ?? new Map()
  running.set(host, jobs)
  const current = (!isNew && jobs.get(jobIdOf(log))) || start(node, log)
  // Before the step, because a server may interrupt it, and the generator could not go on.
  jobs.delete(jobIdOf(log))
  for (const [id, { job }] of jobs) if (node.now - job.now > MAX_PAUSE) jobs.delete(id)
  Object.assign(current.job, { log, now: node.now })
  const { done, value } = current.steps.next()
  if (!done) {
    jobs.set(current.job.id, current)
    return value
  }
  const size = sizeOf(log.updates)
  snapshotIfShrunk(node, current.size, size)
  return compactAtOnce(node, log) ?? ending(node, log, { count: 0, size })
}

/**
 * @param {Judge} node
 * @param {Log} log
 * @param {boolean} isNew Starts a compaction. Other requests continue one, or start one that is due:
 *   when several pages ask, some of their requests arrive after the last step.
 * @returns {YjsChange}
 */
export const compactOnRequest = (node, log, isNew) => {
  allowRemoval(node, true)
  if (!isNew && isUnfinished(log)) return nextStep(node, log, false)
  const change = compactAtOnce(node, log)
  return change ?? (isNew || hasGrown(log) ? nextStep(node, log, true) : { update: NO_CHANGE })
}
