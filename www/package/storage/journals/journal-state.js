// What a page does with each journal of its room: the states, and the one function that changes
// them. It is pure. journals.js and recovery.js read locks and storage, and carry out the effects.

/**
 * - `own`: the page adds its performs to it, and may write it.
 * - `suspended`: the same, but another page may have taken it, so nothing is written or sent.
 * - `elsewhere`: it is not the page's concern now. Every other journal begins here.
 * - `followed`: another page has its lock. This one shows its performs, and waits for them.
 * - `assisted`: that page has stalled, so this one sends them without the lock.
 * - `taken`: the page has its lock, and sends its performs.
 * - `skipped`: it is another user's, or a newer version's of the app.
 * @typedef {'own' | 'suspended' | 'elsewhere' | 'followed' | 'assisted' | 'taken' | 'skipped'} State
 */
/**
 * What a scan has found of a journal.
 * @typedef {object} Observation
 * @property {'scan'} type
 * @property {'missing' | 'empty' | 'foreign' | 'newer' | 'work'} content
 * @property {boolean} isLocked Another page has its lock.
 * @property {boolean} comesFirst Something that this page is about to send may depend on it.
 * @property {boolean} hasPassed Its holder has settled all that this page has of it.
 * @property {boolean} hasStalled This page has waited long enough for its holder.
 */
/**
 * - `suspend`: the page was frozen or cached, and is back.
 * - `verify`: it has the lock of its own journal, which no other page has written.
 * - `conflict`: another page has written the journal, or has its lock.
 * - `release`: the page stops working on it, because the user has changed, for example.
 * - `finish`: all of its performs are settled.
 * @typedef {Observation | { type: 'suspend' | 'verify' | 'conflict' | 'release' | 'finish' }} JournalEvent
 */
/**
 * - `load`: hand what is stored to the core, in place of an earlier version.
 * - `follow`: the core keeps what it has, and stops sending it.
 * - `watch`: the core stops waiting for it.
 * - `unload`: the core forgets it.
 * - `delete`: `watch`, and delete it from storage.
 * - `keepForOwner`: `unload`, and apply the rules for another user's work.
 * @typedef {'load' | 'follow' | 'watch' | 'unload' | 'delete' | 'keepForOwner'} Effect
 */
/** @typedef {[State, Effect?]} Step */

/** @type {(state: State, event: JournalEvent) => Step} */
export const transition = (state, event) => {
  if (state === 'own' || state === 'suspended') return [transitionOwn(state, event)]
  const isSent = state === 'taken' || state === 'assisted'
  switch (event.type) {
    case 'scan':
      if (state === 'skipped') return [state]
      return event.isLocked ? scanLocked(state, event) : scanFree(event)
    case 'conflict':
      return isSent ? ['followed', 'follow'] : [state]
    case 'release':
    case 'finish':
      return isSent || state === 'followed' ? ['elsewhere', 'unload'] : ['elsewhere']
    default:
      return [state]
  }
}

/** @type {(state: 'own' | 'suspended', event: JournalEvent) => State} */
const transitionOwn = (state, { type }) => {
  if (type === 'suspend') return 'suspended'
  if (type === 'verify') return 'own'
  return type === 'conflict' || type === 'release' ? 'elsewhere' : state
}

/**
 * This page has the lock.
 * @type {(observation: Observation) => Step}
 */
const scanFree = ({ content }) => {
  if (content === 'work') return ['taken', 'load']
  if (content === 'missing') return ['elsewhere', 'watch']
  if (content === 'empty') return ['elsewhere', 'delete']
  return ['skipped', content === 'foreign' ? 'keepForOwner' : 'unload']
}

/** @type {(state: State, observation: Observation) => Step} */
const scanLocked = (state, { content, comesFirst, hasPassed, hasStalled }) => {
  // Its next write shows whether the holder is back.
  if (state === 'assisted') return [state]
  if (content === 'work' && comesFirst) return ['followed', 'load']
  if (state !== 'followed') return [state]
  // A page's view of localStorage can lack a tail while its holder replaces it.
  if (content === 'missing') return hasStalled ? ['elsewhere', 'watch'] : [state]
  if (content !== 'work' || hasPassed) return ['elsewhere', 'watch']
  return hasStalled ? ['assisted', 'load'] : [state]
}
