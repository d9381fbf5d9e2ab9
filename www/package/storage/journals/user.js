// A node's user. ownership.js makes the decisions. This file reads and writes the browser's login.
import {
  ENDED,
  bindName,
  presumeUser,
  readLogin,
  readNames,
  subjectOf,
} from '../../common/login.js'
import { authorOf, compareSubject, firstOwner, nextOwner, owns, stampOf } from './ownership.js'

/** @import { OwnerEvent, Stamp } from './ownership.js' */

export class User {
  #owner
  #url
  #name
  #report
  /** The node has tokens. Otherwise its subject is its name, which no server knows. */
  hasTokens

  /**
   * @param {{ offline?: unknown, channel: { url?: unknown, token?: unknown } }} options
   * @param {import('../../common/channel.js').Report | false} [report] Without it, the browser is not
   *   told who the user is.
   */
  constructor({ offline, channel: { url, token } }, report) {
    this.#url = String(url)
    this.#name = typeof offline === 'string' ? offline : undefined
    this.hasTokens = Boolean(token)
    this.#owner = firstOwner(this.#url, this.#name, this.hasTokens, this.#read())
    this.#report = report
    if (token && typeof token === 'string') this.use(this.subjectOf(token))
  }

  #read() {
    return { ...readLogin(), names: readNames(this.#url) }
  }

  /** @param {OwnerEvent} event */
  handle(event) {
    this.#owner = nextOwner(this.#owner, event)
  }

  /**
   * Reads the browser's login again, and returns it. `newId` is that of a login that localStorage
   * may not show yet.
   */
  refresh(newId = '') {
    const logins = this.#read()
    this.handle({ type: 'login', id: newId || logins.id, logins })
    return logins
  }

  get stamp() {
    this.refresh()
    return stampOf(this.#owner)
  }

  /** The `sub` of the last token, or the presumed one. */
  get subject() {
    return this.#owner.subject
  }

  /** Whether the user has logged out, and the node has not put their work away yet. */
  get hasLoggedOut() {
    return this.stamp.login === ENDED
  }

  /** Whether the node's user is known not to be logged in, and no other has come. */
  get isAway() {
    return this.#owner.certainty === 'away'
  }

  /** Whether new pages would presume nobody. */
  get isForgotten() {
    return readLogin().users[this.#url] === undefined
  }

  get isLoggedIn() {
    return !this.hasLoggedOut && !this.isAway
  }

  /** Whether only the `offline` name says who the user is, because no token has come with it yet. */
  get isUnbound() {
    return this.#owner.subject === null && this.#owner.name !== undefined
  }

  /** @param {Partial<Stamp>} stamp */
  authorOf(stamp) {
    return authorOf(this.#url, stamp, this.#read())
  }

  /**
   * Whether something stored is this node's user's.
   * @param {Partial<Stamp>} stamp
   */
  owns(stamp) {
    const logins = this.refresh()
    return owns(this.#owner, stamp, logins)
  }

  /**
   * Whether this is the user who has logged out, while the node has no other.
   * @param {Partial<Stamp>} stamp
   */
  hasServed({ user }) {
    const { subject, departed } = this.#owner
    return subject === null && Boolean(user) && user === departed?.subject
  }

  /**
   * Tokens without a `sub` do not tell users apart, so the name does.
   * @param {string} token
   */
  subjectOf(token) {
    return subjectOf(token) || (this.#name ?? '')
  }

  /**
   * See `compareSubject`.
   * @param {string} subject
   */
  compare(subject) {
    const logins = this.refresh()
    return compareSubject(this.#owner, subject, logins)
  }

  /**
   * From now on this node works for this subject. The first one binds the `offline` name.
   * @param {string} subject
   */
  use(subject) {
    const [{ id, names }, given] = [this.refresh(), this.#name]
    const { subject: known, name: current } = this.#owner
    const bound = given === undefined ? undefined : names.get(given)
    const first = known ?? (this.isAway ? null : subject)
    const isNamed = [given, bound ?? (current === undefined ? null : first)]
    const name = isNamed.includes(subject) ? given : undefined
    this.handle({ type: 'token', subject, name })
    this.#write(() => {
      if (name !== undefined && bound !== subject) bindName(this.#url, name, subject)
      if (this.#owner.login === id) presumeUser(this.#url, subject)
    })
  }

  /** The server says that nobody is logged in, so new pages no longer presume this node's user. */
  refuse() {
    const [{ users }, wasAway] = [this.refresh(), this.isAway]
    this.handle({ type: 'refusal' })
    if (!wasAway && users[this.#url] === this.subject) this.#write(() => presumeUser(this.#url))
  }

  /** @param {() => void} write */
  #write(write) {
    if (!this.#report) return
    try {
      write()
    } catch (error) {
      this.#report(
        'STORAGE_FAILED',
        `localStorage cannot store who is logged in (${error}): pages without a token will not show saved work`,
      )
    }
  }
}
