// Turns the edits of a handler into a change, and performs it. It folds the changes of a gesture, and
// splits one that is too large.
import { TYPING } from '../../common/builtin.js'
import { isDevelopment } from '../../common/development.js'
import { CHANGE, LOAD } from '../data/change.js'
import { readParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'
import { META, pick } from '../data/values.js'
import { MergeWriter } from '../merge/merge-writer.js'
import { eachSet } from '../merge/set-runs.js'
import { replacement } from '../patches/patch.js'
import { FirstValues } from './first-values.js'
import { Gesture, watchForDrags } from './gestures.js'

/** @import { Dropped, Fits, Update, Written } from '../data/change.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Folding, PendingChange } from './gestures.js' */
/** @import { Replica } from './replica.js' */

/**
 * Calls `settle` once, with the change as it was committed, and before the page is updated.
 * @type {(pending: PendingChange, committed?: Action) => void}
 */
const settleOnce = (pending, committed) => {
  const { settle } = pending
  pending.settle = undefined
  settle?.(committed)
}

/** @param {any} committed */
const isAllDropped = (committed) =>
  committed?.dropped && committed.dropped.length >= committed.edits?.flatMap(eachSet).length

export class Sender {
  #replica
  #parts
  writer
  /**
   * The pending changes, by their performs.
   * @type {WeakMap<object, PendingChange>}
   */
  #pending = new WeakMap()
  /** @type {Gesture | undefined} */
  #gesture
  /** @type {Gesture | undefined} */
  #typing
  #watchForDrags
  /**
   * Resolves when the last change that could not be sent has been reported.
   * @type {Promise<void> | undefined}
   */
  reporting
  first = new FirstValues((values) => this.#sendFirstValues(values))

  /** @param {Replica} replica */
  constructor(replica) {
    const { model, layout } = (this.#replica = replica)
    this.#parts = model.parts.filter(({ isSynced }) => isSynced)
    this.writer = new MergeWriter(model, layout.warn)
    if (isDevelopment() && process.env.NODE_ENV !== 'production')
      this.#watchForDrags = watchForDrags(layout.warn)
  }

  /** Starts a gesture, and returns a function that ends it. */
  gesture() {
    const gesture = (this.#gesture = new Gesture('@@conflux/gesture'))
    const endStep = this.#replica.undo?.group()
    return () => {
      if (this.#gesture === gesture) this.#gesture = undefined
      endStep?.()
    }
  }

  /**
   * Sends a handler's edits as one change, or as several if that would be too large.
   * @param {Update[]} edits
   */
  send = (edits) => {
    if (this.#writeTogether(edits)) return
    const end = this.#gesture ? undefined : this.#replica.undo?.group()
    this.#writeHalves(edits)
    end?.()
  }

  /** @param {Update[]} edits */
  #writeTogether(edits) {
    if (edits.length === 1 && !edits[0].forms) return this.write(edits[0])
    const between = edits.map(({ after }) => after)
    const after = /** @type {Slices} */ (between.pop())
    const input = edits.findLast((it) => it.input)?.input
    const forms = edits.flatMap(({ forms }) => forms ?? [])
    // A character has up to three bytes.
    /** @type {Fits} */
    const fits = (edits) => JSON.stringify(edits).length <= this.#replica.maxBytes / 3
    const resets = edits.flatMap(({ resets }) => resets ?? [])
    const all = { ...edits[0], after, between, forms, input, resets }
    const sending = this.write(all, edits.length > 1 ? fits : undefined)
    for (const { onSettled } of forms)
      sending?.then(
        (committed) => onSettled(!isAllDropped(committed)),
        () => onSettled(false),
      )
    return sending
  }

  /** @param {Update[]} edits */
  #writeHalves(edits) {
    const middle = Math.floor(edits.length / 2)
    for (const half of [edits.slice(0, middle), edits.slice(middle)])
      if (!this.#writeTogether(half)) this.#writeHalves(half)
  }

  /**
   * Sends one change, and returns a promise that settles with it. A change that `fits` refuses
   * is not sent, and the result is `undefined`.
   * @param {Update} edit
   * @param {Fits} [fits]
   * @returns {Promise<unknown> | undefined}
   */
  write(edit, fits) {
    const { before, after, label } = edit
    const parts = this.#parts.filter(({ name }) => name in before && name in after)
    const unwritten = parts.filter(({ name }) => !this.first.isWritten(name))
    const context = this.#replica.writeContext()
    let written
    try {
      this.#replica.rules.requireCurrent()
      written = this.writer.write(parts, edit, {
        ...context,
        addedRules: this.#replica.rules.added,
        unwritten: unwritten.map(({ name }) => name),
        isGesture: this.#gesture !== undefined,
        fits,
      })
    } catch (error) {
      const dropped = this.writer.authored?.ofUnwritten(edit)
      return this.#fail({ label, ...(dropped && { dropped }) }, error)
    }
    if (!written || written.names.length === 0) return written && Promise.resolve()
    const { names } = written
    const { model, closed } = this.#replica
    // A document lacks its first value only if it was deleted, and then migrated by an old release.
    const mayLackValues = !model.defaults || context.committed?.[META].unused.length > 0
    if (mayLackValues && !closed && unwritten.some(({ name }) => names.includes(name))) {
      // Preloaded paths may refer to each other, so they are sent together.
      const defaults = readParts(unwritten, this.#replica.defaults())
      const first = unwritten.filter(
        ({ name, scope }) => names.includes(name) || !isEqual(before[name], defaults[name], scope),
      )
      for (const { name } of first) this.first.own.set(name, before[name])
      this.first.send(first.map(({ name }) => name))
    }
    return this.#sendWritten(label, written)
  }

  /**
   * Sends the first values of all paths in one change. Otherwise `ids` could come from one page and
   * `entities` from another.
   * @param {Slices} values
   */
  #sendFirstValues(values) {
    const parts = this.#parts.filter(({ name }) => name in values)
    const fields = { label: LOAD, isLoad: true }
    try {
      const changes = parts.map(({ name, scope }) => [name, replacement(values[name], scope)])
      this.#perform({
        change: { type: CHANGE, ...fields, changes: Object.fromEntries(changes) },
        settle: (change) =>
          this.#replica.layout.accepted?.(pick(values, Object.keys(change?.changes ?? {}))),
      })
    } catch (error) {
      this.#fail(fields, error)
    }
  }

  /** @type {(label: string, written: Written) => PendingChange} */
  #pendingOf(label, { fields, onSettled }) {
    return {
      change: { type: CHANGE, label, ...fields },
      settle: (committed) => {
        if (committed) this.#replica.reports.committed(committed)
        onSettled?.()
      },
    }
  }

  /** @type {(label: string, written: Written) => Promise<unknown>} */
  #sendWritten(label, written) {
    const pending = this.#pendingOf(label, written)
    const gesture = this.#gesture ?? this.#typingIn(written.typing)
    if (!gesture) {
      this.#watchForDrags?.(pending.change)
      return this.#perform(pending)
    }
    /** @param {Action} earlier */
    const fold = (earlier) => {
      // Folding must not bring a change near the limit.
      const folded = written.fold?.(earlier, this.#replica.maxBytes / 2)
      return folded && this.#pendingOf(label, folded)
    }
    return gesture.send(pending, fold, (folding) => this.#perform(pending, folding))
  }

  /**
   * Returns the gesture for typing in the text `name`, so that consecutive keystrokes are folded.
   * @param {string} [name]
   */
  #typingIn(name) {
    const latest = name && TYPING + name
    if (this.#typing?.latest !== latest) this.#typing = latest ? new Gesture(latest) : undefined
    return this.#typing
  }

  /** @type {(pending: PendingChange, folding?: Folding) => Promise<unknown>} */
  #perform(pending, folding) {
    const sending = this.#replica.send(pending.change, folding)
    this.#pending.set(sending, pending)
    // A change that arrives in a snapshot has no `commit` event.
    sending.then(
      (committed) => settleOnce(pending, committed),
      () => settleOnce(pending),
    )
    return sending
  }

  /**
   * Handles the commit of one of this page's changes.
   * @type {(change: Action, perform: Promise<unknown>) => void}
   */
  committed(change, perform) {
    const pending = this.#pending.get(perform)
    if (pending) settleOnce(pending.foldedInto ?? pending, change)
    else this.#replica.reports.committed(change)
  }

  /**
   * Sends the dropped parts of a change again where that is possible, and returns the rest.
   * @param {Action} change
   */
  recover(change) {
    return this.writer.recover(change, (it) => this.#perform(this.#pendingOf(change.label, it)))
  }

  /** @type {(fields: { label: string, dropped?: Dropped[] }, error: any) => Promise<never>} */
  #fail(fields, error) {
    const change = { type: CHANGE, ...fields, changes: {} }
    this.reporting = new Promise((done) =>
      setTimeout(() => done(this.#replica.reject(change, error))),
    )
    const failed = Promise.reject(error)
    failed.catch(() => {})
    return failed
  }
}
