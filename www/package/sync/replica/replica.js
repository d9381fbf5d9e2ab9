// Keeps what a page shows equal to its node's state plus its pending work. A document and a store
// each give it a `Layout`.
//
// The invariants:
// - Between comparisons (scheduler.js), the page differs from the node's provisional state only by
//   what it has sent, or has in its queue.
// - Every edit that is rolled back in the page is reported, as a rejection or with a warning.
import { currentInput } from '../../addons/text/field-input.js'
import { INTERRUPTIONS, call, fail } from '../../common/errors.js'
import { finish, jobs, resume } from '../../common/finishing.js'
import { hostOf } from '../../common/host-of.js'
import { withoutCopy } from '../../common/listeners.js'
import { invalid } from '../../common/options.js'
import { ADD, CHANGE, LOAD } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { getIn, isContainer } from '../data/values.js'
import { eachSet } from '../merge/set-runs.js'
import { decodeAction, nodeOptions } from '../node/node-options.js'
import { changeMigrator } from './load-migration.js'
import { departedItems, reconcile } from './reconcile.js'
import { Reports } from './reports.js'
import { RuleWatch } from './rule-watch.js'
import { Scheduler } from './scheduler.js'
import { Sender } from './sender.js'
import { TextAccess } from './text-access.js'

/** @import { AnyNode, Conflux } from '../../api/context.js' */
/** @import { NodeHost } from '../../api/host.js' */
/** @import { StoreNode } from '../../types/stores.js' */
/** @import { Undo } from '../../types/undo.js' */
/** @import { Freshness, Update, WriteContext } from '../data/change.js' */
/** @import { Part } from '../data/parts.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from '../node/node-options.js' */
/** @import { Folding } from './gestures.js' */
/** @import { ChangeMigrator } from './old-changes.js' */
/** @import { Pass } from './reconcile.js' */
/** @import { WorkQueue } from './work-queue.js' */
/**
 * @typedef {object} Layout What differs between a document and a store.
 * @property {() => Slices} read The shared parts that the page shows, by name.
 * @property {() => Slices} defaults The whole state before any edit.
 * @property {<Key>(path: Key[]) => Key[]} appPath A stored path as the app knows it.
 * @property {(shown: Slices) => Comparison} compare
 * @property {() => Partial<WriteContext>} context What the page has shown, if not the node's state.
 * @property {() => boolean} [isPaused] The page takes no update now.
 * @property {(shown: Slices, values: Slices) => void} [compared] Precedes `changed`.
 * @property {(commits: unknown[]) => void} changed Tells the page to show the result of `take()`.
 * @property {(action: Action, error: any) => void} rejected Like `changed`, after a rejection.
 * @property {(name: string, args: any) => Action} storedAction What an earlier page's perform was.
 * @property {(receive: () => void) => unknown} ready Must call `receive`, and delays `node.ready`.
 * @property {(update: () => void) => void} received Runs the update for a new committed state.
 * @property {(values: Slices) => void} [accepted] The judge has made these their paths' first values.
 * @property {(message: string, topic?: string) => void} warn
 */
/**
 * @typedef {[values: Slices, state?: Slices]} Comparison The JSON that the page should show, and the
 *   node's state if it comes from there.
 */

/** How long a disconnected node may take to finish its pending actions, in ms. */
const CLOSE_DELAY = 10_000

/** @type {(a: Slices, b: Slices) => boolean} */
export const isIdentical = (a, b) => Object.keys(a).every((name) => Object.is(a[name], b[name]))

export class Replica {
  /** @type {StoreNode<any> | undefined} */ node
  /** @type {NodeHost | undefined} */ host
  /** @type {Undo<any> | undefined} */ undo
  /** @type {Scheduler | undefined} */ #scheduler
  /** @type {number | undefined} */ #logouts
  /**
   * Set by `close()`.
   * @type {Promise<unknown> | undefined}
   */
  closed
  /** @type {Freshness} */
  freshness = 'early'
  /**
   * The remote actions since the last comparison.
   * @type {unknown[]}
   */
  commits = []
  /**
   * The page's newest action that has committed since the last comparison. It is `null` if anything
   * else has happened too, such as a remote commit or a rejection.
   * @type {Action | null | undefined}
   */
  onlyOwn = null
  /**
   * For each path, the caches of reconcile.js, and the node's value at the last comparison.
   * @type {Record<string, Pick<Pass, 'cache' | 'copies'> & { previous?: unknown }>}
   */
  #compared = Object.create(null)
  /**
   * The comparison that `update` has just made, so that `take` need not repeat it.
   * @type {{ shown: Slices, provisional: unknown, result: Comparison } | undefined}
   */
  #offered
  /** @type {unknown} */
  #lastError

  /**
   * @param {Model} model
   * @param {Layout} layout
   * @param {WorkQueue} queue
   */
  constructor(model, layout, queue) {
    this.model = model
    this.layout = layout
    this.queue = queue
    /** A page may have dates, maps and sets. The sender and the comparisons get only JSON. */
    this.converter = new Converter(model.parts)
    this.sender = new Sender(this)
    this.reports = new Reports(this)
    this.rules = new RuleWatch(this)
  }

  get hasState() {
    return this.freshness !== 'early'
  }

  get maxBytes() {
    return this.host?.maxBytes ?? Infinity
  }

  defaults() {
    return this.converter.stateToJson(this.layout.defaults())
  }

  /** @returns {any} */
  provisional() {
    return this.host?.provisional()
  }

  /**
   * Creates the node. The caller then gives the queue `sender.send`.
   * @type {(conflux: Conflux, options: StoreOptions) => StoreNode<any>}
   */
  open(conflux, { undo, ...options }) {
    const { model, layout, queue, sender, reports } = this
    /** @param {Freshness} freshness */
    const receive = (freshness) => {
      queue.flush()
      if (this.freshness !== 'live') this.freshness = freshness
      layout.received(() => this.update())
    }
    const page = {
      defaults: layout.defaults,
      predict: sender.writer.predict,
      ownChange: sender.writer.ownChange,
      reduced: sender.writer.reduced,
      flush: queue.flush,
      texts: model.merge && new TextAccess(this),
      /** @type {ChangeMigrator} */
      changeMigrator: (model, migrate, reduce) =>
        changeMigrator(model, migrate, reduce, sender.writer.authored),
      // Updates the page before the app's `await node.ready` continues.
      ready: async () => void (await layout.ready(() => receive('live'))),
    }
    /** @type {StoreNode<any>} */
    const node = conflux(nodeOptions(model, options, page))
    const host = hostOf(node)
    if (!host) throw invalid('`conflux` must not be a mock: in a test, give it a `memory` channel')
    this.undo = undo?.(node)
    // The `ready` hook runs only once somebody has read this property.
    node.ready.catch(() => {})
    const scheduler = new Scheduler(
      node,
      () => this.update(),
      () => receive('cached'),
    )
    node.on(
      'commit',
      withoutCopy(({ isOwn, action, performer, perform }) => {
        this.onlyOwn = scheduler.commit(perform) && this.onlyOwn !== null ? action : null
        if (action && !isOwn) this.commits.push({ action: decodeAction(action), performer })
        else if (action?.type === CHANGE)
          perform ? sender.committed(action, perform) : reports.committedStored(action)
      }),
    )
    host.onEmpty(queue.flush)
    host.onStoredAction((action) => action?.type === CHANGE && reports.committedStored(action))
    host.onStoredRejection(({ name, args, error }) =>
      this.reject(layout.storedAction(name, args), error),
    )
    ;[this.host, this.#scheduler, this.#logouts] = [host, scheduler, jobs().logouts]
    return (this.node = node)
  }

  /**
   * Queues what the page has just changed, in the app's form.
   * @param {Update} edit
   */
  addEdit(edit) {
    const { converter, queue } = this
    const { fields } = this.sender.writer
    // A form has merged its texts already.
    const input = fields && !edit.forms ? currentInput() : undefined
    const last = queue.open?.edits.at(-1)?.input
    // A script can dispatch several inputs at once, and each has its own base.
    if (last && input && last.entry !== input.entry) queue.flush()
    const [before, after] = [
      converter.toJson(edit.before),
      converter.toJson(edit.after, edit.before),
    ]
    queue.addEdit({ ...edit, before, after, input })
    // This runs right after the change is sent, so the page's next edit starts from the merged text.
    if (input) queueMicrotask(() => fields?.isStoreBehind && this.resync())
  }

  /** @returns {WriteContext} */
  writeContext() {
    return {
      freshness: this.freshness,
      committed: /** @type {Slices | undefined} */ (this.host?.announced),
      isConnected: this.freshness === 'live' && Boolean(this.host?.status.connected),
      mayBeLate: this.#hasLog,
      maxBytes: this.maxBytes,
      ...this.layout.context(),
    }
  }

  /** Whether the node's pending performs outlive its page. */
  get #hasLog() {
    return this.host?.journals?.database !== undefined
  }

  /**
   * Performs an action that the page already shows, and reports its failure.
   * @type {(action: Action, folding?: Folding, encoded?: Action) => Promise<any>}
   */
  send(action, folding, encoded = action) {
    const isStored =
      !this.closed && this.#hasLog && /forming|member/.test(this.host?.status.phase ?? '')
    const sending = this.perform(encoded, true, folding)
    sending.catch((error) => {
      // Changes that were folded together fail with the same error, and the first of them has
      // reported it.
      if (folding?.isFolded() && error === this.#lastError) return
      this.#lastError = error
      this.#handleFailure(action, error, isStored)
    })
    return sending
  }

  /** @type {(encoded: Action, isShown: boolean, folding?: Folding) => Promise<any>} */
  perform(encoded, isShown, folding) {
    const [{ node }, scheduler] = [this, this.#scheduler]
    // Reject from a timer. Otherwise a subscriber that edits again after each rollback would freeze
    // the page.
    if (this.closed || !node || !scheduler)
      return new Promise((_, reject) =>
        setTimeout(reject, 0, fail('CLOSED', 'the store is disconnected')),
      )
    // A node on a server never gets a state, and a comparison would undo the action.
    if (this.hasState) scheduler.pause()
    const isUndoable = encoded.type === CHANGE && encoded.label !== LOAD
    const performer = (isUndoable && this.undo) || /** @type {AnyNode} */ (node)
    const promise = performer.perform('dispatch', [encoded], {
      optimistic: isShown,
      ...(folding && { latest: folding.latest, combine: folding.combine }),
    })
    if (isShown) scheduler.track(promise, folding?.isFolded())
    return promise
  }

  /** @type {(action: Action, error: any, isStored: boolean) => void} */
  #handleFailure(action, error, isStored) {
    // After a change of user, pending actions stay stored until their user logs in again.
    if (error.code === 'OUTCOME_UNKNOWN' && this.host?.isStored(error)) this.resync()
    else if (isStored && INTERRUPTIONS.includes(error.code)) this.#scheduler?.cancel()
    // Such data is sent again in parts, or reported: see saved-copies.js.
    else if (error.code === 'TOO_LARGE' && action.edits && [ADD, LOAD].includes(action.label))
      this.resync()
    // A node on a server only renders, so its `UNSUPPORTED` errors are not rejections.
    else if (this.hasState || error.code !== 'UNSUPPORTED') this.reject(action, error)
  }

  /** @type {(action: Action, error: any) => void} */
  reject(action, error) {
    this.onlyOwn = null
    if (action.type === CHANGE && !action.estimated)
      this.sender.writer.fields?.noteRollback(
        action.dropped ?? action.edits?.flatMap(eachSet) ?? [],
      )
    call(this.layout.rejected, action, error)
  }

  /**
   * What the page should show for a synced path. Without a state, that is its default.
   * @type {(part: Part, shown: unknown, state?: Slices) => unknown}
   */
  reconcile(part, shown, state) {
    const [{ name, path, scope }, { first, writer }] = [part, this.sender]
    let wanted = getIn(state ?? this.defaults(), path)
    if (state) {
      // Remember the page's own value even if the path is written. After a reset of the room,
      // `shown` would be the room's old data.
      if (!first.own.has(name)) first.own.set(name, shown)
      wanted = first.choose(name, state, wanted)
    }
    const { previous, cache = new WeakMap(), copies = new WeakMap() } = this.#compared[name] ?? {}
    this.#compared[name] = { previous: wanted, cache, copies }
    /** @type {Map<unknown, unknown> | undefined} */
    let counterparts
    /** @type {Map<unknown, unknown> | undefined} */
    let departed
    /** @type {Pass} */
    const pass = {
      cache,
      copies,
      rechecks: 0,
      freezes: isContainer(shown) && Object.isFrozen(shown),
      counterparts: () => (counterparts ??= state && writer.counterparts(state, part)),
      departed: () => (departed ??= departedItems(shown, wanted, scope, pass)),
    }
    return reconcile(shown, wanted, scope, pass, previous)
  }

  /** Compares the page with the node, and updates it if they differ. */
  update() {
    const { layout, queue } = this
    queue.flush()
    this.#scheduler?.reset()
    this.rules.update()
    // The node does not have the queue's work yet, so an update would briefly remove it.
    if (this.closed || layout.isPaused?.() || !queue.isEmpty) return
    const shown = this.converter.toJson(layout.read())
    const result = layout.compare(shown)
    const [values, state] = result
    if (this.hasState && !state) return
    const isChanged = !isIdentical(shown, values)
    const tells = isChanged || this.commits.length > 0
    const provisional = tells && this.provisional()
    if (state && !isChanged) this.sender.writer.show(state, shown)
    layout.compared?.(shown, values)
    this.#offered = state && { shown, provisional, result }
    if (tells) call(layout.changed, this.commits)
    this.#offered = undefined
    this.commits = []
  }

  /** Like `update`, if the page may differ for a reason other than a shared action. */
  resync() {
    this.onlyOwn = null
    this.update()
  }

  /**
   * Returns the values of all shared parts. The page must show them at once, because the writer
   * bases its next change on them.
   */
  take() {
    this.queue.flush()
    const [shown, offered] = [this.layout.read(), this.#offered]
    const json = this.converter.toJson(shown)
    this.#offered = undefined
    const isCurrent =
      offered &&
      !this.closed &&
      offered.provisional === this.provisional() &&
      isIdentical(json, offered.shown)
    const [values, state] = isCurrent ? offered.result : this.layout.compare(json)
    if (state) this.sender.writer.show(state, values)
    return this.converter.fromJson(values, shown)
  }

  /** Sends the queue if there is a node, and rejects all work from now on. */
  close() {
    if (!this.node) this.closed ??= Promise.resolve()
    if (!this.closed || !this.node) this.queue.finish(this.sender.send)
    this.#scheduler?.cancel()
    const delay = this.#logouts === jobs().logouts ? CLOSE_DELAY : 0
    return (this.closed ??= this.node && finish(this.node, this.node.settled(), delay))
  }

  /**
   * Cancels `close()` while the node has pending actions and is not closing yet. Returns whether
   * the replica is open again. The caller must then `resync()`.
   */
  reopen() {
    if (!this.node?.status().pending || !resume(this.node)) return false
    this.closed = undefined
    return true
  }
}
