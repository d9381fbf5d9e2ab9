// What a node does when its user logs out, is refused, or changes: it keeps that user's work for
// their next login, and neither shows nor sends it.
import { fail } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { Journals } from './journals.js' */

export class Logins {
  #host
  #journals
  #user

  /**
   * @param {JournalHost} host
   * @param {Journals} journals
   */
  constructor(host, journals) {
    this.#host = host
    this.#journals = journals
    this.#user = journals.user
  }

  /** A logout may have begun the login with this id. */
  handleLogin(id = '') {
    this.#user.refresh(id)
    for (const job of jobs()) if (job.isResend && !this.#user.isLoggedIn) job.end()
    this.finishLogout()
  }

  /** Empties and disconnects the node if its user has logged out. */
  finishLogout() {
    if (this.#journals.isClosed || !this.#user.hasLoggedOut) return
    this.#keepForOwner()
    this.#user.handle({ type: 'forget' })
    this.#journals.reopen()
    this.#host.channel.logOut?.()
    this.#host.refreshStatus()
  }

  /**
   * Called with each token before a connection uses it. Returns whether it may.
   * @param {string | undefined} token
   */
  useToken(token) {
    this.finishLogout()
    if (token) return this.#use(this.#user.subjectOf(token))
    this.#user.handle({ type: 'miss' })
    return true
  }

  /** A relay that checks no tokens has let the node in without one. */
  handleAdmission() {
    if (this.#user.isAway) this.#use(this.#user.subjectOf(''))
  }

  /**
   * The server refuses to let the node in.
   * @param {string} [subject] Whom it refuses, if it knows.
   */
  handleRefusal(subject) {
    const user = this.#user
    this.finishLogout()
    if (this.#journals.isClosed) return
    // Only a token binds a name.
    const isKnown = subject !== undefined && (!user.isUnbound || subject === user.stamp.name)
    if (isKnown) return void this.#use(subject, true)
    const { user: known, name } = user.stamp
    const hides = !user.isAway && (known ?? name) !== null
    if (hides) this.#host.empty()
    user.refuse()
    if (!hides) return
    // The promises stay pending, because the same user is the most likely one to log in next.
    this.#host.core().hide(true)
    this.#journals.clearShown()
    this.#journals.reopen()
    this.#host.refreshStatus()
  }

  /** Throws if nobody can tell whose perform this is. */
  checkPerform() {
    if (this.#user.isAway)
      throw fail('UNAUTHORIZED', 'nobody is logged in: call reconnect() after the next login')
  }

  /** @param {string} subject */
  #use(subject, isRefused = false) {
    const [user, journals] = [this.#user, this.#journals]
    const [change, wasAway] = [user.compare(subject), user.isAway]
    if (change === 'leftover') return false
    if (change === 'other') this.#keepForOwner()
    if (change === 'first') {
      this.#host.empty(true, isRefused)
      journals.clearShown()
    }
    // Nobody can tell who has edited since the logout.
    if (wasAway && user.subject === null) this.#host.handedBack.inMemory = []
    user.use(subject)
    if (!wasAway && change === 'same' && JSON.stringify(user.stamp) === journals.openedAs)
      return true
    this.#host.core().hide(false)
    journals.reopen()
    const { own } = journals.set
    if (own.database) own.write((log) => log.restamp()).catch(() => {})
    this.#host.refreshStatus()
    return true
  }

  /**
   * Leaves the pending performs in storage for their owner's next login, and shows nothing of that
   * user any more.
   */
  #keepForOwner() {
    const { set, writer } = this.#journals
    const { core, tickets, handedBack, empty } = this.#host
    empty()
    // The core takes turns, and notifies the page, before the performs are discarded.
    core().hide(true)
    this.#journals.clearShown()
    const sentBefore = core().sentBefore()
    writer.saveTail()
    const fate = writer.isSaved ? "it is saved for its user's next login" : 'it could not be saved'
    const why = `the user changed while this perform was pending, and ${fate}`
    const [unknown, unsent] = [fail('OUTCOME_UNKNOWN', why), fail('NOT_SENT', why)]
    if (writer.isSaved) tickets.stored.add(unknown)
    // The app hears of these only when the list is the next user's.
    handedBack.ignored.add(unknown).add(unsent)
    set.rejectPending((ticket) => (writer.isSaved || ticket < sentBefore ? unknown : unsent))
    core().hide(false)
  }
}
