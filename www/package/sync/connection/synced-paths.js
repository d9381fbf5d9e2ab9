// Sharing by changes: sends what the store has changed under its `sync` paths, and reports the
// parts that the judge has dropped.
import { TYPING } from '../../common/builtin.js'
import { isDevelopment } from '../../common/development.js'
import { fail } from '../../common/errors.js'
import { CHANGE, LOAD } from '../data/change.js'
import { readParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'
import { META, getIn, isContainer } from '../data/values.js'
import { MAX_BETWEEN } from '../merge/compare.js'
import { fingerprint } from '../merge/identity.js'
import { MergeWriter } from '../merge/merge-writer.js'
import { replacement } from '../patches/patch.js'
import { FirstValues } from './first-values.js'
import { Gesture, watchForDrags } from './gestures.js'
import { reconcile } from './reconcile.js'

/** @import { Dispatch, Dropped, Fits, WriteContext, Written } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Model } from '../node/node-options.js' */
/** @import { Folding, PendingChange } from './gestures.js' */
/** @import { Outbox } from './outbox.js' */
/** @import { Pass } from './reconcile.js' */
/**
 * @typedef {object} Page
 * @property {() => Slices} defaults
 * @property {(message: string, topic?: string) => void} warn
 * @property {() => void} [beforeFlush]
 * @property {(change: Action, error: Error) => void} reject
 * @property {() => WriteContext & { maxBytes: number }} status
 * @property {() => (() => void) | undefined} group Starts an undo step, and returns a function that
 *   ends it.
 * @property {(values: Slices) => void} accepted Called with the values that the judge has accepted
 *   as the first values of their paths.
 */

/**
 * How many dropped parts an error message names, and how many characters of each value it quotes.
 */
const [MAX_NAMED, MAX_QUOTED] = [3, 100]

/** @param {Dropped[]} dropped */
const listOf = (dropped) => {
  const named = dropped.slice(0, MAX_NAMED).map(({ path, value }) => {
    const quoted = JSON.stringify(value)?.slice(0, MAX_QUOTED)
    return `\`${path.join('.')}\`${quoted ? ` (${quoted})` : ''}`
  })
  const more = dropped.length > MAX_NAMED ? ` and ${dropped.length - MAX_NAMED} more` : ''
  return named.join(', ') + more
}

/** @param {Dropped[]} dropped */
const conflictError = (dropped) =>
  fail(
    'SYNC_CONFLICT',
    `the change to ${listOf(dropped)} no longer fits the shared data, and was dropped: \`dropped\` has the values`,
  )

/** @param {Dropped[]} estimated */
const estimateError = (estimated) =>
  fail(
    'TEXT_CONFLICT',
    `the edit of ${listOf(estimated)} was saved, but its place is an estimate, because the version of the text that it was made in is unknown: ask the user to check it`,
  )

/**
 * Calls `settle` once, with the change as it was committed, and before the store is updated.
 * @type {(pending: PendingChange, committed?: Action) => void}
 */
const settleOnce = (pending, committed) => {
  const { settle } = pending
  pending.settle = undefined
  settle?.(committed)
}

/** @param {any} committed */
const isAllDropped = (committed) => committed?.dropped?.length >= committed?.edits?.length

export class SyncedPaths {
  #parts
  #outbox
  #page
  #sendsFirstValues
  writer
  /**
   * For each path, the caches of reconcile.js, and the node's value at the last comparison.
   * @type {Record<string, Pick<Pass, 'cache' | 'copies'> & { previous?: unknown }>}
   */
  #compared = Object.create(null)
  /**
   * The dispatches of the running handler, and the shared actions that follow them.
   * @type {{ dispatches: Dispatch[], later: (() => void)[] } | undefined}
   */
  #batch
  /**
   * The pending changes, by their performs.
   * @type {WeakMap<object, PendingChange>}
   */
  #pending = new WeakMap()
  /** The fingerprints of the stored changes whose conflicts have been reported. */
  #reportedStored = new Set()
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

  /**
   * @param {Model} model
   * @param {Outbox} outbox
   * @param {Page} page
   */
  constructor(model, outbox, page) {
    this.#parts = model.parts.filter(({ isSynced }) => isSynced)
    this.#outbox = outbox
    this.#page = page
    this.#sendsFirstValues = !model.defaults
    this.writer = new MergeWriter(model, page.warn)
    this.#watchForDrags = isDevelopment() ? watchForDrags(page.warn) : undefined
  }

  /**
   * What the store should show for a path. Without a state, that is its default.
   * @type {(part: Part, shown: unknown, state: Slices | undefined, isOrdered: boolean) => unknown}
   */
  current(part, shown, state, isOrdered) {
    const { name, path, scope } = part
    let wanted = getIn(state ?? this.#page.defaults(), path)
    if (state) {
      // Remember the page's own value even if the path is written. After a reset of the room,
      // `shown` would be the room's old data.
      if (!this.first.own.has(name)) this.first.own.set(name, shown)
      wanted = this.first.choose(name, state, wanted)
    }
    const { previous, cache = new WeakMap(), copies = new WeakMap() } = this.#compared[name] ?? {}
    this.#compared[name] = { previous: wanted, cache, copies }
    /** @type {Map<unknown, unknown> | undefined} */
    let counterparts
    const pass = {
      cache,
      copies,
      rechecks: 0,
      isOrdered,
      freezes: isContainer(shown) && Object.isFrozen(shown),
      counterparts: () => (counterparts ??= state && this.writer.counterparts(state, part)),
    }
    return reconcile(shown, wanted, scope, pass, previous)
  }

  /**
   * Sends what the store has just changed, at the end of the handler.
   * @param {Dispatch} dispatch
   */
  edit(dispatch) {
    const { before, after } = dispatch
    if (this.#partsOf(dispatch).every(({ name }) => Object.is(before[name], after[name]))) return
    const last = this.#batch?.dispatches.at(-1)
    // If a slice was injected since the last dispatch, the two have different parts, and cannot be
    // sent as one change.
    if (last && Object.keys(last.after).length !== Object.keys(before).length) this.flush()
    // A script can dispatch several inputs at once, and each has its own base.
    if (last?.input && dispatch.input && last.input.entry !== dispatch.input.entry) this.flush()
    if (!this.#batch) queueMicrotask(() => this.flush())
    this.#batch ??= { dispatches: [], later: [] }
    const { dispatches } = this.#batch
    const joined = dispatch.isStaged && dispatches.at(-1)?.isStaged && dispatches.pop()
    dispatches.push(joined ? { ...joined, after, input: dispatch.input ?? joined.input } : dispatch)
  }

  /** Only a document has this. */
  get unsaved() {
    return this.writer.unsaved
  }

  get hasUnsent() {
    return this.#batch !== undefined
  }

  /** Whether the writer will ignore the states between the handler's further dispatches. */
  get isLongHandler() {
    return (this.#batch?.dispatches.length ?? 0) >= MAX_BETWEEN
  }

  /** Starts a gesture, and returns a function that ends it. */
  gesture() {
    this.flush()
    const gesture = (this.#gesture = new Gesture('@@conflux/gesture'))
    const endStep = this.#page.group()
    return () => {
      this.flush()
      if (this.#gesture === gesture) this.#gesture = undefined
      endStep?.()
    }
  }

  /**
   * Runs `send` once the changes so far have been sent.
   * @param {() => void} send
   */
  afterChanges(send) {
    if (this.#batch) this.#batch.later.push(send)
    else send()
  }

  /** Sends the dispatches of a handler as one change, or as several if that would be too large. */
  flush() {
    this.#page.beforeFlush?.()
    if (!this.#batch) return
    const { dispatches, later } = this.#batch
    this.#batch = undefined
    if (!this.#writeTogether(dispatches)) {
      const end = this.#gesture ? undefined : this.#page.group()
      this.#writeHalves(dispatches)
      end?.()
    }
    for (const send of later) send()
  }

  /** @param {Dispatch[]} dispatches */
  #writeTogether(dispatches) {
    const states = dispatches.map(({ after }) => after)
    const input = dispatches.filter((it) => it.input).at(-1)?.input
    const forms = dispatches.flatMap(({ forms }) => forms ?? [])
    const [after, between] = [states[states.length - 1], states.slice(0, -1)]
    // A character has up to three bytes.
    /** @type {Fits} */
    const fits = (edits) => JSON.stringify(edits).length <= this.#page.status().maxBytes / 3
    const all = { ...dispatches[0], after, between, forms, input }
    const sending = this.write(all, dispatches.length > 1 ? fits : undefined)
    for (const { onSettled } of forms)
      sending?.then(
        (committed) => onSettled(!isAllDropped(committed)),
        () => onSettled(false),
      )
    return sending
  }

  /** @param {Dispatch[]} dispatches */
  #writeHalves(dispatches) {
    const middle = Math.floor(dispatches.length / 2)
    for (const half of [dispatches.slice(0, middle), dispatches.slice(middle)])
      if (!this.#writeTogether(half)) this.#writeHalves(half)
  }

  /** @param {Dispatch} dispatch */
  #partsOf({ before, after }) {
    return this.#parts.filter(({ name }) => name in before && name in after)
  }

  /**
   * Sends one change, and returns a promise that settles with it. A change that `fits` refuses
   * is not sent, and the result is `undefined`.
   * @param {Dispatch} dispatch
   * @param {Fits} [fits]
   * @returns {Promise<unknown> | undefined}
   */
  write(dispatch, fits) {
    const { before, label } = dispatch
    const parts = this.#partsOf(dispatch)
    const unwritten = parts.filter(({ name }) => !this.first.isWritten(name))
    const status = this.#page.status()
    const { maxBytes } = status
    let written
    try {
      written = this.writer.write(parts, dispatch, {
        ...status,
        unwritten: unwritten.map(({ name }) => name),
        isGesture: this.#gesture !== undefined,
        fits,
      })
    } catch (error) {
      const dropped = this.unsaved?.ofUnwritten(dispatch)
      return this.#fail({ label, ...(dropped && { dropped }) }, error)
    }
    if (!written || written.names.length === 0) return written && Promise.resolve()
    const { names } = written
    // A document lacks its first value only if it was deleted, and then migrated by an old release.
    const sendsFirstValues = this.#sendsFirstValues || status.committed?.[META].unused.length > 0
    const isFirst = sendsFirstValues && unwritten.some(({ name }) => names.includes(name))
    if (isFirst && !this.#outbox.isClosed) {
      // Preloaded paths may refer to each other, so they are sent together.
      const defaults = readParts(unwritten, this.#page.defaults())
      const first = unwritten.filter(
        ({ name, scope }) => names.includes(name) || !isEqual(before[name], defaults[name], scope),
      )
      for (const { name } of first) this.first.own.set(name, before[name])
      this.first.send(first.map(({ name }) => name))
    }
    return this.#send(label, written, maxBytes)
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
        settle: (change) => {
          const names = Object.keys(change?.changes ?? {})
          this.#page.accepted(Object.fromEntries(names.map((name) => [name, values[name]])))
        },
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
        if (committed) this.#reportDropped(committed)
        onSettled?.()
      },
    }
  }

  /** @type {(label: string, written: Written, maxBytes: number) => Promise<unknown>} */
  #send(label, written, maxBytes) {
    const pending = this.#pendingOf(label, written)
    const gesture = this.#gesture ?? this.#typingIn(written.typing)
    if (!gesture) {
      this.#watchForDrags?.(pending.change)
      return this.#perform(pending)
    }
    /** @param {Action} earlier */
    const fold = (earlier) => {
      // Folding must not bring a change near the limit.
      const folded = written.fold?.(earlier, maxBytes / 2)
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
    const sending = this.#outbox.send(
      pending.change,
      (perform) => this.#pending.set(perform, pending),
      folding,
    )
    // A change that arrives in a snapshot has no `commit` event.
    sending.then(
      (committed) => settleOnce(pending, committed),
      () => settleOnce(pending),
    )
    return sending
  }

  /**
   * Handles the commit of one of this user's changes. `perform` is absent if an earlier page stored
   * the change.
   * @type {(change: Action, perform?: Promise<unknown>) => void}
   */
  committed(change, perform) {
    const pending = perform && this.#pending.get(perform)
    if (pending) settleOnce(pending.foldedInto ?? pending, change)
    else if (perform) this.#reportDropped(change)
    else this.committedStored(change)
  }

  /**
   * Handles a change that an earlier page stored. It arrives as a commit, as a result, or as both.
   * @param {Action} change
   */
  committedStored(change) {
    if (!change.dropped && !change.estimated && !change.missed) return
    const key = fingerprint(change)
    if (!this.#reportedStored.has(key)) this.#reportDropped(change)
    this.#reportedStored.add(key)
  }

  /** @param {Action} change */
  #reportDropped(change) {
    if (change.missed && isDevelopment())
      this.#page.warn(
        `an edit of \`${change.missed[0].path.join('.')}\` did nothing, because somebody has removed its item, which has no id. To get a rejection for that, give the list the rule \`{ kind: 'keyed' }\`, or the name of its items' id as its rule`,
      )
    if (change.estimated) {
      const error = estimateError(change.estimated)
      queueMicrotask(() => this.#page.reject({ ...change, dropped: undefined }, error))
    }
    if (!change.dropped) return
    const lost = this.writer.recover(change, (again) =>
      this.#perform(this.#pendingOf(change.label, again)),
    )
    this.report(change, lost)
  }

  /** @type {(change: Action, lost: Dropped[]) => void} */
  report(change, lost) {
    const dropped = lost.map(({ path, value }) => ({ path, value }))
    // A rejection updates the store, so wait until the other commits of this turn have arrived too.
    if (dropped.length > 0)
      queueMicrotask(() => this.#page.reject({ ...change, dropped }, conflictError(dropped)))
  }

  /** @type {(fields: { label: string, dropped?: Dropped[] }, error: any) => Promise<never>} */
  #fail(fields, error) {
    const change = { type: CHANGE, ...fields, changes: {} }
    this.reporting = new Promise((done) => setTimeout(() => done(this.#page.reject(change, error))))
    const failed = Promise.reject(error)
    failed.catch(() => {})
    return failed
  }
}
