// Callbacks from the core (src/host/web/hooks.rs).
import { asUnsent, fail, withApplied } from '../common/errors.js'
import { afterOthers } from '../common/schedule.js'
import { MAX_ACTION_BYTES } from '../common/limits.js'
import { withBudget } from '../common/work.js'
import { MIGRATE_OR_START_OVER, lacksField } from '../storage/owner.js'
import { emit, emitPending, emitProvisional, notice, notifySubscribers } from './events.js'
import { showSaved } from './saved.js'
import { retire } from './shutdown.js'

/** @import { Tabs } from '../browser/tabs.js' */
/** @import { Records } from '../storage/records.js' */
/** @import { Callback, Context } from './context.js' */

/**
 * Optimistic performs beyond so many are reduced twice, unless the reducer is seen to mutate
 * (`OLDEST_STATES` in src/host/web/mod.rs).
 */
const LONG_QUEUE = 1024
/** After these errors, another page may send a perform that this one has not. */
const IN_DOUBT = ['TIMEOUT', 'OUTCOME_UNKNOWN']

/**
 * An event's `action` field, which snapshots lack.
 * @param {string | undefined} json
 */
const parsed = (json) => json !== undefined && { action: JSON.parse(json) }

/**
 * The core holds no borrow while it calls a hook, so hooks may call the node again.
 * @type {(context: Context) => Record<string, Callback>}
 */
export const createHooks = (context) => {
  const machine = context.machine
  const showProvisional = () => emitProvisional(context)
  const limit = context.stateLimit
  /**
   * A room's judge works for other users, so it gives each perform a budget.
   * @type {(name: string, args: string) => string | undefined}
   */
  const judge = (name, args) => {
    const run = () => machine.judge(context.node, name, args)
    if (context.node.optimistic) context.pacer.predictions++
    else if (limit) {
      const document = limit.begin(context.core.provisional(), context.performing?.[0])
      const most = context.options.maxActionBytes ?? MAX_ACTION_BYTES
      return withBudget({ change: args.length, document, most }, run)
    }
    return run()
  }
  return {
    judge: (name, args) => {
      context.methodTime = undefined
      if (machine.hooks.isService) context.performing = context.core.performer()
      try {
        const run = context.localRun
        if (run) run.before = run.read()
        const action = judge(name, args)
        if (run) run.action = action
        return action
      } finally {
        context.performing = undefined
      }
    },
    reduce: (state, action, isExact) => {
      if (context.tickets.performs.size > LONG_QUEUE && context.node.optimistic)
        return machine.reduceWatched(state, JSON.parse(action), isExact)
      const next = machine.reduce(state, JSON.parse(action), isExact)
      limit?.follow(next)
      return next
    },
    replay: (state, action, from, isMigrated) =>
      machine.replay(state, JSON.parse(action), from, isMigrated),
    isChange: (action) => Boolean(machine.hooks.isChange?.(JSON.parse(action))),
    replayed: (doubt, from) => context.replays?.handle(doubt, from),
    otherBuild: () => context.builds?.handleDifference(),
    judged: (method, claims, id, error) => machine.hooks.judged?.(method, claims, id, error),
    mayRepeat: () => !machine.mutates,
    check: (state) => machine.check(state),
    admit: (before, after) => context.node.optimistic || limit?.admit(before, after),
    save: machine.saver.next,
    found: (state) => machine.found(state),
    load: (json, old, bytes) => {
      const { first } = machine
      const load = () => machine.load(json, old)
      const state = limit ? limit.load(json, bytes, load) : load()
      // Elastic clusters compare initial states instead, which is exact: here the reducer may have
      // deleted the field.
      if (!old && !context.tabs && lacksField(first?.state, state)) {
        console.warn(
          `conflux: the state lacks a field of the initial state: if the field is new, ${MIGRATE_OR_START_OVER}`,
        )
      }
      return state
    },
    migrate: (state, from) => machine.migrate(state, from),
    diverged: (index, action, code, message) =>
      emit(context, 'divergence', { index, code, message, ...parsed(action) }),
    committed: () => notifySubscribers(context),
    /** @param {Parameters<Context['people']['hear']>} what */
    presence: (...what) => {
      const news = context.people.hear(...what)
      if (news) emit(context, 'presence', news)
    },
    entry: (index, term, node, name, action, ticket) => {
      const performer = node === undefined ? null : { id: node, ...(name && { name }) }
      const isOwn = ticket !== undefined
      const commit = { index, term, nodeId: node ?? null, performer, isOwn, ...parsed(action) }
      // Not enumerable, because a promise cannot be cloned.
      if (isOwn)
        Object.defineProperty(commit, 'perform', {
          value: context.tickets.promise(ticket),
          writable: true,
          configurable: true,
        })
      emit(context, 'commit', commit)
    },
    action: (ticket, action) => {
      let value
      try {
        value = JSON.parse(action)
      } catch (/** @type {any} */ error) {
        return context.tickets.settle(
          ticket,
          fail('NOT_JSON', `the action is not JSON: ${error.message}`),
        )
      }
      context.tickets.settle(ticket, null, value)
    },
    nothing: (ticket) => context.tickets.settle(ticket, null),
    failed: (ticket, code, message) => {
      const { tickets, core } = context
      if (code === 'OUTDATED')
        tickets.storedBefore = Math.max(tickets.storedBefore, core.storedBefore())
      // A removed user gets no outcome of what they have sent.
      const hasStopped = context.core.status().phase === 'refused'
      const isCutOff = code === 'FORBIDDEN' && context.denial === 'forbidden'
      const isUnsent =
        tickets.performs.has(ticket) && ticket >= core.sentBefore() && !IN_DOUBT.includes(code)
      const failure = fail(code, message)
      const error = isUnsent ? asUnsent(failure) : withApplied(failure, hasStopped || isCutOff)
      // The core and other nodes know only its text. Here it also says where in the user's code it
      // was thrown.
      if (machine.thrown?.message === message) error.cause = machine.thrown
      context.tickets.settle(ticket, error)
    },
    notice: (kind, code, message) => {
      if (kind === 'closed') retire(context)
      notice(context, kind, code, message)
      // If storage cannot be read either, that error has said all there is to say.
      if (kind === 'error' && code === 'STORAGE_FAILED') showSaved(context).catch(() => {})
    },
    /** @type {Tabs['ask']} */
    ask: (...what) => /** @type {Tabs} */ (context.tabs).ask(...what),
    /** @type {Tabs['write']} */
    write: (...batch) => /** @type {Tabs} */ (context.tabs).write(...batch),
    /** @type {Records['write']} */
    record: (...record) => /** @type {Records} */ (context.storage).write(...record),
    /** @param {[number, number, boolean, Uint8Array]} record */
    keep: (...record) => context.journals?.writer.write(...record),
    wake: (ms) => context.page?.wake(ms),
    turn: (due, late) => {
      const turn = () => {
        // Without the stored performs, a field would show older text, and the next keystroke would
        // overwrite theirs.
        const reading = context.journals?.reading
        if (reading && !context.node.status().hasState) return void reading.then(turn)
        context.core.turn(due)
        context.journals?.update()
        context.pacer.update(() => context.core.status())
        context.pacer.run(showProvisional)
        emitPending(context)
      }
      if (context.predecessor) context.predecessor.then(turn)
      else if (late) afterOthers(turn)
      else queueMicrotask(turn)
    },
  }
}
