// Makes a page's changes. It keeps the keys of the items that the store shows, because the store's
// state has none.
import { isDevelopment } from '../../common/development.js'
import { jsonBytes } from '../data/change.js'
import { withDefaults } from '../data/defaults.js'
import { readParts } from '../data/parts.js'
import { enter, enterItem, isEqual, kindOf, toShared } from '../data/scope.js'
import { META, getIn, isContainer, isSameKind, own, pick } from '../data/values.js'
import { compareParts } from './compare.js'
import { needsInferredHint } from './conflicts.js'
import { Draft } from './draft.js'
import { FieldWriter } from './field-writer.js'
import { fingerprint, keySource } from './identity.js'
import { withNote } from './late-edits.js'
import { LongValues } from './long-values.js'
import { judgeEdits } from './merge-judge.js'
import { baseOf } from './merge-state.js'
import { Editor, countEdit } from './operations.js'
import { appendsNull } from './padding.js'
import { joinRuns } from './runs.js'
import { suggestRule } from './suggestions.js'
import { editOfCurrent, typingIn } from './text-edits.js'
import { hasTexts } from './text-history.js'
import { editOfText, foldedEdit, withTextEdits } from './text-writer.js'
import { UnsavedWork } from './unsaved-work.js'

/** @import { Dispatch, Dropped, Freshness, WriteContext, WriteOptions, Written } from '../data/change.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Rules, Scope } from '../data/scope.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { Context } from './compare.js' */
/** @import { Change } from './merge-state.js' */
/** @import { Edit, PackedEdit, SetEdit } from './operations.js' */
/** @import { Input } from './text-writer.js' */
/** @typedef {{ edits: PackedEdit[], state: Slices }} Applied A change, and the state before it. */

/**
 * A text edit with more steps than this is not folded further, because each keystroke would apply
 * them all again.
 */
const MAX_FOLDED_STEPS = 50

/** @param {Edit[]} edits */
const bytesOf = (edits) => jsonBytes(joinRuns(edits))

/** @param {PackedEdit[]} edits */
export const pathsOf = (edits) =>
  edits.flatMap((edit) => (edit.op === 'move' ? [edit.path, edit.to] : [edit.path]))

/** @type {(edit: SetEdit, cell: Cell) => boolean} */
export const isCounting = ({ value }, cell) =>
  typeof value === 'number' &&
  kindOf(cell.scope) === 'counter' &&
  (cell.isMissing || typeof cell.value === 'number')

/**
 * Adds a guard to an edit that was made on outdated data, so that it cannot overwrite a list or
 * object that the page has not seen.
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

/**
 * The uncommitted defaults of the keys that these edits touch. Every change carries them until they
 * are committed, because an earlier change may be rejected.
 * @type {(defaults: Defaults, edits: PackedEdit[], committed?: Slices) => Defaults}
 */
export const neededDefaults = (defaults, edits, committed) => {
  const keys = new Set(pathsOf(edits).map(([, key]) => key))
  return defaults.filter(({ path }) => keys.has(path[1]) && getIn(committed, path) === undefined)
}

/**
 * Whether an edit needs an item that exists only in the predicted result of a pending method.
 * @type {(edits: Edit[], context: WriteContext, defaults?: Defaults) => boolean}
 */
const dependsOnPrediction = (edits, { committed, prediction }, defaults) => {
  if (!prediction) return false
  if (!committed) return true
  const [real, predicted] = [committed, prediction].map((state) => {
    const editor = new Editor(new Draft(withDefaults(state, defaults)))
    return edits.map((edit) => editor.apply(edit) !== 'removed')
  })
  return predicted.some((isFound, i) => isFound && !real[i])
}

export class MergeWriter {
  #model
  #parts
  #rules
  #newKey
  #warn
  #longValues = new LongValues()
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
  /**
   * The newest change of a gesture or of typing, while the draft is the result of that change
   * alone.
   * @type {Applied | undefined}
   */
  #newest
  /**
   * The last change that the node has predicted, if all of it fits.
   * @type {Applied | undefined}
   */
  #predicted
  /** @type {Written['onSettled']} */
  #settleNewest
  /**
   * Set while a bound field changes the store.
   * @type {Input | undefined}
   */
  input
  /**
   * Set if some rule has the kind `text`.
   * @type {FieldWriter | undefined}
   */
  fields
  /** @type {UnsavedWork | undefined} */
  unsaved

  /**
   * @param {{ parts: Part[], merge?: Rules, defaults?: Defaults, root?: object }} model
   * @param {(message: string) => void} warn
   * @param {() => string} [newKey]
   */
  constructor(model, warn, newKey = keySource([Math.random(), Math.random()])) {
    this.#newKey = newKey
    const { parts, merge = {} } = (this.#model = model)
    this.#warn = isDevelopment() ? warn : undefined
    if (model.root) this.unsaved = new UnsavedWork(this.#longValues, () => this.#draft)
    if (hasTexts(merge)) this.fields = new FieldWriter()
    this.#parts = parts
    this.#rules = merge
    this.#draft = new Draft({ [META]: { merge: { paths: [], rules: merge, ids: {} } } }, parts)
  }

  get draft() {
    return this.#draft
  }

  /**
   * Notes that the store now shows this state of the node.
   * @type {(state: Slices, shown: Slices) => void}
   */
  show(state, shown) {
    if (!this.#model.merge) return
    this.fields?.noteUpdate(this.#draft)
    this.#newest = this.#predicted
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
      // A document's edits from before its first state build on each other, so keep the draft and
      // the keys that its items already have.
      const continues = () =>
        this.#model.defaults && isEqual(this.#shown[name], before[name], scope)
      if ((unwritten.includes(name) && !continues()) || !Object.hasOwn(this.#bases, name)) {
        // The page sends this as the path's first value.
        root.set(before[name] === undefined ? undefined : toShared(before[name], scope))
        this.#bases[name] = baseOf({ rules: this.#rules }, root.value)
        this.#newest = undefined
      } else {
        const shown = name in this.#shown ? this.#shown : { [name]: root.value }
        const edits = this.#compare([part], shown, before)
        const editor = new Editor(this.#draft)
        for (const edit of edits) editor.apply(edit)
        if (edits.length > 0) [this.#bases[name], this.#newest] = [null, undefined]
      }
      this.#shown[name] = before[name]
    }
  }

  /** @type {(parts: Part[], before: Slices, after: Slices, options?: Partial<Context>) => Edit[]} */
  #compare(parts, before, after, options) {
    const context = { draft: this.#draft, newKey: this.#newKey, ...options }
    return compareParts(parts, before, after, context)
  }

  /**
   * Returns nothing if `fits` refuses the edits. May throw.
   * @type {(parts: Part[], dispatch: Dispatch, options: WriteOptions) => Written | undefined}
   */
  write(parts, dispatch, { unwritten, fits, isGesture, ...context }) {
    const { before, after, between, isImport, forms, input } = dispatch
    const changed = parts.filter(({ name }) => !Object.is(before[name], after[name]))
    this.#align(changed, before, unwritten)
    const compared = this.#compare(parts, before, after, { between, isImport })
    const [describe, noteSent] = this.fields?.describer(input, this.input, context.committed) ?? []
    const typed = this.input?.to ?? input?.value
    const isTyped = typed ? (/** @type {Cell} */ cell) => cell.value === typed : undefined
    const edits = describe
      ? withTextEdits(compared, this.#draft, context, describe, isTyped)
      : compared
    if (fits && !fits(joinRuns(edits))) return undefined
    noteSent?.()
    for (const { name } of changed) this.#shown[name] = after[name]
    if (edits.length === 0) return { names: [], fields: {} }

    if (forms?.length) return this.#apply(edits, { ...context, reportsAll: true })

    const [previous, settlePrevious] = [this.#newest, this.#settleNewest]
    const typing = typingIn(edits)
    const written = this.#apply(edits, context, isGesture || typing ? this.#draft.state : undefined)
    /** @type {Written['fold']} */
    const fold = (earlier, maxBytes) => {
      if (!previous || !isEqual(previous.edits, earlier.edits)) return undefined
      const draft = new Draft(previous.state, this.#parts)
      const both = this.#foldedEdits(draft, previous.edits, context)
      if (both.some((it) => it.op === 'text' && it.steps.length > MAX_FOLDED_STEPS))
        return undefined
      // The earlier change's padding is no padding once the value after it is gone.
      if (both.some((it) => appendsNull(it, draft))) return undefined
      const bytes = bytesOf(both)
      if (bytes > maxBytes && bytes > bytesOf(edits)) return undefined
      settlePrevious?.()
      written.onSettled?.()
      this.#draft = draft
      return this.#apply(both, context, previous.state)
    }
    return { ...written, fold, typing }
  }

  /**
   * The edits that turn an earlier draft into the current one. They depend only on the result, so a
   * long gesture needs no more of them than a short one.
   * @param {Draft} draft
   * @param {PackedEdit[]} earlier The edits that have been sent from that draft.
   * @param {WriteContext} context
   */
  #foldedEdits(draft, earlier, context) {
    const parts = this.#parts.filter(({ isSynced }) => isSynced)
    const [before, after] = [draft, this.#draft].map(({ state }) => readParts(parts, state))
    const options = { draft, newKey: this.#newKey, stepwise: () => this.#draft }
    const edits = compareParts(parts, before, after, options)
    if (!this.fields) return edits
    /** @param {Cell} cell */
    const isTyped = (cell) => editOfText(earlier, cell) !== undefined
    return withTextEdits(edits, draft, context, foldedEdit(earlier, this.#draft), isTyped)
  }

  /**
   * Applies edits to the draft, and returns them as they are sent.
   * @param {Edit[]} edits
   * @param {WriteContext & { reportsAll?: boolean }} context
   * @param {Slices} [state] The draft's state, if the next change may be folded into this one.
   * @returns {Written}
   */
  #apply(edits, context, state) {
    const editor = new Editor(this.#draft)
    const prepared = edits.map((edit) => {
      const cell = this.#draft.find(edit.path)
      const [form, settle] = cell ? this.#prepare(edit, cell, context) : [edit]
      /** @type {Edit} */
      const sent = cell && needsInferredHint(cell) ? { ...form, isInferred: true } : form
      this.unsaved?.note(edit, this.#draft)
      // Apply a text edit to the current revision, because the page may have more pending edits
      // than the history keeps.
      editor.apply(cell && edit.op === 'text' ? editOfCurrent(cell, edit) : edit)
      return { sent, settle }
    })
    const names = [...new Set(pathsOf(edits).map(([name]) => `${name}`))]
    const packed = joinRuns(prepared.map(({ sent }) => sent))
    const onSettled = () => prepared.splice(0).forEach(({ settle }) => settle?.())
    this.#newest = state && { edits: packed, state }
    this.#settleNewest = onSettled
    // Without `bases`, the judge reports every edit whose item it does not find.
    const needsBases =
      !context.reportsAll &&
      packed.some(({ op }) => op !== 'delta') &&
      !dependsOnPrediction(edits, context, this.#model.defaults)
    const defaults = neededDefaults(this.#model.defaults ?? [], edits, context.committed)
    const fields = {
      edits: packed,
      ...(needsBases && { bases: pick(this.#bases, names) }),
      ...(defaults.length > 0 && { defaults }),
    }
    return { names, fields, onSettled }
  }

  /** @type {(edit: Edit, cell: Cell, context: WriteContext) => [Edit, (() => void)?]} */
  #prepare(edit, cell, { freshness, isConnected, mayBeLate }) {
    if (edit.op !== 'set') return [guarded(edit, undefined, freshness)]
    if (isCounting(edit, cell)) return [countEdit(edit.path, cell.value, edit.value)]
    const suggestion = this.#warn && suggestRule(edit, cell)
    if (suggestion) this.#warn?.(suggestion)
    // A user who edits a field while it still shows its default has not seen the stored value, and
    // must not overwrite it.
    const isBlind = this.#model.defaults && freshness === 'early'
    const safe = isBlind
      ? { ...edit, expects: fingerprint(cell.value) }
      : guarded(edit, cell.value, freshness)
    const [form, settle] = this.#longValues.prepare(safe, cell, isConnected)
    return [mayBeLate ? withNote(form, cell) : form, settle]
  }

  /**
   * Judges a pending change for the page's prediction. A difference that no longer fits is replaced
   * by its whole value, so that the page keeps showing that value.
   * @type {(change: Change, state: Slices) => [Change, Draft]}
   */
  predict = (change, state) => {
    this.#predicted = undefined
    const judged = judgeEdits(change, state, this.#parts, {
      isDocument: Boolean(this.unsaved),
      wholeOf: ({ op, path }) =>
        op === 'splice' || op === 'delta' ? this.#longValues.find(path)?.latest : undefined,
    })
    const before = new Draft(state, this.#parts)
    for (const edit of change.edits) this.unsaved?.notePending(edit, before)
    // Folding would lose the dropped parts without a report.
    if (!judged[0].dropped && !judged[0].missed && !judged[0].estimated)
      this.#predicted = { edits: change.edits, state: withDefaults(state, this.#model.defaults) }
    return judged
  }

  /**
   * Sends the dropped parts again where that is possible, and returns the rest.
   * @type {(change: Action, send: (again: Written) => void) => Dropped[]}
   */
  recover({ dropped }, send) {
    /** @type {(entry: Dropped) => Dropped[]} */
    const unlessRecovered = (entry) => {
      const writing = entry.string && this.#longValues.find(entry.string)
      if (!writing) return [entry]
      // A later write of the whole value is pending already.
      if (writing.wholes > 0) return []
      const { path, value } = writing.latest
      // The user may have undone the write, or replaced the object that contains the value.
      if (!isEqual(this.#draft.find(path)?.value, value))
        return [typeof value === 'string' ? entry : { ...entry, value }]
      send(this.#apply([writing.latest], { freshness: 'live', isConnected: false }))
      return []
    }
    const lost = dropped.flatMap(unlessRecovered)
    return this.unsaved?.ofConflict(lost) ?? lost
  }
}
