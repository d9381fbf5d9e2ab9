// Whose work a node does. Everything that a page stores for a room names its owner, and only that
// owner's nodes read it.
//
// The owner is the token's `sub`. Until it has a token, a page presumes the `sub` that its `offline`
// name is bound to, or else the last one that this browser has seen. Without tokens, the name alone
// is the owner. These functions are pure: user.js reads and writes what the browser knows.
import { ENDED } from '../../common/login.js'

/** @import { Login } from '../../common/login.js' */
/**
 * What the browser knows of one relay's users.
 * @typedef {Login & { earlier: Login[], names: Map<string, string> }} Logins
 */
/**
 * What is stored with a journal or a room's copy.
 * @typedef {object} Stamp
 * @property {string | null} user Empty in an app without users; `null` if the page had none yet.
 * @property {string | null} [name] That user's `offline` name. Releases until 0.5.0 have no such
 *   field, and store the name as `user`.
 * @property {string} login The id of the login during which it was written.
 * @property {string} [ended] If that is `ENDED` and the user is unknown: the login that has ended,
 *   whose user others may know.
 * @property {number} [turn] If the user is unknown: their place in that login's `firsts`.
 */
/**
 * @typedef {object} Owner
 * @property {string} url Subjects are stored by the relay's URL.
 * @property {string} [name] The `offline` name, while the node works for that user.
 * @property {boolean} isAnonymous The app has neither tokens nor a name.
 * @property {string | null} subject The `sub` of the last token, or the presumed one.
 * @property {'presumed' | 'settled' | 'confirmed' | 'away'} certainty `presumed` until the first
 *   attempt to get a token has ended, and `settled` if that has failed. `away` once the user is
 *   known not to be logged in: nobody can tell who is at the keyboard then.
 * @property {number} turn See `Stamp`.
 * @property {string} login The login that the node works in.
 * @property {string} newest The newest login that it knows of.
 * @property {{ subject: string | null, login?: string }} [departed] Who has left at the last logout,
 *   and the login before that, while their session may still be valid.
 */
/**
 * - `login`: the browser's login is `id`, which `logins` may not show yet.
 * - `leave`: the user has logged out of this node only.
 * - `forget`: the node has put away the work of the user who has logged out.
 * - `miss`: the token function has failed or returned nothing.
 * - `refusal`: the server says that nobody is logged in.
 * - `expect`: somebody may have logged in, also the user who has left.
 * - `token`: the server has named this subject.
 * - `presume`: the node looks for this subject's work until it has a token.
 * @typedef {{ type: 'login', id: string, logins: Logins }
 *   | { type: 'leave' | 'forget' | 'miss' | 'refusal' | 'expect' }
 *   | { type: 'token', subject: string, name?: string }
 *   | { type: 'presume', subject: string }} OwnerEvent
 */

/** @type {(url: string, login: Login) => number} */
const turnOf = (url, { firsts }) => firsts?.[url]?.length ?? 0

/** @type {(url: string, name: string | undefined, hasTokens: boolean, logins: Logins) => Owner} */
export const firstOwner = (url, name, hasTokens, logins) => ({
  url,
  name,
  isAnonymous: !hasTokens && name === undefined,
  subject: hasTokens ? presumedSubject(url, name, logins) : (name ?? ''),
  certainty: hasTokens ? 'presumed' : 'confirmed',
  turn: turnOf(url, logins),
  login: logins.id,
  newest: logins.id,
})

/** @type {(url: string, name: string | undefined, logins: Logins) => string | null} */
const presumedSubject = (url, name, logins) => {
  if (name === undefined) return logins.users[url] ?? null
  const isSubject = [logins, ...logins.earlier].some(({ users }) => users[url] === name)
  return logins.names.get(name) ?? (isSubject ? name : null)
}

/**
 * The user who has stored something; `null` if no page has had a token since.
 * @type {(url: string, stamp: Partial<Stamp>, logins: Logins) => string | null}
 */
export const authorOf = (url, { user, name, login, ended = login, turn = 0 }, logins) => {
  /** @param {string} it */
  const bound = (it) => logins.names.get(it) ?? it
  if (typeof user === 'string') return name === undefined ? bound(user) : user
  if (typeof name === 'string') return bound(name)
  const during = [logins, ...logins.earlier].find(({ id }) => id === ended)
  return (during?.firsts?.[url] ?? [during?.users[url]])[turn] ?? null
}

/** @type {(owner: Owner) => Stamp} */
export const stampOf = ({ name, subject: user, login, turn, departed }) => ({
  user,
  name: name ?? null,
  login,
  ...(user === null && { turn, ...(login === ENDED && { ended: departed?.login }) }),
})

/** @type {(owner: Owner) => Owner} */
const logOut = (owner) => {
  if (owner.isAnonymous) return { ...owner, login: owner.newest }
  if (owner.login === ENDED) return owner
  const subject = owner.subject ?? owner.departed?.subject ?? null
  return { ...owner, login: ENDED, departed: { subject, login: owner.login } }
}

/** @type {(owner: Owner, event: OwnerEvent) => Owner} */
export const nextOwner = (owner, event) => {
  const { url, name, certainty, newest } = owner
  const isKnown = owner.subject !== null || name !== undefined
  switch (event.type) {
    case 'login': {
      // Another page may have had the first token.
      const learns = !isKnown && certainty !== 'away'
      const subject = learns ? authorOf(url, stampOf(owner), event.logins) : owner.subject
      // Ids begin with the time, so a stale localStorage cannot undo a logout.
      if (event.id <= newest) return { ...owner, subject }
      return logOut({ ...owner, subject, newest: event.id })
    }
    case 'leave':
      return logOut(owner)
    case 'forget':
      return { ...owner, name: undefined, subject: null, certainty: 'away', login: newest }
    case 'miss':
      return certainty === 'presumed' && isKnown ? { ...owner, certainty: 'settled' } : owner
    case 'refusal':
      return { ...owner, certainty: isKnown ? 'away' : certainty, departed: undefined }
    case 'expect':
      return owner.login === ENDED ? owner : { ...owner, departed: undefined }
    case 'token': {
      const { subject, name } = event
      return { ...owner, subject, name, certainty: 'confirmed', departed: undefined }
    }
    case 'presume':
      return certainty === 'presumed' ? { ...owner, subject: event.subject } : owner
  }
}

/**
 * Whether a node may show and send something stored.
 * @param {Owner} owner
 * @param {Partial<Stamp>} stamp Empty for what release 65ffa68 has stored.
 * @param {Logins} logins
 */
export const owns = (owner, stamp, logins) => {
  const { url, subject, name, login } = owner
  if (subject === null && name === undefined && owner.certainty === 'away') return false
  if (stamp.login === undefined) return true
  // The app may have cleared localStorage, which had the name's subject.
  if (subject === null && name !== undefined && stamp.name === name) return true
  const author = authorOf(url, stamp, logins)
  if (author !== null) return author === (subject ?? name)
  return owner.isAnonymous || (stamp.login === login && login !== ENDED)
}

/**
 * What a subject is to a node: the `same` user, the `first` one of a page that had presumed another,
 * an `other` one, who must not get the pending work, or a `leftover`. That is the user who has logged
 * out, whose session may be valid a little longer. Only a newer node can tell that they are back.
 * @type {(owner: Owner, subject: string, logins: Logins) => 'same' | 'first' | 'other' | 'leftover'}
 */
export const compareSubject = (owner, subject, logins) => {
  const { url, name, departed, certainty } = owner
  const isBack = logins.id === owner.newest && logins.users[url] === subject
  const hasLeft = departed && (departed.subject ?? logins.earlier[0]?.users[url]) === subject
  if (hasLeft && !isBack && owner.login !== ENDED) return 'leftover'
  const bound = name === undefined ? undefined : logins.names.get(name)
  // After a refusal anybody may log in, so that token says nothing about the name.
  const known = owner.subject ?? bound ?? (certainty === 'away' ? name : undefined)
  if (known === undefined || known === subject) return 'same'
  return certainty === 'presumed' ? 'first' : 'other'
}
