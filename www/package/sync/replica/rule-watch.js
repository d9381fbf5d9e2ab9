// Compares a page's merge rules with the stored ones, which can grow (merge/added-rules.js).
import { asUnsent, fail } from '../../common/errors.js'
import { META } from '../data/values.js'
import { appNameOf, rulesBeyond } from '../merge/added-rules.js'

/** @import { Rules } from '../data/scope.js' */
/** @import { Replica } from './replica.js' */

export class RuleWatch {
  #replica
  /** @type {Rules | undefined} */ #stored
  /** @type {Rules | undefined} The page's rules that are not stored yet. */ added
  /** @type {string | undefined} The path of a stored rule that the page lacks. */ #missing

  /** @param {Replica} replica */
  constructor(replica) {
    this.#replica = replica
  }

  update() {
    const { host, model } = this.#replica
    const stored = Object(host?.announced)[META]?.merge?.rules
    if (stored === this.#stored) return
    this.#stored = stored
    this.added = rulesBeyond(model.merge, stored)
    const wasOutdated = this.#missing !== undefined
    ;[this.#missing] = Object.keys(rulesBeyond(stored, model.merge) ?? {})
    if (this.#missing !== undefined && !wasOutdated) queueMicrotask(() => host?.emitOutdated())
  }

  /** An outdated page would overwrite the typing and clicks of others. */
  requireCurrent() {
    this.update()
    if (this.#missing === undefined) return
    const path = appNameOf(this.#missing, Boolean(this.#replica.model.root))
    const message = `the shared data has a rule for \`${path}\` that this page's \`merge\` lacks: reload the page. To remove a rule, raise \`version\``
    throw asUnsent(fail('OUTDATED', message))
  }
}
