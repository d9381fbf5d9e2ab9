// The method's side of a Yjs document: checks an edit, and turns it into a change for the reducer.
//
// The rule: no stored update needs one that is missing. An edit that builds on a rejected update is
// refused, because nobody could see its text.
import * as Y from 'yjs'
import { fail } from '../../common/errors.js'
import { fromBase64 } from './base64.js'
import { dropUploads } from './compaction-steps.js'
import { allowRemoval, compactIfDue, compactOnRequest, isUnfinished } from './compaction.js'
import { hasContent } from './rewrite.js'
import { NO_CHANGE, load, logOf } from './stored.js'

/** @import { Judge } from '../../api/context.js' */
/** @import { StoredDoc, YjsChange, YjsEdit } from '../../types/yjs.js' */
/** @import { Log } from './stored.js' */
/** @typedef {Record<string, number>} Clocks How much of each Yjs client's work is stored. */

const malformed = () =>
  fail(
    'INVALID_ARGUMENT',
    'this is not an edit from ConfluxProvider: expected a Yjs update in base64, or a part of one',
  )
const gap = () =>
  fail('TEXT_CONFLICT', 'this edit builds on an earlier one that the document does not have')

/** @param {string} update */
const structsOf = (update) => {
  try {
    return Y.decodeUpdate(fromBase64(update)).structs.filter((it) => !(it instanceof Y.Skip))
  } catch {
    throw malformed()
  }
}

/**
 * The clocks of a log that has none yet. Usually it is one seeded update, which may be large.
 * @type {(log: Log) => Clocks}
 */
const firstClocks = ({ updates }) => {
  const vector =
    updates.length === 1
      ? Y.encodeStateVectorFromUpdate(fromBase64(updates[0]))
      : Y.encodeStateVector(load(updates))
  return Object.fromEntries(Y.decodeStateVector(vector))
}

/**
 * The clocks that an update advances. Throws if it needs anything that is neither stored nor in it.
 * @type {(structs: ReturnType<typeof structsOf>, stored: Clocks, isPreview: boolean) => Clocks}
 */
const advance = (structs, stored, isPreview) => {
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

/**
 * Adds its clocks to a change that completes an update, and a compaction if one is due.
 * @type {(node: Judge, log: Log, update: string, change: YjsChange) => YjsChange}
 */
const complete = (node, log, update, change) => {
  const structs = structsOf(update)
  if (!structs.some(hasContent)) allowRemoval(node, isUnfinished(log))
  const first = log.clocks ? undefined : firstClocks(log)
  const advanced = advance(structs, first ?? log.clocks ?? {}, node.optimistic)
  const checked = { ...change, clocks: { ...first, ...advanced, ...change.clocks } }
  return node.optimistic ? checked : compactIfDue(node, log, checked)
}

/** @type {(node: Judge, log: Log, edit: Extract<YjsEdit, { id: string }>) => YjsChange} */
const preparePart = (node, log, edit) => {
  const { id, index, isLast, data, gc, isInitial, isRemoval, isCancelled } = edit ?? {}
  if (typeof id !== 'string' || !/^\d[\w-]{0,31}$/.test(id) || typeof data !== 'string')
    throw malformed()
  if (isCancelled) return dropUploads(log, [id])
  const earlier = log.uploads[id]?.parts ?? []
  if (index !== earlier.length) throw gap()
  // Only the page knows how much it deletes. A false claim gains no more than the room's reserve.
  if (isRemoval) allowRemoval(node, isUnfinished(log))
  const part = { id, data, isLast: isLast === true, time: node.now }
  if (!part.isLast) return { part }
  // Another page has been faster.
  if (isInitial && log.clocks?.hasInitialContent) return dropUploads(log, [id])
  const marks = {
    ...(isInitial && { hasInitialContent: 1 }),
    ...(gc === false && { keepsDeleted: 1 }),
  }
  return complete(node, log, [...earlier, data].join(''), { part, clocks: marks })
}

/** @type {(self: object, stored: StoredDoc | undefined, edit: YjsEdit) => YjsChange} */
export const prepareUpdate = (self, stored, edit) => {
  const [node, log] = [/** @type {Judge} */ (self), logOf(stored)]
  const isNew = Object(edit).compact === true
  if (isNew || edit === NO_CHANGE)
    return node.optimistic ? { update: NO_CHANGE } : compactOnRequest(node, log, isNew)
  if (typeof edit === 'string') return complete(node, log, edit, { update: edit })
  return preparePart(node, log, /** @type {Extract<YjsEdit, { id: string }>} */ (edit))
}
