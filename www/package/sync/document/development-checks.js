// In development, warns about code that works with local state, but loses data once the state is
// shared.
import { recordsById } from '../data/item-identity.js'
import { enter, isEqual, isLocal } from '../data/scope.js'
import { isPlain } from '../data/values.js'

/** @import { Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Branch } from '../data/branch.js' */
/** @import { SharedDocument } from './shared-document.js' */

const NOTICE = `position: fixed; inset: auto 16px 16px; z-index: 2147483647; max-width: 640px; margin: auto;
  padding: 12px 16px; border-radius: 8px; background: #b3261e; color: white; font: 14px/1.5 system-ui`

/**
 * The path of the first shared property that differs.
 * @type {(before: any, after: any, scope: Scope) => string[]}
 */
const changedPath = (before, after, scope) => {
  if (!isPlain(before) || !isPlain(after)) return []
  const key = Object.keys({ ...before, ...after }).find(
    (key) => !isLocal(scope, key) && !isEqual(before[key], after[key], enter(scope, key)),
  )
  return key === undefined ? [] : [key, ...changedPath(before[key], after[key], enter(scope, key))]
}

/**
 * The id of an object, or else of the nearest one around it that has an id.
 * @param {Branch} branch
 */
const nearestId = ({ path }) => path.map(({ place }) => place.id).find((id) => id !== undefined)

export class DevelopmentChecks {
  #document
  #scope
  #warn
  /** @type {{ branch: Branch, root: Branch }[]} */ #unsavedWrites = []
  /** How many loads or remote changes the app's watchers may be reacting to. */
  #reactions = 0
  hideError = () => {}

  /**
   * @param {SharedDocument} document
   * @param {Scope} scope
   * @param {(message: string, topic?: string) => void} warn
   */
  constructor(document, scope, warn) {
    this.#document = document
    this.#scope = scope
    this.#warn = warn
  }

  /**
   * A document that cannot be opened leaves the page empty, so this says why.
   * @param {{ code?: string, message: string } | null} error
   */
  showError(error) {
    if (error?.code !== 'CANNOT_LOAD' || !globalThis.document?.body) return
    const notice = Object.assign(document.createElement('div'), {
      role: 'alert',
      textContent: `Conflux: ${error.message}. Only development shows this notice.`,
    })
    notice.style.cssText = NOTICE
    document.body.append(notice)
    this.hideError = () => notice.remove()
  }

  /** @type {(before: Slices, after: Slices) => void} */
  checkEdit(before, after) {
    const isOnStartup = globalThis.navigator?.userActivation?.hasBeenActive === false
    const path = this.#reactions > 0 || isOnStartup ? changedPath(before, after, this.#scope) : []
    if (path.length === 0) return
    if (this.#reactions > 0)
      this.#warn(
        `a watcher or effect has changed \`${path.join('.')}\` in response to a load or another user's change. Every page does that, which can erase what others have entered. Make the change in an event handler, or compute the value instead of storing it`,
        `watcher ${path[0]}`,
      )
    else
      this.#warn(
        "the page has changed a shared document before any user input, so every page that opens will overwrite everybody's data. Put starting values into `initial`, or into a store before you attach it",
      )
  }

  /**
   * Frameworks run their watchers at once, or in a microtask that they queue during `show`.
   * @param {() => void} show Shows a load or a remote change.
   */
  watchReactions(show) {
    // Send the attached stores' earlier edits first, so that they do not count as reactions.
    this.#document.collect()
    this.#reactions++
    try {
      show()
    } finally {
      queueMicrotask(() => this.#reactions--)
    }
  }

  /**
   * Vue or Svelte has written to an object that the app had taken out of the document. That is
   * fine if the handler puts it back, or if the app has deleted it.
   * @param {Branch} branch
   * @param {Branch} root The root of its tree.
   */
  afterUnsavedWrite(branch, root) {
    if (this.#unsavedWrites.push({ branch, root }) > 1) return
    queueMicrotask(() => {
      const outside = this.#unsavedWrites.splice(0).filter((it) => it.branch.root !== it.root)
      const ids = outside.map(({ branch }) => nearestId(branch))
      const records = ids.length > 0 && recordsById(this.#document.state, this.#scope)
      if (records && ids.some((id) => id === undefined || records.has(id)))
        this.#warn(
          'an edit was not saved, because its object was replaced by a copy, or has no `id` and was removed. Read the object from `useShared` again, for example by its `id`',
        )
    })
  }
}
