// A node's user. ownership.js makes the decisions. This file reads and writes the browser's login.
import { ENDED, readLogin, subjectOf, writeUsers } from '../../common/login.js'
import {
  authorOf,
  compareSubject,
  firstOwner,
  isLoggedIn,
  nextOwner,
  owns,
  stampOf,
} from './ownership.js'

/** @import { OwnerEvent, Stamp } from './ownership.js' */

export class User {
  #owner
  #report
  #hasWarned = false

  /**
   * @param {{ offline?: unknown, channel: { url?: unknown, token?: unknown } }} options
   * @param {import('../../common/channel.js').Report} report
   */
  constructor({ offline, channel: { url, token } }, report) {
    this.#owner = firstOwner(String(url), offline, token, readLogin().id)
    this.#report = report
    if (typeof token === 'string') this.useToken(token)
    this.refresh()
  }

  /** @param {OwnerEvent} event */
  #handle(event) {
    this.#owner = nextOwner(this.#owner, event)
  }

  /**
   * Reads the browser's login again, and returns it. `newId` is that of a login that localStorage
   * may not show yet.
   */
  refresh(newId = '') {
    const logins = readLogin()
    this.#handle({ type: 'login', id: newId || logins.id, logins })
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

  /** Whether the user has logged out since this node has learned who it is. */
  get hasLoggedOut() {
    return this.stamp.login === ENDED
  }

  /** See `isLoggedIn`. */
  get isLoggedIn() {
    this.refresh()
    return isLoggedIn(this.#owner)
  }

  /** The user has logged out of this node only. */
  leave() {
    this.refresh()
    this.#handle({ type: 'leave' })
  }

  /** After a logout, later work belongs to whoever logs in next. */
  forget() {
    this.#handle({ type: 'forget' })
  }

  /**
   * The node works in the background, where it sends only what belongs to its token's `sub`.
   * @param {string | null} [subject] The one that it must have.
   */
  pin(subject) {
    this.#handle({ type: 'pin', subject })
  }

  /** The app uses the node again. */
  unpin() {
    this.#handle({ type: 'unpin' })
  }

  /** @param {Partial<Stamp>} stamp */
  authorOf(stamp) {
    return authorOf(this.#owner, stamp, readLogin())
  }

  /**
   * Whether this node may show and send something stored.
   * @param {Partial<Stamp>} stamp
   * @param {boolean} [isOffline] It is a journal with a log, or a room's copy.
   */
  owns(stamp, isOffline = false) {
    const logins = this.refresh()
    return owns(this.#owner, stamp, logins, isOffline)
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
   * Warns once if this node is about to send what was stored under another `sub`.
   * @param {string | null | undefined} user
   */
  warnIfOther(user) {
    const isOther = user && user !== this.stamp.user && this.#owner.certainty === 'confirmed'
    if (!isOther || this.#hasWarned) return
    this.#hasWarned = true
    console.warn(
      "conflux: sending offline work that was saved under another token's `sub`. If that was another person, call logout() between users",
    )
  }

  /** The token function has failed, so the work so far stays the presumed user's. */
  missToken() {
    this.#handle({ type: 'miss' })
  }

  /**
   * See `compareSubject`. Throws if the node is named after another user.
   * @param {string} token
   */
  compare(token) {
    this.refresh()
    const change = compareSubject(this.#owner, subjectOf(token))
    if (change !== 'wrong') return change
    throw new Error('its token is for a different user than the `offline` name, whose work is kept')
  }

  /**
   * From now on this node works for the token's subject.
   * @param {string} token
   */
  useToken(token) {
    const [subject, logins] = [subjectOf(token), this.refresh()]
    const before = this.#owner
    this.#handle({ type: 'token', subject, logins })
    if (before.adopts && before.login !== ENDED) this.warnIfOther(before.subject)
    const { url, login } = this.#owner
    if (login !== logins.id || logins.users[url] === subject) return
    try {
      writeUsers({ id: login, users: { ...logins.users, [url]: subject } })
    } catch (error) {
      this.#report(
        'STORAGE_FAILED',
        `localStorage cannot store who is logged in (${error}): pages without a token will not show saved work`,
      )
    }
  }
}
