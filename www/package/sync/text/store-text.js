// The `TextSource` that binds a text field to a string in a document, or in a Redux or Zustand
// store.
import { patternsOf, scopeAt } from '../data/scope.js'
import { isProduction } from '../../common/development.js'
import { hostOf, progressOf } from '../../common/host-of.js'
import { badArgument, invalid } from '../../common/options.js'
import { followNode, internalsOf, isShared, nodeOf, subscribeTo } from '../../common/source.js'
import { copyWithParts, originalOf } from '../../common/tables.js'
import { carryOver } from '../../addons/text/align.js'
import { runsFrom } from '../../addons/text/ranges.js'
import { withHistory } from '../../addons/text/spans.js'
import { checkedPath, findText, withValue } from '../data/app-path.js'
import { DEEP, STORED_DEEP, parsePath, spellPath } from '../data/paths.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Path } from '../merge/identity.js' */
/** @import { Found } from '../data/app-path.js' */
/** @import { Step } from '../data/paths.js' */
/** @import { Snapshot, TextSource } from '../../addons/text/text-field.js' */

/** The baseline of a text whose history the page does not have, as before the engine has loaded. */
const UNKNOWN = { revision: -1, seen: [] }

/** @param {Found | undefined} found */
const textOf = (found) => (typeof found?.value === 'string' ? found.value : '')

/**
 * Whether a rule's path matches a field's, in which `*` may be any id.
 * @type {(path: Step[], ids: Id[]) => boolean}
 */
const fits = (path, ids) => {
  if (path.length === 0 || ids.length === 0) return path.length === ids.length
  const [[step, ...rest], [id, ...inner]] = [path, ids]
  if (step === DEEP) return fits(rest, ids) || fits(path, inner)
  return (id === '*' || (step ?? `${id}`) === `${id}`) && fits(rest, inner)
}

/** @implements {TextSource} */
export class StoreText {
  #store
  /** @type {Step[]} */ #path
  #set
  /** @type {(() => void) | undefined} */
  #onChange
  /**
   * What the last lookup has found. `stored` is the text as the merge engine knows it.
   * @type {{ found?: Found, snapshot?: Snapshot, stored?: { path: Path }, hasWarned?: boolean }}
   */
  #last = {}

  /**
   * @param {any} store
   * @param {unknown} path
   * @param {(text: string) => void} [set]
   */
  constructor(store, path, set) {
    this.#path = checkedPath('bindText', path, 1)
    if (typeof store?.getState !== 'function' || typeof store.subscribe !== 'function')
      throw badArgument('bindText', 'a document or a store', store)
    if (typeof (set ?? (isShared(store) ? store.set : store.setState)) !== 'function')
      throw badArgument('bindText', 'a function that stores the new text', set)
    this.#store = store
    this.#set = set
    if (!this.#path.includes(DEEP)) this.#requireRule(spellPath(this.#path))
  }

  /**
   * Throws if the text is shared without the kind `text`, where one user's typing would erase
   * another's. A store has no rules until it connects, so each edit asks again.
   * @param {Id[]} ids
   */
  #requireRule(ids) {
    const options = internalsOf(this.#store)?.options
    const { local = [] } = options ?? {}
    /** @param {string} name */
    const isAround = (name) => ids.some((_, i) => fits(parsePath(name), ids.slice(0, i + 1)))
    const isSent = options
      ? !(Array.isArray(local) ? local : Object.keys(local)).some(isAround)
      : this.#engine?.isSynced(ids)
    const [rules, deep] = this.#rules
    const hasRule = Object.keys(rules).some(
      (name) => rules[name]?.kind === 'text' && fits(parsePath(name, deep), ids),
    )
    if (isSent && !hasRule)
      throw invalid(
        `a field is bound to \`${ids.join('.')}\`, which needs the rule \`{ kind: 'text' }\` in \`merge\`: add it with a \`*\` for each id, or \`**\` for any depth`,
      )
  }

  /**
   * The rules of `merge`, and how they spell `**`.
   * @returns {[Record<string, any>, string?]}
   */
  get #rules() {
    const options = internalsOf(this.#store)?.options
    return options ? [Object(options.merge)] : [Object(this.#engine?.rules), STORED_DEEP]
  }

  /** Zustand has `node` and `undo` under `conflux`. */
  get #node() {
    return isShared(this.#store) ? nodeOf(this.#store) : this.#controls.node
  }

  get #controls() {
    return this.#store.conflux ?? this.#store
  }

  get #engine() {
    return hostOf(this.#node)?.machine.hooks.texts
  }

  get #state() {
    return isShared(this.#store) ? originalOf(this.#store.get()) : this.#store.getState()
  }

  get undo() {
    return isShared(this.#store) ? this.#store : this.#controls.undo
  }

  get isReadOnly() {
    const engine = this.#engine
    if (!engine || progressOf(this.#node).access !== 'read') return false
    return engine.isSynced(this.#locate()?.ids ?? spellPath(this.#path))
  }

  group() {
    if (!isShared(this.#store)) return this.undo?.group?.()
    // If the engine loads meanwhile, its last step has the edits so far.
    const first = nodeOf(this.#store)
    return followNode(this.#store, (node) => this.#engine?.group(node !== first))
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
    const stop = subscribeTo(this.#store, callback)
    this.#onChange = callback
    return () => {
      this.#onChange = undefined
      stop()
    }
  }

  /** @type {(state: unknown, path: Step[]) => Found | undefined} */
  #find(state, path) {
    return findText(state, path, scopeAt([], [], patternsOf(...this.#rules)), this.#last.found)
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
    const sent = found && engine && this.#find(engine.state, engine.toJsonPath(found.ids))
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

  /** @type {TextSource['replace']} */
  replace(replacement, shown, baseline) {
    const found = this.#locate()
    if (!found && !this.#set) return this.#refuse()
    if (found) this.#requireRule(found.ids)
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
    const set = () => this.#write(found?.keys ?? [], to)
    try {
      if (this.#engine) this.#engine.send({ from, to, ranges }, set)
      else set()
    } catch (error) {
      if (found) throw error
      // A storing function may take for granted that its item exists.
      return this.#refuse(error)
    }
    if (!found && !this.#locate()) return this.#refuse()
    return to === from ? '' : (this.read().edits.at(-1) ?? '')
  }

  /**
   * Explains why the field takes no input, unless its item was deleted or may still load.
   * @param {unknown[]} causes
   */
  #refuse(...causes) {
    const isLoading = isShared(this.#store) && !this.#store.status().hasState
    if (isProduction() || isLoading || this.#last.stored || this.#last.hasWarned) return undefined
    this.#last.hasWarned = true
    const path = spellPath(this.#path).join('.')
    console.warn(
      `conflux: a field refuses input, because \`${path}\` leads to no text. Name list items by their ids, or pass a storing function that creates the item`,
      ...causes,
    )
    return undefined
  }

  /** @type {(keys: Id[], text: string) => void} */
  #write([key, ...rest], text) {
    if (this.#set) return this.#set(text)
    const value = this.#state[key]
    if (isShared(this.#store)) this.#store.set({ [key]: withValue(value, rest, text) })
    else this.#store.setState({ [key]: withValue(value, rest, text, copyWithParts) })
  }
}
