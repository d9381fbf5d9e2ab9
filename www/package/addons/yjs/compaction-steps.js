// Compacts a large document group by group, so that each method call takes little time and memory,
// and each action is small.
//
// The judge keeps its progress in memory, and an empty upload in the state tells the pages to keep
// asking. The log is complete after every step, so another judge simply starts again.
import { toBase64 } from './base64.js'
import { deletedIn, rewrite, unite } from './rewrite.js'
import { MAX_PART, NO_CHANGE, keepsDeleted, sizeOf } from './stored.js'

/** @import { YjsChange } from '../../types/yjs.js' */
/** @import { Log } from './stored.js' */
/**
 * @typedef {object} Job
 * @property {string} id
 * @property {number} maxBytes The size limit of an action.
 * @property {boolean} isInShared
 * @property {Log} log The log that the current step applies to.
 * @property {number} now
 */
/** @typedef {{ at: number, updates: string[] }} Group Consecutive updates of the log. */
/** @typedef {Group & { result: string }} Rewritten */

/** A compaction must save this share of what it sends again. */
export const MIN_GAIN = 0.01
/** The size of a group, in characters. A larger update is a group by itself. */
const MAX_GROUP = 500_000
/** What the action of `createShared` needs to name one changed update, in bytes. */
export const SLOT_SIZE = 200
/** The id of a compaction's upload is this and the number of updates that it replaces. */
const PREFIX = 'compact-'
/** The upload that marks a compaction as unfinished. Its last part with data is the job's id. */
const MARK = `${PREFIX}0`

/**
 * The uploads of a compaction that is under way.
 * @param {Log} log
 */
export const uploadsOfCompaction = ({ uploads }) =>
  Object.keys(uploads).filter((id) => id.startsWith(PREFIX))

/** @param {Log} log */
export const jobIdOf = ({ uploads }) => uploads[MARK]?.parts.findLast(Boolean)

/**
 * The change that only removes uploads.
 * @type {(log: Log, expired: string[]) => YjsChange}
 */
export const dropUploads = (log, expired) => ({
  update: NO_CHANGE,
  compact: { count: 0, size: log.size ?? sizeOf(log.updates), expired },
})

/** @type {(job: Job, data?: string) => YjsChange} */
const mark = ({ now }, data = '') => ({ part: { id: MARK, data, isLast: false, time: now } })

/** @type {(updates: string[], max: number) => Group[]} */
const groupsOf = (updates, max) => {
  /** @type {Group[]} */
  const groups = []
  let size = Infinity
  for (const [at, update] of updates.entries()) {
    size += update.length + SLOT_SIZE
    if (size > max) {
      groups.push({ at, updates: [] })
      size = update.length + SLOT_SIZE
    }
    groups[groups.length - 1].updates.push(update)
  }
  return groups
}

/**
 * The previous step may have been rejected, or the room restored.
 * @type {(log: Log, at: number, updates: string[]) => boolean}
 */
const hasAt = (log, at, updates) => updates.every((it, i) => it === log.updates[at + i])

/** @type {(before: string[], after: string[]) => boolean} */
const isGain = (before, after) => sizeOf(after) <= (1 - MIN_GAIN) * sizeOf(before)

/**
 * With `createShared`, an action is the difference between two states, so it would contain every
 * update that has moved. Each group stays in its place, and empty updates fill the rest of that.
 * @param {Job} job
 * @param {Rewritten[]} groups
 * @returns {Generator<YjsChange>}
 */
function* replaceInPlace(job, groups) {
  for (const { at, updates, result } of groups) {
    // Last, because a page that has seen only a part of the group continues after that part.
    const after = updates.map((_, i) => (i === updates.length - 1 ? result : NO_CHANGE))
    const fits = result.length + SLOT_SIZE * (updates.length + 10) < job.maxBytes
    if (fits && isGain(updates, after) && hasAt(job.log, at, updates))
      yield { ...mark(job), replace: { at, count: updates.length, updates: after } }
  }
}

/**
 * A group may be larger than an action. So each group is uploaded to the end of the log, and its
 * last part removes the original.
 * @param {Job} job
 * @param {Rewritten[]} groups
 * @returns {Generator<YjsChange>}
 */
function* rotate(job, groups) {
  const [before, after] = [groups.flatMap((it) => it.updates), groups.map((it) => it.result)]
  if (!isGain(before, after)) return
  const size = Math.min(MAX_PART, Math.floor(job.maxBytes / 2))
  for (const { at, updates, result } of groups) {
    // A removal leaves an empty update at the start.
    const first = Math.min(at, 1)
    // If the first group's removal was rejected, this one's would take that group with it.
    if (first > 0 && job.log.updates[0] !== NO_CHANGE) return
    const count = first + updates.length
    const id = PREFIX + count
    for (let sent = 0; sent < result.length; sent += size) {
      const stored = job.log.uploads[id]?.parts.length ?? 0
      if (stored !== sent / size || !hasAt(job.log, first, updates)) return
      const isLast = sent + size >= result.length
      const part = { id, data: result.slice(sent, sent + size), isLast, time: job.now }
      yield isLast ? { part, compact: { count, update: NO_CHANGE, expired: [] } } : { part }
    }
  }
}

/**
 * The changes of a compaction, except the last one, which removes its uploads.
 * @param {Job} job
 * @returns {Generator<YjsChange>}
 */
export function* stepsOf(job) {
  const { log, isInShared } = job
  const size = Math.min(MAX_GROUP, job.maxBytes / 2)
  yield mark(job, job.id)
  const abandoned = uploadsOfCompaction(log).filter((id) => id !== MARK)
  if (abandoned.length > 0) yield dropUploads(job.log, abandoned)

  const sets = []
  for (const { updates } of keepsDeleted(log) ? [] : groupsOf(log.updates, size)) {
    sets.push(deletedIn(updates))
    yield mark(job)
  }
  const deleted = unite(sets.splice(0))

  /** @type {Rewritten[]} */
  const groups = []
  // A page finds what is new by the last update that it has seen (`updatesAfter`).
  for (const group of groupsOf(isInShared ? log.updates.slice(0, -1) : log.updates, size)) {
    const result = toBase64(rewrite(group.updates, deleted))
    // An unchanged update must not be in memory twice.
    groups.push({ ...group, result: result === group.updates[0] ? group.updates[0] : result })
    yield mark(job)
  }
  yield* isInShared ? replaceInPlace(job, groups) : rotate(job, groups)
}
