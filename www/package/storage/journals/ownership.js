// Whose work a node does. Everything that a page stores for a room names its owner, and only that
// owner's nodes read it.
//
// The owner is the `offline` name, or else the token's `sub`. Without a token it is the last `sub`
// seen since `logout()`. These functions are pure: user.js reads and writes the browser's login.
import { ENDED } from '../../common/login.js'

/** @import { Login } from '../../common/login.js' */
/** @typedef {Login & { earlier: Login[] }} Logins */
/**
 * What is stored with a journal or a room's copy.
 * @typedef {object} Stamp
 * @property {string | null} user Empty in an app without users; `null` if nobody had been seen
 *   since the logout.
 * @property {string} login The id of the login during which it was written.
 * @property {string} [ended] If that is `ENDED` and the user is unknown: the login that has ended,
 *   whose user others may know.
 */
/**
 * @typedef {object} Owner
 * @property {string} url Subjects are stored by the relay's URL.
 * @property {string} [name] The `offline` name.
 * @property {'none' | 'fixed' | 'function'} tokens What `channel.token` is.
 * @property {boolean} adopts Its work outlasts a change of `sub` without a logout, as with
 *   `offline: true` in an open document.
 * @property {boolean} adoptsWhenOpen
 * @property {string | null} subject The `sub` of the last token, or the presumed one.
 * @property {'presumed' | 'settled' | 'confirmed'} certainty `presumed` until the first attempt to
 *   get a token has ended, and `settled` if that has failed.
 * @property {string} login The login that the node works in.
 * @property {string} newest The newest login that it knows of.
 * @property {{ subject: string | null, login?: string }} [departed] Who has left at the last logout
 *   that the node has seen, and the login before that.
 */
/**
 * - `login`: the browser's login is `id`, which `logins` may not show yet.
 * - `leave`: the user has logged out of this node only.
 * - `forget`: the node has put away that user's work. Later work belongs to whoever logs in next.
 * - `miss`: the token function has failed or returned nothing.
 * - `token`: the node uses a token of `subject` from now on.
 * - `pin`: the node sends only this subject's work, whatever its tokens say later.
 * - `unpin`: the node is no longer in the background.
 * @typedef {{ type: 'login', id: string, logins: Logins }
 *   | { type: 'leave' | 'forget' | 'miss' | 'unpin' }
 *   | { type: 'token', subject: string, logins: Logins }
 *   | { type: 'pin', subject?: string | null }} OwnerEvent
 */

/** @type {(url: string, offline: unknown, token: unknown, login: string) => Owner} */
export const firstOwner = (url, offline, token, login) => ({
  url,
  name: typeof offline === 'string' ? offline : undefined,
  tokens: !token ? 'none' : typeof token === 'function' ? 'function' : 'fixed',
  adopts: offline === true,
  adoptsWhenOpen: offline === true,
  subject: token ? null : '',
  certainty: token ? 'presumed' : 'confirmed',
  login,
  newest: login,
})

/** @param {Owner} owner */
const isAnonymous = ({ tokens, name }) => tokens === 'none' && name === undefined

/**
 * The last subject that any page has seen during a login.
 * @type {(url: string, id: string | undefined, logins: Logins) => string | null}
 */
const subjectDuring = (url, id, logins) =>
  [logins, ...logins.earlier].find((login) => login.id === id)?.users[url] ?? null

/** @type {(owner: Owner) => Owner} */
const logOut = (owner) => ({
  ...owner,
  login: isAnonymous(owner) ? owner.newest : ENDED,
  departed: {
    subject: owner.subject,
    login: owner.login === ENDED ? owner.departed?.login : owner.login,
  },
})

/** @type {(owner: Owner, event: OwnerEvent) => Owner} */
export const nextOwner = (owner, event) => {
  switch (event.type) {
    case 'login': {
      const subject = owner.subject ?? subjectDuring(owner.url, owner.login, event.logins)
      // Ids begin with the time, so a stale localStorage cannot undo a logout.
      if (event.id <= owner.newest) return { ...owner, subject }
      return logOut({ ...owner, subject, newest: event.id })
    }
    case 'leave':
      return owner.login === ENDED ? owner : logOut(owner)
    case 'forget':
      // A named node stays its user's.
      if (owner.name !== undefined || owner.tokens !== 'function') return owner
      return { ...owner, subject: null, certainty: 'presumed', login: owner.newest }
    case 'miss':
      if (owner.certainty !== 'presumed' || owner.subject === null) return owner
      return { ...owner, certainty: 'settled' }
    case 'token': {
      const login = isLeftover(owner, event.subject, event.logins) ? ENDED : owner.newest
      return { ...owner, subject: event.subject, certainty: 'confirmed', login }
    }
    case 'unpin':
      return { ...owner, adopts: owner.adoptsWhenOpen }
    case 'pin': {
      const { subject } = event
      if (owner.tokens !== 'function' || !subject) return { ...owner, adopts: false }
      return { ...owner, adopts: false, subject, certainty: 'confirmed' }
    }
  }
}

/**
 * Whether a token may be left from before the logout: the app's token function may return the last
 * user's tokens for a while. Only a newer node can tell that this user is back.
 * @type {(owner: Owner, subject: string, logins: Logins) => boolean}
 */
const isLeftover = ({ url, login, newest, departed }, subject, logins) => {
  if (!departed || (logins.id === newest && logins.users[url] === subject)) return false
  // It was requested before the logout, and no page may have seen whose login that was.
  if (login === ENDED && departed.subject === null) return true
  const isBehind = logins.id < newest && (logins.id !== '' || departed.subject === null)
  return isBehind || [departed.subject, logins.earlier[0]?.users[url]].includes(subject)
}

/**
 * Whether a node has seen no logout, or has had a token of a new login since.
 * @param {Owner} owner
 */
export const isLoggedIn = ({ departed, tokens, certainty, login }) =>
  !departed || (tokens !== 'none' && certainty === 'confirmed' && login !== ENDED)

/** @type {(owner: Owner) => Stamp} */
export const stampOf = ({ name, subject, login, departed }) => {
  const user = name ?? subject
  return { user, login, ...(user === null && login === ENDED && { ended: departed?.login }) }
}

/**
 * The user who has stored something; `null` if no page had a token during that login.
 * @type {(owner: Owner, stamp: Partial<Stamp>, logins: Logins) => string | null}
 */
export const authorOf = ({ url }, { user, login, ended = login }, logins) =>
  user ?? subjectDuring(url, ended, logins)

/**
 * Whether a node may show and send something stored.
 * @param {Owner} owner
 * @param {Partial<Stamp>} stamp Empty for what an earlier release has stored.
 * @param {Logins} logins
 * @param {boolean} isOffline It is a journal with a log, or a room's copy.
 */
export const owns = (owner, stamp, logins, isOffline) => {
  const author = authorOf(owner, stamp, logins)
  if (stamp.login === undefined) return true
  if (author === null ? isAnonymous(owner) : author === stampOf(owner).user) return true
  const isSameLogin = stamp.login === owner.login && owner.login !== ENDED
  const isGuests = author === '' && owner.name === undefined
  return isSameLogin && (author === null || (isOffline && (owner.adopts || isGuests)))
}

/**
 * What a token's subject is to a node: the `same` user, the `first` one of a page that had presumed
 * another, an `other` one, who must not get the pending work, or `wrong` for its `offline` name.
 * @type {(owner: Owner, subject: string) => 'same' | 'first' | 'other' | 'wrong'}
 */
export const compareSubject = (owner, subject) => {
  const hasLoggedOut = owner.login === ENDED
  if (subject === owner.subject) return 'same'
  if (owner.name !== undefined)
    return hasLoggedOut || owner.certainty === 'confirmed' ? 'wrong' : 'same'
  if (hasLoggedOut) return 'other'
  if (owner.subject === null) return 'same'
  if (subject === owner.departed?.subject) return 'other'
  if (owner.adopts) return 'same'
  return owner.certainty === 'presumed' ? 'first' : 'other'
}
