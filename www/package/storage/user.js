// Whose work a node does. Everything that a page stores for a room names its owner, and only that
// owner's nodes read it.
//
// The owner is the `offline` name, or else the token's `sub`. Without a token it is the last `sub`
// seen since `logout()`.
import { ENDED, readLogin, subjectOf, writeUsers } from '../common/login.js'

/** @import { AppOptions } from '../common/options.js' */

/**
 * What is stored with a journal or a room's copy.
 * @typedef {object} Stamp
 * @property {string | null} user Empty in an app without users; `null` if nobody had been seen
 *   since the logout.
 * @property {string} login The id of the login during which it was written.
 * @property {string} [ended] If that is `ENDED` and the user is unknown: the login that has ended,
 *   whose user others may know.
 */

export class User {
  #options
  #report
  /**
   * The `sub` of the last token, or the presumed one.
   * @type {string | null}
   */
  #subject = null
  /**
   * `presumed` until the first attempt to get a token has ended, `settled` if that has failed, and
   * else `confirmed`.
   */
  #certainty = 'presumed'
  /** The login that this node works in. */
  #login = readLogin().id
  /** The newest login that this node knows of. */
  #newest = this.#login
  /**
   * The subject at the last logout that this node has seen.
   * @type {string | null | undefined}
   */
  #departed
  /**
   * The login that this node worked in before that logout.
   * @type {string | undefined}
   */
  #ended
  #hasWarned = false

  /**
   * @param {Pick<AppOptions, 'offline' | 'channel'>} options
   * @param {import('../common/channel.js').Report} report
   */
  constructor(options, report) {
    // Only a channel with a URL has tokens, whose subjects are stored under it.
    this.#options = /** @type {typeof options & { channel: { url: string } }} */ (options)
    this.#report = report
    const { token } = options.channel
    if (!token) [this.#subject, this.#certainty] = ['', 'confirmed']
    if (typeof token === 'string') this.useToken(token)
    this.refresh()
  }

  get #name() {
    return typeof this.#options.offline === 'string' ? this.#options.offline : undefined
  }

  get #isAnonymous() {
    return !this.#options.channel.token && this.#name === undefined
  }

  /** @returns {Stamp} */
  get stamp() {
    this.refresh()
    const user = this.#name ?? this.#subject
    return {
      user,
      login: this.#login,
      ...(user === null && this.#login === ENDED && { ended: this.#ended }),
    }
  }

  /** Whether the user has logged out since this node has learned who it is. */
  get hasLoggedOut() {
    return this.stamp.login === ENDED
  }

  /**
   * Reads the browser's login again. `newId` is that of a login that localStorage may not show yet.
   */
  refresh(newId = '') {
    const stored = readLogin()
    const id = newId || stored.id
    this.#subject ??= this.#userOf(this.#login, stored)
    // Ids begin with the time, so a stale localStorage cannot undo a logout.
    if (id > this.#newest) {
      this.#newest = id
      if (this.#login !== ENDED) this.#ended = this.#login
      this.#login = this.#isAnonymous ? id : ENDED
      this.#departed = this.#subject
    }
  }

  /**
   * The last subject that any page has seen during a login.
   * @param {string | undefined} id
   */
  #userOf(id, stored = readLogin()) {
    return (
      [stored, ...stored.earlier].find((login) => login.id === id)?.users[
        this.#options.channel.url
      ] ?? null
    )
  }

  /** The user has logged out of this node only. */
  leave() {
    this.refresh()
    if (this.#isAnonymous || this.#login === ENDED) return
    this.#ended = this.#login
    this.#login = ENDED
    this.#departed = this.#subject
  }

  /** After a logout, later work belongs to whoever logs in next. A named node stays its user's. */
  forget() {
    if (this.#name !== undefined || typeof this.#options.channel.token !== 'function') return
    this.#subject = null
    this.#certainty = 'presumed'
    this.#login = this.#newest
  }

  /**
   * The user who has stored something; `null` if no page had a token during that login.
   * @param {Partial<Stamp>} stamp
   */
  ownerOf({ user, login, ended = login }) {
    return user ?? this.#userOf(ended)
  }

  /**
   * Whether this node may show and send something stored.
   * @param {Partial<Stamp>} stamp Empty for what an earlier release has stored.
   * @param {boolean} [isOffline] It is a journal or a copy of `offline: true`, which outlasts a
   *   change of `sub` without a logout.
   */
  owns(stamp, isOffline = false) {
    const { login } = stamp
    const mine = this.stamp
    const user = this.ownerOf(stamp)
    if (login === undefined || (user !== null && user === mine.user)) return true
    if (user === null && this.#isAnonymous) return true
    return (
      login === mine.login &&
      login !== ENDED &&
      (user === null || (isOffline && this.#options.offline === true))
    )
  }

  /**
   * Whether this is the user who has logged out, while the node has no other.
   * @param {Partial<Stamp>} stamp
   */
  hasServed({ user }) {
    return this.#subject === null && Boolean(user) && user === this.#departed
  }

  /**
   * Warns once if this node is about to send what was stored under another `sub`.
   * @param {string | null | undefined} user
   */
  warnIfOther(user) {
    if (!user || user === this.stamp.user || this.#certainty !== 'confirmed' || this.#hasWarned)
      return
    this.#hasWarned = true
    console.warn(
      "conflux: sending offline work that was saved under another token's `sub`. If that was another person, call logout() between users",
    )
  }

  /**
   * The token function has failed or returned nothing, so the work so far stays the presumed
   * user's.
   */
  missToken() {
    if (this.#certainty === 'presumed' && this.#subject !== null) this.#certainty = 'settled'
  }

  /**
   * What a token means for this node: `same` user, the `first` one of a page that had presumed
   * another, or an `other` one, who must not get the pending work. Throws if the node is named
   * after another user.
   * @param {string} token
   * @returns {'same' | 'first' | 'other'}
   */
  compare(token) {
    const { hasLoggedOut } = this
    if (subjectOf(token) === this.#subject) return 'same'
    if (this.#name !== undefined) {
      if (hasLoggedOut || this.#certainty === 'confirmed')
        throw new Error(
          `its token is for a different user than the \`offline\` name, whose work is kept`,
        )
      return 'same'
    }
    if (hasLoggedOut || (this.#subject !== null && subjectOf(token) === this.#departed))
      return 'other'
    if (this.#subject === null || this.#options.offline === true) return 'same'
    return this.#certainty === 'presumed' ? 'first' : 'other'
  }

  /**
   * From now on this node works for the token's subject.
   * @param {string} token
   */
  useToken(token) {
    const { user } = this.stamp
    const { url } = this.#options.channel
    const login = readLogin()
    this.#subject = subjectOf(token)
    this.#certainty = 'confirmed'
    this.warnIfOther(this.#options.offline === true && this.#login !== ENDED ? user : undefined)
    // The app's token function may return the last user's tokens for a while. Only a newer node can
    // tell that this user is back.
    const isBehind = login.id < this.#newest && (login.id !== '' || this.#departed === null)
    const hasDeparted =
      this.#departed !== undefined &&
      (isBehind || [this.#departed, login.earlier[0]?.users[url]].includes(this.#subject))
    const isKnown = login.id === this.#newest && login.users[url] === this.#subject
    this.#login = hasDeparted && !isKnown ? ENDED : this.#newest
    if (isKnown || this.#login !== login.id) return
    try {
      writeUsers({ id: login.id, users: { ...login.users, [url]: this.#subject } })
    } catch (error) {
      this.#report(
        'STORAGE_FAILED',
        `localStorage cannot store who is logged in (${error}): pages without a token will not show saved work`,
      )
    }
  }
}
