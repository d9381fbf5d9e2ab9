// Queues a document's edits and performs, in order, until its engine has loaded.
import { asUnsent } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'
import { loginStamp } from '../../common/login.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'

/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Call, DocumentConnection } from './document-connection.js' */
/** @import { Form } from './form-saves.js' */
/**
 * @typedef {{ base: Slices, values: Slices, calls: Call[], isOnView: boolean }} Group New values,
 *   the state that they replace, and the performs that follow them.
 */

/** In a page, this also changes with another tab's logout, even before its event has arrived. */
const currentLogin = () => (globalThis.document ? loginStamp() : jobs().logouts)

export class EarlyWork {
  /** @type {Group[]} */
  #groups = []
  /** @type {Form[]} */
  #forms = []
  #login = currentLogin()
  /** The number of edits and performs. */
  count = 0

  /** The edited values, without defaults. */
  get state() {
    const { base, values } = this.#groups.at(-1) ?? {}
    return { ...base, ...values }
  }

  /** The edited values, which are reported as dropped if they are never sent. */
  get values() {
    const saves = this.#forms.map(({ dropped }) => dropped)
    return [...this.#groups.flatMap(({ values }) => defaultsOf(values)), ...saves]
  }

  get hasLoggedOut() {
    return this.#login !== currentLogin()
  }

  /** @type {(shown?: Slices) => Group} */
  #startGroup(shown) {
    const group = { base: shown ?? this.state, values: {}, calls: [], isOnView: Boolean(shown) }
    this.#groups.push(group)
    return group
  }

  /**
   * @param {Slices} changes
   * @param {Slices} [shown] The placeholder state that the user has edited, if the page shows one.
   * @param {boolean} [isStaged] It continues the last edit, so it need not keep `shown` in memory.
   */
  edit(changes, shown, isStaged) {
    const last = this.#groups.at(-1)
    const group = last?.calls.length === 0 && (isStaged || !shown) ? last : this.#startGroup(shown)
    group.values = { ...group.values, ...changes }
    this.count++
  }

  /** @param {Call} call */
  perform(call) {
    const group = this.#groups.at(-1) ?? this.#startGroup()
    group.calls.push(call)
    this.count++
  }

  /** @param {Form} form */
  save(form) {
    this.#forms.push(form)
    this.count++
  }

  /** @param {Error} error */
  rejectPerforms(error) {
    const calls = this.#groups.flatMap(({ calls }) => calls.splice(0))
    this.count -= calls.length
    for (const { reject } of calls) reject(asUnsent(error))
  }

  /** @type {(connection: DocumentConnection, defaults: Defaults) => void} */
  send(connection, defaults) {
    for (const { base, values, calls, isOnView } of this.#groups) {
      if (isOnView) connection.startFromView()
      const before = withDefaults(base, defaults)
      connection.edit(before, withDefaults({ ...before, ...values }, defaults))
      connection.flush()
      for (const call of calls) connection.perform(call)
    }
    if (this.#groups.some(({ calls }) => calls.length > 0)) connection.refresh()
    for (const form of this.#forms) connection.forms.enqueue(form)
  }
}
