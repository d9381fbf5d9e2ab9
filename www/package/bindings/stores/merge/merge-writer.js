// Makes a page's changes with the option `merge`. It keeps the keys of the items that the store
// shows, because the store's state has none.
import { enter, enterItem, toShared } from '../data/scope.js'
import { META, isContainer, isSameKind, own, pick } from '../data/values.js'
import { Cell } from './cell.js'
import { compareParts } from './compare.js'
import { Draft } from './draft.js'
import { fingerprint, keySource } from './identity.js'
import { LongStrings } from './long-strings.js'
import { baseOf } from './merge-state.js'
import { Editor } from './operations.js'
import { joinRuns } from './runs.js'

/** @import { Dropped, Freshness, Writer, Written } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Scope } from '../data/scope.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { MergeMeta } from './draft.js' */
/** @import { Edit } from './operations.js' */

/**
 * What was computed from old data must not overwrite a list or object that the page has not seen.
 * @type {(edit: Edit, before: unknown, freshness: Freshness) => Edit}
 */
const guarded = (edit, before, freshness) => {
  if (freshness === 'live') return edit
  if (edit.op === 'add') return { ...edit, isGuarded: true }
  if (edit.op !== 'set' || !(isContainer(before) || isContainer(edit.value))) return edit
  // A page with a cached copy has seen what it removes.
  const isKnown = freshness === 'cached' && edit.value === undefined
  return isKnown ? edit : { ...edit, expects: fingerprint(before) }
}

/** @implements {Writer} */
export class MergeWriter {
  #parts
  #rules
  #newKey = keySource([Math.random(), Math.random()])
  #strings = new LongStrings()
  /** The state that the store has last taken over, with the page's edits since. */
  #draft
  /**
   * The store's values that correspond to the draft.
   * @type {Slices}
   */
  #shown = {}
  /**
   * The base of each path in the draft: see draft.js. It is `null` if the store has changed without
   * an edit, so that some keys exist only here.
   * @type {Record<string, string | null>}
   */
  #bases = {}

  /** @param {{ parts: Part[], merge?: MergeMeta['rules'] }} model */
  constructor({ parts, merge = {} }) {
    this.#parts = parts
    this.#rules = merge
    this.#draft = new Draft({ [META]: { merge: { paths: [], rules: merge, ids: {} } } }, parts)
  }

  /** @type {(state: Slices, shown: Slices) => void} */
  show(state, shown) {
    this.#draft = new Draft(state, this.#parts)
    this.#bases = { ...state[META].merge.bases }
    this.#shown = pick(
      shown,
      Object.keys(this.#bases).filter((name) => name in shown),
    )
  }

  /** @type {(state: Slices, part: Part) => Map<unknown, unknown>} */
  counterparts(state, { name, scope }) {
    const pairs = new Map()
    /** @type {(shown: any, old: Cell, next: Cell, scope: Scope) => void} */
    const visit = (shown, old, next, scope) => {
      if (scope.local.length === 0 || old.value === next.value) return
      if (!isSameKind(shown, next.value) || !isSameKind(shown, old.value)) return
      const indexes = new Map(old.isList ? old.items.map(({ key }, i) => [key, i]) : [])
      for (const child of next.children.filter(({ value }) => isContainer(value))) {
        const { key, value } = child
        const index = indexes.get(key)
        if (next.isObject)
          visit(own(shown, `${key}`), old.field(`${key}`), child, enter(scope, key))
        else if (index !== undefined)
          visit(shown[index], old.items[index], child, enterItem(scope, value, index))
        if (next.isList && value.id === undefined) pairs.set(value, shown[index ?? -1])
      }
    }
    visit(this.#shown[name], this.#draft.root(name), new Draft(state).root(name), scope)
    return pairs
  }

  /**
   * Makes the draft show what the store showed before a change.
   * @type {(parts: Part[], before: Slices, unwritten: string[]) => void}
   */
  #align(parts, before, unwritten) {
    for (const part of parts) {
      const { name, scope } = part
      const root = this.#draft.root(name)
      if (unwritten.includes(name) || !Object.hasOwn(this.#bases, name)) {
        // The page sends this as the path's first value.
        root.set(before[name] === undefined ? undefined : toShared(before[name], scope))
        this.#bases[name] = baseOf({ rules: this.#rules }, root.value)
      } else {
        const shown = name in this.#shown ? this.#shown : { [name]: root.value }
        const edits = this.#compare([part], shown, before)
        const editor = new Editor(this.#draft)
        for (const edit of edits) editor.apply(edit)
        if (edits.length > 0) this.#bases[name] = null
      }
      this.#shown[name] = before[name]
    }
  }

  /** @type {(parts: Part[], before: Slices, after: Slices, between?: Slices[]) => Edit[]} */
  #compare(parts, before, after, between) {
    return compareParts(parts, before, after, { draft: this.#draft, newKey: this.#newKey, between })
  }

  /** @type {Writer['write']} */
  write(parts, { before, after, between }, { freshness, unwritten, isConnected, maxLength }) {
    const changed = parts.filter(({ name }) => !Object.is(before[name], after[name]))
    this.#align(changed, before, unwritten)
    const edits = this.#compare(parts, before, after, between)
    if (maxLength && JSON.stringify(joinRuns(edits)).length > maxLength) return undefined
    for (const { name } of changed) this.#shown[name] = after[name]
    const paths = edits.flatMap((edit) => [edit.path, (edit.op === 'move' && edit.to) || edit.path])
    const names = [...new Set(paths.map(([name]) => `${name}`))]
    return this.#send(edits, names, freshness, isConnected)
  }

  /** @type {(edits: Edit[], names: string[], freshness: Freshness, isConnected: boolean) => Written} */
  #send(edits, names, freshness, isConnected) {
    const editor = new Editor(this.#draft)
    const prepared = edits.map((edit) => {
      const before = edit.op === 'set' ? this.#read(edit.path) : undefined
      editor.apply(edit)
      return this.#strings.prepare(guarded(edit, before, freshness), before, isConnected)
    })
    return {
      names,
      fields: { edits: joinRuns(prepared.map(([edit]) => edit)), bases: pick(this.#bases, names) },
      onSettled: () => prepared.forEach(([, settle]) => settle?.()),
    }
  }

  /** @param {Edit['path']} path */
  #read(path) {
    const cell = this.#draft.locate(path)
    return cell instanceof Cell ? cell.value : undefined
  }

  /**
   * The string that a pending range stands for, so that the page keeps showing it.
   * @param {Edit} edit
   */
  wholeOf = (edit) => (edit.op === 'splice' ? this.#strings.find(edit.path)?.latest : undefined)

  /** @type {(change: Action, send: (again: Written) => void) => Dropped[]} */
  recover({ dropped }, send) {
    /** @param {Dropped} entry */
    const isRecovered = ({ string: path }) => {
      const writing = path && this.#strings.find(path)
      if (!writing) return false
      // A later write of the whole string is pending already.
      if (writing.wholes > 0) return true
      // The user may have undone it, or replaced the object that has it.
      if (this.#read(path) !== writing.latest.value) return false
      send(this.#send([writing.latest], [`${path[0]}`], 'live', false))
      return true
    }
    return dropped.filter(/** @param {Dropped} entry */ (entry) => !isRecovered(entry))
  }
}
