// A Yjs document in a node's state: a list of updates, which the judge compacts from time to time.
//
// The reducer only moves strings, so nodes with different versions of Yjs agree. Pages of different
// releases share a room, so whatever is added must be expressed in the changes that it already knows.
import * as Y from 'yjs'
import { call } from '../../common/errors.js'
import { fromBase64, toBase64 } from './base64.js'
import { rewrite } from './rewrite.js'

/** @import { StoredDoc, YjsChange } from '../../types/yjs.js' */
/** @typedef {Exclude<StoredDoc, string>} Log */

/** The update that changes nothing. As an edit, it asks the judge to compact the document. */
export const NO_CHANGE = 'AAA='
/** A larger update travels in parts, in characters. */
export const MAX_PART = 64_000
/** Yjs may hold back this many bytes that need a later update, before `load` merges the rest. */
const MAX_WAITING = 10_000

/**
 * A string is one update.
 * @type {(stored: StoredDoc | undefined) => Log}
 */
export const logOf = (stored = '') =>
  typeof stored === 'string'
    ? { updates: stored ? [stored] : [], count: stored ? 1 : 0, tail: 0, uploads: {} }
    : stored

/**
 * The characters that updates take in JSON.
 * @param {string[]} updates
 */
export const sizeOf = (updates) => updates.reduce((sum, update) => sum + update.length + 3, 0)

/**
 * Whether a `Y.Doc` with `gc: false` has ever edited the document. This and `hasInitialContent`
 * are stored among the clocks, which the reducers of all releases preserve.
 * @param {Log} log
 */
export const keepsDeleted = (log) => Boolean(log.clocks?.keepsDeleted)

/**
 * The updates that a log has after an earlier one. `undefined` if they were compacted, or the log
 * is another one.
 * @type {(before: Log, log: Log) => string[] | undefined}
 */
export const updatesAfter = (before, log) => {
  if (before.count === 0) return log.updates
  const known = log.updates.length - (log.count - before.count)
  const continues = known > 0 && log.updates[known - 1] === before.updates.at(-1)
  return continues ? log.updates.slice(known) : undefined
}

/**
 * Yjs never retries two updates that each wait for a part of the other, although they apply as one.
 * @param {Y.Doc} doc
 */
const retryWaiting = (doc) => {
  const waiting = doc.store.pendingStructs
  doc.store.pendingStructs = null
  if (waiting) call(() => Y.applyUpdateV2(doc, waiting.update))
}

/**
 * Applies updates as remote ones. A corrupt one must not block the rest.
 * @type {(updates: string[], doc?: Y.Doc, origin?: unknown) => Y.Doc}
 */
export const load = (updates, doc = new Y.Doc(), origin = null) => {
  const applyAll = () => {
    for (const [at, update] of updates.entries()) {
      // A compaction can put updates before those that they build on. Yjs would copy all that wait
      // for each further one.
      const waiting = doc.store.pendingStructs?.update.length ?? 0
      if (waiting > MAX_WAITING) return call(() => Y.applyUpdate(doc, rewrite(updates.slice(at))))
      call(() => Y.applyUpdate(doc, fromBase64(update)))
    }
  }
  const applyAndRetry = () => {
    applyAll()
    retryWaiting(doc)
  }
  Y.transact(doc, applyAndRetry, origin, false)
  return doc
}

/** @type {(stored: StoredDoc | undefined) => Y.Doc} */
export const toDoc = (stored) => {
  const log = logOf(stored)
  return load(log.updates, new Y.Doc({ gc: !keepsDeleted(log) }))
}

/** @type {(doc: Y.Doc) => string} */
export const fromDoc = (doc) => toBase64(Y.encodeStateAsUpdate(doc))

/** @type {(log: Log, compaction: NonNullable<YjsChange['compact']>) => Log} */
const compacted = (
  { updates, count, clocks, uploads },
  { count: replaced, update, size, expired },
) => {
  const rest = {
    count,
    ...(clocks && { clocks }),
    uploads: Object.fromEntries(Object.entries(uploads).filter(([id]) => !expired.includes(id))),
  }
  if (update === undefined) return { ...rest, updates, tail: 0, size }
  return {
    ...rest,
    updates: [update, ...updates.slice(replaced)],
    tail: sizeOf(updates.slice(replaced)),
  }
}

/**
 * Reducers run this, so its results must stay the same in every release.
 * @type {(stored: StoredDoc | undefined, change: YjsChange) => StoredDoc}
 */
export const storeUpdate = (stored, { update = '', part, clocks, compact, replace }) => {
  let log = compact ? compacted(logOf(stored), compact) : logOf(stored)
  // Only with `createShared`, where the judge alone runs this function.
  if (replace) {
    const { at, count, updates } = replace
    log = {
      ...log,
      updates: log.updates.slice(0, at).concat(updates, log.updates.slice(at + count)),
    }
  }
  if (part) {
    const { [part.id]: upload, ...others } = logOf(stored).uploads
    const parts = [...(upload?.parts ?? []), part.data]
    if (!part.isLast)
      return { ...log, uploads: { ...others, [part.id]: { time: part.time, parts } } }
    log = {
      ...log,
      uploads: Object.fromEntries(Object.entries(log.uploads).filter(([id]) => id !== part.id)),
    }
    update = parts.join('')
  }
  const next = {
    ...log,
    updates: [...log.updates, update],
    count: log.count + 1,
    tail: log.updates.length > 0 ? log.tail + sizeOf([update]) : 0,
  }
  return clocks ? { ...next, clocks: { ...log.clocks, ...clocks } } : next
}
