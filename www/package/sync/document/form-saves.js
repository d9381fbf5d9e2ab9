// Saves the forms of `saveChanges`. The rule: a save is the difference from what its author saw.
// That is `from`, or else what the same form has saved last, so a repeated save changes nothing.
//
// A form is recognized by its path and its `from`. Once the document shows that value again, a new
// form may open with it, so the old one is forgotten. That also happens when another form saves that
// value, because an app may pass each saved value as the next `from`.
import { fail } from '../../common/errors.js'
import { findValue, withValue } from '../data/app-path.js'
import { enter } from '../data/scope.js'
import { isPlain, pick } from '../data/values.js'
import { isSame } from '../data/same.js'
import { FormHistory } from './form-history.js'
import { checkIds, completed, mergeForm } from './form-values.js'

/** @import { Found } from '../data/app-path.js' */
/** @import { Update } from '../data/change.js' */
/** @import { Step } from '../data/paths.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { DocumentConnection } from './document-connection.js' */
/** @import { SharedDocument } from './shared-document.js' */
/**
 * @typedef {object} Form One call of `saveChanges`.
 * @property {Step[]} path
 * @property {any} from
 * @property {any} to
 * @property {{ path: string[], value: unknown }} dropped What the app gets back if it is not sent.
 */

/** How many forms a page remembers. */
const MAX_FORMS = 1000

/**
 * A form shows a missing value as an empty one, such as `''` or `null`.
 * @type {(value: unknown, ofForm: unknown) => boolean}
 */
const fieldShows = (value, ofForm) => (value === undefined ? !ofForm : isSame(value, ofForm))

/**
 * Whether a value of the document is what a form has. The form may lack some of its properties.
 * @type {(value: any, ofForm: any) => boolean}
 */
const shows = (value, ofForm) =>
  isPlain(value) && isPlain(ofForm)
    ? Object.keys(ofForm).every((key) => fieldShows(value[key], ofForm[key]))
    : fieldShows(value, ofForm)

/**
 * Whether a value has most of a form's properties. Another type of item may have the same id.
 * @type {(value: unknown, ofForm: unknown) => boolean}
 */
const isAlike = (value, ofForm) => {
  if (!isPlain(ofForm)) return value !== undefined || !ofForm
  const keys = Object.keys(ofForm).filter((key) => key !== 'id')
  return keys.filter((key) => key in Object(value)).length >= keys.length * (2 / 3)
}

export class FormSaves {
  #document
  #connection
  #scope
  /**
   * In the order of their last saves.
   * @type {FormHistory[]}
   */
  #histories = []
  /**
   * The saves that need the stored state, while the page does not have it.
   * @type {Form[]}
   */
  waiting = []
  /**
   * The saves that are in the document's state, but that its connection has not taken yet. During a
   * held gesture, they stay until it ends.
   * @type {NonNullable<Update['forms']>}
   */
  unsent = []

  /**
   * @param {SharedDocument} document
   * @param {DocumentConnection} connection
   */
  constructor(document, connection) {
    this.#document = document
    this.#connection = connection
    this.#scope = connection.scope
  }

  /** @param {Form} form */
  save(form) {
    this.#document.listeners.add(this.#update)
    // The engine knows of a move only once it is sent.
    if (!findValue(this.#document.state, form.path, this.#scope)) this.#document.queue.flush()
    try {
      this.#document.set((state) => this.#changesOf(form, state))
    } catch (/** @type {any} */ error) {
      this.#document.reject(error, { dropped: [form.dropped] })
    }
  }

  /** Forgets the forms whose first value the document shows again. */
  forgetOld() {
    const { state } = this.#document
    this.#histories = this.#histories.filter((history) => {
      const previous = history.found
      const found = (history.found = findValue(state, history.path, this.#scope, previous))
      return !found || found.value === previous?.value || !shows(found.value, history.from)
    })
  }

  #update = () => {
    this.forgetOld()
    // Canceling a gesture must not discard a save that has waited from before it.
    if (this.waiting.length === 0 || this.#document.held) return
    for (const form of this.waiting.splice(0)) {
      this.save(form)
      // Two saves in one change would count as a replacement of the word that both have edited.
      this.#document.queue.flush()
    }
    this.#document.notify()
  }

  /** @type {(form: Form, state: Slices) => Slices} */
  #changesOf(form, state) {
    const { path } = form
    const history =
      this.#histories.findLast((it) => isSame([it.path, it.from], [path, form.from])) ??
      new FormHistory(path, form.from)
    const from = history.written
    const found = findValue(state, path, this.#scope) ?? this.#findMoved(state, form)
    if (this.#needsStoredState(found, from)) {
      this.waiting.push(form)
      return {}
    }
    if (found) checkIds(state, found, this.#scope)

    const ids = found?.ids ?? form.dropped.path
    const scope = ids.reduce(enter, this.#scope)
    const to = completed(form.to, from, scope)
    if (isSame(from, to)) return {}
    const { value, dropped, isDeleted } = mergeForm(
      { from, to, texts: history.texts },
      found,
      scope,
    )
    this.#connection.reportDropped(ids.map(String), dropped)
    if (!found || isDeleted) return {}

    history.found = found
    const others = this.#histories.filter(
      (it) => it !== history && !(isSame(it.path, path) && isSame(it.from, to)),
    )
    this.#histories = [...others, history].slice(-MAX_FORMS)
    const onSettled = history.add(to, scope)
    if (value === found.value) {
      onSettled(true)
      return {}
    }
    this.unsent.push({ onSettled })
    const next = withValue(state, found.keys, value)
    const keys = Object.keys({ ...state, ...next }).filter((key) => next[key] !== state[key])
    return pick(next, keys)
  }

  /**
   * Until a page has the stored state, it shows defaults. A form that has opened with other data,
   * such as a restored draft, must not take that for a deletion.
   * @type {(found: Found | undefined, from: unknown) => boolean}
   */
  #needsStoredState(found, from) {
    if (this.#connection.freshness !== 'early') return false
    if (!found) return true
    const initial = findValue(this.#document.initial, found.ids, this.#scope)
    return isSame(found.value, initial?.value) && !shows(found.value, from)
  }

  /**
   * Looks for a value whose item, or an item around it, has moved to another list.
   * @type {(state: Slices, form: Form) => Found | undefined}
   */
  #findMoved(state, { path, from }) {
    for (let end = path.length; end > 1; end--) {
      const candidates = this.#connection.pathsOfMoved(`${path[end - 1]}`).flatMap((item) => {
        const found = findValue(state, [...item, ...path.slice(end)], this.#scope)
        return found && isAlike(found.value, from) ? [found] : []
      })
      if (candidates.length === 1) return candidates[0]
    }
    return undefined
  }

  /**
   * Hands the waiting saves back.
   * @param {any} error
   */
  drop(error) {
    const dropped = this.waiting.splice(0).map(({ dropped }) => dropped)
    if (dropped.length > 0) this.#document.reject(error, { dropped })
  }

  close() {
    this.#document.listeners.delete(this.#update)
    this.#histories = []
    this.drop(fail('CLOSED', 'the document is closed'))
  }
}
