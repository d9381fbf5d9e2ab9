// Calls subscribers and event listeners.
import { call, fail, nameOfCall, reportUnhandled, withApplied } from '../common/errors.js'
import { wantsCopy } from '../common/listeners.js'

/** @import { Series } from './tickets.js' */
/** @import { Context, EventName } from './context.js' */
/** @typedef {{ name: string, args: unknown, version: number, error: Error }} Refusal */

/** Equal rejections that are at most this far apart have one cause, in ms. */
const SAME_CAUSE = 3_000
/** Fields that change too often to trigger a `status` event. */
const BUSY = [
  'commitIndex',
  'lastApplied',
  'lastIndex',
  'snapshotIndex',
  'pending',
  'matchIndex',
  'framesSent',
  'framesReceived',
  // It is compared by reference.
  'handedBack',
]

/** @type {(context: Context, event: EventName, value: unknown) => void} */
export const emit = (context, event, value) => {
  for (const { callback } of [...context.listeners[event]]) call(callback, value)
}

/**
 * Whether an event has a listener that needs its own copy of the value.
 * @type {(context: Context, event: EventName) => boolean}
 */
export const isWanted = (context, event) => {
  for (const { callback } of context.listeners[event]) if (wantsCopy(callback)) return true
  return false
}

/**
 * Calls each subscriber, unless an earlier one has removed it.
 * @type {(context: Context) => void}
 */
export const notifySubscribers = (context) => {
  // So that both are the newest ones if the core crashes.
  context.provisional = context.state = context.readCommitted()
  for (const subscriber of [...context.subscribers]) {
    if (context.subscribers.has(subscriber)) call(subscriber.callback)
  }
}

/**
 * Adds a rejected perform to the node's list. Documents and stores add theirs in their own terms.
 * With a `series`, it replaces the one that was last added for that.
 * @type {(context: Context, refusal: Refusal, series?: Series) => void}
 */
export const handBack = ({ machine, handedBack }, { name, args, error }, series) => {
  if (machine.hooks.plain) return
  // After a logout, the list no longer has it, and it stays for its author.
  if (series) handedBack.entries.find(({ id }) => id === series.handedBack)?.dismiss()
  const id = handedBack.add(withApplied(error), { method: name, args })
  if (series) series.handedBack = id
}

/**
 * Emits `rejected` for a perform whose promise has rejected, unless an equal error has just
 * occurred, the perform is stored and will be sent, or it has been handed back already.
 * @type {(context: Context, refusal: Refusal, series?: Series) => void}
 */
export const emitRejected = (context, refusal, series) => {
  const { rejections, tickets } = context
  if (tickets.stored.has(refusal.error) || context.hasHandedBack) return
  handBack(context, refusal, series)
  const now = Date.now()
  for (const [message, time] of rejections) if (now - time > SAME_CAUSE) rejections.delete(message)
  const isNew = !rejections.has(refusal.error.message)
  rejections.set(refusal.error.message, now)
  if (isNew) emit(context, 'rejected', refusal)
}

/**
 * Emits `rejected` for a perform that an earlier page has stored. It has no promise, so the event
 * is the only place where the app gets its arguments back, and none is skipped.
 * @type {(context: Context, refusal: Refusal) => void}
 */
export const emitStoredRejection = (context, refusal) => {
  const { name, error } = refusal
  withApplied(error)
  handBack(context, refusal)
  emit(context, 'rejected', refusal)
  for (const listener of [...context.onStoredRejection]) call(listener, refusal)
  if (context.listeners.rejected.size + context.onStoredRejection.size === 0)
    reportUnhandled(
      error,
      `${nameOfCall(name)} of an earlier page was rejected`,
      'Listen for `rejected`',
    )
}

/**
 * Emits the provisional state if it has changed.
 * @type {(context: Context) => void}
 */
export const emitProvisional = (context) => {
  // A listener that performs is told after this turn. A method sees another state than the user.
  if (context.listeners.provisional.size === 0 || context.isEmitting || context.isInMethod) return
  const state = context.readProvisional()
  if (state === context.emittedProvisional) return
  context.emittedProvisional = state
  context.isEmitting = true
  emit(
    context,
    'provisional',
    isWanted(context, 'provisional') ? context.machine.forApp(state) : undefined,
  )
  context.isEmitting = false
}

/**
 * During an input event, makes `provisional` fire even if the state is unchanged, because the field
 * may show rejected text. Only once per event, or a listener that performs would loop.
 * @type {(context: Context) => void}
 */
export const resetField = (context) => {
  const { event } = globalThis
  if (event === context.input || !['input', 'change'].includes(event?.type ?? '')) return
  context.input = event
  context.emittedProvisional = undefined
}

/**
 * Emits `leader`, `members` and `status` if they have changed.
 * @type {(context: Context) => void}
 */
export const emitStatus = (context) => {
  const status = context.node.status()
  const { leaderId, members, handedBack } = status
  const last = context.emitted
  context.emitted = {
    leaderId,
    members,
    handedBack,
    status: JSON.stringify(status, (key, value) => (BUSY.includes(key) ? undefined : value)),
  }
  if (leaderId !== last.leaderId) emit(context, 'leader', leaderId)
  if (String(members) !== String(last.members)) emit(context, 'members', members)
  if (context.emitted.status !== last.status || handedBack !== last.handedBack)
    emit(context, 'status', context.node.status())
}

/**
 * Emits `pending` if it has changed, and `status` if it has dropped below a value that the app may
 * be showing.
 * @type {(context: Context) => void}
 */
export const emitPending = (context) => {
  const { listeners } = context
  context.host.onPendingCount?.()
  if (listeners.pending.size === 0 && (context.shownPending === 0 || listeners.status.size === 0))
    return
  const pending = context.pending()
  if (pending !== context.emittedPending)
    emit(context, 'pending', (context.emittedPending = pending))
  if (pending < context.shownPending) emit(context, 'status', context.node.status())
  // Set last, so that a listener that performs does not trigger itself.
  context.shownPending = pending
}

/** @type {(context: Context, id: string, isOwn: boolean, json: string) => void} */
export const emitBroadcast = (context, id, isOwn, json) => {
  try {
    emit(context, 'broadcast', context.people.broadcastOf(id, isOwn, json))
  } catch {
    // In an open room anybody may send anything.
  }
}

/**
 * @type {(context: Context, kind: string, code: string, message: string, cause?: unknown) => void}
 */
export const notice = (context, kind, code, message, cause) => {
  if (kind === 'broadcast') {
    const isInternal = context.builds?.handleBroadcast(code, message)
    return isInternal ? undefined : emitBroadcast(context, code, false, message)
  }
  if (kind === 'named' || kind === 'profile') {
    const changes =
      kind === 'named' ? { name: message } : { profile: JSON.parse(message || 'null') }
    const news = context.people.verify(code, changes)
    return void (news && emit(context, 'presence', news))
  }
  if (kind === 'error') {
    if (code === 'DESTROYED' && context.destroying) return
    if (code === 'CANNOT_LOAD') context.hasFailedToLoad = true
    if (context.error && code !== context.error.code) return
    const error = context.error ?? fail(code, message)
    if (cause !== undefined) error.cause = cause
    if (context.listeners.error.size > 0) emit(context, 'error', error)
    else console.warn(`conflux: ${message} (${code})`)
  } else if (kind === 'outdated') {
    emit(context, 'outdated', Number(code))
  } else if (kind === 'state') {
    notifySubscribers(context)
  }
  emitStatus(context)
  context.onNotice?.()
}
