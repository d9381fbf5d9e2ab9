// What a node does when its user logs out or changes: it keeps that user's work for their next
// login, and neither shows nor sends it.
import { fail } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { Journals } from './journals.js' */

export class Logins {
  #host
  #journals
  #user
  /** Cleared when the node has put away the work of a user who has logged out. */
  hasUser = true

  /**
   * @param {JournalHost} host
   * @param {Journals} journals
   */
  constructor(host, journals) {
    this.#host = host
    this.#journals = journals
    this.#user = journals.user
  }

  /** A logout has begun the login with this id. */
  handleLogin(id = '') {
    this.#user.refresh(id)
    this.hasUser = true
    for (const job of jobs()) if (job.isResend && !this.#user.isLoggedIn) job.end()
    if (!this.#host.channel.connected) this.handleOutage()
  }

  /**
   * Called with each token before a connection uses it. Throws if the node must not use it.
   * @param {string | undefined} token
   */
  useToken(token) {
    const [user, journals] = [this.#user, this.#journals]
    if (!token) {
      user.missToken()
      return this.handleOutage()
    }
    const change = user.compare(token)
    if (change === 'other') this.#keepForOwner()
    if (change === 'first') journals.clearShown()
    user.useToken(token)
    this.hasUser = true
    if (change === 'same' && JSON.stringify(user.stamp) === journals.openedAs) return
    journals.reopen()
    const { own } = journals.set
    if (own.database) own.write((log) => log.restamp()).catch(() => {})
  }

  /** The node has no connection. After a logout, it cannot finish that user's work any more. */
  handleOutage() {
    if (this.#journals.isClosed || !this.hasUser || !this.#user.hasLoggedOut) return
    this.hasUser = false
    this.#keepForOwner()
    this.#user.forget()
    // A connection that is being opened has the last user's token.
    this.#host.channel.changeSecret?.()
    this.#journals.reopen()
  }

  /**
   * Leaves the pending performs in storage for their owner's next login, and shows nothing of that
   * user any more.
   */
  #keepForOwner() {
    const { set, writer } = this.#journals
    this.#journals.clearShown()
    writer.saveTail()
    const fate = writer.isSaved ? "it is saved for its user's next login" : 'it could not be saved'
    const why = `the user changed while this perform was pending, and ${fate}`
    set.rejectPending(fail('OUTCOME_UNKNOWN', why), writer.isSaved)
  }
}
