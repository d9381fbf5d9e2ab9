// Tells a page which parts of its committed changes the judge has dropped, or placed by an estimate.
import { isDevelopment } from '../../common/development.js'
import { fail } from '../../common/errors.js'
import { fingerprint } from '../merge/identity.js'

/** @import { Dropped } from '../data/change.js' */
/** @import { Action } from '../data/values.js' */
/** @import { Replica } from './replica.js' */

/** How many parts an error message names, and how many characters of each value it quotes. */
const [MAX_NAMED, MAX_QUOTED] = [3, 100]

export class Reports {
  #replica
  /** The fingerprints of the stored changes that have been reported. */
  #stored = new Set()

  /** @param {Replica} replica */
  constructor(replica) {
    this.#replica = replica
  }

  /** @param {Dropped[]} parts */
  #listOf(parts) {
    const named = parts.slice(0, MAX_NAMED).map(({ path, value }) => {
      const quoted = JSON.stringify(value)?.slice(0, MAX_QUOTED)
      return `\`${this.#replica.layout.appPath(path).join('.')}\`${quoted ? ` (${quoted})` : ''}`
    })
    const more = parts.length > MAX_NAMED ? ` and ${parts.length - MAX_NAMED} more` : ''
    return named.join(', ') + more
  }

  /**
   * A rejection updates the page, so this waits until the other commits of the turn have arrived.
   * @type {(change: Action, code: string, message: string) => void}
   */
  #reject(change, code, message) {
    queueMicrotask(() => this.#replica.reject(change, fail(code, message)))
  }

  /** @param {Action} change As it was committed. */
  committed(change) {
    const { dropped, estimated, missed } = change
    if (missed && isDevelopment() && process.env.NODE_ENV !== 'production')
      this.#replica.layout.warn(
        `an edit of ${this.#listOf([{ path: missed[0].path }])} did nothing, because somebody has removed its item, which has no id. To get a rejection for that, give the list the rule \`{ kind: 'keyed' }\`, or the name of its items' id as its rule`,
      )
    if (estimated)
      this.#reject(
        { ...change, dropped: undefined },
        'TEXT_CONFLICT',
        `the edit of ${this.#listOf(estimated)} was saved, but its place is an estimate, because others have changed too much of that text meanwhile: ask the user to check it`,
      )
    if (dropped) this.dropped(change, this.#replica.sender.recover(change))
  }

  /**
   * The same for a change that an earlier page has stored. It arrives as a commit, as a result, or as
   * both.
   * @param {Action} change
   */
  committedStored(change) {
    if (!change.dropped && !change.estimated && !change.missed) return
    const key = fingerprint(change)
    if (!this.#stored.has(key)) this.committed(change)
    this.#stored.add(key)
  }

  /** @type {(change: Action, parts: Dropped[]) => void} */
  dropped(change, parts) {
    if (parts.length === 0) return
    const dropped = parts.map(({ path, value }) => ({ path, value }))
    this.#reject(
      { ...change, dropped },
      'SYNC_CONFLICT',
      `the change to ${this.#listOf(dropped)} no longer fits the shared data, and was dropped: \`dropped\` has the values, or only the path of a move or a removal`,
    )
  }
}
