// A Yjs document in a node's state: a list of updates, of which the first may be many that a judge
// has compacted.
//
// The rule: every stored update applies to the ones before it. `prepareUpdate` refuses one that
// builds on a rejected update, because nobody could see its text. Only that method runs Yjs. The
// reducer moves strings, so nodes with different versions of Yjs agree.
import * as Y from 'yjs'
import { call, fail } from '../../common/errors.js'
import { maxActionBytes } from '../../common/limits.js'
import { fromBase64, toBase64 } from './base64.js'

/** @import { Judge } from '../../api/context.js' */
/** @import { StoredDoc, YjsChange, YjsEdit } from '../../types/yjs.js' */
/** @typedef {Exclude<StoredDoc, string>} Log */
/** @typedef {Record<string, number>} Clocks How much of each Yjs client's work is stored. */

/**
 * The log is compacted when the later updates are this large in proportion to the first, so the
 * cost per update is constant.
 */
const GROWTH = 0.35
/** And at least this large, in characters. */
const MIN_TAIL = 2000
/**
 * So many small updates stay as they are. A page that has seen one of them need not apply the
 * compacted ones again.
 */
const RECENT = 10
/** An unfinished upload is dropped after this time, in ms. Its session has been closed by then. */
const MAX_UPLOAD_TIME = 8 * 86_400_000
/** What an action needs besides its updates, in bytes. */
const OVERHEAD = 2000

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
const sizeOf = (updates) => updates.reduce((sum, update) => sum + update.length + 3, 0)

/**
 * Applies updates as remote ones. A corrupt one must not block the rest.
 * @type {(updates: string[], doc?: Y.Doc, origin?: unknown) => Y.Doc}
 */
export const load = (updates, doc = new Y.Doc(), origin = null) => {
  Y.transact(
    doc,
    () => updates.forEach((update) => call(() => Y.applyUpdate(doc, fromBase64(update)))),
    origin,
    false,
  )
  return doc
}

/** @type {(stored: StoredDoc | undefined) => Y.Doc} */
export const toDoc = (stored) => load(logOf(stored).updates)

/** @type {(doc: Y.Doc) => string} */
export const fromDoc = (doc) => toBase64(Y.encodeStateAsUpdate(doc))

const malformed = () =>
  fail(
    'INVALID_ARGUMENT',
    'this is not an edit from ConfluxProvider: expected a Yjs update in base64, or a part of one',
  )
const gap = () =>
  fail('TEXT_CONFLICT', 'this edit builds on an earlier one that the document does not have')

/**
 * The clocks that an update advances. Throws if it needs anything that is neither stored nor in it.
 * @type {(update: string, stored: Clocks, isPreview: boolean) => Clocks}
 */
const advance = (update, stored, isPreview) => {
  let structs
  try {
    structs = Y.decodeUpdate(fromBase64(update)).structs.filter(
      (struct) => !(struct instanceof Y.Skip),
    )
  } catch {
    throw malformed()
  }
  /** @type {Clocks} */
  const clocks = {}
  /** @param {number} client */
  const clockOf = (client) => clocks[client] ?? stored[client] ?? 0
  let hasGap = false
  for (const {
    id: { client, clock },
    length,
  } of structs) {
    hasGap ||= clock > clockOf(client)
    if (clock + length > clockOf(client)) clocks[client] = clock + length
  }
  const needs = structs.flatMap((struct) =>
    struct instanceof Y.Item ? [struct.origin, struct.rightOrigin, struct.parent] : [],
  )
  hasGap ||= needs.some((id) => id instanceof Y.ID && id.clock >= clockOf(id.client))
  // A page's copy of the room can be older than its stored edits.
  if (hasGap && !isPreview) throw gap()
  return clocks
}

/** @type {(node: Judge, log: Log, room: number) => YjsChange['compact']} */
const compact = (node, { updates, uploads }, room) => {
  const isSmall = sizeOf(updates.slice(-RECENT)) < MIN_TAIL / 2
  const count = isSmall ? Math.max(1, updates.length - RECENT) : updates.length
  const expired = Object.keys(uploads).filter((id) => node.now - uploads[id].time > MAX_UPLOAD_TIME)
  const update = fromDoc(load(updates.slice(0, count)))
  // Otherwise the next attempt is made when the log has grown by as much again.
  return update.length < room
    ? { count, update, expired }
    : { count: 0, size: sizeOf(updates), expired }
}

/** @type {(self: object, stored: StoredDoc | undefined, edit: YjsEdit) => YjsChange} */
export const prepareUpdate = (self, stored, edit) => {
  const node = /** @type {Judge} */ (self)
  const log = logOf(stored)
  /** @type {YjsChange} */
  const change = {}
  let update
  if (typeof edit === 'string') update = change.update = edit
  else {
    const { id, index, isLast, data } = edit ?? {}
    if (typeof id !== 'string' || !/^\d[\w-]{0,31}$/.test(id) || typeof data !== 'string')
      throw malformed()
    const earlier = log.uploads[id]?.parts ?? []
    if (index !== earlier.length) throw gap()
    change.part = { id, data, isLast: isLast === true, time: node.now }
    if (!change.part.isLast) return change
    update = [...earlier, data].join('')
  }
  const first = log.clocks
    ? undefined
    : Object.fromEntries(Y.decodeStateVector(Y.encodeStateVector(load(log.updates))))
  change.clocks = { ...first, ...advance(update, first ?? log.clocks ?? {}, node.optimistic) }
  const isDue = log.tail > Math.max(MIN_TAIL, GROWTH * (log.size ?? log.updates[0]?.length ?? 0))
  if (isDue && !node.optimistic)
    change.compact = compact(
      node,
      log,
      maxActionBytes(node) - JSON.stringify(change).length - OVERHEAD,
    )
  return change
}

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
export const storeUpdate = (stored, { update = '', part, clocks, compact }) => {
  let log = compact ? compacted(logOf(stored), compact) : logOf(stored)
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
