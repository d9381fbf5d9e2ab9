// The `TextSource` that binds a text field to a string in a document, or in a Redux or Zustand
// store.
import { isId, patternsOf, scopeAt } from '../data/scope.js'
import { hostOf } from '../../common/host-of.js'
import { badArgument } from '../../common/options.js'
import { internalsOf, isShared } from '../../common/source.js'
import { carryOver } from '../../addons/text/align.js'
import { runsFrom } from '../../addons/text/ranges.js'
import { withHistory } from '../../addons/text/spans.js'
import { findText, withText } from './text-path.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Path } from '../merge/identity.js' */
/** @import { Found } from './text-path.js' */
/** @import { Snapshot, TextSource } from '../../addons/text/text-field.js' */

/** The baseline of a text whose history the page does not have, as before the engine has loaded. */
const UNKNOWN = { revision: -1, seen: [] }

/** @param {Found | undefined} found */
const textOf = (found) => (typeof found?.value === 'string' ? found.value : '')

/** @implements {TextSource} */
export class StoreText {
  #store
  /** @type {Id[]} */
  #path
  #set
  /** @type {(() => void) | undefined} */
  #onChange
  /**
   * What the last lookup has found. `stored` is the text as the merge engine knows it.
   * @type {{ found?: Found, snapshot?: Snapshot, stored?: { path: Path } }}
   */
  #last = {}

  /**
   * @param {any} store
   * @param {unknown} path
   * @param {(text: string) => void} [set]
   */
  constructor(store, path, set) {
    const steps = typeof path === 'string' ? path.split('.') : path
    if (!Array.isArray(steps) || steps.length === 0 || !steps.every(isId))
      throw badArgument('bindText', "a key, or a path such as ['cards', id, 'text']", path)
    if (typeof store?.getState !== 'function' || typeof store.subscribe !== 'function')
      throw badArgument('bindText', 'a document or a store', store)
    if (typeof (set ?? (isShared(store) ? store.set : store.setState)) !== 'function')
      throw badArgument('bindText', 'a function that stores the new text', set)
    this.#store = store
    this.#path = steps
    this.#set = set
  }

  /** Zustand has `node` and `undo` under `conflux`. */
  get #controls() {
    return this.#store.conflux ?? this.#store
  }

  get #engine() {
    return hostOf(this.#controls.node)?.machine.hooks.texts
  }

  get #state() {
    return isShared(this.#store) ? this.#store.get() : this.#store.getState()
  }

  get undo() {
    return isShared(this.#store) ? this.#store : this.#controls.undo
  }

  get location() {
    const owner = internalsOf(this.#store)?.document ?? this.#store
    return { owner, state: this.#state, path: JSON.stringify(this.#locate()?.keys) }
  }

  /** @param {TextSource} previous */
  continues(previous) {
    if (!(previous instanceof StoreText) || previous.#store !== this.#store) return false
    if (JSON.stringify(previous.#path) !== JSON.stringify(this.#path)) return false
    this.#last = previous.#last
    return true
  }

  /** @param {() => void} callback */
  subscribe(callback) {
    const stop = this.#store.subscribe(callback)
    this.#onChange = callback
    return () => {
      this.#onChange = undefined
      stop()
    }
  }

  /** @type {(state: unknown, path: Id[]) => Found | undefined} */
  #find(state, path) {
    const rules = (internalsOf(this.#store)?.options ?? { merge: this.#engine?.rules }).merge
    return findText(state, path, scopeAt([], [], patternsOf(Object(rules))), this.#last.found?.keys)
  }

  #locate() {
    const { stored } = this.#last
    const found = this.#find(this.#state, this.#path)
    const moved = !found && stored && this.#engine?.follow(stored.path)
    return (this.#last.found = moved ? this.#find(this.#state, moved) : found)
  }

  /** @type {(found: Found | undefined) => Snapshot} */
  #refresh(found) {
    const [engine, text] = [this.#engine, textOf(found)]
    const sent = found && engine && this.#find(engine.state, found.ids)
    const stored = sent && engine.describe(sent.keys)
    if (stored) this.#last.stored = stored
    const { shared, baseline } =
      stored && textOf(sent) === text ? stored : { shared: text, baseline: UNKNOWN }
    return (this.#last.snapshot = { shared, baseline, ...withHistory(shared) })
  }

  read() {
    const [found, { snapshot }] = [this.#locate(), this.#last]
    // The item is not at its path. The engine can tell a move from a removal only once the page's
    // change is sent, so look again in a microtask.
    if (!found && snapshot && this.#engine?.hasUnsent) {
      queueMicrotask(() => this.#onChange?.())
      return snapshot
    }
    const isCurrent = snapshot?.text === textOf(found) && snapshot.baseline !== UNKNOWN
    return isCurrent ? snapshot : this.#refresh(found)
  }

  /** @type {TextSource['edit']} */
  edit(replacement, shown, baseline) {
    const found = this.#locate()
    if (!found) return ''
    const { shared, text: from } = this.#refresh(found)
    // During an IME composition, the field does not show the edits of others, so the replacement
    // must be mapped onto the current text.
    const replacements =
      shown === from
        ? [replacement]
        : carryOver(runsFrom(withHistory(shared), baseline, shown), replacement)[1]
    let to = from
    for (const { at, end, insert } of replacements) to = to.slice(0, at) + insert + to.slice(end)
    const ranges = replacements.map(({ at, end, insert }) => ({ at, end, length: insert.length }))
    const set = () => this.#write(found.keys, to)
    if (this.#engine) this.#engine.send({ from, to, ranges }, set)
    else set()
    return to === from ? '' : (this.read().edits.at(-1) ?? '')
  }

  /** @type {(keys: Id[], text: string) => void} */
  #write([key, ...rest], text) {
    if (this.#set) return this.#set(text)
    const changes = { [key]: withText(this.#state[key], rest, text) }
    if (isShared(this.#store)) this.#store.set(changes)
    else this.#store.setState(changes)
  }
}
