// Makes a page's changes. It keeps the keys of the items that the store shows, because the store's
// state has none.
import { isDevelopment } from '../../common/development.js'
import { CHANGE, jsonBytes } from '../data/change.js'
import { withDefaults } from '../data/defaults.js'
import { readParts } from '../data/parts.js'
import { enter, enterItem, isEqual, kindOf, toShared } from '../data/scope.js'
import { META, getIn, isContainer, isSameKind, isSameList, own, pick } from '../data/values.js'
import { withListGuard } from './additions.js'
import { compareParts } from './compare.js'
import { needsInferredHint } from './conflicts.js'
import { Draft } from './draft.js'
import { FieldWriter } from './field-writer.js'
import { fingerprint, keySource } from './identity.js'
import { withNote, withoutNote } from './late-edits.js'
import { LongValues } from './long-values.js'
import { judgeEdits } from './merge-judge.js'
import { baseOf } from './merge-state.js'
import { Editor, countEdit } from './operations.js'
import { appendsNull } from './padding.js'
import { joinRuns, splitRuns } from './runs.js'
import { eachSet, joinSets } from './set-runs.js'
import { suggestRule } from './suggestions.js'
import { editOfCurrent, typingIn } from './text-edits.js'
import { hasTexts } from './text-history.js'
import { editOfText, foldedEdit, withTextEdits } from './text-writer.js'
import { movedInside } from './unseen-moves.js'
import { AuthoredValues } from './authored-values.js'

/** @import { Dropped, Freshness, Update, WriteContext, WriteOptions, Written } from '../data/change.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Id, Rules, Scope } from '../data/scope.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Cell } from './cell.js' */
/** @import { Context } from './compare.js' */
/** @import { Change } from './merge-state.js' */
/** @import { Edit, PackedEdit, SetEdit } from './operations.js' */
/** @import { Input } from './text-writer.js' */
/** @typedef {WriteContext & Pick<Update, 'resets'> & { reportsAll?: boolean }} Applying */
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
  edits
    .flatMap(eachSet)
    .flatMap((edit) => (edit.op === 'move' ? [edit.path, edit.to] : [edit.path]))

/**
 * Whether the node's result of an edit always equals the page's. A sum can differ by rounding, and a
 * list or object by what JSON leaves out.
 * @param {Edit} edit
 */
const isExact = (edit) =>
  edit.op === 'set' &&
  edit.value !== undefined &&
  !isContainer(edit.value) &&
  !Object.is(edit.value, -0)

/** @type {(edit: SetEdit, cell: Cell) => boolean} */
export const isCounting = ({ value }, cell) =>
  typeof value === 'number' &&
  kindOf(cell.scope) === 'counter' &&
  (cell.isMissing || typeof cell.value === 'number')

/** @type {(edit: SetEdit, resets?: string[][]) => boolean} */
const isReset = ({ path }, resets = []) =>
  resets.some((reset) => reset.every((key, i) => key === path[i + 1]))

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
  #hasCounters
  #newKey
  #warn
  #longValues = new LongValues()
  /** The state that the store has last taken over, with the page's edits since. */
  #draft
  /**
   * The last edits, which the draft gets only when it is read. Usually the node has applied them by
   * then, and its result replaces the draft.
   * @type {Edit[]}
   */
  #unapplied = []
  /**
   * The node's state that the draft equals, apart from `#written`.
   * @type {Slices | undefined}
   */
  #basis
  /** @type {Defaults | undefined} Those that the draft has added to it. */
  #defaults
  /**
   * The edits of the change that was written on `#basis`, as JSON: as they were sent, and as the
   * judge will commit them.
   * @type {{ sent: string, judged?: string } | undefined}
   */
  #written
  /**
   * For each state on which a pending change was written, its edits as they were sent.
   * @type {WeakMap<Slices, string>}
   */
  #fitting = new WeakMap()
  /** The page has had only exact edits since it took over a state. */
  #isExact = false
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
  /** @type {AuthoredValues | undefined} */
  authored

  /**
   * @param {{ parts: Part[], merge?: Rules, defaults?: Defaults, root?: object }} model
   * @param {(message: string) => void} warn
   * @param {() => string} [newKey]
   */
  constructor(model, warn, newKey = keySource([Math.random(), Math.random()])) {
    this.#newKey = newKey
    const { parts, merge = {} } = (this.#model = model)
    this.#warn = isDevelopment() ? warn : undefined
    if (model.root) this.authored = new AuthoredValues(this.#longValues, () => this.draft)
    if (hasTexts(merge)) this.fields = new FieldWriter()
    this.#parts = parts
    this.#rules = merge
    this.#hasCounters = Object.values(merge).some((rule) => own(rule, 'kind') === 'counter')
    this.#draft = new Draft({ [META]: { merge: { paths: [], rules: merge, ids: {} } } }, parts)
  }

  get draft() {
    if (this.#unapplied.length > 0) {
      const editor = new Editor(this.#draft)
      for (const edit of this.#unapplied.splice(0)) editor.apply(edit)
    }
    return this.#draft
  }

  /** @param {Slices} stored A state of the node. */
  #startFrom(stored) {
    this.#draft = new Draft(withDefaults(stored, this.#model.defaults), this.#parts)
    ;[this.#basis, this.#written, this.#unapplied] = [stored, undefined, []]
    this.#defaults = this.#model.defaults
  }

  /** @param {Slices} stored */
  #startsFrom(stored) {
    return stored === this.#basis && !this.#written && this.#defaults === this.#model.defaults
  }

  /**
   * Whether the node has only repeated the page's own edits, so that a comparison would find nothing.
   * @type {(stored: Slices, name: string, shown: unknown) => boolean}
   */
  isLevel(stored, name, shown) {
    return this.#isExact && this.#startsFrom(stored) && this.#shown[name] === shown
  }

  /**
   * Gets each result of the node's reducer.
   * @type {(before: Slices, action: Action, after: Slices) => void}
   */
  reduced = (before, { edits }, after) => {
    const judged = before === this.#basis && this.#written?.judged
    if (judged && judged === JSON.stringify(edits)) this.#startFrom(after)
  }

  /**
   * Notes that the page now shows this state of the node, with its defaults.
   * @type {(state: Slices, shown: Slices) => void}
   */
  show(state, shown) {
    if (!this.#model.merge) return
    this.fields?.noteUpdate(this.draft)
    ;[this.#newest, this.#isExact] = [this.#predicted, true]
    // `fields` keeps the old draft.
    if (this.fields || !this.#startsFrom(state)) this.#startFrom(state)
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
    visit(this.#shown[name], this.draft.root(name), new Draft(state).root(name), scope)
    return pairs
  }

  /**
   * Makes the draft show what the store showed before a change.
   * @type {(parts: Part[], before: Slices, unwritten: string[]) => void}
   */
  #align(parts, before, unwritten) {
    for (const part of parts) {
      const { name, scope } = part
      const root = this.draft.root(name)
      // A document's edits from before its first state build on each other, so keep the draft and
      // the keys that its items already have.
      const continues = () =>
        this.#model.defaults && isEqual(this.#shown[name], before[name], scope)
      if ((unwritten.includes(name) && !continues()) || !Object.hasOwn(this.#bases, name)) {
        // The page sends this as the path's first value.
        root.set(before[name] === undefined ? undefined : toShared(before[name], scope))
        this.#bases[name] = baseOf({ rules: this.#rules }, root.value)
        this.#newest = this.#basis = undefined
      } else if (this.#shown[name] !== before[name]) {
        const shown = name in this.#shown ? this.#shown : { [name]: root.value }
        const edits = this.#compare([part], shown, before)
        const editor = new Editor(this.draft)
        for (const edit of edits) editor.apply(edit)
        if (edits.length > 0)
          [this.#bases[name], this.#newest, this.#basis] = [null, undefined, undefined]
      }
      this.#shown[name] = before[name]
    }
  }

  /** @type {(parts: Part[], before: Slices, after: Slices, options?: Partial<Context>) => Edit[]} */
  #compare(parts, before, after, options) {
    const context = { draft: this.draft, newKey: this.#newKey, ...options }
    return compareParts(parts, before, after, context)
  }

  /**
   * Returns nothing if `fits` refuses the edits. May throw.
   * @type {(parts: Part[], update: Update, options: WriteOptions) => Written | undefined}
   */
  write(parts, update, { unwritten, fits, isGesture, ...context }) {
    const { before, after, between, isImport, forms, input, resets } = update
    const changed = parts.filter(({ name }) => !Object.is(before[name], after[name]))
    this.#align(changed, before, unwritten)
    const compared = this.#compare(parts, before, after, { between, isImport })
    const [describe, noteSent] = this.fields?.describer(input, this.input, context.committed) ?? []
    const typed = this.input?.to ?? input?.value
    const isTyped = typed ? (/** @type {Cell} */ cell) => cell.value === typed : undefined
    const edits = describe
      ? withTextEdits(compared, this.draft, context, describe, isTyped)
      : compared
    if (fits && !fits(joinRuns(edits))) return undefined
    noteSent?.()
    // Merging a field's input may give another text than the page shows.
    this.#isExact &&= isSameList(edits, compared)
    for (const { name } of changed) this.#shown[name] = after[name]
    if (edits.length === 0) return { names: [], fields: {} }

    // These are not folded, because a comparison of the results could not tell them.
    if (forms?.length || resets?.length)
      return this.#apply(edits, { ...context, reportsAll: Boolean(forms?.length), resets })

    const [previous, settlePrevious] = [this.#newest, this.#settleNewest]
    const typing = typingIn(edits)
    const written = this.#apply(edits, context, isGesture || typing ? this.draft.state : undefined)
    /** @type {Written['fold']} */
    const fold = (earlier, maxBytes) => {
      if (!previous || !isEqual(previous.edits, earlier.edits)) return undefined
      const draft = new Draft(withDefaults(previous.state, this.#model.defaults), this.#parts)
      const both = this.#foldedEdits(draft, previous.edits, context)
      if (both.some((it) => it.op === 'text' && it.steps.length > MAX_FOLDED_STEPS))
        return undefined
      // The earlier change's padding is no padding once the value after it is gone.
      if (both.some((it) => appendsNull(it, draft))) return undefined
      const bytes = bytesOf(both)
      if (bytes > maxBytes && bytes > bytesOf(edits)) return undefined
      settlePrevious?.()
      written.onSettled?.()
      ;[this.#draft, this.#basis] = [draft, undefined]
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
    const [before, after] = [draft, this.draft].map(({ state }) => readParts(parts, state))
    const options = { draft, newKey: this.#newKey, stepwise: () => this.draft }
    const edits = compareParts(parts, before, after, options)
    if (!this.fields) return edits
    /** @param {Cell} cell */
    const isTyped = (cell) => editOfText(earlier, cell) !== undefined
    return withTextEdits(edits, draft, context, foldedEdit(earlier, this.draft), isTyped)
  }

  /**
   * Applies edits to the draft, and returns them as they are sent.
   * @param {Edit[]} edits
   * @param {Applying} context
   * @param {Slices} [state] The draft's state, if the next change may be folded into this one.
   * @returns {Written}
   */
  #apply(edits, context, state) {
    const { draft } = this
    /** @type {Id[][]} */
    const holds = []
    const prepared = edits.map((edit) => {
      // Setting a scalar changes no other edit's target.
      const last = this.#unapplied.at(-1)
      const cell = (last?.op === 'set' && !isContainer(last.value) ? draft : this.draft).find(
        edit.path,
      )
      const [form, settle] = cell ? this.#prepare(edit, cell, context) : [edit]
      /** @type {Edit} */
      const sent = cell && needsInferredHint(cell) ? { ...form, isInferred: true } : form
      this.authored?.note(edit, draft)
      const inside = movedInside(edit, cell)
      if (inside) holds.push(inside)
      // Apply a text edit to the current revision, because the page may have more pending edits
      // than the history keeps.
      this.#unapplied.push(cell && edit.op === 'text' ? editOfCurrent(cell, edit) : edit)
      return { sent, settle }
    })
    const names = [...new Set(pathsOf(edits).map(([name]) => `${name}`))]
    const packed = joinSets(joinRuns(prepared.map(({ sent }) => sent)))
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
      ...(holds.length > 0 && { holds: holds.flat() }),
      ...(context.addedRules && { rules: context.addedRules }),
    }
    // The judge adds the defaults and rules, and rewrites text edits.
    const isFinal =
      !this.#written &&
      !context.addedRules &&
      defaults.length === 0 &&
      edits.every(({ op }) => op !== 'text')
    if (!isFinal) this.#basis = undefined
    this.#isExact &&= prepared.every(({ sent }) => isExact(sent))
    this.#written = this.#basis && { sent: JSON.stringify(packed) }
    return { names, fields, onSettled }
  }

  /** @type {(edit: Edit, cell: Cell, context: Applying) => [Edit, (() => void)?]} */
  #prepare(edit, cell, { freshness, isConnected, mayBeLate, resets }) {
    if (edit.op !== 'set') return [guarded(edit, undefined, freshness)]
    if (this.#hasCounters && isCounting(edit, cell) && !isReset(edit, resets))
      return [countEdit(edit.path, cell.value, edit.value)]
    const suggestion =
      this.#warn && process.env.NODE_ENV !== 'production' && suggestRule(edit, cell)
    if (suggestion) this.#warn?.(suggestion)
    // A user who edits a field while it still shows its default has not seen the stored value, and
    // must not overwrite it.
    const isBlind = this.#model.defaults && freshness === 'early'
    const safe = isBlind
      ? { ...edit, expects: fingerprint(cell.value) }
      : guarded(withListGuard(edit, cell), cell.value, freshness)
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
    const written = state === this.#basis && this.#written
    // A change fits the state that it was written on.
    if (written && written.sent === JSON.stringify(change.edits)) {
      const edits = change.edits.map((edit) => withoutNote(edit))
      written.judged = JSON.stringify(edits)
      this.#fitting.set(state, written.sent)
      this.#predicted = { edits: change.edits, state }
      return [{ type: CHANGE, label: change.label, edits }, this.#draft]
    }
    const judged = judgeEdits(change, state, this.#parts, {
      isDocument: Boolean(this.authored),
      wholeOf: ({ op, path }) =>
        op === 'splice' || op === 'delta' ? this.#longValues.find(path)?.latest : undefined,
    })
    const before = new Draft(state, this.#parts)
    for (const edit of splitRuns(change.edits)) this.authored?.notePending(edit, before)
    // Folding would lose the dropped parts without a report.
    if (!judged[0].dropped && !judged[0].missed && !judged[0].estimated)
      this.#predicted = { edits: change.edits, state }
    return judged
  }

  /**
   * If this page has written a change on this state, returns what its own judge commits without
   * applying it again.
   * @type {(change: Change, state: Slices) => [Change, Draft] | undefined}
   */
  ownChange = ({ label, edits }, state) => {
    const sent = this.#fitting.get(state)
    if (sent === undefined || !this.#fitting.delete(state) || sent !== JSON.stringify(edits)) return
    const draft = new Draft(state, this.#parts)
    for (const edit of edits)
      for (const [name] of edit.op === 'move' ? [edit.path, edit.to] : [edit.path])
        draft.root(`${name}`)
    return [{ type: CHANGE, label, edits: edits.map((edit) => withoutNote(edit)) }, draft]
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
      if (!isEqual(this.draft.find(path)?.value, value))
        return [typeof value === 'string' ? entry : { ...entry, value }]
      send(this.#apply([writing.latest], { freshness: 'live', isConnected: false }))
      return []
    }
    const lost = dropped.flatMap(unlessRecovered)
    return this.authored?.ofConflict(lost) ?? lost
  }
}
